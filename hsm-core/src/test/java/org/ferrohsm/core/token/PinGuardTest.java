// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.seal.PinKdf;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.PinCost;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PinGuardTest {
    private static final Holder ALICE = Holder.named(Role.USER, "alice");
    private static final Holder OLGA = Holder.named(Role.SO, "olga");
    private static final SecretBytes RIGHT = pin("1234");
    private static final SecretBytes WRONG = pin("4321");

    @TempDir
    Path folder;

    private SealedStore sealed;
    private PinGuard guard;
    private SecretBytes tokenKey;

    @BeforeEach
    void open() {
        sealed = SealedStore.inMemory(folder);
        sealed.insertTokens();
        guard = sealed.guard(3);
        tokenKey = SecretBytes.random(32, sealed.random);
        PinGuard.NewPin officer = guard.prepare(SealedStore.TOKEN, Holder.SO, RIGHT, tokenKey);
        sealed.store.write(tx -> {
            guard.start(tx, officer);
            return true;
        });
        set(Holder.USER, RIGHT);
        set(ALICE, RIGHT);
        set(OLGA, RIGHT);
    }

    static List<Holder> holders() {
        return List.of(Holder.SO, Holder.USER, ALICE, OLGA);
    }

    @AfterEach
    void close() {
        sealed.close();
    }

    @ParameterizedTest
    @MethodSource("holders")
    void the_right_pin_gives_the_token_key(Holder holder) {
        try (SecretBytes unlocked = guard.unlock(SealedStore.TOKEN, holder, RIGHT)) {
            assertTrue(unlocked.matches(tokenKey));
        }
    }

    @ParameterizedTest
    @MethodSource("holders")
    void a_wrong_pin_counts_one_try(Holder holder) {
        assertUnlockFails(Fault.PIN_INCORRECT, holder, WRONG);
        assertEquals(new PinState(true, 1, 3), guard.status(SealedStore.TOKEN, holder));
    }

    @Test
    void the_right_pin_gives_all_tries_back() {
        assertUnlockFails(Fault.PIN_INCORRECT, Holder.USER, WRONG);
        assertUnlockFails(Fault.PIN_INCORRECT, Holder.USER, WRONG);
        guard.unlock(SealedStore.TOKEN, Holder.USER, RIGHT).close();
        assertEquals(new PinState(true, 0, 3), guard.status(SealedStore.TOKEN, Holder.USER));
    }

    @ParameterizedTest
    @MethodSource("holders")
    void a_pin_locks_after_exactly_the_limit_and_then_even_the_right_one_is_refused(Holder holder) {
        for (int i = 0; i < 3; i++) {
            assertUnlockFails(Fault.PIN_INCORRECT, holder, WRONG);
        }
        assertUnlockFails(Fault.PIN_LOCKED, holder, WRONG);
        assertUnlockFails(Fault.PIN_LOCKED, holder, RIGHT);
        assertEquals(new PinState(true, 3, 3), guard.status(SealedStore.TOKEN, holder));
    }

    @Test
    void wrong_pins_lock_nobody_else() {
        for (int i = 0; i < 3; i++) {
            assertUnlockFails(Fault.PIN_INCORRECT, Holder.USER, WRONG);
        }
        for (Holder other : List.of(Holder.SO, ALICE, OLGA)) {
            guard.unlock(SealedStore.TOKEN, other, RIGHT).close();
        }
        assertTrue(guard.status(SealedStore.TOKEN, Holder.USER).locked());
    }

    @Test
    void a_new_pin_unlocks_and_the_old_one_is_worth_nothing() {
        for (int i = 0; i < 3; i++) {
            assertUnlockFails(Fault.PIN_INCORRECT, Holder.USER, WRONG);
        }
        set(Holder.USER, WRONG);
        try (SecretBytes unlocked = guard.unlock(SealedStore.TOKEN, Holder.USER, WRONG)) {
            assertTrue(unlocked.matches(tokenKey));
        }
        assertUnlockFails(Fault.PIN_INCORRECT, Holder.USER, RIGHT);
    }

    @Test
    void who_has_no_pin_has_none_to_guess() {
        sealed.store.write(tx -> {
            guard.remove(tx, SealedStore.TOKEN, ALICE);
            return true;
        });
        assertUnlockFails(Fault.PIN_INCORRECT, ALICE, RIGHT);
        assertEquals(new PinState(false, 0, 3), guard.status(SealedStore.TOKEN, ALICE));
        assertEquals(
                Set.of(Holder.SO, Holder.USER, OLGA),
                guard.states(SealedStore.TOKEN, Quota.NONE).keySet());
        guard.unlock(SealedStore.TOKEN, Holder.SO, RIGHT).close();
    }

    @Test
    void the_flags_follow_the_tries() {
        assertFlags(new PinState(true, 0, 3), false, false, false);
        assertFlags(new PinState(true, 1, 3), true, false, false);
        assertFlags(new PinState(true, 2, 3), true, true, false);
        assertFlags(new PinState(true, 3, 3), true, false, true);
        assertFlags(new PinState(true, 4, 3), true, false, true);
        assertFlags(new PinState(false, 0, 1), false, false, false);
        assertEquals(1, new PinState(true, 2, 3).triesLeft());
        assertEquals(0, new PinState(true, 4, 3).triesLeft());
    }

    @Test
    void asking_for_the_status_writes_nothing() {
        long before = sealed.store.revision();
        guard.status(SealedStore.TOKEN, Holder.USER);
        assertEquals(before, sealed.store.revision());
    }

    @Test
    void any_flipped_byte_of_the_pins_is_a_device_error_and_counts_nothing() {
        byte[] entry = pins();
        for (int i = 0; i < entry.length; i++) {
            byte[] changed = entry.clone();
            changed[i] ^= 1;
            assertPinsRefused(changed);
        }
        assertPinsRefused(new byte[0]);
        assertPinsRefused(Arrays.copyOf(entry, entry.length - 1));
        putPins(SealedStore.TOKEN, entry);
        guard.unlock(SealedStore.TOKEN, Holder.USER, RIGHT).close();
    }

    @Test
    void pins_that_were_taken_away_are_a_device_error() {
        sealed.store.write(tx -> {
            tx.removeEntry(SealedStore.TOKEN, "pins");
            return true;
        });
        assertUnlockFails(Fault.DEVICE_ERROR, Holder.USER, RIGHT);
        assertUnlockFails(Fault.DEVICE_ERROR, Holder.SO, RIGHT);
        assertFault(Fault.DEVICE_ERROR, () -> guard.status(SealedStore.TOKEN, Holder.USER));
        assertFault(Fault.DEVICE_ERROR, () -> set(Holder.USER, RIGHT));
    }

    @Test
    void pins_of_another_token_are_a_device_error() {
        putPins(SealedStore.OTHER_TOKEN, pins());
        assertFault(Fault.DEVICE_ERROR, () -> guard.unlock(SealedStore.OTHER_TOKEN, Holder.USER, RIGHT));
    }

    @Test
    void a_limit_below_one_is_refused() {
        assertFault(Fault.ARGUMENTS_BAD, () -> sealed.guard(0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_right_pin_works_while_another_try_is_under_way(boolean otherIsRight) {
        during(
                Holder.USER,
                otherIsRight ? RIGHT : WRONG,
                () -> guard.unlock(SealedStore.TOKEN, Holder.USER, RIGHT).close());
        assertEquals(new PinState(true, 0, 3), guard.status(SealedStore.TOKEN, Holder.USER));
    }

    @Test
    void a_try_that_is_under_way_counts_already() {
        AtomicBoolean seen = new AtomicBoolean();
        during(
                Holder.USER,
                RIGHT,
                () -> seen.set(guard.status(SealedStore.TOKEN, Holder.USER).tries() == 1));
        assertTrue(seen.get());
    }

    @Test
    void no_transaction_is_held_while_a_pin_is_hashed() {
        during(
                Holder.USER,
                RIGHT,
                () -> sealed.store.write(tx -> {
                    tx.putEntry(SealedStore.TOKEN, "other", new byte[1]);
                    return true;
                }));
    }

    @Test
    void a_pin_that_is_replaced_while_it_is_tried_opens_nothing() {
        PinGuard slow = guardThatPauses(() -> set(Holder.USER, WRONG));
        assertFault(Fault.PIN_INCORRECT, () -> slow.unlock(SealedStore.TOKEN, Holder.USER, RIGHT));
        assertEquals(new PinState(true, 1, 3), guard.status(SealedStore.TOKEN, Holder.USER));
    }

    @Test
    void a_right_pin_that_is_wrapped_anew_while_it_is_tried_still_works() {
        PinGuard slow = guardThatPauses(() -> set(Holder.USER, RIGHT));
        slow.unlock(SealedStore.TOKEN, Holder.USER, RIGHT).close();
        assertEquals(new PinState(true, 0, 3), guard.status(SealedStore.TOKEN, Holder.USER));
    }

    /** Runs {@code meanwhile} after a try has been reserved and before its PIN has been looked at. */
    private void during(Holder holder, SecretBytes pin, Runnable meanwhile) {
        PinGuard slow = guardThatPauses(meanwhile);
        if (pin.matches(RIGHT)) {
            slow.unlock(SealedStore.TOKEN, holder, pin).close();
        } else {
            assertFault(Fault.PIN_INCORRECT, () -> slow.unlock(SealedStore.TOKEN, holder, pin));
        }
    }

    private PinGuard guardThatPauses(Runnable afterReserving) {
        PausingStore store = new PausingStore(sealed.store, afterReserving);
        return new PinGuard(
                new Transactions(store),
                sealed.root,
                new PinKdf(sealed.root, PinCost.FLOOR, sealed.random),
                3,
                Clock.systemUTC());
    }

    private void set(Holder holder, SecretBytes pin) {
        PinGuard.NewPin prepared = guard.prepare(SealedStore.TOKEN, holder, pin, tokenKey);
        sealed.store.write(tx -> {
            guard.setPin(tx, prepared);
            return true;
        });
    }

    private void assertUnlockFails(Fault fault, Holder holder, SecretBytes pin) {
        assertFault(fault, () -> guard.unlock(SealedStore.TOKEN, holder, pin));
    }

    private void assertPinsRefused(byte[] entry) {
        putPins(SealedStore.TOKEN, entry);
        assertUnlockFails(Fault.DEVICE_ERROR, Holder.USER, RIGHT);
        assertFault(Fault.DEVICE_ERROR, () -> guard.status(SealedStore.TOKEN, Holder.SO));
        assertTrue(Arrays.equals(entry, pins()));
    }

    private byte[] pins() {
        return sealed.store
                .read(reader -> reader.entry(SealedStore.TOKEN, "pins"))
                .orElseThrow();
    }

    private void putPins(UUID token, byte[] entry) {
        sealed.store.write(tx -> {
            tx.putEntry(token, "pins", entry);
            return true;
        });
    }

    private static void assertFlags(PinState state, boolean countLow, boolean finalTry, boolean locked) {
        assertEquals(countLow, state.countLow());
        assertEquals(finalTry, state.finalTry());
        assertEquals(locked, state.locked());
        assertFalse(state.finalTry() && state.locked());
    }

    private static SecretBytes pin(String text) {
        return SecretBytes.adopt(text.getBytes(UTF_8));
    }
}
