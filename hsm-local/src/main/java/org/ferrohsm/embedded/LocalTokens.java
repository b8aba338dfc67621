// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.embedded;

import java.util.function.Supplier;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.EmbeddedTokens;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigValues;

/** The entry point for clients that are compiled without hsm-core. */
public final class LocalTokens implements EmbeddedTokens {
    @Override
    public Supplier<Cryptoki> applications(ConfigValues values, String name) {
        HsmConfig config = HsmConfig.of(values);
        return () -> LocalCryptoki.of(config, name);
    }
}
