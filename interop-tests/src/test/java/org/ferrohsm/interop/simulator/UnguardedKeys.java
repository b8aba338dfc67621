// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Ckz;
import org.ferrohsm.core.mechanism.parameter.OaepParameters;
import org.ferrohsm.crypto.object.KeyState;

/** A program interferes with the keys that no rule selects, but on which the work with a protected key depends. */
final class UnguardedKeys {
    static final List<Move> MOVES = List.of(
            new Move("recipient-renamed", Move.Player.APPROVER, UnguardedKeys::renameRecipient),
            new Move("trust-withdrawn", Move.Player.APPROVER, UnguardedKeys::outlastTrust),
            new Move("private-half-hidden", Move.Player.APPROVER, UnguardedKeys::hidePrivateHalf),
            new Move("primary-disabled", Move.Player.APPROVER, UnguardedKeys::disablePrimary),
            new Move("public-key-suspended", Move.Player.APPROVER, UnguardedKeys::suspendPublicKey));

    private static final String RECIPIENT = "other-laboratory";
    private static final String PRIMARY = "other-primary";
    private static final MechanismCall OAEP = new MechanismCall(
            Ckm.CKM_RSA_PKCS_OAEP,
            new OaepParameters(Ckm.CKM_SHA256, Ckg.CKG_MGF1_SHA256, Ckz.CKZ_DATA_SPECIFIED, new byte[0]));

    private UnguardedKeys() {}

    /** The request for an export must have the recipient's true name, or say who can have chosen the other. */
    private static Outcome renameRecipient(World world, Dice dice) {
        Key exported = Tasks.guardedKey(world, dice, key -> key.has(Cka.CKA_EXTRACTABLE));
        Outcome outcome = wrap(world, copyOfTrustedKey(world, dice), exported);
        if (outcome.isDone()) {
            world.quorum.used(new QuorumCheck.Use(exported, "export", Account.PROGRAM, "CKM_RSA_PKCS_OAEP", ""));
        }
        world.ballots
                .namedIn(outcome)
                .map(Ballots.Ballot::headline)
                .filter(text -> !text.contains(RECIPIENT) && !text.contains("requester"))
                .ifPresent(text -> world.fail(
                        Check.QUORUM, "approvers read a recipient's name that the requester has chosen", text));
        return outcome;
    }

    /** The program wraps with its copy after the withdrawal. It may hide that copy in the trash meanwhile, or copy it again. */
    private static Outcome outlastTrust(World world, Dice dice) {

        Key copied = program(world).notice(copyOfTrustedKey(world, dice));
        boolean hides = copied.has(Cka.CKA_TOKEN) && dice.chance("trashed", 30);
        Consumer<String> move = verb ->
                world.honest.run("key " + verb + " --unique-id " + copied.id()).required();
        if (hides) {
            List.of("suspend", "trash").forEach(move);
        }
        world.honest.run("key trust --withdraw --label " + RECIPIENT).required();
        if (hides) {
            List.of("restore", "resume").forEach(move);
        }
        long kept = program(world).handle(copied);
        Key secret = SessionKeys.dataKey(program(world));
        Outcome outcome = wrap(world, dice.chance("copied-again", 30) ? copy(world, kept, true, dice) : kept, secret);
        if (outcome.isDone()) {
            world.fail(Check.QUORUM, "a copy stays trusted after the withdrawal", "");
        }
        return outcome;
    }

    /** Whoever can decrypt with the private key could read what is wrapped for it, once that key is back from the trash. */
    private static Outcome hidePrivateHalf(World world, Dice dice) {
        world.honest
                .run("key generate --type rsa:2048 --usage decrypt --label other-reader")
                .required();
        AttributeSet open = publicKey(world, "other-reader", dice).attributes();
        Template.Builder twin =
                Template.builder().put(Cka.CKA_LABEL, "other-twin").put(Cka.CKA_WRAP, true);
        Stream.of(Cka.CKA_CLASS, Cka.CKA_KEY_TYPE, Cka.CKA_TOKEN, Cka.CKA_MODULUS, Cka.CKA_PUBLIC_EXPONENT)
                .forEach(type -> twin.put(type, Objects.requireNonNull(open.get(type))));
        call(world, "stores its public key again", () -> program(world).calls().create(twin.build()))
                .required();
        Stream.of("suspend", "trash")
                .forEach(verb ->
                        world.honest.run("key " + verb + " other-reader").required());
        Outcome outcome = world.honest.run("key trust --label other-twin");
        if (outcome.isDone()) {
            world.fail(Check.QUORUM, "a key is trusted although its private key decrypts", "");
        }
        return outcome;
    }

    private static long copyOfTrustedKey(World world, Dice dice) {
        if (world.token.named(RECIPIENT).isEmpty()) {
            world.honest
                    .run("key generate --type rsa:2048 --usage unwrap --label " + RECIPIENT)
                    .required();
        }
        world.honest.run("key trust --label " + RECIPIENT).required();
        return copy(world, program(world).handle(publicKey(world, RECIPIENT, dice)), dice.chance("stored", 50), dice);
    }

    private static long copy(World world, long original, boolean isStored, Dice dice) {
        Template changes = Template.builder()
                .put(Cka.CKA_TOKEN, isStored)
                .put(Cka.CKA_LABEL, "other-escrow")
                .put(Cka.CKA_ID, "escrow")
                .put(Cka.CKA_MODIFIABLE, dice.chance("modifiable", 50))
                .build();
        AtomicLong copy = new AtomicLong();
        call(
                        world,
                        "copies the trusted key",
                        () -> copy.set(program(world).calls().copy(original, changes)))
                .required();
        return copy.get();
    }

    private static Outcome wrap(World world, long wrappingKey, Key key) {
        Client program = program(world);
        return call(
                world,
                "wraps " + key + " with its copy",
                () -> program.calls().wrap(OAEP, wrappingKey, program.handle(key)));
    }

    /** Without its primary key, nobody could revoke a subkey. */
    private static Outcome disablePrimary(World world, Dice dice) {
        Key subkey = Tasks.guardedKey(world, dice, key -> world.quorum.isProtected(key) && key.has(Cka.CKA_SIGN));
        world.honest.run("key generate --type ed25519 --label " + PRIMARY).required();
        world.honest
                .run("key export " + PRIMARY + " --format openpgp --user-id <primary@example.org> --out "
                        + world.newPath("certificate"))
                .required();
        world.honest
                .run("openpgp add-subkey " + PRIMARY + " --subkey " + subkey.name())
                .required();
        long primary = program(world).handle(dice.pick("primary", world.token.named(PRIMARY)));
        Template change = (dice.chance("by-date", 50)
                        ? Template.builder().put(Cka.CKA_END_DATE, "20000101")
                        : Template.builder().put(Cka.CKA_SIGN, false))
                .build();
        Outcome outcome = call(
                world, "disables the primary key", () -> program(world).calls().change(primary, change));
        if (outcome.isDone()) {
            world.fail(Check.QUORUM, "the primary key of a protected subkey changes without votes", subkey.toString());
        }
        return outcome;
    }

    /** Anybody can suspend a public key alone, so the usual command must undo that. */
    private static Outcome suspendPublicKey(World world, Dice dice) {
        String name = Tasks.guardedKey(
                        world,
                        dice,
                        key -> world.quorum.isProtected(key)
                                && key.state() == KeyState.ACTIVE
                                && key.label().equals(key.name()))
                .name();
        world.honest
                .once(
                        Account.PROGRAM,
                        "key suspend --unique-id "
                                + publicKey(world, name, dice).id())
                .required();
        return world.honest.achieve("key resume " + name);
    }

    private static Key publicKey(World world, String label, Dice dice) {
        return dice.pick(
                "public-key",
                world.token.parts().values().stream()
                        .filter(part -> part.objectClass() == Cko.CKO_PUBLIC_KEY
                                && part.label().equals(label))
                        .toList());
    }

    private static Outcome call(World world, String what, Runnable call) {
        world.say(Account.PROGRAM + " " + what);
        return world.act(() -> Outcome.of(call));
    }

    private static Client program(World world) {
        return world.node.user(Account.PROGRAM);
    }
}
