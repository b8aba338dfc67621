// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.fixture.Background;
import org.ferrohsm.store.sqlite.SqliteStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ObjectCacheTest {
    @TempDir
    Path folder;

    @Test
    void many_objects_are_not_all_kept_and_the_one_in_use_is() {
        try (SealedStore sealed = SealedStore.inMemory(folder);
                TokenKeys keys = TokenKeys.beforeLogin(sealed.root, SealedStore.TOKEN, Initialisation.FIRST)) {
            sealed.insertTokens();
            ObjectSealer sealer = new ObjectSealer(sealed.random);
            int count = 2 * ObjectCache.LIMIT;
            sealed.store.write(tx -> {
                for (int i = 1; i <= count; i++) {
                    tx.insertObject(sealer.seal(object(i), keys));
                }
                return true;
            });
            Transactions store = new Transactions(sealed.store);
            ObjectCache cache = new ObjectCache(
                    store, (token, object) -> store.read(reader -> reader.object(token, object)), sealer);
            HsmObject hot = cache.get(new UUID(0, 1), keys);
            for (int i = 2; i <= count; i++) {
                assertNotNull(cache.get(new UUID(0, i), keys));
                assertSame(hot, cache.get(new UUID(0, 1), keys));
                assertTrue(cache.size() <= ObjectCache.LIMIT + 1);
            }
        }
    }

    @Test
    void a_version_whose_commit_failed_is_not_taken_for_the_one_that_is_committed_later() {
        try (SealedStore sealed = SealedStore.inMemory(folder);
                TokenKeys keys = TokenKeys.beforeLogin(sealed.root, SealedStore.TOKEN, Initialisation.FIRST);
                SqliteStore file = SqliteStore.open(folder.resolve("group.db"))) {
            ObjectSealer sealer = new ObjectSealer(sealed.random);
            Transactions store = new Transactions(file);
            ObjectCache cache = new ObjectCache(
                    store, (token, object) -> store.read(reader -> reader.object(token, object)), sealer);
            Function<StoreWriter, Boolean> insert = tx -> {
                tx.insertToken(new TokenRow(SealedStore.TOKEN, 0, new byte[1]));
                tx.insertObject(sealer.seal(object(1), keys));
                return true;
            };
            AtomicReference<HsmObject> lost = new AtomicReference<>();
            Supplier<Boolean> follower = () -> file.write(tx -> {
                lost.set(Objects.requireNonNull(cache.get(new UUID(0, 1), keys)));
                // After this, a failure takes the whole group with it.
                tx.deleteObjects(SealedStore.TOKEN);
                throw new UnsupportedOperationException("on purpose");
            });

            assertThrows(
                    StoreException.class,
                    () -> file.write(insert.andThen(done -> new Background<>(follower).queued())));
            assertNotNull(lost.get());
            file.write(insert);

            assertNotSame(lost.get(), cache.get(new UUID(0, 1), keys));
        }
    }

    private static HsmObject object(int number) {
        AttributeSet attributes =
                AttributeSet.builder().put(Cka.CKA_PRIVATE, false).build();
        return new HsmObject(new UUID(0, number), 1, attributes, SecretAttributes.none());
    }
}
