// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.rest.api.IssuerRoutes;
import org.ferrohsm.rest.api.KeyRoutes;
import org.ferrohsm.rest.api.OperationRoutes;
import org.ferrohsm.rest.api.RequestRoutes;
import org.ferrohsm.rest.api.StatusRoutes;
import org.ferrohsm.rest.http.Router;
import org.ferrohsm.rest.http.WebServer;
import org.ferrohsm.rest.identity.Authenticator;
import org.ferrohsm.rest.identity.CertificateClients;
import org.ferrohsm.rest.kms.KmsPlugin;
import org.ferrohsm.rest.page.StaticFiles;
import org.ferrohsm.rest.tls.ServerCertificate;
import org.ferrohsm.rest.transit.SystemRoutes;
import org.ferrohsm.rest.transit.TransitKeys;
import org.ferrohsm.rest.transit.TransitOperations;
import org.ferrohsm.rest.watch.Health;
import org.ferrohsm.rest.watch.Log;
import org.ferrohsm.rest.watch.Metrics;
import org.ferrohsm.rest.watch.Traces;
import org.jspecify.annotations.Nullable;

/** The running service, wired by hand. */
final class Service implements AutoCloseable {
    private final Settings settings;
    private final Log log;
    private final WebServer server;
    private final ServerCertificate certificate;
    private final CertificateClients clients;
    private final Health health;
    private final Optional<Traces> traces;
    private final @Nullable WebServer kms;
    private final Router router = new Router();
    private final String url;
    private final int mtlsPort;

    Service(Settings settings, Administration hsm, Log log, Clock clock, LongSupplier nanos) throws IOException {
        this.settings = settings;
        this.log = log;
        certificate = new ServerCertificate(settings.folder());
        clients = new CertificateClients(settings.folder().resolve("clients"));
        SSLContext tls = null;
        if (settings.usesTls()) {
            certificate.createIfAbsent(settings.host(), clock.instant());
            tls = certificate.loadIfChanged().orElseThrow();
        }
        server = new WebServer(settings.connections());
        url = settings.publicUrl(
                server.listen(settings.listen(), Settings.isSecure(settings.listen()) ? tls : null, false));
        mtlsPort = settings.listenMtls().isPresent()
                ? server.listen(settings.listenMtls().get(), tls, true)
                : 0;

        ServiceOperations service = hsm.service();
        health = new Health(service, log, nanos);
        traces = settings.collector().map(collector -> new Traces(collector, service, log, clock));
        Metrics metrics = new Metrics(service, health, certificate::expiry, clock);
        new OperationRoutes(service, url).addTo(router);
        new IssuerRoutes(hsm.issuers()).addTo(router);
        new TransitOperations(service, url, new SecureRandom()).addTo(router);
        new KeyRoutes(service).addTo(router);
        new RequestRoutes(service).addTo(router);
        new StatusRoutes(service).addTo(router);
        new TransitKeys(service).addTo(router);
        new SystemRoutes(service, health::requireReady, clock).addTo(router);
        health.addTo(router);
        metrics.addTo(router);
        StaticFiles.addTo(router);

        refresh();
        server.start(
                new Dispatcher(
                        router,
                        new Authenticator(service, clients, settings.rate(), nanos),
                        metrics,
                        traces,
                        log,
                        nanos)::answer);
        kms = settings.kmsSocket().isPresent() ? startKms(settings, service, log) : null;
    }

    /** It has a server of its own, so that callers from the network cannot take its connections. */
    private static WebServer startKms(Settings settings, ServiceOperations service, Log log) throws IOException {
        WebServer plugin = new WebServer(settings.connections());
        plugin.startGrpc(
                settings.kmsSocket().orElseThrow(),
                new KmsPlugin(service, settings.kmsKey(), settings.folder().resolve("kms.token"), log)::answer);
        return plugin;
    }

    String url() {
        return url;
    }

    int mtlsPort() {
        return mtlsPort;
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
        try {
            Optional<SSLContext> renewed = settings.usesTls() ? certificate.loadIfChanged() : Optional.empty();
            if (renewed.isPresent()) {
                server.renew(renewed.get());
                log.say("using the new certificate in " + certificate.file());
            }
        } catch (IOException e) {
            log.say("kept the old certificate: " + e.getMessage());
        }
        traces.ifPresent(Traces::exportInBackground);
        health.check();
    }

    @Override
    public void close() throws IOException {
        try (server;
                kms) {
            log.say("stopping");
        }
        traces.ifPresent(last -> last.export().join());
    }
}
