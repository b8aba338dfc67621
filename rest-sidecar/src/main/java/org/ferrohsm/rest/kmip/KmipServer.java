// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import java.net.Socket;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KmipOperations;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.Identity;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.rest.http.InternalErrors;
import org.ferrohsm.rest.http.Problem;
import org.ferrohsm.rest.relay.Connection;
import org.ferrohsm.rest.relay.TlsListener;
import org.ferrohsm.rest.watch.Health;
import org.ferrohsm.rest.watch.Log;
import org.ferrohsm.rest.watch.Metrics;
import org.ferrohsm.rest.watch.UnsavedChanges;

/** Turns KMIP's operations into calls to the daemon, which checks the credential, the rights and the policy. */
public final class KmipServer implements TlsListener.Protocol {
    /** How many messages of one client are in memory at once. With its response, each can take a few MiB. */
    private static final int TURNS = 8;

    private static final int LONGEST_ID = 64;

    private final KmipOperations daemon;
    private final ServiceOperations service;
    private final Function<X509Certificate, String> credentials;
    private final String url;
    private final boolean forwardSecrecy;
    private final UnsavedChanges unsaved;
    private final Health health;
    private final Metrics metrics;
    private final Log log;
    private final Clock clock;
    private final Map<String, Semaphore> turns = new ConcurrentHashMap<>();

    /**
     * @param credentials finds the credential of a certificate's holder, or fails
     * @param url the service's own, for links to requests for approval
     * @param forwardSecrecy whether a client that offers no cipher suite with it is refused
     */
    public KmipServer(
            KmipOperations daemon,
            ServiceOperations service,
            Function<X509Certificate, String> credentials,
            String url,
            boolean forwardSecrecy,
            UnsavedChanges unsaved,
            Health health,
            Metrics metrics,
            Log log,
            Clock clock) {
        this.daemon = daemon;
        this.service = service;
        this.credentials = credentials;
        this.url = url;
        this.forwardSecrecy = forwardSecrecy;
        this.unsaved = unsaved;
        this.health = health;
        this.metrics = metrics;
        this.log = log;
        this.clock = clock;
    }

    @Override
    public Connection connect(TlsListener listener, Socket socket) {
        return new KmipConnection(listener, socket, this);
    }

    /** Those of Java's cipher suites that clients can use. */
    String[] allowed(String[] suites) {
        return forwardSecrecy ? withForwardSecrecy(suites) : suites;
    }

    static String[] withForwardSecrecy(String... suites) {
        return Stream.of(suites)
                .filter(suite -> suite.matches("TLS_(AES|CHACHA20|ECDHE|DHE|EMPTY)_.*"))
                .toArray(String[]::new);
    }

    /** An appliance shows no more than "handshake failure", so the log must name the cause. */
    void failedHandshake(SSLHandshakeException failure) {
        if (forwardSecrecy && String.valueOf(failure.getMessage()).contains("no cipher suites in common")) {
            log.sayRarely(
                    "a KMIP client offers no cipher suite with forward secrecy that fits the service's certificate:"
                            + " enable ECDHE in the client, or set serve.kmip.forward-secrecy = false");
        }
    }

    String credentialOf(Optional<X509Certificate> peer) {
        try {
            return credentials.apply(peer.orElseThrow(() -> Problem.unauthenticated(
                    "missing", "the client has sent no certificate: see `ferrohsm client kmip`")));
        } catch (HsmException e) {
            log.sayRarely(String.valueOf(e.getMessage()));
            throw Problem.unauthenticated(
                    "certificate", "the certificate is not that of a KMIP client: see the service's log");
        }
    }

    /** Whose limits apply. */
    String clientOf(String credential) {
        Identity identity = service.identify(credential);
        return identity.slot() + " " + identity.client().name();
    }

    Semaphore turnsOf(String client) {
        return turns.computeIfAbsent(client, absent -> new Semaphore(TURNS, true));
    }

    /** Each item asks for the credential, so that a failure to find it is that item's result. */
    Batch newBatch(Supplier<String> credential) {
        return new Batch(
                new Batch.Server() {
                    @Override
                    public List<Item> perform(Operation operation, Item payload, Batch batch) {
                        if (operation == Operation.QUERY || operation == Operation.DISCOVER_VERSIONS) {
                            // A test of the connection must fail if the daemon is away, or the credential revoked.
                            service.identify(credential.get());
                        }
                        BooleanSupplier canFetch = () -> service.identify(credential.get())
                                .client()
                                .rights()
                                .contains(Right.FETCH);
                        try {
                            return new Call(daemon, credential.get(), canFetch, payload, batch, clock)
                                    .perform(operation);
                        } catch (HsmException e) {
                            if (e.fault() == Fault.KEY_HANDLE_INVALID && operation != Operation.LOCATE) {
                                batch.findId(payload).ifPresent(id -> reportUnknown(operation, id, e));
                            }
                            throw e;
                        }
                    }

                    @Override
                    public Optional<String> warning(Operation operation) {
                        return operation == Operation.REVOKE || operation == Operation.DESTROY
                                ? unsaved.warning()
                                : Optional.empty();
                    }

                    @Override
                    public KmipException explain(RuntimeException failure) {
                        return failure instanceof KmipException known ? known : translate(failure);
                    }

                    @Override
                    public void count(String operation, String result) {
                        metrics.answeredKmip(operation, result);
                    }
                },
                clock);
    }

    /** The daemon's message names the client. */
    private void reportUnknown(Operation operation, String id, HsmException failure) {
        metrics.unknownKmipId();
        log.sayRarely("KMIP " + operation + " of the id " + id.substring(0, Math.min(id.length(), LONGEST_ID))
                + " failed: " + failure.getMessage() + ". If the key is lost, see `ferrohsm key recover`");
    }

    private KmipException translate(RuntimeException thrown) {
        RuntimeException failure = InternalErrors.withId(thrown);
        Problem problem = health.explain(Problem.of(failure));
        log.refused(failure);
        metrics.failed(problem);
        if (problem.status() >= 500) {
            log.failed(UUID.randomUUID(), failure);
        }
        UUID request = failure instanceof HsmException known ? known.subject().orElse(null) : null;
        return ResultReason.of(failure)
                .because((request == null ? "" : Problem.page(url, request) + " - ") + problem.detail());
    }
}
