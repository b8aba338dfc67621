// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.security.InvalidKeyException;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.util.Arrays;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactorySpi;
import javax.crypto.spec.PBEKeySpec;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Ckz;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.parameter.Pbkd2Parameters;
import org.ferrohsm.jca.key.KeyKind;
import org.ferrohsm.jca.key.KeyMaker;
import org.ferrohsm.jca.key.KeyReader;
import org.ferrohsm.jca.key.OpaqueSecretKey;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.ferrohsm.jca.token.Faults;
import org.ferrohsm.jca.token.Pins;
import org.ferrohsm.jca.token.Token;
import org.ferrohsm.jca.token.TokenSource;

/**
 * PBKDF2 (RFC 8018 section 5.2): makes keys of the token from passwords. It takes a {@link FerroKeySpec} around the
 * {@code PBEKeySpec} alone, so that callers who go on with the bytes of the key get one of the platform's, wherever the
 * provider stands.
 */
public final class PasswordKeyFactory extends SecretKeyFactorySpi {
    private static final byte[] NOTHING = new byte[0];

    private final long function;
    private final TokenSource source;

    /** {@code function}: CKP_PKCS5_PBKD2_*. */
    public PasswordKeyFactory(long function, TokenSource source) {
        this.function = function;
        this.source = source;
    }

    @Override
    protected SecretKey engineGenerateSecret(KeySpec given) throws InvalidKeySpecException {
        ForeignSpecs.refuse(given, InvalidKeySpecException::new);
        if (!(given instanceof FerroKeySpec keeping)
                || !(keeping.key().orElse(null) instanceof PBEKeySpec spec)
                || spec.getSalt() == null
                || spec.getKeyLength() <= 0
                || spec.getKeyLength() % 8 != 0) {
            throw new InvalidKeySpecException(
                    "pass a FerroKeySpec that contains a PBEKeySpec with salt, iterations and length");
        }
        KeyKind kind = KeyKind.ofSecret(keeping.algorithm().orElse(KeyKind.GENERIC.algorithm()));
        byte[] password = Pins.utf8(spec.getPassword());
        MechanismCall call = new MechanismCall(
                Ckm.CKM_PKCS5_PBKD2,
                new Pbkd2Parameters(
                        Ckz.CKZ_SALT_SPECIFIED, spec.getSalt(), spec.getIterationCount(), function, NOTHING, password));
        Template.Builder size = Template.builder().put(Cka.CKA_VALUE_LEN, spec.getKeyLength() / 8);
        try {
            Token token = source.token();
            return token.call(session -> {
                Template template = new KeyMaker(token, keeping).received(session, Cko.CKO_SECRET_KEY, kind, size);
                return (SecretKey) KeyReader.read(token, session, session.generate(call, template));
            });
        } catch (HsmException e) {
            throw Faults.as(InvalidKeySpecException.class, InvalidKeySpecException::new, e);
        } finally {
            Arrays.fill(password, (byte) 0);
        }
    }

    @Override
    protected KeySpec engineGetKeySpec(SecretKey key, Class<?> wanted) throws InvalidKeySpecException {
        throw new InvalidKeySpecException("the key cannot be exported from its token");
    }

    @Override
    protected SecretKey engineTranslateKey(SecretKey key) throws InvalidKeyException {
        if (key instanceof OpaqueSecretKey) {
            return key;
        }
        throw new InvalidKeyException("not a FerroHSM key; import it with the SecretKeyFactory of its algorithm");
    }
}
