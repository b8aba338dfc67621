// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.rest.http.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a heap of 64 MiB, an upload can have 8 MiB, and a client that is alone can fill 9.6 MiB of buffers. */
class MemoryLimitsTest {
    private static final int MIB = 1 << 20;
    private static final String BINARY = "Content-Type: application/octet-stream";

    private final List<RawCall> open = new ArrayList<>();
    private Site site;
    private Web greedy;
    private Web modest;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        site = new Site(folder, Map.of(), 64 * MIB);
        greedy = site.client("greedy", "*", Right.values());
        modest = site.client("modest", "*", Right.values());
        modest.create("aes", "aes:256");
    }

    @AfterEach
    void close() throws IOException {
        for (RawCall call : open) {
            call.close();
        }
        site.close();
    }

    @Test
    void an_answer_counts_for_its_client_until_it_has_been_read() throws IOException {
        RawCall unread = kept(new RawCall(
                greedy, "keys/aes/encrypt", BINARY, "Accept: application/json", "Content-Length: " + 8 * MIB));
        assertEquals(100, unread.status());
        assertEquals(200, unread.send("x".repeat(8 * MIB)).status());

        greedy.get("keys").refused(429, "unread answers");
        modest.upload("keys/aes/encrypt", "y".repeat(MIB)).expect(200);

        String ciphertext = Json.parse(unread.body().getBytes(StandardCharsets.US_ASCII))
                .get("ciphertext")
                .asText();
        byte[] bytes = Base64.getDecoder().decode(ciphertext.substring("fhsm:v1:".length()));
        assertTrue(greedy.upload("keys/aes/decrypt", "fhsm:v1:" + new String(bytes, StandardCharsets.ISO_8859_1))
                .expect(200)
                .body()
                .equals("x".repeat(8 * MIB)));
    }

    @Test
    void json_bodies_that_are_held_back_fill_only_their_own_clients_share() throws IOException {
        for (int i = 0; i < 9; i++) {
            assertEquals(100, kept(RawCall.json(greedy, "keys", MIB)).status());
        }
        assertEquals(429, kept(RawCall.json(greedy, "keys", MIB)).status());
        greedy.post("keys/aes/encrypt", "{'plaintext':'AQ=='}").expect(200);
        modest.upload("keys/aes/encrypt", "y".repeat(4 * MIB)).expect(200);
    }

    @Test
    void a_body_without_a_length_counts_as_it_arrives() throws IOException {
        String chunk = "4000\r\n" + "x".repeat(0x4000) + "\r\n";
        RawCall small = kept(new RawCall(greedy, "keys/aes/encrypt", BINARY, "Transfer-Encoding: chunked"));
        assertEquals(100, small.status());
        assertEquals(200, small.send(chunk + "1\r\ny\r\n0\r\n\r\n").status());
        assertEquals(
                "x".repeat(0x4000) + "y",
                greedy.upload("keys/aes/decrypt", small.body()).body());

        for (int length : List.of(8 * MIB, 3 * MIB / 2)) {
            assertEquals(
                    100,
                    kept(new RawCall(greedy, "keys/aes/encrypt", BINARY, "Content-Length: " + length))
                            .status());
        }
        RawCall large = kept(new RawCall(greedy, "keys/aes/encrypt", BINARY, "Transfer-Encoding: chunked"));
        assertEquals(100, large.status());
        assertEquals(429, large.send(chunk.repeat(9)).status());
    }

    @Test
    void json_beyond_a_stated_limit_is_refused_and_a_full_batch_is_not() {
        for (String value : List.of(
                "[" + "[],".repeat(50_000) + "0]",
                "[".repeat(1000) + "]".repeat(1000),
                "1".repeat(1001),
                "{'" + "n".repeat(50_001) + "':0}")) {
            greedy.post("/v1/transit/encrypt/aes", "{'x':%s}", value.replace('\'', '"'))
                    .refused(413, "at most 100,000");
        }
        String item =
                "{'plaintext':'AQ==','associated_data':'','context':'','nonce':'','key_version':0,'reference':'r'}";
        assertEquals(
                1000,
                greedy.json(
                                "POST",
                                "/v1/transit/encrypt/aes",
                                "{'batch_input':[" + String.join(",", Collections.nCopies(1000, item)) + "]}")
                        .json()
                        .at("/data/batch_results")
                        .size());
    }

    @Test
    void a_request_can_have_a_hundred_headers() throws IOException {
        assertEquals(
                415,
                kept(new RawCall(greedy, "keys", Collections.nCopies(97, "a:").toArray(String[]::new)))
                        .status());
        RawCall tooMany =
                kept(new RawCall(greedy, "keys", Collections.nCopies(98, "a:").toArray(String[]::new)));
        assertEquals(431, tooMany.status());
        assertTrue(tooMany.body().contains("100 headers"));
    }

    @Test
    void a_revoked_token_loses_the_room_that_it_had_before() throws IOException {
        Web fresh = site.with(
                site.admin.clients().createCredential(site.so, "greedy", 1).secret());
        RawCall stalled = kept(new RawCall(greedy, "keys/aes/encrypt", BINARY, "Content-Length: " + 8 * MIB));
        assertEquals(100, stalled.status());
        assertEquals(
                429,
                kept(new RawCall(fresh, "keys/aes/encrypt", BINARY, "Content-Length: " + 2 * MIB))
                        .status());

        site.admin
                .clients()
                .revokeCredential(site.so, "greedy", greedy.get("whoami").text("credential"));
        site.pass(Duration.ofSeconds(1));

        assertEquals(401, stalled.status());
        fresh.upload("keys/aes/encrypt", "y".repeat(2 * MIB)).expect(200);
    }

    private RawCall kept(RawCall call) {
        open.add(call);
        return call;
    }
}
