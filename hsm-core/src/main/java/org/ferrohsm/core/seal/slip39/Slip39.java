// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.slip39;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.PKCS5S2ParametersGenerator;
import org.bouncycastle.crypto.params.KeyParameter;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.seal.SecretLines;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.primitive.HmacSha256;

/** Makes the shares of a random secret, and recovers the secret. */
public final class Slip39 {
    public static final int MAX_SHARES = 16;

    private static final int DIGEST_X = 254;
    private static final int SECRET_X = 255;
    private static final int DIGEST_LENGTH = 4;
    private static final int ROUNDS = 4;
    private static final int ITERATIONS = 2500;
    private static final int HALF = Share.LENGTH / 2;

    private Slip39() {}

    /** The shares of a new secret. SLIP-39 shares the secret's ciphertext, which can just as well be drawn at random. */
    public static SecretLines generate(int threshold, int count, SecureRandom random) {
        requireQuorum(threshold, count);
        Map<Integer, byte[]> points = new HashMap<>();
        for (int x = 0; x < threshold - 2; x++) {
            points.put(x, randomValue(random));
        }
        byte[] secret = randomValue(random);
        byte[] digest = randomValue(random);
        System.arraycopy(digest(digest, secret), 0, digest, 0, DIGEST_LENGTH);
        points.put(SECRET_X, secret);
        points.put(DIGEST_X, digest);
        int set = (random.nextInt(1 << 15) << 5) | Share.EXTENDABLE;
        List<SecretBytes> texts = new ArrayList<>();
        for (int x = 0; x < count; x++) {
            try (Share share = new Share(set, x, threshold, SecretBytes.adopt(interpolate(points, x)))) {
                texts.add(share.text());
            }
        }
        points.values().forEach(Slip39::wipe);
        return new SecretLines(texts);
    }

    /**
     * The master secret.
     *
     * @throws HsmException DATA_INVALID unless the shares are all different and belong together
     */
    public static SecretBytes combine(List<Share> shares) {
        requireQuorum(shares.isEmpty() ? 0 : shares.get(0).threshold(), shares.size());
        Share first = shares.get(0);
        Map<Integer, byte[]> points = new HashMap<>();
        for (Share share : shares) {
            if (share.set() == first.set() && share.threshold() == first.threshold()) {
                points.computeIfAbsent(share.index(), index -> share.value().use(byte[]::clone));
            }
        }
        byte[] secret = interpolate(points, SECRET_X);
        byte[] digest = interpolate(points, DIGEST_X);
        try {
            if (points.size() != shares.size()
                    || !MessageDigest.isEqual(Arrays.copyOf(digest, DIGEST_LENGTH), digest(digest, secret))) {
                throw Fault.DATA_INVALID.because("the shares do not belong together");
            }
            return decrypt(secret, ITERATIONS << (first.set() & 0xf));
        } finally {
            points.values().forEach(Slip39::wipe);
            wipe(secret);
            wipe(digest);
        }
    }

    private static void requireQuorum(int threshold, int count) {
        if (threshold < 2 || threshold > count || count > MAX_SHARES) {
            throw Fault.ARGUMENTS_BAD.because("cannot use " + threshold + " of " + count
                    + " shares: a seal has 2 to 16 shares, and needs at least 2 and at most all of them");
        }
    }

    /** What the value at {@link #DIGEST_X} has to start with. */
    private static byte[] digest(byte[] digestValue, byte[] secret) {
        try (SecretBytes key = SecretBytes.adopt(Arrays.copyOfRange(digestValue, DIGEST_LENGTH, Share.LENGTH))) {
            return Arrays.copyOf(HmacSha256.of(key, secret), DIGEST_LENGTH);
        }
    }

    /** A Feistel network whose round function is PBKDF2-HMAC-SHA256, with the round's number as its password. */
    private static SecretBytes decrypt(byte[] ciphertext, int iterations) {
        byte[] left = Arrays.copyOf(ciphertext, HALF);
        byte[] right = Arrays.copyOfRange(ciphertext, HALF, Share.LENGTH);
        for (int round = ROUNDS - 1; round >= 0; round--) {
            PKCS5S2ParametersGenerator pbkdf2 = new PKCS5S2ParametersGenerator(new SHA256Digest());
            pbkdf2.init(new byte[] {(byte) round}, right, iterations);
            byte[] next = ((KeyParameter) pbkdf2.generateDerivedParameters(8 * HALF)).getKey();
            for (int i = 0; i < HALF; i++) {
                next[i] ^= left[i];
            }
            wipe(left);
            left = right;
            right = next;
        }
        byte[] secret = ByteBuffer.allocate(Share.LENGTH).put(right).put(left).array();
        wipe(left);
        wipe(right);
        return SecretBytes.adopt(secret);
    }

    /** Lagrange interpolation, for each byte separately. */
    private static byte[] interpolate(Map<Integer, byte[]> points, int x) {
        byte[] result = new byte[Share.LENGTH];
        points.forEach((own, value) -> {
            int weight = 1;
            for (int other : points.keySet()) {
                if (other != own) {
                    weight = multiply(weight, multiply(x ^ other, inverse(own ^ other)));
                }
            }
            for (int i = 0; i < result.length; i++) {
                result[i] ^= (byte) multiply(weight, value[i] & 0xff);
            }
        });
        return result;
    }

    /** In the field of AES, without tables or branches that would depend on a secret. */
    private static int multiply(int a, int b) {
        int product = 0;
        for (int bit = 7; bit >= 0; bit--) {
            product = (product << 1) ^ (0x11b & -(product >> 7)) ^ (a & -((b >> bit) & 1));
        }
        return product;
    }

    /** The 254th power. */
    private static int inverse(int a) {
        int result = 1;
        int square = a;
        for (int bit = 1; bit < 8; bit++) {
            square = multiply(square, square);
            result = multiply(result, square);
        }
        return result;
    }

    private static byte[] randomValue(SecureRandom random) {
        byte[] value = new byte[Share.LENGTH];
        random.nextBytes(value);
        return value;
    }

    private static void wipe(byte[] bytes) {
        Arrays.fill(bytes, (byte) 0);
    }
}
