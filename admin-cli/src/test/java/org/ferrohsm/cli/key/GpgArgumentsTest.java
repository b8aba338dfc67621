// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.ferrohsm.cli.key.GpgOption.Kind;
import org.ferrohsm.cli.output.CliException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the stand-in reads gpg's command line. */
class GpgArgumentsTest {
    private static GpgArguments read(String line) {
        return new GpgArguments(List.of(line.split(" ", -1)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--status-fd=2 -bsau K|openpgp [K] []",
                "--no-verbose --no-armor --no-secmem-warning -u K -sbo out -- -|openpgp-binary [K] [-]",
                "--batch --pinentry-mode error --local-user K --armor --detach-sign --no-tty --output out f|openpgp [K] [f]",
                "--local-user K --clearsign --list-options no-show-policy-urls --armor --textmode f|openpgp-clear [K] [f]",
                "--detach-sig --armo --local-u=K f|openpgp [K] [f]",
                "--clear -uK --sign-with L --default-key M f|openpgp-clear [K, L] [f]",
                "--default-key L --default-key M -ab --no-armour f|openpgp-binary [M] [f]",
                "--passphrase --verify -b -u --verify -- --verify|openpgp-binary [--verify] [--verify]",
                "f -b -u K|openpgp-binary [K] [f]"
            })
    void a_signature_is_recognised_in_every_spelling(String line, String expected) {
        GpgArguments gpg = read(line);
        assertEquals(Kind.SIGNS, gpg.command());
        assertEquals(expected, gpg.format() + " " + gpg.signers() + " " + gpg.operands());
    }

    @ParameterizedTest
    @CsvSource({
        "--keyid-format=long --status-fd=1 --verify sig -,PASSED_ON",
        "--verify sig -b,PASSED_ON",
        "-o -b --decrypt f,PASSED_ON",
        "-ear somebody f,PASSED_ON",
        "--version,PASSED_ON",
        "--list-secret-key K,LISTS",
        "--list-keys --dry-run --no-auto-check-trustdb --with-colons,LISTS",
        "-a --export K,LISTS"
    })
    void other_commands_are_passed_on_or_answered(String line, Kind kind) {
        assertEquals(kind, read(line).command());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-se -r you f|cannot sign with --encrypt",
                "--symmetric --sign f|cannot sign with --symmetric",
                "--verify --detach-sign f|cannot sign with --verify",
                "-b --dry-run f|cannot sign with --dry-run",
                "-b --set-notation a@b=c f|cannot sign with --set-notation",
                "--sign f|either a detached or a clear signature",
                "-bt f|leave out --textmode",
                "-b --digest-algo SHA1 f|takes SHA256",
                "-b --local-user= f|name is empty",
                "--quick-sign-key F|a secret key of this machine",
                "--edit-k F|a secret key of this machine",
                "--server|a secret key of this machine",
                "--options signs.conf f|name a command",
                "f --verify|must come before the files",
                "--sig f|is ambiguous",
                "--armor=yes -b|takes no value",
                "-bu|needs a value",
                "--verify --novel x|does not know the option --novel"
            })
    void what_it_cannot_do_is_refused_with_the_cause(String line, String cause) {
        CliException refusal = assertThrows(CliException.class, () -> {
            GpgArguments gpg = read(line);
            assertEquals(Kind.SIGNS, gpg.command());
            gpg.hash();
            gpg.signers();
            gpg.format();
        });
        assertTrue(String.valueOf(refusal.getMessage()).contains(cause), refusal::getMessage);
    }

    @Test
    void no_words_after_a_signing_command_make_it_one_for_gpg() {
        List<String> signing = List.of("-s", "-ab", "--sign", "--det", "--clears", "--clear-s");
        List<String> words =
                List.of("--verify -d -K --export -e -- - -u -o --comment --version f -é --= --no-".split(" ", -1));
        Random random = new Random(1);
        for (int round = 0; round < 5000; round++) {
            List<String> line = new ArrayList<>(List.of(signing.get(random.nextInt(signing.size()))));
            random.ints(random.nextInt(5), 0, words.size()).forEach(index -> line.add(words.get(index)));
            try {
                assertEquals(Kind.SIGNS, new GpgArguments(line).command(), line::toString);
            } catch (CliException e) {
                assertNotEquals(0, e.exit().code());
            }
        }
    }
}
