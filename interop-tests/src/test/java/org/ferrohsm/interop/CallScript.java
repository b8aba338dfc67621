// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.interop.fixture.Calls;

/**
 * A case of softhsm-calls.txt: calls that two libraries are given alike. That file describes its format.
 *
 * @param why the reason why the two answer differently; empty if they must agree
 */
record CallScript(String name, String why, List<String> lines) {

    private static final Pattern CONSTANT = Pattern.compile("CK([A-Z])_[A-Z0-9_]+");
    private static final Pattern VARIABLE = Pattern.compile("\\$([a-z0-9]+)");

    /** All cases of the file, with one for each value of an {@code each}. */
    static List<CallScript> all() throws IOException {
        String text;
        try (InputStream file = Objects.requireNonNull(CallScript.class.getResourceAsStream("/softhsm-calls.txt"))) {
            text = new String(file.readAllBytes(), UTF_8)
                    .replaceAll("(?m)^#.*\n", "")
                    .replaceAll("\n +", " ");
        }
        Map<String, String> shared = new HashMap<>();
        List<CallScript> scripts = new ArrayList<>();
        for (String block : text.strip().split("\n\n+", -1)) {
            if (block.startsWith("let ")) {
                block.lines().map(line -> line.split(" ", 3)).forEach(words -> shared.put(words[1], words[2]));
            } else {
                expand(withValues(block, shared), scripts);
            }
        }
        return scripts;
    }

    private static void expand(String block, List<CallScript> scripts) {
        Matcher each = Pattern.compile("\neach (\\S+) (.*)").matcher(block);
        if (!each.find()) {
            List<String> lines = new ArrayList<>(block.lines().toList());
            String name = lines.remove(0);
            String why = lines.get(0).startsWith("differs ") ? lines.remove(0).substring("differs ".length()) : "";
            scripts.add(new CallScript(name, why, lines));
            return;
        }
        String[] names = each.group(1).split("/", -1);
        for (String row : each.group(2).split(" ", -1)) {
            String[] values = row.split("/", -1);
            Map<String, String> chosen = new HashMap<>();
            for (int i = 0; i < names.length; i++) {
                chosen.put(names[i], values[i]);
            }
            expand(withValues(block.substring(0, each.start()) + block.substring(each.end()), chosen), scripts);
        }
    }

    private static String withValues(String text, Map<String, String> values) {
        return VARIABLE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(values.getOrDefault(found.group(1), found.group())));
    }

    /** The library's answers, in a form that can be compared. After a call that fails to give a value, nothing more is called. */
    List<String> run(Calls calls) {
        Map<String, String> values = new HashMap<>();
        List<String> answers = new ArrayList<>();
        for (String line : lines) {
            String[] parts = line.split(" -> ", -1);
            String call = CONSTANT.matcher(withValues(parts[0], values)).replaceAll(CallScript::number);
            Calls.Answer answer = calls.call(call);
            if (parts.length == 1) {
                answers.add(answer.isOk() && !answer.text().isEmpty() ? answer.text() : answer.result());
                continue;
            }
            answers.add(answer.result());
            if (!answer.isOk()) {
                break;
            }
            String[] names = parts[1].split(" ", -1);
            for (int i = 0; i < names.length; i++) {
                values.put(names[i], answer.text().split(" ", -1)[i]);
            }
        }
        return answers;
    }

    private static String number(MatchResult constant) {
        String holder = "org.ferrohsm.core.ck.Ck" + constant.group(1).toLowerCase(Locale.ROOT);
        try {
            return String.valueOf(
                    Class.forName(holder).getField(constant.group()).getLong(null));
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("there is no constant " + constant.group(), e);
        }
    }
}
