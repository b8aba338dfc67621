// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ferrohsm.rest.http.Causes;
import org.jspecify.annotations.Nullable;

/** Keeps {@code tls.crt} valid. The key stays the same, so only one file changes and a crash cannot leave two that do not match. */
public final class AcmeRenewal implements AutoCloseable {
    /** With doubling, this stays below the five failures an hour that Let's Encrypt allows. */
    private static final Duration FIRST_PAUSE = Duration.ofMinutes(5);

    private static final int MAX_DOUBLINGS = 5;

    private final AcmeServer server;
    private final ServerCertificate certificate;
    private final String host;
    private final Consumer<String> log;
    private final Clock clock;
    private volatile Instant nextAttempt = Instant.MIN;
    private volatile int failures;
    private @Nullable Thread worker;

    public AcmeRenewal(
            AcmeServer server, ServerCertificate certificate, String host, Consumer<String> log, Clock clock) {
        this.server = server;
        this.certificate = certificate;
        this.host = host.toLowerCase(Locale.ROOT);
        this.log = log;
        this.clock = clock;
    }

    /** Looks at the certificate in the background, unless it is too soon. An attempt that is still running by then is ended. */
    public synchronized void refresh() {
        if (clock.instant().isAfter(nextAttempt)) {
            close();
            nextAttempt = clock.instant().plus(FIRST_PAUSE.multipliedBy(1L << Math.min(failures, MAX_DOUBLINGS)));
            int failed = failures;
            worker = new Thread(() -> failures = renewIfDue() ? 0 : failed + 1, "ferrohsm-acme");
            worker.setDaemon(true);
            worker.start();
        }
    }

    private boolean renewIfDue() {
        try {
            if (isDue(certificate.read())) {
                ServerCertificate.writePrivately(
                        certificate.file(),
                        server.order(
                                host, certificate.keyPair(), certificate.file().resolveSibling("acme.key")));
            }
            return true;
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            log.accept("no certificate for " + host + " from " + server.directory() + ": " + Causes.of(e)
                    + ". Trying again at " + nextAttempt.truncatedTo(ChronoUnit.SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    /** Whether it is self-signed, for another host, or in the last third of its life. */
    private boolean isDue(X509Certificate present) throws GeneralSecurityException {
        Instant end = present.getNotAfter().toInstant();
        return present.getIssuerX500Principal().equals(present.getSubjectX500Principal())
                || Stream.ofNullable(present.getSubjectAlternativeNames())
                        .flatMap(Collection::stream)
                        .noneMatch(name -> host.equals(name.get(1)))
                || clock.instant()
                        .isAfter(end.minus(
                                Duration.between(present.getNotBefore().toInstant(), end)
                                        .dividedBy(3)));
    }

    @Override
    public synchronized void close() {
        if (worker != null) {
            worker.interrupt();
        }
    }
}
