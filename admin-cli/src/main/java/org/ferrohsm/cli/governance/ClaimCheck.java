// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.ferrohsm.cli.codesign.EmbeddedFormat;
import org.ferrohsm.cli.codesign.EmbeddedFormat.Unsigned;
import org.ferrohsm.core.admin.ClientKeyOperations.ListedFile;
import org.ferrohsm.core.admin.ClientKeyOperations.RequestedFiles;
import org.ferrohsm.core.governance.approval.FileClaim;
import org.ferrohsm.core.openpgp.Sha2;

/**
 * Computes from an approver's program or jar what a request should sign for it. The digest is compared together with the description
 * and the address, so that a request cannot show other words than it signs. The claimed checksum plays no part.
 */
record ClaimCheck(RequestedFiles list, Map<String, FileClaim> claims) {
    /** The list with the value that is compared in place of each checksum. */
    RequestedFiles comparable() {
        List<ListedFile> files = list.files().stream()
                .map(file -> new ListedFile(
                        file.name(), value(file.checksum(), Objects.requireNonNull(claims.get(file.name())))))
                .toList();
        return new RequestedFiles(list.format(), list.hash(), list.fingerprint(), files);
    }

    /** The values of the list that this file gives. */
    Set<String> valuesOf(Path file) {
        Unsigned unsigned = EmbeddedFormat.of(list.format()).read(file, Sha2.named(list.hash()));
        Map<List<String>, String> digests = new HashMap<>();
        return claims.values().stream()
                .filter(claim -> digests.computeIfAbsent(
                                List.of(claim.description(), claim.url()),
                                words -> unsigned.digest(claim.description(), claim.url()))
                        .equals(claim.digest()))
                .map(claim -> value(claim.digest(), claim))
                .collect(Collectors.toSet());
    }

    private static String value(String digest, FileClaim claim) {
        return String.join("\t", digest, claim.description(), claim.url());
    }
}
