// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import org.junit.jupiter.api.Test;

class KmipServerTest {
    @Test
    void only_suites_with_an_ephemeral_key_have_forward_secrecy() {
        String[] kept = {
            "TLS_AES_256_GCM_SHA384", "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256", "TLS_DHE_RSA_WITH_AES_256_GCM_SHA384"
        };
        assertArrayEquals(kept, KmipServer.withForwardSecrecy(kept));
        assertArrayEquals(
                new String[0],
                KmipServer.withForwardSecrecy(
                        "TLS_RSA_WITH_AES_256_CBC_SHA256", "TLS_ECDH_ECDSA_WITH_AES_128_GCM_SHA256"));
    }
}
