// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.ferrohsm.cli.key.GpgOption.Kind;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.admin.SignatureFormat;

/** A command line, read as gpg reads it. */
final class GpgArguments {
    private record Given(GpgOption option, String value) {}

    private final List<Given> options = new ArrayList<>();
    private final List<String> operands = new ArrayList<>();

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
        options.add(new Given(option, value));
    }

    /** What the line asks for: a signature, a listing, or something that gpg can do. It refuses the rest. */
    Kind command() {
        if (has(Kind.REFUSED)) {
            throw usage(
                    listOf(Kind.REFUSED) + " would use a secret key of this machine: change the token's certificates"
                            + " with `ferrohsm openpgp`, or call gpg itself");
        }
        if (has(Kind.SIGNS)) {
            for (Kind other : List.of(Kind.PASSED_ON, Kind.LISTS, Kind.FOR_GPG)) {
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

    /** Empty if none is asked for. */
    String hash() {
        String given = value("digest-algo").orElse("");
        String hash = given.toLowerCase(Locale.ROOT).replace("-", "");
        if (!Set.of("", "sha256", "sha384", "sha512").contains(hash)) {
            throw usage("--digest-algo takes SHA256, SHA384 or SHA512, not " + PlainText.quoted(given));
        }
        return hash;
    }

    /** The names after {@code -u} or, without any, the default key's. */
    List<String> signers() {
        List<String> names = has("local-user")
                ? values("local-user")
                : value("default-key").stream().toList();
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
        return values(name).stream().reduce((earlier, later) -> later);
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
        return options.stream().anyMatch(each -> each.option.kind() == kind);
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
