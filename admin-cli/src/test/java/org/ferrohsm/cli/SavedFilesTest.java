// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.cli.Operator.Outcome;
import org.ferrohsm.cli.output.ExitCode;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each kind of file that the command reads from people, as editors, Windows and mail save it. */
@Tag("slow")
class SavedFilesTest extends SharedStoreTest {
    /** How much a kind of file may change and still be read. Each level includes those before it. */
    enum Level {
        /** Line ends and a byte-order mark. */
        LINE_ENDS,
        /** Blanks and blank lines at the ends. */
        BLANKS,
        /** Any encoding, and what happens to the lines of a mail. */
        PASTED,
        /** Other text around it. */
        MAILED
    }

    /** {@code cause} is what a refusal must say, besides the file or the line. */
    record Form(String name, Level level, String cause, Function<String, byte[]> save) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** {@code line} reads the file, and prints something that depends on all of it. */
    record Kind(String file, Level level, String line) {
        @Override
        public String toString() {
            return file;
        }
    }

    private static final List<Form> FORMS = List.of(
            text("CR", Level.LINE_ENDS, "", text -> text.replace("\n", "\r")),
            text("Notepad", Level.LINE_ENDS, "", text -> "\uFEFF" + (text + "\n\n").replace("\n", "\r\n")),
            text("no last line end", Level.LINE_ENDS, "", String::stripTrailing),
            text("blank line before", Level.BLANKS, "first line is empty", text -> "\n" + text),
            text("spaces after", Level.BLANKS, "ends with a space", text -> text.replace("\n", "  \n")),
            new Form(
                    "UTF-16",
                    Level.PASTED,
                    "UTF-16",
                    text -> ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_16LE)),
            new Form("UTF-16 without a mark", Level.PASTED, "UTF-16", text -> text.getBytes(StandardCharsets.UTF_16BE)),
            text(
                    "no-break spaces",
                    Level.PASTED,
                    "no-break|U\\+00A0|code 160|begins or ends with a space",
                    text -> text.replace(' ', '\u00A0').replace("\n", "\u00A0\n")),
            text("quoted", Level.PASTED, "", text -> text.replaceAll("(?m)^", "> > ")),
            text(
                    "indented and double-spaced",
                    Level.PASTED,
                    "",
                    text -> text.replaceAll("(?m)^", "    ").replace("\n", "\n\n")),
            text("wrapped", Level.PASTED, "", SavedFilesTest::wrapped),
            text(
                    "in a mail",
                    Level.MAILED,
                    "",
                    text -> "Dear Ann,\n\nhere is number 1 of 3:\n" + wrapped(text) + "Best\nOlga\n"),
            new Form(
                    "in a mail in Windows-1252",
                    Level.MAILED,
                    "",
                    text -> ("Grüße,\n" + text + "\nJörg\n").getBytes(Charset.forName("windows-1252"))),
            text(
                    "in a mail's source",
                    Level.MAILED,
                    "",
                    text -> "Content-Transfer-Encoding: quoted-printable\n\n"
                            + text.replace("=", "=3D").replaceAll("(.{72}(?<!=)(?<!=3))(?=.)", "$1=\n")));

    private static final List<Kind> KINDS = List.of(
            new Kind("pin", Level.LINE_ENDS, "key list --pin file:%pin"),
            new Kind("passphrase", Level.LINE_ENDS, "backup verify %backup --secret file:%passphrase"),
            new Kind("share", Level.MAILED, "backup verify %backup --secret file:%share --secret file:%share2"),
            new Kind("seal.key", Level.BLANKS, "backup verify %backup"),
            new Kind("seals/spare.conf", Level.BLANKS, "seal status --json"),
            new Kind("ferrohsm.conf", Level.BLANKS, "token list"),
            new Kind("policy", Level.BLANKS, "policy check %policy"),
            new Kind("apply.json", Level.BLANKS, "apply %apply.json --dry-run --so-pin env:SO_PIN"),
            new Kind("ann.pub", Level.MAILED, "apply %apply.json --dry-run --so-pin env:SO_PIN"),
            new Kind("script", Level.BLANKS, "shell %script"),
            new Kind("request", Level.MAILED, "approval sign %request --key %olga --out %none"),
            new Kind("vote", Level.MAILED, "approval import %vote"),
            new Kind("web.key", Level.MAILED, "key import %web.key --pin env:PIN"),
            new Kind(
                    "web.pub",
                    Level.MAILED,
                    "cert sign root --public-key %web.pub --name a.example --pin env:PIN --out %none"),
            new Kind("web.csr", Level.MAILED, "cert sign root --request %web.csr --pin env:PIN --out %none"),
            new Kind("root.pem", Level.MAILED, "cert import %root.pem --pin env:PIN"),
            new Kind(
                    "ca.pem",
                    Level.MAILED,
                    "client jwt nobody --issuer https://idp.example --subject a --audience b --ca %ca.pem --so-pin env:SO_PIN"),
            new Kind(
                    "keys.json",
                    Level.BLANKS,
                    "client jwt nobody --issuer a --subject a --audience b --jwks %keys.json --so-pin env:SO_PIN"),
            new Kind("signature", Level.PASTED, "key verify root --in %root.pem --signature %signature"),
            new Kind("checkpoint", Level.BLANKS, "audit verify --file %log --anchor %checkpoint"),
            new Kind("checkpoint.keys", Level.BLANKS, "audit verify --file %log --checkpoint-keys %checkpoint.keys"));

    private final Map<Kind, Outcome> expected = new HashMap<>();

    @BeforeAll
    void writeFiles() throws IOException {
        write("pin", Operator.PIN + "\n");
        write("passphrase", "six words make a long passphrase, and these twelve make one that a mail wraps\n");
        write("script", "key list --pin env:PIN\ncert list\n");
        write("keys.json", """
                {"keys": [{"kty": "OKP", "crv": "Ed25519", "x": "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"}, {"kty": "AKP"}]}
                """);
        write("policy", """
                {"ferrohsm-policy": 3, "version": 1, "default": "allow",
                 "administration": {"approvals": [{"group": "board", "count": 2}]}}
                """);
        write("apply.json", """
                {"ferrohsm-apply": 1, "tokens": {"demo": {"people": {"ann": {"groups": ["board"], "keys": {"ann": "ann.pub"}}}}}}
                """);
        Files.createDirectories(folder.resolve("seals"));
        write("seals/spare.conf", "type = file\n");
        write("ferrohsm.conf", Files.readString(operator.configuration()) + "seal.folder = " + folder + "/seals\n");
        operator.makesKey("ec:P-256", "root");
        user("cert self-sign root --ca --subject Root --out %root.pem");
        user("key sign root --in %root.pem --out %raw");
        write("signature", Base64.getEncoder().encodeToString(Files.readAllBytes(folder.resolve("raw"))) + "\n");
        script("""
                openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout web.key -out web.csr -subj /CN=web -addext subjectAltName=DNS:web
                openssl pkey -in web.key -pubout -out web.pub
                openssl genpkey -algorithm ed25519 | openssl pkey -pubout -out ann.pub
                cp root.pem ca.pem
                """);
        succeeds("seal add spare");
        succeeds("seal add words --type passphrase --passphrase file:%passphrase");
        succeeds("seal add paper --threshold 2 --share %share --share %share2");
        succeeds("backup create %backup");
        write("checkpoint", succeeds("audit checkpoint").out());
        write("checkpoint.keys", succeeds("audit checkpoint --keys").out());
        succeeds("audit export %log");
        for (String name : List.of("olga", "omar")) {
            succeeds("approver keygen %" + name + " --passphrase env:NEXT");
            succeeds("approver enroll " + name + " --group board --public %" + name + ".pub --so-pin env:SO_PIN");
        }
        String request = runs("policy apply %policy --so-pin env:SO_PIN")
                .err()
                .replaceFirst("(?s).*?request ([0-9a-f-]{36}).*", "$1");
        succeeds("approval export " + request + " --out %request");
        succeeds("approval sign %request --key %olga --passphrase env:NEXT --yes --out %vote");
        for (Kind kind : KINDS) {
            // The first run may change the store.
            read(kind);
        }
        for (Kind kind : KINDS) {
            Outcome outcome = read(kind);
            // Three lines stop on purpose once they have read their file.
            assertTrue(
                    outcome.code() == 0 || outcome.err().matches("(?s).*(no client nobody|add --yes).*"),
                    outcome.toString());
            expected.put(kind, outcome);
        }
    }

    Stream<Arguments> everyKindInEveryForm() {
        return KINDS.stream().flatMap(kind -> FORMS.stream().map(form -> Arguments.of(kind, form)));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("everyKindInEveryForm")
    void a_file_is_read_right_or_is_refused_with_the_cause(Kind kind, Form form) throws IOException {
        Outcome outcome = readSaved(kind, form.save);
        if (form.level.compareTo(kind.level) <= 0 || outcome.equals(expected.get(kind))) {
            assertEquals(expected.get(kind), outcome);
        } else {
            String said = outcome.out() + outcome.err();
            assertTrue(
                    outcome.code() > 1
                            && (said.contains(kind.file) || said.contains("line 1"))
                            && Pattern.compile(form.cause).matcher(said).find(),
                    outcome.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a word on each line",
                "commas",
                "numbers",
                "columns",
                "four letters in capitals",
                "hyphens at line ends"
            })
    void a_share_is_read_as_it_is_copied_from_paper(String layout) throws IOException {
        List<String> words =
                List.of(Files.readString(folder.resolve("share")).strip().split(" "));
        String sheet = switch (layout) {
            case "a word on each line" -> String.join("\n", words);
            case "commas" -> String.join(",", words);
            case "numbers" ->
                IntStream.range(0, 33)
                        .mapToObj(i -> (i + 1) + ". " + words.get(i))
                        .collect(Collectors.joining("\n", "Keep this safe\n", ""));
            case "columns" ->
                IntStream.range(0, 33)
                        .map(i -> i / 3 + 11 * (i % 3))
                        .mapToObj(i -> (i + 1) + "\t" + words.get(i))
                        .collect(Collectors.joining("\t"));
            case "hyphens at line ends" -> String.join(" ", words).replaceAll(".{30}", "$0-\n");
            default ->
                words.stream()
                        .map(word -> word.substring(0, 4).toUpperCase(Locale.ROOT))
                        .collect(Collectors.joining("\n"));
        };
        assertEquals(
                0,
                readSaved(kind("share"), text -> sheet.getBytes(StandardCharsets.UTF_8))
                        .code());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "share; ^((?:\\w+ ){9})\\w+; Share one:\\\\n$1wrnog; word 10 of the share is misspelled",
                "share; ^((?:\\w+ ){9})\\w+ ; $1\\\\n; a share has 33 words, but this has 32",
                "share; ^((?:\\w+ ){9}).*; $1; a share has 33 words, but this has 9",
                "share; ^((?:\\w+ ){9})((?:\\w+ ){9})(.*); $1\\\\n$3\\\\n$2; checksum does not match",
                "vote; (?s).{30}$; ''; is incomplete or damaged",
                "vote; vote 1; vote 7; has version 7",
                "vote; (.*\\n).{4}(.*\\n); $0$1AAAB$2; more than one",
                "keys.json; }]; },]; is not JSON in line 1",
                "keys.json; \"x\"; \"d\"; has a private or secret key",
                "keys.json; \"x\"; \"y\"; has no complete",
                "keys.json; keys; key; is not a key set",
                "ca.pem; CERTIFICATE; PUBLIC KEY; has no certificate",
                "signature; (?s).*; {\"request\": \"a request that waits for its approval\"}; not a whole signature"
            })
    void a_damaged_file_is_refused_for_its_damage(String file, String pattern, String replacement, String cause)
            throws IOException {
        Outcome outcome = readSaved(
                kind(file),
                text -> text.replaceAll(pattern, replacement)
                        .replace("\\n", "\n")
                        .getBytes(StandardCharsets.UTF_8));
        assertTrue(outcome.code() > 1, outcome.toString());
        LineTest.assertContains(outcome.err(), cause);
    }

    @Test
    void a_wrong_passphrase_for_an_approver_s_key_is_not_said_to_lock() {
        Outcome outcome = runs("approval sign %request --key %olga --passphrase env:WRONG --yes --out %other");
        assertEquals(ExitCode.PIN_INCORRECT.code(), outcome.code());
        assertTrue(outcome.err().strip().endsWith("wrong passphrase for " + folder.resolve("olga")), outcome.err());
    }

    private static Kind kind(String file) {
        return KINDS.stream().filter(kind -> kind.file.equals(file)).findFirst().orElseThrow();
    }

    private Outcome readSaved(Kind kind, Function<String, byte[]> save) throws IOException {
        String original = Files.readString(folder.resolve(kind.file));
        Files.write(folder.resolve(kind.file), save.apply(original));
        try {
            return read(kind);
        } finally {
            write(kind.file, original);
            if (kind.file.equals("pin")) {
                // Takes a wrong try back.
                user("key list");
            }
        }
    }

    /** Without the times, which differ from run to run. */
    private Outcome read(Kind kind) throws IOException {
        Files.deleteIfExists(folder.resolve("none"));
        Outcome outcome = runs(kind.line);
        String time = "\\d{4}-\\d\\d-\\d\\d[T ][\\d:.]+|\\d+ \\w+ ago|just now|in \\d+ \\w+";
        return new Outcome(
                outcome.code(),
                outcome.out().replaceAll(time, ""),
                outcome.err().replaceAll(time, ""));
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(folder.resolve(file), text);
    }

    private static Form text(String name, Level level, String cause, UnaryOperator<String> change) {
        return new Form(name, level, cause, text -> change.apply(text).getBytes(StandardCharsets.UTF_8));
    }

    /** At a space where there is one, and otherwise anywhere. */
    private static String wrapped(String text) {
        return text.replaceAll("(?=.{61})(?:(.{1,60}) |(.{60}))", "$1$2\n");
    }
}
