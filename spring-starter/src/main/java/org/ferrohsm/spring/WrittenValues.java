// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.OriginProvider;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.util.PropertyPlaceholderHelper;

/**
 * Refuses a PIN or a label that reaches the starter differently from how it was written, by comparing it with its line in the
 * file. YAML reads {@code 01234567} as the number 342391, and each start with that PIN would use up one of its tries.
 */
final class WrittenValues {
    private static final PropertyPlaceholderHelper PLACEHOLDERS =
            new PropertyPlaceholderHelper("${", "}", ":", '\\', true);
    private static final String PIN = "ferrohsm.pin";
    private static final String ADVICE = ", so the PIN was not tried. A PIN in env:NAME or file:PATH is taken as it is";

    private static final String TRAILING = "must not end with a blank or a line break";

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[\\w.-]+}");
    /** Expressions, and the encrypted values of Spring Cloud and Jasypt. */
    private static final Pattern UNEVALUATED = Pattern.compile("#\\{.*}|\\{cipher}.*|ENC\\(.*\\)");
    /** A backslash that does not begin an escape which people write on purpose. */
    private static final Pattern STRAY_BACKSLASH = Pattern.compile("(?<!\\\\)(\\\\\\\\)*\\\\[^\\\\u:=#! \"]");
    /** The start of a character in UTF-8 that was read as ISO 8859-1. */
    private static final Pattern MISREAD = Pattern.compile("[\\xc2-\\xf4][\\x80-\\xbf]");

    private WrittenValues() {}

    /** Checks {@code ferrohsm.pin}, which is the PIN itself, and every property that its placeholders name. */
    static void checkPin(Environment environment) {
        String pin = resolve(environment, PIN, true);
        Matcher placeholder = PLACEHOLDER.matcher(pin);
        if (placeholder.find()) {
            throw new IllegalArgumentException(PIN + " needs " + placeholder.group() + ", which has no value: set it");
        }
        if (UNEVALUATED.matcher(pin).matches()) {
            throw new IllegalArgumentException(
                    PIN + " is an expression or an encrypted value that nothing has resolved" + ADVICE);
        }
    }

    /** Checks that YAML has not changed a label, which would choose another token or key. */
    static void checkLabel(Environment environment, String name) {
        resolve(environment, name, false);
    }

    private static String resolve(Environment environment, String name, boolean isPin) {
        String value = checked(environment, name, isPin);
        return value == null ? "" : PLACEHOLDERS.replacePlaceholders(value, used -> checked(environment, used, isPin));
    }

    private static @Nullable String checked(Environment environment, String name, boolean isPin) {
        for (PropertySource<?> source : ((ConfigurableEnvironment) environment).getPropertySources()) {
            Object value = source.getProperty(name);
            if (value != null) {
                String problem = problem(value, OriginLookup.getOrigin(source, name), isPin);
                if (problem != null) {
                    throw new IllegalArgumentException(name + " " + problem + (isPin ? ADVICE : ""));
                }
                return value.toString();
            }
        }
        return null;
    }

    private static @Nullable String problem(Object value, @Nullable Origin origin, boolean isPin) {
        String text = value.toString();
        if (value instanceof CharSequence) {
            return isPin
                    ? line(origin)
                            .map(line -> problem(text, line))
                            .orElseGet(() -> text.matches("(?s).*\\R") ? TRAILING : null)
                    : null;
        }
        // A number from anywhere but a file, such as a configuration server, may have been YAML too.
        Pattern asWritten = Pattern.compile("(^|\\s|\":)" + Pattern.quote(text) + "($|[\\s,}])");
        return line(origin).map(asWritten.asPredicate()::test).orElse(!isPin)
                ? null
                : "must be put in quotes: it was read as a number, a boolean or a date instead of text";
    }

    private static @Nullable String problem(String text, String line) {
        if (text.matches("(?s).*\\s") && !line.contains(text + "'") && !line.contains(text + "\"")) {
            return TRAILING;
        }
        if (text.matches("([\"']).*\\1") && line.endsWith(text)) {
            return "must not have quotes in this file, where they become part of the value";
        }
        if (line.contains(text)) {
            return null;
        }
        if (STRAY_BACKSLASH.matcher(line).find()) {
            return "must have each backslash twice, since a single one begins an escape";
        }
        return MISREAD.matcher(text).find()
                ? "must have \\uXXXX for each character beyond ASCII, since Spring reads its file as ISO 8859-1"
                : null;
    }

    /** The line in which a value begins; empty if it is not from a file, or that cannot be read again. */
    private static Optional<String> line(@Nullable Origin origin) {
        if (origin instanceof TextResourceOrigin text && text.getResource() != null && text.getLocation() != null) {
            try {
                return text.getResource()
                        .getContentAsString(UTF_8)
                        .lines()
                        .skip(text.getLocation().getLine())
                        .findFirst();
            } catch (IOException e) {
                return Optional.empty();
            }
        }
        return origin instanceof OriginProvider wrapper ? line(wrapper.getOrigin()) : Optional.empty();
    }
}
