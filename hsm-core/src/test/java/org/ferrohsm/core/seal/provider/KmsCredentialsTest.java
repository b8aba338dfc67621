// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.admin.SealOperations.Health;
import org.ferrohsm.core.remote.FlatJson;
import org.ferrohsm.core.seal.SealSlot;
import org.ferrohsm.platform.Accounts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Busy services, Vault's agents and standbys, commands, and credentials that end. */
class KmsCredentialsTest extends WithCloudDouble {
    private static final String AWS_FILE = AWS + "credentials-file = aws\n";
    private static final String KEY = "[default]\naws_access_key_id = AKIA1\naws_secret_access_key = s3cret\n";
    private static final String TOKEN_FILE = "token-file = token\n";

    @BeforeEach
    void writeCredentials() throws IOException {
        write("aws", KEY);
        write("token", "s3cret");
    }

    @Test
    void every_key_service_is_asked_again_after_its_own_kind_of_passing_error() throws IOException {
        Map<String, Answer> cases = Map.of(
                AWS_FILE,
                Answer.of(400, "{'__type':'ThrottlingException'}"),
                GCP + TOKEN_FILE,
                Answer.of(503, ""),
                AZURE + TOKEN_FILE,
                new Answer(429, "", Map.of("Retry-After", "7")),
                TRANSIT + TOKEN_FILE,
                Answer.of(412, ""));
        for (Map.Entry<String, Answer> each : cases.entrySet()) {
            SealSlot slot = add(each.getKey());
            failures.addAll(Collections.nCopies(3, each.getValue()));
            assertEquals(Health.OK, providers.check(slot).health(), each.getKey());
        }
        assertEquals(12, pauses.size());
        assertEquals(3, Collections.frequency(pauses, Duration.ofSeconds(7)));
    }

    @Test
    void a_refusal_and_a_long_retry_after_end_at_once() {
        failures.add(Answer.of(400, "{'__type':'DisabledException'}"));
        assertRefused(AWS_FILE, "DisabledException");
        failures.add(new Answer(429, "", Map.of("Retry-After", "600")));
        assertRefused(AZURE + TOKEN_FILE, "it asks to try again in 600 s");
        assertEquals(List.of(), pauses);
    }

    @Test
    void a_standby_is_followed_once_and_only_by_transit() throws IOException {
        Answer redirect = new Answer(307, "", Map.of("Location", address + "/v1/transit/encrypt/seal"));
        failures.add(redirect);
        add(TRANSIT + TOKEN_FILE);
        assertEquals(requests.get(0), requests.get(1));
        failures.addAll(List.of(redirect, redirect));
        assertRefused(TRANSIT + TOKEN_FILE, "307");
        failures.add(new Answer(307, "", Map.of("Location", address + "/")));
        assertRefused(AWS_FILE, "307");
    }

    @Test
    void an_agent_gets_the_request_header_and_no_token() throws IOException {
        assertEquals(List.of(), providers.warnings(add(TRANSIT + "identity = agent")));
        assertEquals(
                List.of("true ", "true "),
                requests.stream()
                        .map(call -> call.header("x-vault-request") + " " + call.header("x-vault-token"))
                        .toList());
    }

    @Test
    void a_command_gets_its_words_unchanged_and_prints_the_credentials() throws IOException {
        String command = "credentials-command = " + write("print", "#!/bin/sh\nprintf '%s\\n' \"$1\"\n");
        add(GCP + command + " '$HOME;x'");
        assertEquals("Bearer $HOME;x", last().header("authorization"));
        add(TRANSIT + command + " hvs.1");
        assertEquals("hvs.1", last().header("x-vault-token"));
        add(
                AWS + command
                        + " '{\"Version\": 1, \"AccessKeyId\": \"A\", \"SecretAccessKey\": \"s3cret\", \"SessionToken\": \"t\"}'");
        assertEquals("t", last().header("x-amz-security-token"));
        assertRefused(AWS + command + " s3cret", "has no valid AccessKeyId");
        assertRefused(
                AZURE + "credentials-command = "
                        + write("fail", "#!/bin/sh\necho s3cret; echo please log in >&2; exit 3\n"),
                "exit status 3: please log in");
    }

    @Test
    void a_command_that_is_unclear_or_that_others_can_change_is_not_run() throws IOException {
        Path program = write("mark", "#!/bin/sh\n: >ran; echo token\n");
        String seal = GCP + "credentials-command = ";
        assertRefused(seal + "mark", "absolute path");
        assertRefused(seal + program + " --name=\"a b\"", "quoted whole");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxrwxrwx"));
        assertRefused(seal + program, "chmod o-w");
        assertFalse(Files.exists(folder.resolve("ran")));

        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        SealSlot slot = add(seal + program);
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwx---"));
        // Root's own rule for files that name code comes first.
        String advice = Accounts.isRoot() ? " (chmod g-w ends that)" : ": check it, and run chmod g-w";
        assertTrue(providers.check(slot).detail().contains(folder + advice));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        Files.setPosixFilePermissions(folder.resolve("kms.conf"), PosixFilePermissions.fromString("rw-rw----"));
        assertTrue(providers.check(slot).detail().contains("chmod g-w"));
    }

    @Test
    void temporary_credentials_in_a_file_say_when_they_end_unless_an_agent_renews_them() throws IOException {
        assertEquals(List.of(), providers.warnings(add(AWS_FILE)));
        write("aws", KEY + "aws_session_token = t\n");
        assertWarns(add(AWS_FILE), "expires within hours", Optional.empty());
        write(
                "aws",
                KEY.replace("[default]", "[profile default] ; mine")
                        + "AWS_SESSION_TOKEN = t\nx_security_token_expires = 2026-01-01T02:00:00+01:00\n");
        assertWarns(add(AWS_FILE), "expires in 60 min", Optional.of(NOW.plusSeconds(3600)));

        write("token", "e30." + KmsClient.base64Url(FlatJson.write(Map.of("exp", NOW.getEpochSecond() + 300))) + ".x");
        assertWarns(add(AZURE + TOKEN_FILE), "expires in 5 min", Optional.of(NOW.plusSeconds(300)));
        assertEquals(List.of(), providers.warnings(add(AZURE + TOKEN_FILE + "auto-renewed = true")));

        routes.put("/v1/auth/token/lookup-self", call -> Answer.of(200, "{'data':{'ttl':86400}}"));
        assertWarns(add(TRANSIT + TOKEN_FILE), "expires in 24 hours", Optional.of(NOW.plusSeconds(86_400)));
    }

    private void assertWarns(SealSlot slot, String words, Optional<Instant> expiry) {
        assertTrue(providers.warnings(slot).toString().contains(words), providers.warnings(slot)::toString);
        assertEquals(Health.OK, providers.check(slot).health());
        assertEquals(expiry, providers.expiry(slot));
    }

    @ParameterizedTest
    @CsvSource({
        "type =_file, 00a0, a no-break space",
        "type_= file, 202f, a no-break space",
        "type = file_, 200b, the invisible character U+200B"
    })
    void a_character_that_cannot_be_seen_is_named(String line, String hex, String name) {
        assertRefused("# first\n" + line.replace('_', (char) Integer.parseInt(hex, 16)), "line 2 has " + name);
    }
}
