// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import java.util.UUID;
import org.ferrohsm.core.secret.SecretBytes;

/** The root key of golden files: 32 zeros, in the store with the id 1. */
public final class FixedRoot {
    public static final RootKey KEY =
            new RootKey(new UUID(0, 1), RootKey.FIRST_VERSION, SecretBytes.adopt(new byte[32]));

    private FixedRoot() {}
}
