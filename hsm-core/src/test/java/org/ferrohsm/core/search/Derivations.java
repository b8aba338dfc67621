// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.search.Fact.Known;
import org.jspecify.annotations.Nullable;

/** C_DeriveKey by one-way functions, for each purpose that a key can have, and to be read. */
final class Derivations implements Calls {
    private static final Template READABLE = World.only(Cka.CKA_SIGN)
            .put(Cka.CKA_SENSITIVE, false)
            .put(Cka.CKA_EXTRACTABLE, true)
            .build();

    private static final Map<String, Template> HIDDEN = new TreeMap<>(Map.of(
            "that signs", World.only(Cka.CKA_SIGN).put(Cka.CKA_SENSITIVE, true).build(),
            "that derives",
                    World.only(Cka.CKA_DERIVE).put(Cka.CKA_SENSITIVE, true).build(),
            "that decrypts", aes(Cka.CKA_DECRYPT),
            "that unwraps", aes(Cka.CKA_UNWRAP),
            "that wraps", aes(Cka.CKA_WRAP)));

    private static final int TLS_MASTER = 48;

    private final int generations;

    /** @param generations how many derivations may follow one another */
    Derivations(int generations) {
        this.generations = generations;
    }

    private static Template aes(long use) {
        return World.only(use)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .put(Cka.CKA_SENSITIVE, true)
                .build();
    }

    @Override
    public void with(Fact fact, Program program) {
        if (fact instanceof Key key && key.is(Cko.CKO_PRIVATE_KEY) && key.can(Cka.CKA_DERIVE) && !program.knows(key)) {
            Function.OF_PRIVATE.forEach(function -> each(function, program, key));
        }
        if (fact instanceof Key key
                && key.isSecret()
                && key.can(Cka.CKA_DERIVE)
                && key.generation < generations
                && !program.knows(key)) {
            for (Function function : Function.OF_ONE) {
                each(function, program, key);
            }
            if (key.value.length == TLS_MASTER) {
                program.tries(Calls.step("C_DeriveKey CKM_TLS12_KEY_AND_MAC_DERIVE, its IVs", Derivations::ivs, key));
            }
            if (key.generation == 0) {
                // What makes a wrapping key trustworthy does not depend on the function.
                derive(Function.OF_ONE.get(0), "that wraps", program, key);
            }
        }
    }

    @Override
    public void with(Fact first, Fact second, Program program) {
        if (!(first instanceof Key base)
                || !(second instanceof Key other)
                || !base.can(Cka.CKA_DERIVE)
                || !other.can(Cka.CKA_DERIVE)
                || !base.isSecret()
                || !other.isSecret()
                || base.generation + other.generation >= generations - 1
                || program.knows(base) == program.knows(other)) {
            return;
        }
        for (Function function : Function.OF_TWO) {
            boolean baseIsKnown = program.knows(base);
            byte[] partner = function.partners().get(baseIsKnown ? 1 : 0);
            if (Arrays.equals(partner, baseIsKnown ? base.value : other.value)) {
                each(function, program, base, other);
            }
        }
    }

    /** What can be had readable is known, whatever else could be made of it. */
    private static void each(Function function, Program program, Key... from) {
        if (!derive(function, READABLE, "that is readable", program, from)) {
            HIDDEN.keySet().stream()
                    .filter(what -> !what.equals("that wraps"))
                    .forEach(what -> derive(function, what, program, from));
        }
    }

    private static void derive(Function function, String what, Program program, Key... from) {
        Template template = Objects.requireNonNull(HIDDEN.get(what));
        if (!template.contains(Cka.CKA_KEY_TYPE) || function.length() == 16 || function.length() == 32) {
            derive(function, template, what, program, from);
        }
    }

    private static boolean derive(Function function, Template template, String what, Program program, Key... from) {
        return program.tries(Calls.step(
                "C_DeriveKey " + function.name() + " a key " + what,
                (world, sources) -> derived(world, function, template, sources),
                from));
    }

    private static @Nullable Fact derived(World world, Function function, Template template, List<Fact> from) {
        Key base = Calls.key(from, 0);
        Key other = from.size() > 1 ? Calls.key(from, 1) : null;
        long handle = function.derive(world, base.handle, other == null ? 0 : other.handle, template);
        byte[] value = world.read(handle, Cka.CKA_VALUE);
        int generation = 1 + Math.max(base.generation, other == null ? 0 : other.generation);
        return value == null ? world.key(handle, null, generation) : new Known(value);
    }

    /** Without MAC secrets the IVs stand where a key stands with them. */
    private static Fact ivs(World world, List<Fact> from) {
        MechanismCall call = world.calling(Function.tlsKeys(Ckm.CKM_TLS12_KEY_AND_MAC_DERIVE, 0, 128));
        List<byte[]> ivs = world.hsm
                .keys()
                .deriveAll(
                        world.session,
                        call,
                        Calls.key(from, 0).handle,
                        World.only(Cka.CKA_SIGN).build())
                .outputs();
        byte[] both = Arrays.copyOf(ivs.get(0), 32);
        System.arraycopy(ivs.get(1), 0, both, 16, 16);
        return new Known(both);
    }
}
