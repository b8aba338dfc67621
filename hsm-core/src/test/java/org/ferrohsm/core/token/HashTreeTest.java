// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.store.entry.EntryKind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HashTreeTest {
    private static final HashTree TREE = new HashTree(EntryKind.COUNT_PAGE);
    private static final byte[] EMPTY = new byte[0];

    private final Random random = new Random(20261218);

    @TempDir
    Path folder;

    private SealedStore sealed;
    private byte[] digest = EMPTY;

    @BeforeEach
    void open() {
        sealed = SealedStore.inMemory(folder);
        sealed.insertTokens();
    }

    @AfterEach
    void close() {
        sealed.close();
    }

    private Optional<byte[]> get(byte[] name) {
        return sealed.store.read(tx -> TREE.get(tx, SealedStore.TOKEN, digest, name));
    }

    private void put(SortedMap<byte[], byte[]> values) {
        digest = sealed.store.write(tx -> TREE.put(tx, SealedStore.TOKEN, digest, values));
    }

    private void put(byte[] name, byte... value) {
        SortedMap<byte[], byte[]> one = HashTree.values();
        one.put(name, value);
        put(one);
    }

    private List<String> pages() {
        return sealed.store.read(tx -> tx.entryNames(SealedStore.TOKEN)).stream()
                .filter(name -> name.startsWith(EntryKind.COUNT_PAGE.entryName("")))
                .toList();
    }

    /** Of few beginnings, so that some share their pages. */
    private byte[] name() {
        byte[] name = new byte[HashTree.NAME];
        random.nextBytes(name);
        name[0] &= (byte) 0x83;
        name[1] &= (byte) 0x81;
        return name;
    }

    private SortedMap<byte[], byte[]> some(int count) {
        SortedMap<byte[], byte[]> values = HashTree.values();
        for (int i = 0; i < count; i++) {
            byte[] value = new byte[1 + random.nextInt(300)];
            random.nextBytes(value);
            values.put(name(), value);
        }
        return values;
    }

    @Test
    void a_tree_has_what_was_put_last_and_the_same_digest_however_it_was_made() {
        SortedMap<byte[], byte[]> values = some(200);
        put(values);
        byte[] atOnce = digest;
        sealed.store.write(tx -> {
            TREE.clear(tx, SealedStore.TOKEN);
            return true;
        });
        digest = EMPTY;
        assertEquals(List.of(), pages());
        values.forEach(this::put);
        assertArrayEquals(atOnce, digest);
        int at = 0;
        for (byte[] name : new ArrayList<>(values.keySet())) {
            if (at++ % 3 == 0) {
                put(name);
                values.remove(name);
                assertEquals(Optional.empty(), get(name));
            } else if (at % 3 == 0) {
                put(name, (byte) 1);
                values.put(name, new byte[] {1});
            }
        }
        values.forEach((name, value) -> assertArrayEquals(value, get(name).orElseThrow()));
        values.replaceAll((name, value) -> EMPTY);
        put(values);
        assertEquals(0, digest.length);
        assertEquals(List.of(), pages());
    }

    @Test
    void each_page_that_is_put_back_or_taken_away_is_noticed_by_who_reads_and_by_who_writes() {
        byte[] name = name();
        put(some(50));
        put(name, (byte) 1);
        for (int level = 0; level <= 4; level++) {
            String page = EntryKind.COUNT_PAGE.entryName("")
                    + HexFormat.of().formatHex(name).substring(0, level);
            assertTrue(pages().contains(page));
            byte[] before =
                    sealed.store.read(tx -> tx.entry(SealedStore.TOKEN, page)).orElseThrow();
            put(name, (byte) (2 + level));
            byte[] after =
                    sealed.store.read(tx -> tx.entry(SealedStore.TOKEN, page)).orElseThrow();
            for (byte[] wrong : List.of(before, EMPTY)) {
                sealed.store.write(tx -> {
                    tx.putEntry(SealedStore.TOKEN, page, wrong);
                    return true;
                });
                assertFault(Fault.DEVICE_ERROR, () -> get(name), page + " of token");
                assertFault(Fault.DEVICE_ERROR, () -> put(name, (byte) 9), page + " of token");
            }
            sealed.store.write(tx -> {
                tx.putEntry(SealedStore.TOKEN, page, after);
                return true;
            });
            assertArrayEquals(new byte[] {(byte) (2 + level)}, get(name).orElseThrow());
        }
    }
}
