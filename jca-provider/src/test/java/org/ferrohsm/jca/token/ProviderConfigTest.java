// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.token;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProviderConfigTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"token:ca #1", "\ufeff# ours\r\ntoken:ca #1\r\n", "token\t=\tca #1", "token = \"ca #1\" # ours"})
    void the_token_is_found_however_an_editor_saved_the_file(String text) {
        ProviderConfig config = ProviderConfig.ofStream(
                (text + "\npkcs11.alias = true # for Tomcat").getBytes(StandardCharsets.UTF_8), ProviderConfig.DEFAULT);
        assertEquals(Optional.of("ca #1"), config.token());
        assertTrue(config.pkcs11Alias());
    }

    @Test
    void utf_16_is_refused_by_name() {
        byte[] file = "token:ca".getBytes(StandardCharsets.UTF_16);
        Exception refusal = assertThrows(
                IllegalArgumentException.class, () -> ProviderConfig.ofStream(file, ProviderConfig.DEFAULT));
        assertTrue(String.valueOf(refusal.getMessage()).contains("UTF-16"), refusal.getMessage());
    }
}
