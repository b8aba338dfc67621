// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca;

import java.security.interfaces.RSAPublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.jca.engine.DsaScheme;
import org.ferrohsm.jca.engine.EcPairSizes;
import org.ferrohsm.jca.engine.EdwardsScheme;
import org.ferrohsm.jca.engine.FerroAlgorithmParameters;
import org.ferrohsm.jca.engine.FerroKeyAgreement;
import org.ferrohsm.jca.engine.FerroKeyFactory;
import org.ferrohsm.jca.engine.FerroKeyGenerator;
import org.ferrohsm.jca.engine.FerroKeyPairGenerator;
import org.ferrohsm.jca.engine.FerroMac;
import org.ferrohsm.jca.engine.FerroMessageDigest;
import org.ferrohsm.jca.engine.FerroSecretKeyFactory;
import org.ferrohsm.jca.engine.FerroSecureRandom;
import org.ferrohsm.jca.engine.FerroSignature;
import org.ferrohsm.jca.engine.FiniteFieldPairSizes;
import org.ferrohsm.jca.engine.HashAlgorithm;
import org.ferrohsm.jca.engine.MacAlgorithm;
import org.ferrohsm.jca.engine.OctetPairSizes;
import org.ferrohsm.jca.engine.PairSizes;
import org.ferrohsm.jca.engine.PasswordKeyFactory;
import org.ferrohsm.jca.engine.RsaPairSizes;
import org.ferrohsm.jca.engine.RsaPkcs1Scheme;
import org.ferrohsm.jca.engine.RsaPssScheme;
import org.ferrohsm.jca.engine.SignatureScheme;
import org.ferrohsm.jca.engine.TruncatedHashSignature;
import org.ferrohsm.jca.key.DhOpaqueKey;
import org.ferrohsm.jca.key.DsaOpaqueKey;
import org.ferrohsm.jca.key.EcOpaqueKey;
import org.ferrohsm.jca.key.EdwardsOpaqueKey;
import org.ferrohsm.jca.key.KeyKind;
import org.ferrohsm.jca.key.MontgomeryOpaqueKey;
import org.ferrohsm.jca.key.OctetCurve;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.key.OpaqueSecretKey;
import org.ferrohsm.jca.key.RsaOpaqueKey;
import org.ferrohsm.jca.keystore.FerroKeyStore;
import org.ferrohsm.jca.token.TokenSource;
import org.jspecify.annotations.Nullable;

/** Every service of the provider. */
final class ServiceTable {
    private static final List<String> NO_ALIASES = List.of();
    private static final Map<String, String> NO_ATTRIBUTES = Map.of();

    private static final PairSizes DSA_GROUPS =
            new FiniteFieldPairSizes(KeyKind.DSA, Ckm.CKM_DSA_KEY_PAIR_GEN, Set.of(2048, 3072));
    private static final PairSizes DH_GROUPS =
            new FiniteFieldPairSizes(KeyKind.DH, Ckm.CKM_DH_PKCS_KEY_PAIR_GEN, Set.of(2048, 3072, 4096, 6144, 8192));

    /** The functions that PBKDF2 may run with, by their hash. */
    private static final Map<String, Long> PASSWORD_HASHES = Map.of(
            "SHA1", Ckp.CKP_PKCS5_PBKD2_HMAC_SHA1,
            "SHA224", Ckp.CKP_PKCS5_PBKD2_HMAC_SHA224,
            "SHA256", Ckp.CKP_PKCS5_PBKD2_HMAC_SHA256,
            "SHA384", Ckp.CKP_PKCS5_PBKD2_HMAC_SHA384,
            "SHA512", Ckp.CKP_PKCS5_PBKD2_HMAC_SHA512);

    /** The platform does not have these names: nobody else would verify under them. */
    private static final Map<String, String> ALSO_RSA_PUBLIC_KEYS =
            Map.of(ServiceRow.KEY_CLASSES, RsaOpaqueKey.class.getName() + "|" + RSAPublicKey.class.getName());

    private final List<ServiceRow> rows = new ArrayList<>();

    private ServiceTable() {}

    /** All rows; {@code pkcs11Alias} lets the key store answer to PKCS11 as well. */
    static List<ServiceRow> rows(boolean pkcs11Alias) {
        ServiceTable table = new ServiceTable();
        table.keyStore(pkcs11Alias);
        table.rsaSignatures();
        table.ecSignatures();
        table.dsaSignatures();
        table.edwardsSignatures();
        table.rows.addAll(CipherServices.rows());
        table.hashes();
        table.generators();
        table.factories();
        table.parameters();
        table.rows.addAll(PqcServices.rows());
        table.rows.addAll(KdfServices.rows());
        return List.copyOf(table.rows);
    }

    private void keyStore(boolean pkcs11Alias) {
        rows.add(new ServiceRow(
                "KeyStore",
                "FERROHSM",
                List.of(),
                pkcs11Alias ? List.of("PKCS11") : NO_ALIASES,
                NO_ATTRIBUTES,
                FerroKeyStore::new));
    }

    private void rsaSignatures() {
        signature("NONEwithRSA", Ckm.CKM_RSA_PKCS, new RsaPkcs1Scheme(Ckm.CKM_RSA_PKCS));
        for (HashAlgorithm hash : HashAlgorithm.values()) {
            long pkcs1 = hash.mechanisms().rsaPkcs();
            signature(hash.shortName() + "withRSA", pkcs1, new RsaPkcs1Scheme(pkcs1));
            rows.add(new ServiceRow(
                    "Signature",
                    hash.shortName() + "withRSASSA-PSS",
                    List.of(hash.mechanisms().rsaPss()),
                    List.of(hash.shortName() + "withRSAandMGF1", hash.shortName() + "withRSA/PSS"),
                    ALSO_RSA_PUBLIC_KEYS,
                    source -> new FerroSignature(new RsaPssScheme(hash), source)));
        }
        truncated("SHA512/224withRSA", TruncatedHashSignature::sha512To224);
        truncated("SHA512/256withRSA", TruncatedHashSignature::sha512To256);
        rows.add(ServiceRow.keyed(
                "Signature",
                "RSASSA-PSS",
                Stream.of(HashAlgorithm.values())
                        .map(hash -> hash.mechanisms().rsaPss())
                        .toList(),
                NO_ALIASES,
                RsaOpaqueKey.class,
                source -> new FerroSignature(new RsaPssScheme(null), source)));
    }

    private void truncated(String name, Function<TokenSource, Object> engine) {
        rows.add(
                ServiceRow.keyed("Signature", name, List.of(Ckm.CKM_RSA_PKCS), NO_ALIASES, RsaOpaqueKey.class, engine));
    }

    private void ecSignatures() {
        halves("NONEwithECDSA", KeyKind.EC, Ckm.CKM_ECDSA);
        for (HashAlgorithm hash : HashAlgorithm.values()) {
            halves(hash.shortName() + "withECDSA", KeyKind.EC, hash.mechanisms().ecdsa());
        }
    }

    private void dsaSignatures() {
        halves("NONEwithDSA", KeyKind.DSA, Ckm.CKM_DSA);
        for (HashAlgorithm hash : HashAlgorithm.values()) {
            halves(hash.shortName() + "withDSA", KeyKind.DSA, hash.mechanisms().dsa());
        }
    }

    private void halves(String name, KeyKind kind, long mechanism) {
        signature(name, mechanism, new DsaScheme(kind, mechanism, true));
        signature(name + "inP1363Format", mechanism, new DsaScheme(kind, mechanism, false));
    }

    private void edwardsSignatures() {
        signature("Ed25519", Ckm.CKM_EDDSA, new EdwardsScheme(OctetCurve.ED25519));
        signature("Ed448", Ckm.CKM_EDDSA, new EdwardsScheme(OctetCurve.ED448));
        signature("EdDSA", Ckm.CKM_EDDSA, new EdwardsScheme(null));
    }

    private void signature(String name, long mechanism, SignatureScheme scheme) {
        Class<? extends OpaqueKey> keyClass = switch (scheme.kind()) {
            case RSA -> RsaOpaqueKey.class;
            case EC -> EcOpaqueKey.class;
            case DSA -> DsaOpaqueKey.class;
            default -> EdwardsOpaqueKey.class;
        };
        rows.add(ServiceRow.keyed(
                "Signature",
                name,
                List.of(mechanism),
                NO_ALIASES,
                keyClass,
                source -> new FerroSignature(scheme, source)));
    }

    private void hashes() {
        for (HashAlgorithm hash : HashAlgorithm.values()) {
            rows.add(ServiceRow.plain(
                    "MessageDigest",
                    hash.digestName(),
                    List.of(hash.mechanisms().digest()),
                    List.of(hash.shortName()),
                    source -> new FerroMessageDigest(hash, source)));
        }
        MacAlgorithm.hmacs().forEach(this::mac);
        mac(MacAlgorithm.AES_CMAC);
        rows.add(new ServiceRow(
                "SecureRandom",
                FerroHsmProvider.NAME,
                List.of(),
                NO_ALIASES,
                Map.of("ThreadSafe", "true"),
                FerroSecureRandom::new));
    }

    private void mac(MacAlgorithm mac) {
        rows.add(ServiceRow.keyed(
                "Mac",
                mac.name(),
                List.of(mac.mechanism()),
                NO_ALIASES,
                OpaqueSecretKey.class,
                source -> new FerroMac(mac)));
    }

    private void generators() {
        pairs("RSA", Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN, new RsaPairSizes(KeyKind.RSA));
        pairs("RSASSA-PSS", Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN, new RsaPairSizes(KeyKind.RSA_PSS));
        pairs("EC", Ckm.CKM_EC_KEY_PAIR_GEN, new EcPairSizes());
        pairs("DSA", Ckm.CKM_DSA_KEY_PAIR_GEN, DSA_GROUPS);
        pairs("DH", Ckm.CKM_DH_PKCS_KEY_PAIR_GEN, DH_GROUPS);
        octetPairs("EdDSA", OctetCurve.ED25519, OctetCurve.ED448);
        octetPairs("Ed25519", OctetCurve.ED25519, null);
        octetPairs("Ed448", OctetCurve.ED448, null);
        octetPairs("XDH", OctetCurve.X25519, OctetCurve.X448);
        octetPairs("X25519", OctetCurve.X25519, null);
        octetPairs("X448", OctetCurve.X448, null);
        rows.add(ServiceRow.plain(
                "KeyGenerator", "AES", List.of(Ckm.CKM_AES_KEY_GEN), NO_ALIASES, FerroKeyGenerator::aes));
        rows.add(ServiceRow.plain(
                "KeyGenerator",
                "ChaCha20",
                List.of(Ckm.CKM_CHACHA20_KEY_GEN),
                NO_ALIASES,
                FerroKeyGenerator::chaCha20));
        for (MacAlgorithm hmac : MacAlgorithm.hmacs()) {
            rows.add(ServiceRow.plain(
                    "KeyGenerator",
                    hmac.name(),
                    List.of(Ckm.CKM_GENERIC_SECRET_KEY_GEN),
                    NO_ALIASES,
                    source -> FerroKeyGenerator.hmac(hmac, source)));
        }
        rows.add(ServiceRow.keyed(
                "KeyAgreement",
                "DH",
                List.of(Ckm.CKM_DH_PKCS_DERIVE),
                NO_ALIASES,
                DhOpaqueKey.class,
                source -> FerroKeyAgreement.dh()));
        rows.addAll(KdfAgreementServices.rows());
        agreement("ECDH", EcOpaqueKey.class, FerroKeyAgreement::ecdh);
        agreement("XDH", MontgomeryOpaqueKey.class, () -> FerroKeyAgreement.xdh(null));
        agreement("X25519", MontgomeryOpaqueKey.class, () -> FerroKeyAgreement.xdh(OctetCurve.X25519));
        agreement("X448", MontgomeryOpaqueKey.class, () -> FerroKeyAgreement.xdh(OctetCurve.X448));
    }

    private void agreement(String name, Class<? extends OpaqueKey> keyClass, Supplier<FerroKeyAgreement> engine) {
        rows.add(ServiceRow.keyed(
                "KeyAgreement", name, List.of(Ckm.CKM_ECDH1_DERIVE), NO_ALIASES, keyClass, source -> engine.get()));
    }

    private void octetPairs(String algorithm, OctetCurve first, @Nullable OctetCurve second) {
        long mechanism =
                first.kind() == KeyKind.EDWARDS ? Ckm.CKM_EC_EDWARDS_KEY_PAIR_GEN : Ckm.CKM_EC_MONTGOMERY_KEY_PAIR_GEN;
        pairs(algorithm, mechanism, new OctetPairSizes(first, second));
    }

    private void pairs(String algorithm, long mechanism, PairSizes sizes) {
        rows.add(ServiceRow.plain(
                "KeyPairGenerator",
                algorithm,
                List.of(mechanism),
                NO_ALIASES,
                source -> new FerroKeyPairGenerator(sizes, source)));
    }

    private void factories() {
        for (String algorithm : new String[] {
            "RSA", "RSASSA-PSS", "EC", "EdDSA", "Ed25519", "Ed448", "XDH", "X25519", "X448", "DSA", "DH"
        }) {
            keys(algorithm);
        }
        secretKeys("AES");
        secretKeys("ChaCha20");
        secretKeys("Generic");
        MacAlgorithm.hmacs().forEach(hmac -> secretKeys(hmac.name()));
        PASSWORD_HASHES.forEach((hash, function) -> rows.add(ServiceRow.plain(
                "SecretKeyFactory",
                "PBKDF2WithHmac" + hash,
                List.of(Ckm.CKM_PKCS5_PBKD2),
                NO_ALIASES,
                source -> new PasswordKeyFactory(function, source))));
    }

    private void keys(String algorithm) {
        rows.add(ServiceRow.plain(
                "KeyFactory", algorithm, List.of(), NO_ALIASES, source -> new FerroKeyFactory(algorithm, source)));
    }

    private void secretKeys(String algorithm) {
        KeyKind kind = KeyKind.ofSecret(algorithm);
        rows.add(ServiceRow.plain(
                "SecretKeyFactory",
                algorithm,
                List.of(),
                NO_ALIASES,
                source -> new FerroSecretKeyFactory(kind, source)));
    }

    private void parameters() {
        for (String algorithm :
                new String[] {"AES", "GCM", "ChaCha20-Poly1305", "EC", "DSA", "DH", "OAEP", "RSASSA-PSS"}) {
            rows.add(ServiceRow.plain(
                    "AlgorithmParameters",
                    algorithm,
                    List.of(),
                    NO_ALIASES,
                    source -> new FerroAlgorithmParameters(algorithm)));
        }
    }
}
