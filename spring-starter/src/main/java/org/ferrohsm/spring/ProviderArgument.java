// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.spring;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.security.Security;
import java.util.Map;
import java.util.TreeMap;
import org.ferrohsm.core.text.SmallText;
import org.ferrohsm.jca.FerroHsmProvider;
import org.springframework.util.SystemPropertyUtils;

/** The provider's configuration: what {@code java.security} gives it, overridden by the properties. */
final class ProviderArgument {
    private ProviderArgument() {}

    static String of(FerroHsmProperties properties) {
        Map<String, String> values = new TreeMap<>(properties.settings());
        if (!properties.mode().isEmpty()) {
            values.put("mode", properties.mode());
        }
        if (properties.namesPinSource()) {
            values.put("pin", properties.pin());
        }
        String inherited = ofJavaSecurity();
        if (!properties.pin().isEmpty() && !properties.namesPinSource()) {
            // The provider would try a configured PIN before the one that it is given.
            values.remove("pin");
            inherited = inherited.replaceAll("(?m)^\\h*pin\\h*=.*$", "");
        }
        StringBuilder text = new StringBuilder(inherited).append('\n');
        if (!properties.token().isEmpty()) {
            values.remove("token");
            text.append(line("token", "token:" + properties.token()));
        }
        values.forEach((key, value) -> text.append(line(key, key + " = \"" + value + "\"")));
        return text.toString();
    }

    private static String line(String key, String line) {
        if (line.lines().count() > 1) {
            throw new IllegalArgumentException("FerroHSM's property " + key + " has a line break: remove it");
        }
        return line + "\n";
    }

    /** Java ignores the line if the provider is nested in an executable jar, so it is read here. */
    private static String ofJavaSecurity() {
        for (int number = 1; ; number++) {
            String entry = Security.getProperty("security.provider." + number);
            if (entry == null) {
                return "";
            }
            String[] words = entry.strip().split("\\s+", 2);
            if (words[0].equals(FerroHsmProvider.NAME) || words[0].equals(FerroHsmProvider.class.getName())) {
                return words.length == 1 ? "" : lines(SystemPropertyUtils.resolvePlaceholders(words[1]));
            }
        }
    }

    private static String lines(String argument) {
        File file = new File(argument);
        if (!file.isFile() && (argument.startsWith("token:") || argument.contains("="))) {
            return argument;
        }
        try {
            return SmallText.clean(Files.readAllBytes(file.toPath()), argument);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + argument + ", which java.security names for FerroHSM", e);
        }
    }
}
