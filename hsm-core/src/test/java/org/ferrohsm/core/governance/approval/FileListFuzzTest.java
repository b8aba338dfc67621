// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.admin.ClientKeyOperations.ListedFile;
import org.ferrohsm.core.admin.ClientKeyOperations.RequestedFiles;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Corpus;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.Quorum;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Any bytes as a request's list of files, and as a claim. Approvers must read of a claim exactly what the token has accepted. */
class FileListFuzzTest {
    static List<Path> inputs() {
        return Corpus.of("filelist");
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void a_list_or_a_claim_is_read_or_is_refused_with_words(Path input) throws IOException {
        byte[] bytes = Files.readAllBytes(input);
        assertEquals(!input.getFileName().toString().startsWith("refused"), readsClaim(bytes) || readsList(bytes));
    }

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) {
        readsClaim(input);
        readsList(input);
    }

    private static boolean readsClaim(byte[] input) {
        Optional<FileClaim> read = FileClaim.decode(input);
        read.ifPresent(claim -> {
            assertArrayEquals(input, claim.encode());
            assertTrue(FileClaim.canHave(claim.description(), claim.url()));
            requireReadBack(
                    new RequestedFiles(
                            SignatureFormat.AUTHENTICODE, "sha256", "", List.of(new ListedFile("a", claim.digest()))),
                    Map.of("a", claim));
        });
        return read.isPresent();
    }

    private static boolean readsList(byte[] text) {
        RequestedFiles list;
        try {
            list = FileList.of(requestFor(text), text);
        } catch (HsmException e) {
            assertEquals(Fault.DATA_INVALID, e.fault());
            assertNotNull(e.getMessage());
            return false;
        }
        Map<String, FileClaim> claims = FileList.claims(text);
        assertEquals(
                new String(text, UTF_8).startsWith("ferrohsm-files 3 "),
                list.format().isEmbedded());
        for (ListedFile file : list.files()) {
            assertEquals(
                    Optional.of(file.checksum()).filter(any -> list.format().isEmbedded()),
                    Optional.ofNullable(claims.get(file.name())).map(FileClaim::digest));
        }
        requireReadBack(list, claims);
        return true;
    }

    private static void requireReadBack(RequestedFiles list, Map<String, FileClaim> claims) {
        byte[] text = FileList.encode(list, claims);
        assertEquals(
                Set.copyOf(list.files()),
                Set.copyOf(FileList.of(requestFor(text), text).files()));
        assertEquals(claims, FileList.claims(text));
    }

    private static Request requestFor(byte[] list) {
        UUID id = new UUID(1, 1);
        Subject subject = new Subject(
                id,
                GovernedOperation.SIGN,
                id,
                1L,
                Ckm.CKM_ECDSA,
                FileList.parameters(),
                FileList.digest(list),
                RequesterId.parse("uid:1"));
        Quorum quorum = new Quorum(new TreeMap<>(Map.of("release", 1)));
        return new Request(
                id,
                new byte[32],
                subject,
                "release",
                "",
                "sign",
                null,
                1,
                new byte[32],
                quorum,
                0,
                1,
                1,
                1,
                null,
                null,
                false);
    }
}
