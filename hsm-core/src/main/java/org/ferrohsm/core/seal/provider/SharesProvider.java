// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.security.SecureRandom;
import java.util.List;
import org.ferrohsm.core.seal.SealProvider;
import org.ferrohsm.core.seal.slip39.Share;
import org.ferrohsm.core.seal.slip39.Slip39;
import org.ferrohsm.core.secret.SecretBytes;

/** The seal key is the master secret of SLIP-39 shares: all of them for a new seal, enough of them to open one. */
record SharesProvider(List<Share> shares) implements SealProvider {
    @Override
    public String location() {
        return ShareDigests.of(shares).describe();
    }

    @Override
    public SecretBytes newKey(SecureRandom random) {
        return Slip39.combine(shares);
    }

    @Override
    public byte[] wrap(SecretBytes key, String context) {
        return ShareDigests.of(shares).encode();
    }

    @Override
    public SecretBytes unwrap(byte[] wrapped, String context) {
        return Slip39.combine(shares.subList(0, shares.get(0).threshold()));
    }
}
