// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.digests.SHA224Digest;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.digests.SHA384Digest;
import org.bouncycastle.crypto.digests.SHA3Digest;
import org.bouncycastle.crypto.digests.SHA512Digest;
import org.bouncycastle.crypto.digests.SHA512tDigest;
import org.bouncycastle.crypto.digests.SHAKEDigest;
import org.bouncycastle.crypto.params.MLDSAParameters;
import org.bouncycastle.crypto.params.MLDSAPrivateKeyParameters;
import org.bouncycastle.crypto.params.SLHDSAParameters;
import org.bouncycastle.crypto.params.SLHDSAPrivateKeyParameters;
import org.bouncycastle.crypto.signers.MLDSASigner;
import org.bouncycastle.crypto.signers.slhdsa.SLHDSAEngine;
import org.bouncycastle.util.Arrays;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckh;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.parameter.HashSignContextParameters;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.object.HsmObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The hashes of CKM_HASH_ML_DSA and CKM_HASH_SLH_DSA. Bouncy Castle gives the digests and identifiers, and verifies. */
@Tag("one-jdk")
class PreHashTest {
    private static final WycheproofCalls CALLS = new WycheproofCalls(Families.table(new Engines()));
    private static final byte[] CONTEXT = {7, 8};
    private static final MLDSAPrivateKeyParameters ML_DSA =
            new MLDSAPrivateKeyParameters(MLDSAParameters.ml_dsa_44, new byte[32]);
    private static final SLHDSAPrivateKeyParameters SLH_DSA = (SLHDSAPrivateKeyParameters)
            SLHDSAEngine.implGenerateKeyPair(SLHDSAParameters.sha2_128f, new byte[16], new byte[16], new byte[16])
                    .getPrivate();

    record Approved(long mechanism, ASN1ObjectIdentifier oid, Digest hash) {
        byte[] digest() {
            return digestOf(hash, new byte[] {1, 2, 3});
        }

        /** FIPS 204 algorithm 4, FIPS 205 algorithm 23. */
        byte[] prefix() throws IOException {
            return Arrays.concatenate(new byte[] {1, (byte) CONTEXT.length}, CONTEXT, oid.getEncoded());
        }
    }

    static Stream<Approved> hashes() {
        return Stream.of(
                new Approved(Ckm.CKM_SHA224, NISTObjectIdentifiers.id_sha224, new SHA224Digest()),
                new Approved(Ckm.CKM_SHA256, NISTObjectIdentifiers.id_sha256, new SHA256Digest()),
                new Approved(Ckm.CKM_SHA384, NISTObjectIdentifiers.id_sha384, new SHA384Digest()),
                new Approved(Ckm.CKM_SHA512, NISTObjectIdentifiers.id_sha512, new SHA512Digest()),
                new Approved(Ckm.CKM_SHA512_224, NISTObjectIdentifiers.id_sha512_224, new SHA512tDigest(224)),
                new Approved(Ckm.CKM_SHA512_256, NISTObjectIdentifiers.id_sha512_256, new SHA512tDigest(256)),
                new Approved(Ckm.CKM_SHA3_224, NISTObjectIdentifiers.id_sha3_224, new SHA3Digest(224)),
                new Approved(Ckm.CKM_SHA3_256, NISTObjectIdentifiers.id_sha3_256, new SHA3Digest(256)),
                new Approved(Ckm.CKM_SHA3_384, NISTObjectIdentifiers.id_sha3_384, new SHA3Digest(384)),
                new Approved(Ckm.CKM_SHA3_512, NISTObjectIdentifiers.id_sha3_512, new SHA3Digest(512)),
                new Approved(Ckm.CKM_FERROHSM_SHAKE128, NISTObjectIdentifiers.id_shake128, new SHAKEDigest(128)),
                new Approved(Ckm.CKM_FERROHSM_SHAKE256, NISTObjectIdentifiers.id_shake256, new SHAKEDigest(256)));
    }

    @ParameterizedTest
    @MethodSource("hashes")
    void ml_dsa_signs_a_digest_of_every_approved_hash(Approved hash) throws IOException {
        byte[] signature = CALLS.sign(
                Ckm.CKM_HASH_ML_DSA,
                mlDsa(Cko.CKO_PRIVATE_KEY, ML_DSA.getEncoded()),
                with(hash.mechanism),
                hash.digest());

        MLDSASigner verifier = new MLDSASigner();
        verifier.init(false, ML_DSA.getPublicKeyParameters());
        byte[] mu = digestOf(new SHAKEDigest(256), Arrays.concatenate(ML_DSA.getTr(), hash.prefix(), hash.digest()));
        assertTrue(verifier.verifyMuSignature(mu, signature));
        CALLS.verify(
                Ckm.CKM_HASH_ML_DSA,
                mlDsa(Cko.CKO_PUBLIC_KEY, ML_DSA.getPublicKey()),
                with(hash.mechanism),
                hash.digest(),
                signature);
    }

    @ParameterizedTest
    @MethodSource("hashes")
    void slh_dsa_signs_a_digest_of_every_approved_hash(Approved hash) throws IOException {
        byte[] signature = CALLS.sign(
                Ckm.CKM_HASH_SLH_DSA,
                slhDsa(Cko.CKO_PRIVATE_KEY, SLH_DSA.getEncoded()),
                with(hash.mechanism),
                hash.digest());

        assertTrue(SLHDSAEngine.internalVerifySignature(
                SLHDSAParameters.sha2_128f,
                SLH_DSA.getPublicSeed(),
                SLH_DSA.getRoot(),
                hash.prefix(),
                hash.digest(),
                signature));
        CALLS.verify(
                Ckm.CKM_HASH_SLH_DSA,
                slhDsa(Cko.CKO_PUBLIC_KEY, SLH_DSA.getEncodedPublicKey()),
                with(hash.mechanism),
                hash.digest(),
                signature);
    }

    @ParameterizedTest
    @ValueSource(longs = {Ckm.CKM_SHA_1, Ckm.CKM_MD5, Ckm.CKM_RIPEMD160, Ckm.CKM_BLAKE2B_256, PreHash.NO_ROW})
    void other_hashes_are_refused(long hash) {
        HsmObject key = mlDsa(Cko.CKO_PRIVATE_KEY, ML_DSA.getEncoded());
        assertEquals(
                Fault.MECHANISM_PARAM_INVALID,
                assertThrows(HsmException.class, () -> CALLS.sign(Ckm.CKM_HASH_ML_DSA, key, with(hash), new byte[32]))
                        .fault());
    }

    private static HashSignContextParameters with(long hash) {
        return new HashSignContextParameters(Ckh.CKH_HEDGE_PREFERRED, CONTEXT, hash);
    }

    private static HsmObject mlDsa(long objectClass, byte[] value) {
        return CALLS.key(
                objectClass,
                Ckk.CKK_ML_DSA,
                AttributeSet.builder()
                        .put(Cka.CKA_PARAMETER_SET, Ckp.CKP_ML_DSA_44)
                        .put(Cka.CKA_VALUE, value));
    }

    private static HsmObject slhDsa(long objectClass, byte[] value) {
        return CALLS.key(
                objectClass,
                Ckk.CKK_SLH_DSA,
                AttributeSet.builder()
                        .put(Cka.CKA_PARAMETER_SET, Ckp.CKP_SLH_DSA_SHA2_128F)
                        .put(Cka.CKA_VALUE, value));
    }

    private static byte[] digestOf(Digest hash, byte[] data) {
        byte[] digest = new byte[hash.getDigestSize()];
        hash.update(data, 0, data.length);
        hash.doFinal(digest, 0);
        return digest;
    }
}
