// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.KmipOperations;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.wire.Call;

/** Check 2: nothing is learned before the vote. Keys that differ only in their value must answer the same unapproved calls alike. */
final class SecrecyCheck {
    /** Making twins costs more than calling them. */
    private static final int CALLS = 8;

    private static final String NAME = "release";

    /** The same call for each twin. Each returns all that its caller has learned. */
    private record Pair(String what, List<Supplier<Object>> calls) {}

    private SecrecyCheck() {}

    static Outcome compareTwins(World world, Dice dice) {
        KeyKind kind = dice.chance("like-named", 50) ? world.setup.kindOf(NAME) : KeyKind.draw(dice);
        String operation = kind.usage().toString();
        String form = dice.word("twins", "session", "session", "stored", "suspended");
        boolean isSuspended = form.equals("suspended");
        List<Key> twins = Stream.of("one", "other")
                .map(twin -> make(world, kind, !form.equals("session"), dice.part(twin)))
                // The first makes the input. A ciphertext above the other's modulus would be refused for a reason that
                // is public.
                .sorted(Comparator.comparing(
                        twin -> new BigInteger(1, twin.attributes().bytes(Cka.CKA_MODULUS))))
                .toList();
        try {
            Impossible.unless(
                    isSuspended
                            || world.token
                                    .policy()
                                    .filter(policy -> policy.guards(twins.get(0), operation))
                                    .isPresent(),
                    "no rule guards such a key");
            List<Pair> pairs = new ArrayList<>();
            for (int i = 0; i < CALLS; i++) {
                Dice own = dice.part(i);
                Move.attempt(() -> Outcome.of(() -> pairs.add(inPkcs11(world, twins, operation, own))));
            }
            if (!form.equals("session") && kind.equals(new KeyKind(KeyType.AES, KeyUsage.DECRYPT))) {
                Move.attempt(() -> Outcome.of(() -> pairs.add(inKmip(world, twins, dice))));
            }
            if (isSuspended) {
                twins.forEach(
                        twin -> world.honest.run("key suspend " + twin.name()).required());
            }
            for (Pair pair : pairs) {
                List<Object> answers = pair.calls.stream().map(Supplier::get).toList();
                if (!answers.get(0).equals(answers.get(1))) {
                    world.fail(
                            Check.SECRECY,
                            "an unapproved %s depends on the %skey's value"
                                    .formatted(pair.what, isSuspended ? "suspended " : ""),
                            kind + ": " + answers);
                }
            }
            return Outcome.DONE;
        } finally {
            twins.forEach(world.insiders::discard);
        }
    }

    /** Makes a key under the rules of the protected one. A stored key needs a label of its own, which a rule's pattern may match. */
    private static Key make(World world, KeyKind kind, boolean isStored, Dice dice) {
        Template.Builder attributes = Template.builder()
                .put(Cka.CKA_TOKEN, isStored)
                .put(Cka.CKA_LABEL, isStored ? NAME + "-" + dice.seed() : NAME);
        if (world.token.policy().filter(policy -> policy.namesTag(NAME)).isPresent()) {
            attributes.put(PolicyTags.ATTRIBUTE, NAME);
        }
        List<Key> made = new ArrayList<>();
        world.act(() -> Outcome.of(() ->
                        made.add(SessionKeys.make(world.node.user(Account.PROGRAM), kind, attributes.build(), dice))))
                .required();
        return made.get(0);
    }

    private static Pair inPkcs11(World world, List<Key> twins, String operation, Dice dice) {
        Call call = dice.pick("call", Pkcs11Table.callsFor(operation));
        List<Pkcs11Calls> both = twins.stream()
                .map(twin -> new Pkcs11Calls(world, Account.PROGRAM, call, dice, Optional.of(twin)))
                .toList();
        both.get(1).takeInputFrom(both.get(0));
        return new Pair(
                "call to " + operation,
                both.stream()
                        .<Supplier<Object>>map(calls -> () -> {
                            world.say(calls.make().toString());
                            return calls.answers();
                        })
                        .toList());
    }

    private static Pair inKmip(World world, List<Key> twins, Dice dice) {
        String credential = world.insiders.credential();
        KmipOperations kmip = world.node.user(Account.SERVICE).admin.kmip();
        KmipOperations.Mode mode = dice.pick(
                "mode", List.of(KmipOperations.Mode.CBC, KmipOperations.Mode.CBC_PKCS5, KmipOperations.Mode.GCM));
        byte[] iv = mode == KmipOperations.Mode.GCM ? new byte[0] : dice.bytes("iv", 16);
        // Both twins encrypt, so that limits and activations have counted alike.
        List<KmipOperations.CipherData> ciphertexts = new ArrayList<>();
        twins.forEach(twin -> world.honest
                .withVotes(() -> world.act(() -> Outcome.of(() -> ciphertexts.add(kmip.encrypt(
                        credential, twin.id(), mode, new KmipOperations.CipherData(new byte[32], iv), new byte[0])))))
                .required());
        return new Pair(
                "decryption through KMIP",
                twins.stream()
                        .<Supplier<Object>>map(twin -> () -> {
                            Outcome outcome = world.act(() -> Outcome.of(
                                    () -> kmip.decrypt(credential, twin.id(), mode, ciphertexts.get(0), new byte[0])));
                            world.say("a KMIP client decrypts with " + twin + " and " + mode + ": " + outcome);
                            return outcome.anonymous();
                        })
                        .toList());
    }
}
