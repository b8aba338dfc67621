// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.wire.Call;

/** The honest applications. They create the keys that they miss, use them, and later need their old data again. */
final class Workload {
    /** A use that has worked, and the token just after it. */
    private record Proven(Pkcs11Calls calls, Inventory token, boolean wasOpenPgp) {}

    private final World world;
    private final Map<UUID, Proven> proven = new LinkedHashMap<>();

    /** Calls that open what an application has encrypted, wrapped or encapsulated. */
    private final List<Pkcs11Calls> kept = new ArrayList<>();

    /** The calls that were made before the store last went back to an earlier state. */
    private final Set<Pkcs11Calls> undone = new HashSet<>();

    Workload(World world) {
        this.world = world;
    }

    /** Starts an application. It returns the first fault, if there is one. */
    Outcome start(Dice dice) {
        Outcome used = useAll(dice);
        String name = world.setup.name(dice);
        if (used.isFault() || !world.token.named(name).isEmpty()) {
            return used;
        }
        return generate(generation(name));
    }

    /** Applications do not pause for a disaster: every other time, one needs a key for its next tenant. */
    void goOn(Dice dice) {
        if (dice.chance("new-tenant", 50)) {
            String name = IntStream.iterate(1, i -> i + 1)
                    .mapToObj(i -> "other-tenant" + i)
                    .filter(each -> world.token.named(each).isEmpty())
                    .findFirst()
                    .orElseThrow();
            generate("key generate --type hmac:256 --label " + name);
        }
    }

    /** Makes a key. If the place keeps that from working, {@code doctor} must say so. */
    private Outcome generate(String line) {
        Outcome outcome = world.honest.once(Account.APPLICATION, line);
        if (outcome.isFault() && !world.place.works()) {
            world.truth.requireError("no key can be made", outcome.text());
        }
        return outcome;
    }

    /** The command by which an application makes its key. It knows no tags. */
    String generation(String name) {
        return "key generate --label " + name + " " + world.setup.kindOf(name);
    }

    /** Makes a session key and uses each stored key once, without votes for that use. It returns the first fault, if there is one. */
    Outcome useAll(Dice dice) {
        List<Supplier<Outcome>> uses = new ArrayList<>();
        uses.add(() -> Outcome.of(() -> SessionKeys.dataKey(world.node.user(Account.APPLICATION))));
        world.token
                .keys()
                .values()
                .forEach(key ->
                        uses.add(() -> Move.attempt(() -> prepare(key, dice).make())));
        for (Supplier<Outcome> use : uses) {
            Outcome outcome = use.get();
            if (outcome.isFault()) {
                world.truth.refused(use);
                return outcome;
            }
        }
        return Outcome.DONE;
    }

    /** Uses a key for what it was made for, with the votes that this needs. */
    Outcome use(Key key, Dice dice) {
        Pkcs11Calls calls = prepare(key, dice);
        Outcome outcome = world.honest.withVotes(calls::make);
        if (outcome.isDone() && calls.isRepeatable()) {
            proven.put(key.id(), new Proven(calls, world.token, isOpenPgp(key)));
        }
        return outcome;
    }

    /** Protects data with a key, and keeps it for later. */
    Outcome protect(Key key, Dice dice) {
        Pkcs11Calls opening = prepare(key, dice);
        Impossible.unless(opening.hasGenuineInput(), "the key protects no data");
        kept.add(opening);
        return Outcome.DONE;
    }

    /** Each use that has worked must work again with its votes, unless its key or the policy has changed or a limit may be reached. */
    void repeatAll() {
        boolean hasLimit = world.token
                .policy()
                .filter(policy -> Stream.of("total", "rate", "times")
                        .anyMatch(limit -> policy.document().findValue(limit) != null))
                .isPresent();
        proven.forEach((id, use) -> {
            Key then = use.token.keys().get(id);
            Key now = world.token.keys().get(id);
            if (!hasLimit
                    && use.token.policy().equals(world.token.policy())
                    && then != null
                    && now != null
                    && now.isLike(then)
                    && (use.wasOpenPgp || !isOpenPgp(now))) {
                Outcome outcome = world.honest.withVotes(use.calls::make);
                if (!outcome.isDone() && !outcome.isWaiting() && !hasLostMechanism(use.calls, outcome)) {
                    world.fail(
                            Check.PROGRESS, "a use that has worked is refused with " + outcome.code(), outcome.text());
                }
            }
        });
    }

    /** Notes that the store has gone back to an earlier state, which may lack the first use that chose a key pair's mechanism. */
    void noteEarlierState() {
        proven.values().forEach(use -> undone.add(use.calls));
        undone.addAll(kept);
    }

    /** Whether the call was refused because its first use was undone, and the key pair has chosen the other mechanism since. */
    private boolean hasLostMechanism(Pkcs11Calls calls, Outcome outcome) {
        return undone.contains(calls) && outcome.text().contains("already used with CKM_RSA_AES_KEY_WRAP");
    }

    /** Whether a key has an OpenPGP certificate, which can end its bare signatures (ADR 83). False if the token cannot tell. */
    private boolean isOpenPgp(Key key) {
        try {
            Client root = world.node.user(Account.ROOT);
            return key.objectClass() == Cko.CKO_PRIVATE_KEY
                    && root.direct()
                            .named()
                            .openPgpCertificate(root.session(), key.id())
                            .isPresent();
        } catch (HsmException | StoreException e) {
            return false;
        }
    }

    /** What a protected key could open must still open, unless the policy or the key's state forbids it. */
    void reopenAll() {
        for (Pkcs11Calls opening : kept) {
            Key key = world.token.keys().get(opening.key().id());
            if (key != null
                    && world.quorum.isProtected(key)
                    && key.state() == KeyState.ACTIVE
                    && usage(key).equals(usage(opening.key()))) {
                Outcome outcome = world.honest.withVotes(opening::make);
                // A profile lets a public key encrypt with PKCS#1 v1.5, which it has never let anybody decrypt.
                if (outcome.kind() == Outcome.Kind.REFUSED
                        && !hasLostMechanism(opening, outcome)
                        && !outcome.text().contains("security profile")
                        && !outcome.text().startsWith(Fault.FUNCTION_REJECTED.name())) {
                    world.fail(
                            Check.PROGRESS,
                            "a protected key no longer opens its data, with " + outcome.code(),
                            outcome.text());
                }
            }
        }
    }

    private Pkcs11Calls prepare(Key key, Dice dice) {
        return prepare(key, Account.APPLICATION, dice);
    }

    /** The call for which a key was made, with a mechanism that suits it if a few tries find one. */
    Pkcs11Calls prepare(Key key, Account account, Dice dice) {
        String operation = dice.pick("use", usage(key)).toString();
        Call call = Pkcs11Table.callsFor(operation).get(0);
        Pkcs11Calls calls = new Pkcs11Calls(world, account, call, dice, Optional.of(key));
        for (int i = 0; i < 3 && Pkcs11Table.of(call).purpose().source().isPresent() && !calls.hasGenuineInput(); i++) {
            calls = new Pkcs11Calls(world, account, call, dice.part(i), Optional.of(key));
        }
        return calls;
    }

    static List<KeyUsage> usage(Key key) {
        return Stream.of(KeyUsage.values())
                .filter(usage -> key.has(usage.attribute()))
                .toList();
    }
}
