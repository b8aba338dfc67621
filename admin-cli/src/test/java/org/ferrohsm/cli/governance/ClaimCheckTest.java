// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ferrohsm.cli.codesign.EmbeddedFormat;
import org.ferrohsm.core.admin.ClientKeyOperations.ListedFile;
import org.ferrohsm.core.admin.ClientKeyOperations.RequestedFiles;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.governance.approval.FileClaim;
import org.ferrohsm.core.openpgp.Sha2;
import org.junit.jupiter.api.Test;

class ClaimCheckTest {
    /** A requester can send 1,000 descriptions, and a value for each of them and each of the approver's files would fill the heap. */
    @Test
    void only_values_that_the_list_has_are_kept_for_a_file() {
        Path program = Path.of("src/test/fuzz/artifact/program-64.seed");
        SignatureFormat format = SignatureFormat.AUTHENTICODE;
        String digest = EmbeddedFormat.of(format).read(program, Sha2.SHA256).digest("Acme", "");
        ClaimCheck check = new ClaimCheck(
                new RequestedFiles(
                        format, "sha256", "", List.of(new ListedFile("a", digest), new ListedFile("b", digest))),
                Map.of(
                        "a",
                        new FileClaim(digest, digest, "Acme", ""),
                        "b",
                        new FileClaim(digest, digest, "Other", "")));

        assertEquals(Set.of(check.comparable().files().get(0).checksum()), check.valuesOf(program));
    }
}
