// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.ClientKeyOperations;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.ServiceOperations.Conditions;
import org.ferrohsm.core.admin.ServiceOperations.Waiting;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.rest.http.Exchange;
import org.ferrohsm.rest.http.Json;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.http.Reply;
import org.ferrohsm.rest.http.Waits;

/** Sends calls with keys to the daemon, waits for their approval, and writes their results. {@code url} is the service's own. */
public record KeyCalls(ServiceOperations service, ClientKeyOperations keys, String url, Waits waits) {
    private static final Pattern WAIT = Pattern.compile("\\bwait=([0-9]{1,9})");
    private static final int LONGEST_WAIT = 60;
    private static final String JSON = "application/json";

    /** {@code id} is that of the version that the caller means. */
    Reply answer(Exchange call, KeyRequest use, Optional<UUID> id) {
        boolean bytes = wantsBytes(call);
        return reply(bytes, perform(call, use, id));
    }

    CallResult perform(Exchange call, KeyRequest use, Optional<UUID> id) {
        return await(call, start(call, use, id, ConditionHeaders.of(call)));
    }

    CallResult start(Exchange call, KeyRequest use, Optional<UUID> id, Conditions conditions) {
        return keys.perform(
                call.credential(),
                use,
                new CallTerms(id, conditions, call.purpose(), call.caller().origin(), true));
    }

    /** For callers who cannot fetch a result later, and repeat the call once it is approved. */
    public CallResult performNow(Exchange call, KeyRequest request, boolean mayAsk) {
        CallTerms terms = new CallTerms(
                Optional.empty(), Conditions.NONE, call.purpose(), call.caller().origin(), mayAsk);
        return requireDone(keys.perform(call.credential(), request, terms));
    }

    Reply result(Exchange call) {
        return reply(wantsBytes(call), await(call, service.result(call.credential(), call.id())));
    }

    CallResult requireDone(CallResult result) {
        if (result.waiting().isPresent()) {
            UUID request = result.waiting().get().request();
            throw Reason.APPROVAL_REQUIRED.about(
                    request,
                    "this needs approval at " + Problem.page(url, request) + " - repeat the call once it is approved");
        }
        return result;
    }

    /** A change has no body to say what it has done. */
    public static Reply withEffects(Reply reply, CallResult change) {
        return reply.words("FerroHSM-Effects", change.data());
    }

    /** Unless the caller says otherwise, an answer has the type of its request. */
    private static boolean wantsBytes(Exchange call) {
        return (call.hasType(Uploads.TYPE) ? call.accepted(Uploads.TYPE, JSON) : call.accepted(JSON, Uploads.TYPE))
                .equals(Uploads.TYPE);
    }

    /** Waits for the approval for as long as the header Prefer says (RFC 7240). */
    private CallResult await(Exchange call, CallResult first) {
        if (first.waiting().isEmpty()) {
            return first;
        }
        Matcher preference = WAIT.matcher(call.header("Prefer").orElse(""));
        int seconds = preference.find() && waits.admit(call)
                ? Math.min(LONGEST_WAIT, Integer.parseInt(preference.group(1)))
                : 0;
        CallResult result = first;
        for (int second = 0; second < seconds && result.waiting().isPresent() && waits.pause(call); second++) {
            result = service.result(call.credential(), result.waiting().get().call());
        }
        return result;
    }

    Reply reply(boolean bytes, CallResult result) {
        if (result.waiting().isPresent()) {
            Waiting waiting = result.waiting().get();
            String location = "/api/v1/results/" + waiting.call();
            return Reply.json(Json.object()
                            .put("request", waiting.request().toString())
                            .put("result", location)
                            .put("page", Problem.page(url, waiting.request())))
                    .status(202)
                    .header("Location", location)
                    .header("Retry-After", "5");
        }
        Optional<Reply> ofFiles = FileRoutes.reply(result);
        if (ofFiles.isPresent()) {
            return ofFiles.get();
        }
        if (bytes
                && Set.of(Right.SIGN, Right.ENCRYPT, Right.DECRYPT, Right.WRAP, Right.DERIVE, Right.DECAPSULATE)
                        .contains(result.operation())) {
            return Reply.of(
                            Uploads.TYPE,
                            result.operation() == Right.ENCRYPT
                                    ? Versioned.binary(result)
                                    : new byte[][] {result.data()})
                    .header("FerroHSM-Version", Long.toString(result.version()))
                    .header("FerroHSM-Algorithm", result.algorithm());
        }
        ObjectNode view = Json.object().put("version", result.version()).put("algorithm", result.algorithm());
        return switch (result.operation()) {
            case SIGN -> Reply.json(view.put("signature", result.data()));
            case VERIFY -> Reply.json(view.put("valid", result.data()[0] == 1));
            case ENCRYPT -> Reply.json(view.set("ciphertext", Versioned.json(result)));
            case DECRYPT -> Reply.json(view.put("plaintext", result.data()));
            case DERIVE, DECAPSULATE -> Reply.json(view.put("secret", result.data()));
            case WRAP -> Reply.json(view.put("wrapped", result.data()));
            default -> withEffects(Reply.empty(204), result);
        };
    }
}
