// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.daemon.DaemonCryptoki;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.config.IneffectiveSetting;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.platform.Feature;
import org.ferrohsm.platform.Host;
import org.ferrohsm.rest.http.InternalErrors;
import org.ferrohsm.rest.watch.Log;
import org.jspecify.annotations.Nullable;

/** {@code ferrohsm serve}: runs the service until SIGTERM or SIGINT. */
public final class Main {
    private static final int FAILED = 1;
    private static final int USAGE = 2;
    private static final long REFRESH_SECONDS = 2;
    private static final long SHUTDOWN_SECONDS = 60;

    private static final String HELP = """
            Usage: ferrohsm serve [--listen URL] [--listen-mtls URL] [--url URL]
                                  [--listen-remote HOST:PORT] [--listen-kmip HOST:PORT]
                                  [--config FILE] [--store URL] [--socket PATH]
            Serves keys, JWT issuers, approvals and Vault's transit API over HTTPS, until
            SIGTERM or Ctrl-C. Uses the machine's daemon, or starts one. See docs/operate/http-service.md.
              --listen         where to listen (default: https://127.0.0.1:8443)
              --listen-mtls    a second address, for programs with client certificates
              --listen-remote  an address for PKCS#11 and Java clients on other machines
              --listen-kmip    an address for KMIP clients: databases, hypervisors and storage
              --url            the address at which people reach the service
            """;

    private static final Map<String, String> VARIABLES =
            Map.of("--config", "FERROHSM_CONF", "--store", "FERROHSM_STORE", "--socket", "FERROHSM_SOCKET");
    private static final Set<String> SETTINGS =
            Set.of("--listen", "--listen-mtls", "--listen-remote", "--listen-kmip", "--url");

    private final Map<String, String> environment = new HashMap<>(System.getenv());
    private final Map<String, String> overrides = new HashMap<>();
    private final Log log = new Log(System.err::println, System::nanoTime);
    private final CountDownLatch stopping = new CountDownLatch(1);

    private Main() {}

    public static void main(String[] arguments) throws InterruptedException {
        if (List.of(arguments).contains("--help") || List.of(arguments).contains("-h")) {
            System.out.print(HELP);
            return;
        }
        Host.refusal(Feature.SERVICE).ifPresent(why -> {
            System.err.println("ferrohsm: " + why);
            System.exit(USAGE);
        });
        Main main = new Main();
        System.exit(main.parse(arguments) ? main.run() : USAGE);
    }

    private boolean parse(String[] arguments) {
        Iterator<String> words = List.of(arguments).iterator();
        while (words.hasNext()) {
            String[] option = words.next().split("=", 2);
            String variable = VARIABLES.get(option[0]);
            if ((variable == null && !SETTINGS.contains(option[0])) || (option.length == 1 && !words.hasNext())) {
                log.say("unknown or incomplete option: " + option[0] + "; see `ferrohsm serve --help`");
                return false;
            }
            String value = option.length == 2 ? option[1] : words.next();
            if (variable != null) {
                environment.put(variable, value);
            } else {
                overrides.put("serve." + option[0].substring(2), value);
            }
        }
        return true;
    }

    private int run() throws InterruptedException {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> log.say("the thread " + thread.getName()
                + " has ended: " + InternalErrors.withId(failure).getMessage()));
        CompletableFuture<Boolean> stopped = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stopping.countDown();
            stopped.completeOnTimeout(false, SHUTDOWN_SECONDS, TimeUnit.SECONDS).join();
        }));
        try {
            serve(ConfigValues.load(environment, overrides));
            return 0;
        } catch (IOException | HsmException e) {
            log.say(String.valueOf(e.getMessage()));
            return FAILED;
        } finally {
            stopped.complete(true);
        }
    }

    private void serve(ConfigValues config) throws IOException, InterruptedException {
        Settings settings = Settings.of(config);
        Path launcher = Path.of(System.getProperty("ferrohsm.home", ""), "bin", "ferrohsm");
        try (OwnDaemon own = OwnDaemon.isNeeded(config, environment)
                        ? new OwnDaemon(launcher, config.value(ConfigKey.STORE), environment)
                        : null;
                Cryptoki daemon = new DaemonCryptoki(sockets(config, own), "serve", "")) {
            if (own != null) {
                own.ensureRunning();
            }
            try (Service service = new Service(
                    settings,
                    daemon.administration(),
                    log,
                    Clock.systemUTC(),
                    System::nanoTime,
                    Runtime.getRuntime().maxMemory())) {
                IneffectiveSetting.ofService(config).forEach(setting -> log.say(setting.toString()));
                IneffectiveSetting.underDaemon(
                                config, lines -> daemon.administration().store().differingSettings(lines))
                        .forEach(setting -> log.say(setting.toString()));
                service.warmUp();
                service.startRelay(sockets(config, own));
                service.start();
                welcome(settings, service);
                while (!stopping.await(REFRESH_SECONDS, TimeUnit.SECONDS)) {
                    if (own != null) {
                        own.ensureRunning();
                    }
                    service.refresh();
                }
            }
        }
    }

    private static List<Path> sockets(ConfigValues config, @Nullable OwnDaemon own) {
        return own == null ? config.daemonSockets() : List.of(own.socket());
    }

    private static void welcome(Settings settings, Service service) {
        System.out.println("FerroHSM is listening at " + service.url());
        if (settings.listenMtls().isPresent()) {
            System.out.println("Client certificates: https://" + settings.host() + ":" + service.mtlsPort());
        }
        service.relay()
                .ifPresent(relay ->
                        System.out.println("PKCS#11 and Java clients: " + settings.host() + ":" + relay.port()));
        service.kmip().ifPresent(kmip -> System.out.println("KMIP clients: " + settings.host() + ":" + kmip.port()));
        String trust = Settings.isSecure(settings.listen()) && settings.acme().isEmpty()
                ? " --cacert '" + service.certificateFile() + "'"
                : "";
        System.out.printf("""

                To make a first call (after `ferrohsm token init`, if you have no token yet):
                  ferrohsm client add demo --owner me --allow create,sign --keys 'demo*'
                  TOKEN=$(ferrohsm client token demo)
                  curl%s --oauth2-bearer "$TOKEN" %s/api/v1/whoami
                """, trust, service.url());
    }
}
