// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.ferrohsm.core.call.MechanismInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The C library itself answers programs that only look for tokens where there is no store, also what a token could do. */
class LibraryMechanismsTest {
    private static final Path LIST = Path.of("../pkcs11-native/src/mechanisms.inc");
    private static final String COMMAND =
            "mvn -pl hsm-core -am test -Dtest='MechanismsDocumentTest,LibraryMechanismsTest'"
                    + " -Dsurefire.failIfNoSpecifiedTests=false -Dferrohsm.docs.write=true";

    @TempDir
    Path home;

    @Test
    void the_library_names_the_mechanisms_of_a_token_to_come() throws IOException {
        StringBuilder rows =
                new StringBuilder("/* Made by LibraryMechanismsTest: mechanism, smallest and largest key, flags. */\n");
        Map<String, String> environment = Map.of("HOME", home.toString(), "FERROHSM_STORE", "memory:");
        try (HsmRuntime hsm = HsmRuntime.open(HsmConfig.load(environment))) {
            long slot = hsm.slots().slotIds(false)[0];
            for (long type : hsm.slots().mechanisms(slot)) {
                MechanismInfo info = hsm.slots().mechanismInfo(slot, type);
                rows.append(
                        "{0x%x, %d, %d, 0x%x},\n".formatted(type, info.minKeySize(), info.maxKeySize(), info.flags()));
            }
        }
        if (Boolean.getBoolean("ferrohsm.docs.write")) {
            Files.writeString(LIST, rows);
        }
        assertEquals(rows.toString(), Files.readString(LIST), LIST + " is out of date; write it anew: " + COMMAND);
    }
}
