// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.operation;

import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.mechanism.CipherStream;

/** An encryption or decryption under way. */
public sealed class CipherOperation extends Operation permits MessageCipher {
    private final CipherStream stream;
    private final boolean bare;
    /** Whether a part had any data. */
    private boolean some;

    /** {@code bare} says that no additional data are authenticated beside the cipher's. */
    public CipherOperation(CipherStream stream, boolean bare, Lease lease) {
        super(lease);
        this.stream = lease.withholds() ? new WithheldStream(stream) : stream;
        this.bare = bare;
    }

    /** Takes in a part and gives what is ready. */
    public final Output update(byte[] part, int room) {
        takePart();
        some |= part.length > 0;
        Output output = withholds()
                ? withheld(part, room)
                : produce(
                        room,
                        stream.updateSize(part.length),
                        stream.sizesExact(),
                        () -> {},
                        permit -> held(part, permit.update(stream, part)));
        if (output.length() > 0) {
            return leave(output);
        }
        // Who then brings an empty std::vector brings NULL: one more query, and the part would never be taken in.
        return room == Output.QUERY && part.length > 0 ? Output.lengthOnly(1) : output;
    }

    private byte[] held(byte[] part, byte[] output) {
        hold((long) part.length - output.length);
        return output;
    }

    private Output withheld(byte[] part, int room) {
        if (room == Output.QUERY) {
            return Output.lengthOnly(0);
        }
        take(part);
        return Output.of(NOTHING);
    }

    /** Hands input to the lease. What is withheld is copied, so what was approved is used whatever the caller does to its array. */
    private void take(byte[] part) {
        bind(part);
        if (stream instanceof WithheldStream withheld) {
            withheld.take(part);
            hold(part.length);
        }
    }

    /**
     * Takes in the last part and gives the rest. SunPKCS11 of Java 17 cancels an encryption by encrypting nothing, and then
     * begins again with the same IV: the tag of nothing would show what the next one is protected by.
     */
    public final Output finish(byte[] last, int room) {
        if (bare && last.length == 0 && inOne() && hasFreshNonce() && room != Output.QUERY) {
            throw Fault.OPERATION_NOT_INITIALIZED.because(
                    "C_Encrypt with no data and a caller-supplied IV cancels the operation; to encrypt an"
                            + " empty message, call C_EncryptFinal instead");
        }
        byte[] rest = withholds() ? NOTHING : last;
        return leave(produce(
                room,
                stream.finishSize(last.length),
                stream.sizesExact(),
                () -> {
                    take(last);
                    if (!some && last.length == 0) {
                        ofNothing();
                    }
                },
                permit -> permit.finish(stream, rest)));
    }
}
