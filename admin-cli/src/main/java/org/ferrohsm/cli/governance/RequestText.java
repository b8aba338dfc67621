// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.cli.input.Account;
import org.ferrohsm.cli.output.OutsideText;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.governance.approval.Dossier;
import org.ferrohsm.core.governance.approval.Emergency;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Subject;
import org.ferrohsm.core.governance.policy.GovernedOperation;

/** A request in words for who decides it. */
final class RequestText {
    private RequestText() {}

    /** One line of a list. */
    static Map<String, Object> row(Dossier dossier) {
        Request request = dossier.request();
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("id", request.id().toString());
        row.put("state", name(dossier.state()));
        row.put("what", new OutsideText(what(request)));
        row.put("requester", request.subject().requester());
        row.put("quorum", request.quorum().toString());
        row.put("approvedBy", dossier.approvedBy());
        row.put("until", instant(until(dossier)));
        return row;
    }

    /** A state as people read it. */
    static String name(RequestState state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    /** The same as a line of its own. */
    static String line(Map<String, Object> row) {
        return row.get("id") + "  " + row.get("state") + "  " + row.get("what") + "  for " + row.get("requester")
                + "  by " + row.get("quorum") + "  approved by " + row.get("approvedBy") + "  until "
                + row.get("until");
    }

    /** All of it, with where it stands. */
    static Map<String, Object> details(Dossier dossier) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("state", name(dossier.state()));
        fields.put("approvedBy", dossier.approvedBy());
        fields.put("until", instant(until(dossier)));
        if (dossier.usesLeft() > 1) {
            fields.put("usesLeft", dossier.usesLeft());
        }
        if (dossier.reason() != null) {
            fields.put("reason", dossier.reason());
        }
        String account = dossier.request().subject().requester().split(" ", 2)[0];
        fields.putAll(details(dossier.request(), Account.name(account)));
        return fields;
    }

    /**
     * What approvers sign. The requester, operation and key come last, so that they stay on the screen next to the prompt
     * however much the requester has written.
     */
    static Map<String, Object> details(Request request) {
        return details(request, Optional.empty());
    }

    /** {@code user} is the requester's name on this machine, if it is the one that the request comes from. */
    private static Map<String, Object> details(Request request, Optional<String> user) {
        Subject subject = request.subject();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("policyVersion", request.policyVersion());
        fields.put("opened", instant(request.opened()));
        fields.put("decideBefore", instant(request.decideBy()));
        fields.put("usableFor", Duration.ofMillis(request.useWithin()).toString());
        Emergency emergency = request.emergency();
        if (emergency != null) {
            fields.put(
                    "breakGlass", emergency.quorum() + ", once it has waited " + Duration.ofMillis(emergency.after()));
        }
        fields.put("digest", HexFormat.of().formatHex(request.digest()));
        Actor caller = request.caller();
        if (caller != null) {
            fields.putAll(caller.view());
            fields.put("program", new OutsideText(caller.program()));
        }
        if (request.purpose() != null) {
            fields.put("requesterSays", new OutsideText(request.purpose()));
        }
        if (!request.tags().isEmpty()) {
            fields.put("tags", request.tags());
        }
        fields.put("id", request.id().toString());
        fields.put("quorum", request.quorum().toString());
        fields.put("requester", subject.requester());
        user.ifPresent(name -> fields.put("requesterName", name));
        fields.put("what", new OutsideText(what(request)));
        if (subject.object() != null) {
            fields.put("key", subject.object() + " version " + subject.objectVersion());
        }
        if (subject.mechanism() != null) {
            fields.put("mechanism", Ckm.name(subject.mechanism()));
        }
        if (subject.parameters() != null) {
            fields.put("parametersDigest", HexFormat.of().formatHex(subject.parameters()));
        }
        if (subject.data() != null) {
            fields.put("dataDigest", HexFormat.of().formatHex(subject.data()));
        }
        return fields;
    }

    static String what(Request request) {
        GovernedOperation operation = request.subject().operation();
        if (request.description() != null) {
            return request.description();
        }
        String key = "the key " + PlainText.quoted(request.label());
        if (request.isActivation()) {
            return "open " + key + " to " + operation + ", " + request.uses() + " times";
        }
        return switch (operation) {
            case DESTROY -> "destroy " + key;
            case STATE -> "change the state of " + key;
            case RETAG -> "give " + key + " other policy tags";
            default -> operation + " once with " + key;
        };
    }

    private static long until(Dossier dossier) {
        Long usable = dossier.usableUntil();
        return usable == null ? dossier.request().decideBy() : usable;
    }

    private static String instant(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
