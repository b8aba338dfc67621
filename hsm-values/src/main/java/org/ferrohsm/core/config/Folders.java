// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.ferrohsm.core.fault.Fault;
import org.jspecify.annotations.Nullable;

/**
 * The user's folders (XDG base directory specification) and the machine's name. A path that is not absolute names none of them.
 *
 * @param home null, as may be {@code config} and {@code data}, for a user without a home folder
 */
record Folders(
        @Nullable Path home,
        @Nullable Path config,
        @Nullable Path data,
        Path runtime,
        String host) {
    /** Those that an environment names; where it has no HOME, the home folder is {@code userHome}. */
    static Folders of(Map<String, String> environment, @Nullable String userHome) {
        Path variable = absolute(environment.get("HOME"));
        Path home = variable != null ? variable : absolute(userHome);
        Path runtime = absolute(environment.get("XDG_RUNTIME_DIR"));
        return new Folders(
                home,
                folder(environment.get("XDG_CONFIG_HOME"), home, ".config"),
                folder(environment.get("XDG_DATA_HOME"), home, ".local/share"),
                (runtime != null ? runtime : Path.of("/run")).resolve("ferrohsm"),
                host(environment));
    }

    /**
     * Fills in what {@code value} names in braces.
     *
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD if that lies in a home folder that there is not
     */
    String expand(String value) {
        return with(with(value, "${config}", config), "${data}", data)
                .replace("${runtime}", runtime.toString())
                .replace("${host}", host);
    }

    /**
     * The home folder, which {@code value} names.
     *
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD if there is none
     */
    Path home(String value) {
        if (home == null) {
            throw Fault.ARGUMENTS_BAD.because(
                    "this user has no home folder for " + value + ": set HOME to an absolute path");
        }
        return home;
    }

    private static String with(String value, String name, @Nullable Path folder) {
        if (!value.contains(name)) {
            return value;
        }
        if (folder == null) {
            throw Fault.ARGUMENTS_BAD.because("this user has no home folder for " + value
                    + ": set HOME, or XDG_CONFIG_HOME and XDG_DATA_HOME, to absolute paths");
        }
        return value.replace(name, folder.toString());
    }

    private static @Nullable Path folder(@Nullable String given, @Nullable Path home, String below) {
        Path folder = absolute(given);
        if (folder == null && home != null) {
            folder = home.resolve(below);
        }
        return folder == null ? null : folder.resolve("ferrohsm");
    }

    private static @Nullable Path absolute(@Nullable String path) {
        return path != null && path.startsWith("/") ? Path.of(path) : null;
    }

    /** Without asking the network, which a name look-up may do. */
    private static String host(Map<String, String> environment) {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException e) {
            return environment.getOrDefault("HOSTNAME", "localhost");
        }
    }
}
