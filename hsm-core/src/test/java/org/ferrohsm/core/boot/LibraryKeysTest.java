// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ferrohsm.core.config.ConfigKey;
import org.junit.jupiter.api.Test;

/** The C library reads the configuration file, too, before there is any Java. */
class LibraryKeysTest {
    @Test
    void the_library_knows_every_key() throws IOException {
        String source = Files.readString(Path.of("../pkcs11-native/src/configfile.c"));
        for (ConfigKey key : ConfigKey.values()) {
            assertTrue(source.contains('"' + key.key() + '"'), "pkcs11-native/src/configfile.c lacks " + key.key());
        }
    }
}
