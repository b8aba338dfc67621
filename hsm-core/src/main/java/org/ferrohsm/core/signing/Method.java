// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.signing;

import java.nio.ByteBuffer;
import java.util.Set;
import org.ferrohsm.core.admin.KeyAction.SignFiles;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.attribute.DerSignature;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ckg;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.PssParameters;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import org.ferrohsm.core.openpgp.Sha2;

/**
 * How a key signs a digest. Ed25519 has no such mechanism, and takes it as its message.
 *
 * @param byMu whether ML-DSA gets an external mu instead of the message. Then {@code hash} plays no part
 */
public record Method(KeyType type, Sha2 hash, boolean pss, boolean byMu) {
    /** The types whose signatures verifiers accept inside a program or a jar. */
    private static final Set<KeyType> EMBEDDED = Set.of(KeyType.RSA, KeyType.P256, KeyType.P384, KeyType.P521);

    /** Refuses what the key cannot do. */
    public static Method of(KeyType type, SignFiles order) {
        if (order.byMu() && type.keyType() != Ckk.CKK_ML_DSA) {
            throw Fault.MECHANISM_INVALID.because("only an ML-DSA key signs an external mu");
        }
        Method method =
                new Method(type, order.byMu() ? Sha2.SHA256 : Sha2.named(order.hash()), order.pss(), order.byMu());
        if (order.format().isEmbedded() && !EMBEDDED.contains(type)) {
            throw Fault.KEY_TYPE_INCONSISTENT.because(
                    "the format " + order.format() + " needs a key of type rsa, ec:P-256, ec:P-384 or ec:P-521");
        }
        if (order.pss() && (type != KeyType.RSA || order.format() != SignatureFormat.BARE)) {
            throw Fault.MECHANISM_INVALID.because("PSS is only for bare signatures with an RSA key");
        }
        Sha2 shortest = order.format().isOpenPgp() ? forOpenPgp(type).hash : Sha2.SHA256;
        if (method.hash.compareTo(shortest) < 0) {
            throw Fault.MECHANISM_INVALID.because("OpenPGP needs the hash " + shortest + " for a key of type " + type);
        }
        if (type.isSecret() || type.defaultSignature().isEmpty()) {
            throw Fault.KEY_TYPE_INCONSISTENT.because("signing files needs an RSA, EC, Ed25519 or ML-DSA key");
        }
        return method;
    }

    public static Method forOpenPgp(KeyType type) {
        if (!OpenPgpKey.supports(type)) {
            throw Fault.KEY_TYPE_INCONSISTENT.because(
                    "OpenPGP needs a key of type rsa, ed25519, ec:P-256, ec:P-384 or ec:P-521");
        }
        return new Method(type, OpenPgpKey.shortestHash(type), false, false);
    }

    /** Whether its bare signature is one of the file itself. */
    public boolean needsData() {
        return type != KeyType.RSA && type.ecdsaWidth() == 0 && !byMu;
    }

    public MechanismCall call() {
        if (pss) {
            long mgf = switch (hash) {
                case SHA256 -> Ckg.CKG_MGF1_SHA256;
                case SHA384 -> Ckg.CKG_MGF1_SHA384;
                case SHA512 -> Ckg.CKG_MGF1_SHA512;
            };
            return new MechanismCall(
                    Ckm.CKM_RSA_PKCS_PSS,
                    new PssParameters(hash.hash().mechanism(), mgf, hash.hash().length()));
        }
        if (byMu) {
            return MechanismCall.of(Ckm.CKM_ML_DSA_EXTERNAL_MU);
        }
        if (needsData()) {
            return MechanismCall.of(type == KeyType.ED25519 ? Ckm.CKM_EDDSA : Ckm.CKM_ML_DSA);
        }
        return MechanismCall.of(type == KeyType.RSA ? Ckm.CKM_RSA_PKCS : Ckm.CKM_ECDSA);
    }

    /** What the mechanism takes for a digest. */
    byte[] input(byte[] digest) {
        byte[] prefix = type == KeyType.RSA && !pss ? hash.hash().digestInfoPrefix() : new byte[0];
        return ByteBuffer.allocate(prefix.length + digest.length)
                .put(prefix)
                .put(digest)
                .array();
    }

    /** What the mechanism has returned, as OpenSSL reads it. */
    byte[] bare(byte[] signature) {
        return type.ecdsaWidth() == 0
                ? signature
                : DerSignature.toDer(type == KeyType.SECP256K1 ? LowS.of(signature) : signature);
    }
}
