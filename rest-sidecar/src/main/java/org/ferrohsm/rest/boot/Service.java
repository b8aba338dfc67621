// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.AuthorityOperations;
import org.ferrohsm.core.admin.ClientKeyOperations;
import org.ferrohsm.core.admin.ClientOperations;
import org.ferrohsm.core.admin.CosignerOperations;
import org.ferrohsm.core.admin.FindingOperations;
import org.ferrohsm.core.admin.FindingOperations.ServiceDeadline;
import org.ferrohsm.core.admin.FindingOperations.ServicePart;
import org.ferrohsm.core.admin.IssuerOperations;
import org.ferrohsm.core.admin.KmipOperations;
import org.ferrohsm.core.admin.OverviewOperations;
import org.ferrohsm.core.admin.PeopleOperations;
import org.ferrohsm.core.admin.ProtectionOperations;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.admin.WebhookOperations;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.rest.api.AccessRoutes;
import org.ferrohsm.rest.api.ApprovalRoutes;
import org.ferrohsm.rest.api.BackupRoutes;
import org.ferrohsm.rest.api.CosignerRoutes;
import org.ferrohsm.rest.api.KeyCalls;
import org.ferrohsm.rest.api.OperatorRoutes;
import org.ferrohsm.rest.api.PeopleRoutes;
import org.ferrohsm.rest.api.RequestRoutes;
import org.ferrohsm.rest.api.RevocationRoutes;
import org.ferrohsm.rest.api.WebhookRoutes;
import org.ferrohsm.rest.http.Capacity;
import org.ferrohsm.rest.http.Router;
import org.ferrohsm.rest.http.Waits;
import org.ferrohsm.rest.http.WebServer;
import org.ferrohsm.rest.identity.Authenticator;
import org.ferrohsm.rest.identity.CallerChecks;
import org.ferrohsm.rest.identity.CertificateClients;
import org.ferrohsm.rest.identity.JwtClients;
import org.ferrohsm.rest.identity.KmipClients;
import org.ferrohsm.rest.identity.SignInCredentials;
import org.ferrohsm.rest.kmip.KmipServer;
import org.ferrohsm.rest.kms.KmsPlugin;
import org.ferrohsm.rest.page.StaticFiles;
import org.ferrohsm.rest.relay.Relay;
import org.ferrohsm.rest.relay.TlsListener;
import org.ferrohsm.rest.tls.AcmeRenewal;
import org.ferrohsm.rest.tls.ServerCertificate;
import org.ferrohsm.rest.transit.LoginRoutes;
import org.ferrohsm.rest.transit.SystemRoutes;
import org.ferrohsm.rest.watch.DaemonCalls;
import org.ferrohsm.rest.watch.Health;
import org.ferrohsm.rest.watch.ListenerMetrics;
import org.ferrohsm.rest.watch.Log;
import org.ferrohsm.rest.watch.Metrics;
import org.ferrohsm.rest.watch.OperationMetrics;
import org.ferrohsm.rest.watch.SpanExporter;
import org.ferrohsm.rest.watch.Traces;
import org.ferrohsm.rest.watch.UnsavedChanges;
import org.ferrohsm.rest.webhook.WebhookSender;
import org.jspecify.annotations.Nullable;

/** The running service, wired by hand. */
final class Service implements AutoCloseable {
    private static final long TICK_MILLIS = 500;

    private final Settings settings;
    private final Log log;
    private final Capacity capacity;
    private final WebServer server;
    private final ServerCertificate certificate;
    private final CertificateClients clients;
    private final Optional<AcmeRenewal> acme;
    private final JwtClients jwts;
    private final Waits waits = new Waits();
    private final DaemonCalls calls;
    private final Clock clock;
    private final Timer timer = new Timer("ferrohsm-deadlines", true);
    private final Dispatcher dispatcher;
    private final ServiceOperations service;
    private final ClientKeyOperations clientKeys;
    private final Health health;
    private final KmipServer kmipServer;
    private final WebhookSender webhooks;
    private final Optional<SpanExporter> spans;

    private final Metrics metrics;
    private final Router router = new Router();
    private final String url;
    private final int mtlsPort;
    private @Nullable WebServer kms;
    private @Nullable SSLContext tls;
    private volatile @Nullable TlsListener relay;
    private volatile @Nullable TlsListener kmip;
    private final LongSupplier nanos;

    Service(Settings settings, Administration hsm, Log log, Clock clock, LongSupplier nanos, long heap)
            throws IOException {
        this.settings = settings;
        this.log = log;
        this.clock = clock;
        this.nanos = nanos;
        certificate = new ServerCertificate(settings.folder());
        acme = settings.acme()
                .map(authority -> new AcmeRenewal(authority, certificate, settings.host(), log::say, clock));
        spans = settings.collector().isEmpty()
                ? Optional.empty()
                : Optional.of(new SpanExporter(settings.collector().get(), log, nanos));
        if (settings.usesTls()) {
            certificate.createIfAbsent(settings.host(), clock.instant());
            tls = certificate.loadIfChanged().orElseThrow();
        }
        capacity = new Capacity(settings.connections(), heap);
        server = new WebServer(settings.connections(), capacity);
        url = settings.publicUrl(
                server.listen(settings.listen(), Settings.isSecure(settings.listen()) ? tls : null, false));
        mtlsPort = settings.listenMtls().isPresent()
                ? server.listen(settings.listenMtls().get(), tls, true)
                : 0;

        OperationMetrics operations = new OperationMetrics();
        calls = new DaemonCalls(settings.timeout(), operations, nanos);
        service = calls.watch(ServiceOperations.class, hsm.service());
        clientKeys = calls.watch(ClientKeyOperations.class, hsm.clientKeys());
        IssuerOperations issuers = calls.watch(IssuerOperations.class, hsm.issuers());
        CallerChecks callers = new CallerChecks(calls.watch(ClientOperations.class, hsm.clients()), nanos);
        clients = new CertificateClients(settings.clientsFolder(), callers, log);
        jwts = new JwtClients(settings.clientsFolder(), issuers, callers, settings.proxies(), log, clock, nanos);
        FindingOperations findings = calls.watch(FindingOperations.class, hsm.findings());
        health = new Health(
                service,
                calls.watch(SealOperations.class, hsm.seals()),
                () -> findings.reportService(deadlines()),
                log,
                nanos);
        Optional<Traces> traces = spans.map(exporter -> new Traces(exporter, service, clock));
        CosignerOperations cosigners = calls.watch(CosignerOperations.class, hsm.cosigners());
        AuthorityOperations authorities = calls.watch(AuthorityOperations.class, hsm.authorities());
        new RevocationRoutes(authorities).addTo(router);
        ProtectionOperations protection = calls.watch(ProtectionOperations.class, hsm.protection());
        StoreOperations store = calls.watch(StoreOperations.class, hsm.store());
        UnsavedChanges unsaved = new UnsavedChanges(store, log);
        metrics = new Metrics(
                service,
                cosigners,
                authorities,
                protection,
                store,
                findings,
                operations,
                health,
                certificate::firstDeadline,
                clock);
        addRoutes(issuers, unsaved);
        addOverview(calls.watch(OverviewOperations.class, hsm.overview()), findings, protection);
        new PeopleRoutes(calls.watch(PeopleOperations.class, hsm.people()), url).addTo(router);
        new BackupRoutes(store, hsm.store(), url).addTo(router);
        WebhookOperations feeds = calls.watch(WebhookOperations.class, hsm.webhooks());
        webhooks = new WebhookSender(settings.clientsFolder(), feeds, findings, url, settings.proxies(), log, clock);
        new WebhookRoutes(feeds).addTo(router);
        new CosignerRoutes(cosigners, capacity.largestUpload()).addTo(router);
        dispatcher = new Dispatcher(
                router,
                new Authenticator(
                        service,
                        clients,
                        jwts,
                        new SignInCredentials(settings.clientsFolder(), log),
                        capacity,
                        settings.rate(),
                        settings.concurrency(),
                        nanos),
                metrics,
                health,
                traces,
                unsaved,
                url,
                log,
                nanos);
        kmipServer = new KmipServer(
                calls.watch(KmipOperations.class, hsm.kmip()),
                service,
                new KmipClients(settings.clientsFolder())::credential,
                url,
                settings.kmipForwardSecrecy(),
                unsaved,
                health,
                metrics,
                log,
                clock);
        timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        calls.interruptOverdue();
                        server.closeOverdue();
                        listeners().forEach(TlsListener::closeOverdue);
                    }
                },
                TICK_MILLIS,
                TICK_MILLIS);
    }

    private void addRoutes(IssuerOperations issuers, UnsavedChanges unsaved) {
        KeyCalls calls = new KeyCalls(service, clientKeys, url, waits);
        new ProgramRoutes(service, calls, issuers, capacity, waits, unsaved).addTo(router);
        new LoginRoutes(service, jwts, clients, clock).addTo(router);
        new SystemRoutes(service, health, clock).addTo(router);
        health.addTo(router);
        metrics.addTo(router);
        StaticFiles.addTo(router);
    }

    private void addOverview(OverviewOperations overview, FindingOperations findings, ProtectionOperations protection) {
        new ApprovalRoutes(overview, new RequestRoutes(service)).addTo(router);
        new AccessRoutes(
                        overview,
                        () -> Stream.concat(jwts.identities(), clients.identities())
                                .toList())
                .addTo(router);
        new OperatorRoutes(overview, findings, protection, clientKeys, certificate::firstDeadline).addTo(router);
    }

    void warmUp() throws IOException {
        WarmUp.run(health);
    }

    void start() throws IOException {
        refresh();
        if (settings.listenSocket().isPresent()) {
            server.startWithSocket(settings.listenSocket().get(), dispatcher::answer);
        } else {
            server.start(dispatcher::answer);
        }
        kms = settings.kmsSocket().isPresent() ? startKms() : null;
        if (settings.listenKmip().isPresent()) {
            kmip = listen(ConfigKey.SERVE_LISTEN_KMIP, settings.listenKmip().get(), kmipServer, metrics.kmip());
        }
    }

    /** Starts the relay for network clients, if the settings ask for one, to the daemon at one of these sockets. */
    void startRelay(List<Path> sockets) throws IOException {
        if (settings.listenRemote().isPresent()) {
            relay = listen(
                    ConfigKey.SERVE_LISTEN_REMOTE,
                    settings.listenRemote().get(),
                    Relay.to(sockets, nanos),
                    metrics.relay());
        }
    }

    private TlsListener listen(
            ConfigKey setting, InetSocketAddress address, TlsListener.Protocol protocol, ListenerMetrics counts)
            throws IOException {
        TlsListener opened = new TlsListener(
                setting, address, Objects.requireNonNull(tls), protocol, settings.connections(), counts, log, nanos);
        opened.start();
        return opened;
    }

    Optional<TlsListener> relay() {
        return Optional.ofNullable(relay);
    }

    Optional<TlsListener> kmip() {
        return Optional.ofNullable(kmip);
    }

    private List<TlsListener> listeners() {
        return Stream.concat(relay().stream(), kmip().stream()).toList();
    }

    /** It has a server of its own, so that callers from the network cannot take its connections. */
    private WebServer startKms() throws IOException {
        WebServer plugin = WebServer.forGrpc(capacity);
        plugin.startGrpc(
                settings.kmsSocket().orElseThrow(),
                new KmsPlugin(
                        service,
                        clientKeys,
                        settings.kmsKey(),
                        settings.folder().resolve("kms.token"),
                        log)::answer);
        return plugin;
    }

    String url() {
        return url;
    }

    int mtlsPort() {
        return mtlsPort;
    }

    WebhookSender webhooks() {
        return webhooks;
    }

    Path certificateFile() {
        return certificate.file();
    }

    List<Router.Route> routes() {
        return router.routes();
    }

    /** Picks up changed files, exports spans and checks the daemon. */
    void refresh() {
        try {
            clients.reload();
        } catch (IOException e) {
            log.say(String.valueOf(e.getMessage()));
        }
        renewOwnCertificate();
        try {
            Optional<SSLContext> renewed = settings.usesTls() ? certificate.loadIfChanged() : Optional.empty();
            if (renewed.isPresent()) {
                tls = renewed.get();
                server.renew(renewed.get());
                listeners().forEach(open -> open.renew(renewed.get()));
                log.say("using the new certificate in " + certificate.file());
            }
        } catch (IOException e) {
            log.say("kept the old certificate: " + e.getMessage());
        }
        clients.outdatedLists(clock.instant())
                .forEach(issuer -> log.say("the revocation list of " + issuer + " is out of date: replace it"));
        certificate
                .firstDeadline()
                .filter(first -> first.notAfter() <= clock.millis())
                .ifPresent(first -> log.say("clients refuse " + certificate.file() + ", because the certificate "
                        + first.name() + " expired at " + Instant.ofEpochMilli(first.notAfter())));
        jwts.reload();
        webhooks.refresh();
        acme.ifPresent(AcmeRenewal::refresh);
        spans.ifPresent(SpanExporter::exportInBackground);
        health.check();
    }

    private List<ServiceDeadline> deadlines() {
        Stream<ServiceDeadline> chain = certificate.deadlines().stream()
                .map(each -> each.part() == ServicePart.CERTIFICATE && (acme.isPresent() || certificate.isOwn())
                        ? new ServiceDeadline(
                                ServicePart.RENEWED_CERTIFICATE, each.name(), each.notBefore(), each.notAfter())
                        : each);
        return Stream.concat(chain, clients.deadlines()).toList();
    }

    /** With ACME, it only stands in until the first one arrives. */
    private void renewOwnCertificate() {
        try {
            if (acme.isEmpty() && certificate.isOwn()) {
                certificate.renewIfDue(settings.host(), clock.instant());
            }
        } catch (IOException e) {
            log.say(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() throws IOException {
        WebServer plugin = kms;
        TlsListener remote = relay;
        TlsListener keyServer = kmip;
        try (remote;
                keyServer;
                server;
                plugin) {
            log.say("stopping");
            for (TlsListener listener : listeners()) {
                listener.stop();
            }
            waits.stop();
        } finally {
            webhooks.close();
            timer.cancel();
            acme.ifPresent(AcmeRenewal::close);
        }
        spans.ifPresent(SpanExporter::close);
    }
}
