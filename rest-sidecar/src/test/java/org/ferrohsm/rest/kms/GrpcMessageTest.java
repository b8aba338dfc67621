// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Random;
import org.ferrohsm.rest.http.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The messages of the Kubernetes plugin, intact and damaged. */
class GrpcMessageTest {
    private final Random random = new Random(2);

    @ParameterizedTest
    @ValueSource(ints = {0, 127, 128, 16383, 16384})
    void a_field_of_any_length_is_decoded_as_it_was_encoded(int length) {
        byte[] value = new byte[length];
        random.nextBytes(value);

        assertArrayEquals(
                value,
                GrpcMessage.decode(GrpcMessage.encode(new byte[3], value)).field(2));
    }

    @Test
    void a_damaged_message_is_decoded_or_refused_as_the_callers_mistake() {
        int refused = 0;
        for (int round = 0; round < 20_000; round++) {
            byte[] frame = GrpcMessage.encode(new byte[random.nextInt(12)], new byte[random.nextInt(200)]);
            int from = random.nextInt(frame.length);
            Arrays.fill(frame, from, Math.min(frame.length, from + 1 + random.nextInt(11)), (byte) random.nextInt());
            try {
                GrpcMessage.decode(frame);
            } catch (Problem e) {
                assertEquals(400, e.status());
                refused++;
            }
        }
        assertTrue(refused > 1000, "only " + refused + " were refused");
    }
}
