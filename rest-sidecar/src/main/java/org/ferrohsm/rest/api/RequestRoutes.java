// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Base64;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.ferrohsm.core.admin.DataChecksum;
import org.ferrohsm.core.admin.JobOrigin;
import org.ferrohsm.core.admin.JobOrigin.Part;
import org.ferrohsm.core.admin.KeyFingerprint;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.PasskeyVote;
import org.ferrohsm.core.admin.ServiceOperations.RequestInfo;
import org.ferrohsm.core.admin.ServiceOperations.RequestPage;
import org.ferrohsm.core.admin.ServiceOperations.VoteComment;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.ArmouredFile;
import org.ferrohsm.core.text.SmallText;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Fields;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Router;

/** Approval requests and votes. The files are those of {@code ferrohsm approval export} and {@code sign}. */
public record RequestRoutes(ServiceOperations service) {

    public void addTo(Router router) {
        router.add("GET", "/api/v1/requests", this::list);
        router.add(
                "DELETE", "/api/v1/requests/{id}", call -> reply(call, service.withdraw(call.credential(), call.id())));
        router.add("GET", "/api/v1/requests/{id}", call -> reply(call, service.request(call.credential(), call.id())));
        router.add("GET", "/api/v1/requests/{id}/file", this::requestFile);
        router.add(
                "POST",
                "/api/v1/requests/{id}/votes",
                call -> reply(call, call.hasType("application/json") ? byPasskey(call) : byFile(call)));
        router.add(
                "GET",
                "/api/v1/policy",
                call -> Reply.of(
                        "application/json",
                        service.policy(call.credential())
                                .orElseThrow(() -> Problem.notFound("no policy is in force"))));
    }

    private Reply requestFile(Exchange call) {
        if (!call.query("format").orElse("2").equals("2")) {
            throw Problem.invalid("\"format\" must be 2: leave it out");
        }
        return Reply.text("text/plain", service.requestFile(call.credential(), call.id()));
    }

    private Reply list(Exchange call) {
        if (!call.query("state").orElse("pending").matches("pending|approved")) {
            throw Problem.invalid("\"state\" must be pending or approved: closed requests are in the audit log");
        }
        RequestPage page = service.requests(
                call.credential(),
                call.text("state"),
                call.text("search"),
                call.number("cursor", 0, Long.MAX_VALUE).orElse(0L),
                call.number("limit", 1, 1000).orElse(100L));
        return Reply.json(Json.page(page.requests(), RequestRoutes::view, page.next())
                .put("matching", page.matching())
                .put("pending", page.pending()));
    }

    private RequestInfo byFile(Exchange call) {
        ArmouredFile file;
        try {
            file = ArmouredFile.read(SmallText.ascii(call.body()), "ferrohsm-approval-vote", "the body");
        } catch (HsmException e) {
            throw Problem.invalid(
                    e.getMessage() + ". It must be a file from `ferrohsm approval sign` (curl --data-binary @FILE)");
        }
        if (file.version() != 1) {
            throw Problem.invalid("the vote has version " + file.version() + ", which this release does not know");
        }
        return service.vote(call.credential(), call.id(), file.readings().get(0));
    }

    private RequestInfo byPasskey(Exchange call) {
        Fields body =
                call.fields("verdict", "time", "passkey", "authenticatorData", "clientData", "signature", "comment");
        PasskeyVote vote = new PasskeyVote(
                body.text("verdict"),
                body.number("time").orElse(-1L),
                body.bytes("passkey"),
                body.bytes("authenticatorData"),
                body.bytes("clientData"),
                body.bytes("signature"));
        return body.optionalText("comment")
                .map(comment -> service.voteByPasskeyWith(call.credential(), call.id(), vote, comment))
                .orElseGet(() -> service.voteByPasskey(call.credential(), call.id(), vote));
    }

    private Reply reply(Exchange call, RequestInfo request) {
        return Reply.json(withComments(call, request, view(request)));
    }

    /** Adds the comments to the votes in a request's view. */
    ObjectNode withComments(Exchange call, RequestInfo request, ObjectNode view) {
        for (VoteComment comment : request.votes().isEmpty() ? List.<VoteComment>of() : comments(call, request.id())) {
            String file = file("vote", request.id(), comment.vote());
            view.path("votes")
                    .valueStream()
                    .filter(vote -> vote.path("file").asText().equals(file))
                    .forEach(vote -> ((ObjectNode) vote).put("comment", comment.text()));
        }
        return view;
    }

    private List<VoteComment> comments(Exchange call, UUID request) {
        return service.comments(call.credential(), request);
    }

    private static ObjectNode job(JobOrigin origin) {
        ObjectNode job = Json.object().put("summary", origin.summary());
        for (Part part : EnumSet.complementOf(EnumSet.of(Part.ACTOR, Part.ACTOR_ID))) {
            origin.get(part).ifPresent(value -> job.put(part.name().toLowerCase(Locale.ROOT), value));
        }
        origin.actor().ifPresent(name -> job.put("actor", name));
        return job;
    }

    private static String file(String kind, UUID id, byte[] content) {
        return "ferrohsm-approval-" + kind + " 1 " + id + "\n"
                + Base64.getEncoder().encodeToString(content) + "\n";
    }

    static ObjectNode view(RequestInfo request) {
        ObjectNode view = Json.object()
                .put("id", request.id().toString())
                .put("state", request.state())
                .put("operation", request.operation())
                .put("key", request.key())
                .put("mechanism", request.mechanism())
                .put("requester", request.requester())
                .put("description", DataChecksum.without(request.description()))
                .put("purpose", request.purpose())
                .put("quorum", request.quorum())
                .put("allowsPasskeys", request.allowsPasskeys())
                .put("uses", request.uses())
                .put("opened", Json.time(request.opened()))
                .put("until", Json.time(request.until()))
                .put("reason", request.reason())
                .put("digest", HexFormat.of().formatHex(request.digest()));
        view.set(
                "tags",
                Json.texts(
                        request.tags().isEmpty()
                                ? List.of()
                                : List.of(request.tags().split(",", -1))));
        JobOrigin.in(request.description()).ifPresent(origin -> view.set("job", job(origin)));
        KeyFingerprint.in(request.description()).ifPresent(hash -> view.put("publicKeySha256", hash));
        DataChecksum.in(request.description()).ifPresent(checksum -> view.put("checksum", checksum));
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
