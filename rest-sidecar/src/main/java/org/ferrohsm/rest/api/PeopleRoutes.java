// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.ferrohsm.core.admin.PeopleOperations;
import org.ferrohsm.core.admin.PeopleOperations.InvitationInfo;
import org.ferrohsm.core.admin.PeopleOperations.KeyKind;
import org.ferrohsm.core.admin.PeopleOperations.NewPasskey;
import org.ferrohsm.core.admin.PeopleOperations.Proof;
import org.ferrohsm.core.admin.PeopleOperations.SignIn;
import org.ferrohsm.core.admin.Release;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Fields;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;
import org.ferrohsm.rest.identity.Authenticator;

/** Invitations, signing in, and what only approvers' commands need. The service only passes things on: the daemon makes every check. */
public record PeopleRoutes(PeopleOperations people, String url) {
    public void addTo(Router router) {
        router.publish("/api/v1/invitation", call -> Reply.json(view(people.invitation(secret(call)))));
        router.publish("POST", "/api/v1/invitation/key-file", this::keyFile);
        router.publish("POST", "/api/v1/invitation/passkey", this::passkey);
        router.publish(
                "/api/v1/sign-in/challenge", call -> Reply.json(Json.object().put("challenge", people.challenge())));
        router.publish("POST", "/api/v1/sign-in", this::signIn);
        router.add("GET", "/api/v1/requests/{id}/standing", call -> {
            PeopleOperations.Standing standing = people.standing(call.credential(), call.id());
            return Reply.json(Json.object().put("dossier", standing.dossier()).put("people", standing.people()));
        });
        router.add("DELETE", "/api/v1/sign-in", call -> {
            people.signOut(call.credential());
            return Reply.empty(204);
        });
    }

    private Reply keyFile(Exchange call) {
        String secret = secret(call);
        people.handInKeyFile(secret, call.loginFields("publicKey").bytes("publicKey"));
        return Reply.json(view(people.invitation(secret)));
    }

    private Reply passkey(Exchange call) {
        String secret = secret(call);
        Fields body = call.loginFields("origin", "id", "publicKey", "synced");
        Optional<SignIn> first = people.handInPasskey(
                secret,
                new NewPasskey(body.text("origin"), body.bytes("id"), body.bytes("publicKey"), body.flag("synced")));
        ObjectNode view = view(people.invitation(secret));
        first.ifPresent(signIn -> view.set("signIn", view(signIn)));
        return Reply.json(view);
    }

    private Reply signIn(Exchange call) {
        Fields body = call.loginFields(
                "challenge", "publicKey", "passkey", "authenticatorData", "clientData", "signature", "hint");
        boolean passkey = body.get("passkey").isPresent();
        if (passkey == body.get("publicKey").isPresent()) {
            throw Problem.invalid("send either \"passkey\" or \"publicKey\"");
        }
        if (!passkey) {
            Release.requireOfApprover(call.header(Release.HEADER));
        }
        Proof proof = new Proof(
                body.bytes("challenge"),
                passkey ? KeyKind.PASSKEY : KeyKind.KEY_FILE,
                body.bytes(passkey ? "passkey" : "publicKey"),
                body.bytesOrEmpty("authenticatorData"),
                body.bytesOrEmpty("clientData"),
                body.bytes("signature"));
        return Reply.json(
                view(people.signIn(url, proof, body.optionalText("hint").orElse(""))));
    }

    private static String secret(Exchange call) {
        List<String> tokens = Authenticator.tokens(call);
        if (tokens.size() != 1) {
            throw Problem.unauthenticated(
                    "missing", "send the last part of the invitation's link as Authorization: Bearer");
        }
        return tokens.get(0);
    }

    private static ObjectNode view(InvitationInfo invitation) {
        ObjectNode view = Json.object()
                .put("token", invitation.token())
                .put("person", invitation.person())
                .put("origin", invitation.origin())
                .put("expires", Json.time(invitation.expires()))
                .put("open", invitation.open())
                .put("needsKeyFile", invitation.needsKeyFile());
        invitation
                .keys()
                .forEach(key -> view.put(
                        key.kind() == KeyKind.PASSKEY ? "passkey" : "keyFile",
                        key.progress().name().toLowerCase(Locale.ROOT)));
        return view;
    }

    private static ObjectNode view(SignIn signIn) {
        return Json.object()
                .put("secret", signIn.secret())
                .put("token", signIn.token())
                .put("person", signIn.person())
                .put("expires", Json.time(signIn.expires()));
    }
}
