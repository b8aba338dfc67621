// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.platforms;

import static org.ferrohsm.platforms.Home.LABEL;
import static org.ferrohsm.platforms.Home.require;

import java.nio.file.Path;

/** The PKCS#11 library with local tokens, on Windows and macOS. */
final class LibraryChecks {

    private LibraryChecks() {}

    /** The library starts a private daemon. The command and the provider use the same store beside it. */
    static void sunPkcs11(Home home) throws Exception {
        if (Home.SYSTEM.equals("Linux")) {
            throw new Main.Skipped("linux.sh tries the library");
        }
        home.variables.remove("FERROHSM_MODE");
        // SunPKCS11 passes only the low byte of each letter of a PIN.
        home.variables.put("PIN", "24681357");
        home.configure();
        home.createToken(LABEL);
        // SunPKCS11 on Windows finds no library whose path has letters beyond ASCII.
        Path installation = Path.of(System.getenv().getOrDefault("INSTALLATION_LINK", home.installation.toString()));
        Path library = installation.resolve("lib").resolve(System.mapLibraryName("ferrohsm-pkcs11"));
        String stopped;
        try {
            // The second key is made while the daemon has the store open.
            for (String name : new String[] {"first", "second"}) {
                Path key = home.folder.resolve(name + ".pem");
                Path signature = home.folder.resolve(name + ".sig");
                home.ferrohsm("key generate --type ec:P-256 --pin env:PIN --label", name);
                home.ferrohsm("cert self-sign --subject CN=test --pin env:PIN", name);
                home.ferrohsm("key export", name, "--out", key);
                for (String provider : new String[] {"library = \"" + library.toString().replace('\\', '/') + '"', "token:" + LABEL}) {
                    home.application("sign", provider, name, key.toString(), signature.toString());
                    Home.verify(key, key, signature);
                }
            }
            require(home.ferrohsm("daemon --status").contains(" serves "), "no daemon serves the store");
        } finally {
            stopped = home.ferrohsm("daemon --stop");
        }
        require(stopped.contains("Stopped the private daemon"), stopped);
        home.ferrohsm("audit verify");
    }
}
