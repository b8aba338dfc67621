// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/**
 * A policy of format 1, rewritten in format 2. Only the fields that must change do, so the author's order and layout stay.
 *
 * @param text the new document
 */
public record PolicyUpgrade(PolicyDocument before, PolicyDocument after, byte[] text) {
    private static final String OPERATIONS = "/administration/operations";

    /** Where a field is in the text: its name begins at {@code from}, its value at {@code value}, and it ends before {@code to}. */
    private record Field(int from, int value, int to) {}

    /**
     * Upgrades a document.
     *
     * @param inForce the version of the policy in force, or 0 if there is none
     * @throws org.ferrohsm.core.fault.HsmException ARGUMENTS_BAD unless it is a valid policy of format 1
     */
    public static PolicyUpgrade of(byte[] original, long inForce) {
        PolicyDocument before = PolicyReader.read(original);
        if (before.administersEverything()) {
            throw Fault.ARGUMENTS_BAD.because("the policy already has \"ferrohsm-policy\": " + before.format());
        }
        String text = new String(original, StandardCharsets.UTF_8);
        text = withValue(text, "/ferrohsm-policy", 2);
        text = withValue(text, "/version", Math.max(before.version(), inForce) + 1);
        Optional<Field> list = find(text, OPERATIONS);
        if (list.isPresent()) {
            Field field = list.get();
            text = before.administered().contains(GovernedOperation.BACKUP)
                    ? text.substring(0, field.from) + "\"backups\": \"approve\"" + text.substring(field.to)
                    : without(text, field);
        }
        byte[] upgraded = text.getBytes(StandardCharsets.UTF_8);
        return new PolicyUpgrade(before, PolicyReader.read(upgraded), upgraded);
    }

    /** What needs the administration's approval now and did not before, each with its word for {@code except}. */
    public List<String> newlyAdministered() {
        return after.administered().stream()
                .filter(operation -> !before.administered().contains(operation))
                .sorted()
                .map(operation -> PolicyWording.administered(operation) + " (\"" + operation + "\")")
                .toList();
    }

    private static String withValue(String text, String pointer, long value) {
        Field field = find(text, pointer).orElseThrow(PolicyUpgrade::notUtf8);
        return text.substring(0, field.value) + value + text.substring(field.to);
    }

    /** A comma goes with the field: the one before it or, if it is the first, the one after it. */
    private static String without(String text, Field field) {
        String head = text.substring(0, field.from);
        String tail = text.substring(field.to);
        String upToComma = head.stripTrailing();
        return upToComma.endsWith(",")
                ? upToComma.substring(0, upToComma.length() - 1) + tail
                : head + tail.stripLeading().substring(1).stripLeading();
    }

    private static Optional<Field> find(String text, String pointer) {
        // An editor may have saved a byte order mark before the object, and invisible blanks after it.
        int start = Math.max(0, text.indexOf('{'));
        char[] object = text.substring(start, text.lastIndexOf('}') + 1).toCharArray();
        try (JsonParser parser = new JsonFactory().createParser(object)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.FIELD_NAME
                        && parser.getParsingContext().pathAsPointer().toString().equals(pointer)) {
                    int from = start + (int) parser.currentTokenLocation().getCharOffset();
                    parser.nextToken();
                    int value = start + (int) parser.currentTokenLocation().getCharOffset();
                    parser.skipChildren();
                    int last = start + (int) parser.currentTokenLocation().getCharOffset();
                    return Optional.of(new Field(from, value, last + parser.getTextLength()));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw notUtf8();
        }
    }

    private static HsmException notUtf8() {
        return Fault.ARGUMENTS_BAD.because("the policy is not UTF-8 text: save it as UTF-8");
    }
}
