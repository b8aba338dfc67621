// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.codesign;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.ferrohsm.cli.codesign.EmbeddedFormat.Unsigned;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.source.Corpus;
import org.ferrohsm.core.openpgp.Sha2;
import org.junit.jupiter.api.Test;

/**
 * Any bytes as a Windows program, a jar or a jar's manifest. A file that is accepted before the votes must take its signature after
 * them, and that must be for the digest that approvers have compared.
 */
class ArtifactFuzzTest {
    private static final CertificateChain CHAIN = chain();
    private static final Path FILE = temporary();
    private static final Path SIGNED = temporary();

    @Test
    void a_file_is_signed_or_refused_but_never_causes_an_internal_error() throws IOException {
        Corpus.check("artifact", ArtifactFuzzTest::signs);
    }

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) {
        signs(input);
    }

    private static boolean signs(byte[] input) {
        try {
            // A changed entry fails its CRC, so a manifest gets its jar here.
            if (EmbeddedFormat.of(Files.write(FILE, input)).isEmpty()) {
                Files.write(FILE, jar(JarFile.MANIFEST_NAME, input));
            }
            EmbeddedFormat format = EmbeddedFormat.of(FILE).orElseThrow();
            boolean isSigned = format.signedDigest(FILE).isPresent();
            Unsigned unsigned;
            try {
                unsigned = format.read(FILE, Sha2.SHA256);
            } catch (CliException refused) {
                return isSigned;
            }
            unsigned.write(SIGNED, "", "", CHAIN, new byte[64]);
            assertEquals(Optional.of(unsigned.digest("", "")), format.signedDigest(SIGNED));
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A jar with one entry. */
    static byte[] jar(String name, byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(content);
        }
        return bytes.toByteArray();
    }

    private static CertificateChain chain() {
        try (InputStream in = ArtifactFuzzTest.class.getResourceAsStream("/code-signing.pem")) {
            return CertificateChain.read(in.readAllBytes(), "", Instant.parse("2100-01-01T00:00:00Z"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path temporary() {
        try {
            Path file = Files.createTempFile("ferrohsm-artifact", "");
            file.toFile().deleteOnExit();
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
