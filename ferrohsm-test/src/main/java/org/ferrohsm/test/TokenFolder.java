// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.EmbeddedTokens;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.platform.Host;
import org.ferrohsm.platform.PrivateFiles;

/** A test token's store and keys in files, with a configuration file for other programs. */
final class TokenFolder {
    /** The cheapest that a store in a file allows. */
    private static final Map<ConfigKey, String> SETTINGS = Map.ofEntries(
            Map.entry(ConfigKey.PIN_MEMORY, "19456"),
            Map.entry(ConfigKey.PIN_PASSES, "2"),
            Map.entry(ConfigKey.PIN_LANES, "1"),
            // No daemon outlives the test. On Windows and macOS the PKCS#11 library needs one.
            Host.isLinux() ? Map.entry(ConfigKey.MODE, "embedded") : Map.entry(ConfigKey.DAEMON_LINGER, "0"));

    private final Path folder;
    private final Path file;
    private final ConfigValues config;

    TokenFolder(Path parent) {
        // One level down, so that no folder that a test names can have a real store or seal key under these names.
        folder = parent.toAbsolutePath().resolve("ferrohsm-test");
        file = folder.resolve("ferrohsm.conf");
        config = ConfigValues.only(SETTINGS, folder);
        if (folder.toString().chars().anyMatch(character -> character == '"' || Character.isISOControl(character))) {
            throw Fault.ARGUMENTS_BAD.because("a configuration file cannot name " + parent
                    + ": use a path without double quotes and line breaks");
        }
    }

    /** Uses the application's own ferrohsm-embedded: a second copy of SQLite in the process would not see its locks. */
    Supplier<Cryptoki> open() {
        EmbeddedTokens tokens;
        try {
            tokens = EmbeddedTokens.find();
        } catch (HsmException e) {
            throw Fault.GENERAL_ERROR.because(
                    "a token in a folder needs SQLite: add the test dependency org.ferrohsm:ferrohsm-embedded", e);
        }
        try {
            PrivateFiles.createFolders(folder);
            String text = text();
            // Other programs may be reading it.
            if (!Files.exists(file) || !Files.readString(file).equals(text)) {
                Files.writeString(file, text);
            }
        } catch (IOException e) {
            throw Fault.ARGUMENTS_BAD.because("cannot write " + file + " (" + e + "): use a writable folder", e);
        }
        return tokens.applications(config, "java test");
    }

    /** Also has every path whose default is in the user's folders. */
    private String text() {
        return Arrays.stream(ConfigKey.values())
                .filter(key -> config.isSet(key) || key.byDefault().matches(".*\\$\\{(config|data)}.*"))
                .map(key -> key.key() + " = \"" + config.value(key) + "\"\n")
                .collect(Collectors.joining());
    }

    Map<String, String> environment() {
        return Map.of(
                "FERROHSM_CONF", file.toString(),
                "FERROHSM_STORE", config.value(ConfigKey.STORE),
                "FERROHSM_MODE", config.value(ConfigKey.MODE),
                "FERROHSM_REMOTE", "",
                "FERROHSM_SOCKET", "");
    }
}
