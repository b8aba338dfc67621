// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.http;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Security;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.text.PemBlock;
import org.jspecify.annotations.Nullable;

/**
 * The CAs that are trusted where the user names none: Java's, and on our own runtime also the system's. Nothing updates that
 * runtime's trust store, so scripts/runtime.sh lists the system's bundles in a security property.
 */
public final class DefaultTrust {
    /** Parsing the CAs takes longer than a request. A bundle that has been updated since is read again. */
    private record Parsed(Path bundle, FileTime modified, long size, SSLContext context) {}

    private static final AtomicReference<@Nullable Parsed> LATEST = new AtomicReference<>();

    private DefaultTrust() {}

    public static List<X509Certificate> roots() {
        return roots(bundle());
    }

    /** Empty if Java's default context trusts the same. */
    static Optional<SSLContext> context() {
        return bundle().map(DefaultTrust::context);
    }

    static SSLContext context(Path bundle) {
        try {
            FileTime modified = Files.getLastModifiedTime(bundle);
            long size = Files.size(bundle);
            Parsed latest = LATEST.get();
            if (latest == null || !latest.equals(new Parsed(bundle, modified, size, latest.context))) {
                latest = new Parsed(bundle, modified, size, Authorities.trusting(roots(Optional.of(bundle))));
                LATEST.set(latest);
            }
            return latest.context;
        } catch (GeneralSecurityException | IOException e) {
            throw Fault.GENERAL_ERROR.because("cannot set up TLS: " + e.getMessage(), e);
        }
    }

    static List<X509Certificate> roots(Optional<Path> bundle) {
        List<X509Certificate> roots = new ArrayList<>();
        try {
            TrustManagerFactory java = TrustManagerFactory.getInstance("PKIX");
            java.init((KeyStore) null);
            roots.addAll(List.of(((X509TrustManager) java.getTrustManagers()[0]).getAcceptedIssuers()));
        } catch (GeneralSecurityException e) {
            throw Fault.GENERAL_ERROR.because("cannot read Java's trust store: " + e.getMessage(), e);
        }
        bundle.ifPresent(file -> roots.addAll(read(file)));
        return roots;
    }

    private static Optional<Path> bundle() {
        String bundles = Security.getProperty("ferrohsm.ca.bundles");
        return bundles == null || System.getProperty("javax.net.ssl.trustStore") != null
                ? Optional.empty()
                : Stream.of(bundles.split(",", -1))
                        .map(Path::of)
                        // On Windows they are relative to a drive, where any user could create them.
                        .filter(file -> file.isAbsolute() && Files.isReadable(file))
                        .findFirst();
    }

    /** A bad entry must not cut off the servers of the other CAs, among which may be the store's seal. */
    private static List<X509Certificate> read(Path bundle) {
        String text;
        try {
            text = Files.readString(bundle, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw Fault.GENERAL_ERROR.because("cannot read the system's CAs in " + bundle + ": " + e.getMessage(), e);
        }
        return Stream.of(text.split("(?=-----BEGIN )", -1))
                .flatMap(DefaultTrust::parse)
                .toList();
    }

    private static Stream<X509Certificate> parse(String entry) {
        try {
            return PemBlock.certificates(entry.getBytes(StandardCharsets.ISO_8859_1)).stream();
        } catch (CertificateException e) {
            return Stream.empty();
        }
    }
}
