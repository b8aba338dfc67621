// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.token;

/** A token's security profile. The token enforces it; the provider only chooses defaults that fit. */
public enum TokenProfile {
    DEFAULT,
    STRICT,
    COMPAT;

    static TokenProfile ofModel(String model) {
        return switch (model.strip()) {
            case "FerroHSM strict" -> STRICT;
            case "FerroHSM compat" -> COMPAT;
            default -> DEFAULT;
        };
    }
}
