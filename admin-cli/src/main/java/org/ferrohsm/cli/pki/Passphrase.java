// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.pki;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Supplier;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.core.fault.Fault;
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

    /** Not the token's own exception, which would be followed by advice on PINs that lock. */
    static CliException wrong(String file) {
        return new CliException(Fault.PIN_INCORRECT, "wrong passphrase for " + file);
    }
}
