// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.token;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.login.LoginException;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.ByteOrderMark;

/** Where a configured PIN is read, each time that it is needed. */
public final class PinSource {
    private static final String ENVIRONMENT = "env:";
    private static final String FILE = "file:";

    private final String text;

    private PinSource(String text) {
        this.text = text;
    }

    /** {@code env:NAME} or {@code file:PATH}; empty for anything else, which may be a PIN in clear. */
    static Optional<PinSource> of(String text) {
        return text.startsWith(ENVIRONMENT) || text.startsWith(FILE)
                ? Optional.of(new PinSource(text))
                : Optional.empty();
    }

    /** The PIN; a file's last line ending does not belong to it. */
    GivenPin read(Map<String, String> environment) throws LoginException {
        if (text.startsWith(ENVIRONMENT)) {
            String value = environment.get(text.substring(ENVIRONMENT.length()));
            if (value == null) {
                throw new LoginException("the environment variable " + text.substring(ENVIRONMENT.length())
                        + " is not set, but the configuration reads the PIN from it");
            }
            return GivenPin.of(value.toCharArray());
        }
        Path path = Path.of(text.substring(FILE.length()));
        try {
            byte[] content = Files.readAllBytes(path);
            int end = content.length;
            while (end > 0 && (content[end - 1] == '\n' || content[end - 1] == '\r')) {
                end--;
            }
            GivenPin pin =
                    GivenPin.of(Arrays.copyOfRange(content, ByteOrderMark.length(content, path.toString()), end));
            Arrays.fill(content, (byte) 0);
            return pin;
        } catch (IOException | HsmException e) {
            LoginException failure = new LoginException("the PIN cannot be read from " + path + ": " + e);
            failure.initCause(e);
            throw failure;
        }
    }
}
