// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.AuditEvents.Event;
import org.ferrohsm.core.admin.AuditEvents.EventFilter;
import org.ferrohsm.core.admin.AuditEvents.Topic;
import org.ferrohsm.core.admin.IssuerOperations.JwtRequest;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.fault.HsmException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A store with the first version of every service format. Two passkeys in Chromium have approved a call, whose result has not
 * been fetched. call.txt has the time, the API token and the call's id.
 */
class FirstServiceTest {
    private static final Path FILES = Path.of("src/test/resources/first-service");

    @Test
    void its_credential_votes_and_issuer_are_read_and_its_open_call_ends(@TempDir Path folder) throws IOException {
        try (InputStream store = new GZIPInputStream(Files.newInputStream(FILES.resolve("store.db.gz")))) {
            Files.copy(store, folder.resolve("store.db"));
        }
        Path sealKey = Files.setPosixFilePermissions(
                Files.copy(FILES.resolve("seal.key"), folder.resolve("seal.key")),
                PosixFilePermissions.fromString("rw-------"));
        List<String> call = Files.readAllLines(FILES.resolve("call.txt"));
        HsmConfig config = HsmConfig.load(
                Map.of("HOME", folder.toString()),
                Map.of("store", "sqlite:" + folder.resolve("store.db"), "seal.key.file", sealKey.toString()));
        try (HsmRuntime runtime = HsmRuntime.open(
                config, Clock.fixed(Instant.parse(call.get(0)).plusSeconds(1), ZoneOffset.UTC), () -> 0)) {
            Administration hsm = new LocalAdministration(runtime, runtime.newApplication("test")).operations();
            String token = call.get(1);
            HsmException ended =
                    assertThrows(HsmException.class, () -> hsm.service().result(token, UUID.fromString(call.get(2))));
            assertTrue(String.valueOf(ended.getMessage()).contains("the store has been migrated"), ended.getMessage());
            // Its request was recorded without the key's label.
            List<String> told =
                    runtime.events().newest(EventFilter.ALL.withKey("release").withTopic(Topic.REQUESTS), 9).stream()
                            .map(Event::text)
                            .toList();
            assertTrue(
                    told.stream()
                            .anyMatch(text -> text.startsWith("ci asked to sign with release")
                                    && text.contains("approved by ann and bob; cancelled")),
                    told.toString());
            assertEquals(1, hsm.service().key(token, "release").versions().size());
            assertEquals(
                    hsm.issuers().find("login").orElseThrow().keys().get(0).kid(),
                    hsm.issuers()
                            .issue(
                                    token,
                                    "login",
                                    new JwtRequest(Optional.empty(), Optional.empty(), Optional.empty(), "{}", false))
                            .kid());
        }
    }
}
