// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ferrohsm.client.daemon.DaemonCryptoki;
import org.ferrohsm.client.daemon.Program;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.platform.Feature;
import org.ferrohsm.platform.Host;

/**
 * Finds or starts the private daemon, which only saves time. If anything is in the way, the command opens the store itself, and
 * then reports what is wrong with it (docs/reference/daemon.md).
 */
final class PrivateDaemonLookup {
    /** The library waits as long as a starting daemon uses the processor, which one that is stuck in a loop does for ever. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final int USER_VERSION_OFFSET = 60;

    private final HsmConfig config;
    private final Map<String, String> environment;

    PrivateDaemonLookup(HsmConfig config, Map<String, String> environment) {
        this.config = config;
        this.environment = environment;
    }

    Optional<Hsm> find() {
        String home = System.getProperty("ferrohsm.home");
        if (home == null || !Host.has(Feature.DAEMON) || !isWorthwhile()) {
            return Optional.empty();
        }
        try {
            return socket(Path.of(home, "lib"))
                    .map(socket -> new Hsm(
                            DaemonCryptoki.ofCommand(socket, new Program(Hsm.userAndProcess(), config.purpose()))));
        } catch (IOException | HsmException e) {
            return Optional.empty();
        }
    }

    private boolean isWorthwhile() {
        // The first process of a container takes the daemon with it.
        boolean hasSuccessor =
                config.daemon().lingerSeconds() > 0 && ProcessHandle.current().pid() != 1;
        // The daemon has neither a preloaded clock or proxy, nor the variables with which git reaches an anchor, or a
        // seal's program its service.
        boolean needsOwnEnvironment =
                !environment.getOrDefault("LD_PRELOAD", "").isEmpty()
                        || !config.value(ConfigKey.AUDIT_ANCHORS).isEmpty()
                        || config.seals().mayRunProgram();
        return config.value(ConfigKey.MODE).equals("auto")
                && config.storeFile().filter(Files::exists).isPresent()
                && hasSuccessor
                && !needsOwnEnvironment
                // The FIPS module would be loaded anew each time that the store opens.
                && !config.isSet(ConfigKey.ENGINE_JAR)
                // The report of a migration would only be in the daemon's log.
                && !hasFirstFormat(config.storeFile().orElseThrow());
    }

    /** Reads the format from the header of SQLite's file, because loading SQLite would take longer than most commands. */
    private static boolean hasFirstFormat(Path store) {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(store))) {
            in.skipNBytes(USER_VERSION_OFFSET);
            return in.readInt() == 1;
        } catch (IOException e) {
            return false;
        }
    }

    /** Asks the library's own code, so that the command and the user's programs agree on which daemon is theirs. */
    private Optional<Path> socket(Path lib) throws IOException {
        ProcessBuilder finder = new ProcessBuilder(
                        lib.resolve("native/ferrohsm-private-daemon").toString(),
                        lib.resolve("libferrohsm-pkcs11.so").toString())
                .redirectError(Redirect.INHERIT);
        for (String variable : List.of("FERROHSM_CONF", "FERROHSM_STORE")) {
            finder.environment().put(variable, environment.getOrDefault(variable, ""));
        }
        String[] answer = output(finder.start(), PATIENCE).split("\0", -1);
        return answer.length == 2
                        && Files.isSameFile(
                                Path.of(answer[1]), config.storeFile().orElseThrow())
                ? Optional.of(Path.of(answer[0]))
                : Optional.empty();
    }

    /** What a process has printed, which must fit into its pipe. One that does not end in time is killed, and has no output. */
    static String output(Process process, Duration patience) throws IOException {
        try (InputStream out = process.getInputStream()) {
            if (process.waitFor(patience.toNanos(), TimeUnit.NANOSECONDS)) {
                return new String(out.readNBytes(out.available()), StandardCharsets.UTF_8);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly();
        return "";
    }
}
