// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.wire.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.parameter.GcmParameters;
import org.ferrohsm.core.mechanism.parameter.PssParameters;
import org.ferrohsm.wire.Bytes;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.Golden;
import org.ferrohsm.wire.ParameterLayout;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MechanismWriterTest {
    private static byte[] written(MechanismCall call) {
        ByteBuffer buffer = ByteBuffer.allocate(4096);
        WireWriter out = WireWriter.request(buffer, Call.C_DigestInit);
        out.ulong(0);
        MechanismWriter.write(call, out);
        int header = 4 + 4 + Call.C_DigestInit.request().length() + Long.BYTES;
        byte[] bytes = new byte[out.end() - header];
        buffer.get(header, bytes);
        return bytes;
    }

    /** All but those with a NULL pointer in them, which is no bytes here. */
    static Stream<Golden> mechanisms() {
        return Golden.all().stream()
                .filter(request -> request.name().startsWith("CKM_"))
                .filter(request -> !Set.of("CKM_RSA_PKCS_OAEP", "CKM_AES_CCM").contains(request.name()));
    }

    @ParameterizedTest
    @MethodSource("mechanisms")
    void what_the_c_library_sends_is_written_byte_for_byte(Golden request) {
        WireReader in = request.parts();
        in.ulong();
        byte[] again = written(MechanismReader.read(in));
        int from = 4 + 4 + request.call().request().length() + Long.BYTES;
        byte[] sent = new byte[again.length];
        System.arraycopy(request.bytes(), from, sent, 0, sent.length);
        assertArrayEquals(sent, again);
        assertEquals(request.bytes().length, from + sent.length + Long.BYTES, "the key alone is left");
    }

    /** One mechanism of each layout that the core takes, with random fields. */
    static List<Long> oneOfEachLayout() {
        return MechanismFuzzTest.oneOfEachLayout().stream()
                .filter(type ->
                        !Set.of(ParameterLayout.NONE, ParameterLayout.BYTES).contains(ParameterLayout.of(type)))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("oneOfEachLayout")
    void each_struct_that_is_read_is_written_as_it_came(long type) {
        byte[] sent = random(type);
        MechanismCall call = readOrNull(sent);
        if (call == null) {
            // The core has no such parameters: nobody can ask for them.
            assertThrows(HsmException.class, () -> MechanismReader.read(Bytes.reader(sent)));
            return;
        }
        assertArrayEquals(sent, written(call), Ckm.name(type));
    }

    private static @Nullable MechanismCall readOrNull(byte[] sent) {
        try {
            return MechanismReader.read(Bytes.reader(sent));
        } catch (HsmException e) {
            assertEquals(Fault.MECHANISM_INVALID, e.fault());
            return null;
        }
    }

    private static byte[] random(long type) {
        Random random = new Random(type);
        byte[] block = new byte[12];
        random.nextBytes(block);
        Bytes bytes = Bytes.of().u32(type).octet(1);
        for (ParameterLayout.Field field : ParameterLayout.of(type).fields()) {
            switch (field.kind()) {
                case ULONG ->
                    bytes.ulong(field.name().equals("ulIvBits") ? 8L * block.length : random.nextInt(1 << 20));
                case BYTE -> bytes.octet(1);
                case BYTES -> {
                    if (field.name().equals("pDataParams")) {
                        bytes.u32(1)
                                .ulong(2)
                                .block(block)
                                .octet(1)
                                .ulong(16)
                                .ulong(1)
                                .ulong(0);
                    } else {
                        bytes.block(block);
                    }
                }
                case ARRAY, TEMPLATE -> bytes.u32(0);
            }
        }
        return bytes.array();
    }

    @Test
    void a_mechanism_with_parameters_of_another_is_refused() {
        MechanismCall call = new MechanismCall(Ckm.CKM_RSA_PKCS_PSS, new GcmParameters(new byte[12], new byte[0], 128));
        assertEquals(
                Fault.MECHANISM_PARAM_INVALID,
                assertThrows(HsmException.class, () -> written(call)).fault());
    }

    @Test
    void a_mechanism_that_takes_none_is_refused_with_parameters() {
        MechanismCall call = new MechanismCall(Ckm.CKM_ECDSA, new PssParameters(1, 2, 3));
        assertEquals(
                Fault.MECHANISM_PARAM_INVALID,
                assertThrows(HsmException.class, () -> written(call)).fault());
    }
}
