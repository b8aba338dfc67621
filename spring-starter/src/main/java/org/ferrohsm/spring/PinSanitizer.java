// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import java.util.Map;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;

/** Hides the PIN from the actuator's endpoints, whichever property or variable has it. */
final class PinSanitizer implements SanitizingFunction {
    private static final String VARIABLE = "env:";

    private final String pin;

    PinSanitizer(FerroHsmProperties properties, Map<String, String> variables) {
        String given = properties.pin();
        pin = given.startsWith(VARIABLE) ? variables.getOrDefault(given.substring(VARIABLE.length()), "") : given;
    }

    @Override
    public SanitizableData apply(SanitizableData data) {
        // By name too: an overridden value may be another token's PIN.
        boolean isPin = data.getKey().matches("(?i)ferrohsm[._]pin")
                || (!pin.isEmpty() && String.valueOf(data.getValue()).contains(pin));
        return isPin ? data.withSanitizedValue() : data;
    }
}
