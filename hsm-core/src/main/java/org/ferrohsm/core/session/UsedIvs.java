// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.session;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.profile.UsedNonces;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootLabel;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.primitive.SipHash;
import org.jspecify.annotations.Nullable;

/**
 * The nonces that key values have encrypted with, in memory that all processes with the store share and that outlives them. No
 * lock and no I/O stand in the way of an encryption.
 *
 * <p>A number of 64 bits stands for up to 16 nonces that differ in their last four bits, as those of a counter do: 48 bits of a
 * keyed hash of key value and nonce, and one bit for each. The hash also chooses the group of numbers that it stands in. Nothing
 * is taken out, so that a group that has room shows that the next table has no more of it. Where the last table's group is full
 * too, a new number takes the place of another.
 */
public final class UsedIvs implements UsedNonces {
    /** Gives the memory of a table. */
    @FunctionalInterface
    interface Memory {
        ByteBuffer shared(String name, int size);
    }

    /** Numbers of a group: one line of the processor's cache. */
    private static final int GROUP = 8;

    /** The first is enough for most; the second is made when a group of the first is full. */
    private static final int[] TABLE_BYTES = {1 << 16, 1 << 24};

    private static final VarHandle LONGS = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());
    private static final int RUN = 16;
    private static final long RUN_BITS = (1L << RUN) - 1;

    private final Memory memory;
    private final int[] sizes;
    private final AtomicReferenceArray<ByteBuffer> tables;
    private final Function<HsmObject, SipHash> hashing;

    /** {@code root} is lent for as long as this is used. */
    public UsedIvs(Transactions store, RootKey root) {
        this(store::shared, root.key(RootLabel.NONCE), TABLE_BYTES);
    }

    UsedIvs(Memory memory, SecretBytes secret, int... sizes) {
        this.memory = memory;
        this.sizes = sizes;
        tables = new AtomicReferenceArray<>(sizes.length);
        hashing = key -> SipHash.of(secret, key.secret(Cka.CKA_VALUE));
    }

    @Override
    public Pair pair(HsmObject key, byte[] nonce) {
        int last = nonce.length == 0 ? 0 : nonce[nonce.length - 1];
        return new Nonce(key.prepared(SipHash.class, hashing).of(nonce, -RUN), 1L << (last & (RUN - 1)));
    }

    private ByteBuffer table(int level) {
        ByteBuffer table = tables.get(level);
        if (table == null) {
            table = memory.shared("nonces" + level, sizes[level]);
            tables.set(level, table);
        }
        return table;
    }

    /** One nonce under one key value, and the place where its number stands or will stand. */
    private final class Nonce implements Pair {
        private final long number;
        private final int group;
        private final long bit;

        private @Nullable ByteBuffer table;
        private int place;
        private long found;

        Nonce(long hash, long bit) {
            this.number = hash & ~RUN_BITS;
            this.group = (int) (hash ^ hash >>> 32);
            this.bit = bit;
        }

        @Override
        public boolean isUsed() {
            return !find();
        }

        /** Where nothing has happened to the place since it was found, it is still the right one. */
        @Override
        public boolean use() {
            boolean free = table != null || find();
            while (free && !mark()) {
                free = find();
            }
            return free;
        }

        /** Finds the place, that of another number if all are taken; false if the nonce has been used. */
        private boolean find() {
            for (int level = 0; level < sizes.length; level++) {
                ByteBuffer candidate = table(level);
                int first = (group & (sizes[level] / (GROUP * Long.BYTES) - 1)) * GROUP;
                for (int i = 0; i < GROUP; i++) {
                    table = candidate;
                    place = (first + ((int) (number >>> RUN) + i & (GROUP - 1))) * Long.BYTES;
                    found = (long) LONGS.getVolatile(candidate, place);
                    if (found == 0 || (found & ~RUN_BITS) == number) {
                        return (found & bit) == 0;
                    }
                }
            }
            return true;
        }

        private boolean mark() {
            long others = (found & ~RUN_BITS) == number ? found : 0;
            return LONGS.compareAndSet(table, place, found, number | others | bit);
        }
    }
}
