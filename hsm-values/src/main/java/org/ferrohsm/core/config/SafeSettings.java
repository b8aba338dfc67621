// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ferrohsm.core.text.UrlPasswords;

/** What outsiders may see of a setting. A text that is not listed here is withheld, so a new setting is safe by default. */
public final class SafeSettings {
    private static final String WITHHELD = "(withheld)";

    private static final Set<ConfigKey> PLAIN =
            Set.of(ConfigKey.SEAL_ALLOW, ConfigKey.DAEMON_ALLOW, ConfigKey.DAEMON_OFFICERS, ConfigKey.NODE);

    private static final Set<ConfigKey> ADDRESSES = Set.of(
            ConfigKey.STORE,
            ConfigKey.AUDIT_ANCHORS,
            ConfigKey.BACKUP_TO,
            ConfigKey.AUDIT_ANCHOR_GIT_REMOTE,
            ConfigKey.PROXY,
            ConfigKey.SERVE_LISTEN,
            ConfigKey.SERVE_LISTEN_MTLS,
            ConfigKey.SERVE_URL,
            ConfigKey.SERVE_ACME,
            ConfigKey.SERVE_ACME_LISTEN,
            ConfigKey.SERVE_OTLP);

    private static final Pattern LOCAL = Pattern.compile("(?s)(sqlite|memory|file|git):.*");
    private static final Pattern REMOTE = Pattern.compile("((tsa|witness|s3):)?(https?|ssh|postgres(ql)?)://[^\\s\"]+");

    private SafeSettings() {}

    public static String shown(ConfigKey key, String value) {
        if (value.isEmpty() || PLAIN.contains(key)) {
            return value;
        }
        if (ADDRESSES.contains(key)) {
            return addresses(
                    key.rule().kind() == ValueRule.Kind.ANCHORS
                            ? Arrays.asList(value.strip().split("\\s+", -1))
                            : List.of(value));
        }
        // The service's settings have not been checked by this process.
        return switch (key.rule().kind()) {
            case NUMBER -> value.matches("[0-9]{1,10}") ? value : WITHHELD;
            case CHOICE -> key.rule().choices().contains(value) ? value : WITHHELD;
            case PATH -> "(a path)";
            default -> WITHHELD;
        };
    }

    /** The kind of a store or an anchor and, for a server, its host. */
    private static String address(String value) {
        if (LOCAL.matcher(value).matches()) {
            return value.substring(0, value.indexOf(':') + 1) + "(local)";
        }
        return REMOTE.matcher(value).matches() ? UrlPasswords.hostsOnly(value) : WITHHELD;
    }

    /** A password with a space splits a URL in two, so one odd word withholds all. */
    private static String addresses(List<String> words) {
        return words.stream().map(SafeSettings::address).anyMatch(WITHHELD::equals)
                ? WITHHELD
                : words.stream().map(SafeSettings::address).collect(Collectors.joining(" "));
    }
}
