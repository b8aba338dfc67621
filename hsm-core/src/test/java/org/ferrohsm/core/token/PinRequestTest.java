// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.ferrohsm.core.fault.HsmException;
import org.junit.jupiter.api.Test;

class PinRequestTest {
    private static final String TEXT = """
            ferrohsm-pin-request 1
            user dba
            0e040792731ff0a1357f03eb6ba19a359547b1821fe5dfbd56d72a79fed69e0c
            """;

    @Test
    void a_first_pin_gives_the_same_request_and_fingerprint_in_every_release() {
        PinRequest request = PinRequest.of(Holder.named(Role.USER, "dba"), "64f5-8c7f-986f-357b-fb2e-43f5-d645-e9c6");

        assertEquals(TEXT, request.text());
        assertEquals("7e9a 677a 5c0b 9ed9 ac17 0afb", request.fingerprint());
    }

    @Test
    void a_request_survives_mail_but_not_the_loss_of_a_digit() {
        assertEquals(TEXT, PinRequest.parse(" " + TEXT.replace("\n", "\r\n")).text());
        assertThrows(HsmException.class, () -> PinRequest.parse(TEXT.replace("0e04", "0e0")));
    }
}
