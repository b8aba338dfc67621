// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import org.ferrohsm.core.ck.Cka;
import org.junit.jupiter.api.Test;

class GivesTest {
    private static final Set<Long> OPENING = Set.of(Cka.CKA_DECRYPT, Cka.CKA_UNWRAP);

    @Test
    void who_decrypts_without_padding_signs_and_who_signs_decrypts() {
        assertTrue(Gives.RSA_PERMUTATION.beside(Cka.CKA_DECRYPT, true).contains(Cka.CKA_SIGN));
        assertEquals(OPENING, Gives.RSA_PERMUTATION.beside(Cka.CKA_SIGN, true));
        assertEquals(OPENING, Gives.RSA_PERMUTATION.beside(Cka.CKA_SIGN_RECOVER, true));
    }

    @Test
    void a_tag_keeps_who_decrypts_from_encrypting_and_the_tokens_nonce_who_encrypts_from_decrypting() {
        assertEquals(Set.of(Cka.CKA_DECRYPT), Gives.KEY_STREAM.beside(Cka.CKA_ENCRYPT, true));
        assertEquals(Set.of(Cka.CKA_UNWRAP), Gives.TAGGED_KEY_STREAM.beside(Cka.CKA_DECRYPT, true));
        assertEquals(Set.of(Cka.CKA_DECRYPT), Gives.GALOIS_COUNTER.beside(Cka.CKA_ENCRYPT, true));
        assertEquals(Set.of(), Gives.GALOIS_COUNTER.beside(Cka.CKA_ENCRYPT, false));
        assertEquals(Set.of(Cka.CKA_SIGN), Gives.GALOIS_COUNTER.ofNothing(Cka.CKA_ENCRYPT));
    }

    @Test
    void who_unwraps_a_key_has_decrypted_it_and_who_has_it_in_parts_has_all_of_it() {
        assertEquals(Set.of(Cka.CKA_DECRYPT), Gives.ITSELF.beside(Cka.CKA_UNWRAP, true));
        assertEquals(OPENING, Gives.ITSELF.beside(Cka.CKA_DECAPSULATE, true));
        assertEquals(Set.of(), Gives.ITSELF.beside(Cka.CKA_WRAP, true));
        assertEquals(Gives.ALL_USES, Gives.THE_KEY.beside(Cka.CKA_DERIVE, true));
    }
}
