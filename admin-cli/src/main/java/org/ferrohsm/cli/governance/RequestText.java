// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.core.admin.DataChecksum;
import org.ferrohsm.core.admin.JobOrigin;
import org.ferrohsm.core.admin.KeyFingerprint;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.governance.approval.Emergency;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.RestoreReview;
import org.ferrohsm.core.governance.approval.Subject;

/** The fields of a request, for lists and for JSON. */
final class RequestText {
    private RequestText() {}

    /** One line of a list. */
    static Map<String, Object> row(RequestRecord record) {
        Request request = record.request();
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("id", request.id().toString());
        row.put("state", name(record.state()));
        row.put("what", RequestWording.action(request));
        row.put("requester", request.subject().requester().text());
        RequestWording.origin(request).ifPresent(job -> row.put("from", job.line()));
        row.put("quorum", request.quorum().toString());
        row.put("approvedBy", record.approvedBy());
        row.put("until", instant(until(record)));
        return row;
    }

    /** A state as people read it. */
    static String name(RequestState state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    /** The same as a line of its own. */
    static String line(Map<String, Object> row) {
        return row.get("id") + "  " + row.get("state") + "  " + row.get("what") + "  for " + row.get("requester")
                + (row.containsKey("from") ? "  from " + row.get("from") : "")
                + "  by " + row.get("quorum") + "  approved by " + row.get("approvedBy") + "  until "
                + row.get("until");
    }

    /** All of it, for programs. */
    static Map<String, Object> details(ShownRequest shown) {
        Map<String, Object> fields = new LinkedHashMap<>();
        shown.record().ifPresent(record -> {
            fields.put("state", name(record.state()));
            fields.put("approvedBy", record.approvedBy());
            fields.put("until", instant(until(record)));
            if (record.usesLeft() > 1) {
                fields.put("usesLeft", record.usesLeft());
            }
            List<String> comments = RequestWording.comments(record, shown.people());
            if (!comments.isEmpty()) {
                fields.put("comments", comments);
            }
            if (record.reason() != null) {
                fields.put("reason", record.reason());
            }
        });
        fields.putAll(details(shown.request(), shown.user()));
        return fields;
    }

    /** What approvers sign. */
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
            fields.put("program", caller.program());
        }
        RequestWording.origin(request).ifPresent(job -> {
            fields.put("origin", job.full());
            job.get(JobOrigin.Part.URL).ifPresent(url -> fields.put("runUrl", url));
        });
        if (request.purpose() != null) {
            fields.put("requesterSays", request.purpose());
        }
        if (!request.tags().isEmpty()) {
            fields.put("tags", request.tags());
        }
        fields.put("id", request.id().toString());
        fields.put("quorum", request.quorum().toString());
        fields.put("requester", subject.requester().text());
        user.ifPresent(name -> fields.put("requesterName", name));
        fields.put("what", RequestWording.action(request));
        RestoreReview.of(request)
                .ifPresent(review -> fields.put(
                        "facts",
                        review.facts().stream()
                                .map(fact -> new TreeMap<>(Map.of("title", fact.title(), "text", fact.text())))
                                .toList()));
        if (subject.object() != null) {
            fields.put("key", subject.object() + " version " + subject.objectVersion());
        }
        KeyFingerprint.in(request.description()).ifPresent(hash -> fields.put("publicKeySha256", hash));
        DataChecksum.in(request.description()).ifPresent(checksum -> fields.put("checksum", checksum));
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

    private static long until(RequestRecord record) {
        Long usable = record.usableUntil();
        return usable == null ? record.request().decideBy() : usable;
    }

    private static String instant(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
