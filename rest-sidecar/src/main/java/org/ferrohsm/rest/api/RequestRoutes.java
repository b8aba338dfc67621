// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.PasskeyVote;
import org.ferrohsm.core.admin.ServiceOperations.RequestInfo;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Fields;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** Approval requests and votes. The files are those of {@code ferrohsm approval export} and {@code sign}. */
public record RequestRoutes(ServiceOperations service) {
    private static final Pattern VOTE_FILE = Pattern.compile("ferrohsm-approval-vote 1 [0-9a-f-]{36}\\s+(\\S+)\\s*");

    public void addTo(Router router) {
        router.add(
                "GET",
                "/api/v1/requests",
                call -> Reply.json(
                        Json.page(service.requests(call.credential()), RequestRoutes::view, Optional.empty())));
        router.add(
                "GET",
                "/api/v1/requests/{id}",
                call -> Reply.json(view(service.request(call.credential(), call.id()))));
        router.add(
                "GET",
                "/api/v1/requests/{id}/file",
                call -> Reply.text(
                        "text/plain",
                        file(
                                "request",
                                call.id(),
                                service.request(call.credential(), call.id()).encoded())));
        router.add(
                "POST",
                "/api/v1/requests/{id}/votes",
                call -> Reply.json(view(call.hasType("application/json") ? byPasskey(call) : byFile(call))));
        router.add(
                "GET",
                "/api/v1/policy",
                call -> Reply.of(
                        "application/json",
                        service.policy(call.credential())
                                .orElseThrow(() -> Problem.notFound("no policy is in force"))));
    }

    private RequestInfo byFile(Exchange call) {
        Matcher file = VOTE_FILE.matcher(new String(call.body(), StandardCharsets.UTF_8));
        if (!file.matches()) {
            throw Problem.invalid("the body must be a file from `ferrohsm approval sign` (curl --data-binary @FILE)");
        }
        return service.vote(call.credential(), call.id(), Fields.base64("vote", file.group(1)));
    }

    private RequestInfo byPasskey(Exchange call) {
        Fields body = call.fields("verdict", "time", "passkey", "authenticatorData", "clientData", "signature");
        return service.voteByPasskey(
                call.credential(),
                call.id(),
                new PasskeyVote(
                        body.text("verdict"),
                        body.number("time").orElse(-1L),
                        body.bytes("passkey"),
                        body.bytes("authenticatorData"),
                        body.bytes("clientData"),
                        body.bytes("signature")));
    }

    private static String file(String kind, UUID id, byte[] content) {
        return "ferrohsm-approval-" + kind + " 1 " + id + "\n"
                + Base64.getEncoder().encodeToString(content) + "\n";
    }

    private static JsonNode view(RequestInfo request) {
        ObjectNode view = Json.object()
                .put("id", request.id().toString())
                .put("state", request.state())
                .put("operation", request.operation())
                .put("key", request.key())
                .put("mechanism", request.mechanism())
                .put("requester", request.requester())
                .put("description", request.description())
                .put("purpose", request.purpose())
                .put("quorum", request.quorum())
                .put("allowsPasskeys", request.allowsPasskeys())
                .put("uses", request.uses())
                .put("opened", Json.time(request.opened()))
                .put("until", Json.time(request.until()))
                .put("reason", request.reason())
                .put("digest", HexFormat.of().formatHex(request.digest()));
        request.dataDigest()
                .ifPresent(digest -> view.put("dataDigest", HexFormat.of().formatHex(digest)));
        view.set(
                "votes",
                Json.array(
                        request.votes(),
                        vote -> Json.object()
                                .put("approver", vote.approver())
                                .put("verdict", vote.verdict())
                                .put("time", Json.time(vote.time()))
                                .put("file", file("vote", request.id(), vote.encoded()))));
        return view.set(
                "passkeys",
                Json.array(
                        request.passkeys(),
                        key -> Json.object()
                                .put("person", key.person())
                                .put("origin", key.origin())
                                .put("id", key.id())));
    }
}
