// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.Arrays;
import java.util.List;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.Ike1PrfParameters;
import org.ferrohsm.core.mechanism.parameter.IkeExpansionParameters;
import org.ferrohsm.core.mechanism.parameter.IkePrfParameters;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.Flow;
import org.ferrohsm.crypto.mechanism.Gives;
import org.ferrohsm.crypto.mechanism.KeyCodec;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismFamily;
import org.ferrohsm.crypto.mechanism.NewKey;
import org.ferrohsm.crypto.object.HsmObject;

/** Keys of IPsec (PKCS#11 3.2 section 6.68; RFC 2409, RFC 7296). */
final class IkeFamily implements MechanismFamily {
    private static final int MAX_BLOCKS = 255;
    private static final byte[] NOTHING = new byte[0];

    private final Engines engines;

    IkeFamily(Engines engines) {
        this.engines = engines;
    }

    @Override
    public List<Mechanism> mechanisms() {
        return List.of(
                row(Ckm.CKM_IKE_PRF_DERIVE)
                        .parameters(IkePrfParameters.class)
                        .derives((base, template, keyType, parameters) -> {
                            byte[] key = first(base, Checks.parameters(IkePrfParameters.class, parameters));
                            requireWhole(template, key);
                            return DerivedKey.cut(template, keyType, key);
                        })
                        .flow((wish, parameters) -> {
                            IkePrfParameters given = Checks.parameters(IkePrfParameters.class, parameters);
                            return Prf.flow(given.prf(), given.dataAsKey() || given.rekey());
                        })
                        .build(),
                row(Ckm.CKM_IKE1_PRF_DERIVE)
                        .parameters(Ike1PrfParameters.class)
                        .derives((base, template, keyType, parameters) -> DerivedKey.cut(
                                template, keyType, next(base, Checks.parameters(Ike1PrfParameters.class, parameters))))
                        .flow((wish, parameters) -> Prf.flow(
                                Checks.parameters(Ike1PrfParameters.class, parameters)
                                        .prf(),
                                true))
                        .build(),
                row(Ckm.CKM_IKE2_PRF_PLUS_DERIVE)
                        .parameters(IkeExpansionParameters.class)
                        .derives((base, template, keyType, parameters) -> {
                            IkeExpansionParameters given = Checks.parameters(IkeExpansionParameters.class, parameters);
                            int length = length(template, keyType, given);
                            return DerivedKey.cut(template, keyType, expanded(base, given, true, length));
                        })
                        .flow((wish, parameters) ->
                                expansion(Checks.parameters(IkeExpansionParameters.class, parameters)))
                        .build(),
                row(Ckm.CKM_IKE1_EXTENDED_DERIVE)
                        .gives(Gives.THE_KEY)
                        .parameters(IkeExpansionParameters.class)
                        .derives((base, template, keyType, parameters) -> extended(
                                base, template, keyType, Checks.parameters(IkeExpansionParameters.class, parameters)))
                        .flow((wish, parameters) -> {
                            IkeExpansionParameters given = Checks.parameters(IkeExpansionParameters.class, parameters);
                            return isPart(given, length(wish.template(), wish.keyType(), given))
                                    ? Flow.CUTS
                                    : expansion(given);
                        })
                        .build());
    }

    @Override
    public List<KeyCodec> codecs() {
        return List.of();
    }

    private static Mechanism.Builder row(long type) {
        return Mechanism.row(type, Mechanism.ANY_KEY_TYPE).gives(Gives.PSEUDO_RANDOM);
    }

    private byte[] first(HsmObject base, IkePrfParameters given) {
        if (given.dataAsKey() && given.rekey()) {
            throw Fault.ARGUMENTS_BAD.because("bDataAsKey and bRekey cannot both be set");
        }
        if (given.rekey() && given.keys().isEmpty()) {
            throw Fault.MECHANISM_PARAM_INVALID.because("bRekey requires a key in hNewKey");
        }
        Prf prf = Prf.of(given.prf(), engines);
        byte[] nonces = Bytes.joined(given.initiator(), given.responder());
        if (given.dataAsKey()) {
            try (SecretBytes key = SecretBytes.adopt(nonces)) {
                return Checks.secretValue(base).use(value -> Prf.run(prf.under(key), value));
            }
        }
        MacFunction function = prf.under(base);
        return given.rekey()
                ? Checks.secretValue((HsmObject) given.keys().get(0)).use(secret -> Prf.run(function, secret, nonces))
                : Prf.run(function, nonces);
    }

    private static void requireWhole(Template template, byte[] key) {
        if (template.contains(Cka.CKA_VALUE_LEN) && Checks.number(template, Cka.CKA_VALUE_LEN) != key.length) {
            throw Fault.KEY_SIZE_RANGE.because("CKA_VALUE_LEN must equal the output length of the PRF");
        }
    }

    private byte[] next(HsmObject base, Ike1PrfParameters given) {
        if (given.keys().size() != given.keyHandles().size()) {
            throw Fault.MECHANISM_PARAM_INVALID.because("a key that the parameter refers to is missing");
        }
        MacFunction function = Prf.of(given.prf(), engines).under(base);
        if (given.hasPrevious()) {
            function.update(Checks.secretValue((HsmObject) given.keys().get(1)));
        }
        function.update(Checks.secretValue((HsmObject) given.keys().get(0)));
        return Prf.run(function, given.initiator(), given.responder(), new byte[] {given.number()});
    }

    private int length(Template template, long keyType, IkeExpansionParameters given) {
        int block = Prf.of(given.prf(), engines).length();
        Checks.number(template, Cka.CKA_VALUE_LEN);
        int length = DerivedKey.length(template, keyType, block);
        if (length > MAX_BLOCKS * block) {
            throw Fault.KEY_SIZE_RANGE.because("the requested key is longer than the expansion can produce");
        }
        return length;
    }

    private static Flow expansion(IkeExpansionParameters given) {
        return Prf.flow(given.prf(), given.hasKey());
    }

    /** A key that one block covers is the base key's beginning (RFC 2409 appendix B). */
    private boolean isPart(IkeExpansionParameters given, int length) {
        return length <= Prf.of(given.prf(), engines).length() && !given.hasKey();
    }

    private NewKey extended(HsmObject base, Template template, long keyType, IkeExpansionParameters given) {
        int length = length(template, keyType, given);
        return DerivedKey.cut(
                template,
                keyType,
                isPart(given, length)
                        ? Checks.secretValue(base).use(byte[]::clone)
                        : expanded(base, given, false, length));
    }

    /** Blocks that each follow from the one before; {@code counted} if each has its number in it. */
    private byte[] expanded(HsmObject base, IkeExpansionParameters given, boolean counted, int length) {
        if (given.hasKey() && given.keys().isEmpty()) {
            throw Fault.MECHANISM_PARAM_INVALID.because("the key that the parameter refers to is missing");
        }
        byte[] seed = given.hasKey()
                ? Checks.secretValue((HsmObject) given.keys().get(0)).use(key -> Bytes.joined(key, given.data()))
                : given.data().clone();
        if (seed.length == 0 && !counted) {
            seed = new byte[1];
        }
        boolean lone = !counted && !given.hasKey() && given.data().length == 0;
        Prf prf = Prf.of(given.prf(), engines);
        MacFunction function = prf.under(base);
        byte[] output = new byte[length];
        byte[] block = NOTHING;
        for (int at = 0, number = 1; at < length; at += prf.length(), number++) {
            byte[] tail = counted ? new byte[] {(byte) number} : NOTHING;
            block = Prf.run(function, block, lone && number > 1 ? NOTHING : seed, tail);
            System.arraycopy(block, 0, output, at, Math.min(block.length, length - at));
        }
        Arrays.fill(seed, (byte) 0);
        return output;
    }
}
