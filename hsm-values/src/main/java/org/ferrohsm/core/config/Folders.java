// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.platform.Host;
import org.ferrohsm.platform.Locations;
import org.jspecify.annotations.Nullable;

/** The user's folders and the machine's name, as settings refer to them. */
record Folders(Locations locations, String host) {

    /** Stands for a home folder with a space until a list has been split into words. People write {@code ~/}. */
    static final String HOME = "${~}";

    /** Those that an environment names; where it names no home folder, that is {@code userHome}. */
    static Folders of(Map<String, String> environment, @Nullable String userHome) {
        return new Folders(
                Locations.of(environment, userHome),
                Host.name().orElse(environment.getOrDefault("HOSTNAME", "localhost")));
    }

    /**
     * Fills in what {@code value} names in braces.
     *
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD if that lies in a home folder that there is not
     */
    String expand(String value) {
        String inHome = with(value, HOME, locations.home());
        return with(with(inHome, "${config}", locations.config()), "${data}", locations.data())
                .replace("${runtime}", locations.runtime().toString())
                .replace("${host}", host);
    }

    /**
     * The home folder, which {@code value} names.
     *
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD if there is none
     */
    Path home(String value) {
        return locations
                .home()
                .orElseThrow(() -> Fault.ARGUMENTS_BAD.because(
                        "this user has no home folder for " + value + ": set HOME to an absolute path"));
    }

    private static String with(String value, String name, Optional<Path> folder) {
        if (!value.contains(name)) {
            return value;
        }
        if (folder.isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because("this user has no home folder for " + value
                    + ": set HOME, or XDG_CONFIG_HOME and XDG_DATA_HOME, to absolute paths");
        }
        return value.replace(name, folder.get().toString());
    }
}
