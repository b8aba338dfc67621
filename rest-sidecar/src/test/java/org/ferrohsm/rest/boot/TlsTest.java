// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses OpenSSL, as an operator would. */
class TlsTest {
    private static final String NEW = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes ";

    @TempDir
    Path folder;

    private Site site;

    @BeforeEach
    void open() throws IOException {
        site = new Site(
                folder, Map.of("serve.listen", "https://127.0.0.1:0", "serve.listen-mtls", "https://127.0.0.1:0"));
    }

    @AfterEach
    void close() throws IOException {
        site.close();
    }

    @Test
    void the_certificate_is_replaced_once_its_key_is_there_too() throws Exception {
        assertEquals("600\n", sh("stat -c %a tls.key"));
        sh("cp tls.crt old.crt; " + NEW
                + "-subj /CN=new -addext subjectAltName=DNS:localhost -keyout new.key -out tls.crt");
        site.service.refresh();
        assertTrue(live("old.crt").contains("live"));
        sh("openssl ec -in new.key -out tls.key");
        site.service.refresh();
        assertTrue(live("tls.crt").contains("live"));
    }

    @Test
    void its_own_certificate_is_renewed_while_it_runs_and_an_operators_never() throws Exception {
        sh("cp tls.crt first.crt");
        site.stepClock(Duration.ofDays(400));
        site.service.refresh();
        String later = " -x509_strict -attime " + site.clock.instant().getEpochSecond();
        assertTrue(live("ca.crt" + later).contains("live"));
        assertTrue(live("first.crt" + later).contains("live"));

        sh(NEW + "-days 1 -subj /CN=mine -keyout tls.key -out tls.crt; cp tls.crt mine.crt");
        site.service.refresh();
        site.service.refresh();
        sh("cmp tls.crt mine.crt");
    }

    @Test
    void a_certificate_needs_the_right_authority_name_and_purpose() throws Exception {
        sh("mkdir clients; for n in ca twin; do " + NEW + "-subj /CN=ca -keyout $n.key -out $n.crt; done");
        bind("ci", "dns:ci.example");
        bind("cd", "dns:cd.example");
        for (String wrong : List.of(
                "twin DNS:ci.example clientAuth",
                "ca DNS:other.example clientAuth",
                "ca email:ci.example clientAuth",
                "ca DNS:ci.example serverAuth",
                "ca DNS:ci.example,DNS:cd.example clientAuth")) {
            issue(wrong);
            assertTrue(whoami("").contains("unauthenticated"), wrong);
        }
        issue("ca DNS:ci.example clientAuth");
        assertTrue(whoami("").contains("\"name\":\"ci\""));
        assertTrue(whoami("Origin: https://evil.example\r\n").contains("browsers"));

        Files.writeString(
                folder.resolve("ca.cnf"),
                "[c]\ndatabase=index\ndefault_md=sha256\ncertificate=ca.crt\nprivate_key=ca.key\n");
        for (String change : List.of(
                "touch index; ca='openssl ca -config ca.cnf -name c'; $ca -revoke me.crt; $ca -gencrl -crldays 1 -out clients/ca.crl",
                ": >clients/ca.crl")) {
            sh(change);
            site.service.refresh();
            assertTrue(whoami("").contains("unauthenticated"), change);
        }
        assertEquals(1, site.log.size(), site.log.toString());
    }

    private void bind(String client, String name) throws IOException {
        site.client(client, "*");
        String secret = site.credentialWithoutIdentity(client, 1, Optional.of("uid:990"))
                .secret();
        Files.writeString(
                folder.resolve("clients/" + client + ".credential"),
                "ferrohsm-certificate-credential 1 " + name + "\n" + secret + "\n"
                        + Files.readString(folder.resolve("ca.crt")));
        site.service.refresh();
    }

    private void issue(String words) throws Exception {
        sh(
                "set " + words + "; " + NEW
                        + "-subj /CN=me -CA $1.crt -CAkey $1.key -addext subjectAltName=$2 -addext extendedKeyUsage=$3 -keyout me.key -out me.crt");
    }

    private String whoami(String headers) throws Exception {
        return get(site.service.mtlsPort(), "/api/v1/whoami", headers, "-CAfile tls.crt -cert me.crt -key me.key");
    }

    private String live(String trusted) throws Exception {
        return get(URI.create(site.service.url()).getPort(), "/health/live", "", "-CAfile " + trusted);
    }

    private String get(int port, String path, String headers, String options) throws Exception {
        return sh("printf 'GET " + path + " HTTP/1.0\r\n" + headers
                + "\r\n' | timeout 300 openssl s_client -quiet -ignore_unexpected_eof"
                + " -verify_return_error -verify_hostname localhost -connect 127.0.0.1:" + port + " " + options);
    }

    private String sh(String script) throws Exception {
        Process process = new ProcessBuilder("sh", "-ec", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}
