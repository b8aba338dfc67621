// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.security.Security;
import java.security.cert.Certificate;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.ferrohsm.test.TestToken;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.test.context.TestPropertySource;

class WithTestTokenTest {
    private static final String WITHOUT = "spring.autoconfigure.exclude=org.springframework.boot.";

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Application {}

    @SpringBootTest(
            classes = Application.class,
            webEnvironment = WebEnvironment.RANDOM_PORT,
            properties = {
                "server.address=127.0.0.1",
                "server.ssl.bundle=web",
                "ferrohsm.ssl.bundle.web.key=api",
                "ferrohsm.mode=daemon",
                "ferrohsm.pin=env:NO_SUCH_PIN"
            })
    abstract static class Server {
        @Autowired
        TestToken token;

        @Autowired
        SslBundles bundles;

        @Autowired
        @Qualifier("ferrohsmHealthIndicator")
        HealthIndicator indicator;

        @Value("${local.server.port}")
        int port;

        Health health() {
            return Objects.requireNonNull(indicator.health());
        }

        Certificate served() throws IOException {
            try (SSLSocket socket = (SSLSocket) bundles.getBundle(WithTestToken.TRUST_BUNDLE)
                    .createSslContext()
                    .getSocketFactory()
                    .createSocket("127.0.0.1", port)) {
                socket.setSoTimeout(60_000);
                socket.startHandshake();
                return socket.getSession().getPeerCertificates()[0];
            }
        }

        @Test
        void the_name_belongs_to_the_token_of_this_context() {
            assertSame(Security.getProvider("FerroHSM"), token.provider());
        }

        @Test
        void a_handshake_after_a_rotation_gets_the_new_certificate_once_there_is_one() throws Exception {
            token.rotate("api");
            Health health = health();
            assertEquals(Status.DOWN, health.getStatus());
            assertTrue(health.getDetails().toString().contains("api has no certificate"), health.toString());

            FutureTask<Certificate> waiting = new FutureTask<>(this::served);
            new Thread(waiting).start();
            while (!waiting.isDone() && !aHandshakeWaits()) {
                Thread.onSpinWait();
            }
            assertEquals(token.certify("api"), waiting.get(1, TimeUnit.MINUTES));
            assertEquals(Status.UP, health().getStatus());
        }

        private static boolean aHandshakeWaits() {
            return Thread.getAllStackTraces().values().stream()
                    .anyMatch(stack -> stack.length > 0
                            && stack[0].getMethodName().startsWith("sleep")
                            && Arrays.toString(stack).contains("CertifiedKey"));
        }

        @Test
        void a_renewed_certificate_is_served_at_once() throws Exception {
            assertEquals(token.keyStore().getCertificate("api"), served());
            assertEquals(token.certify("api"), served());
        }
    }

    @Nested
    @WithTestToken
    @TestPropertySource(properties = WITHOUT + "jetty.autoconfigure.servlet.JettyServletWebServerAutoConfiguration")
    class OnTomcat extends Server {}

    @Nested
    @WithTestToken(profile = "strict", keys = "invoices")
    @TestPropertySource(properties = WITHOUT + "tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration")
    class OnJetty extends Server {
        @Test
        void the_annotation_chooses_the_profile_and_further_keys() throws Exception {
            assertEquals("strict", token.provider().status().profile());
            assertTrue(token.keyStore().isKeyEntry("invoices"));
        }

        @Test
        void an_application_without_the_annotation_does_not_open_the_real_token() {
            SpringApplicationBuilder real = new SpringApplicationBuilder(Application.class)
                    .web(WebApplicationType.NONE)
                    .properties("ferrohsm.settings.store=memory:");
            Throwable refusal = NestedExceptionUtils.getMostSpecificCause(assertThrows(Exception.class, real::run));
            assertTrue(String.valueOf(refusal.getMessage()).contains("@WithTestToken"), refusal.toString());
        }
    }
}
