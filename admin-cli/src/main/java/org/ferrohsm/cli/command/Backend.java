// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.util.Optional;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigValues;

/** How the command reaches the core. Only the simulator replaces it (ADR 107). */
public interface Backend {
    Backend REAL = new Backend() {};

    default HsmConfig configure(ConfigValues values) {
        return HsmConfig.of(values);
    }

    /** A new connection to use in place of the daemon that the configuration names. */
    default Optional<Cryptoki> daemon() {
        return Optional.empty();
    }
}
