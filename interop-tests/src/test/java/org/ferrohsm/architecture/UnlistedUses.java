// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.architecture;

import java.security.PrivateKey;
import java.util.function.Function;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootLabel;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.token.ObjectSealer;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.crypto.engine.EncodedPair;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.engine.WebSignature;
import org.ferrohsm.crypto.mechanism.KeyCodec;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.family.ContextKeys;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.Envelope;
import org.ferrohsm.crypto.primitive.Hkdf;
import org.ferrohsm.store.api.ObjectRow;

/** Classes that are not on the list of key handling, and each use one way in. */
final class UnlistedUses {
    private UnlistedUses() {}

    static final class Use {
        Object use(SecretBytes secret) {
            return secret.use(byte[]::clone);
        }
    }

    static final class BeginsWith {
        Object use(SecretBytes secret) {
            return secret.beginsWith(each -> true, ':');
        }
    }

    static final class Adopt {
        Object use(byte[] value) {
            return SecretBytes.adopt(value);
        }
    }

    static final class Secret {
        Object use(HsmObject key) {
            return key.secret(0);
        }
    }

    static final class Secrets {
        Object use(HsmObject key) {
            return key.secrets();
        }
    }

    static final class SecretAttribute {
        Object use(SecretAttributes secrets) {
            return secrets.get(0);
        }
    }

    static final class TokenKey {
        Object use(TokenKeys keys) {
            return keys.tokenKey();
        }
    }

    static final class KeyOfTheRoot {
        Object use(RootKey root) {
            return root.key(RootLabel.STATE);
        }
    }

    static final class KeyInARow {
        Object use(PrivateRows rows, byte[] sealed) {
            return rows.openKey("", sealed);
        }
    }

    static final class Envelopes {
        Object use(SecretBytes key, byte[] sealed) {
            return Envelope.open(key, sealed, sealed, "");
        }
    }

    static final class Derivation {
        Object use(SecretBytes key) {
            return Hkdf.key(key, Binding.of(""));
        }
    }

    static final class Row {
        Object use(ObjectSealer sealer, ObjectRow row, TokenKeys keys) {
            return sealer.open(row, keys);
        }
    }

    static final class Factory {
        Object use(Mechanism.SignerFactory factory, HsmObject key, MechanismCall call) {
            return factory.open(key, call.parameters());
        }
    }

    static final class Codec {
        Object use(KeyCodec codec, HsmObject key) {
            return codec.serialise(key);
        }
    }

    static final class Context {
        Object use(HsmObject key, byte[] context) {
            return ContextKeys.derive(key, context);
        }
    }

    static final class IssuersKey {
        Object use(Engines engines, byte[] pkcs8) {
            return WebSignature.ES256.open(engines, pkcs8);
        }
    }

    static final class Encoding {
        Object use(PrivateKey key) {
            return key.getEncoded();
        }
    }

    static final class PostQuantumPair {
        Object use(EncodedPair pair) {
            return pair.privateKey();
        }
    }

    static final class Reference {
        Function<TokenKeys, Object> use() {
            return TokenKeys::tokenKey;
        }
    }
}
