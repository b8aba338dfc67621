// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.core.http.HttpAnswer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against a real S3 server. */
class ObjectStoreServerTest {
    @TempDir
    Path folder;

    @AutoClose
    private S3Server server;

    @BeforeEach
    void start() throws IOException {
        server = new S3Server(folder);
    }

    @Test
    void a_checkpoint_is_kept_and_locked_for_its_time() throws Exception {
        server.makeBucket(Map.of("x-amz-bucket-object-lock-enabled", "true"));
        try (AnchoredLog log = new AnchoredLog(folder, "s3:" + server.url() + "/bucket/host=a+b/")) {
            SignedNote first = log.grow(1);
            SignedNote second = log.grow(1);
            log.deliver();
            for (SignedNote note : new SignedNote[] {first, second}) {
                String path = String.format(
                        "/bucket/host%%3Da%%2Bb/ferrohsm/audit/%s/%020d.checkpoint",
                        log.log.id(), AnchoredLog.size(note));
                assertArrayEquals(
                        note.format().getBytes(UTF_8),
                        server.send("GET", path, Map.of()).body());
                HttpAnswer stored = server.send("HEAD", path, Map.of());
                assertEquals(Optional.of("COMPLIANCE"), stored.header("x-amz-object-lock-mode"));
                Instant until = Instant.parse(
                        stored.header("x-amz-object-lock-retain-until-date").orElseThrow());
                assertTrue(Duration.between(Instant.now(), until).toDays() >= 29, until::toString);
            }
        }
    }

    @Test
    void a_bucket_without_object_lock_is_no_anchor() throws Exception {
        server.makeBucket(Map.of());
        try (AnchoredLog log = new AnchoredLog(folder, "s3:" + server.url() + "/bucket")) {
            log.grow(1);
            assertTrue(String.valueOf(log.fail().problem()).contains("refused with HTTP status 400"));
        }
    }

    @Test
    void a_server_that_is_away_gets_all_when_it_is_back() throws Exception {
        server.makeBucket(Map.of("x-amz-bucket-object-lock-enabled", "true"));
        try (AnchoredLog log = new AnchoredLog(folder, "s3:" + server.url() + "/nowhere")) {
            log.grow(1);
            assertTrue(String.valueOf(log.fail().problem()).contains("404"));
            assertEquals(
                    200,
                    server.send("PUT", "/nowhere", Map.of("x-amz-bucket-object-lock-enabled", "true"))
                            .status());
            assertNull(log.anchoring.deliver().get(0).problem());
        }
    }
}
