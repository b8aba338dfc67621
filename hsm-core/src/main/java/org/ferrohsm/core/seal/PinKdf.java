// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.secret.UnicodeForms;
import org.ferrohsm.crypto.primitive.Argon2id;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Envelope;
import org.ferrohsm.crypto.primitive.Hkdf;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.crypto.primitive.PinCost;

/**
 * Wraps a token key under a PIN: the wrapping key is HKDF over Argon2id(PIN) and the store's PIN key together, so that
 * neither a stolen store nor a stolen seal key alone lets anybody try PINs.
 *
 * <p>Bytes: format (1), Argon2id's memory in KiB (4), passes (1), lanes (1), salt (16), envelope of the token key. All
 * before the envelope is associated data, with the caller's.
 */
public final class PinKdf {
    private static final byte FORMAT = 1;
    private static final int SALT_LENGTH = 16;
    private static final int HEADER_LENGTH = 1 + 4 + 1 + 1 + SALT_LENGTH;
    private static final int HASH_LENGTH = 32;

    private final RootKey root;
    private final PinCost cost;
    private final SecureRandom random;

    /** One guess occupies a core and all of its memory: no more at once than there are cores. */
    private final Semaphore running = new Semaphore(Runtime.getRuntime().availableProcessors(), true);

    /** Wraps at {@code cost}; unwraps at the cost that each blob was wrapped at. */
    public PinKdf(RootKey root, PinCost cost, SecureRandom random) {
        this.root = root;
        this.cost = cost;
        this.random = random;
    }

    /** Wraps {@code tokenKey}; takes as long as a guess. */
    public byte[] wrap(SecretBytes pin, SecretBytes tokenKey, byte[] aad) {
        byte[] salt = new byte[SALT_LENGTH];
        random.nextBytes(salt);
        try (SecretBytes key = wrappingKey(pin, salt, cost)) {
            return wrap(key, salt, cost, tokenKey, aad);
        }
    }

    /** The hash with which {@link #wrapForHash} works. It has no salt and costs nothing, so the PIN must have 128 random bits. */
    public static byte[] hashOfRandom(SecretBytes pin) {
        return hash(pin, new byte[SALT_LENGTH], PinCost.CHEAPEST);
    }

    /** Wraps {@code tokenKey} for a PIN that the caller does not know. The hash does not unwrap it. */
    public byte[] wrapForHash(byte[] hash, SecretBytes tokenKey, byte[] aad) {
        try (SecretBytes key = wrappingKey(hash.clone())) {
            return wrap(key, new byte[SALT_LENGTH], PinCost.CHEAPEST, tokenKey, aad);
        }
    }

    private byte[] wrap(SecretBytes key, byte[] salt, PinCost cost, SecretBytes tokenKey, byte[] aad) {
        byte[] header = ByteBuffer.allocate(HEADER_LENGTH)
                .put(FORMAT)
                .putInt(cost.memoryKib())
                .put((byte) cost.passes())
                .put((byte) cost.lanes())
                .put(salt)
                .array();
        byte[] envelope = tokenKey.use(bytes -> Envelope.seal(key, associated(header, aad), bytes, random));
        return ByteBuffer.allocate(HEADER_LENGTH + envelope.length)
                .put(header)
                .put(envelope)
                .array();
    }

    /**
     * The token key.
     *
     * @throws HsmException PIN_INCORRECT if the PIN is another, or {@code blob}'s envelope has been changed (the caller
     *     keeps the blob under a code of its own to tell these apart); DEVICE_ERROR if it is no such blob or asks for
     *     more than any honest one would
     */
    public SecretBytes unwrap(SecretBytes pin, byte[] blob, byte[] aad) {
        if (blob.length <= HEADER_LENGTH || blob[0] != FORMAT) {
            throw Fault.DEVICE_ERROR.because(
                    "a PIN's wrapped key has an unknown format: it has been changed or damaged");
        }
        ByteBuffer in = ByteBuffer.wrap(blob, 1, HEADER_LENGTH - 1);
        PinCost stored = new PinCost(in.getInt(), in.get() & 0xff, in.get() & 0xff).stored();
        byte[] salt = new byte[SALT_LENGTH];
        in.get(salt);
        byte[] header = Arrays.copyOf(blob, HEADER_LENGTH);
        byte[] envelope = Arrays.copyOfRange(blob, HEADER_LENGTH, blob.length);
        // One try covers all forms of its accents, so that another keyboard does not lock the PIN.
        return UnicodeForms.of(pin)
                .first(form -> {
                    try (SecretBytes key = wrappingKey(form, salt, stored)) {
                        return Envelope.tryOpen(key, associated(header, aad), envelope);
                    }
                })
                .map(SecretBytes::adopt)
                .orElseThrow(PinKdf::incorrect);
    }

    /** What stands for a PIN where it must be known again. It is no easier to guess from than a wrapped key. */
    public byte[] digest(SecretBytes pin, byte[] context) {
        byte[] salt = Arrays.copyOf(HostJce.sha256().digest(context), SALT_LENGTH);
        try (SecretBytes key = wrappingKey(pin, salt, cost)) {
            return HmacSha256.of(key, Binding.of("ferrohsm pin digest").bytes());
        }
    }

    /** Takes as long as a wrong guess, and gives the same refusal. */
    public HsmException refuse(SecretBytes pin) {
        try (UnicodeForms all = UnicodeForms.of(pin)) {
            all.forms()
                    .forEach(form ->
                            wrappingKey(form, new byte[SALT_LENGTH], cost).close());
        }
        return incorrect();
    }

    private static HsmException incorrect() {
        return Fault.PIN_INCORRECT.because("the PIN is wrong");
    }

    private SecretBytes wrappingKey(SecretBytes pin, byte[] salt, PinCost cost) {
        running.acquireUninterruptibly();
        try {
            return wrappingKey(hash(pin, salt, cost));
        } finally {
            running.release();
        }
    }

    private static byte[] hash(SecretBytes pin, byte[] salt, PinCost cost) {
        byte[] hash = new byte[HASH_LENGTH];
        pin.<Void>use(bytes -> {
            Argon2id.hash(bytes, salt, cost, hash);
            return null;
        });
        return hash;
    }

    /** Wipes {@code hash}. */
    private SecretBytes wrappingKey(byte[] hash) {
        byte[] both = new byte[2 * HASH_LENGTH];
        System.arraycopy(hash, 0, both, 0, HASH_LENGTH);
        Arrays.fill(hash, (byte) 0);
        root.key(RootLabel.PIN).<Void>use(bytes -> {
            System.arraycopy(bytes, 0, both, HASH_LENGTH, HASH_LENGTH);
            return null;
        });
        try (SecretBytes secret = SecretBytes.adopt(both)) {
            return Hkdf.key(secret, Binding.of("ferrohsm pin wrapping"));
        }
    }

    private static byte[] associated(byte[] header, byte[] aad) {
        return Binding.of("ferrohsm pin").with(header).with(aad).bytes();
    }
}
