// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.place.PlaceException;
import org.ferrohsm.core.boot.SteppedNode;
import org.ferrohsm.core.boot.Surroundings;
import org.ferrohsm.core.fixture.BackedUpStore;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.fixture.SteppedTime;
import org.ferrohsm.store.api.Scopes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps a sender to a folder that refuses some calls. */
class FaultyPlaceTest {
    private final SteppedTime time = new SteppedTime();
    private BiPredicate<String, String> refuses = (method, file) -> false;
    private int refusals;

    @TempDir
    Path folder;

    private BackedUpStore store;
    private SteppedNode node;
    private PlaceSender sender;

    @BeforeEach
    void openNode() throws IOException {
        store = new BackedUpStore(folder);
        store.settings.put("backup.days", "1");
        try (HsmFixture fixture = new HsmFixture(store.home, Map.of(), time, time::nanos)) {
            fixture.newToken("token");
        }
        node = new SteppedNode(store.home, store.settings, time, new Surroundings() {
            @Override
            public Place folderPlace(Path path) {
                return faulty(new FolderPlace(path));
            }
        });
        sender = node.backups().connect().get(0);
        settle();
        node.addKey();
        settle();
    }

    @AfterEach
    void closeNode() {
        node.close();
    }

    private Place faulty(Place real) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (refuses.test(method.getName(), arguments == null ? "" : arguments[0].toString())) {
                refusals++;
                throw new PlaceException(PlaceException.Kind.UNAVAILABLE, "refused", null);
            }
            try {
                return method.invoke(real, arguments);
            } catch (InvocationTargetException e) {
                throw Objects.requireNonNull(e.getCause());
            }
        };
        return (Place) Proxy.newProxyInstance(Place.class.getClassLoader(), new Class<?>[] {Place.class}, handler);
    }

    private void settle() {
        for (int steps = 0; sender.step(Runnable::run).hasMore(); steps++) {
            assertTrue(steps < 20, "the sender does not come to rest");
        }
    }

    private void pass(Duration length) {
        time.passes(length);
        settle();
    }

    private PlaceStatus status() {
        return node.backups().places().get(0);
    }

    private void assertSaves(int keys) throws IOException {
        assertEquals(Optional.empty(), status().problem());
        assertEquals(keys, store.restoredObjects().size());
    }

    @Test
    void a_refused_deletion_is_a_notice_and_is_tried_ever_less_often() throws IOException {
        pass(Duration.ofDays(1));
        refuses = (method, file) -> method.equals("delete");
        pass(Duration.ofDays(1));
        for (int minutes = 0; minutes < 10; minutes++) {
            pass(Duration.ofMinutes(1));
        }
        assertEquals(2, refusals);
        assertTrue(status().notices().toString().contains("old chains stay"));
        assertSaves(1);

        refuses = (method, file) -> false;
        pass(Duration.ofMinutes(1));
        assertEquals(1, store.chains().size());
        assertEquals(List.of(), status().notices());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_full_place_loses_the_chains_that_are_due(boolean needsFullBackup) throws IOException {
        Set<String> old = store.chains();
        pass(Duration.ofDays(1));
        refuses = (method, file) -> method.equals("add") && store.chains().containsAll(old);
        node.addKey();
        if (needsFullBackup) {
            store.tamper(tx -> tx.removeEntry(Scopes.STORE, "audit.backup.journal"));
        }
        settle();
        assertTrue(status().problem().isPresent());

        pass(Duration.ofDays(1));
        assertSaves(2);
    }

    @Test
    void an_unreadable_file_ends_only_its_chain() throws IOException {
        String last = store.files().get(store.files().size() - 1).name();
        refuses = (method, file) -> method.equals("read") && file.equals(last);
        node.addKey();
        pass(Duration.ofSeconds(1));

        assertSaves(2);
    }

    @Test
    void a_place_that_is_away_during_a_check_keeps_its_chain() throws IOException {
        refuses = (method, file) -> method.equals("read") || method.equals("probe");
        sender.flushAndTry();
        settle();
        assertTrue(status().notices().toString().contains("checking the backups"));

        refuses = (method, file) -> false;
        pass(Duration.ofMinutes(1));
        assertEquals(List.of(), status().notices());
        assertEquals(1, store.chains().size());
    }

    @Test
    void a_store_without_shares_need_not_ask_for_object_lock() {
        refuses = (method, file) -> method.equals("isLocked");
        pass(Duration.ofDays(1));

        assertEquals(2, store.chains().size());
    }

    @Test
    void a_chain_that_a_reader_has_found_damaged_gets_no_more_keys() throws IOException {
        assertEquals(List.of(), DamageMarks.addTo(new FolderPlace(store.place)));
        Path middle = store.place.resolve(store.files().get(1).name());
        byte[] bytes = Files.readAllBytes(middle);
        bytes[bytes.length - 1] ^= 1;
        Files.write(middle, bytes);
        assertEquals(List.copyOf(store.chains()), DamageMarks.addTo(new FolderPlace(store.place)));

        node.addKey();
        pass(Duration.ofSeconds(1));
        assertSaves(2);
    }

    @Test
    void an_idle_place_that_is_away_does_not_answer_a_probe() {
        refuses = (method, file) -> method.equals("probe");
        long probe = sender.probe();
        settle();
        assertFalse(sender.hasAnswered(probe));

        refuses = (method, file) -> false;
        settle();
        assertTrue(sender.hasAnswered(probe));
    }
}
