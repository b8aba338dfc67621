// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.http.Retries;
import org.ferrohsm.core.seal.provider.AllowedSeals;
import org.ferrohsm.core.seal.provider.RootPin;
import org.ferrohsm.core.seal.provider.SealSettings;

/** The settings that begin with {@code seal.}, typed and checked. */
record SealConfig(ConfigValues values) {

    SealSettings settings(HsmConfig config) {
        return new SealSettings(
                config.uses(ConfigKey.SEAL_KEY_FILE) ? config.sealKeyFile() : null,
                config.isDropIn(),
                () -> values.path(ConfigKey.SEAL_FOLDER),
                values.value(ConfigKey.SEAL_CREDENTIALS_FOLDER),
                allowedSeals(),
                rootPin(),
                config.pinCost(),
                values.proxies(),
                values.environment(),
                new Retries(),
                Machine.clock());
    }

    private RootPin rootPin() {
        String fingerprint = values.value(ConfigKey.SEAL_ROOT);
        if (!fingerprint.matches("(\\p{XDigit}{64})?")) {
            throw values.wrong(
                    ConfigKey.SEAL_ROOT, "must have the 64 hexadecimal digits that `ferrohsm seal status` prints");
        }
        return new RootPin(fingerprint);
    }

    AllowedSeals allowedSeals() {
        try {
            return new AllowedSeals(values.value(ConfigKey.SEAL_ALLOW));
        } catch (HsmException e) {
            throw values.wrong(ConfigKey.SEAL_ALLOW, "has an " + e.getMessage());
        }
    }
}
