// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.RSAKeyGenParameterSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.CipherStream;
import org.ferrohsm.crypto.mechanism.Gives;
import org.ferrohsm.crypto.mechanism.Hash;
import org.ferrohsm.crypto.mechanism.HashedSigner;
import org.ferrohsm.crypto.mechanism.HashedVerifier;
import org.ferrohsm.crypto.mechanism.KeyCodec;
import org.ferrohsm.crypto.mechanism.KeyWrapper;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismFamily;
import org.ferrohsm.crypto.mechanism.NewKeyPair;
import org.ferrohsm.crypto.mechanism.Signer;
import org.ferrohsm.crypto.mechanism.Verifier;
import org.ferrohsm.crypto.mechanism.WholeCipher;
import org.ferrohsm.crypto.mechanism.WholeSigner;
import org.ferrohsm.crypto.mechanism.WholeVerifier;
import org.ferrohsm.crypto.object.HsmObject;

/** RSA keys, and PKCS#1 v1.5 signatures and encryption with them (PKCS#11 3.2 section 6.1, RFC 8017). */
final class RsaFamily implements MechanismFamily {
    /** 00 01 or 02, at least eight bytes of padding, 00. */
    private static final int OVERHEAD = 11;

    /** AWS-LC rounds other sizes, so the engines that know RSA by its number as well make those. */
    private static final int SIZE_STEP = 128;

    /** Below this, the primes have no room for the auxiliary primes, and the search would never end. */
    private static final int STRONG_PRIMES_BITS = 1024;

    private static final String ANY_SIZE = "1.2.840.113549.1.1.1";

    /** RFC 8017 section 9.2, note 1. MD5 is no {@link Hash}, so that no parameter can name it. */
    private static final byte[] MD5_PREFIX = HexFormat.of().parseHex("3020300c06082a864886f70d020505000410");

    private static final List<Row> ROWS = List.of(
            new Row(Ckm.CKM_SHA1_RSA_PKCS, Hash.SHA1),
            new Row(Ckm.CKM_SHA224_RSA_PKCS, Hash.SHA224),
            new Row(Ckm.CKM_SHA256_RSA_PKCS, Hash.SHA256),
            new Row(Ckm.CKM_SHA384_RSA_PKCS, Hash.SHA384),
            new Row(Ckm.CKM_SHA512_RSA_PKCS, Hash.SHA512),
            new Row(Ckm.CKM_SHA3_224_RSA_PKCS, Hash.SHA3_224),
            new Row(Ckm.CKM_SHA3_256_RSA_PKCS, Hash.SHA3_256),
            new Row(Ckm.CKM_SHA3_384_RSA_PKCS, Hash.SHA3_384),
            new Row(Ckm.CKM_SHA3_512_RSA_PKCS, Hash.SHA3_512));

    private record Row(long type, Hash hash) {}

    private final Engines engines;

    RsaFamily(Engines engines) {
        this.engines = engines;
    }

    @Override
    public List<Mechanism> mechanisms() {
        List<Mechanism> rows = new ArrayList<>();
        rows.add(
                row(Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN).makesKeyPairs(this::generate).build());
        rows.add(row(Ckm.CKM_RSA_X9_31_KEY_PAIR_GEN)
                .keySizes(STRONG_PRIMES_BITS, RsaKeyCodec.MAX_BITS)
                .makesKeyPairs(this::generateOfStrongPrimes)
                .build());
        rows.add(row(Ckm.CKM_RSA_PKCS)
                .signs((key, parameters) -> signer(key, parameters, new byte[0]))
                .verifies((key, parameters) -> verifier(key, parameters, new byte[0]))
                .encrypts(this::encryptor)
                .decrypts(this::decryptor)
                .recovers(this::signRecoverer, this::verifyRecoverer)
                .wraps(new Wrapper())
                .build());
        for (Row hashed : ROWS) {
            byte[] prefix = hashed.hash.digestInfoPrefix();
            rows.add(row(hashed.type)
                    .signs((key, parameters) ->
                            new HashedSigner(new EngineDigester(engines, hashed.hash), signer(key, parameters, prefix)))
                    .verifies((key, parameters) -> new HashedVerifier(
                            new EngineDigester(engines, hashed.hash), verifier(key, parameters, prefix)))
                    .build());
        }
        rows.add(row(Ckm.CKM_MD5_RSA_PKCS)
                .legacy()
                .signs((key, parameters) -> new HashedSigner(md5(), signer(key, parameters, MD5_PREFIX)))
                .verifies((key, parameters) -> new HashedVerifier(md5(), verifier(key, parameters, MD5_PREFIX)))
                .build());
        return rows;
    }

    private EngineDigester md5() {
        return new EngineDigester(engines, DigestAlgorithm.MD5.digestName(), DigestAlgorithm.MD5.length());
    }

    @Override
    public List<KeyCodec> codecs() {
        return List.of(new RsaKeyCodec());
    }

    /** The hash that a mechanism of this family has in its name. */
    static Optional<Hash> hashOf(long type) {
        return ROWS.stream().filter(row -> row.type == type).map(Row::hash).findFirst();
    }

    private static Mechanism.Builder row(long type) {
        return Mechanism.row(type, Ckk.CKK_RSA)
                .keySizes(RsaKeyCodec.MIN_BITS, RsaKeyCodec.MAX_BITS)
                .gives(Gives.ITSELF);
    }

    private NewKeyPair generate(Template publicTemplate, Template privateTemplate, MechanismParameters parameters) {
        Checks.noParameters(parameters);
        int bits = modulusBits(publicTemplate);
        BigInteger exponent = publicExponent(publicTemplate);
        KeyPair pair = EngineCall.orFault(Fault.FUNCTION_FAILED, "key pair generation failed", () -> {
            KeyPairGenerator generator =
                    RsaKeys.enginesFor(exponent, engines).keyPairGenerator(bits % SIZE_STEP == 0 ? "RSA" : ANY_SIZE);
            generator.initialize(new RSAKeyGenParameterSpec(bits, exponent), engines.random());
            return generator.generateKeyPair();
        });
        RSAPrivateCrtKey key = (RSAPrivateCrtKey) pair.getPrivate();
        return new NewKeyPair(
                RsaKeyCodec.publicKey(key.getModulus(), key.getPublicExponent()),
                RsaKeyCodec.privateKey(new RsaNumbers(
                        key.getModulus(),
                        key.getPublicExponent(),
                        key.getPrivateExponent(),
                        key.getPrimeP(),
                        key.getPrimeQ(),
                        key.getPrimeExponentP(),
                        key.getPrimeExponentQ(),
                        key.getCrtCoefficient())));
    }

    private NewKeyPair generateOfStrongPrimes(
            Template publicTemplate, Template privateTemplate, MechanismParameters parameters) {
        Checks.noParameters(parameters);
        int bits = modulusBits(publicTemplate);
        BigInteger exponent = publicExponent(publicTemplate);
        if (bits < STRONG_PRIMES_BITS) {
            throw Fault.KEY_SIZE_RANGE.because("a key of ANSI X9.31 has at least " + STRONG_PRIMES_BITS + " bits");
        }
        if (exponent.compareTo(RsaKeyCodec.F4) < 0) {
            throw Fault.ATTRIBUTE_VALUE_INVALID.because("a key of ANSI X9.31 has a public exponent of at least 65537");
        }
        RsaNumbers key = new StrongPrimes(engines.random()).key(bits, exponent);
        return new NewKeyPair(RsaKeyCodec.publicKey(key.modulus(), key.publicExponent()), RsaKeyCodec.privateKey(key));
    }

    private static int modulusBits(Template publicTemplate) {
        long bits = Checks.number(publicTemplate, Cka.CKA_MODULUS_BITS);
        // Bouncy Castle never ends over an odd size.
        if (bits < RsaKeyCodec.MIN_BITS || bits > RsaKeyCodec.MAX_BITS || bits % 2 != 0) {
            throw Fault.KEY_SIZE_RANGE.because("unsupported RSA modulus size: " + bits + " bits");
        }
        return (int) bits;
    }

    private static BigInteger publicExponent(Template publicTemplate) {
        AttributeValue given = publicTemplate.get(Cka.CKA_PUBLIC_EXPONENT);
        return given == null || given.length() == 0
                ? RsaKeyCodec.F4
                : RsaKeyCodec.checkExponent(BigIntegers.of(given.asBytes()), Fault.ATTRIBUTE_VALUE_INVALID);
    }

    private Signer signer(HsmObject key, MechanismParameters parameters, byte[] prefix) {
        Checks.noParameters(parameters);
        RsaKeys.Private prepared = RsaKeys.privateKey(key, engines);
        int width = prepared.bytes();
        return new WholeSigner(
                width - OVERHEAD - prefix.length,
                width,
                data -> prepared.permute(signatureBlock(width, prefix, data), Fault.FUNCTION_FAILED));
    }

    private Verifier verifier(HsmObject key, MechanismParameters parameters, byte[] prefix) {
        Checks.noParameters(parameters);
        RsaKeys.Public prepared = RsaKeys.publicKey(key, engines);
        int width = prepared.bytes();
        return new WholeVerifier(width - OVERHEAD - prefix.length, (data, signature) -> {
            if (signature.length != width) {
                throw Fault.SIGNATURE_LEN_RANGE.because(
                        "invalid signature length for this key: " + signature.length + " bytes");
            }
            byte[] block = prepared.permute(signature, Fault.SIGNATURE_INVALID);
            if (!MessageDigest.isEqual(block, signatureBlock(width, prefix, data))) {
                throw Fault.SIGNATURE_INVALID.because("the signature does not match");
            }
        });
    }

    private CipherStream signRecoverer(HsmObject key, MechanismParameters parameters) {
        Checks.noParameters(parameters);
        RsaKeys.Private prepared = RsaKeys.privateKey(key, engines);
        int width = prepared.bytes();
        return new WholeCipher(
                width - OVERHEAD,
                Fault.DATA_LEN_RANGE,
                width,
                true,
                data -> prepared.permute(signatureBlock(width, new byte[0], data), Fault.FUNCTION_FAILED));
    }

    private CipherStream verifyRecoverer(HsmObject key, MechanismParameters parameters) {
        Checks.noParameters(parameters);
        RsaKeys.Public prepared = RsaKeys.publicKey(key, engines);
        int width = prepared.bytes();
        return new WholeCipher(width, Fault.SIGNATURE_LEN_RANGE, width - OVERHEAD, false, signature -> {
            if (signature.length != width) {
                throw Fault.SIGNATURE_LEN_RANGE.because(
                        "invalid signature length for this key: " + signature.length + " bytes");
            }
            return signedData(prepared.permute(signature, Fault.SIGNATURE_INVALID));
        });
    }

    /** The data in a block that {@link #signatureBlock} would make of them. */
    private static byte[] signedData(byte[] block) {
        int dataAt = 2;
        while (dataAt < block.length && block[dataAt] == (byte) 0xff) {
            dataAt++;
        }
        dataAt++;
        byte[] data = Arrays.copyOfRange(block, Math.min(dataAt, block.length), block.length);
        if (dataAt < OVERHEAD || !Arrays.equals(block, signatureBlock(block.length, new byte[0], data))) {
            throw Fault.SIGNATURE_INVALID.because("the signature does not have PKCS#1 padding");
        }
        return data;
    }

    /** EMSA-PKCS1-v1_5 (RFC 8017 section 9.2); verification builds it too and compares it whole. */
    static byte[] signatureBlock(int width, byte[] prefix, byte[] data) {
        byte[] block = new byte[width];
        int dataAt = width - data.length;
        int prefixAt = dataAt - prefix.length;
        block[1] = 1;
        Arrays.fill(block, 2, prefixAt - 1, (byte) 0xff);
        System.arraycopy(prefix, 0, block, prefixAt, prefix.length);
        System.arraycopy(data, 0, block, dataAt, data.length);
        return block;
    }

    private CipherStream encryptor(HsmObject key, MechanismParameters parameters) {
        Checks.noParameters(parameters);
        RsaKeys.Public prepared = RsaKeys.publicKey(key, engines);
        int width = prepared.bytes();
        return new WholeCipher(width - OVERHEAD, Fault.DATA_LEN_RANGE, width, true, data -> encrypted(prepared, data));
    }

    private byte[] encrypted(RsaKeys.Public prepared, byte[] data) {
        byte[] block = encryptionBlock(prepared.bytes(), data);
        try {
            return prepared.permute(block, Fault.FUNCTION_FAILED);
        } finally {
            Arrays.fill(block, (byte) 0);
        }
    }

    /** EME-PKCS1-v1_5 (RFC 8017 section 7.2.1). */
    private byte[] encryptionBlock(int width, byte[] data) {
        byte[] block = new byte[width];
        byte[] padding = new byte[width - data.length - 3];
        engines.random().nextBytes(padding);
        for (int i = 0; i < padding.length; i++) {
            while (padding[i] == 0) {
                byte[] another = new byte[1];
                engines.random().nextBytes(another);
                padding[i] = another[0];
            }
        }
        block[1] = 2;
        System.arraycopy(padding, 0, block, 2, padding.length);
        System.arraycopy(data, 0, block, width - data.length, data.length);
        return block;
    }

    private CipherStream decryptor(HsmObject key, MechanismParameters parameters) {
        Checks.noParameters(parameters);
        RsaKeys.Private prepared = RsaKeys.privateKey(key, engines);
        int width = prepared.bytes();
        return new WholeCipher(width, Fault.ENCRYPTED_DATA_LEN_RANGE, width - OVERHEAD, false, ciphertext -> {
            if (ciphertext.length != width) {
                throw Fault.ENCRYPTED_DATA_LEN_RANGE.because(
                        "invalid ciphertext length for this key: " + ciphertext.length + " bytes");
            }
            return decrypted(key, prepared, ciphertext, ImplicitRejection.ANY_LENGTH);
        });
    }

    private byte[] decrypted(HsmObject key, RsaKeys.Private prepared, byte[] ciphertext, int length) {
        byte[] block = prepared.permute(ciphertext, Fault.ENCRYPTED_DATA_INVALID);
        try {
            return new ImplicitRejection(key.secret(Cka.CKA_PRIVATE_EXPONENT), engines)
                    .message(block, ciphertext, length);
        } finally {
            Arrays.fill(block, (byte) 0);
        }
    }

    /** For tokens that the policy lets wrap by it: whoever may try wrapped keys learns what its length shows. */
    private final class Wrapper implements KeyWrapper {
        @Override
        public byte[] wrap(HsmObject wrappingKey, SecretBytes serialised, MechanismParameters parameters) {
            Checks.noParameters(parameters);
            RsaKeys.Public prepared = RsaKeys.publicKey(wrappingKey, engines);
            if (serialised.length() > prepared.bytes() - OVERHEAD) {
                throw Fault.KEY_SIZE_RANGE.because(
                        "a key of " + serialised.length() + " bytes is too long for this wrapping key");
            }
            return serialised.use(bytes -> encrypted(prepared, bytes));
        }

        @Override
        public SecretBytes unwrap(HsmObject unwrappingKey, byte[] wrapped, MechanismParameters parameters) {
            return unwrap(unwrappingKey, wrapped, parameters, ImplicitRejection.ANY_LENGTH);
        }

        @Override
        public SecretBytes unwrap(HsmObject unwrappingKey, byte[] wrapped, MechanismParameters parameters, int length) {
            Checks.noParameters(parameters);
            RsaKeys.Private prepared = RsaKeys.privateKey(unwrappingKey, engines);
            if (wrapped.length != prepared.bytes() || length > prepared.bytes() - OVERHEAD) {
                throw Fault.WRAPPED_KEY_LEN_RANGE.because(
                        "invalid length for a wrapped key: " + wrapped.length + " bytes");
            }
            return SecretBytes.adopt(decrypted(unwrappingKey, prepared, wrapped, length));
        }
    }
}
