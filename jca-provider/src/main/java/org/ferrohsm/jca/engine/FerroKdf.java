// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.io.ByteArrayOutputStream;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.spec.AlgorithmParameterSpec;
import java.util.List;
import javax.crypto.KDFParameters;
import javax.crypto.KDFSpi;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.mechanism.parameter.HkdfParameters;
import org.ferrohsm.jca.key.KeyKind;
import org.ferrohsm.jca.key.KeyMaker;
import org.ferrohsm.jca.key.KeyReader;
import org.ferrohsm.jca.key.OpaqueSecretKey;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.ferrohsm.jca.spec.KeyUsage;
import org.ferrohsm.jca.token.Faults;
import org.ferrohsm.jca.token.Token;
import org.jspecify.annotations.Nullable;

/** HKDF as the platform's service, on platforms that have it: nothing but its row in the table refers to this class. */
public final class FerroKdf extends KDFSpi {
    private static final byte[] NOTHING = new byte[0];
    private static final FerroKeySpec TO_EXPAND_FROM =
            FerroKeySpec.builder().session().usages(KeyUsage.DERIVE).build();

    private final HashAlgorithm hash;

    /**
     * The service has no parameters of its own.
     *
     * @throws InvalidAlgorithmParameterException never, but the platform's class declares it
     */
    public FerroKdf(HashAlgorithm hash) throws InvalidAlgorithmParameterException {
        super(null);
        this.hash = hash;
    }

    @Override
    protected @Nullable KDFParameters engineGetParameters() {
        return null;
    }

    /** An opaque session key. What is extracted alone is a key that derives, whatever its name. */
    @Override
    protected SecretKey engineDeriveKey(String algorithm, AlgorithmParameterSpec given)
            throws InvalidAlgorithmParameterException {
        Derivation derivation = derivation(given);
        FerroKeySpec keeping = derivation.isExpanding() ? KeyMaker.sessionKey() : TO_EXPAND_FROM;
        KeyKind kind = derivation.isExpanding() ? KeyKind.ofSecret(algorithm) : KeyKind.GENERIC;
        Token token = derivation.token();
        return run(() -> token.call(session -> {
            Template.Builder size = Template.builder().put(Cka.CKA_VALUE_LEN, derivation.length());
            Template template = new KeyMaker(token, keeping).received(session, Cko.CKO_SECRET_KEY, kind, size);
            return (SecretKey) KeyReader.read(token, session, derivation.derive(session, template));
        }));
    }

    /** The derived bytes in clear, as the method promises: they leave the token. */
    @Override
    protected byte[] engineDeriveData(AlgorithmParameterSpec given) throws InvalidAlgorithmParameterException {
        Derivation derivation = derivation(given);
        Template template = ClearSecret.template()
                .put(Cka.CKA_VALUE_LEN, derivation.length())
                .build();
        return run(() ->
                derivation.token().call(session -> ClearSecret.take(session, derivation.derive(session, template))));
    }

    private static <T> T run(Faults.CoreCall<T> call) throws InvalidAlgorithmParameterException {
        try {
            return Faults.keyed(call);
        } catch (InvalidKeyException e) {
            throw new InvalidAlgorithmParameterException(e.getMessage(), e);
        }
    }

    private Derivation derivation(@Nullable AlgorithmParameterSpec given) throws InvalidAlgorithmParameterException {
        if (given instanceof HKDFParameterSpec.Extract spec) {
            return new Derivation(
                    base(only(spec.ikms())), call(true, false, salt(spec.salts()), NOTHING), hash.length());
        }
        if (given instanceof HKDFParameterSpec.Expand spec) {
            return new Derivation(base(spec.prk()), call(false, true, NOTHING, spec.info()), spec.length());
        }
        if (given instanceof HKDFParameterSpec.ExtractThenExpand spec) {
            return new Derivation(
                    base(only(spec.ikms())), call(true, true, salt(spec.salts()), spec.info()), spec.length());
        }
        throw new InvalidAlgorithmParameterException("HKDF takes an HKDFParameterSpec");
    }

    private MechanismCall call(boolean extract, boolean expand, byte[] salt, byte @Nullable [] info) {
        return new MechanismCall(
                Ckm.CKM_HKDF_DERIVE,
                new HkdfParameters(
                        extract,
                        expand,
                        hash.mechanisms().digest(),
                        salt.length == 0 ? Ckf.CKF_HKDF_SALT_NULL : Ckf.CKF_HKDF_SALT_DATA,
                        salt,
                        0,
                        null,
                        info == null ? NOTHING : info));
    }

    private static OpaqueSecretKey base(SecretKey key) throws InvalidAlgorithmParameterException {
        if (!(key instanceof OpaqueSecretKey base)) {
            throw new InvalidAlgorithmParameterException("not a FerroHSM key; import it, or use another provider");
        }
        try {
            base.require(KeyUsage.DERIVE);
        } catch (InvalidKeyException e) {
            throw new InvalidAlgorithmParameterException(e.getMessage(), e);
        }
        return base;
    }

    private static SecretKey only(List<SecretKey> keys) throws InvalidAlgorithmParameterException {
        if (keys.size() != 1) {
            throw new InvalidAlgorithmParameterException("the token derives from one key, not from " + keys.size());
        }
        return keys.get(0);
    }

    private static byte[] salt(List<SecretKey> parts) throws InvalidAlgorithmParameterException {
        ByteArrayOutputStream salt = new ByteArrayOutputStream();
        for (SecretKey part : parts) {
            byte[] bytes = part.getEncoded();
            if (bytes == null) {
                throw new InvalidAlgorithmParameterException("the salt must be a key whose bytes can be read");
            }
            salt.writeBytes(bytes);
        }
        return salt.toByteArray();
    }

    /** One derivation from a key of the token, and how many bytes it is to give. */
    private record Derivation(OpaqueSecretKey base, MechanismCall call, int length) {
        Token token() {
            return base.reference().token();
        }

        boolean isExpanding() {
            return call.parameters() instanceof HkdfParameters hkdf && hkdf.expand();
        }

        long derive(Session session, Template template) {
            return base.reference().with(session, handle -> session.derive(call, handle, template));
        }
    }
}
