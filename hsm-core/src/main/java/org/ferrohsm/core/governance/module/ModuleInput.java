// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.module;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.ferrohsm.core.governance.approval.Digests;

/**
 * The whole input of a policy module for one decision.
 *
 * @param facts the {@link CallFacts} as canonical JSON
 * @param data the message; empty unless the rule has {@code sees-data}
 */
public record ModuleInput(byte[] facts, byte[] data) {
    /** Returns the digest that identifies this input in the audit log, in hexadecimal. */
    public String digest() {
        MessageDigest digest = Digests.begin("ferrohsm-module-input-v1");
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(facts.length).array());
        digest.update(facts);
        return HexFormat.of().formatHex(digest.digest(data));
    }
}
