// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyOperations.Transition;

/** What a client wants done with a key. The names of these records are part of the daemon's protocol. */
public sealed interface KeyAction {
    /** The right that it needs. */
    Right right();

    /** Whether it changes the key, instead of using it. */
    default boolean isChange() {
        return switch (right()) {
            case DESTROY, EDIT, ROTATE, SUSPEND -> true;
            default -> false;
        };
    }

    /**
     * How a signature is made.
     *
     * @param algorithms names from JWS, of which the key's type picks one; none for the key's default
     * @param prehashed whether the data is a digest
     * @param der whether an ECDSA signature is DER; otherwise it is r and s
     * @param hash a digest's standard name, {@link #MU} or {@link #NO_HASH}. Unless it is empty, it takes the place of the algorithm's own, and
     *     ECDSA takes a digest of any length
     * @param salt the bytes of a PSS salt, or {@link #AUTO_SALT}; the default is the length of the hash
     */
    record Scheme(List<String> algorithms, boolean prehashed, boolean der, String hash, Optional<Long> salt) {
        /** The data is signed as it is, with PKCS#1 v1.5 padding. */
        public static final String NO_HASH = CallOptions.NO_HASH;

        /** The data is the external mu of ML-DSA. */
        public static final String MU = "mu";

        /** The longest salt when signing, and any when verifying. */
        public static final long AUTO_SALT = -1;

        /** {@code algorithms} has spaces between its names. */
        public static Scheme of(String algorithms, boolean prehashed, boolean der) {
            return new Scheme(
                    algorithms.isEmpty() ? List.of() : List.of(algorithms.split(" ", -1)),
                    prehashed,
                    der,
                    "",
                    Optional.empty());
        }

        public Scheme with(String otherHash, Optional<Long> otherSalt) {
            return new Scheme(algorithms, prehashed, der, otherHash, otherSalt);
        }
    }

    record Sign(byte[] data, Scheme scheme) implements KeyAction {
        @Override
        public Right right() {
            return Right.SIGN;
        }
    }

    /**
     * Signs files with one approval, all of them or none.
     *
     * @param hash sha256, sha384 or sha512; for ML-DSA also {@link Scheme#MU}
     */
    record SignFiles(SignatureFormat format, String hash, boolean pss, List<FileInput> files) implements KeyAction {
        /** The algorithm of its result, whose data is that of {@link #pack}. */
        public static final String RESULT = "files";

        @Override
        public Right right() {
            return Right.SIGN;
        }

        /** Whether each file stands for itself by its external mu. */
        public boolean byMu() {
            return hash.equals(Scheme.MU);
        }

        /** Each item after its length in four bytes. */
        public static byte[] pack(List<byte[]> items) {
            ByteBuffer all = ByteBuffer.allocate(
                    items.stream().mapToInt(each -> Integer.BYTES + each.length).sum());
            items.forEach(each -> all.putInt(each.length).put(each));
            return all.array();
        }

        /** Reads what {@link #pack} has written. */
        public static List<byte[]> unpack(byte[] packed) {
            List<byte[]> items = new ArrayList<>();
            for (ByteBuffer all = ByteBuffer.wrap(packed); all.hasRemaining(); ) {
                byte[] item = new byte[all.getInt()];
                all.get(item);
                items.add(item);
            }
            return items;
        }
    }

    /**
     * Gives a version its OpenPGP certificate: {@code imported} or, if that is empty, a new one for {@code userId}.
     *
     * @param replace whether it may take the place of another
     */
    record CertifyOpenPgp(String userId, byte[] imported, boolean replace) implements KeyAction {
        /** The algorithm of its result, whose data is the certificate in ASCII armor. */
        public static final String RESULT = "openpgp-certificate";

        @Override
        public Right right() {
            return Right.SIGN;
        }
    }

    record Verify(byte[] data, byte[] signature, Scheme scheme) implements KeyAction {
        @Override
        public Right right() {
            return Right.VERIFY;
        }
    }

    /** With {@code pkcs1}, RSA has PKCS#1 v1.5 padding instead of OAEP. */
    record Encrypt(byte[] plaintext, byte[] associatedData, boolean pkcs1) implements KeyAction {
        @Override
        public Right right() {
            return Right.ENCRYPT;
        }
    }

    record Decrypt(byte[] ciphertext, byte[] associatedData, boolean pkcs1) implements KeyAction {
        @Override
        public Right right() {
            return Right.DECRYPT;
        }
    }

    /** Decrypts, and encrypts with {@code newVersion}, where 0 is the newest. {@code pkcs1} is about the new ciphertext. */
    record Rewrap(byte[] ciphertext, byte[] associatedData, long newVersion, boolean pkcs1) implements KeyAction {
        @Override
        public Right right() {
            return Right.REWRAP;
        }
    }

    /** Wraps the key with this {@code label}. Without an {@code algorithm}, the wrapping key's type decides. */
    record Wrap(String label, String algorithm) implements KeyAction {
        @Override
        public Right right() {
            return Right.WRAP;
        }
    }

    /** Creates a key with this {@code label}. Its {@code type} is a {@link KeySpec} or only a {@linkplain KeyType#family family}. */
    record Unwrap(byte[] wrapped, String algorithm, String label, String type, Optional<KeyUsage> usage)
            implements KeyAction {
        @Override
        public Right right() {
            return Right.UNWRAP;
        }
    }

    /** {@code publicKey} is a SubjectPublicKeyInfo. */
    record Derive(byte[] publicKey) implements KeyAction {
        @Override
        public Right right() {
            return Right.DERIVE;
        }
    }

    record Decapsulate(byte[] ciphertext) implements KeyAction {
        @Override
        public Right right() {
            return Right.DECAPSULATE;
        }
    }

    /** Adds a version with the same type, uses and tags. Vault's rotation leaves the older ones in use. */
    record Rotate(boolean retiresOlder) implements KeyAction {
        @Override
        public Right right() {
            return Right.ROTATE;
        }
    }

    record RetireBelow(long version) implements KeyAction {
        @Override
        public Right right() {
            return Right.ROTATE;
        }
    }

    /** Sets the lowest version that encrypts, the lowest that decrypts, and the seconds between rotations. */
    record Configure(Optional<Long> minEncryption, Optional<Long> minDecryption, Optional<Long> rotateAfter)
            implements KeyAction {
        @Override
        public Right right() {
            return Right.ROTATE;
        }
    }

    /** Gives the key another label, other comma-separated tags, or both. */
    record Edit(String label, Optional<String> tags) implements KeyAction {
        @Override
        public Right right() {
            return Right.EDIT;
        }
    }

    /** Changes the state of one version or, with {@code wholeKey}, of all that the transition applies to. */
    record ChangeState(Transition transition, boolean wholeKey, String reason) implements KeyAction {
        @Override
        public Right right() {
            return switch (transition) {
                case SUSPEND -> Right.SUSPEND;
                case TRASH -> Right.DESTROY;
                default -> Right.EDIT;
            };
        }
    }

    /** Destroys one version. */
    record Destroy() implements KeyAction {
        @Override
        public Right right() {
            return Right.DESTROY;
        }
    }

    record DestroyBelow(long version) implements KeyAction {
        @Override
        public Right right() {
            return Right.DESTROY;
        }
    }

    record DestroyAll() implements KeyAction {
        @Override
        public Right right() {
            return Right.DESTROY;
        }
    }
}
