// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.codesign;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.cms.ContentInfo;
import org.bouncycastle.asn1.cms.SignedData;
import org.bouncycastle.asn1.cms.SignerInfo;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.openpgp.Sha2;

/**
 * A kind of file that holds its own signature (docs/spec/signed-files.md). What the key signs depends only on the file, the hash, the
 * description and the address, so everybody who has a copy of the file can compute it.
 */
public abstract sealed class EmbeddedFormat permits Authenticode, SignedJar {
    /** A file that has no signature yet, as it was when it was read. */
    public interface Unsigned {
        /** What the key signs. Only Authenticode has room for a description and an address; each can be empty. */
        byte[] toBeSigned(String description, String url);

        Sha2 hash();

        /** The digest of {@link #toBeSigned}, in hexadecimal. */
        default String digest(String description, String url) {
            return Hashes.hex(hash(), toBeSigned(description, url));
        }

        /** Writes the signed file to {@code target}, which exists. {@code signature} is the key's, of {@link #toBeSigned}. */
        void write(Path target, String description, String url, CertificateChain chain, byte[] signature)
                throws IOException;
    }

    /** The format for which {@link SignatureFormat#isEmbedded} is true. */
    public static EmbeddedFormat of(SignatureFormat format) {
        return format == SignatureFormat.JAR ? new SignedJar() : new Authenticode();
    }

    /** The format that a file's first bytes suggest. Empty if it is neither a program nor a jar. */
    public static Optional<EmbeddedFormat> of(Path file) {
        try {
            return switch (start(file, 2)) {
                case "MZ" -> Optional.of(new Authenticode());
                case "PK" -> Optional.of(new SignedJar());
                default -> Optional.empty();
            };
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /**
     * Reads a file that is to be signed.
     *
     * @throws CliException if it has another format, is damaged or signed, or has parts that the signature would not cover
     */
    public final Unsigned read(Path file, Sha2 hash) {
        try {
            return unsigned(file, hash);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** The same for a file that may be anything. Empty where {@link #read} refuses. */
    public final Optional<Unsigned> readIfUnsigned(Path file, Sha2 hash) {
        try {
            return Files.isRegularFile(file) ? Optional.of(read(file, hash)) : Optional.empty();
        } catch (CliException e) {
            return Optional.empty();
        }
    }

    /** The digest that the key has signed for a signed file, in hexadecimal. Empty if it has no signature that fits its content. */
    public final Optional<String> signedDigest(Path file) {
        try {
            Optional<SignerInfo> signer = signature(file).map(EmbeddedFormat::signer);
            for (Sha2 hash : Sha2.values()) {
                if (signer.isPresent()
                        && signer.get().getDigestAlgorithm().getAlgorithm().equals(Hashes.oid(hash))) {
                    return signedBytes(file, hash, signer.get()).map(bytes -> Hashes.hex(hash, bytes));
                }
            }
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            // The libraries have no one exception for a malformed signature.
            return Optional.empty();
        }
    }

    abstract Unsigned unsigned(Path file, Sha2 hash) throws IOException;

    /** What the key has signed for a signed file; empty if that is not for this content. */
    abstract Optional<byte[]> signedBytes(Path file, Sha2 hash, SignerInfo signer) throws IOException;

    /** The file's signature, if it has exactly one of the kind that {@link Unsigned#write} writes. */
    abstract Optional<ContentInfo> signature(Path file) throws IOException;

    /** Writes a signed file to {@code target}, which exists, with another signature in place of its own. */
    abstract void replaceSignature(Path file, Path target, ContentInfo signature) throws IOException;

    /** The unsigned attribute that holds a timestamp of RFC 3161. */
    abstract ASN1ObjectIdentifier timestampAttribute();

    static SignerInfo signer(ContentInfo signature) {
        if (signature.getContent() == null) {
            throw new IllegalArgumentException("its signature is empty");
        }
        var signers = SignedData.getInstance(signature.getContent()).getSignerInfos();
        if (signers.size() != 1) {
            throw new IllegalArgumentException("its signature has " + signers.size() + " signers");
        }
        return SignerInfo.getInstance(signers.getObjectAt(0));
    }

    /** The first bytes of a file, as text with one character for each. */
    static String start(Path file, int length) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(length), ISO_8859_1);
        }
    }

    static CliException refused(Path file, String why) {
        return new CliException(ExitCode.INVALID, file + " " + why);
    }

    static CliException unreadable(Path file, IOException failure) {
        return new CliException(
                ExitCode.NOT_FOUND,
                file + " cannot be read: "
                        + (failure instanceof AccessDeniedException ? "permission denied" : failure.getMessage()));
    }
}
