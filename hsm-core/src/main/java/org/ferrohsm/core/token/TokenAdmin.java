// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.security.SecureRandom;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.Actor;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.quota.Quota;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;

/** Initialises tokens and manages their PINs. It records each change and each refusal. */
public final class TokenAdmin {
    /** A change inside a transaction, which gives the record of it. */
    @FunctionalInterface
    public interface Change {
        AuditEvent.Builder make(StoreWriter tx);
    }

    /** Brings a change and its record into the store, or throws. */
    @FunctionalInterface
    public interface Carrier {
        void carry(Change change);
    }

    /** Looks at a token's objects in the transaction that erases them. */
    @FunctionalInterface
    public interface Erasure {
        void before(StoreWriter tx, TokenKeys keys);
    }

    private static final int KEY_BYTES = 32;

    private final Transactions store;
    private final Slots slots;
    private final PinGuard pins;
    private final StateRoot stateRoot;
    private final AuditLog audit;
    private final SecureRandom random;
    private final boolean allowsColons;

    /** With {@code allowsColons}, the PIN of a role may look like {@code alice:1234}, as in SoftHSM2. */
    public TokenAdmin(
            Transactions store,
            Slots slots,
            PinGuard pins,
            StateRoot stateRoot,
            AuditLog audit,
            SecureRandom random,
            boolean allowsColons) {
        this.allowsColons = allowsColons;
        this.store = store;
        this.slots = slots;
        this.pins = pins;
        this.stateRoot = stateRoot;
        this.audit = audit;
        this.random = random;
    }

    /**
     * Initialises the token in a slot (PKCS#11 3.2 section 5.5.7): a new one in the free slot; one that is there loses its
     * objects and all other PINs, and {@code soPin} must be its SO's. The profile is on record.
     *
     * @param carriers brings in the change of a token that is there
     *
     * @throws HsmException SLOT_ID_INVALID, PIN_LEN_RANGE, ARGUMENTS_BAD, PIN_INCORRECT, PIN_LOCKED
     */
    public void initialise(
            Actor actor,
            Quota user,
            long slot,
            SecretBytes soPin,
            String label,
            Profile profile,
            Function<TokenDescription, Carrier> carriers,
            Function<TokenDescription, Erasure> erasures) {
        TokenLabels.requireLabel(label);
        Optional<TokenDescription> present = slots.token(slot);
        // The change checks this too, but approvers must not be asked for one that cannot be made.
        store.read(reader -> slots.requireDistinct(reader, slot, label));
        if (present.isEmpty()) {
            requirePin(Holder.SO, soPin);
        }
        try (SecretBytes tokenKey = SecretBytes.random(KEY_BYTES, random)) {
            if (present.isEmpty()) {
                create(actor, slot, soPin, label, profile, tokenKey);
                return;
            }
            TokenDescription token = present.get();
            try (TokenKeys old =
                    slots.keys(token, unlock(actor, user, token, Holder.SO, soPin, AuditAction.TOKEN_INIT))) {
                Erasure erasure = erasures.apply(token);
                reinitialise(
                        actor,
                        token,
                        soPin,
                        label,
                        profile,
                        tokenKey,
                        change -> carriers.apply(token).carry(tx -> {
                            erasure.before(tx, old);
                            return change.make(tx);
                        }));
            }
        }
    }

    private void create(
            Actor actor, long slot, SecretBytes soPin, String label, Profile profile, SecretBytes tokenKey) {
        TokenDescription token = slots.prepare(slot, label, profile);
        PinGuard.NewPin pin = pins.prepare(token.id(), Holder.SO, soPin, tokenKey);
        store.write(tx -> create(tx, actor, token, pin, Optional.empty()));
    }

    /**
     * Creates a token unless one has the label, however many processes try at once. Unlike {@link #initialise}, it cannot reach a
     * token that exists.
     *
     * @param userPin empty for none
     * @return whether this call has created it
     */
    public boolean createIfMissing(Actor actor, String label, Profile profile, SecretBytes soPin, SecretBytes userPin) {
        TokenLabels.requireLabel(label);
        PinRules.requireRolePin(soPin);
        if (userPin.length() > 0) {
            PinRules.requireRolePin(userPin);
        }
        try (SecretBytes tokenKey = SecretBytes.random(KEY_BYTES, random)) {
            while (true) {
                NavigableMap<Long, Optional<UUID>> known = slots.contents();
                long free = known.lastKey();
                if (known.headMap(free).keySet().stream()
                        .flatMap(slot -> slots.token(slot).stream())
                        .anyMatch(token -> token.label().equals(label))) {
                    return false;
                }
                TokenDescription token = slots.prepare(free, label, profile);
                PinGuard.NewPin officer = pins.prepare(token.id(), Holder.SO, soPin, tokenKey);
                Optional<PinGuard.NewPin> user = Optional.of(userPin)
                        .filter(pin -> pin.length() > 0)
                        .map(pin -> pins.prepare(token.id(), Holder.USER, pin, tokenKey));
                if (store.write(tx -> slots.isFree(tx, free) && create(tx, actor, token, officer, user))) {
                    return true;
                }
            }
        }
    }

    private boolean create(
            StoreWriter tx,
            Actor actor,
            TokenDescription token,
            PinGuard.NewPin officer,
            Optional<PinGuard.NewPin> user) {
        slots.take(tx, token);
        stateRoot.start(tx, token.id());
        pins.start(tx, officer);
        audit.append(tx, init(tx, actor, token, token.label(), token.profile()).build());
        user.ifPresent(pin -> {
            pins.setPin(tx, pin);
            audit.append(
                    tx, event(actor, token, Holder.USER, AuditAction.PIN_INIT).build());
        });
        return true;
    }

    private void reinitialise(
            Actor actor,
            TokenDescription token,
            SecretBytes soPin,
            String label,
            Profile profile,
            SecretBytes tokenKey,
            Carrier carrier) {
        PinGuard.NewPin pin = pins.prepare(token.id(), Holder.SO, soPin, tokenKey);
        carrier.carry(tx -> {
            tx.deleteObjects(token.id());
            stateRoot.cleared(tx, token.id());
            KeyBindings.clear(tx, token.id());
            StoredBytes.clear(tx, token.id());
            UnsavedKeys.clear(tx, token.id());
            TermEntries.clear(tx, token.id());
            // The records of what its CAs have issued name people, so they go with the CAs' keys.
            EntryKind.ISSUED.removeAll(tx, token.id());
            slots.renew(tx, token, label, profile);
            pins.start(tx, pin);
            return init(tx, actor, token, label, profile);
        });
    }

    private AuditEvent.Builder init(
            StoreWriter tx, Actor actor, TokenDescription token, String label, Profile profile) {
        return AuditEvent.of(AuditAction.TOKEN_INIT)
                .actor(actor)
                .token(token.id())
                .stateRoot(stateRoot.current(tx, token.id()))
                .detail("label", label)
                .detail("slot", token.slot())
                .detail("profile", profile.toString());
    }

    /** Brings a change in with its record alone. */
    public void alone(Change change) {
        store.write(tx -> audit.append(tx, change.make(tx).build()));
    }

    /**
     * The token key for a PIN; a failure is recorded as {@code action}.
     *
     * @throws HsmException PIN_INCORRECT, PIN_LOCKED, USER_PIN_NOT_INITIALIZED, DEVICE_ERROR
     */
    public SecretBytes unlock(
            Actor actor, Quota user, TokenDescription token, Holder holder, SecretBytes pin, AuditAction action) {
        return unlock(
                actor,
                token,
                new PinGuard.Try(token.id(), holder, user, false, audit::requireAppendable, tx -> {}),
                pin,
                action);
    }

    /** Like {@link #unlock}, for a login, whose success is recorded too. It may use a remembered PIN, and costs two commits. */
    public SecretBytes login(Actor actor, Quota user, TokenDescription token, Holder holder, SecretBytes pin) {
        boolean mayRemember =
                holder.role() == Role.USER && token.initialisation().profile() != Profile.STRICT;
        AuditEvent success = event(actor, token, holder, AuditAction.LOGIN).build();
        PinGuard.Try wanted = new PinGuard.Try(
                token.id(), holder, user, mayRemember, audit::requireAppendable, tx -> audit.append(tx, success));
        return unlock(actor, token, wanted, pin, AuditAction.LOGIN);
    }

    /** Wipes the token's remembered PINs, and records the logout. */
    public void logout(Actor actor, TokenDescription token, Holder holder) {
        pins.forgetRemembered(token.id());
        audit.append(event(actor, token, holder, AuditAction.LOGOUT).build());
    }

    public PinGuard pins() {
        return pins;
    }

    private SecretBytes unlock(
            Actor actor, TokenDescription token, PinGuard.Try wanted, SecretBytes pin, AuditAction action) {
        Holder holder = wanted.holder();
        try {
            return pins.unlock(wanted, pin);
        } catch (StoreException e) {
            throw Transactions.fault(e);
        } catch (HsmException e) {
            AuditEvent refusal =
                    event(actor, token, holder, action).failed(e.fault()).build();
            if (e.fault() == Fault.PIN_INCORRECT) {
                audit.append(refusal);
            } else {
                audit.refusals().record(refusal);
            }
            throw e;
        }
    }

    /** Forgets all wrong tries at a token's PINs, on record. */
    public void resetTries(Actor actor, TokenDescription token) {
        alone(tx -> {
            pins.resetTries(tx, token.id());
            return AuditEvent.of(AuditAction.PIN_UNLOCK).actor(actor).token(token.id());
        });
    }

    /**
     * Sets a PIN, which {@code tokenKey} proves the right to. Where the SO sets it, who has logged in with the one before has to log
     * in again.
     *
     * @throws HsmException PIN_LEN_RANGE; USER_NOT_LOGGED_IN if the token has been initialised anew since {@code token}
     *     was read
     */
    public void setPin(
            Actor actor,
            TokenDescription token,
            Holder holder,
            SecretBytes pin,
            SecretBytes tokenKey,
            AuditAction action,
            Carrier carrier) {
        requirePin(holder, pin);
        PinGuard.NewPin prepared = pins.prepare(token.id(), holder, pin, tokenKey);
        carrier.carry(tx -> {
            boolean staysConfirmed = action == AuditAction.PIN_SET
                    && pins.standing(tx, token.id(), holder) == PinGuard.Standing.CONFIRMED;
            return store(tx, actor, token, prepared, action, staysConfirmed);
        });
    }

    /** Sets the first PIN of a request. {@code isConfirmed} says that {@code carrier} shows its fingerprint to approvers. */
    public void setPin(
            Actor actor,
            TokenDescription token,
            PinRequest request,
            SecretBytes tokenKey,
            boolean isConfirmed,
            Carrier carrier) {
        PinGuard.NewPin prepared = pins.prepare(token.id(), request, tokenKey);
        carrier.carry(tx -> store(tx, actor, token, prepared, AuditAction.PIN_INIT, isConfirmed)
                .detail("fingerprint", request.fingerprint()));
    }

    private AuditEvent.Builder store(
            StoreWriter tx,
            Actor actor,
            TokenDescription token,
            PinGuard.NewPin pin,
            AuditAction action,
            boolean isConfirmed) {
        slots.requireSame(tx, token.id(), token.initialisation());
        pins.setPin(tx, pin);
        if (isConfirmed) {
            pins.confirm(tx, pin);
        }
        if (action != AuditAction.PIN_SET) {
            LoginMark.change(tx, token.id(), pin.holder(), random);
        }
        return event(actor, token, pin.holder(), action);
    }

    /** Where the PINs stand: the SO's, the user's, and those of who has one by name. */
    public SortedMap<Holder, PinState> pinStates(TokenDescription token, Quota user) {
        try {
            return pins.states(token.id(), user);
        } catch (StoreException e) {
            throw Transactions.fault(e);
        }
    }

    /**
     * Whose PIN is given where somebody says to be in a role: {@code alice:1234} is alice's 1234, so that she can log in
     * through programs that know of no user names.
     */
    public PinClaim claim(TokenDescription token, Holder holder, SecretBytes pin) {
        for (Holder named : holder.isNamed()
                ? Set.<Holder>of()
                : pinStates(token, Quota.NONE).keySet()) {
            Optional<SecretBytes> rest =
                    named.isNamed() && named.role() == holder.role() ? pin.after(named.name() + ":") : Optional.empty();
            if (rest.isPresent()) {
                return new PinClaim(named, rest.get());
            }
        }
        return PinClaim.of(holder, pin);
    }

    /** Takes the PIN of somebody with a name away, and with it each login. */
    public void remove(Actor actor, TokenDescription token, Holder holder, Carrier carrier) {
        carrier.carry(tx -> {
            slots.requireSame(tx, token.id(), token.initialisation());
            pins.remove(tx, token.id(), holder);
            LoginMark.change(tx, token.id(), holder, random);
            return event(actor, token, holder, AuditAction.PIN_REMOVE);
        });
    }

    private static AuditEvent.Builder event(Actor actor, TokenDescription token, Holder holder, AuditAction action) {
        AuditEvent.Builder event = AuditEvent.of(action)
                .actor(actor)
                .token(token.id())
                .detail("role", holder.role().name());
        return holder.isNamed() ? event.detail("user", holder.name()) : event;
    }

    private void requirePin(Holder holder, SecretBytes pin) {
        if (holder.isNamed() || allowsColons) {
            PinRules.requireLength(pin);
        } else {
            PinRules.requireRolePin(pin);
        }
    }
}
