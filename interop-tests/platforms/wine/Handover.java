// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0

import java.nio.file.Path;
import org.ferrohsm.test.TestToken;

/** {@code Handover FOLDER CONFIGURATION}: gives a test token to keytool with SunPKCS11, and expects the key that it makes. */
public final class Handover {

    public static void main(String[] arguments) throws Exception {
        try (TestToken token = TestToken.builder().folder(Path.of(arguments[0], "Zo\u00eb \u0416")).create()) {
            ProcessBuilder tool = new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair", "-alias", "made", "-keyalg", "EC",
                    "-dname", "CN=test", "-storetype", "PKCS11", "-storepass", token.pin(), "-addprovider", "SunPKCS11", "-providerarg", arguments[1]);
            tool.environment().putAll(token.environment());
            if (tool.inheritIO().start().waitFor() != 0 || !token.keyStore().containsAlias("made")) {
                throw new AssertionError("keytool has made no key in the test token");
            }
        }
    }
}
