// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.X509TrustManager;
import org.ferrohsm.core.http.Authorities;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The service's certificate and key, and a file of CAs, as editors, Windows and mail save them. */
class SavedPemTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "UTF-8, '\uFEFF', '\r\n', ''",
        "UTF-16, '', '\r\n', ''",
        "windows-1252, 'Grüße\n', '\n> ', 'Jörg'",
        "UTF-8, '', '\n\u00A0 ', '\n\n# the end'"
    })
    void each_file_is_read_in_every_form(String encoding, String before, String lineEnd, String after)
            throws Exception {
        Made made = Made.create();
        Charset charset = Charset.forName(encoding);
        Path saved = Files.writeString(
                folder.resolve("tls.crt"), before + made.certificate().replace("\n", lineEnd) + after, charset);
        Files.writeString(folder.resolve("tls.key"), before + made.key().replace("\n", lineEnd) + after, charset);

        ServerCertificate server = new ServerCertificate(folder);
        assertTrue(server.loadIfChanged().isPresent());
        assertEquals(made.certificate(), Pem.write("CERTIFICATE", server.read().getEncoded()));
        X509TrustManager trust = (X509TrustManager) Authorities.managers(Files.readAllBytes(saved))[0];
        assertEquals(List.of(server.read()), List.of(trust.getAcceptedIssuers()));
    }

    @Test
    void a_chain_that_is_cut_off_is_refused_for_that() throws Exception {
        Made made = Made.create();
        Files.writeString(
                folder.resolve("tls.crt"),
                made.certificate() + made.certificate().substring(0, 99));
        Files.writeString(folder.resolve("tls.key"), made.key());
        String said = String.valueOf(assertThrows(IOException.class, new ServerCertificate(folder)::loadIfChanged)
                .getMessage());
        assertTrue(said.contains("tls.crt") && said.contains("incomplete"), said);
    }

    /** A certificate and its key in PEM. */
    private record Made(String certificate, String key) {
        static Made create() throws Exception {
            ServiceCa ca = ServiceCa.create(Instant.now());
            return new Made(ca.pem(), Pem.write("PRIVATE KEY", ca.key().getEncoded()));
        }
    }
}
