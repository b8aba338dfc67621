// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.place;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import org.ferrohsm.core.anchor.S3Server;
import org.ferrohsm.core.backup.place.PlaceException.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against a real S3 server, which checks the signatures. */
class BucketServerTest extends PlaceContract {
    @TempDir
    Path folder;

    @AutoClose
    private S3Server server;

    @BeforeEach
    void start() throws IOException {
        server = new S3Server(folder);
    }

    @Override
    Place place() throws IOException {
        return place(Map.of());
    }

    private Place place(Map<String, String> headers) throws IOException {
        server.makeBucket(headers);
        return BucketPlaceTest.open(folder, "s3:" + server.url() + "/bucket/host=a+b/");
    }

    private void configure(String what, String xml) throws Exception {
        byte[] body = xml.getBytes(UTF_8);
        String md5 = Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("MD5").digest(body));
        assertEquals(
                200,
                server.send("PUT", "/bucket?" + what + "=", Map.of("content-md5", md5), body)
                        .status());
    }

    @Test
    void a_bucket_with_object_lock_takes_files_and_keeps_them() throws Exception {
        Place place = place(Map.of("x-amz-bucket-object-lock-enabled", "true"));
        configure("object-lock", """
                <ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled>
                <Rule><DefaultRetention><Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention></Rule>
                </ObjectLockConfiguration>""");
        place.add("a/x", ONE);
        place.add("a/large", new byte[Bucket.PART + 1]);

        assertTrue(place.isLocked());
        assertFails(Kind.LOCKED, "object lock", () -> place.delete("a/x"));
        assertArrayEquals(ONE, read(place, "a/x"));
    }

    @Test
    void a_bucket_with_versions_keeps_nothing_of_a_deleted_file() throws Exception {
        Place place = place();
        configure("versioning", "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        place.add("erased", ONE);
        place.delete("erased");

        assertFalse(place.isLocked());
        String versions =
                new String(server.send("GET", "/bucket?versions=", Map.of()).body(), UTF_8);
        assertTrue(versions.contains("ListVersionsResult") && !versions.contains("erased"), versions);
    }

    @Test
    void a_missing_bucket_is_not_an_empty_one() throws IOException {
        place();
        Place missing = BucketPlaceTest.open(folder, "s3:" + server.url() + "/nowhere");

        assertFails(Kind.UNAVAILABLE, "NoSuchBucket", () -> missing.list(""));
        assertFails(Kind.UNAVAILABLE, "NoSuchBucket", () -> missing.read("x"));
        assertFails(Kind.UNAVAILABLE, "NoSuchBucket", () -> missing.add("x", ONE));
    }
}
