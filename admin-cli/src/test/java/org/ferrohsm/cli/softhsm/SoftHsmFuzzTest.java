// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.softhsm;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.ferrohsm.cli.source.Corpus;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.junit.jupiter.api.Test;

/** Any bytes as an object file or a token file of SoftHSM2. */
class SoftHsmFuzzTest {
    private static final SecretBytes PIN = SecretBytes.adopt("123456".getBytes(StandardCharsets.US_ASCII));

    /** The key of the token that the seeds come from. */
    private static final TokenKey KEY = TokenKey.open(
                    Base64.getDecoder()
                            .decode(
                                    "JPm1VzS3Zsdmn5akgJTdIPAyN8Ud3+FPPhorU6xA+4O37gD2IpVVMolmCj5XJhnWjW9lJvZWNqZnQyfdVQBpjiMMJS9I3lcB"),
                    PIN)
            .orElseThrow();

    @Test
    void a_file_is_read_or_refused_but_never_causes_an_internal_error() throws IOException {
        Corpus.check("softhsm", SoftHsmFuzzTest::reads);
    }

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) {
        reads(input);
        readsColumn(input);
    }

    @Test
    void a_template_of_the_database_is_read_or_refused() throws IOException {
        Corpus.check("softhsm/column", SoftHsmFuzzTest::readsColumn);
    }

    private static boolean readsColumn(byte[] input) {
        try {
            return ObjectFile.parseColumn(Cka.CKA_UNWRAP_TEMPLATE, input).isTemplate();
        } catch (HsmException e) {
            assertNotEquals(Fault.GENERAL_ERROR, e.fault());
            return false;
        }
    }

    private static boolean reads(byte[] input) {
        try {
            ObjectFile file = ObjectFile.parse(input);
            TokenKey.open(file.byteString(SoftHsmToken.KEY_UNDER_USER_PIN), PIN).ifPresent(TokenKey::close);
            assertFalse(SoftHsmObject.read("input", file, KEY).template().contains(Cka.CKA_NEVER_EXTRACTABLE));
            return true;
        } catch (HsmException e) {
            assertNotEquals(Fault.GENERAL_ERROR, e.fault());
            return false;
        }
    }
}
