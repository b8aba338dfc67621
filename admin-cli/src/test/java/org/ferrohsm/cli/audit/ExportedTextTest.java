// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.audit;

import static org.ferrohsm.cli.output.OutsideTexts.assertLines;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.cli.output.OutsideTexts;
import org.ferrohsm.cli.pki.PublicKeyForm;

/** Text from other people adds no line and no field to what the command writes for other programs. */
class ExportedTextTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern FIELD = Pattern.compile(" (\\w+)=");
    private static final byte[] PUBLIC_KEY = HexFormat.of().parseHex("302a300506032b657003210058" + "66".repeat(31));

    @Property(tries = 100, seed = "1")
    void json_lines_and_open_telemetry_carry_the_recorded_text_on_one_line(
            @ForAll(supplier = OutsideTexts.class) String text) throws IOException {
        // Records cut long texts.
        String recorded = record(text).event().text("label").orElseThrow();
        String jsonl = RecordFormat.jsonl.line(record(text));
        assertLines(1, jsonl);
        assertEquals(recorded, JSON.readTree(jsonl).at("/detail/label").asText());
        String otel = RecordFormat.otel.line(record(text));
        assertLines(1, otel);
        assertTrue(JSON.readTree(otel).findValuesAsText("stringValue").contains(recorded), otel);
        assertEquals(
                JSON.readTree(RecordFormat.otel.line(record("plain"))).findValuesAsText("key"),
                JSON.readTree(otel).findValuesAsText("key"));
    }

    @Property(tries = 100, seed = "1")
    void cef_and_audit_show_have_the_same_fields_whatever_the_text(@ForAll(supplier = OutsideTexts.class) String text) {
        assertEquals(fields(RecordFormat.cef.line(record("plain"))), fields(RecordFormat.cef.line(record(text))));
        assertEquals(
                fields(AuditShow.line(AuditShow.view(record("plain")))),
                fields(AuditShow.line(AuditShow.view(record(text)))));
    }

    @Property(tries = 100, seed = "1")
    void a_label_adds_nothing_to_an_exported_public_key(@ForAll(supplier = OutsideTexts.class) String label)
            throws IOException {
        assertLines(1, new String(PublicKeyForm.ssh.write(PUBLIC_KEY, label), StandardCharsets.UTF_8));
        String jwk = new String(PublicKeyForm.jwk.write(PUBLIC_KEY, label), StandardCharsets.UTF_8);
        assertLines(1, jwk);
        assertEquals(4, JSON.readTree(jwk).size(), jwk);
    }

    private static List<String> fields(String line) {
        assertLines(1, line);
        return FIELD.matcher(line).results().map(field -> field.group(1)).toList();
    }

    private static AuditRecord record(String text) {
        AuditEvent event = AuditEvent.of(AuditAction.KEY_GENERATE)
                .actor(text)
                .detail("label", text)
                .build();
        return new AuditRecord(new UUID(1, 1), 1, text, new UUID(2, 2), 0, 0, event, new byte[32]);
    }
}
