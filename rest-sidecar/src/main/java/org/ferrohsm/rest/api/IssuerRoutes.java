// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Function;
import org.ferrohsm.core.admin.IssuerOperations;
import org.ferrohsm.core.admin.IssuerOperations.CheckedJwt;
import org.ferrohsm.core.admin.IssuerOperations.IssuedJwt;
import org.ferrohsm.core.admin.IssuerOperations.IssuerInfo;
import org.ferrohsm.core.admin.IssuerOperations.JwtRequest;
import org.ferrohsm.core.admin.IssuerOperations.JwtVerdict;
import org.ferrohsm.core.admin.IssuerOperations.KeyState;
import org.ferrohsm.core.text.Jwk;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Fields;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;
import org.ferrohsm.rest.http.Sha256;

/** JWTs for clients, and key sets and discovery for everybody. */
public record IssuerRoutes(IssuerOperations issuers) {
    public void addTo(Router router) {
        router.add("POST", "/api/v1/issuers/{name}/tokens", this::issue);
        router.add("POST", "/api/v1/issuers/{name}/verify", this::verify);
        router.publish("/issuers/{name}/jwks.json", call -> document(call, IssuerRoutes::keySet));
        router.publish(
                "/issuers/{name}/.well-known/openid-configuration", call -> document(call, IssuerRoutes::discovery));
    }

    private Reply issue(Exchange call) {
        Fields body = call.fields("subject", "audience", "lifetime", "claims", "key");
        IssuedJwt jwt = issuers.issue(
                call.credential(),
                call.variable("name"),
                new JwtRequest(
                        body.optionalText("subject"),
                        body.optionalText("audience"),
                        body.number("lifetime"),
                        body.get("claims").map(JsonNode::toString).orElse("{}"),
                        body.choice("key", "active", "next").equals("next")));
        return Reply.json(
                Json.object().put("token", jwt.token()).put("kid", jwt.kid()).put("expiresIn", jwt.lifetime()));
    }

    private Reply verify(Exchange call) {
        Fields body = call.fields("token", "audience");
        String token = body.text("token");
        CheckedJwt jwt = issuers.verify(call.credential(), call.variable("name"), token, body.optionalText("audience"));
        ObjectNode view = Json.object()
                .put("valid", jwt.verdict() == JwtVerdict.VALID)
                .put("verdict", jwt.verdict().toString());
        return Reply.json(
                jwt.verdict() == JwtVerdict.VALID
                        ? view.put("kid", jwt.kid())
                                .set("claims", Json.parse(Fields.base64("token", token.split("\\.", 3)[1])))
                        : view);
    }

    private Reply document(Exchange call, Function<IssuerInfo, JsonNode> content) {
        IssuerInfo issuer = issuers.find(call.variable("name"))
                .orElseThrow(() -> Problem.notFound("there is no issuer with that name"));
        String text = content.apply(issuer).toString();
        String tag = '"' + Jwk.base64(Sha256.of(text)) + '"';
        Reply reply = call.header("If-None-Match").orElse("").contains(tag)
                ? Reply.empty(304)
                : Reply.text("application/json", text);
        return reply.header("ETag", tag)
                .header("Cache-Control", "public, max-age=" + issuer.settings().cacheFor())
                .header("Access-Control-Allow-Origin", "*");
    }

    private static JsonNode keySet(IssuerInfo issuer) {
        return Json.object()
                .set(
                        "keys",
                        Json.array(
                                issuer.keys().stream()
                                        .filter(key -> key.state() != KeyState.LEGACY)
                                        .toList(),
                                key -> KeyRoutes.jwk(key.publicKey(), key.kid())
                                        .put("use", "sig")
                                        .put("alg", issuer.settings().algorithm())));
    }

    private static JsonNode discovery(IssuerInfo issuer) {
        String url = issuer.settings().url();
        ObjectNode document =
                Json.object().put("issuer", url).put("jwks_uri", url + (url.endsWith("/") ? "" : "/") + "jwks.json");
        document.putArray("response_types_supported").add("id_token");
        document.putArray("subject_types_supported").add("public");
        document.putArray("id_token_signing_alg_values_supported")
                .add(issuer.settings().algorithm());
        return document;
    }
}
