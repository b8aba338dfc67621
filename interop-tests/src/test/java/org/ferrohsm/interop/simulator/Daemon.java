// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.ferrohsm.cli.command.Backend;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.daemon.DaemonCryptoki;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.fault.Fault;
import org.jspecify.annotations.Nullable;

/** One node: the real core in this thread, and the real command on the same machine. */
final class Daemon {
    static final String PIN = "24681357";
    static final String SO_PIN = "97531864";

    private final World world;
    private final Site site;
    private final String name;
    private final Map<String, Client> clients = new HashMap<>();
    private SimulatedMachine machine;
    private @Nullable HsmRuntime runtime;
    private String writtenSettings = "";
    private String whyDown = "it was not started";

    Daemon(World world, Site site, String name) {
        this.world = world;
        this.site = site;
        this.name = name;
        machine = new SimulatedMachine(world, site);
    }

    /** Starts it unless it runs. */
    Outcome start() {
        if (machine.faults.isDead()) {
            stop();
        }
        if (runtime != null) {
            return Outcome.DONE;
        }
        machine = new SimulatedMachine(world, site);
        Outcome started = Outcome.of(() -> {
            HsmConfig config = TestTokens.simulated(HsmConfig.load(environment()), machine);
            runtime = HsmRuntime.open(config);
            runtime.servedBy(config::daemon);
            world.rsaKeys.installIn(runtime.engines());
        });
        whyDown = started.text();
        step();
        return started;
    }

    /** Ends it in good order, unless it was killed. */
    void stop() {
        if (isRunning()) {
            Outcome.of(runtime()::close);
        } else if (runtime != null) {
            runtime.anchoring().close();
            machine.closeStores();
        }
        runtime = null;
        clients.clear();
    }

    void kill() {
        machine.faults.kill();
        stop();
    }

    boolean isRunning() {
        return runtime != null && !machine.faults.isDead();
    }

    void step() {
        if (isRunning()) {
            machine.step();
        }
    }

    WriteFaults faults() {
        return machine.faults;
    }

    HsmRuntime runtime() {
        if (!isRunning()) {
            throw Fault.DEVICE_ERROR.because("the node is down: " + whyDown);
        }
        return requireNonNull(runtime);
    }

    Client connect(Account account) {
        return new Client(world, this, account);
    }

    /** An account's program, which is logged in as the user and lives as long as the node. */
    Client user(Account account) {
        return client(account, Cku.CKU_USER);
    }

    Client client(Account account, long role) {
        return clients.computeIfAbsent(account + " " + role, absent -> connect(account))
                .loggedIn(role);
    }

    /** Runs {@code ferrohsm LINE} as a client of this node. */
    Outcome command(Account account, String line) {
        return run(line, () -> Optional.of(new DaemonCryptoki(connect(account))));
    }

    /** Runs a command that opens stores by itself, such as a restore. */
    Outcome commandAlone(String line) {
        return run(line, Optional::empty);
    }

    private Outcome run(String line, Supplier<Optional<Cryptoki>> daemon) {
        Outcome outcome = Commands.run(line, environment(), new Backend() {
            @Override
            public HsmConfig configure(ConfigValues values) {
                return TestTokens.simulated(HsmConfig.of(values), new SimulatedMachine(world, site));
            }

            @Override
            public Optional<Cryptoki> daemon() {
                return daemon.get();
            }
        });
        if (outcome.text().contains("this is a bug")) {
            world.fail(Check.TRUTH, Commands.verb(line) + " ends with an internal error", outcome.text());
        }
        return outcome;
    }

    private Map<String, String> environment() {
        Path file = site.home.resolve(name + ".conf");
        String settings = site.configuration(name);
        if (!settings.equals(writtenSettings)) {
            Folders.write(file, settings);
            writtenSettings = settings;
        }
        return Map.of("HOME", site.home.toString(), "FERROHSM_CONF", file.toString());
    }
}
