// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.issuer;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** Writes the payload of a JWT. The client's claims are parsed and written again, so they cannot override the issuer's. */
record Claims(String issuer, String subject, String audience, String client, UUID id, long now, long lifetime) {
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();
    private static final List<String> RESERVED = List.of("iss", "sub", "aud", "exp", "nbf", "iat", "jti", "client_id");
    private static final int MAX_BYTES = 16 * 1024;

    /** Some verifiers refuse a token whose iat is one second ahead of their clock. */
    private static final int BACKDATE_SECONDS = 10;

    /** A factory keeps the names that its parsers have seen, so a shared one would grow with what clients send. */
    static JsonFactory json() {
        return JSON.copy();
    }

    byte[] with(String more) {
        if ((more + subject).getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw Fault.DATA_LEN_RANGE.because("the claims and the subject can have at most 16 KiB in UTF-8");
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = JSON.createGenerator(bytes);
                JsonParser in = json().createParser(more)) {
            out.writeStartObject();
            out.writeStringField("iss", issuer);
            out.writeStringField("sub", subject);
            out.writeStringField("aud", audience);
            out.writeStringField("client_id", client);
            out.writeStringField("jti", id.toString());
            out.writeNumberField("iat", now - BACKDATE_SECONDS);
            out.writeNumberField("exp", now + lifetime);
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw malformed();
            }
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                // Go's JSON decoder ignores case, so "SUB" would replace "sub" there.
                if (RESERVED.stream().anyMatch(in.currentName()::equalsIgnoreCase)) {
                    throw Fault.ARGUMENTS_BAD.because(
                            "only the issuer can set the claims " + String.join(", ", RESERVED));
                }
                out.copyCurrentStructureExact(in);
            }
            out.writeEndObject();
        } catch (IOException | NumberFormatException e) {
            throw malformed();
        }
        return bytes.toByteArray();
    }

    private static HsmException malformed() {
        return Fault.ARGUMENTS_BAD.because("the claims must be a JSON object without duplicate names");
    }
}
