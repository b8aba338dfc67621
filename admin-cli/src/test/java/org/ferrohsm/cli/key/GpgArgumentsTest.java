// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.ferrohsm.cli.key.GpgOption.Kind;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.core.openpgp.Sha2;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the stand-in reads gpg's command line. */
class GpgArgumentsTest {
    @TempDir
    Path home;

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
        assertEquals(expected, gpg.format() + " " + gpg.signers(false) + " " + gpg.operands());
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
                "-b --personal-digest-preferences SHA1,MD5 f|must have SHA256",
                "-b --weak-digest sha256 f|forbids SHA256",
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
            gpg.requireNotWeak(gpg.preferred(Sha2.SHA256));
            gpg.hash("");
            gpg.signers(false);
            gpg.format();
        });
        assertTrue(String.valueOf(refusal.getMessage()).contains(cause), refusal::getMessage);
    }

    /** A semicolon in the file ends a line, and ~ is the user's home. */
    private GpgArguments withFile(String file, String content, String line) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        Files.writeString(home.resolve(file), content.replace(";", "\r\n"));
        GpgArguments gpg = new GpgArguments(Stream.of(line.split(" ", -1))
                .map(word -> word.replace("~", home.toString()))
                .toList());
        gpg.readFile();
        return gpg;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "own|local-user K!;  armor ;# no-armor;;digest-algo \"SHA512\"|--options ~/own -b|openpgp [K!] sha512",
                "own|local-user A B;armor;digest-algo H10|--no-armor --digest-algo SHA384 -bu L --options ~/own|openpgp-binary [A B, L] sha384",
                "own|armor|--no-options --options ~/own -b|openpgp-binary [] ",
                "own|default-key K;armor;encrypt-to L;group a=b;fingerprint|-b --options ~/own|openpgp [K] ",
                "own|default-key K|-bu L --options ~/own|openpgp-binary [L] ",
                "other/gpg.conf|armor|-b --homedir ~/other|openpgp-binary [] "
            })
    void a_file_of_options_is_followed_and_the_line_comes_after_it(
            String file, String content, String line, String expected) throws IOException {
        GpgArguments gpg = withFile(file, content, line);
        assertEquals(Kind.SIGNS, gpg.command());
        assertEquals(expected, (gpg.format() + " " + gpg.signers(false) + " " + gpg.hash("")).strip());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "armor;sig-notation a@b=c|\"sig-notation\" in line 2 of",
                "default-sig-expire 1y|cannot follow it",
                "local-usr K|is unknown",
                "armo|is unknown",
                "armor yes|takes no value",
                "local-user|needs a value",
                "clearsign|is a command"
            })
    void a_line_that_cannot_be_followed_stops_a_signature_but_no_listing(String content, String cause)
            throws IOException {
        CliException refusal = assertThrows(CliException.class, () -> withFile("own", content, "-b --options ~/own"));
        assertTrue(String.valueOf(refusal.getMessage()).contains(cause), refusal::getMessage);
        assertEquals(
                "0xlong",
                withFile("own", content + ";keyid-format 0xLONG", "-K --options ~/own")
                        .keyIdFormat());
    }

    @Test
    void the_commands_own_options_come_before_a_files_defaults_and_must_agree_with_the_line() throws IOException {
        GpgArguments gpg = withFile("own", "default-key K;digest-algo SHA1", "-b --options ~/own");
        assertEquals("[] sha384", gpg.signers(true) + " " + gpg.hash("sha384"));
        assertThrows(CliException.class, () -> read("-b --digest-algo SHA512").hash("sha384"));
    }

    @Test
    void the_first_preferred_hash_that_the_key_takes_is_used() {
        GpgArguments gpg = read("-b --personal-digest-preferences SHA1,SHA384,H10");
        assertEquals(Sha2.SHA384, gpg.preferred(Sha2.SHA256));
        assertEquals(Sha2.SHA512, gpg.preferred(Sha2.SHA512));
        assertEquals(Sha2.SHA256, read("-b --personal-digest-preferences none").preferred(Sha2.SHA256));
    }

    @Test
    void a_passphrase_before_the_data_is_recognised_in_both_forms() {
        assertEquals(
                List.of(true, true, false),
                Stream.of("-b --passphrase-fd 0", "-b --passphrase-file /dev/stdin", "-b --passphrase-file p")
                        .map(line -> read(line).hasPassphraseInInput())
                        .toList());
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
