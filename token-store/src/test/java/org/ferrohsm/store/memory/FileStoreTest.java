// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.memory;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.store.StoreCopy;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.contract.Samples;
import org.ferrohsm.store.contract.StoreContract;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class FileStoreTest implements StoreContract {
    private static final byte[] SECRET = "a secret that is erased".getBytes(StandardCharsets.US_ASCII);

    @TempDir
    Path folder;

    private Path file;
    private TokenStore store;
    private TokenStore second;

    @BeforeEach
    void open() throws IOException {
        file = Files.createDirectory(folder.resolve("token")).resolve("ferrohsm.token");
        FileStore.create(file);
        store = FileStore.open(file);
        second = FileStore.open(file);
    }

    @AfterEach
    void close() {
        store.close();
        second.close();
    }

    @Override
    public TokenStore store() {
        return store;
    }

    @Override
    public TokenStore second() {
        return second;
    }

    private void put(String name, byte[] value) {
        change(tx -> tx.putEntry(Scopes.STORE, name, value));
    }

    private List<String> namesAfterOpening(byte[] content) throws IOException {
        Path copy = Files.write(file.resolveSibling("copy"), content);
        try (TokenStore opened = FileStore.open(copy)) {
            return opened.read(tx -> tx.entryNames(Scopes.STORE));
        }
    }

    private static byte[] withHeaderOf(byte[] earlier, byte[] content, int length) {
        byte[] result = Arrays.copyOf(content, length);
        System.arraycopy(earlier, 0, result, 0, 32);
        return result;
    }

    @Test
    void a_commit_that_a_crash_has_interrupted_is_whole_or_absent() throws IOException {
        put("first", new byte[9]);
        byte[] before = Files.readAllBytes(file);
        put("second", new byte[9]);
        byte[] after = Files.readAllBytes(file);

        for (int length = before.length; length < after.length; length++) {
            assertEquals(List.of("first"), namesAfterOpening(withHeaderOf(before, after, length)));
        }
        assertEquals(List.of("first", "second"), namesAfterOpening(withHeaderOf(before, after, after.length)));

        Files.write(file, withHeaderOf(before, after, after.length - 1));
        put("third", new byte[1]);
        assertEquals(List.of("first", "third"), namesAfterOpening(Files.readAllBytes(file)));
    }

    @Test
    void every_changed_byte_and_every_missing_end_is_refused() throws IOException {
        put("first", new byte[9]);
        put("second", new byte[9]);
        byte[] whole = Files.readAllBytes(file);

        for (int at = 0; at < whole.length; at++) {
            byte[] changed = whole.clone();
            changed[at] ^= 1;
            for (byte[] damaged : List.of(changed, Arrays.copyOf(whole, at))) {
                assertEquals(
                        StoreException.Kind.DAMAGED,
                        assertThrows(StoreException.class, () -> namesAfterOpening(damaged))
                                .kind());
            }
        }
    }

    @Test
    void overwritten_rows_leave_the_file_which_stays_the_same_file_and_the_other_opener_goes_on() throws IOException {
        Object identity = Durable.identity(file);
        TokenRow token = Samples.token(1);
        change(tx -> {
            tx.insertToken(token);
            tx.insertObject(Samples.object(token));
            tx.appendAudit(Samples.audit(0));
        });
        List<ObjectPosition> positions = second.read(tx -> tx.findObjects(token.id(), Map.of(), 0, 9));

        for (int round = 0; round < 50; round++) {
            put("large", new byte[100_000]);
        }

        assertTrue(Files.size(file) < 1_000_000);
        assertEquals(identity, Durable.identity(file));
        assertEquals(store.read(StoreCopy::contents), second.read(StoreCopy::contents));
        assertEquals(positions, second.read(tx -> tx.findObjects(token.id(), Map.of(), 0, 9)));
    }

    @Test
    void an_erased_secret_is_gone_once_the_store_is_closed() throws IOException {
        put("secret", SECRET);
        change(tx -> {
            tx.removeEntry(Scopes.STORE, "secret");
            tx.erasesSecret();
        });
        store.close();

        assertFalse(Files.readString(file, StandardCharsets.ISO_8859_1).contains("a secret"));
    }

    @Test
    void a_copy_that_went_another_way_is_read_anew_when_it_is_put_back() throws IOException {
        byte[] empty = Files.readAllBytes(file);
        put("other", new byte[1]);
        put("later", new byte[1]);
        byte[] copy = Files.readAllBytes(file);
        Files.write(file, empty);
        put("first", new byte[1]);

        Files.write(file, copy);

        assertEquals(List.of("later", "other"), store.read(tx -> tx.entryNames(Scopes.STORE)));
    }

    @Test
    void no_link_is_followed_even_if_it_appears_while_the_store_is_open() throws IOException {
        Path elsewhere = Files.copy(
                file, Files.createDirectory(folder.resolve("elsewhere")).resolve("ferrohsm.token"));
        byte[] before = Files.readAllBytes(elsewhere);
        Path moved = Files.move(file.resolveSibling(""), folder.resolve("moved"));
        Files.createSymbolicLink(file.resolveSibling(""), elsewhere.resolveSibling(""));

        put("here", new byte[1]);
        assertThrows(StoreException.class, () -> FileStore.open(file));
        Files.delete(moved.resolve("ferrohsm.token"));
        Files.createSymbolicLink(moved.resolve("ferrohsm.token"), elsewhere);
        assertThrows(StoreException.class, () -> put("there", new byte[1]));

        assertArrayEquals(before, Files.readAllBytes(elsewhere));
    }

    @Test
    void a_read_only_copy_records_uses_and_refuses_every_other_change() {
        TokenRow token = Samples.token(1);
        change(tx -> tx.insertToken(token));
        try (TokenStore copy = Stores.readOnlyCopy(store, "the copy")) {
            copy.write(tx -> {
                tx.appendAudit(Samples.audit(0));
                tx.putEntry(token.id(), "tries/user", new byte[1]);
                return true;
            });
            for (Consumer<StoreWriter> change : List.<Consumer<StoreWriter>>of(
                    tx -> tx.insertObject(Samples.object(token)),
                    tx -> tx.deleteToken(token.id()),
                    tx -> tx.putEntry(token.id(), "pins", new byte[1]),
                    tx -> tx.putEntry(token.id(), "governance/book", new byte[1]))) {
                StoreException refusal = assertThrows(
                        StoreException.class,
                        () -> copy.write(tx -> {
                            change.accept(tx);
                            return true;
                        }));
                assertEquals(StoreException.Kind.INACCESSIBLE, refusal.kind());
            }
            assertEquals(OptionalLong.of(0), copy.read(StoreReader::lastAudit));
        }
        assertEquals(OptionalLong.empty(), store.read(StoreReader::lastAudit));
    }
}
