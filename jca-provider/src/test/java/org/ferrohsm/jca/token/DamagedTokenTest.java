// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.token;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.DropInStore;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.embedded.LocalCryptoki;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The provider on a token folder of the drop-in, in which one token does not open. */
@EnabledOnOs(OS.LINUX)
class DamagedTokenTest {
    @Test
    void the_other_token_works_but_only_if_it_is_named(@TempDir Path folder) throws IOException {
        HsmConfig config = HsmConfig.load(Map.of("FERROHSM_STORE", "softhsm2:" + folder));
        try (Cryptoki maker = LocalCryptoki.of(config, "test")) {
            for (String label : List.of("damaged", "whole")) {
                maker.administration().changes().createToken(label, Optional.empty(), pin(), pin());
            }
        }
        Path file = new DropInStore(folder).tokens().get(0).resolve(DropInStore.TOKEN_FILE);
        Files.writeString(file, "something else");
        Hsm hsm = Hsm.ofTest(() -> LocalCryptoki.of(config, "test"), Map.of());
        try {
            assertNotNull(hsm.logins(ProviderConfig.ofArgument("token:whole")));
            for (ProviderConfig other : List.of(ProviderConfig.DEFAULT, ProviderConfig.ofArgument("token:damaged"))) {
                String why = String.valueOf(assertThrows(HsmException.class, () -> hsm.logins(other))
                        .getMessage());
                assertTrue(why.contains(file.toString()), why);
            }
        } finally {
            hsm.logout();
        }
    }

    private static SecretBytes pin() {
        return SecretBytes.adopt("1234".getBytes(StandardCharsets.US_ASCII));
    }
}
