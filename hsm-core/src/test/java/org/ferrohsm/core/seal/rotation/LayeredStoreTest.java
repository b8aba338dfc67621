// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.rotation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LayeredStoreTest {
    private static final UUID TOKEN = new UUID(1, 1);
    private static final Map<IndexColumn, byte[]> EVEN = Map.of(IndexColumn.LABEL, bytes("even"));

    private final TokenStore raw = Stores.open("memory:");
    private HsmConfig config;
    private LayeredStore store;

    @BeforeEach
    void fill(@TempDir Path folder) {
        config = HsmConfig.load(Map.of("FERROHSM_CONF", "/dev/null", "HOME", folder.toString()));
        store = open();
        change(store, tx -> {
            tx.insertToken(new TokenRow(TOKEN, 0, bytes("inner token")));
            tx.putEntry(TOKEN, "pins", bytes("inner pins"));
            tx.putEntry(Scopes.STORE, "audit.key", bytes("inner key"));
            tx.putEntry(Scopes.STORE, LayeredReader.HEAD, bytes("head"));
            tx.insertObject(object(0));
        });
    }

    /** An inherited default would work, but lose what the store does to save round trips. */
    @Test
    void every_method_of_a_store_is_overridden() {
        for (Class<?> type : List.of(LayeredStore.class, LayeredWriter.class)) {
            assertEquals(
                    List.of(),
                    Arrays.stream(type.getMethods())
                            .filter(method -> method.isDefault())
                            .toList());
        }
    }

    @Test
    void a_store_that_was_never_rotated_is_unchanged() {
        assertEquals(rows(raw), rows(store));
    }

    @Test
    void rows_and_searches_stay_the_same_wherever_a_rotation_is_interrupted() {
        change(
                store,
                tx -> tx.insertObjects(IntStream.range(1, 410)
                        .mapToObj(LayeredStoreTest::object)
                        .toList()));
        List<String> rows = rows(store);
        List<ObjectPosition> page = store.read(tx -> tx.findObjects(TOKEN, EVEN, 10, 150));
        for (int version = 2; version <= 3; version++) {
            Rotations.start(open(), config.seals());
            for (int batches = 0; batches <= 3; batches++) {
                assertEquals(batches == 3, Rotations.advance(open(), batches));
                assertEquals(page, store.read(tx -> tx.findObjects(TOKEN, EVEN, 10, 150)));
                assertEquals(rows, rows(store));
                assertEquals(
                        batches % 3 * 200L,
                        store.read(tx -> Reencryption.status(tx, store.keys())).done());
            }
        }
    }

    @Test
    void a_process_that_slept_through_rotations_reads_searches_and_writes_with_the_newest_key() {
        List<LayeredStore> asleep = List.of(open(), open(), open());
        Rotations.rotate(store, config.seals());
        Rotations.rotate(store, config.seals());
        change(asleep.get(0), tx -> tx.putEntry(TOKEN, "state", bytes("inner state")));
        assertEquals("inner state", entry(store, TOKEN, "state"));
        assertEquals(
                1, asleep.get(1).read(tx -> tx.findObjects(TOKEN, EVEN, 0, 9)).size());
        assertEquals(rows(store), rows(asleep.get(2)));
    }

    @Test
    void a_snapshot_keeps_its_key_while_its_process_rotates() {
        Rotations.rotate(store, config.seals());
        List<String> before = rows(store);
        assertEquals(before, store.read(tx -> {
            CompletableFuture.runAsync(() -> Rotations.rotate(store, config.seals()))
                    .join();
            assertEquals(2, store.keys().current().version());
            return rows(store);
        }));
        assertEquals(3, store.keys().current().version());
    }

    @Test
    void nothing_that_an_earlier_key_protects_is_visible_or_accepted_afterwards() {
        for (int version = 2; version <= 3; version++) {
            Consumer<StoreWriter> old = savedRows();
            Rotations.rotate(store, config.seals());
            assertFalse(rows(raw).toString().matches("(?s).*(inner|even).*"));
            Consumer<StoreWriter> genuine = savedRows();
            change(raw, old);
            assertEquals(List.of("", "", "", "{}"), rows(store));
            assertEquals("", entry(store, Scopes.STORE, LayeredReader.HEAD));
            assertEquals(List.of(), store.read(tx -> tx.findObjects(TOKEN, EVEN, 0, 9)));
            change(raw, genuine);
        }
    }

    @Test
    void the_root_entry_of_a_finished_rotation_cannot_be_put_back() {
        Rotations.start(store, config.seals());
        byte[] rotating = raw.read(RootKey::wrapped);
        open().requireGenuineRotation();
        Rotations.advance(store, 9);
        change(raw, tx -> tx.putEntry(Scopes.STORE, LayeredReader.ROOT, rotating));
        assertThrows(StoreException.class, () -> change(store, tx -> {}));
        assertThrows(StoreException.class, open()::requireGenuineRotation);
    }

    @Test
    void a_running_process_does_not_follow_a_rotation_that_started_from_an_old_copy() {
        TokenStore copy = Stores.open("memory:");
        byte[] first = raw.read(RootKey::wrapped);
        change(copy, tx -> tx.putEntry(Scopes.STORE, LayeredReader.ROOT, first));
        Rotations.rotate(store, config.seals());
        for (int version = 2; version <= 3; version++) {
            Rotations.rotate(Rotations.open(copy, config.unsealer()), config.seals());
            change(raw, tx -> tx.putEntry(Scopes.STORE, LayeredReader.ROOT, copy.read(RootKey::wrapped)));
            assertEquals(
                    StoreException.Kind.DAMAGED,
                    assertThrows(StoreException.class, store::keys).kind());
        }
    }

    @Test
    void a_process_tries_its_seals_again_after_a_pause() throws IOException {
        AtomicLong nanos = new AtomicLong();
        SecureRandom random = new SecureRandom();
        LayeredStore behind = new LayeredStore(
                raw, RootKeys.open(raw, config.unsealer(), random), config.unsealer(), nanos::get, random);
        Rotations.rotate(store, config.seals());
        Path away = Files.move(config.sealKeyFile(), config.sealKeyFile().resolveSibling("away"));
        assertThrows(StoreException.class, () -> change(behind, tx -> tx.removeEntry(TOKEN, "pins")));
        Files.move(away, config.sealKeyFile());
        assertTrue(behind.unopenedSeals().isPresent());
        nanos.set(2_000_000_000);
        assertEquals("inner pins", entry(behind, TOKEN, "pins"));
        assertFalse(behind.isKeyMissing());
    }

    @Test
    void the_root_entry_stops_growing() {
        Set<Integer> lengths = new HashSet<>();
        for (int i = 0; i < 34; i++) {
            Rotations.rotate(store, config.seals());
            lengths.add(raw.read(RootKey::wrapped).length);
        }
        assertEquals(32, lengths.size());
        assertEquals("inner pins", entry(open(), TOKEN, "pins"));
    }

    @Test
    void a_change_to_any_byte_of_the_root_entry_or_an_envelope_is_noticed() {
        Rotations.rotate(store, config.seals());
        byte[] pins = raw.read(tx -> tx.entry(TOKEN, "pins")).orElseThrow();
        change(raw, tx -> tx.putEntry(TOKEN, "moved", pins));
        assertEquals("", entry(store, TOKEN, "moved"));
        damageEachByte(TOKEN, "pins", () -> assertEquals("", entry(store, TOKEN, "pins")));
        damageEachByte(Scopes.STORE, LayeredReader.ROOT, () -> {
            assertThrows(HsmException.class, this::open);
            assertThrows(StoreException.class, store::keys);
        });
    }

    @Test
    void a_damaged_row_neither_stops_a_rotation_nor_is_made_valid_by_it() {
        Rotations.rotate(store, config.seals());
        change(raw, tx -> tx.putEntry(TOKEN, "pins", bytes("made with the first key")));
        Rotations.rotate(store, config.seals());
        assertEquals("", entry(store, TOKEN, "pins"));
    }

    @Test
    void an_old_value_that_only_looks_like_an_envelope_survives() {
        byte[] value = Arrays.copyOf(HexFormat.of().parseHex("fe4f4c0100000002"), 80);
        change(store, tx -> tx.putEntry(TOKEN, "random", value));
        assertEquals(text(value), entry(store, TOKEN, "random"));
        Rotations.rotate(store, config.seals());
        assertEquals(text(value), entry(store, TOKEN, "random"));
    }

    private void damageEachByte(UUID scope, String name, Runnable check) {
        byte[] stored = raw.read(tx -> tx.entry(scope, name)).orElseThrow();
        for (int i = 0; i < stored.length; i++) {
            byte[] changed = stored.clone();
            changed[i] ^= (byte) (1 << (i % 8));
            change(raw, tx -> tx.putEntry(scope, name, changed));
            check.run();
        }
    }

    /** Returns the change that puts the stored rows back. */
    private Consumer<StoreWriter> savedRows() {
        TokenRow token = raw.read(tx -> tx.tokens().get(0));
        ObjectRow object = raw.read(tx -> tx.object(TOKEN, new UUID(2, 0))).orElseThrow();
        Map<String, UUID> scopes =
                Map.of("pins", TOKEN, "audit.key", Scopes.STORE, LayeredReader.HEAD_MAC, Scopes.STORE);
        Map<String, byte[]> values = new HashMap<>();
        scopes.forEach((name, scope) -> values.put(name, bytes(entry(raw, scope, name))));
        return tx -> {
            tx.updateToken(token);
            tx.rewriteObject(object);
            values.forEach((name, value) -> tx.putEntry(Objects.requireNonNull(scopes.get(name)), name, value));
        };
    }

    private LayeredStore open() {
        return Rotations.open(raw, config.unsealer());
    }

    private static List<String> rows(TokenStore of) {
        return of.read(tx -> {
            List<String> rows = new ArrayList<>(List.of(
                    text(tx.tokens().get(0).sealed()), entry(of, TOKEN, "pins"), entry(of, Scopes.STORE, "audit.key")));
            tx.forEachObject(TOKEN, row -> {
                Map<IndexColumn, String> columns = new TreeMap<>();
                row.indexes().forEach((column, value) -> columns.put(column, text(value)));
                rows.add(text(row.sealed()) + columns);
            });
            return rows;
        });
    }

    private static ObjectRow object(int number) {
        return new ObjectRow(
                TOKEN,
                new UUID(2, number),
                1,
                true,
                bytes("inner " + number),
                number % 2 == 0
                        ? Map.of(IndexColumn.LABEL, bytes("even"), IndexColumn.ID, bytes("id " + number))
                        : Map.of());
    }

    private static String entry(TokenStore of, UUID scope, String name) {
        return of.read(tx -> tx.entry(scope, name)).map(LayeredStoreTest::text).orElse("absent");
    }

    private static void change(TokenStore of, Consumer<StoreWriter> change) {
        of.write(tx -> {
            change.accept(tx);
            return true;
        });
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
