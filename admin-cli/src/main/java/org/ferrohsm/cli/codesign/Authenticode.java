// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.codesign;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import net.jsign.asn1.authenticode.AuthenticodeObjectIdentifiers;
import net.jsign.asn1.authenticode.AuthenticodeSignedData;
import net.jsign.asn1.authenticode.SpcSpOpusInfo;
import net.jsign.asn1.authenticode.SpcStatementType;
import net.jsign.pe.PEFile;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.ASN1Set;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERSet;
import org.bouncycastle.asn1.cms.Attribute;
import org.bouncycastle.asn1.cms.CMSAttributes;
import org.bouncycastle.asn1.cms.CMSObjectIdentifiers;
import org.bouncycastle.asn1.cms.ContentInfo;
import org.bouncycastle.asn1.cms.SignerInfo;
import org.bouncycastle.cms.CMSException;
import org.bouncycastle.cms.CMSProcessable;
import org.bouncycastle.cms.CMSSignedData;
import org.ferrohsm.core.openpgp.Sha2;

/** Windows programs. Without a description and an address, the key signs the same bytes as with jsign's defaults. */
final class Authenticode extends EmbeddedFormat {
    private static final ASN1ObjectIdentifier CONTENT_TYPE = AuthenticodeObjectIdentifiers.SPC_INDIRECT_DATA_OBJID;

    /** {@code content} is the SpcIndirectDataContent, which has the digest of the program. */
    private record Program(Path file, Sha2 hash, ASN1Sequence content) implements Unsigned {
        @Override
        public byte[] toBeSigned(String description, String url) {
            return der(attributes(description, url));
        }

        @Override
        public void write(Path target, String description, String url, CertificateChain chain, byte[] signature)
                throws IOException {
            SignerInfo signer = chain.signer(hash, attributes(description, url), signature);
            var data = new AuthenticodeSignedData(
                    signer.getDigestAlgorithm(), new ContentInfo(CONTENT_TYPE, content), chain.all(), signer);
            copy(file, target, new ContentInfo(CMSObjectIdentifiers.signedData, data.toASN1Primitive()));
        }

        private ASN1Set attributes(String description, String url) {
            List<Attribute> attributes = new ArrayList<>(List.of(
                    attribute(CMSAttributes.contentType, CONTENT_TYPE),
                    messageDigest(),
                    attribute(
                            AuthenticodeObjectIdentifiers.SPC_STATEMENT_TYPE_OBJID,
                            new SpcStatementType(AuthenticodeObjectIdentifiers.SPC_INDIVIDUAL_SP_KEY_PURPOSE_OBJID))));
            if (!description.isEmpty() || !url.isEmpty()) {
                attributes.add(attribute(
                        AuthenticodeObjectIdentifiers.SPC_SP_OPUS_INFO_OBJID,
                        new SpcSpOpusInfo(description.isEmpty() ? null : description, url.isEmpty() ? null : url)));
            }
            return new DERSet(attributes.toArray(ASN1Encodable[]::new));
        }

        /** The attribute with the digest of the content, which PKCS #7 takes without its outer tag and length. */
        private Attribute messageDigest() {
            MessageDigest digest = Hashes.digest(hash);
            content.forEach(part -> digest.update(der(part)));
            return attribute(CMSAttributes.messageDigest, new DEROctetString(digest.digest()));
        }
    }

    @Override
    Unsigned unsigned(Path file, Sha2 hash) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            new ProgramLayout(file, channel).requireUnsigned();
        }
        return program(file, hash);
    }

    private static Program program(Path file, Sha2 hash) throws IOException {
        try (PEFile program = new PEFile(FileChannel.open(file))) {
            return new Program(
                    file, hash, ASN1Sequence.getInstance(program.createIndirectData(Hashes.algorithm(hash))));
        }
    }

    @Override
    Optional<byte[]> signedBytes(Path file, Sha2 hash, SignerInfo signer) throws IOException {
        ASN1Primitive own = program(file, hash).messageDigest().toASN1Primitive();
        return Optional.ofNullable(signer.getAuthenticatedAttributes())
                .filter(attributes -> Arrays.stream(attributes.toArray()).anyMatch(own::equals))
                .map(Authenticode::der);
    }

    @Override
    Optional<ContentInfo> signature(Path file) throws IOException {
        try (PEFile program = new PEFile(FileChannel.open(file))) {
            List<CMSSignedData> signatures = program.getSignatures();
            return signatures.size() == 1 ? Optional.of(signatures.get(0).toASN1Structure()) : Optional.empty();
        }
    }

    @Override
    void replaceSignature(Path file, Path target, ContentInfo signature) throws IOException {
        copy(file, target, signature);
    }

    @Override
    ASN1ObjectIdentifier timestampAttribute() {
        return AuthenticodeObjectIdentifiers.SPC_RFC3161_OBJID;
    }

    private static void copy(Path file, Path target, ContentInfo signature) throws IOException {
        try (OutputStream out = Files.newOutputStream(target)) {
            Files.copy(file, out);
        }
        try (PEFile program = new PEFile(FileChannel.open(target, READ, WRITE))) {
            program.setSignature(new CMSSignedData((CMSProcessable) null, signature));
        } catch (CMSException e) {
            throw new IOException(e);
        }
    }

    private static Attribute attribute(ASN1ObjectIdentifier type, ASN1Encodable value) {
        return new Attribute(type, new DERSet(value));
    }

    private static byte[] der(ASN1Encodable value) {
        try {
            return value.toASN1Primitive().getEncoded(ASN1Encoding.DER);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
