// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.seal.PinKdf;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootLabel;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;

/**
 * Gives a token's key for a PIN, and no more than {@code limit} wrong answers in a row, whatever else runs or dies
 * meanwhile: a try is counted durably before the PIN is looked at, and taken back only when it was right. The store's owner uses the
 * PIN's own counter. Every other user of a daemon has a separate one ({@link AccountTries}).
 */
public final class PinGuard {
    /** Wrong tries in a row that lock a PIN where nothing else is configured. */
    public static final int DEFAULT_LIMIT = 10;

    private static final String REMEDY = "the store's owner can run `ferrohsm token reset-tries`";

    private final TokenStore store;
    private final RootKey root;
    private final PinKdf kdf;
    private final int limit;
    private final Clock clock;
    private final PinQueues queues = new PinQueues();

    /** A new PIN, hashed already: {@link #setPin} only writes it down. */
    public record NewPin(UUID token, Holder holder, byte[] wrapped) {}

    /** Locks PINs after {@code limit} wrong tries in a row. */
    public PinGuard(TokenStore store, RootKey root, PinKdf kdf, int limit, Clock clock) {
        if (limit < 1) {
            throw Fault.ARGUMENTS_BAD.because("a PIN needs at least 1 try, not " + limit);
        }
        this.store = store;
        this.root = root;
        this.kdf = kdf;
        this.limit = limit;
        this.clock = clock;
    }

    /**
     * The token key, which becomes the caller's. Not to be called inside a transaction.
     *
     * @throws HsmException PIN_INCORRECT; PIN_LOCKED if no try is left; USER_PIN_NOT_INITIALIZED if the role has
     *     none; DEVICE_ERROR if the counter or the wrapped key has been changed, damaged or removed
     */
    public SecretBytes unlock(UUID token, Holder holder, SecretBytes pin) {
        return unlock(token, holder, pin, Quota.NONE);
    }

    /** The same for the user with this quota; PIN_LOCKED also while that user has to pause. */
    public SecretBytes unlock(UUID token, Holder holder, SecretBytes pin, Quota user) {
        if (holder.isNamed() && !status(token, holder).initialized()) {
            throw kdf.refuse(pin);
        }
        return queues.inTurn(token, holder, user.account(), turn -> attempt(token, holder, pin, user, turn));
    }

    private SecretBytes attempt(UUID token, Holder holder, SecretBytes pin, Quota user, PinQueues.Turn turn) {
        while (true) {
            byte[] wrapped = reserve(token, holder, user);
            SecretBytes tokenKey;
            try {
                tokenKey = turn.unwrap(pin, wrapped, () -> kdf.unwrap(pin, wrapped, associated(token, holder)));
            } catch (HsmException e) {
                beginPause(token, holder, user);
                throw e;
            }
            if (takeBack(token, holder, wrapped, user)) {
                return tokenKey;
            }
            // The PIN was set anew while this one was being looked at: only the new one counts.
            tokenKey.close();
        }
    }

    /**
     * Where somebody's PIN stands. Writes nothing.
     *
     * @throws HsmException DEVICE_ERROR if the counter has been changed, damaged or removed
     */
    public PinState status(UUID token, Holder holder) {
        return states(token, Quota.NONE).getOrDefault(holder, new PinState(false, 0, limit));
    }

    /** The state of every PIN, as the user with this quota finds it. */
    public SortedMap<Holder, PinState> states(UUID token, Quota user) {
        return store.read(tx -> {
            SortedMap<Holder, PinState> states = new TreeMap<>();
            PinRow.read(tx, token, key()).pins().forEach((holder, pin) -> {
                int tries = user.isLimited() && pin.tries() < limit
                        ? new AccountTries(token, holder).of(tx, user.account()).count()
                        : pin.tries();
                states.put(holder, new PinState(pin.initialized(), tries, limit));
            });
            return states;
        });
    }

    /** Forgets everybody's wrong tries at all PINs of a token. */
    void resetTries(StoreWriter tx, UUID token) {
        PinRow before = PinRow.read(tx, token, key());
        PinRow after = before;
        for (Holder holder : before.pins().keySet()) {
            after = after.with(holder, before.pin(holder).withTries(0));
            new AccountTries(token, holder).clear(tx);
        }
        after.write(tx, token, key());
    }

    /** Hashes a new PIN, which takes as long as a login; the key stays the caller's. */
    public NewPin prepare(UUID token, Holder holder, SecretBytes pin, SecretBytes tokenKey) {
        return new NewPin(token, holder, kdf.wrap(pin, tokenKey, associated(token, holder)));
    }

    /** Begins a token's PINs with the SO's alone. */
    public void start(StoreWriter tx, NewPin officer) {
        PinRow.empty().with(officer.holder, new PinRow.Pin(0, officer.wrapped)).write(tx, officer.token, key());
        new AccountTries(officer.token, officer.holder).clear(tx);
    }

    /**
     * Puts a PIN in place of the holder's one before, with all tries left.
     *
     * @throws HsmException DEVICE_ERROR if the row of the token's PINs has been changed or damaged, or is gone
     */
    public void setPin(StoreWriter tx, NewPin pin) {
        PinRow.read(tx, pin.token, key())
                .with(pin.holder, new PinRow.Pin(0, pin.wrapped))
                .write(tx, pin.token, key());
        new AccountTries(pin.token, pin.holder).clear(tx);
    }

    /** Takes the PIN of somebody with a name away. */
    public void remove(StoreWriter tx, UUID token, Holder holder) {
        PinRow.read(tx, token, key()).without(holder).write(tx, token, key());
        new AccountTries(token, holder).clear(tx);
    }

    private byte[] reserve(UUID token, Holder holder, Quota user) {
        return store.write(tx -> {
            PinRow row = PinRow.read(tx, token, key());
            PinRow.Pin pin = row.pin(holder);
            if (!pin.initialized()) {
                throw Fault.USER_PIN_NOT_INITIALIZED.because("token " + token + " has no PIN for " + holder);
            }
            if (pin.tries() >= limit) {
                throw Fault.PIN_LOCKED.because("the PIN for " + holder + " of token " + token + " is locked after "
                        + pin.tries() + " wrong tries: " + REMEDY);
            }
            if (user.isLimited()) {
                reserve(tx, new AccountTries(token, holder), user.account());
            } else {
                row.with(holder, pin.withTries(pin.tries() + 1)).write(tx, token, key());
            }
            return pin.wrapped();
        });
    }

    private void reserve(StoreWriter tx, AccountTries counter, String account) {
        AccountTries.Tries tries = counter.of(tx, account);
        long pause = tries.pauseLeft(clock.millis());
        if (tries.count() >= limit || pause > 0) {
            throw Fault.PIN_LOCKED.because("the PIN for " + counter.holder() + " is locked for " + account + " after "
                    + tries.count() + " wrong tries: "
                    + (tries.count() >= limit ? REMEDY : "try again in " + (pause + 999) / 1000 + " s"));
        }
        counter.put(tx, account, new AccountTries.Tries(tries.count() + 1, tries.failedAt()));
    }

    /** Only a wrong PIN begins a pause: a server's workers may all be logging in at once. */
    private void beginPause(UUID token, Holder holder, Quota user) {
        if (user.isLimited()) {
            AccountTries counter = new AccountTries(token, holder);
            store.write(tx -> {
                counter.put(
                        tx,
                        user.account(),
                        new AccountTries.Tries(counter.of(tx, user.account()).count(), clock.millis()));
                return true;
            });
        }
    }

    private boolean takeBack(UUID token, Holder holder, byte[] wrapped, Quota user) {
        return store.write(tx -> {
            PinRow row = PinRow.read(tx, token, key());
            PinRow.Pin pin = row.pin(holder);
            if (!Arrays.equals(pin.wrapped(), wrapped)) {
                return false;
            }
            if (user.isLimited()) {
                new AccountTries(token, holder).put(tx, user.account(), AccountTries.Tries.NONE);
            } else {
                row.with(holder, pin.withTries(0)).write(tx, token, key());
            }
            return true;
        });
    }

    private SecretBytes key() {
        return root.key(RootLabel.STATE);
    }

    private static byte[] associated(UUID token, Holder holder) {
        Binding binding = Binding.of("ferrohsm token key").with(token).with(holder.role() == Role.SO);
        return (holder.isNamed() ? binding.with(holder.name().getBytes(StandardCharsets.US_ASCII)) : binding).bytes();
    }
}
