// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism;

import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.crypto.object.HsmObject;

/** Derives a key of type {@code keyType}; the template may give CKA_VALUE_LEN. */
@FunctionalInterface
public interface KeyDeriver {
    NewKey derive(HsmObject base, Template template, long keyType, MechanismParameters parameters);

    /** The derived key's template, of which the specification may take something from the base key. */
    default Template template(HsmObject base, Template asked) {
        return asked;
    }
}
