// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.stream.IntStream;
import org.ferrohsm.core.admin.CallTerms;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeyAction;
import org.ferrohsm.core.admin.KeyRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class EncryptionLimitTest extends SiteTest {
    private static final long LIMIT = 1L << 31;
    private static final int SAMPLE = 1 << 16;

    /** So many messages have no sample among them once in 10^13 runs. */
    private static final int ENOUGH = 30 * SAMPLE;

    @Test
    void a_key_gets_a_new_version_when_it_reaches_the_limit_and_not_before() {
        all.create("busy", "aes:256");
        Web client = site.client("encrypter", "busy", Right.ENCRYPT);
        String early = client.post("keys/busy/encrypt", "{'plaintext':'AQ=='}").text("ciphertext");
        UUID token = site.runtime.store().read(tx -> tx.tokens().get(0).id());
        String entry = "encryptions/"
                + site.admin
                        .service()
                        .key(all.token(), "busy")
                        .versions()
                        .get(0)
                        .id();
        site.runtime.store().write(tx -> {
            tx.putEntry(
                    token,
                    entry,
                    ByteBuffer.allocate(Long.BYTES).putLong(LIMIT - 2 * SAMPLE).array());
            return true;
        });

        KeyRequest call = KeyRequest.of("busy", new KeyAction.Encrypt(new byte[1], new byte[0], false));
        assertTrue(IntStream.range(0, 2 * ENOUGH)
                .anyMatch(i -> site.admin
                                .clientKeys()
                                .perform(client.token(), call, CallTerms.of("", true))
                                .version()
                        == 2));

        byte[] count = site.runtime.store().read(tx -> tx.entry(token, entry)).orElseThrow();
        assertEquals(LIMIT, ByteBuffer.wrap(count).getLong());
        assertEquals(
                "AQ==",
                all.post("keys/busy/decrypt", "{'ciphertext':'%s'}", early).text("plaintext"));
    }
}
