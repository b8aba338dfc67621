// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.ferrohsm.core.admin.AuditEvents.Event;
import org.ferrohsm.core.admin.ServiceOperations.RecordDetail;

/**
 * What the audit log says that a signature is of (docs/spec/audit.md, "What was signed").
 *
 * @param file the name that the requester gave it; empty if there is none
 * @param checksums the first is the one to show
 */
public record SignedData(String file, List<Checksum> checksums) {
    /** The detail with the checksum of a single signature, which is the one that {@link DataChecksum} shows to approvers. */
    public static final String CHECKSUM = "checksum";

    /** The detail with the SHA-256 of a file whose signature covers other bytes. It is the requester's claim. */
    public static final String CLAIMED = "claimed-sha256";

    /** The claim is first, because the digest that is recorded beside it is not the file's checksum. */
    private static final List<String> KINDS = List.of(CLAIMED, "sha256", "sha384", "sha512", "mu", CHECKSUM);

    /** {@code kind} is the name of its detail, and {@code value} is in hexadecimal. */
    public record Checksum(String kind, String value) {}

    /**
     * Reads it from the records of an event. Events other than signatures have none.
     *
     * @param details gives a detail of the main record, or the empty text
     * @param single the detail {@link #CHECKSUM} of any record. If another process has resumed the call, only its request has one
     */
    public static SignedData of(String action, Function<String, String> details, String single) {
        if (!action.equals("SIGN")) {
            return new SignedData("", List.of());
        }
        return new SignedData(
                details.apply("file"),
                KINDS.stream()
                        .map(kind -> new Checksum(kind, kind.equals(CHECKSUM) ? single : details.apply(kind)))
                        .filter(checksum -> !checksum.value.isEmpty())
                        .toList());
    }

    public static SignedData of(Event event) {
        String single = event.records().stream()
                .flatMap(record -> record.info().details().stream())
                .filter(detail -> detail.name().equals(CHECKSUM))
                .map(RecordDetail::value)
                .findFirst()
                .orElse("");
        return of(event.action(), name -> event.detail(name).orElse(""), single);
    }

    /** The checksum that reports show. */
    public Optional<Checksum> shown() {
        return checksums.stream().findFirst();
    }
}
