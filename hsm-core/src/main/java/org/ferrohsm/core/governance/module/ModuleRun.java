// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.module;

import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.ck.Ckm;

/**
 * One decision of a module, as it is recorded in the audit log.
 *
 * @param module the module's SHA-256
 * @param input the digest of its input
 * @param answer the name of an {@link Outcome.Kind}
 */
public record ModuleRun(String module, CallFacts facts, String input, long steps, String answer) {
    /** Adds the decision to an audit record, which must already have the mechanism. */
    public AuditEvent.Builder addTo(AuditEvent.Builder event) {
        if (!facts.tags().isEmpty()) {
            event.detail("tags", String.join(",", new TreeSet<>(facts.tags())));
        }
        return event.label(facts.label())
                .detail("operation", facts.operation())
                .detail("requester", facts.requester().text())
                .detail("module", module)
                .detail("module-input", input)
                .detail("steps", steps)
                .detail("answer", answer);
    }

    /**
     * Reads the decision from an audit record; empty if the record has none. The log has truncated any text of over 256
     * characters.
     */
    public static Optional<ModuleRun> in(AuditEvent event) {
        Long mechanism = event.mechanism();
        CallFacts facts = new CallFacts(
                event.text("operation").orElse(""),
                mechanism == null ? "" : Ckm.name(mechanism),
                event.text("label").orElse(""),
                event.text("tags").stream()
                        .flatMap(tags -> Stream.of(tags.split(",", -1)))
                        .collect(Collectors.toSet()),
                RequesterId.parse(event.text("requester").orElse("")));
        return event.text("module-input")
                .map(input -> new ModuleRun(
                        event.text("module").orElse(""),
                        facts,
                        input,
                        event.number("steps").orElse(0),
                        event.text("answer").orElse("")));
    }
}
