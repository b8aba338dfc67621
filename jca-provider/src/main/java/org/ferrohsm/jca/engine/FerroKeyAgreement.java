// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Arrays;
import java.util.function.Supplier;
import javax.crypto.KeyAgreementSpi;
import javax.crypto.SecretKey;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.SecretKeySpec;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckd;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.parameter.EcdhParameters;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.ferrohsm.jca.key.DhOpaqueKey;
import org.ferrohsm.jca.key.EcOpaqueKey;
import org.ferrohsm.jca.key.KeyKind;
import org.ferrohsm.jca.key.KeyMaker;
import org.ferrohsm.jca.key.KeyReader;
import org.ferrohsm.jca.key.ObjectReference;
import org.ferrohsm.jca.key.OctetCurve;
import org.ferrohsm.jca.key.OpaquePrivateKey;
import org.ferrohsm.jca.key.PublicKeys;
import org.ferrohsm.jca.spec.KeyUsage;
import org.ferrohsm.jca.token.Faults;
import org.ferrohsm.jca.token.Token;
import org.jspecify.annotations.Nullable;

/** Diffie-Hellman on all the token's curves and over finite fields, by private keys of the token. */
public final class FerroKeyAgreement extends KeyAgreementSpi {
    private static final byte[] NO_SHARED_DATA = new byte[0];

    /** In bytes; of a longer secret it takes the last ones (PKCS#11 3.2 section 6.3, CKM_ECDH1_DERIVE). */
    private static final int AES_KEY = 32;

    private final KeyKind kind;
    private final @Nullable OctetCurve fixed;
    private @Nullable OpaquePrivateKey key;
    private byte @Nullable [] theirValue;

    private FerroKeyAgreement(KeyKind kind, @Nullable OctetCurve fixed) {
        this.kind = kind;
        this.fixed = fixed;
    }

    /** On curves over prime fields. */
    public static FerroKeyAgreement ecdh() {
        return new FerroKeyAgreement(KeyKind.EC, null);
    }

    /** On the curves of RFC 7748; {@code fixed} is the one that the algorithm's name says, or null. */
    public static FerroKeyAgreement xdh(@Nullable OctetCurve fixed) {
        return new FerroKeyAgreement(KeyKind.MONTGOMERY, fixed);
    }

    /** Modulo a prime (PKCS #3). */
    public static FerroKeyAgreement dh() {
        return new FerroKeyAgreement(KeyKind.DH, null);
    }

    @Override
    protected void engineInit(Key given, SecureRandom random) throws InvalidKeyException {
        if (!(given instanceof OpaquePrivateKey mine) || mine.keyType() != kind.keyType()) {
            throw new InvalidKeyException(
                    "not a FerroHSM " + kind.algorithm() + " key; import it, or use another provider");
        }
        if (fixed != null && OctetCurve.of(mine).filter(fixed::equals).isEmpty()) {
            throw new InvalidKeyException("the key is not on the curve " + fixed);
        }
        mine.require(KeyUsage.DERIVE);
        key = mine;
        theirValue = null;
    }

    @Override
    protected void engineInit(Key given, @Nullable AlgorithmParameterSpec parameters, SecureRandom random)
            throws InvalidKeyException, InvalidAlgorithmParameterException {
        if (parameters != null) {
            throw new InvalidAlgorithmParameterException("this key agreement takes no parameters");
        }
        engineInit(given, random);
    }

    @Override
    protected @Nullable Key engineDoPhase(Key given, boolean lastPhase) throws InvalidKeyException {
        OpaquePrivateKey mine = initialised();
        if (!lastPhase) {
            throw new IllegalStateException("only two parties are supported, so lastPhase must be true");
        }
        if (!(given instanceof PublicKey theirs)) {
            throw new InvalidKeyException("the other party's key must be a public key");
        }
        theirValue = PublicKeys.valueInTheGroupOf(mine, theirs);
        return null;
    }

    /** The shared secret in clear, as the method promises: it leaves the token. */
    @Override
    protected byte[] engineGenerateSecret() {
        return take(call(), ClearSecret.template());
    }

    /** The first {@code length} bytes that the function CKD_* derives from the shared secret. */
    byte[] deriveBytes(long kdf, byte[] sharedInfo, int length) {
        return take(ecdhCall(kdf, sharedInfo), ClearSecret.template().put(Cka.CKA_VALUE_LEN, length));
    }

    private byte[] take(MechanismCall call, Template.Builder template) {
        OpaquePrivateKey mine = initialised();
        Token token = mine.reference().token();
        byte[] secret = Faults.plain(() -> token.call(session -> {
            long derived = derive(mine.reference(), session, call, template.build());
            return ClearSecret.take(session, derived);
        }));
        theirValue = null;
        return secret;
    }

    @Override
    protected int engineGenerateSecret(byte[] output, int offset) throws ShortBufferException {
        return copySecret(this::engineGenerateSecret, output, offset);
    }

    int copySecret(Supplier<byte[]> generate, byte[] output, int offset) throws ShortBufferException {
        int length = width();
        if (output.length - offset < length) {
            throw new ShortBufferException("the secret has " + length + " bytes");
        }
        byte[] secret = generate.get();
        System.arraycopy(secret, 0, output, offset, secret.length);
        Arrays.fill(secret, (byte) 0);
        return secret.length;
    }

    /** The shared secret as an opaque session key of {@code algorithm}. */
    @Override
    protected SecretKey engineGenerateSecret(String algorithm) throws NoSuchAlgorithmException, InvalidKeyException {
        if (algorithm.equals(ClearSecret.TLS_ALGORITHM)) {
            return premaster();
        }
        OpaquePrivateKey mine = initialised();
        Token token = mine.reference().token();
        KeyKind secretKind = KeyKind.ofSecret(algorithm);
        MechanismCall call = call();
        try {
            SecretKey derived = token.call(session -> {
                Template.Builder size = Template.builder();
                if (secretKind == KeyKind.AES) {
                    size.put(Cka.CKA_VALUE_LEN, AES_KEY);
                }
                Template template = new KeyMaker(token, KeyMaker.sessionKey())
                        .received(session, Cko.CKO_SECRET_KEY, secretKind, size);
                return (SecretKey) KeyReader.read(token, session, derive(mine.reference(), session, call, template));
            });
            theirValue = null;
            return derived;
        } catch (HsmException e) {
            throw Faults.as(InvalidKeyException.class, InvalidKeyException::new, e);
        }
    }

    /** TLS strips leading zeros from the secrets of finite fields (RFC 5246 section 8.1.2), not from those of curves. */
    private SecretKey premaster() {
        byte[] secret = engineGenerateSecret();
        int zeros = 0;
        while (kind == KeyKind.DH && zeros < secret.length - 1 && secret[zeros] == 0) {
            zeros++;
        }
        SecretKey premaster = new SecretKeySpec(secret, zeros, secret.length - zeros, ClearSecret.TLS_ALGORITHM);
        Arrays.fill(secret, (byte) 0);
        return premaster;
    }

    /** The length of the shared secret in bytes. */
    int width() {
        OpaquePrivateKey mine = initialised();
        if (mine instanceof DhOpaqueKey dh) {
            return (dh.getParams().getP().bitLength() + 7) / 8;
        }
        return mine instanceof EcOpaqueKey ec
                ? ec.curve().width()
                : OctetCurve.of(mine).map(OctetCurve::width).orElseThrow();
    }

    private byte[] theirs() {
        byte[] theirs = theirValue;
        if (theirs == null) {
            throw new IllegalStateException("call doPhase with the other party's key first");
        }
        return theirs;
    }

    private MechanismCall call() {
        return kind == KeyKind.DH
                ? new MechanismCall(Ckm.CKM_DH_PKCS_DERIVE, new RawParameters(theirs()))
                : ecdhCall(Ckd.CKD_NULL, NO_SHARED_DATA);
    }

    private MechanismCall ecdhCall(long kdf, byte[] sharedInfo) {
        return new MechanismCall(Ckm.CKM_ECDH1_DERIVE, new EcdhParameters(kdf, sharedInfo, theirs()));
    }

    private static long derive(ObjectReference base, Session session, MechanismCall call, Template template) {
        return base.with(session, handle -> session.derive(call, handle, template));
    }

    private OpaquePrivateKey initialised() {
        if (key == null) {
            throw new IllegalStateException("the agreement is not initialised");
        }
        return key;
    }
}
