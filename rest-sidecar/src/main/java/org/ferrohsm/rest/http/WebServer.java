// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.http;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntPredicate;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.LocalConnector;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.unixdomain.server.UnixDomainServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;

/** Listens for HTTP/1.1, with or without TLS, or for gRPC. */
public final class WebServer implements AutoCloseable {
    private static final int SPARE_THREADS = 32;
    private static final int MAX_HEADERS = 16 * 1024;
    private static final long TIMEOUT_MILLIS = 30_000;
    private static final long IDLE_AT_SHUTDOWN_MILLIS = 200;

    /** Callers wait here while the service makes room for them. Otherwise TCP would drop them, and try again seconds later. */
    private static final int BACKLOG = 1024;

    private static final int GRPC_CONNECTIONS = 16;
    private static final int GRPC_STREAMS = 32;

    private final Server server;
    private final Account account;
    private final WaitingConnections waiting;
    private final BusyConnections busy = new BusyConnections();
    private final List<SslContextFactory> secured = new ArrayList<>();

    /** A server whose few small requests need not share a capacity with others. */
    public WebServer(int connections) {
        this(connections, new Capacity(connections, Runtime.getRuntime().maxMemory()));
    }

    public WebServer(int connections, Capacity capacity) {
        this(connections, connections, capacity.newAnonymous());
    }

    /** For {@link #startGrpc}. Its callers share an account of their own. */
    public static WebServer forGrpc(Capacity capacity) {
        return new WebServer(GRPC_CONNECTIONS, GRPC_CONNECTIONS * GRPC_STREAMS, capacity.newAnonymous());
    }

    /** Each request can have a thread, so slow callers cannot starve the others. */
    private WebServer(int connections, int requests, Account account) {
        this.account = account;
        server = new Server(new QueuedThreadPool(requests + SPARE_THREADS));
        server.addBean(new NetworkConnectionLimit(connections, server));
        waiting = new WaitingConnections(connections, account);
        server.setStopTimeout(TIMEOUT_MILLIS);
        server.setErrorHandler((request, response, done) -> {
            int status = response.getStatus();
            Problem problem = status == 503
                    ? new Problem(status, "stopping", "the service is stopping: try again")
                    : status == 500
                            ? Problem.of(new IllegalStateException())
                            : new Problem(
                                    status,
                                    "invalid-request",
                                    "the request's path or headers are malformed, or are more than 16 KiB or 100 headers");
            Reply reply = problem.reply(UUID.randomUUID());
            reply.setHead(response);
            response.write(true, reply.joined(), done);
            return true;
        });
    }

    /** Binds an address, with plain HTTP if {@code tls} is null, and returns the port. */
    public int listen(URI address, @Nullable SSLContext tls, boolean clientCertificates) throws IOException {
        HttpConnectionFactory http = http(tls != null);
        ServerConnector connector = tls == null
                ? new ServerConnector(server, 1, -1, http)
                : new ServerConnector(
                        server,
                        1,
                        -1,
                        new SslConnectionFactory(secure(tls, clientCertificates), http.getProtocol()),
                        http);
        connector.setHost(address.getHost());
        connector.setPort(address.getPort());
        connector.setAcceptQueueSize(BACKLOG);
        connector.setIdleTimeout(TIMEOUT_MILLIS);
        connector.setShutdownIdleTimeout(IDLE_AT_SHUTDOWN_MILLIS);
        try {
            connector.open();
        } catch (IOException e) {
            throw new IOException(
                    "cannot listen on " + address + " ("
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage() + "): choose another address",
                    e);
        }
        server.addConnector(connector);
        return connector.getLocalPort();
    }

    private HttpConnectionFactory http(boolean secure) {
        HttpConfiguration config = new HttpConfiguration();
        config.setSendServerVersion(false);
        config.setRequestHeaderSize(MAX_HEADERS);
        // The cache would keep credentials, and match them regardless of case.
        config.setHeaderCacheSize(0);
        if (secure) {
            config.addCustomizer(new SecureRequestCustomizer(false));
        }
        HttpConnectionFactory http = new HeaderCountLimit(config);
        http.addBean(waiting);
        http.addBean(busy);
        return http;
    }

    private SslContextFactory.Server secure(SSLContext tls, boolean clientCertificates) {
        SslContextFactory.Server factory = new SslContextFactory.Server();
        factory.setSslContext(tls);
        factory.setIncludeProtocols("TLSv1.3", "TLSv1.2");
        factory.setIncludeCipherSuites("TLS_(AES|CHACHA20)_.*", "TLS_ECDHE_.*_(GCM|POLY1305)_.*");
        factory.setRenegotiationAllowed(false);
        factory.setNeedClientAuth(clientCertificates);
        secured.add(factory);
        return factory;
    }

    public void start(Function<Exchange, Reply> application) throws IOException {
        server.setHandler(new GracefulHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback done) throws IOException {
                Connection connection = request.getConnectionMetaData().getConnection();
                long requested = request.getBeginNanoTime();
                answer(request, response, application, done);
                busy.awaitNext(connection, requested);
                return true;
            }
        }));
        try {
            server.start();
        } catch (Exception e) {
            throw new IOException("cannot start the HTTP server: " + Causes.of(e), e);
        }
    }

    /** Runs the route, and writes its answer. The request counts for its client until only the end of that is left. */
    private void answer(Request request, Response response, Function<Exchange, Reply> application, Callback done)
            throws IOException {
        Connection connection = request.getConnectionMetaData().getConnection();
        Exchange exchange = new Exchange(request, account, client -> waiting.busy(connection, client));
        // Time that the service takes is not the caller's fault. Reads and writes still time out.
        request.addIdleTimeoutListener(timeout -> false);
        boolean hasUnreadBody;
        ByteBuffer end;
        try {
            Reply reply = application.apply(exchange);
            exchange.routeReturned();
            hasUnreadBody = !request.consumeAvailable();
            if (hasUnreadBody || waiting.mustClose(connection)) {
                reply.header("Connection", "close");
            }
            end = new ReplyWriter(response, exchange.memory(), exchange.admission()).writeUpToEnd(reply);
        } finally {
            exchange.answered();
            waiting.answered(connection);
        }
        response.write(true, end, hasUnreadBody ? LingeringClose.before(done, request) : done);
    }

    /** Closes the connections that are taking too long to send a request. */
    public void closeOverdue() {
        waiting.closeOverdue();
    }

    /** Answers a request in memory, for as long as {@code goOn} accepts the count. */
    public void serveInMemory(String request, IntPredicate goOn, Function<Exchange, Reply> application)
            throws IOException {
        LocalConnector connector = new LocalConnector(server);
        server.addConnector(connector);
        server.setStopTimeout(0);
        start(application);
        try (LocalConnector.LocalEndPoint connection = connector.connect()) {
            int count = 0;
            do {
                connection.addInput(request);
            } while (connection.getResponse() != null && goOn.test(++count));
        } catch (Exception e) {
            throw new IOException("the HTTP server failed a test request: " + Causes.of(e), e);
        }
    }

    /** Serves HTTP/2 on a socket that only this user and root can use. */
    public void startGrpc(Path socket, Function<Exchange, Reply> application) throws IOException {
        HTTP2CServerConnectionFactory http2 = new HTTP2CServerConnectionFactory(new HttpConfiguration());
        http2.setMaxConcurrentStreams(GRPC_STREAMS);
        startOn(socket, http2, "rw-------", application);
    }

    /** Also serves plain HTTP on a socket. Like a loopback port, it is open to all local users. */
    public void startWithSocket(Path socket, Function<Exchange, Reply> application) throws IOException {
        startOn(socket, http(false), "rw-rw-rw-", application);
    }

    private void startOn(Path socket, ConnectionFactory protocol, String mode, Function<Exchange, Reply> application)
            throws IOException {
        if (isAbandoned(socket)) {
            Files.delete(socket);
        }
        if (Files.exists(socket)) {
            throw new IOException(socket + " is in use: choose another path for the socket");
        }
        UnixDomainServerConnector connector = new UnixDomainServerConnector(server, protocol);
        // Bound in a private folder first, because its mode depends on the umask.
        Path hidden = privateFolderBeside(socket).resolve("s");
        connector.setUnixDomainPath(hidden);
        connector.setAcceptQueueSize(BACKLOG);
        connector.setShutdownIdleTimeout(IDLE_AT_SHUTDOWN_MILLIS);
        server.addConnector(connector);
        start(application);
        Files.move(Files.setPosixFilePermissions(hidden, PosixFilePermissions.fromString(mode)), socket);
        Files.delete(hidden.resolveSibling(""));
        connector.setUnixDomainPath(socket);
    }

    private static Path privateFolderBeside(Path socket) throws IOException {
        try {
            return Files.createTempDirectory(socket.resolveSibling(""), ".");
        } catch (IOException e) {
            throw new IOException("cannot create " + socket + ": its folder must exist and be writable", e);
        }
    }

    private static boolean isAbandoned(Path socket) throws IOException {
        try {
            SocketChannel.open(UnixDomainSocketAddress.of(socket)).close();
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException
                    && Files.readAttributes(socket, BasicFileAttributes.class).isOther();
        }
    }

    /** Uses another certificate for new connections. */
    public void renew(SSLContext tls) throws IOException {
        try {
            for (SslContextFactory factory : secured) {
                factory.reload(same -> same.setSslContext(tls));
            }
        } catch (Exception e) {
            throw new IOException("cannot use the new certificate: " + Causes.of(e), e);
        }
    }

    /** Stops accepting connections, and waits for the requests that are running. */
    @Override
    public void close() throws IOException {
        try {
            server.stop();
        } catch (Exception e) {
            throw new IOException("some requests were still running at shutdown", e);
        }
    }
}
