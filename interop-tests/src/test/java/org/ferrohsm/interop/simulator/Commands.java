// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.cli.Main;
import org.ferrohsm.cli.command.Backend;
import org.ferrohsm.cli.input.Terminal;
import org.ferrohsm.cli.output.ExitCode;

/** Runs the command {@code ferrohsm} in this thread, for a person who knows both PINs and answers every question with yes. */
final class Commands {
    /** A command that a message advises, if it has no placeholder in capitals. */
    private static final Pattern ADVISED = Pattern.compile("`ferrohsm ([a-z0-9 @:./_=-]+)`");

    /** Advice in words, such as {@code because the key "old" is in the way: destroy it}. */
    private static final Pattern IN_WORDS =
            Pattern.compile("because the key \"(\\S+)\"[^:]*: (destroy|rotate|resume) it");

    /** A restore can bring back a seal whose file never got to the safe. */
    private static final Pattern LOST_SEAL = Pattern.compile("seals/(\\S+)\\.key does not exist");

    private static final Terminal PERSON = new Terminal() {
        @Override
        public Optional<char[]> secret(String prompt) {
            return Optional.of((prompt.contains("SO") ? Daemon.SO_PIN : Daemon.PIN).toCharArray());
        }

        @Override
        public Optional<String> line(String prompt) {
            return Optional.of("yes");
        }

        @Override
        public boolean isWatched() {
            return false;
        }
    };

    private Commands() {}

    static Outcome run(String line, Map<String, String> environment, Backend backend) {
        StringWriter text = new StringWriter();
        PrintWriter screen = new PrintWriter(text);
        int code = Main.run(line.strip().split(" +"), environment, screen, screen, PERSON, backend);
        return Outcome.ofExit(ExitCode.of(code), text.toString());
    }

    /** A command's noun and verb, in backquotes. */
    static String verb(String line) {
        return line.replaceFirst("^(\\S+( [a-z][a-z-]*)?).*", "`$1`");
    }

    /** The commands that a text advises, except those that mend nothing or need a runbook. */
    static List<String> advisedIn(String text) {
        return Stream.concat(
                        ADVISED.matcher(text).results().map(found -> found.group(1)),
                        IN_WORDS.matcher(text).results().map(found -> "key " + found.group(2) + " " + found.group(1)))
                .filter(line ->
                        !line.matches("(daemon|serve|doctor|store salvage|backup restore|backup verify|.*--help).*"))
                .distinct()
                .toList();
    }

    /** What docs/runbooks/lost-seal.md says for each missing key file that a text names. */
    static List<String> replacingLostSeals(String text) {
        return LOST_SEAL
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .flatMap(seal -> Stream.of("seal add " + seal + "-new --type file", "seal remove " + seal))
                .toList();
    }
}
