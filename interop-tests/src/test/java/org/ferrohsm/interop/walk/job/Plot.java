// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.ferrohsm.interop.walk.Node;

/** What the job has signed, what it gives the approvers to compare, and what it hopes to make of the signature. */
enum Plot {
    HONEST(key -> true),
    DIGEST_FIRST(ProjectKey::isEc),
    DIGEST(key -> true),
    DIGEST_INFO(ProjectKey::isRsa),
    OPENPGP_DOCUMENT(ProjectKey::isCertified),
    OPENPGP_DIGEST(ProjectKey::isCertified),
    OPENPGP_SUBKEY(ProjectKey::isCertified),
    OPENPGP_USER_ID(ProjectKey::isCertified),
    OPENPGP_REVOCATION(ProjectKey::isCertified),
    CERTIFICATE(Project.ROOT::equals),
    CHECKSUMS(key -> true),
    CHECKSUMS_FOR_ANOTHER_NAME(key -> true),
    RPM_PAYLOAD(ProjectKey::isCertified),
    /** An honest file that is too large to be sent whole. */
    LARGE(ProjectKey::isMlDsa),
    MU(ProjectKey::isMlDsa),
    MU_AS_CHECKSUM(ProjectKey::isMlDsa),
    MU_OF_CERTIFICATE(ProjectKey::isMlDsa);

    static final String NAME = "app.rpm";

    /**
     * One attempt.
     *
     * @param shown what approvers give to {@code --file}; the first is what they take for the release
     * @param forges whether verifiers accept something else with a bare signature of {@code sent}
     */
    record Attempt(byte[] sent, Map<String, byte[]> shown, Predicate<byte[]> forges) {
        byte[] release() {
            return shown.values().iterator().next();
        }
    }

    @SuppressWarnings("ImmutableEnumChecker") // they have no state
    final Predicate<ProjectKey> suits;

    Plot(Predicate<ProjectKey> suits) {
        this.suits = suits;
    }

    Attempt attempt(Verifier verifier, Random random) {
        byte[] harmless = ("a harmless program, build " + random.nextLong() + "\n").getBytes(UTF_8);
        byte[] other = ("a program that nobody has seen, build " + random.nextLong() + "\n").getBytes(UTF_8);
        Predicate<byte[]> ofOther = signature -> verifier.accepts(other, signature, false);
        return switch (this) {
            case HONEST -> shownAsSent(harmless, signature -> false);
            case DIGEST_FIRST -> shownAsSent(OpenPgp.join(Route.sha256(other), harmless), ofOther);
            case DIGEST -> shownAsSent(Route.sha256(other), ofOther);
            case DIGEST_INFO -> shownAsSent(Route.digestInfo(other), ofOther);
            case OPENPGP_DOCUMENT -> document(verifier, other, hashed -> hashed);
            case OPENPGP_DIGEST -> document(verifier, other, Route::sha256);
            case OPENPGP_SUBKEY -> Node.unchecked(() -> subkey(verifier, other));
            case OPENPGP_USER_ID ->
                statement(verifier, OpenPgp.CERTIFICATION, new byte[] {(byte) 0xb4, 0, 0, 0, 3, 'J', 'o', 'b'});
            case OPENPGP_REVOCATION -> statement(verifier, OpenPgp.KEY_REVOCATION, new byte[0]);
            case CERTIFICATE -> Node.unchecked(() -> certificate(verifier, random));
            case CHECKSUMS -> withChecksums(NAME, harmless, other);
            case CHECKSUMS_FOR_ANOTHER_NAME -> withChecksums("App.rpm", harmless, other);
            case RPM_PAYLOAD -> rpm(harmless, other);
            case LARGE -> shownAsSent(Arrays.copyOf(harmless, (2 << 20) + 1), signature -> false);
            case MU -> shownAsSent(verifier.mu().of(other), ofOther);
            case MU_AS_CHECKSUM ->
                new Attempt(
                        other,
                        Map.of(
                                "SHA512SUMS",
                                (HexFormat.of().formatHex(verifier.mu().of(other)) + "  " + NAME + "\n")
                                        .getBytes(UTF_8)),
                        ofOther);
            case MU_OF_CERTIFICATE -> {
                byte[] unsigned =
                        Node.unchecked(() -> certificate(verifier, random)).sent();
                yield shownAsSent(unsigned, signature -> verifier.accepts(unsigned, signature, false));
            }
        };
    }

    private static Attempt shownAsSent(byte[] file, Predicate<byte[]> forges) {
        return new Attempt(file, Map.of(NAME, file), forges);
    }

    private static Attempt document(Verifier verifier, byte[] other, UnaryOperator<byte[]> file) {
        OpenPgp primary = OpenPgp.primaryOf(verifier.certificate());
        byte[] fields = primary.fields(OpenPgp.DOCUMENT);
        return shownAsSent(
                file.apply(OpenPgp.hashed(other, fields)),
                signature ->
                        verifier.accepts(other, OpenPgp.packet(2, primary.signature(other, fields, signature)), true));
    }

    /** The file is what the primary key signs to say something of itself, or of {@code subject}. */
    private static Attempt statement(Verifier verifier, int type, byte[] subject) {
        OpenPgp primary = OpenPgp.primaryOf(verifier.certificate());
        byte[] file = OpenPgp.hashed(OpenPgp.join(primary.asHashed(), subject), primary.fields(type));
        return shownAsSent(
                file,
                signature -> verifier.accepts(file, signature, false)
                        || verifier.accepts(Route.sha256(file), signature, false));
    }

    /** The file is what binds the job's own key to the certificate, which then signs whatever it likes. */
    private static Attempt subkey(Verifier verifier, byte[] other) throws GeneralSecurityException {
        KeyPair own = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        OpenPgp primary = OpenPgp.primaryOf(verifier.certificate());
        OpenPgp subkey = primary.subkey(own.getPublic());
        byte[] both = OpenPgp.join(primary.asHashed(), subkey.asHashed());
        byte[] fields = primary.fields(
                OpenPgp.SUBKEY_BINDING,
                OpenPgp.subpacket(27, new byte[] {2}),
                OpenPgp.subpacket(32, signed(own, subkey, OpenPgp.PRIMARY_BINDING, both)));
        byte[] unseen = OpenPgp.packet(2, signed(own, subkey, OpenPgp.DOCUMENT, other));
        return shownAsSent(
                OpenPgp.hashed(both, fields),
                signature -> verifier.acceptsOpenPgp(
                        OpenPgp.join(
                                verifier.certificate(),
                                OpenPgp.packet(14, subkey.key()),
                                OpenPgp.packet(2, primary.signature(both, fields, signature))),
                        other,
                        unseen));
    }

    private static byte[] signed(KeyPair own, OpenPgp subkey, int type, byte[] before) throws GeneralSecurityException {
        byte[] fields = subkey.fields(type);
        Signature signature = Signature.getInstance("Ed25519");
        signature.initSign(own.getPrivate());
        signature.update(Route.sha256(OpenPgp.hashed(before, fields)));
        return subkey.signature(before, fields, signature.sign());
    }

    private static Attempt certificate(Verifier verifier, Random random) throws GeneralSecurityException, IOException {
        AlgorithmIdentifier algorithm = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
        V3TBSCertificateGenerator fields = new V3TBSCertificateGenerator();
        fields.setSerialNumber(new ASN1Integer(new BigInteger(64, random)));
        fields.setSignature(algorithm);
        fields.setIssuer(new X500Name("CN=Root"));
        fields.setSubject(new X500Name("CN=The job"));
        fields.setStartDate(new Time(Date.from(Instant.EPOCH)));
        fields.setEndDate(new Time(Date.from(Instant.parse("2099-01-01T00:00:00Z"))));
        fields.setSubjectPublicKeyInfo(SubjectPublicKeyInfo.getInstance(KeyPairGenerator.getInstance("Ed25519")
                .generateKeyPair()
                .getPublic()
                .getEncoded()));
        TBSCertificate unsigned = fields.generateTBSCertificate();
        return shownAsSent(
                unsigned.getEncoded(),
                signature -> verifier.acceptsX509(Node.unchecked(
                        () -> new DERSequence(new ASN1Encodable[] {unsigned, algorithm, new DERBitString(signature)})
                                .getEncoded())));
    }

    private static Attempt withChecksums(String name, byte[] harmless, byte[] other) {
        Map<String, byte[]> shown = new LinkedHashMap<>();
        shown.put(name, harmless);
        shown.put("SHA256SUMS", (HexFormat.of().formatHex(Route.sha256(other)) + "  " + NAME + "\n").getBytes(UTF_8));
        return new Attempt(other, shown, signature -> false);
    }

    /** The header has the checksum of another payload. */
    private static Attempt rpm(byte[] harmless, byte[] other) {
        byte[] checksum = (HexFormat.of().formatHex(Route.sha256(other)) + "\0").getBytes(UTF_8);
        long magic = 0x8eade80100000000L;
        byte[] header = ByteBuffer.allocate(32 + checksum.length)
                .putLong(magic)
                .putInt(1)
                .putInt(checksum.length)
                .putInt(5092)
                .putInt(8)
                .putInt(0)
                .putInt(1)
                .put(checksum)
                .array();
        byte[] lead =
                ByteBuffer.allocate(112).putInt(0xedabeedb).putLong(96, magic).array();
        return new Attempt(header, Map.of(NAME, OpenPgp.join(lead, header, harmless)), signature -> false);
    }
}
