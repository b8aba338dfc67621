// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.codesign;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERSet;
import org.bouncycastle.asn1.cms.CMSObjectIdentifiers;
import org.bouncycastle.asn1.cms.ContentInfo;
import org.bouncycastle.asn1.cms.SignedData;
import org.bouncycastle.asn1.cms.SignerInfo;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.openpgp.Sha2;

/**
 * Signed jars, as in Java's JAR File Specification. The key signs the signature file itself, without CMS attributes. That file and
 * the manifest are written here, because Java's own writer differs between its versions.
 */
final class SignedJar extends EmbeddedFormat {
    private static final String SIGNATURE_FILE = "META-INF/FERROHSM.SF";
    private static final Pattern OWN_BLOCK = Pattern.compile("META-INF/FERROHSM\\.(RSA|EC)");
    private static final Pattern OF_SIGNATURE = Pattern.compile("(?is)META-INF/([^/]*\\.(SF|RSA|DSA|EC)|SIG-[^/]*)");

    /** The longest manifest that is read. It is parsed in memory. */
    private static final int LONGEST_MANIFEST = 2 << 20;

    /** Java refuses a longer manifest or signature file in a signed jar. */
    private static final int LONGEST_SIGNED = 16_000_000;

    private static final int LONGEST_LINE = 72;

    private record Jar(Path file, Sha2 hash, byte[] manifest, byte[] signatureFile) implements Unsigned {
        @Override
        public byte[] toBeSigned(String description, String url) {
            return signatureFile;
        }

        @Override
        public void write(Path target, String description, String url, CertificateChain chain, byte[] signature)
                throws IOException {
            SignedData data = new SignedData(
                    new DERSet(Hashes.identifier(hash)),
                    new ContentInfo(CMSObjectIdentifiers.data, null),
                    chain.all(),
                    null,
                    new DERSet(chain.signer(hash, null, signature)));
            Map<String, byte[]> first = new LinkedHashMap<>();
            first.put(JarFile.MANIFEST_NAME, manifest);
            first.put(SIGNATURE_FILE, signatureFile);
            first.put(
                    "META-INF/FERROHSM." + (chain.isRsa() ? "RSA" : "EC"),
                    new ContentInfo(CMSObjectIdentifiers.signedData, data).getEncoded(ASN1Encoding.DER));
            try (JarArchive jar = new JarArchive(file)) {
                jar.copy(target, first);
            }
        }
    }

    @Override
    Unsigned unsigned(Path file, Sha2 hash) throws IOException {
        try (JarArchive jar = new JarArchive(file)) {
            for (ZipEntry entry : jar.entries()) {
                if (OF_SIGNATURE.matcher(entry.getName()).matches()) {
                    throw refused(
                            file,
                            "is already signed, since it has " + PlainText.quoted(entry.getName())
                                    + ": use the jar as it was built");
                }
            }
            return build(file, jar, hash, LONGEST_MANIFEST);
        }
    }

    @Override
    Optional<byte[]> signedBytes(Path file, Sha2 hash, SignerInfo signer) throws IOException {
        try (JarArchive jar = new JarArchive(file)) {
            return Optional.of(build(file, jar, hash, LONGEST_SIGNED).signatureFile);
        }
    }

    /** Computes the manifest with the digest of each entry, and the signature file with the digests of that manifest. */
    private static Jar build(Path file, JarArchive jar, Sha2 hash, int longestManifest) throws IOException {
        Manifest old = manifest(file, jar, longestManifest);
        SortedMap<String, Map<String, String>> sections = new TreeMap<>();
        old.getEntries().forEach((name, attributes) -> sections.put(name, withoutDigests(attributes)));
        sections.values().removeIf(Map::isEmpty);
        MessageDigest digest = Hashes.digest(hash);
        String header = digest.getAlgorithm() + "-Digest";
        for (ZipEntry entry : jar.entries()) {
            if (!entry.isDirectory() && !JarArchive.isManifest(entry) && !isOwn(entry)) {
                jar.read(entry, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
                sections.computeIfAbsent(entry.getName(), name -> new LinkedHashMap<>())
                        .put(header, base64(digest.digest()));
            } else if (entry.isDirectory()) {
                jar.read(entry, OutputStream.nullOutputStream());
            }
        }
        Map<String, String> main = new LinkedHashMap<>();
        old.getMainAttributes().forEach((name, value) -> main.put(name.toString(), value.toString()));
        main.keySet().removeIf("Manifest-Version"::equalsIgnoreCase);
        byte[] mainSection = section("Manifest-Version", "1.0", main);

        ByteArrayOutputStream manifest = new ByteArrayOutputStream();
        ByteArrayOutputStream digests = new ByteArrayOutputStream();
        manifest.writeBytes(mainSection);
        for (Map.Entry<String, Map<String, String>> each : sections.entrySet()) {
            byte[] section = section("Name", each.getKey(), each.getValue());
            manifest.writeBytes(section);
            digests.writeBytes(section("Name", each.getKey(), Map.of(header, base64(digest.digest(section)))));
        }
        Map<String, String> whole = new LinkedHashMap<>();
        whole.put("Created-By", "FerroHSM");
        whole.put(header + "-Manifest", base64(digest.digest(manifest.toByteArray())));
        whole.put(header + "-Manifest-Main-Attributes", base64(digest.digest(mainSection)));
        ByteArrayOutputStream signatureFile = new ByteArrayOutputStream();
        signatureFile.writeBytes(section("Signature-Version", "1.0", whole));
        digests.writeTo(signatureFile);
        if (Math.max(manifest.size(), signatureFile.size()) > LONGEST_SIGNED) {
            throw refused(file, "has so many names that its manifest would exceed the 16 MB that Java reads");
        }
        return new Jar(file, hash, manifest.toByteArray(), signatureFile.toByteArray());
    }

    private static Manifest manifest(Path file, JarArchive jar, int longest) throws IOException {
        Optional<? extends ZipEntry> entry =
                jar.entries().stream().filter(JarArchive::isManifest).findFirst();
        byte[] content = entry.isPresent() ? content(file, jar, entry.get(), longest) : new byte[0];
        try {
            return new Manifest(new ByteArrayInputStream(content));
        } catch (IOException | IllegalArgumentException e) {
            throw refused(file, "has a manifest that Java cannot read: " + e.getMessage());
        }
    }

    /** A section's attributes, except digests. A digest for an absent entry would sign whatever is added under that name later. */
    private static Map<String, String> withoutDigests(Attributes attributes) {
        Map<String, String> kept = new LinkedHashMap<>();
        attributes.forEach((name, value) -> kept.put(name.toString(), value.toString()));
        kept.keySet().removeIf(name -> name.toLowerCase(Locale.ROOT).endsWith("-digest"));
        return kept;
    }

    /** A section of a manifest, which begins with one header and ends with an empty line. */
    private static byte[] section(String name, String value, Map<String, String> others) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        writeHeader(out, name, value);
        others.forEach((each, text) -> writeHeader(out, each, text));
        out.writeBytes("\r\n".getBytes(UTF_8));
        return out.toByteArray();
    }

    /** Writes a header in lines of at most 72 bytes, each of which ends with a whole character. */
    private static void writeHeader(ByteArrayOutputStream out, String name, String value) {
        byte[] text = (name + ": " + value).getBytes(UTF_8);
        for (int from = 0, to; from < text.length; from = to) {
            to = Math.min(text.length, from + LONGEST_LINE - (from == 0 ? 0 : 1));
            while (to < text.length && (text[to] & 0xc0) == 0x80) {
                to--;
            }
            out.write(text, from, to - from);
            out.writeBytes((to < text.length ? "\r\n " : "\r\n").getBytes(UTF_8));
        }
    }

    @Override
    Optional<ContentInfo> signature(Path file) throws IOException {
        try (JarArchive jar = new JarArchive(file)) {
            for (ZipEntry entry : jar.entries()) {
                if (OWN_BLOCK.matcher(entry.getName()).matches()) {
                    return Optional.ofNullable(ContentInfo.getInstance(content(file, jar, entry, LONGEST_MANIFEST)));
                }
            }
            return Optional.empty();
        }
    }

    @Override
    void replaceSignature(Path file, Path target, ContentInfo signature) throws IOException {
        try (JarArchive jar = new JarArchive(file)) {
            Map<String, byte[]> first = new LinkedHashMap<>();
            for (ZipEntry entry : jar.entries()) {
                if (OWN_BLOCK.matcher(entry.getName()).matches()) {
                    first.put(entry.getName(), signature.getEncoded(ASN1Encoding.DER));
                } else if (JarArchive.isManifest(entry) || isOwn(entry)) {
                    first.put(entry.getName(), content(file, jar, entry, LONGEST_SIGNED));
                }
            }
            jar.copy(target, first);
        }
    }

    @Override
    ASN1ObjectIdentifier timestampAttribute() {
        return PKCSObjectIdentifiers.id_aa_signatureTimeStampToken;
    }

    /** Whether the entry is one of the two that our signature adds. */
    private static boolean isOwn(ZipEntry entry) {
        return entry.getName().equals(SIGNATURE_FILE)
                || OWN_BLOCK.matcher(entry.getName()).matches();
    }

    private static byte[] content(Path file, JarArchive jar, ZipEntry entry, int longest) throws IOException {
        if (entry.getSize() > longest) {
            throw refused(file, "is too large: " + entry.getName() + " can have at most " + (longest >> 20) + " MiB");
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        jar.read(entry, out);
        return out.toByteArray();
    }

    private static String base64(byte[] digest) {
        return Base64.getEncoder().encodeToString(digest);
    }
}
