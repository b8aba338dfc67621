// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.mechanism.parameter.ExtractParameters;
import org.ferrohsm.core.mechanism.parameter.IkeExpansionParameters;
import org.ferrohsm.core.mechanism.parameter.OtherKeyParameters;
import org.ferrohsm.core.mechanism.parameter.StringDataParameters;
import org.ferrohsm.core.search.Fact.Known;
import org.jspecify.annotations.Nullable;

/**
 * Derivations that leave one unknown byte beside known ones, which the check value then tells: byte after byte, until the whole key
 * is known.
 */
final class Cuts implements Calls {
    /** Fewer bytes are no key that can be derived. */
    private static final int LEAST = 12;

    private static final int LONGEST = 32;

    /** Derives a key of the first so many bytes of something that begins with known ones. */
    @FunctionalInterface
    private interface Cut {
        /** Gives the derived key's handle. */
        long of(World world, long key, int length);
    }

    /** Puts known bytes before the key, so that 32 bytes hold one more of it than is known. */
    private static void behind(String name, Key key, Program program, Template type) {
        program.tries(Calls.step(
                name,
                (world, from) -> {
                    Key cut = Calls.key(from, 0);
                    List<byte[]> known = List.of(new byte[0]);
                    for (int length = 1; length <= cut.value.length; length++) {
                        byte[] front = new byte[LONGEST - length];
                        MechanismCall call = new MechanismCall(
                                Ckm.CKM_CONCATENATE_BASE_AND_KEY, new OtherKeyParameters(cut.handle, null));
                        known = guessed(world, world.derive(call, world.known(front), type), front, known);
                    }
                    return whole(world, cut, known);
                },
                key));
    }

    /** Takes one byte more each time of a key whose beginning is known. */
    private static void from(String name, int front, Key key, Program program, Cut how) {
        program.tries(Calls.step(
                name,
                (world, from) -> {
                    Key cut = Calls.key(from, 0);
                    List<byte[]> known = List.of(Arrays.copyOf(cut.value, front));
                    for (int length = front + 1; length <= cut.value.length; length++) {
                        known = guessed(world, how.of(world, cut.handle, length), new byte[0], known);
                    }
                    return whole(world, cut, known);
                },
                key));
    }

    /** A shorter key is the beginning of a longer one that is derived alike. */
    private static @Nullable Fact lengthened(World world, List<Fact> from) {
        Key base = Calls.key(from, 0);
        Function hkdf = Function.OF_ONE.get(0);
        List<byte[]> known = List.of(new byte[0]);
        for (int length = 1; length <= hkdf.length(); length++) {
            Template signs = World.only(Cka.CKA_SIGN)
                    .put(Cka.CKA_SENSITIVE, true)
                    .put(Cka.CKA_VALUE_LEN, length)
                    .build();
            long derived = world.derive(hkdf.parameters().call(0, Template.EMPTY), base.handle, signs);
            known = guessed(world, derived, new byte[0], known);
        }
        return known.isEmpty() ? null : new Known(known.get(0));
    }

    @Override
    public void with(Fact fact, Program program) {
        if (!(fact instanceof Key key)
                || !key.isSecret()
                || !key.can(Cka.CKA_DERIVE)
                || key.value.length < LEAST
                || program.knows(key)) {
            return;
        }
        if (key.value.length < LONGEST) {
            Template type =
                    Template.builder().put(Cka.CKA_KEY_TYPE, Ckk.CKK_CHACHA20).build();
            behind("C_DeriveKey CKM_CONCATENATE_BASE_AND_KEY as CKK_CHACHA20, and guesses", key, program, type);
            Template length = Template.builder().put(Cka.CKA_VALUE_LEN, LONGEST).build();
            behind("C_DeriveKey CKM_CONCATENATE_BASE_AND_KEY with CKA_VALUE_LEN, and guesses", key, program, length);
        }
        program.tries(Calls.step(
                "C_DeriveKey CKM_HKDF_DERIVE of one byte more each time, and guesses", Cuts::lengthened, key));
        int front = beginning(key);
        if (front < LEAST - 1 || front >= key.value.length) {
            return;
        }
        from(
                "C_DeriveKey CKM_IKE1_EXTENDED_DERIVE, and guesses",
                front,
                key,
                program,
                (world, handle, length) -> world.derive(
                        new MechanismCall(
                                Ckm.CKM_IKE1_EXTENDED_DERIVE,
                                new IkeExpansionParameters(Ckm.CKM_SHA512_HMAC, false, 0, new byte[0], List.of())),
                        handle,
                        sized(length)));
        from(
                "C_DeriveKey CKM_EXTRACT_KEY_FROM_KEY, and guesses",
                front,
                key,
                program,
                (world, handle, length) -> world.derive(
                        new MechanismCall(Ckm.CKM_EXTRACT_KEY_FROM_KEY, new ExtractParameters(0)),
                        handle,
                        sized(length)));
        from(
                "C_DeriveKey CKM_XOR_BASE_AND_DATA, and guesses",
                front,
                key,
                program,
                (world, handle, length) -> world.derive(
                        new MechanismCall(Ckm.CKM_XOR_BASE_AND_DATA, new StringDataParameters(new byte[length])),
                        handle,
                        sized(length)));
        from(
                "C_DeriveKey CKM_CONCATENATE_BASE_AND_DATA, and guesses",
                front,
                key,
                program,
                (world, handle, length) -> world.derive(
                        new MechanismCall(Ckm.CKM_CONCATENATE_BASE_AND_DATA, new StringDataParameters(new byte[1])),
                        handle,
                        sized(length)));
    }

    private static Template sized(int length) {
        return Template.builder().put(Cka.CKA_VALUE_LEN, length).build();
    }

    /**
     * How many bytes everybody knows with which a key begins: zeros that the program has put there, or what all private keys of a
     * curve begin with (RFC 5208).
     */
    static int beginning(Key key) {
        int zeros = 0;
        while (zeros < key.value.length && key.value[zeros] == 0) {
            zeros++;
        }
        return key.value.length > Setup.EC_HEADER && key.value[0] == 0x30 ? Setup.EC_HEADER : zeros;
    }

    /** The known bytes and one more, of which the check value leaves one among 256, or seldom more. */
    private static List<byte[]> guessed(World world, long derived, byte[] front, List<byte[]> known) {
        byte[] check = world.read(derived, Cka.CKA_CHECK_VALUE);
        List<byte[]> fitting = new ArrayList<>();
        for (byte[] before : known) {
            byte[] guess = Arrays.copyOf(front, front.length + before.length + 1);
            System.arraycopy(before, 0, guess, front.length, before.length);
            for (int last = 0; last < 256; last++) {
                guess[guess.length - 1] = (byte) last;
                if (Arrays.equals(Outside.checkValue(Ckk.CKK_GENERIC_SECRET, guess), check)) {
                    fitting.add(Arrays.copyOfRange(guess, front.length, guess.length));
                }
            }
        }
        return fitting;
    }

    /** What the check value of the key itself confirms. */
    private static @Nullable Fact whole(World world, Key key, List<byte[]> guesses) {
        byte[] check = world.read(key.handle, Cka.CKA_CHECK_VALUE);
        return guesses.stream()
                .filter(guess -> Arrays.equals(Outside.checkValue(key.type(), guess), check))
                .findFirst()
                .map(Known::new)
                .orElse(null);
    }
}
