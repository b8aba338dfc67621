// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.governance.policy.PolicyReader;

/** Parses stored policies and caches them by their text, because every governed use of a key reads its policy twice. */
final class StoredPolicies {
    private static final int MOST_REMEMBERED = 32;
    private static final Map<ByteBuffer, PolicyDocument> PARSED = new ConcurrentHashMap<>();

    private StoredPolicies() {}

    static PolicyDocument read(byte[] text) {
        PolicyDocument policy = PARSED.get(ByteBuffer.wrap(text));
        if (policy == null) {
            policy = parse(text);
            if (PARSED.size() >= MOST_REMEMBERED) {
                PARSED.clear();
            }
            PARSED.put(ByteBuffer.wrap(text.clone()), policy);
        }
        return policy;
    }

    private static PolicyDocument parse(byte[] text) {
        try {
            return PolicyReader.read(text);
        } catch (HsmException e) {
            throw Fault.DEVICE_ERROR.because("the policy in force cannot be read: " + e.getMessage(), e);
        }
    }
}
