// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.token;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.ferrohsm.client.Cryptoki;
import org.ferrohsm.client.EmbeddedTokens;
import org.ferrohsm.client.daemon.DaemonCryptoki;
import org.ferrohsm.client.daemon.Program;
import org.ferrohsm.client.remote.RemoteTokens;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.config.ConfigValues;
import org.ferrohsm.core.config.IneffectiveSetting;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** A way to tokens, and those of them that the provider uses. */
final class Hsm {
    private static final String DAEMON = "daemon";

    private final Function<RemoteTokens.Found, List<IneffectiveSetting>> ineffective;
    private final boolean isRemote;
    private final Function<Boolean, RemoteTokens.Listing> listing;
    private final Runnable ending;
    private final boolean isSeveral;
    private final AtomicBoolean reported = new AtomicBoolean();
    private final Map<String, Logins> tokens = new ConcurrentHashMap<>();

    private Hsm(RemoteTokens remote, ConfigValues settings) {
        listing = remote::list;
        ending = remote::close;
        isSeveral = remote.isSeveral();
        isRemote = true;
        ineffective = token -> ineffective(settings, token);
    }

    private Hsm(Supplier<Cryptoki> applications, Function<RemoteTokens.Found, List<IneffectiveSetting>> ineffective) {
        Cryptoki first = applications.get();
        listing = retry -> {
            List<HsmException> missing = new ArrayList<>();
            return new RemoteTokens.Listing(
                    first.tokens(missing::add).stream()
                            .map(token -> new RemoteTokens.Found(token, applications, first))
                            .toList(),
                    missing);
        };
        ending = first::close;
        isSeveral = false;
        isRemote = false;
        this.ineffective = ineffective;
    }

    /**
     * The tokens of the machine's configuration. Opens nothing yet.
     *
     * @throws org.ferrohsm.core.fault.HsmException if the configuration is not usable
     */
    static Hsm configured(Map<String, String> overrides) {
        ConfigValues settings = ConfigValues.load(System.getenv(), overrides);
        return settings.remote().isPresent()
                ? new Hsm(new RemoteTokens(settings, applicationName(), System::nanoTime), settings)
                : new Hsm(applications(settings), token -> ineffective(settings, token));
    }

    /** The tokens of a test, which no setting can exchange for real ones. */
    static Hsm ofTest(Supplier<Cryptoki> applications, Map<String, String> overrides) {
        if (!overrides.isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because("the provider of a test token takes no settings for the store: remove "
                    + String.join(", ", overrides.keySet()));
        }
        return new Hsm(applications, token -> List.of());
    }

    private static Supplier<Cryptoki> applications(ConfigValues config) {
        if (!usesDaemon(config)) {
            return EmbeddedTokens.find().applications(config, applicationName());
        }
        Program program = Program.of(applicationName(), config);
        return () -> new DaemonCryptoki(config.daemonSockets(), program);
    }

    private static boolean usesDaemon(ConfigValues config) {
        return config.value(ConfigKey.MODE).equals(DAEMON);
    }

    /**
     * Who is logged in to the token that a configuration names, or to the only one there is.
     *
     * @throws org.ferrohsm.core.fault.HsmException TOKEN_NOT_PRESENT with the tokens there are
     */
    Logins logins(ProviderConfig config) {
        RemoteTokens.Listing all = listing.apply(false);
        if (matching(all, config).isEmpty() && !all.missing().isEmpty()) {
            all = listing.apply(true);
        }
        List<RemoteTokens.Found> found = matching(all, config);
        // Which of several tokens is meant must not depend on which of them answer.
        boolean ambiguous = found.size() > 1
                || ((isSeveral || !all.missing().isEmpty())
                        && config.token().isEmpty()
                        && config.serial().isEmpty());
        if (found.isEmpty() || ambiguous) {
            throw notPresent(all, ambiguous);
        }
        RemoteTokens.Found one = found.get(0);
        if (reported.compareAndSet(false, true)) {
            // The logger is made only here, since it may need cryptography of its own.
            ineffective
                    .apply(one)
                    .forEach(setting -> System.getLogger("org.ferrohsm.jca")
                            .log(System.Logger.Level.WARNING, "FerroHSM: the setting " + setting));
        }
        return tokens.computeIfAbsent(
                one.token().slot() + (isSeveral ? " " + one.token().serial() : ""),
                key -> new Logins(one.applications(), one.first(), one.token(), isRemote));
    }

    private static List<RemoteTokens.Found> matching(RemoteTokens.Listing all, ProviderConfig config) {
        return all.found().stream()
                .filter(each -> isOrAbsent(config.token(), each.token().label())
                        && isOrAbsent(config.serial(), each.token().serial()))
                .toList();
    }

    private static HsmException notPresent(RemoteTokens.Listing all, boolean ambiguous) {
        if (all.found().isEmpty()) {
            return Fault.TOKEN_NOT_PRESENT.because(all.missing().stream()
                    .map(why -> "no token is available: " + why.getMessage())
                    .findFirst()
                    .orElse("the store has no initialised token: make one with ferrohsm token init"));
        }
        return Fault.TOKEN_NOT_PRESENT.because((ambiguous ? "more than one token matches" : "no token matches")
                + "; set token = LABEL or serial = SERIAL in the provider's configuration. Available: "
                + all.found().stream()
                        .map(each -> "token = " + each.token().label() + " (serial = "
                                + each.token().serial() + ")")
                        .collect(Collectors.joining(", "))
                + all.missing().stream()
                        .map(why -> ". Not available: " + why.getMessage())
                        .collect(Collectors.joining()));
    }

    private static List<IneffectiveSetting> ineffective(ConfigValues settings, RemoteTokens.Found token) {
        if (settings.remote().isEmpty() && !usesDaemon(settings)) {
            return IneffectiveSetting.ofEmbeddedJava(settings);
        }
        List<IneffectiveSetting> found = new ArrayList<>(IneffectiveSetting.ofProgram(settings));
        if (settings.remote().isEmpty()) {
            found.addAll(IneffectiveSetting.underDaemon(
                    settings, lines -> token.first().administration().store().differingSettings(lines)));
        }
        return found;
    }

    /** Logs everybody out and ends all applications. */
    void logout() {
        tokens.values().forEach(Logins::logout);
        ending.run();
    }

    private static boolean isOrAbsent(Optional<String> wanted, String actual) {
        return wanted.isEmpty() || wanted.get().equals(actual);
    }

    /** "java" and the main class, as audit records name who acted. */
    private static String applicationName() {
        String command = System.getProperty("sun.java.command", "").strip();
        String main = command.isEmpty() ? "" : command.split("\\s", 2)[0];
        return "java " + (main.isEmpty() ? Long.toString(ProcessHandle.current().pid()) : main);
    }
}
