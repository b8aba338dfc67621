// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.AuditEvents.EventFilter;
import org.ferrohsm.core.admin.AuditEvents.Outcome;
import org.ferrohsm.core.admin.AuditEvents.Topic;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say which events. All but {@code --signed} are those of the service's Audit page. */
final class EventOptions {
    @Option(
            names = "--key",
            paramLabel = "LABEL",
            description = "only events of the keys that have had this label, in any version, also destroyed ones")
    @Nullable
    String key;

    @Option(
            names = "--person",
            paramLabel = "NAME",
            description =
                    "only events in which NAME acted, asked or voted, or owned the client that asked for approval")
    @Nullable
    String person;

    @Option(
            names = "--outcome",
            paramLabel = "OUTCOME",
            description = "only events that ended so: ${COMPLETION-CANDIDATES}")
    @Nullable
    Outcome outcome;

    @Option(names = "--kind", paramLabel = "KIND", description = "only events of this kind: ${COMPLETION-CANDIDATES}")
    @Nullable
    Topic kind;

    @Option(names = "--request", paramLabel = "ID", description = "only the events of this request")
    @Nullable
    UUID request;

    @Option(
            names = "--signed",
            paramLabel = "FILE",
            description =
                    "only the signatures of this file, whatever its name was; the exit code is 3 if there is none")
    @Nullable
    Path signed;

    boolean isGiven() {
        return Stream.of(key, person, outcome, kind, request, signed).anyMatch(Objects::nonNull);
    }

    /** With the token and the period of {@code records}. */
    EventFilter filter(RecordFilter records) {
        if ("".equals(key) || "".equals(person)) {
            throw new CliException(ExitCode.USAGE, "--key and --person cannot be empty");
        }
        return new EventFilter(
                Optional.ofNullable(records.tokenId),
                Objects.toString(key, ""),
                Objects.toString(person, ""),
                Optional.ofNullable(request),
                Optional.ofNullable(outcome),
                Optional.ofNullable(kind),
                signed == null ? List.of() : List.of(AuditAction.SIGN.name()),
                records.since == null ? 0 : Math.max(0, records.since.toEpochMilli()),
                records.until == null ? Long.MAX_VALUE : Math.max(0, records.until.toEpochMilli()));
    }
}
