// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.List;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.operation.Permit;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.mechanism.Encapsulator;
import org.ferrohsm.crypto.mechanism.KeySetDeriver;
import org.ferrohsm.crypto.mechanism.KeyWrapper;
import org.ferrohsm.crypto.mechanism.NewKey;
import org.ferrohsm.crypto.object.HsmObject;

/** The steps of a permitted use that take or make another key. They are not in {@link Permit}, because its package must see no secret. */
record KeySteps(Permit permit) {
    byte[] wrap(KeyWrapper wrapper, HsmObject key, SecretBytes serialised, MechanismParameters parameters) {
        return wrapper.wrap(key, serialised, parameters);
    }

    /** How long the wrapped form of so many bytes is. It wraps zeros to find out, which shows nothing of either key. */
    static int wrappedLength(KeyWrapper wrapper, HsmObject key, int length, MechanismParameters parameters) {
        try (SecretBytes zeros = SecretBytes.adopt(new byte[length])) {
            return wrapper.wrap(key, zeros, parameters).length;
        }
    }

    SecretBytes unwrap(KeyWrapper wrapper, HsmObject key, byte[] wrapped, MechanismParameters parameters, int length) {
        return wrapper.unwrap(key, wrapped, parameters, length);
    }

    KeySetDeriver.DerivedKeys derive(
            KeySetDeriver deriver, HsmObject base, List<KeySetDeriver.Wish> wishes, MechanismParameters parameters) {
        return deriver.derive(base, wishes, parameters);
    }

    Encapsulator.Encapsulation encapsulate(
            Encapsulator encapsulator, HsmObject key, Template template, long keyType, MechanismParameters parameters) {
        return encapsulator.encapsulate(key, template, keyType, parameters);
    }

    NewKey decapsulate(
            Encapsulator encapsulator,
            HsmObject key,
            byte[] ciphertext,
            Template template,
            long keyType,
            MechanismParameters parameters) {
        return encapsulator.decapsulate(key, ciphertext, template, keyType, parameters);
    }
}
