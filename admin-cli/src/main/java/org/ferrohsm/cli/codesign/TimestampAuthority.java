// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.codesign;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERSet;
import org.bouncycastle.asn1.cms.Attribute;
import org.bouncycastle.asn1.cms.AttributeTable;
import org.bouncycastle.asn1.cms.ContentInfo;
import org.bouncycastle.asn1.cms.SignerInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cms.jcajce.JcaSimpleSignerInfoVerifierBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.tsp.TSPException;
import org.bouncycastle.tsp.TimeStampRequest;
import org.bouncycastle.tsp.TimeStampRequestGenerator;
import org.bouncycastle.tsp.TimeStampResponse;
import org.bouncycastle.tsp.TimeStampToken;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.http.HttpAnswer;
import org.ferrohsm.core.http.HttpSender;
import org.ferrohsm.core.http.Proxies;
import org.ferrohsm.core.http.Retries;
import org.ferrohsm.core.openpgp.Sha2;

/** A server of RFC 3161. Its timestamp keeps a signature valid after the certificate has expired, and needs no key of ours. */
public final class TimestampAuthority {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(30);

    private final URI url;
    private final HttpSender sender;

    /** It sends nothing yet. Plain HTTP is usual for these servers, because their answers are signed. */
    public TimestampAuthority(String url, Proxies proxies) {
        try {
            this.url = new URI(url);
            if (!url.matches("(?i)https?://.*") || this.url.getHost() == null || this.url.getUserInfo() != null) {
                throw new URISyntaxException(url, "");
            }
        } catch (URISyntaxException e) {
            throw new CliException(
                    ExitCode.USAGE, "the address for timestamps must look like http://timestamp.example.org");
        }
        this.sender = new HttpSender(ANSWER_WITHIN, null, proxies);
    }

    /** Adds a timestamp to the signature of a program or a jar. False if it has one already. */
    public boolean stamp(Path file) {
        EmbeddedFormat format = EmbeddedFormat.of(file)
                .orElseThrow(() -> EmbeddedFormat.refused(file, "is neither a Windows program nor a jar"));
        ContentInfo signature;
        SignerInfo signer;
        try {
            signature = format.signature(file).orElseThrow(() -> notOurs(file));
            signer = EmbeddedFormat.signer(signature);
        } catch (IOException | IllegalArgumentException | IllegalStateException e) {
            throw EmbeddedFormat.refused(file, "has no signature that can be read: " + e.getMessage());
        }
        if (signer.getUnauthenticatedAttributes() != null) {
            if (new AttributeTable(signer.getUnauthenticatedAttributes()).get(format.timestampAttribute()) == null) {
                throw notOurs(file);
            }
            return false;
        }
        Attribute timestamp = new Attribute(
                format.timestampAttribute(),
                new DERSet(fetch(signer.getEncryptedDigest().getOctets())));
        ASN1Encodable[] parts = ASN1Sequence.getInstance(signature.getContent()).toArray();
        // The signers are the last part. The others stay as they are, because Windows accepts only its own version
        // number.
        parts[parts.length - 1] = new DERSet(new SignerInfo(
                signer.getSID(),
                signer.getDigestAlgorithm(),
                signer.getAuthenticatedAttributes(),
                signer.getDigestEncryptionAlgorithm(),
                signer.getEncryptedDigest(),
                new DERSet(timestamp)));
        try (Replacements one = new Replacements()) {
            ContentInfo stamped = new ContentInfo(signature.getContentType(), new DERSequence(parts));
            one.add(file, target -> format.replaceSignature(file, target, stamped));
            one.commit();
        }
        return true;
    }

    private static CliException notOurs(Path file) {
        return EmbeddedFormat.refused(file, "has no signature that `ferrohsm key sign` has written");
    }

    private ContentInfo fetch(byte[] signature) {
        TimeStampRequestGenerator generator = new TimeStampRequestGenerator();
        generator.setCertReq(true);
        TimeStampRequest request = generator.generate(
                Hashes.oid(Sha2.SHA256),
                Hashes.digest(Sha2.SHA256).digest(signature),
                BigInteger.valueOf(UUID.randomUUID().getLeastSignificantBits() & Long.MAX_VALUE));
        try {
            byte[] body = request.getEncoded();
            HttpAnswer answer = new Retries()
                    .send(() -> sender.send("POST", url, Map.of("Content-Type", "application/timestamp-query"), body));
            if (answer.status() != 200) {
                throw new IOException("it answered with " + answer.describe());
            }
            return verified(request, new TimeStampResponse(answer.body()));
        } catch (IOException | TSPException | OperatorCreationException | CertificateException e) {
            throw new CliException(ExitCode.DAMAGED, url + " gave no timestamp: " + e.getMessage());
        }
    }

    /** The timestamp, if it answers this request and its own certificate verifies it. Whom to trust is up to the file's verifiers. */
    private static ContentInfo verified(TimeStampRequest request, TimeStampResponse response)
            throws TSPException, OperatorCreationException, CertificateException {
        response.validate(request);
        TimeStampToken token = response.getTimeStampToken();
        if (token == null) {
            throw new TSPException(
                    "it refused with status " + response.getStatus() + ": " + response.getStatusString());
        }
        Optional<X509CertificateHolder> own = token.getCertificates().getMatches(null).stream()
                .filter(token.getSID()::match)
                .findFirst();
        token.validate(new JcaSimpleSignerInfoVerifierBuilder()
                .build(own.orElseThrow(() -> new TSPException("its answer lacks its certificate"))));
        return token.toCMSSignedData().toASN1Structure();
    }
}
