// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.key.GpgOption.Kind;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.openpgp.Sha2;
import org.ferrohsm.platform.Pipes;
import org.jspecify.annotations.Nullable;

/** A command line and its file of options, read as gpg reads them. */
final class GpgArguments {
    private record Given(GpgOption option, String value, boolean isFromFile) {}

    private final List<Given> options = new ArrayList<>();
    private final List<String> operands = new ArrayList<>();

    /** Set once it has been read, since a pipe can be read only once. */
    private @Nullable Path file;

    GpgArguments(List<String> words) {
        Deque<String> rest = new ArrayDeque<>(words);
        while (!rest.isEmpty()) {
            String word = rest.remove();
            if (word.equals("--")) {
                break;
            } else if (word.startsWith("--")) {
                readLong(word.substring(2), rest);
            } else if (word.startsWith("-") && word.length() > 1) {
                readShort(word.substring(1), rest);
            } else {
                operands.add(word);
                // gpg's options end here. Those of a signature can go on, since gpg never gets them.
                if (has(Kind.PASSED_ON) || has(Kind.LISTS)) {
                    break;
                }
            }
        }
        operands.addAll(rest);
    }

    private void readLong(String word, Deque<String> rest) {
        String[] parts = word.split("=", 2);
        GpgOption option = GpgOption.ofName(parts[0]);
        if (parts.length == 2 && !option.takesValue()) {
            throw usage("the option " + option + " takes no value");
        }
        add(option, parts.length == 2 ? parts[1] : next(option, rest));
    }

    private void readShort(String letters, Deque<String> rest) {
        for (int at = 0; at < letters.length(); at++) {
            GpgOption option = GpgOption.ofLetter(letters.substring(at, at + 1));
            if (option.takesValue() && at + 1 < letters.length()) {
                add(option, letters.substring(at + 1));
                return;
            }
            add(option, next(option, rest));
        }
    }

    private static String next(GpgOption option, Deque<String> rest) {
        if (option.takesValue() && rest.isEmpty()) {
            throw usage("the option " + option + " needs a value");
        }
        return option.takesValue() ? rest.remove() : "";
    }

    private void add(GpgOption option, String value) {
        if (!operands.isEmpty() && option.kind().isCommand() && option.kind() != Kind.SIGNS) {
            throw usage(option + " must come before the files");
        }
        options.add(new Given(option, value, false));
    }

    /** Puts the options of {@code --options} before those of the line. Scripts rely on gpg.conf not being read. For a signature, it refuses what it cannot follow. */
    void readFile() {
        Optional<Path> found = file != null || has("no-options")
                ? Optional.empty()
                : value("options").map(Path::of);
        if (found.isEmpty()) {
            return;
        }
        file = found.get();
        List<String> lines = new String(TextFile.bytes(file), UTF_8).lines().toList();
        boolean signs = has(Kind.SIGNS);
        List<Given> read = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String[] parts = lines.get(i).strip().split("\\s+", 2);
            if (parts[0].isEmpty() || parts[0].startsWith("#")) {
                continue;
            }
            Optional<GpgOption> option = GpgOption.ofWholeName(parts[0]);
            Optional<String> obstacle = option.map(each -> obstacle(each, parts.length == 2))
                    .orElse(Optional.of("is unknown to ferrohsm-gpg"));
            if (obstacle.isPresent() && signs) {
                throw usage("the option " + PlainText.quoted(parts[0]) + " in line " + (i + 1) + " of " + file + " "
                        + obstacle.get() + ": change that line, or leave out --options");
            }
            if (obstacle.isEmpty() && !option.get().kind().isCommand()) {
                read.add(new Given(option.get(), parts.length == 1 ? "" : unquoted(parts[1]), true));
            }
        }
        options.addAll(0, read);
    }

    /** Why a line of a file cannot be followed. gpg takes {@code fingerprint} there as an option of listings. */
    private static Optional<String> obstacle(GpgOption option, boolean hasValue) {
        if (option.takesValue() != hasValue) {
            return Optional.of(hasValue ? "takes no value" : "needs a value");
        }
        if (option.kind().isCommand() && !option.name().equals("fingerprint")) {
            return Optional.of("is a command, which belongs on the command line");
        }
        return option.kind() == Kind.ALTERS_SIGNATURE
                ? Optional.of("changes what gpg signs or writes, and ferrohsm-gpg cannot follow it")
                : Optional.empty();
    }

    private static String unquoted(String value) {
        return value.replaceFirst("^\"(.*?)\"?$", "$1");
    }

    /** A sentence that names the file's options which count, so that a refusal can be traced to them. */
    Optional<String> origin() {
        String followed = options.stream()
                .filter(each -> each.isFromFile
                        && (each.option.kind() == Kind.FOLLOWED
                                || each.option.name().startsWith("export-")))
                .map(each -> each.option.toString())
                .distinct()
                .collect(Collectors.joining(", "));
        return followed.isEmpty() ? Optional.empty() : Optional.of("The file " + file + " has set " + followed + ".");
    }

    /** What the line asks for: a signature, a listing, or something that gpg can do. It refuses the rest. */
    Kind command() {
        if (has(Kind.REFUSED)) {
            throw usage(
                    listOf(Kind.REFUSED) + " would use a secret key of this machine: change the token's certificates"
                            + " with `ferrohsm openpgp`, or call gpg itself");
        }
        if (has(Kind.SIGNS)) {
            for (Kind other : List.of(Kind.PASSED_ON, Kind.LISTS, Kind.ALTERS_SIGNATURE, Kind.FOR_GPG)) {
                if (has(other)) {
                    throw usage("ferrohsm-gpg cannot sign with " + listOf(other) + ": leave that out");
                }
            }
            return Kind.SIGNS;
        }
        if (!has(Kind.PASSED_ON) && !has(Kind.LISTS)) {
            throw usage("name a command, such as --detach-sign, --clear-sign or --verify");
        }
        return has(Kind.PASSED_ON) ? Kind.PASSED_ON : Kind.LISTS;
    }

    SignatureFormat format() {
        if (has("detach-sign") == has("clear-sign")) {
            throw usage("ferrohsm-gpg makes either a detached or a clear signature: use --detach-sign or --clear-sign");
        }
        if (has("clear-sign")) {
            return SignatureFormat.OPENPGP_CLEAR;
        }
        if (isOn("textmode", "no-textmode")) {
            throw usage("a detached signature covers the file's exact bytes: leave out --textmode");
        }
        return isOn("armor", "no-armor") ? SignatureFormat.OPENPGP : SignatureFormat.OPENPGP_BINARY;
    }

    /** Empty if none is asked for. {@code own} is that of FERROHSM_GPG_OPTIONS, or empty. */
    String hash(String own) {
        Optional<String> given = value("digest-algo", own.isEmpty()).filter(name -> !name.isEmpty());
        String hash = given.map(name -> hashNamed(name)
                        .orElseThrow(() ->
                                usage("--digest-algo takes SHA256, SHA384 or SHA512, not " + PlainText.quoted(name)))
                        .toString())
                .orElse(own);
        if (!own.isEmpty() && !hash.equals(own)) {
            throw usage("--digest-algo asks for " + hash + ", but --hash in FERROHSM_GPG_OPTIONS for " + own
                    + ": leave out one of them");
        }
        return hash;
    }

    /** The first of the preferred hashes that is long enough, or else {@code shortest}, which the keys need. */
    Sha2 preferred(Sha2 shortest) {
        String list = value("personal-digest-preferences").orElse("").strip();
        List<Sha2> hashes = Stream.of(list.split("[\\s,]+", -1))
                .flatMap(name -> hashNamed(name).stream())
                .toList();
        if (hashes.isEmpty() && !Set.of("", "none", "default").contains(list.toLowerCase(Locale.ROOT))) {
            throw usage("--personal-digest-preferences must have SHA256, SHA384 or SHA512, not only "
                    + PlainText.quoted(list));
        }
        return hashes.stream()
                .filter(hash -> hash.compareTo(shortest) >= 0)
                .findFirst()
                .orElse(shortest);
    }

    void requireNotWeak(Sha2 hash) {
        if (values("weak-digest").stream().map(GpgArguments::hashNamed).anyMatch(Optional.of(hash)::equals)) {
            throw usage("--weak-digest forbids " + hash.name() + ": choose another hash with --digest-algo");
        }
    }

    private static Optional<Sha2> hashNamed(String name) {
        return Stream.of(Sha2.values())
                .filter(hash ->
                        hash.name().equalsIgnoreCase(name.replace("-", "")) || name.equalsIgnoreCase("H" + hash.tag()))
                .findFirst();
    }

    /** Whether gpg would take the first line of the standard input for the passphrase. */
    boolean hasPassphraseInInput() {
        return value("passphrase-fd").equals(Optional.of("0"))
                || value("passphrase-file")
                        .map(Path::of)
                        .filter(Pipes::isStandardInput)
                        .isPresent();
    }

    /** In lower case. */
    String keyIdFormat() {
        String format = value("keyid-format").orElse("none").toLowerCase(Locale.ROOT);
        if (!format.matches("none|(0x)?(short|long)")) {
            throw usage("--keyid-format takes none, short, 0xshort, long or 0xlong, not " + PlainText.quoted(format));
        }
        return format;
    }

    /** The names after {@code -u} or, without any, the default key's. A key in FERROHSM_GPG_OPTIONS comes before a file's default. */
    List<String> signers(boolean hasOwnKey) {
        List<String> names = has("local-user")
                ? values("local-user")
                : value("default-key", !hasOwnKey).stream().toList();
        if (names.stream().anyMatch(String::isBlank)) {
            throw usage("the key's name is empty: is a variable not set?");
        }
        return names;
    }

    List<String> operands() {
        return List.copyOf(operands);
    }

    boolean has(String name) {
        return !values(name).isEmpty();
    }

    /** The last one counts. */
    Optional<String> value(String name) {
        return value(name, true);
    }

    private Optional<String> value(String name, boolean alsoFromFile) {
        return options.stream()
                .filter(each -> each.option.name().equals(name) && (alsoFromFile || !each.isFromFile))
                .map(Given::value)
                .reduce((earlier, later) -> later);
    }

    boolean isOn(String name, String opposite) {
        return options.stream()
                .map(each -> each.option.name())
                .filter(Set.of(name, opposite)::contains)
                .reduce((earlier, later) -> later)
                .equals(Optional.of(name));
    }

    private List<String> values(String name) {
        return options.stream()
                .filter(each -> each.option.name().equals(name))
                .map(Given::value)
                .toList();
    }

    private boolean has(Kind kind) {
        return options.stream().anyMatch(each -> each.option.kind() == kind && !each.isFromFile);
    }

    private String listOf(Kind kind) {
        return options.stream()
                .filter(each -> each.option.kind() == kind)
                .map(each -> each.option.toString())
                .distinct()
                .collect(Collectors.joining(" and "));
    }

    static CliException usage(String why) {
        return new CliException(ExitCode.USAGE, why);
    }
}
