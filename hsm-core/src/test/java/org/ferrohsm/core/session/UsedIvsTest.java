// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.profile.UsedNonces;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.object.HsmObject;
import org.junit.jupiter.api.Test;

@Tag("one-jdk")
class UsedIvsTest {
    /** Tables of 32, 128 and 4096 numbers. */
    private static final int[] SMALL = {256, 1024, 32768};

    private static final SecretBytes SECRET = SecretBytes.copyOf(new byte[32]);

    private record Used(int key, ByteBuffer nonce) {}

    private final Map<String, ByteBuffer> memory = new ConcurrentHashMap<>();
    private final UsedIvs used = process();
    private final HsmObject key = key(1);

    /** What one process has of the memory that all share. */
    private UsedIvs process() {
        return new UsedIvs(this::shared, SECRET, SMALL);
    }

    private ByteBuffer shared(String name, int size) {
        return memory.computeIfAbsent(
                name, each -> ByteBuffer.allocateDirect(size).order(ByteOrder.nativeOrder()));
    }

    private static HsmObject key(int value) {
        SecretAttributes secrets = SecretAttributes.of(
                Cka.CKA_VALUE,
                SecretBytes.adopt(ByteBuffer.allocate(32).putInt(value).array()));
        return new HsmObject(UUID.randomUUID(), 1, AttributeSet.EMPTY, secrets);
    }

    private static byte[] counter(int length, int value) {
        return ByteBuffer.allocate(length).putInt(length - 4, value).array();
    }

    @Property(tries = 30)
    void it_answers_as_a_set_of_pairs_does(@ForAll long seed, @ForAll @IntRange(min = 1, max = 40) int longest) {
        Random random = new Random(seed);
        UsedIvs fresh = new UsedIvs((name, size) -> ByteBuffer.allocateDirect(size), SECRET, SMALL);
        List<HsmObject> keys = List.of(key(1), key(2), key(1));
        Set<Used> model = new HashSet<>();
        for (int i = 0; i < 600; i++) {
            byte[] nonce = new byte[1 + random.nextInt(longest)];
            nonce[random.nextInt(nonce.length)] = (byte) random.nextInt();
            nonce[nonce.length - 1] = (byte) random.nextInt();
            int which = random.nextInt(keys.size());
            boolean isNew = !model.contains(new Used(which % 2, ByteBuffer.wrap(nonce)));
            assertEquals(!isNew, fresh.pair(keys.get(which), nonce).isUsed());
            if (random.nextBoolean()) {
                assertEquals(isNew, fresh.pair(keys.get(which), nonce).use(), "at " + i);
                model.add(new Used(which % 2, ByteBuffer.wrap(nonce)));
            }
        }
    }

    @Test
    void what_a_process_has_used_all_others_know_and_so_do_those_that_come_later() {
        UsedIvs other = process();
        assertTrue(used.pair(key, counter(12, 7)).use());
        assertTrue(other.pair(key(1), counter(12, 7)).isUsed());
        assertTrue(other.pair(key(1), counter(12, 8)).use());
        assertFalse(process().pair(key, counter(12, 8)).use());
        assertTrue(process().pair(key, counter(12, 9)).use());
    }

    @Test
    void looking_uses_nothing_up() {
        assertFalse(used.pair(key, counter(12, 1)).isUsed());
        assertFalse(used.pair(key, counter(12, 1)).isUsed());
        assertTrue(used.pair(key, counter(12, 1)).use());
    }

    /** 16 nonces of a counter take the room of one: these would not fit otherwise. */
    @Test
    void a_counter_is_remembered_whole() {
        for (int i = 0; i < 6000; i++) {
            assertTrue(used.pair(key, counter(12, i)).use(), "number " + i);
        }
        for (int i = 0; i < 6000; i++) {
            assertTrue(used.pair(key, counter(12, i)).isUsed(), "number " + i);
        }
    }

    @Test
    void full_tables_go_on_with_new_nonces_and_know_the_latest() {
        Random random = new Random(5);
        for (int i = 0; i < 10_000; i++) {
            byte[] nonce = new byte[12];
            random.nextBytes(nonce);
            assertTrue(used.pair(key, nonce).use(), "number " + i);
            assertTrue(used.pair(key, nonce).isUsed(), "number " + i);
        }
    }

    @Test
    void an_iv_that_ends_in_zeros_is_another_than_a_shorter_one() {
        for (int length : new int[] {0, 12, 16, 17, 64}) {
            assertTrue(used.pair(key, new byte[length]).use(), length + " bytes");
        }
        assertFalse(used.pair(key, new byte[17]).use());
    }

    @Test
    void a_caller_that_overwrites_its_iv_changes_nothing() {
        byte[] iv = new byte[32];
        UsedNonces.Pair pair = used.pair(key, iv);
        iv[31] = 1;
        assertTrue(pair.use());
        assertTrue(used.pair(key, iv).use());
        assertFalse(used.pair(key, new byte[32]).use());
    }

    @Test
    void of_many_that_want_the_same_nonce_at_once_one_has_it() throws InterruptedException {
        AtomicIntegerArray given = new AtomicIntegerArray(1000);
        List<Thread> threads = new ArrayList<>();
        for (int t = 0; t < 4; t++) {
            UsedIvs mine = process();
            threads.add(new Thread(() -> {
                for (int i = 0; i < given.length(); i++) {
                    if (mine.pair(key, counter(12, i << 4)).use()) {
                        given.incrementAndGet(i);
                    }
                }
            }));
        }
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        for (int i = 0; i < given.length(); i++) {
            assertEquals(1, given.get(i), "nonce " + i);
        }
    }
}
