// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.remote;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.ferrohsm.core.config.RemoteFile;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.platform.Durable;
import org.jspecify.annotations.Nullable;

/** Makes trusted connections to the nodes that a client's file names. */
final class Dialer {
    /** One address of a node. */
    record Address(RemoteFile.Node node, InetSocketAddress socket) {
        @Override
        public String toString() {
            String number = socket.getAddress().getHostAddress();
            return node + (number.equals(node.host()) || node.host().contains(":") ? "" : " (" + number + ")");
        }
    }

    /** The node's certificate is wrong, so it gets no credential. */
    static final class UntrustedException extends IOException {
        private static final long serialVersionUID = 1L;

        UntrustedException(String why, Throwable cause) {
            super(why, cause);
        }
    }

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    private record Trust(RemoteFile file, SSLContext context) {}

    private final Path path;
    private final LongSupplier nanos;
    private final NameLookups names = new NameLookups(InetAddress::getAllByName);
    private final FailedAddresses failed;
    private volatile @Nullable Trust trust;
    private volatile Deadline nextLook;
    private volatile String version = "";

    Dialer(Path path, LongSupplier nanos) {
        this.path = path;
        this.nanos = nanos;
        this.failed = new FailedAddresses(nanos);
        this.nextLook = Deadline.after(BETWEEN_LOOKS, nanos);
    }

    FailedAddresses failed() {
        return failed;
    }

    Path path() {
        return path;
    }

    /** Throws ARGUMENTS_BAD if the file cannot be used. */
    RemoteFile file() {
        return trust().file;
    }

    private Trust trust() {
        Trust known = trust;
        if (known == null) {
            known = read();
            trust = known;
        }
        return known;
    }

    /** Reads the file again. If it has become unusable, what it said before still holds. */
    void refresh() {
        try {
            trust = read();
        } catch (HsmException e) {
            if (trust == null) {
                throw e;
            }
        }
    }

    /** The file's credential, which is at most a second out of date. */
    String credential() {
        if (nextLook.hasPassed()) {
            nextLook = Deadline.after(BETWEEN_LOOKS, nanos);
            if (!version.equals(versionOnDisk())) {
                refresh();
            }
        }
        return file().credential();
    }

    private String versionOnDisk() {
        try {
            return Durable.version(path);
        } catch (IOException e) {
            return version;
        }
    }

    private Trust read() {
        try {
            return TlsCode.run(() -> {
                String before = versionOnDisk();
                RemoteFile file = RemoteFile.read(path);
                version = before;
                Trust known = trust;
                return new Trust(
                        file,
                        known != null && known.file.authorities().equals(file.authorities())
                                ? known.context
                                : context(file));
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private SSLContext context(RemoteFile file) throws IOException {
        try {
            KeyStore anchors = KeyStore.getInstance("PKCS12");
            anchors.load(null, null);
            for (X509Certificate authority : file.authorities()) {
                anchors.setCertificateEntry(Integer.toString(anchors.size()), authority);
            }
            TrustManagerFactory managers = TrustManagerFactory.getInstance("PKIX");
            managers.init(anchors);
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(null, managers.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw Fault.ARGUMENTS_BAD.because("the CA in " + path + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** A node's addresses, or its last ones if the name cannot be resolved by {@code limit}. */
    List<Address> addresses(RemoteFile.Node node, Deadline limit) throws UnknownHostException {
        return names.addresses(node.host(), limit).stream()
                .map(each -> new Address(node, new InetSocketAddress(each, node.port())))
                .toList();
    }

    /** The addresses of these nodes in random order. It leaves half of the time until {@code limit} for trying them. */
    List<Address> shuffled(
            List<RemoteFile.Node> nodes, Deadline limit, BiConsumer<RemoteFile.Node, IOException> unresolved) {
        Deadline halfway = limit.halfway();
        nodes.forEach(node -> names.prepare(node.host(), halfway));
        List<Address> addresses = new ArrayList<>();
        for (RemoteFile.Node node : nodes) {
            try {
                addresses.addAll(addresses(node, halfway));
            } catch (UnknownHostException e) {
                unresolved.accept(node, e);
            }
        }
        Collections.shuffle(addresses);
        return addresses;
    }

    Connection connect(Address address, Deadline limit) throws IOException {
        Trust now = trust();
        String name = now.file.nameOf(address.node);
        return TlsCode.run(() -> {
            SSLEngine engine = now.context.createSSLEngine(name, address.socket.getPort());
            engine.setUseClientMode(true);
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setProtocols(new String[] {"TLSv1.3"});
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            engine.setSSLParameters(parameters);
            try {
                // In a new JVM this can take seconds, and a node closes a connection that stays silent.
                engine.beginHandshake();
                return new Connection(current(new TlsLink(new TcpLink(address.socket, limit), engine)), nanos);
            } catch (SSLException e) {
                throw e.getCause() instanceof CertificateException cause
                        ? new UntrustedException(whyUntrusted(cause, name), e)
                        : new IOException("it does not speak TLS 1.3 (" + e.getMessage() + ")", e);
            }
        });
    }

    /** Java does not check the dates of a certificate that is trusted itself, as a self-signed one is. */
    private static TlsLink current(TlsLink link) throws IOException {
        try {
            link.chain().get(0).checkValidity();
            return link;
        } catch (CertificateException e) {
            link.close();
            throw new SSLException(e);
        }
    }

    private String whyUntrusted(CertificateException failure, String name) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateExpiredException) {
                return "its certificate has expired: renew it on the node";
            }
            if (cause instanceof CertificateNotYetValidException) {
                return "its certificate is not valid yet: check the clocks";
            }
        }
        // The check of names has no exception of its own, and the check of chains has.
        return failure.getClass() == CertificateException.class
                ? "its certificate does not name " + name + ": set `name` in " + path + ", or renew it with that name"
                : "its certificate is not from the CA in " + path;
    }
}
