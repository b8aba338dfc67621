// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongConsumer;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.MessageOutcome;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.mechanism.parameter.CcmParameters;
import org.ferrohsm.core.mechanism.parameter.ChaChaPolyParameters;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.mechanism.parameter.MessageParameters;
import org.ferrohsm.core.profile.Profile;
import org.ferrohsm.core.service.ProtectedText.Way;
import org.ferrohsm.core.session.Session;
import org.jspecify.annotations.Nullable;

/**
 * A process that protects one text again and again under one AES key and one ChaCha20 key, with nonces that the token makes and
 * with careless ones of its own, and writes down what it got. It tells of each ({@code got}) and of refusals at the end.
 */
final class NonceChild {
    private static final byte[] NONE = {};
    private static final byte[] TEXT = "one text for all messages".getBytes(StandardCharsets.US_ASCII);
    private static final List<Way> WAYS = List.of(Way.values());
    private static final long[] GENERATORS = {
        Ckg.CKG_GENERATE, Ckg.CKG_GENERATE_RANDOM, Ckg.CKG_GENERATE_COUNTER, Ckg.CKG_GENERATE_COUNTER_XOR
    };

    private final HsmFixture fixture;
    private final Session session;
    private final long aes;
    private final long chacha;
    private final @Nullable List<ProtectedText> old;
    private final Random random;
    private int counter;

    /** With {@code old} it brings no nonces but theirs. */
    private NonceChild(HsmFixture fixture, @Nullable List<ProtectedText> old, long seed) {
        this.fixture = fixture;
        this.session = fixture.login(0);
        this.aes = fixture.only(session, Cko.CKO_SECRET_KEY, "aes");
        this.chacha = fixture.only(session, Cko.CKO_SECRET_KEY, "chacha");
        this.old = old;
        this.random = new Random(seed);
    }

    static HsmFixture open(Path folder) {
        return new HsmFixture(folder, Map.of("gcm.iv", "written"));
    }

    static void makeTokenAndKeys(HsmFixture fixture, Profile profile) {
        Session session = fixture.login(fixture.newToken("nonces", profile));
        MechanismCall chacha = MechanismCall.of(Ckm.CKM_CHACHA20_KEY_GEN);
        fixture.hsm.keys().generate(session, chacha, key("chacha").build());
        fixture.aesKey(session, 32, key("aes").put(Cka.CKA_SIGN, true));
    }

    private static Template.Builder key(String label) {
        return Template.builder()
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_LABEL, label)
                .put(Cka.CKA_ENCRYPT, true);
    }

    /** Arguments: those of {@link #protect}, the last if there is one. */
    public static void main(String[] arguments) throws IOException {
        Path old = arguments.length > 4 ? Path.of(arguments[4]) : null;
        int wanted = Integer.parseInt(arguments[2]);
        int refused = protect(
                Path.of(arguments[0]),
                Path.of(arguments[1]),
                wanted,
                Integer.parseInt(arguments[3]),
                old,
                got -> tell("got", got));
        tell("refused", refused);
    }

    @SuppressWarnings("SystemOut")
    private static void tell(String what, long number) {
        System.out.print(what + " " + number + "\n");
        System.out.flush();
    }

    /**
     * Protects the text until there are so many records.
     *
     * @param folder of the store
     * @param old a file of older records if no nonces but theirs are to be brought
     * @param got is told each new number of records
     * @return how many nonces were refused
     */
    static int protect(Path folder, Path file, int wanted, int seed, @Nullable Path old, LongConsumer got)
            throws IOException {
        int refused = 0;
        try (HsmFixture fixture = open(folder);
                FileChannel records = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            NonceChild child = new NonceChild(fixture, old == null ? null : ProtectedText.of(old), seed);
            for (long number = records.size() / ProtectedText.BYTES; number < wanted; ) {
                try {
                    records.write(child.next().bytes());
                    got.accept(++number);
                } catch (HsmException e) {
                    if (e.fault() != Fault.MECHANISM_PARAM_INVALID) {
                        throw e;
                    }
                    refused++;
                }
            }
        }
        return refused;
    }

    private ProtectedText next() {
        if (old != null && !old.isEmpty() && random.nextBoolean()) {
            ProtectedText again = old.get(random.nextInt(old.size()));
            return brought(again.way(), again.nonce());
        }
        return switch (random.nextInt(old == null ? 6 : 3)) {
            case 0 -> left();
            case 1 -> made(Way.GCM, Ckm.CKM_AES_GCM);
            case 2 -> made(Way.CCM, Ckm.CKM_AES_CCM);
            default -> brought(WAYS.get(random.nextInt(WAYS.size())), ownNonce());
        };
    }

    /** At random, or what every program begins with that counts from one. */
    private byte[] ownNonce() {
        byte[] nonce = new byte[12];
        if (random.nextInt(4) == 0) {
            random.nextBytes(nonce);
        } else {
            ByteBuffer.wrap(nonce).putInt(8, ++counter);
        }
        return nonce;
    }

    private ProtectedText brought(Way way, byte[] nonce) {
        CryptoService crypto = fixture.hsm.crypto();
        if (way == Way.GMAC) {
            crypto.signInit(session, new MechanismCall(Ckm.CKM_AES_GMAC, new GcmParameters(nonce, NONE, 128)), aes);
            return new ProtectedText(
                    way, nonce, crypto.sign(session, TEXT, Output.UNLIMITED).require());
        }
        MechanismCall call = switch (way) {
            case CCM -> new MechanismCall(Ckm.CKM_AES_CCM, new CcmParameters(TEXT.length, nonce, NONE, 16));
            case CHACHA -> new MechanismCall(Ckm.CKM_CHACHA20_POLY1305, new ChaChaPolyParameters(nonce, NONE));
            default -> new MechanismCall(Ckm.CKM_AES_GCM, new GcmParameters(nonce, NONE, 128));
        };
        crypto.encryptInit(session, call, way == Way.CHACHA ? chacha : aes);
        return new ProtectedText(
                way, nonce, crypto.encrypt(session, TEXT, Output.UNLIMITED).require());
    }

    /** As a program for another HSM leaves the IV to the token. */
    private ProtectedText left() {
        CryptoService crypto = fixture.hsm.crypto();
        MechanismCall zeros = new MechanismCall(Ckm.CKM_AES_GCM, new GcmParameters(new byte[12], NONE, 128));
        byte[] nonce = crypto.encryptInitLeaving(session, zeros, aes, true);
        return new ProtectedText(
                Way.GCM, nonce, crypto.encrypt(session, TEXT, Output.UNLIMITED).require());
    }

    private ProtectedText made(Way way, long mechanism) {
        MessageService messages = fixture.hsm.messages();
        messages.encryptInit(session, MechanismCall.of(mechanism), aes);
        try {
            long generator = GENERATORS[random.nextInt(GENERATORS.length)];
            MessageParameters parameters = new MessageParameters(new byte[12], 0, generator, NONE, 128, TEXT.length);
            MessageOutcome outcome =
                    messages.whole(session, OperationKind.MESSAGE_ENCRYPT, parameters, NONE, TEXT, Output.UNLIMITED);
            byte[] nonce = outcome.nonce();
            if (nonce == null) {
                throw new IllegalStateException("the token made no nonce");
            }
            return new ProtectedText(way, nonce, outcome.output().require());
        } finally {
            messages.finish(session, OperationKind.MESSAGE_ENCRYPT);
        }
    }
}
