// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.policy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** Edits single fields in the text of a policy, and keeps its author's order and layout. */
public final class PolicyEdits {
    /**
     * The offsets of a field in the text: its name begins at {@code from}, its value begins at {@code value}, and it
     * ends before {@code to}.
     */
    record Field(int from, int value, int to) {}

    private PolicyEdits() {}

    /**
     * Replaces the {@code accounts} of each rule that has any with the result of {@code change}, and raises the
     * policy's version. If nothing differs, the document is returned unchanged. An empty result is ignored, because a
     * rule without accounts would admit anybody.
     */
    public static byte[] withAccounts(byte[] document, Function<PolicyRule, Set<String>> change) {
        PolicyDocument policy = PolicyReader.read(document);
        String original = new String(document, StandardCharsets.UTF_8);
        String text = original;
        for (int index = 0; index < policy.rules().size(); index++) {
            PolicyRule rule = policy.rules().get(index);
            Set<String> accounts = rule.accounts().isEmpty() ? Set.of() : change.apply(rule);
            if (!accounts.isEmpty() && !accounts.equals(rule.accounts())) {
                text = withValue(
                        text,
                        "/rules/" + index + "/accounts",
                        accounts.stream()
                                .sorted()
                                .map(word -> new String(
                                        JsonStringEncoder.getInstance().quoteAsString(word)))
                                .collect(Collectors.joining("\", \"", "[\"", "\"]")));
            }
        }
        return text.equals(original)
                ? document
                : withVersion(text, policy.version() + 1).getBytes(StandardCharsets.UTF_8);
    }

    static String withVersion(String text, long version) {
        return withValue(text, "/version", Long.toString(version));
    }

    static String withValue(String text, String pointer, String json) {
        Field field = find(text, pointer).orElseThrow(PolicyEdits::notUtf8);
        return text.substring(0, field.value) + json + text.substring(field.to);
    }

    static Optional<Field> find(String text, String pointer) {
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
