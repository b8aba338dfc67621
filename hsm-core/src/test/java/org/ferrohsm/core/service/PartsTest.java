// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.file.Path;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.session.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operations in a single part and in parts, as programs mix them up. */
class PartsTest {
    private static final byte[] DATA = new byte[16];
    private static final MechanismCall SHA256 = MechanismCall.of(Ckm.CKM_SHA256);

    private HsmFixture fixture;
    private CryptoService crypto;
    private Session session;

    @BeforeEach
    void open(@TempDir Path folder) {
        fixture = new HsmFixture(folder);
        crypto = fixture.hsm.crypto();
        session = fixture.login(fixture.newToken("parts"));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void a_single_part_after_parts_is_refused_and_ends_the_operation() {
        crypto.digestInit(session, SHA256);
        crypto.digestUpdate(session, DATA);
        assertFault(Fault.OPERATION_ACTIVE, () -> crypto.digest(session, DATA, Output.UNLIMITED));
        assertFault(Fault.OPERATION_NOT_INITIALIZED, () -> crypto.digestFinal(session, Output.UNLIMITED));
    }

    @Test
    void parts_after_the_length_of_a_single_part_are_refused_and_end_the_operation() {
        crypto.digestInit(session, SHA256);
        assertNull(crypto.digest(session, DATA, Output.QUERY).bytes());
        assertFault(Fault.OPERATION_ACTIVE, () -> crypto.digestFinal(session, Output.UNLIMITED));
        crypto.digestInit(session, SHA256);
        assertNull(crypto.digest(session, DATA, Output.QUERY).bytes());
        assertFault(Fault.OPERATION_ACTIVE, () -> crypto.digestUpdate(session, DATA));
        assertFault(Fault.OPERATION_NOT_INITIALIZED, () -> crypto.digest(session, DATA, Output.UNLIMITED));
    }

    /** A caller whose buffer is a std::vector has NULL for none, which asks for the length anew. */
    @Test
    void a_part_that_gives_nothing_yet_is_taken_in_by_who_makes_room_as_the_length_query_says() {
        long key = fixture.hsm
                .keys()
                .generate(
                        session,
                        MechanismCall.of(Ckm.CKM_AES_KEY_GEN),
                        Template.builder().put(Cka.CKA_VALUE_LEN, 32L).build());
        MechanismCall gcm = new MechanismCall(Ckm.CKM_AES_GCM, new GcmParameters(new byte[12], new byte[0], 128));
        crypto.encryptInit(session, gcm, key);
        byte[] encrypted = crypto.encrypt(session, DATA, Output.UNLIMITED).require();
        crypto.decryptInit(session, gcm, key);
        int room = crypto.decryptUpdate(session, encrypted, Output.QUERY).length();
        assertEquals(
                0,
                crypto.decryptUpdate(session, encrypted, room == 0 ? Output.QUERY : room)
                        .length());
        assertArrayEquals(DATA, crypto.decryptFinal(session, Output.UNLIMITED).require());
    }
}
