// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.ProviderException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * A key pair in the token, whose newest version that has a valid certificate and can sign is read at each use. A rotation retires a key
 * at once, so any interval between two readings would be one of failed handshakes.
 */
final class CertifiedKey {
    private static final Log LOG = LogFactory.getLog(CertifiedKey.class);
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);
    private static final long PAUSE_MILLIS = 20;

    private final KeyStore token;
    private final String label;
    private final Clock clock;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    /** The {@link System#nanoTime} at which handshakes stop waiting, while the key lacks its certificate. */
    private final AtomicReference<@Nullable Long> deadline = new AtomicReference<>();

    /** The alias of the version that served before the newest had a valid certificate. It saves a listing of the token. */
    private volatile String older;

    private volatile @Nullable KeyVersion lastValid;

    /** @throws ProviderException if no version can serve */
    CertifiedKey(KeyStore token, String label, Clock clock) {
        this.token = token;
        this.clock = clock;
        this.label = label;
        this.older = label;
        current(false);
    }

    String label() {
        return label;
    }

    /** @throws ProviderException with the reason, if no version can serve */
    KeyVersion current() {
        return current(false);
    }

    /** @throws ProviderException also if no version has a valid certificate */
    Instant expiry() {
        KeyVersion version = current();
        version.invalidity(clock.instant()).ifPresent(reason -> {
            throw new ProviderException("the key " + label + " has no valid certificate: " + reason
                    + ". Give it one with `ferrohsm cert sign` or `cert import`");
        });
        return version.expiry();
    }

    /** @param waits whether to wait for the new certificate after {@code key rotate}, which an event loop must never do */
    KeyVersion current(boolean waits) {
        try {
            while (true) {
                KeyVersion version = newest();
                if (version != null) {
                    deadline.set(null);
                    return version;
                }
                boolean isUncertified = token.isKeyEntry(label) && token.getCertificate(label) == null;
                if (waits && isUncertified && hasTime()) {
                    Thread.sleep(PAUSE_MILLIS);
                } else if (isUncertified || read(label) == null) {
                    throw new ProviderException(problem(isUncertified));
                }
            }
        } catch (GeneralSecurityException e) {
            throw new ProviderException("cannot read the key " + label + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProviderException("interrupted while waiting for a certificate for the key " + label, e);
        }
    }

    private boolean hasTime() {
        long now = System.nanoTime();
        if (deadline.compareAndSet(null, now + LONGEST_WAIT.toNanos())) {
            LOG.warn("The key " + label + " has no certificate. TLS handshakes wait up to " + LONGEST_WAIT.toSeconds()
                    + " seconds for one, and then fail");
        }
        Long end = deadline.get();
        return end == null || end - now > 0;
    }

    private String problem(boolean isUncertified) throws KeyStoreException {
        if (isUncertified) {
            return "the key " + label + " has no certificate: give it one with `ferrohsm cert sign` or `cert import`";
        }
        return token.isKeyEntry(label)
                ? "the key " + label + " cannot sign: see its state with `ferrohsm key show`"
                : "no key, or more than one, has the label " + label + ": see `ferrohsm key list`";
    }

    /** Without a valid version, the newest one serves: peers can then say what is wrong, and probes still get an answer. */
    private @Nullable KeyVersion newest() throws GeneralSecurityException {
        KeyVersion newest = read(label);
        KeyVersion valid = valid(newest);
        if (valid != null) {
            older = label;
            return valid;
        }
        valid = valid(read(older));
        if (valid != null) {
            return valid;
        }
        for (String alias : olderAliases()) {
            KeyVersion version = read(alias);
            valid = valid(version);
            if (valid != null) {
                older = alias;
                return valid;
            }
            newest = newest == null ? version : newest;
        }
        return newest;
    }

    /**
     * The version with a chain that is valid now, if there is one. A key has one certificate in the token, so after a renewal that
     * begins later, only this object still has the valid one.
     */
    private @Nullable KeyVersion valid(@Nullable KeyVersion version) {
        if (version == null) {
            return null;
        }
        Instant now = clock.instant();
        String invalidity = version.invalidity(now).orElse(null);
        if (invalidity == null) {
            lastValid = version;
            return version;
        }
        if (reported.add(invalidity)) {
            LOG.warn("TLS with the key " + label + ": " + invalidity + ". It is served only if no other is valid");
        }
        KeyVersion last = lastValid;
        return last != null && last.hasKeyOf(version) && last.invalidity(now).isEmpty()
                ? new KeyVersion(version.key(), last.chain())
                : null;
    }

    /** NAME@10, NAME@9 and so on. */
    private List<String> olderAliases() throws KeyStoreException {
        return Collections.list(token.aliases()).stream()
                .filter(Pattern.compile(Pattern.quote(label) + "@\\d+").asMatchPredicate())
                .sorted(Comparator.comparingInt(String::length)
                        .thenComparing(Comparator.naturalOrder())
                        .reversed())
                .toList();
    }

    /** A version that cannot sign has no chain. The certificate is read twice, in case the alias passes to another key. */
    private @Nullable KeyVersion read(String alias) throws GeneralSecurityException {
        Certificate[] chain = token.getCertificateChain(alias);
        return chain != null
                        && token.getKey(alias, null) instanceof PrivateKey key
                        && chain[0].equals(token.getCertificate(alias))
                ? new KeyVersion(
                        key,
                        Arrays.stream(chain).map(X509Certificate.class::cast).toList())
                : null;
    }
}
