// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.ferrohsm.core.fault.HsmException;

/**
 * A setting that has no effect where it stands (docs/reference/configuration.md, "Who reads a setting").
 *
 * @param why completes "KEY has no effect"
 */
public record IneffectiveSetting(ConfigKey key, String why) {
    private static final Set<ConfigKey> OF_PRIVATE_DAEMON = Set.of(ConfigKey.DAEMON_LINGER, ConfigKey.PIN_REMEMBER);

    /** The daemon reads these again on SIGHUP. */
    private static final Set<ConfigKey> RELOADED =
            Set.of(ConfigKey.DAEMON_CONNECTIONS, ConfigKey.DAEMON_IDLE, ConfigKey.DAEMON_SHARED_MEMORY);

    /** Texts can be secret, so of these only their presence is compared. Other texts and paths may be for the command itself. */
    private static final Set<ConfigKey> SAFEGUARDS =
            Set.of(ConfigKey.SEAL_ALLOW, ConfigKey.SEAL_ROOT, ConfigKey.AUDIT_ANCHORS, ConfigKey.BACKUP_TO);

    /** Those that a program's configuration shows by itself. */
    public static List<IneffectiveSetting> ofProgram(ConfigValues config) {
        Optional<Path> remote = config.remote();
        if (remote.isEmpty()) {
            return lackingAnother(config, key -> true);
        }
        return changed(config)
                .filter(key -> !key.isForProgram() && key != ConfigKey.SEAL_CREDENTIALS_FOLDER)
                .map(key -> new IneffectiveSetting(
                        key,
                        "here: this program uses the nodes of " + remote.get()
                                + ", which have their own configuration"))
                .toList();
    }

    /** The same for a Java program that has the tokens in its own process. */
    public static List<IneffectiveSetting> ofEmbeddedJava(ConfigValues config) {
        return Stream.concat(
                        ofProgram(config).stream(),
                        changed(config)
                                .filter(key -> key == ConfigKey.APPROVAL_WAIT)
                                .map(key -> new IneffectiveSetting(
                                        key, "in a Java program without mode = daemon or remote")))
                .toList();
    }

    /** Those that the process with the tokens would read. */
    public static List<IneffectiveSetting> ofDaemon(ConfigValues config) {
        return lackingAnother(config, key -> !key.isForService() && !key.isForProgram());
    }

    public static List<IneffectiveSetting> ofService(ConfigValues config) {
        return lackingAnother(config, ConfigKey::isForService);
    }

    /**
     * Those for which the daemon that has the tokens runs with another value.
     *
     * @param differing asks the daemon's {@link #differing}. One that is sealed cannot tell.
     */
    public static List<IneffectiveSetting> underDaemon(ConfigValues config, UnaryOperator<List<String>> differing) {
        List<ConfigKey> keys =
                changed(config).filter(IneffectiveSetting::isCompared).toList();
        try {
            List<String> found = keys.isEmpty()
                    ? List.of()
                    : differing.apply(
                            keys.stream().map(key -> line(config, key)).toList());
            return keys.stream()
                    .filter(key -> found.contains(key.key()))
                    .map(key -> new IneffectiveSetting(
                            key,
                            "here: the daemon has the tokens, and runs with another value. Set it in the daemon's"
                                    + " configuration, and restart the daemon"))
                    .toList();
        } catch (HsmException e) {
            return List.of();
        }
    }

    /** The keys of those lines {@code key=value} that a daemon with this configuration does not agree with. */
    public static List<String> differing(ConfigValues config, List<String> lines) {
        return Stream.of(ConfigKey.values())
                .filter(key -> isCompared(key) && !lines.contains(line(config, key)))
                .map(ConfigKey::key)
                .filter(name -> lines.stream().anyMatch(line -> line.startsWith(name + "=")))
                .toList();
    }

    private static boolean isCompared(ConfigKey key) {
        ValueRule.Kind kind = key.rule().kind();
        return !key.isForProgram()
                && !key.isForService()
                && !RELOADED.contains(key)
                && !OF_PRIVATE_DAEMON.contains(key)
                && (kind == ValueRule.Kind.NUMBER || kind == ValueRule.Kind.CHOICE || SAFEGUARDS.contains(key));
    }

    private static String line(ConfigValues config, ConfigKey key) {
        String value = config.value(key);
        return key.key() + "=" + (SAFEGUARDS.contains(key) && !value.isEmpty() ? "set" : value);
    }

    private static List<IneffectiveSetting> lackingAnother(ConfigValues config, Predicate<ConfigKey> which) {
        return changed(config)
                .filter(which)
                .flatMap(key -> lack(config, key).map(why -> new IneffectiveSetting(key, why)).stream())
                .toList();
    }

    private static Optional<String> lack(ConfigValues config, ConfigKey key) {
        if (OF_PRIVATE_DAEMON.contains(key)) {
            return when(config.value(ConfigKey.MODE).equals("daemon"), "with mode = daemon: it is for private daemons");
        }
        String anchors = config.value(ConfigKey.AUDIT_ANCHORS);
        return switch (key) {
            case AUDIT_LEASE_USES, AUDIT_LEASE_SECONDS ->
                when(config.value(ConfigKey.AUDIT_MODE).equals("per-use"), "with audit.mode = per-use");
            case AUDIT_ANCHOR_SPOOL, AUDIT_ANCHOR_WHEN_AWAY -> without(config, ConfigKey.AUDIT_ANCHORS);
            case AUDIT_ANCHOR_GIT_REMOTE -> when(!anchors.contains("git:"), "without git: in audit.anchors");
            case AUDIT_ANCHOR_S3_DAYS -> when(!anchors.contains("s3:"), "without s3: in audit.anchors");
            case BACKUP_DAYS -> without(config, ConfigKey.BACKUP_TO);
            case SERVE_KMS_KEY -> without(config, ConfigKey.SERVE_KMS_SOCKET);
            default ->
                Stream.of(ConfigKey.REMOTE, ConfigKey.SERVE_ACME, ConfigKey.SERVE_OTLP)
                        .filter(parent -> key.key().startsWith(parent.key() + "."))
                        .findFirst()
                        .flatMap(parent -> without(config, parent));
        };
    }

    private static Optional<String> without(ConfigValues config, ConfigKey needed) {
        return when(config.value(needed).isEmpty(), "without the setting " + needed.key());
    }

    private static Optional<String> when(boolean applies, String why) {
        return applies ? Optional.of(why) : Optional.empty();
    }

    /** A line that repeats the default misleads nobody. */
    private static Stream<ConfigKey> changed(ConfigValues config) {
        return Stream.of(ConfigKey.values()).filter(config::isChanged);
    }

    @Override
    public String toString() {
        return key.key() + " has no effect " + why;
    }
}
