// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.cosign;

import java.util.HexFormat;
import java.util.Optional;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.threshold.Codec;
import org.ferrohsm.core.threshold.Epoch;
import org.ferrohsm.core.threshold.Group;
import org.ferrohsm.core.threshold.Transcript;
import org.ferrohsm.core.token.PrivateRows;

/**
 * A group that a co-signer has joined, until its dealing ends. The two secrets are sealed with the token key.
 *
 * @param seed the key that it has offered; empty before that, and once it has confirmed
 * @param transcript empty until it has confirmed, as is {@code share}
 */
record JoinRow(Group group, byte[] seed, byte[] transcript, byte[] share) {
    static final String KIND = PrivateRows.COSIGNER;

    static JoinRow joined(Group group) {
        return new JoinRow(group, new byte[0], new byte[0], new byte[0]);
    }

    static String name(byte[] digest) {
        return KIND + HexFormat.of().formatHex(digest);
    }

    String name() {
        return name(group.digest());
    }

    static Optional<JoinRow> find(Registry.Rows rows, byte[] digest) {
        return rows.get(name(digest)).map(JoinRow::decode);
    }

    boolean isConfirmed() {
        return transcript.length > 0;
    }

    JoinRow offering(PrivateRows sealer, SecretBytes secret) {
        return new JoinRow(group, sealer.sealKey(name() + "/seed", secret), transcript, share);
    }

    JoinRow confirming(PrivateRows sealer, Transcript confirmed, SecretBytes secret) {
        return new JoinRow(group, new byte[0], confirmed.encode(), sealer.sealKey(name() + "/share", secret));
    }

    SecretBytes openSeed(PrivateRows sealer) {
        return sealer.openKey(name() + "/seed", seed);
    }

    SecretBytes openShare(PrivateRows sealer) {
        return sealer.openKey(name() + "/share", share);
    }

    Epoch.Outcome outcome() {
        return Transcript.decode(group, transcript).outcome();
    }

    byte[] encode() {
        return Codec.encode(fields -> {
            fields.put(2, group.encode());
            fields.put(3, seed);
            fields.put(4, transcript);
            fields.put(5, share);
        });
    }

    static JoinRow decode(byte[] bytes) {
        return Codec.decode(
                "a joined group",
                bytes,
                fields -> new JoinRow(
                        Group.decode(fields.anyBytes(2)), fields.anyBytes(3), fields.anyBytes(4), fields.anyBytes(5)));
    }
}
