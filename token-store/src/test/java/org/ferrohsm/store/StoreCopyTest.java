// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.TokenStore;
import org.ferrohsm.store.memory.MemoryStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores in memory all have one location, so a new one stands for a copy that has been lost. */
class StoreCopyTest {
    private static final class Killed extends Error {}

    private final TokenStore original = new MemoryStore();
    private final TokenStore copy = new MemoryStore();

    @BeforeEach
    void fill() {
        original.write(tx -> {
            tx.putEntry(Scopes.STORE, "audit.head", new byte[] {1});
            tx.appendAudit(new AuditRow(0, new byte[1], new byte[1]));
            return true;
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void a_copy_that_is_killed_leaves_at_most_one_usable_store_and_can_be_repeated(int commits) {
        killAfter(commits);
        assertEquals(commits == 0, isUsable(original));
        assertFalse(isUsable(copy));

        StoreCopy.copy(original, copy, false);
        assertFalse(isUsable(original));
        assertEquals(List.of("audit.head"), copy.read(tx -> tx.entryNames(Scopes.STORE)));
        assertRefused("would come back", original, new MemoryStore());
    }

    @Test
    void an_unfinished_copy_is_not_copied_further_unless_that_is_forced() {
        killAfter(2);
        TokenStore third = new MemoryStore();
        assertRefused("is an unfinished copy", copy, third);
        StoreCopy.copy(copy, third, true);
        assertEquals(List.of("audit.head"), third.read(tx -> tx.entryNames(Scopes.STORE)));
    }

    @Test
    void repeating_a_copy_does_not_revive_a_target_that_has_moved_on() {
        StoreCopy.copy(original, copy, false);
        StoreCopy.copy(copy, new MemoryStore(), false);
        assertRefused("already copied", original, copy);
        assertThrows(IllegalArgumentException.class, () -> StoreCopy.copy(original, copy, true));
        assertFalse(isUsable(copy));
    }

    @Test
    void a_store_that_an_earlier_release_retired_is_copied_again_only_by_force() {
        original.write(tx -> {
            tx.putEntry(Scopes.STORE, "moved.to", copy.location().getBytes(StandardCharsets.UTF_8));
            tx.putEntry(Scopes.STORE, "moved.head", new byte[] {1});
            tx.removeEntry(Scopes.STORE, "audit.head");
            return true;
        });
        assertRefused("already copied", original, copy);
        StoreCopy.copy(original, copy, true);
        assertTrue(isUsable(copy));
        assertRefused("already copied", original, new MemoryStore());
    }

    private void killAfter(int commits) {
        AtomicInteger left = new AtomicInteger(commits);
        assertThrows(Killed.class, () -> StoreCopy.copy(mortal(original, left), mortal(copy, left), false));
    }

    private static TokenStore mortal(TokenStore store, AtomicInteger commits) {
        return (TokenStore) Proxy.newProxyInstance(
                TokenStore.class.getClassLoader(), new Class<?>[] {TokenStore.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("write") && commits.getAndDecrement() <= 0) {
                        throw new Killed();
                    }
                    try {
                        return method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }

    private static boolean isUsable(TokenStore store) {
        return store.read(tx -> tx.entry(Scopes.STORE, "audit.head")).isPresent();
    }

    private static void assertRefused(String words, TokenStore source, TokenStore target) {
        String message =
                String.valueOf(assertThrows(IllegalArgumentException.class, () -> StoreCopy.copy(source, target, false))
                        .getMessage());
        assertTrue(message.contains(words), message);
    }
}
