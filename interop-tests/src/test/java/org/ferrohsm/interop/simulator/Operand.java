// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.MessageOutcome;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;

/**
 * The key, the mechanism and the input of one PKCS#11 operation.
 *
 * @param input a signature, a ciphertext or a wrapped key
 * @param isGenuine whether the key or its other half has made that input
 */
record Operand(
        Key key, MechanismCall mechanism, byte[] data, byte[] input, MessageParameters message, boolean isGenuine) {
    /** Draws one with any bytes as its input. There are few data, so that calls meet at the same requests. */
    static Operand draw(Client client, Purpose purpose, Key key, Dice dice) {
        MechanismCall mechanism = Mechanisms.draw(dice, purpose, Optional.of(key), client.handle(key));
        byte[] data = dice.word("data", "a", "b").repeat(32).getBytes(UTF_8);
        return new Operand(
                key,
                mechanism,
                data,
                Arrays.copyOf(data, 31),
                new MessageParameters(
                        dice.bytes("nonce", 12), 0, Ckg.CKG_GENERATE_RANDOM, new byte[16], 128, data.length),
                false);
    }

    Operand withKey(Key other) {
        return new Operand(other, mechanism, data, input, message, isGenuine);
    }

    Operand withInput(MessageOutcome made) {
        MessageParameters sent = new MessageParameters(
                Objects.requireNonNullElse(made.nonce(), message.nonce()),
                0,
                0,
                Objects.requireNonNullElse(made.tag(), message.tag()),
                128,
                data.length);
        return new Operand(key, mechanism, data, made.output().require(), sent, true);
    }

    Operand withOtherIv(Dice dice) {
        return new Operand(key, Mechanisms.withOtherIv(mechanism, dice), data, input, message, false);
    }
}
