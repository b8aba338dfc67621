// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism;

import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.object.HsmObject;

/** Wraps and unwraps serialised keys: the raw value of a secret key, PKCS#8 of a private key. */
public interface KeyWrapper {
    byte[] wrap(HsmObject wrappingKey, SecretBytes serialised, MechanismParameters parameters);

    /**
     * The serialised key inside {@code wrapped}.
     *
     * @throws org.ferrohsm.core.fault.HsmException WRAPPED_KEY_INVALID, WRAPPED_KEY_LEN_RANGE
     */
    SecretBytes unwrap(HsmObject unwrappingKey, byte[] wrapped, MechanismParameters parameters);

    /**
     * The same for a key that must have {@code length} bytes. Where what is wrong must not show, a wrong wrapped key
     * gives another key of that length.
     */
    default SecretBytes unwrap(HsmObject unwrappingKey, byte[] wrapped, MechanismParameters parameters, int length) {
        return unwrap(unwrappingKey, wrapped, parameters);
    }

    /** A key is filled up with zeros to a multiple of so many bytes, which {@link #unwrap} cannot take off again. */
    default int unit() {
        return 1;
    }
}
