// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.helper.HelperPrograms;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the real OpenSSL, NSS and SoftHSM2 wrote. Each source has the same RSA key, so each import must give the same signature. */
@Tag("slow")
class ImportSourcesTest extends CliTest {
    private static final String SCRIPT = """
            echo $1 > pw
            openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=web -keyout web.key -out web.crt
            openssl dgst -sha256 -sign web.key -out web.sig pw
            openssl genpkey -algorithm ed25519 -aes256 -pass file:pw -out ed.key
            cat web.crt web.key > both.pem
            head -n 5 web.key > cut.pem
            openssl pkcs12 -export -in both.pem -name web -passout file:pw -out new.p12
            openssl pkcs12 -export -legacy -in both.pem -passout file:pw -out legacy.p12
            mkdir 'n?s' tokens
            export NSS_MAX_MP_PBE_ITERATION_COUNT=2 NSS_MIN_MP_PBE_ITERATION_COUNT=2
            certutil -N -d 'n?s' -f pw
            pk12util -i new.p12 -d 'n?s' -k pw -w pw
            certutil -S -d 'n?s' -f pw -z web.sig -n ec -s CN=ec -x -t CT,, -k ec -q nistp256
            echo "directories.tokendir = $PWD/tokens" > conf
            export SOFTHSM2_CONF="$PWD/conf"
            softhsm2-util --init-token --free --label t --so-pin 123456 --pin $1
            p11="pkcs11-tool --module /usr/lib/softhsm/libsofthsm2.so --login --pin $1"
            $p11 --write-object web.key --type privkey --label web --sensitive --extractable
            $p11 --write-object web.crt --type cert --label web
            $p11 --keygen --key-type AES:32 --label readable --extractable --allowed-mechanisms AES-CBC
            $p11 --keygen --key-type AES:32 --label fixed
            """;

    @TempDir
    static Path source;

    @AutoClose
    static HelperPrograms helpers;

    @BeforeAll
    static void writeSources() throws IOException, InterruptedException {
        Script.run(source, SCRIPT);
        helpers = new HelperPrograms(source.resolve("product"));
    }

    @ParameterizedTest
    @CsvSource({
        "pem @web.crt @web.key @ed.key @both.pem @cut.pem --passphrase, 5, 1",
        "pkcs12 @new.p12 @legacy.p12 --passphrase, 3, 0",
        "nss sql:@n?s --passphrase, 6, 0",
        "pkcs11 /usr/lib/softhsm/libsofthsm2.so --source-pin, 3, 1"
    })
    void the_key_signs_as_before_and_nothing_is_imported_twice(String arguments, int good, int refused)
            throws IOException {
        operator.environment().put("SOFTHSM2_CONF", source + "/conf");
        operator.hasToken("t");
        assertEquals(
                ExitCode.PIN_INCORRECT.code(),
                run("import " + arguments + " env:WRONG").code());
        for (String result : List.of("imported", "present")) {
            Operator.Outcome outcome = run("import " + arguments + " env:PIN --partial --json");
            List<String> results = outcome.json().findValuesAsText("result");
            assertEquals(good, Collections.frequency(results, result), outcome.toString());
            assertEquals(refused, Collections.frequency(results, "refused"), outcome.toString());
            assertEquals(refused == 0 ? 0 : ExitCode.REFUSED.code(), outcome.code());
        }
        Path signature = folder.resolve("signature");
        operator.succeeds(
                "key", "sign", "web", "--in", source + "/pw", "--out", signature.toString(), "--pin", "env:PIN");
        assertEquals(-1, Files.mismatch(source.resolve("web.sig"), signature));
        operator.succeeds("cert", "show", "web");
    }

    /** Debian's NSS is older, so version 3.118 wrote this database. */
    @Test
    void a_database_of_current_nss_opens_with_its_password_and_its_trust_setting_is_skipped() {
        operator.hasToken("t");
        operator.environment().put("PASSWORD", "Grüße");
        Operator.Outcome outcome = run("import nss src/test/resources/nss-3.118 --passphrase env:PASSWORD --json");
        assertEquals(
                List.of("imported", "imported", "imported", "skipped"),
                outcome.json().findValuesAsText("result").stream().sorted().toList(),
                outcome.toString());
    }

    @Test
    void sources_that_are_something_else_are_named_as_such() {
        assertEquals(ExitCode.NOT_FOUND.code(), run("import nss @tokens").code());
        assertTrue(run("import pkcs11 @pw --source-pin env:PIN").err().contains("cannot load"));
    }

    private Operator.Outcome run(String line) {
        return operator.runs(Arrays.stream((line + " --pin env:PIN").split(" "))
                .map(word -> word.replace("@", source + "/"))
                .toArray(String[]::new));
    }
}
