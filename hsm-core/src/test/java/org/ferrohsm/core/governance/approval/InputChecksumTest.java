// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import org.ferrohsm.core.admin.DataChecksum;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InputChecksumTest {
    /** FIPS 180-4's example. */
    private static final String OF_ABC = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    private static final String DIGEST_INFO = "3031300d060960864801650304020105000420";

    @Test
    void a_message_its_digest_and_its_digest_info_have_one_checksum() {
        assertEquals(Optional.of(OF_ABC), of(Ckm.CKM_EDDSA, "61", "6263"));
        assertEquals(Optional.of(OF_ABC), of(Ckm.CKM_ECDSA, OF_ABC));
        assertEquals(Optional.of(OF_ABC), of(Ckm.CKM_RSA_PKCS, DIGEST_INFO, OF_ABC));
    }

    @Test
    void input_that_is_no_digest_of_a_file_has_none() {
        assertEquals(Optional.empty(), of(Ckm.CKM_RSA_PKCS, OF_ABC));
        assertEquals(Optional.empty(), of(Ckm.CKM_RSA_X_509, OF_ABC));
        assertEquals(Optional.empty(), of(Ckm.CKM_ECDSA, OF_ABC, "00"));
        assertEquals(Optional.empty(), of(Ckm.CKM_ECDSA, OF_ABC.repeat(9), OF_ABC));
        assertEquals(Optional.empty(), of(Ckm.CKM_ML_DSA_EXTERNAL_MU, OF_ABC, OF_ABC));
    }

    @Test
    void a_request_for_one_signature_shows_it_and_an_activation_does_not(@TempDir Path folder) {
        try (GovernedToken governed = new GovernedToken(folder)) {
            Session user = governed.user();
            long once = governed.key(user, "once", "release");
            Request request = governed.request(refused(() -> governed.sign(user, once, "abc")))
                    .request();
            assertEquals(Optional.of(OF_ABC), DataChecksum.in(request.description()));
            assertEquals("Sign once with the key \"once\"", RequestWording.headline(request));

            long often = governed.key(user, "often", "burst");
            Request activation = governed.request(refused(() -> governed.sign(user, often, "abc")))
                    .request();
            assertFalse(String.valueOf(activation.description()).contains(OF_ABC));
        }
    }

    @Test
    void a_name_at_the_end_of_a_description_is_not_taken_for_it() {
        String words = "issue a certificate for CN=x; " + DataChecksum.remark(OF_ABC);
        assertEquals(Optional.empty(), DataChecksum.in(DataChecksum.notEndingWithOne(words)));
    }

    private static Optional<String> of(long mechanism, String... parts) {
        InputChecksum checksum = new InputChecksum(mechanism);
        for (String part : parts) {
            checksum.add(HexFormat.of().parseHex(part));
        }
        return checksum.end();
    }
}
