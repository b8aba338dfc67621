// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Supplier;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;

/** A passphrase for the Java classes that want characters. */
final class Passphrase {
    private Passphrase() {}

    /** The caller's to wipe. */
    static char[] characters(Supplier<SecretBytes> passphrase) {
        try (SecretBytes secret = passphrase.get()) {
            return secret.use(utf8 -> {
                CharBuffer decoded = StandardCharsets.UTF_8.decode(ByteBuffer.wrap(utf8));
                char[] characters = Arrays.copyOf(decoded.array(), decoded.limit());
                Arrays.fill(decoded.array(), '\0');
                return characters;
            });
        }
    }

    static HsmException wrong(String file, Exception cause) {
        return Fault.PIN_INCORRECT.because("wrong passphrase for " + file, cause);
    }
}
