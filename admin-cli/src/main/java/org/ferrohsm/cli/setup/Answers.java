// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.setup;

import static org.ferrohsm.cli.setup.Questions.wrong;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ferrohsm.cli.input.TokenChoice;
import org.ferrohsm.cli.input.Unreadable;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.access.Names;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.object.PolicyTags;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code setup}, some of which are asked for at a terminal. */
final class Answers {
    static final String CHAT_FILE = "chat.url";

    private static final String ANYONE = "anyone";
    private static final int LONGEST_LABEL = 32;
    private static final int LARGEST_QUORUM = 16;

    @Option(
            names = "--name",
            paramLabel = "LABEL",
            description =
                    "the token's label, such as your company's name (default at a server's terminal: the host of the address)")
    @Nullable
    String name;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "the address at which people and CI reach the service (default: serve.url)")
    @Nullable
    String url;

    @Option(names = "--approvers", paramLabel = "NAMES", description = "who approves releases, separated by commas")
    @Nullable
    String approvers;

    @Option(
            names = "--admins",
            paramLabel = "NAMES",
            description = "who approves changes to keys, people and the policy (default: the approvers)")
    @Nullable
    String administrators;

    @Option(
            names = "--auditors",
            paramLabel = "NAMES",
            description = "who can read the audit log on the pages (default: the administrators)")
    @Nullable
    String auditors;

    @Option(
            names = "--requesters",
            paramLabel = "NAMES",
            description =
                    "who may ask for a signature under a PIN of their own, besides the job; or anyone, also under"
                            + " the shared PIN (default: the approvers on a machine that `server init` has set up, else anyone)")
    @Nullable
    String requesters;

    @Option(names = "--quorum", paramLabel = "N", description = "how many of each group must approve (default: 2)")
    int quorum = 2;

    @Option(
            names = "--public-keys",
            paramLabel = "FOLDER",
            description = "where NAME.key.pub is for those who already have a key; the others get invitations")
    @Nullable
    Path keyFolder;

    @Option(
            names = "--signs",
            paramLabel = "LIST",
            description = "what will be signed, which decides the keys' types: " + Product.NAMES + ", or "
                    + Product.ANYTHING + " (default)")
    @Nullable
    String products;

    @Option(
            names = "--ci",
            paramLabel = "JOB",
            description =
                    "what signs releases: github:OWNER/REPO or github:OWNER@ID/REPO@ID, gitlab:GROUP/PROJECT, token for any other CI, or none (default)")
    @Nullable
    String ci;

    @Option(
            names = "--ci-owner",
            paramLabel = "NAME",
            description = "who controls that job, and so cannot approve its requests")
    @Nullable
    String owner;

    @Mixin
    JwtOptions jwt = new JwtOptions();

    @Option(
            names = "--chat",
            paramLabel = "FORMAT",
            description = "where requests are announced: slack, teams, mattermost, json, or none (default)")
    @Nullable
    String chat;

    @Option(
            names = "--chat-url",
            paramLabel = "SOURCE",
            description =
                    "where `apply` finds the webhook's address: env:NAME or file:PATH (default: " + CHAT_FILE + ")")
    @Nullable
    String chatUrl;

    @Option(names = "--ca-key", description = "add the key root, for a certificate authority")
    boolean authority;

    @Option(
            names = "--issuer-for",
            paramLabel = "AUDIENCE",
            description = "add the JWT issuer login, for this audience")
    @Nullable
    String audience;

    /** Whether the options say enough, so that nobody needs to be asked. */
    boolean areComplete(String configuredUrl) {
        return name != null && approvers != null && (url != null || !configuredUrl.isEmpty());
    }

    Plan collect(Questions questions, HsmConfig config, Path folder) {
        if (quorum < 2 || quorum > LARGEST_QUORUM) {
            throw wrong("--quorum must be from 2 to " + LARGEST_QUORUM + ": with 1, a single person could use the key");
        }
        boolean isServer = InitMarker.isBeside(config);
        String configuredUrl = config.value(ConfigKey.SERVE_URL);
        // `server init` has asked for the address already.
        Questions unlessKnown = isServer && !configuredUrl.isEmpty() ? questions.unasked() : questions;
        URI address = unlessKnown.ask(
                "--url",
                url,
                "Address of the service, such as https://hsm.example.org:8443",
                configuredUrl.isEmpty() ? null : configuredUrl,
                ServiceAddress::read);
        String host = address.getHost();
        String token = name == null && isServer && questions.interactive() && host.length() <= LONGEST_LABEL
                ? host
                : questions.ask("--name", name, "Name of the token, such as your company's", null, Answers::label);
        List<String> release = questions.ask(
                "--approvers",
                approvers,
                "Who approves releases" + (administrators == null ? " and changes" : "") + "? Any " + quorum + " of",
                questions.interactive() ? proposal(InitMarker.holders(config)) : null,
                text -> group(approvers == null ? withoutFullNames(text) : text));
        List<String> admins = questions.take("--admins", administrators, String.join(", ", release), this::group);
        List<String> readers = auditors == null ? List.of() : names(auditors);
        return new Plan(
                token,
                address,
                quorum,
                release,
                admins,
                readers,
                requesters(isServer ? release : List.of()),
                publicKeys(Stream.of(release, admins, readers).flatMap(List::stream), folder),
                questions.take("--signs", products, Product.ANYTHING, Product::read),
                job(questions, release),
                chat(questions, folder),
                authority,
                questions.take("--issuer-for", audience, "", Answers::audience));
    }

    /** Whoever types commas means a space to be part of a name. Scripts have always been able to mix the two. */
    private static String withoutFullNames(String text) {
        if (text.contains(",") && text.matches(".*[^,;\\h]\\h+[^,;\\h].*")) {
            throw wrong("separate all names by commas, and write a full name like ann.smith");
        }
        return text;
    }

    /** These people as an answer; null if it would be refused. */
    private @Nullable String proposal(List<String> people) {
        try {
            return String.join(", ", group(String.join(",", people)));
        } catch (CliException e) {
            return null;
        }
    }

    private List<String> requesters(List<String> byDefault) {
        if (requesters == null) {
            return byDefault;
        }
        List<String> names = names(requesters);
        if (names.isEmpty() || (names.size() > 1 && names.contains(ANYONE))) {
            throw wrong("--requesters takes one or more names, or else " + ANYONE);
        }
        return names.contains(ANYONE) ? List.of() : names;
    }

    private static Optional<String> audience(String text) {
        try {
            Optional<String> given = Optional.of(text).filter(word -> !word.isEmpty());
            given.ifPresent(Names::requireWord);
            return given;
        } catch (HsmException e) {
            throw wrong("the audience " + e.getMessage());
        }
    }

    private Optional<CiJob> job(Questions questions, List<String> release) {
        Optional<CiJob> job = questions
                .ask(
                        "--ci",
                        ci,
                        "What signs releases? github:OWNER/REPO, gitlab:GROUP/PROJECT, token or none",
                        "none",
                        text -> CiKind.read(text, jwt.subject))
                .map(kind -> jwt.job(
                        kind,
                        questions.ask(
                                "--ci-owner",
                                owner,
                                "Who controls that job? They cannot approve its requests",
                                null,
                                text -> owner(text, release))));
        if (job.isEmpty() && owner != null) {
            throw wrong("--ci-owner needs --ci");
        }
        jwt.check(job);
        return job;
    }

    private String owner(String text, List<String> release) {
        List<String> names = names(text);
        if (names.size() != 1) {
            throw wrong("name one person");
        }
        if (Plan.voters(release, Optional.of(names.get(0))) < quorum) {
            throw wrong(names.get(0) + " could not approve the job's requests, which leaves fewer than " + quorum
                    + " approvers: name another owner, or more approvers");
        }
        return names.get(0);
    }

    private Optional<Plan.Chat> chat(Questions questions, Path folder) {
        String format = questions.take("--chat", chat, "none", text -> {
            if (!text.matches("(?i)slack|teams|mattermost|json|none")) {
                throw wrong("use slack, teams, mattermost, json or none");
            }
            return text.toLowerCase(Locale.ROOT);
        });
        if (chatUrl != null && (format.equals("none") || !chatUrl.matches("(env|file):.+"))) {
            throw wrong("--chat-url needs --chat, and takes env:NAME or file:PATH, because the address is a secret");
        }
        String source = chatUrl == null ? "file:" + CHAT_FILE : chatUrl;
        if (chatUrl != null && chatUrl.startsWith("file:")) {
            // A secret in a place such as /etc stays there when the folder moves.
            Path file = Path.of(chatUrl.substring("file:".length()));
            String relative = relative(folder, file);
            source = "file:" + (file.isAbsolute() && relative.startsWith("../") ? file : relative);
        }
        return format.equals("none") ? Optional.empty() : Optional.of(new Plan.Chat(format, source));
    }

    private Map<String, String> publicKeys(Stream<String> people, Path folder) {
        Map<String, String> found = new TreeMap<>();
        Path keys = keyFolder;
        if (keys != null) {
            people.forEach(person -> {
                Path file = keys.resolve(person + ".key.pub");
                if (Files.exists(file)) {
                    found.put(person, relative(folder, file));
                }
            });
            if (found.isEmpty()) {
                throw wrong("--public-keys: " + keys + " has no NAME.key.pub for any of these people");
            }
        }
        return found;
    }

    /** The path as {@code apply} needs it in a file of that folder, on any machine. */
    private static String relative(Path folder, Path file) {
        Path from = real(folder.toAbsolutePath());
        Path absolute = file.toAbsolutePath();
        Path parent = absolute.getParent();
        Path to = parent == null ? absolute : real(parent).resolve(absolute.getFileName());
        boolean onOneDrive = Objects.equals(from.getRoot(), to.getRoot());
        return (onOneDrive ? from.relativize(to) : to).toString().replace(File.separatorChar, '/');
    }

    /** The system follows a link before it goes up with "..". */
    private static Path real(Path folder) {
        try {
            return folder.toRealPath();
        } catch (IOException e) {
            return folder.normalize();
        }
    }

    private static String label(String text) {
        Unreadable.refuse(text, "the name");
        if (text.isEmpty()
                || text.getBytes(StandardCharsets.UTF_8).length > LONGEST_LABEL
                || TokenChoice.slot(text) != null) {
            throw wrong("a token's label has 1 to " + LONGEST_LABEL + " bytes, and does not look like slot:N");
        }
        return text;
    }

    private List<String> group(String text) {
        List<String> names = names(text);
        if (names.size() < quorum) {
            throw wrong("a quorum of " + quorum + " needs at least " + quorum + " people, and one more is safer");
        }
        return names;
    }

    private static List<String> names(String text) {
        List<String> names = Arrays.stream(text.split("[,;\\h]+", -1))
                .filter(each -> !each.isEmpty())
                .toList();
        for (String each : names) {
            if (!PolicyTags.NAME.matcher(each).matches() || each.equals("and")) {
                throw wrong(
                        PlainText.quoted(each)
                                + " is not a name: separate names by commas, and use lower-case letters, digits, dot, dash and underscore");
            }
            if (each.equals(CiJob.CLIENT)) {
                throw wrong(each + " is the name of the job's client, so no person can have it");
            }
            if (Collections.frequency(names, each) > 1) {
                throw wrong(each + " is named twice");
            }
        }
        return names;
    }
}
