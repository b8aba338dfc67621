// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import org.ferrohsm.cli.output.ExitCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SignedFileSearchTest extends LineTest {
    @BeforeEach
    void writeFiles() throws IOException {
        operator.makesKey("ec:P-256", "release", "--tags", "release");
        for (String name : List.of("a.tar", "=b.tar", "unsigned.tar")) {
            Files.writeString(folder.resolve(name), name);
        }
        Files.writeString(folder.resolve("download"), "=b.tar");
    }

    private void govern(String terms) throws IOException {
        enact("""
                "rules": [{"name": "sign", "keys": {"tags": ["release"]}, "operations": ["sign"],
                           "approvals": [{"group": "board", "count": 1}]%s}]""".formatted(terms));
    }

    private void approved(String line) {
        approve(user(ExitCode.APPROVAL_NEEDED, line));
        user(line);
    }

    /** The lines of the report, without their times and the signer. */
    private List<String> signed(String options) {
        return run(ExitCode.OK, "audit show --signed " + options)
                .out()
                .lines()
                .map(line -> line.replaceFirst("^.*?: \\S+ signed ", ""))
                .toList();
    }

    private static String checksum(String hash, String content) throws NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance(hash).digest(content.getBytes(UTF_8)));
    }

    @Test
    void a_renamed_file_finds_its_signatures_in_the_store_and_in_an_export() throws Exception {
        govern(", \"formats\": [\"bare\", \"openpgp\"]");
        approved("key sign release --files %a.tar %=b.tar --hash sha512");
        approved("key sign release --in %download --out %b.sig");
        approved("key export release --format openpgp --user-id Releases --out %release.asc");
        approved("key sign release --format openpgp --hash sha384 --in %=b.tar --out %b.asc");
        user(ExitCode.APPROVAL_NEEDED, "key sign release --in %unsigned.tar --out %unsigned.sig");

        String sha384 = checksum("SHA-384", "=b.tar");
        List<String> expected = List.of(
                "\"" + folder.resolve("=b.tar") + "\" with release (file 2 of 2), approved by olga; SHA-512 "
                        + checksum("SHA-512", "=b.tar"),
                "with release, approved by olga; checksum " + checksum("SHA-256", "=b.tar"),
                "\"=b.tar\" with release, approved by olga; SHA-384 " + sha384);
        assertEquals(expected, signed("%download"));
        assertEquals(expected, signed("%download --kind main"));
        assertEquals(expected.subList(2, 3), signed("%download --tail 1"));
        run(ExitCode.OK, "audit export %log");
        assertEquals(expected, signed("%download --file %log"));

        List<String> csv = signed("%download --format csv");
        assertTrue(csv.get(0).endsWith(",times,records,file,checksum,hash"), csv.get(0));
        assertTrue(csv.get(3).endsWith(",\"'=b.tar\",\"" + sha384 + "\",\"sha384\""), csv.get(3));
        assertContains(
                signed("%download --format jsonl").get(2),
                "\"file\":\"=b.tar\",\"checksum\":\"" + sha384 + "\",\"hash\":\"sha384\"}");
        assertContains(run(ExitCode.OK, "audit show --signed %a.tar --json").out(), "APPROVAL_APPROVE");

        for (String options : List.of("%unsigned.tar", "%unsigned.tar --json", "%download --person nobody")) {
            assertContains(
                    run(ExitCode.NOT_FOUND, "audit show --signed " + options).err(), "no signature of ");
        }
        assertContains(run(ExitCode.NOT_FOUND, "audit show --signed %missing").err(), "there is no file ");
    }

    @Test
    void each_signature_of_an_activation_has_its_own_checksum_and_no_approval_of_its_own() throws Exception {
        govern(", \"activation\": {\"uses\": 2}");
        approved("key sign release --in %a.tar --out %a.sig");
        user("key sign release --in %download --out %b.sig");

        assertEquals(
                List.of("with release, approved for any data by olga; checksum " + checksum("SHA-256", "=b.tar")),
                signed("%download"));
    }
}
