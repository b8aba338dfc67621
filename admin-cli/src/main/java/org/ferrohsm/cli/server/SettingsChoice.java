// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.cli.setup.Questions.wrong;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.setup.ServiceAddress;
import org.ferrohsm.core.anchor.AnchorSettings;
import org.ferrohsm.core.boot.BackupPlaces;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.Setting;
import org.ferrohsm.core.text.SmallText;
import org.ferrohsm.core.text.UrlPasswords;
import org.jspecify.annotations.Nullable;

/** Turns the answers about the address, the places and the people into settings. */
record SettingsChoice(ServerSystem system, ServerOptions options, Interview interview, Wanted wanted) {
    private static final Pattern AWS_REGION =
            Pattern.compile("(?i)\\bs3[.-]([a-z]{2}(-[a-z]+)+-\\d)\\.amazonaws\\.com");
    /** A URL, or git's short form host:path. */
    private static final Pattern GIT_SERVER = Pattern.compile("[^/:-][^/:]*:.+");

    /** Those of {@code --set}, which come first so that the questions can offer them. */
    void takeSettings() {
        for (String line : options.settings) {
            Setting setting = Setting.of(line);
            if (Stream.of(ConfigKey.values()).noneMatch(key -> key.key().equals(setting.key()))) {
                throw wrong("--set takes KEY=VALUE with a key of docs/reference/configuration.md, not "
                        + UrlPasswords.hide(line));
            }
            wanted.settings = wanted.settings.with(setting.key(), setting.written());
        }
    }

    void askAddress() {
        interview.ask(
                "--url",
                options.url,
                "Final address of the service, such as https://hsm.example.org:8443",
                present(ConfigKey.SERVE_URL),
                this::takeAddress);
    }

    void askPlaces() {
        String restored =
                options.restore == null || Files.isRegularFile(Path.of(options.restore)) ? null : options.restore;
        String configured = present(ConfigKey.BACKUP_TO);
        interview.ask(
                "--backup-to",
                joined(options.places),
                "Where do backups go? A folder on another disk, s3:URL or none",
                configured == null ? restored : configured,
                this::takePlaces);
        interview.ask(
                "--anchor",
                joined(options.anchors),
                "Where do the log's checkpoints go? git:REMOTE, s3:URL, witness:URL#VKEY or none",
                present(ConfigKey.AUDIT_ANCHORS),
                this::takeAnchors);
    }

    void takePeople() {
        interview.take("--operators", options.operators, wanted.settings.get(ConfigKey.DAEMON_OFFICERS), text -> {
            if (!text.equals(wanted.settings.get(ConfigKey.DAEMON_OFFICERS))) {
                set(ConfigKey.DAEMON_OFFICERS, String.join(" ", users(text)));
            }
        });
        // Officers too can reach the socket only through the group.
        wanted.settings.words(ConfigKey.DAEMON_OFFICERS).stream()
                .filter(name -> !name.matches("@.*|\\d+|root") && system.succeeds("id", "--", name))
                .forEach(wanted.members::add);
        if (options.programs != null) {
            wanted.members.addAll(users(options.programs));
        }
    }

    /** What every server has, unless its configuration says otherwise. */
    void addDefaults() {
        wanted.settings = wanted.settings
                .withDefault(ConfigKey.MODE, "daemon")
                .withDefault(ConfigKey.DAEMON_ALLOW, "@" + Layout.DAEMON_USER)
                .withDefault(ConfigKey.DAEMON_OFFICERS_FIRST_POLICY, "false")
                .withDefault(
                        ConfigKey.SERVE_FOLDER, system.layout().serviceHome().toString());
        AWS_REGION
                .matcher(wanted.settings.get(ConfigKey.AUDIT_ANCHORS) + " " + wanted.settings.get(ConfigKey.BACKUP_TO))
                .results()
                .findFirst()
                .ifPresent(region -> wanted.settings =
                        wanted.settings.withDefault(ConfigKey.AUDIT_ANCHOR_S3_REGION, region.group(1)));
    }

    /** The files that the settings need. */
    void askFiles(HsmConfig config) {
        Path bucketKey = config.values().path(ConfigKey.AUDIT_ANCHOR_S3_KEY_FILE);
        boolean hasBucket = Stream.of(ConfigKey.BACKUP_TO, ConfigKey.AUDIT_ANCHORS)
                        .flatMap(key -> config.values().words(key).stream())
                        .anyMatch(place -> place.matches("(?i)s3:.*"))
                || (options.restore != null && BackupPlaces.isRemote(options.restore));
        new Interview(interview.questions(), hasBucket && !wanted.hasFile(bucketKey))
                .ask(
                        "--s3-key",
                        options.bucketKey,
                        "Which file has the bucket's access-key-id and secret-access-key?",
                        null,
                        file -> wanted.files.put(bucketKey, bucketKey(Path.of(file))));
        if (options.sshKey != null) {
            if (!GitAnchorSetup.usesSsh(config)) {
                throw wrong(
                        "--ssh-key needs a git anchor that is reached by ssh, such as --anchor git:git@HOST:anchor.git");
            }
            String key = TextFile.ascii(options.sshKey).strip().replace("\r", "");
            if (!key.contains("PRIVATE KEY-----")) {
                throw wrong("--ssh-key: " + options.sshKey + " has no private key: name the file without .pub");
            }
            // ssh refuses a key whose last line has lost its end.
            wanted.files.put(system.layout().sshKey(), (key + "\n").getBytes(UTF_8));
        }
        if (options.tls != null) {
            for (String name : List.of("tls.crt", "tls.key")) {
                byte[] content = TextFile.bytes(options.tls.resolve(name));
                if (SmallText.ascii(content).isBlank()) {
                    throw wrong("--tls: " + options.tls.resolve(name) + " is empty");
                }
                wanted.files.put(config.values().path(ConfigKey.SERVE_FOLDER).resolve(name), content);
            }
        }
    }

    private static byte[] bucketKey(Path file) {
        byte[] content = TextFile.bytes(file);
        try {
            AnchorSettings.parseS3Key(SmallText.decode(content, file.toString()), file);
        } catch (HsmException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
        return content;
    }

    private void takeAddress(String text) {
        URI url = ServiceAddress.read(text);
        if (url.toString().equals(wanted.settings.get(ConfigKey.SERVE_URL))
                && present(ConfigKey.SERVE_LISTEN) != null) {
            return;
        }
        if (!interview.isNew() && present(ConfigKey.SERVE_URL) != null) {
            wanted.warnings.add("Passkeys and the audiences of JWTs are bound to the old address, "
                    + wanted.settings.get(ConfigKey.SERVE_URL) + ".");
        }
        set(ConfigKey.SERVE_URL, url.toString());
        if (options.settings.stream().noneMatch(line -> Setting.of(line).key().equals(ConfigKey.SERVE_LISTEN.key()))) {
            int port = url.getPort() >= 0 ? url.getPort() : url.getScheme().equals("https") ? 443 : 80;
            set(ConfigKey.SERVE_LISTEN, ServiceAddress.listener(url, port));
        }
    }

    private void takePlaces(String text) {
        List<String> places = new ArrayList<>();
        for (String place : places(text)) {
            try {
                places.add(
                        BackupPlaces.of(HsmConfig.scratch(), place).folder().isEmpty()
                                ? place
                                : system.layout()
                                        .requireVisible(Path.of(place.replaceFirst("^file:", "")))
                                        .toString());
            } catch (HsmException e) {
                throw wrong(String.valueOf(e.getMessage()));
            }
        }
        set(ConfigKey.BACKUP_TO, String.join(" ", places));
    }

    private void takeAnchors(String text) {
        List<String> anchors = new ArrayList<>();
        List<String> remotes = new ArrayList<>();
        for (String anchor : places(text)) {
            String rest = anchor.substring(anchor.indexOf(':') + 1);
            if (anchor.matches(".*://[^/]*:[^/]*@.*")) {
                throw wrong(
                        "every account can read the configuration, so an anchor cannot have a password there: use ssh");
            } else if (anchor.startsWith("git:")
                    && !rest.startsWith("//")
                    && GIT_SERVER.matcher(rest).matches()) {
                remotes.add(rest);
                anchors.add("git:" + system.layout().anchor());
            } else if (anchor.matches("(git|file):/[^/].*")) {
                Path path = system.layout().requireVisible(Path.of(rest));
                if (anchor.startsWith("git:")
                        && !path.equals(system.layout().anchor())
                        && Files.notExists(path.resolve(".git"))) {
                    throw wrong(path + " is no working tree of git: name the repository on its server, like"
                            + " git:git@HOST:anchor.git");
                }
                anchors.add(anchor);
            } else if (anchor.matches("(s3|tsa):https?://.+|witness:https?://.+#.+")) {
                anchors.add(anchor);
            } else {
                throw wrong("write an anchor like git:git@HOST:anchor.git, s3:https://HOST/BUCKET/PREFIX,"
                        + " witness:URL#VKEY, tsa:URL or file:/PATH");
            }
        }
        if (remotes.size() > 1) {
            throw wrong("a server pushes to one git remote");
        }
        set(ConfigKey.AUDIT_ANCHORS, String.join(" ", anchors));
        if (!remotes.isEmpty() || anchors.stream().noneMatch(anchor -> anchor.startsWith("git:"))) {
            set(ConfigKey.AUDIT_ANCHOR_GIT_REMOTE, String.join("", remotes));
        }
    }

    private static List<String> places(String text) {
        List<String> places = Stream.of(text.split("\\s+", -1))
                .filter(word -> !word.isEmpty())
                .distinct()
                .toList();
        if (places.isEmpty() || (places.size() > 1 && places.contains(Interview.NONE))) {
            throw wrong("name one or more places, or else none");
        }
        return places.contains(Interview.NONE) ? List.of() : places;
    }

    private List<String> users(String text) {
        List<String> users = Interview.names(text);
        for (String user : users) {
            if (user.equals(Layout.SERVICE_USER)) {
                throw wrong(user + " is the service's own account");
            }
            if (!system.succeeds("id", "--", user)) {
                throw wrong("there is no user " + user + " on this machine");
            }
        }
        return users;
    }

    private void set(ConfigKey key, String value) {
        wanted.settings = wanted.settings.with(key, value);
    }

    private @Nullable String present(ConfigKey key) {
        return wanted.settings.get(key).isEmpty() ? null : wanted.settings.get(key);
    }

    private static @Nullable String joined(List<String> words) {
        return words.isEmpty() ? null : String.join(" ", words);
    }
}
