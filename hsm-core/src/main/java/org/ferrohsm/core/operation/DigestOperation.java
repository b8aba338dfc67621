// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.operation;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.mechanism.Digester;

/** A digest being made. */
public final class DigestOperation extends Operation {
    private final Digester digester;

    /** For each key that has gone in, what throws if it may no longer be digested. */
    private final Map<UUID, Runnable> checks = new HashMap<>();

    public DigestOperation(Digester digester) {
        super(null);
        this.digester = digester;
        markRepeatable();
    }

    /** Takes in a part. */
    public void update(byte[] part) {
        takePart();
        digester.update(part, 0, part.length);
    }

    /** Runs {@code check} before the digest is given out, in copies too. */
    public void dependOn(UUID key, Runnable check) {
        checks.put(key, check);
    }

    /**
     * An independent operation that has taken in the same.
     *
     * @throws org.ferrohsm.core.fault.HsmException STATE_UNSAVEABLE if the engine cannot do that
     */
    public DigestOperation copy() {
        Digester twin = digester.copy();
        if (twin == null) {
            throw Fault.STATE_UNSAVEABLE.because("the engine cannot copy a running digest");
        }
        DigestOperation copy = new DigestOperation(twin);
        copy.checks.putAll(checks);
        if (inParts()) {
            copy.takePart();
        }
        return copy;
    }

    /** The digest of all parts and {@code last}. */
    public Output finish(byte[] last, int room) {
        return produce(room, digester.length(), true, () -> {
            checks.values().forEach(Runnable::run);
            digester.update(last, 0, last.length);
            return digester.digest();
        });
    }

    @Override
    Promise terms() {
        return new Promise(true, digester.length());
    }
}
