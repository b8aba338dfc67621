// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.admin.ChangeOperations.Mode;
import org.ferrohsm.core.admin.ChangeOperations.Options;
import org.ferrohsm.core.fault.Corpus;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.change.ChangeText;
import org.ferrohsm.core.governance.change.Difference;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The bytes of a file for {@code apply}: what is read gives a change that can be shown, the rest is refused with words. */
class ApplyFuzzTest {
    private static final Map<String, String> FILES = Map.of(
            "file:policy.json", """
            {"ferrohsm-policy": 3, "version": 1, "default": "allow",
             "administration": {"approvals": [{"group": "admins", "count": 1}]},
             "rules": [{"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign"]}]}
            """,
            "file:ann.key.pub", """
            -----BEGIN PUBLIC KEY-----
            MCowBQYDK2VwAyEAGb9ECWmEzf6FQbrBZ9w7lshQhqowtrbLDFw4rXAxZuE=
            -----END PUBLIC KEY-----
            """,
            "env:CHAT", "https://chat.example/hook");

    static List<Path> inputs() {
        return Corpus.of("apply");
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void a_file_gives_a_change_or_is_refused_with_words(Path input) throws IOException {
        fuzzerTestOneInput(Files.readAllBytes(input));
    }

    /** The changes that a file would make to new tokens. */
    static List<byte[]> changes(byte[] file) {
        Options options = new Options(Mode.CHECK, false, false, Optional.empty(), "uid:990", List.of());
        return ApplyFile.read(
                        Path.of("/etc/ferrohsm.json"),
                        file,
                        "https://hsm.example",
                        reference -> Optional.ofNullable(FILES.get(reference))
                                .orElseThrow(() -> Fault.ARGUMENTS_BAD.because("there is no " + reference))
                                .getBytes(StandardCharsets.UTF_8))
                .stream()
                .flatMap(token -> Plan.forNewToken(token, options).text().stream())
                .toList();
    }

    /** What Jazzer calls. */
    public static void fuzzerTestOneInput(byte[] input) {
        List<byte[]> changes;
        try {
            changes = changes(input);
        } catch (HsmException e) {
            assertEquals(Fault.ARGUMENTS_BAD, e.fault());
            assertNotNull(e.getMessage());
            return;
        }
        changes.forEach(
                text -> assertFalse(Difference.of(ChangeText.decode(text)).isEmpty()));
    }
}
