// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.wire.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.util.Objects;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Ckp;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.wire.Bytes;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.WireReader;
import org.ferrohsm.wire.WireWriter;
import org.junit.jupiter.api.Test;

class TemplateWriterTest {
    private static final Template OF_EVERY_KIND = Template.builder()
            .put(Cka.CKA_TOKEN, true)
            .put(Cka.CKA_VALUE_LEN, 32)
            .put(Cka.CKA_LABEL, "name")
            .put(Cka.CKA_ID, new byte[0])
            .put(Cka.CKA_START_DATE, AttributeValue.of("20261124"))
            .put(Cka.CKA_ALLOWED_MECHANISMS, AttributeValue.ofMechanisms(Ckm.CKM_ECDSA, Ckm.CKM_AES_GCM))
            .put(Cka.CKA_PARAMETER_SET, Ckp.CKP_ML_DSA_65)
            .put(
                    Cka.CKA_UNWRAP_TEMPLATE,
                    AttributeValue.of(
                            Template.builder().put(Cka.CKA_SENSITIVE, true).build()))
            .build();

    private static WireReader written(Template template) {
        ByteBuffer buffer = ByteBuffer.allocate(8);
        WireWriter out = WireWriter.request(buffer, Call.C_FindObjectsInit);
        out.ulong(7);
        TemplateWriter.write(template, out);
        int length = out.end();
        WireReader in = Bytes.reader(Objects.requireNonNull(out.overflow(length)));
        assertEquals(Call.C_FindObjectsInit.id(), in.u32());
        in.signature(Call.C_FindObjectsInit.request());
        assertEquals(7, in.ulong());
        return in;
    }

    @Test
    void a_template_is_read_as_it_was_written() {
        WireReader in = written(OF_EVERY_KIND);
        assertEquals(OF_EVERY_KIND, TemplateReader.read(in));
        in.end();
    }

    @Test
    void an_answer_shows_the_attributes_that_came_with_a_value() {
        WireReader in = Bytes.of()
                .u32(2)
                .u32(Cka.CKA_VALUE)
                .octet(0)
                .u32(Cka.CKA_ID)
                .octet(1)
                .u32(2)
                .block(new byte[] {1, 2})
                .reader();
        Template shown = TemplateReader.readShown(in, Cka.CKA_VALUE, Cka.CKA_ID);
        in.end();
        assertNull(shown.get(Cka.CKA_VALUE));
        assertArrayEquals(
                new byte[] {1, 2}, Objects.requireNonNull(shown.get(Cka.CKA_ID)).asBytes());
    }

    @Test
    void an_answer_about_other_attributes_is_refused() {
        WireReader other = Bytes.of().u32(1).u32(Cka.CKA_VALUE).octet(0).reader();
        assertRefused(() -> TemplateReader.readShown(other, Cka.CKA_ID));
        WireReader fewer = Bytes.of().u32(1).u32(Cka.CKA_ID).octet(0).reader();
        assertRefused(() -> TemplateReader.readShown(fewer, Cka.CKA_ID, Cka.CKA_VALUE));
        WireReader more = Bytes.of().u32(0x10000000L).u32(Cka.CKA_ID).octet(0).reader();
        assertRefused(() -> TemplateReader.readShown(more, Cka.CKA_ID));
    }

    private static void assertRefused(Runnable reading) {
        assertEquals(
                Fault.DEVICE_ERROR,
                assertThrows(HsmException.class, reading::run).fault());
    }
}
