// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.seal.PinKdf;
import org.ferrohsm.core.seal.RememberedPins;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootLabel;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/**
 * The check of PINs, which gives the token key for a right one and allows at most {@code limit} wrong ones in a row. A try is
 * counted durably before the PIN is checked, and taken back only if it was right, so concurrency and crashes gain nothing. The
 * store's owner uses the PIN's own counter. Every other user of a daemon has a separate one ({@link AccountTries}).
 */
public final class PinGuard {
    /** Wrong tries in a row that lock a PIN where nothing else is configured. */
    public static final int DEFAULT_LIMIT = 10;

    private static final String REMEDY = "the store's owner can run `ferrohsm token reset-tries`";

    private static final String OFFICERS_REMEDY = ". If it is forgotten, see `ferrohsm token reset-so-pin`";

    /** The checked store with its own exceptions, so that its failure is never recorded as a refused PIN. */
    private final TokenStore store;

    private final RootKey root;
    private final PinKdf kdf;
    private final int limit;
    private final Clock clock;
    private final PinQueues queues = new PinQueues();
    private volatile @Nullable RememberedPins remembered;

    /**
     * Whose PIN is tried, and how.
     *
     * @param user whose counter it uses
     * @param mayRemember whether the slow hash may be skipped for a PIN that was right a short while ago
     * @param precondition runs before the try is counted. It refuses every PIN alike if {@code onSuccess} could not run, since
     *     a right one would then stay counted
     * @param onSuccess runs in the transaction that takes the try back
     */
    record Try(
            UUID token,
            Holder holder,
            Quota user,
            boolean mayRemember,
            Consumer<StoreReader> precondition,
            Consumer<StoreWriter> onSuccess) {}

    /** A new PIN, hashed already: {@link #setPin} only writes it down. */
    public record NewPin(UUID token, Holder holder, byte[] wrapped) {}

    /** Locks PINs after {@code limit} wrong tries in a row. */
    public PinGuard(Transactions checked, RootKey root, PinKdf kdf, int limit, Clock clock) {
        if (limit < 1) {
            throw Fault.ARGUMENTS_BAD.because("a PIN needs at least 1 try, not " + limit);
        }
        this.store = checked.store;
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

    /** Like {@link #unlock(UUID, Holder, SecretBytes)}, for the user with this quota; PIN_LOCKED also while that user has to pause. */
    public SecretBytes unlock(UUID token, Holder holder, SecretBytes pin, Quota user) {
        return unlock(new Try(token, holder, user, false, tx -> {}, tx -> {}), pin);
    }

    SecretBytes unlock(Try wanted, SecretBytes pin) {
        if (wanted.holder.isNamed() && !status(wanted.token, wanted.holder).initialized()) {
            throw kdf.refuse(pin);
        }
        return queues.inTurn(wanted.token, wanted.holder, wanted.user.account(), turn -> attempt(wanted, pin, turn));
    }

    private SecretBytes attempt(Try wanted, SecretBytes pin, PinQueues.Turn turn) {
        while (true) {
            byte[] wrapped = reserve(wanted);
            SecretBytes tokenKey;
            try {
                tokenKey = turn.unwrap(pin, wrapped, () -> unwrap(wanted, pin, wrapped));
            } catch (HsmException e) {
                beginPause(wanted.token, wanted.holder, wanted.user);
                reviewRemembered();
                throw e;
            }
            boolean counts = false;
            try {
                counts = takeBack(wanted, wrapped);
            } finally {
                if (!counts) {
                    tokenKey.close();
                }
            }
            if (counts) {
                return tokenKey;
            }
            // The PIN was set anew while this one was being looked at: only the new one counts.
        }
    }

    private SecretBytes unwrap(Try wanted, SecretBytes pin, byte[] wrapped) {
        RememberedPins memory = wanted.mayRemember ? remembered : null;
        Optional<SecretBytes> recalled = memory == null ? Optional.empty() : memory.recall(wrapped, pin);
        if (recalled.isPresent()) {
            return recalled.get();
        }
        SecretBytes tokenKey = kdf.unwrap(pin, wrapped, associated(wanted.token, wanted.holder));
        if (memory != null) {
            memory.remember(wanted.token, wrapped, pin, tokenKey);
        }
        return tokenKey;
    }

    /** From now on, right PINs are remembered there. */
    public void rememberIn(RememberedPins memory) {
        remembered = memory;
    }

    /** Wipes the remembered PINs of a token. */
    public void forgetRemembered(UUID token) {
        RememberedPins memory = remembered;
        if (memory != null) {
            memory.retain((owner, wrapped) -> !owner.equals(token));
        }
    }

    /** Wipes the remembered PINs that are too old, or that any process has changed, removed or locked. */
    public void reviewRemembered() {
        RememberedPins memory = remembered;
        if (memory == null) {
            return;
        }
        for (UUID token : memory.tokens()) {
            List<PinRow.Pin> pins = usablePins(token);
            memory.retain((owner, wrapped) ->
                    !owner.equals(token) || pins.stream().anyMatch(pin -> Arrays.equals(pin.wrapped(), wrapped)));
        }
    }

    /** None if the store cannot be read, as when it has been sealed. */
    private List<PinRow.Pin> usablePins(UUID token) {
        try {
            return store.read(tx -> PinRow.read(tx, token, key())).pins().values().stream()
                    .filter(pin -> pin.tries() < limit)
                    .toList();
        } catch (HsmException | StoreException e) {
            return List.of();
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

    /** Like {@link #prepare(UUID, Holder, SecretBytes, SecretBytes)}, for the first PIN of a request. */
    NewPin prepare(UUID token, PinRequest request, SecretBytes tokenKey) {
        Holder holder = request.holder();
        byte[] hash = HexFormat.of().parseHex(request.hash());
        return new NewPin(token, holder, kdf.wrapForHash(hash, tokenKey, associated(token, holder)));
    }

    /** What stands for {@code pin} as the successor of the holder's present PIN. */
    public byte[] digestAsSuccessor(UUID token, Holder holder, SecretBytes pin) {
        return kdf.digest(
                pin, store.read(tx -> PinRow.read(tx, token, key())).pin(holder).wrapped());
    }

    /** Whether somebody else may know a person's PIN. */
    public enum Standing {
        /** The person has no PIN. */
        NONE,
        /** Approvers have seen its fingerprint, or that of the PIN from which the person has changed to it. */
        CONFIRMED,
        /** The SO may have chosen it, or the PIN with which it was changed. */
        UNCONFIRMED
    }

    public Standing standing(StoreReader tx, UUID token, Holder holder) {
        PinRow.Pin pin = PinRow.read(tx, token, key()).pin(holder);
        if (!pin.initialized()) {
            return Standing.NONE;
        }
        return new PinConfirmation(token, holder).covers(tx, key(), pin.wrapped())
                ? Standing.CONFIRMED
                : Standing.UNCONFIRMED;
    }

    void confirm(StoreWriter tx, NewPin pin) {
        new PinConfirmation(pin.token, pin.holder).put(tx, key(), pin.wrapped);
    }

    /** Begins a token's PINs with the SO's alone. */
    public void start(StoreWriter tx, NewPin officer) {
        PinRow.empty().with(officer.holder, new PinRow.Pin(0, officer.wrapped)).write(tx, officer.token, key());
        new AccountTries(officer.token, officer.holder).clear(tx);
        forgetRemembered(officer.token);
    }

    /**
     * Puts a PIN in place of the holder's one before, with all tries left.
     *
     * @throws HsmException DEVICE_ERROR if the row of the token's PINs has been changed or damaged, or is gone
     */
    public void setPin(StoreWriter tx, NewPin pin) {
        PinRow before = PinRow.read(tx, pin.token, key());
        before.with(pin.holder, new PinRow.Pin(0, pin.wrapped)).write(tx, pin.token, key());
        if (before.pin(pin.holder).initialized()) {
            tx.erasesSecret();
        }
        new AccountTries(pin.token, pin.holder).clear(tx);
        forgetRemembered(pin.token);
    }

    /** Takes the PIN of somebody with a name away. */
    public void remove(StoreWriter tx, UUID token, Holder holder) {
        PinRow.read(tx, token, key()).without(holder).write(tx, token, key());
        new PinConfirmation(token, holder).remove(tx);
        tx.erasesSecret();
        forgetRemembered(token);
        new AccountTries(token, holder).clear(tx);
    }

    private byte[] reserve(Try wanted) {
        UUID token = wanted.token;
        Holder holder = wanted.holder;
        Quota user = wanted.user;
        return store.write(tx -> {
            wanted.precondition.accept(tx);
            PinRow row = PinRow.read(tx, token, key());
            PinRow.Pin pin = row.pin(holder);
            if (!pin.initialized()) {
                throw Fault.USER_PIN_NOT_INITIALIZED.because("token " + token + " has no PIN for " + holder);
            }
            if (pin.tries() >= limit) {
                throw Fault.PIN_LOCKED.because("the PIN for " + holder + " of token " + token + " is locked after "
                        + pin.tries() + " wrong tries: " + REMEDY + (holder.equals(Holder.SO) ? OFFICERS_REMEDY : ""));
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

    private boolean takeBack(Try wanted, byte[] wrapped) {
        UUID token = wanted.token;
        Holder holder = wanted.holder;
        Quota user = wanted.user;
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
            wanted.onSuccess.accept(tx);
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
