// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefaultTrustTest {
    private static final String BUNDLE = """
            # One that was cut off
            -----BEGIN CERTIFICATE-----
            MIIBcDCC
            -----BEGIN CERTIFICATE-----
            MIIBcDCCARegAwIBAgIUfgteql9EYvUzTYhtkrwaXUKx2rkwCgYIKoZIzj0EAwIw
            DTELMAkGA1UEAwwCY2EwIBcNMjYxMjI2MTczMTI2WhgPMjEyNjEyMDIxNzMxMjZa
            MA0xCzAJBgNVBAMMAmNhMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAECTruDRxr
            tpcsl7Fai9g8sD5ZpAaPvtMp5P1hMHHlgxTVcp5mRA/SiEXUoy7RH25/wYg4zBUE
            NSSkt0lRVDT6gaNTMFEwHQYDVR0OBBYEFCZgFLg4Vswsef7Yls2MpIymAt0PMB8G
            A1UdIwQYMBaAFCZgFLg4Vswsef7Yls2MpIymAt0PMA8GA1UdEwEB/wQFMAMBAf8w
            CgYIKoZIzj0EAwIDRwAwRAIgZbPZQFNFxHTkQCZp/T7YL4FLTnEOIUBBGq6jXbMX
            H0oCIGRvAOUcEVc5ETc3fzVRSysFbuYGYjwyNav4YzUCBNGY
            -----END CERTIFICATE-----
            """;

    @Test
    void a_bundle_adds_its_sound_certificates_to_those_of_java(@TempDir Path folder) throws IOException {
        List<X509Certificate> ofJava = DefaultTrust.roots(Optional.empty());
        List<X509Certificate> all = DefaultTrust.roots(Optional.of(Files.writeString(folder.resolve("cas"), BUNDLE)));
        assertEquals(ofJava.size() + 1, all.size());
        assertEquals("CN=ca", all.get(ofJava.size()).getSubjectX500Principal().getName());
    }

    @Test
    void a_bundle_is_parsed_again_only_after_it_has_changed(@TempDir Path folder) throws IOException {
        Path bundle = Files.writeString(folder.resolve("cas"), BUNDLE);
        SSLContext first = DefaultTrust.context(bundle);
        assertSame(first, DefaultTrust.context(bundle));
        Files.writeString(bundle, "");
        assertNotSame(first, DefaultTrust.context(bundle));
    }

    @Test
    void an_installed_java_keeps_its_own_trust() {
        assertEquals(Optional.empty(), DefaultTrust.context());
    }
}
