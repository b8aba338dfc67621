// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.ferrohsm.client.daemon.DaemonCryptoki;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.rest.http.Router;
import org.ferrohsm.rest.relay.TlsListener;
import org.ferrohsm.rest.watch.Log;

/** What {@code ferrohsm serve} runs, without a process of its own. */
public final class ServiceInThisJvm implements AutoCloseable {
    private final DaemonCryptoki daemon;
    private final Service service;

    public ServiceInThisJvm(Map<String, String> environment, Clock clock) throws IOException {
        this(environment, clock, System::nanoTime);
    }

    public ServiceInThisJvm(Map<String, String> environment, Clock clock, LongSupplier nanos) throws IOException {
        ConfigValues config = ConfigValues.load(
                environment,
                Map.of("serve.listen", "http://127.0.0.1:0", "serve.rate", "100000", "serve.timeout", "300"));
        daemon = new DaemonCryptoki(config.daemonSockets(), "serve", "");
        service = new Service(
                Settings.of(config),
                daemon.administration(),
                new Log(line -> {}, System::nanoTime),
                clock,
                nanos,
                Runtime.getRuntime().maxMemory());
        service.startRelay(config.daemonSockets());
        service.start();
    }

    public String url() {
        return service.url().replace("localhost", "127.0.0.1");
    }

    /** Needs {@code serve.listen-remote} in the configuration. */
    public TlsListener relay() {
        return service.relay().orElseThrow();
    }

    /** Needs {@code serve.listen-kmip}. */
    public int kmipPort() {
        return service.kmip().orElseThrow().port();
    }

    public List<Router.Route> routes() {
        return service.routes();
    }

    @Override
    public void close() throws IOException {
        try (daemon) {
            service.close();
        }
    }
}
