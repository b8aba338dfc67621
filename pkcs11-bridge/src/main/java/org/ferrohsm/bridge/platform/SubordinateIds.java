// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.bridge.platform;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The extra user ids that users can take on in containers (subuid(5)). Each would otherwise bring a new quota and new tries at a PIN. */
public final class SubordinateIds {
    private static final Pattern LINE = Pattern.compile("([^:#]+):([0-9]{1,10}):([0-9]{1,10})");

    private final Path file;
    private final Accounts accounts;

    public SubordinateIds(Path file, Accounts accounts) {
        this.file = file;
        this.accounts = accounts;
    }

    /** The user that {@code uid} is delegated to, or {@code uid} itself. Root's containers hold users of their own. */
    public long owner(long uid) {
        for (String line : lines()) {
            Matcher range = LINE.matcher(line);
            long offset = range.matches() ? uid - Long.parseLong(range.group(2)) : -1;
            if (offset >= 0 && offset < Long.parseLong(range.group(3))) {
                String name = range.group(1);
                long owner = name.matches("[0-9]{1,10}")
                        ? Long.parseLong(name)
                        : accounts.user(name).orElse(uid);
                return owner == 0 ? uid : owner;
            }
        }
        return uid;
    }

    private List<String> lines() {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException absent) {
            return List.of();
        }
    }
}
