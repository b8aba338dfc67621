// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.input;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Consumer;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.text.ByteOrderMark;
import org.jspecify.annotations.Nullable;

/**
 * Where a PIN comes from: the keyboard, {@code env:NAME} or {@code file:PATH}. Never the command line itself, which other
 * users of the machine can read.
 */
public final class PinSource {
    private static final String ENVIRONMENT = "env:";
    private static final String FILE = "file:";
    /** The shell leaves it as it is behind {@code file:}. */
    private static final String HOME = "~/";

    private static final int MAX_FILE = 4096;

    /** Bytes of UTF-8 that one UTF-16 unit can take. */
    private static final int MAX_UTF8 = 3;

    private final Map<String, String> environment;
    private final Terminal terminal;
    private final Consumer<String> remark;

    /** {@code remark} tells the operator what may be a mistake. */
    public PinSource(Map<String, String> environment, Terminal terminal, Consumer<String> remark) {
        this.environment = environment;
        this.terminal = terminal;
        this.remark = remark;
    }

    /**
     * The PIN that is in use.
     *
     * @param given what stands after the option, null if the option is absent
     * @param whose e.g. "user PIN of demo"
     * @param option the option that could give it
     */
    public SecretBytes current(@Nullable String given, String whose, String option) {
        byte[] secret = given == null ? typed(whose, option) : read(given, option);
        if (given != null && secret.length > 0 && (secret[0] == ' ' || secret[secret.length - 1] == ' ')) {
            remark.accept(
                    "The " + whose + " in " + given + " begins or ends with a space, which counts as part of it.");
        }
        return SecretBytes.adopt(secret);
    }

    /** A PIN to be set: what is typed is asked for twice. */
    public SecretBytes fresh(@Nullable String given, String whose, String option) {
        SecretBytes first = typeable(given == null ? typed("new " + whose, option) : read(given, option), whose);
        if (given != null) {
            return first;
        }
        boolean same = false;
        try (SecretBytes again = SecretBytes.adopt(typed("new " + whose + " again", option))) {
            same = first.matches(again);
        } finally {
            if (!same) {
                first.close();
            }
        }
        if (!same) {
            throw new CliException(ExitCode.USAGE, "the two PINs differ; nothing has been changed, try again");
        }
        return first;
    }

    private static SecretBytes typeable(byte[] secret, String whose) {
        boolean right = false;
        try {
            NewSecret.require(secret, whose);
            right = true;
            return SecretBytes.adopt(secret);
        } finally {
            if (!right) {
                Arrays.fill(secret, (byte) 0);
            }
        }
    }

    private byte[] read(String given, String option) {
        if (given.startsWith(ENVIRONMENT)) {
            return fromEnvironment(given.substring(ENVIRONMENT.length()), option);
        }
        if (given.startsWith(FILE)) {
            return fromFile(given.substring(FILE.length()), option);
        }
        throw new CliException(
                ExitCode.USAGE,
                option + " takes env:NAME or file:PATH, not the PIN itself, which other users could see in the"
                        + " process list; leave it out to be asked");
    }

    private byte[] fromEnvironment(String name, String option) {
        String value = environment.get(name);
        if (value == null || value.isEmpty()) {
            throw new CliException(
                    ExitCode.USAGE,
                    option + " names the environment variable " + name + ", which is not set: export it");
        }
        // A wrong try would count.
        Unreadable.refuse(value, "the environment variable " + name);
        return value.getBytes(StandardCharsets.UTF_8);
    }

    /** The first line with all its blanks, which may belong to a PIN that programs have set. */
    private byte[] fromFile(String given, String option) {
        String path = given.startsWith(HOME) ? environment.getOrDefault("HOME", "~") + given.substring(1) : given;
        byte[] content = new byte[0];
        try {
            if (Files.size(Path.of(path)) > MAX_FILE) {
                throw new CliException(ExitCode.USAGE, option + " names " + path + ", which is too long for a PIN");
            }
            content = Files.readAllBytes(Path.of(path));
            int begin = ByteOrderMark.length(content, path);
            int end = begin;
            while (end < content.length && content[end] != '\n' && content[end] != '\r') {
                end++;
            }
            if (end == begin) {
                throw new CliException(ExitCode.USAGE, option + " names " + path + ", whose first line is empty");
            }
            return Arrays.copyOfRange(content, begin, end);
        } catch (IOException | IllegalArgumentException e) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    option + " names " + path + ", which cannot be read: check its path and permissions");
        } finally {
            Arrays.fill(content, (byte) 0);
        }
    }

    private byte[] typed(String whose, String option) {
        char[] typed = terminal.secret(whose + ": ")
                .orElseThrow(() -> new CliException(
                        ExitCode.LOGIN_NEEDED,
                        "the " + whose + " is needed, and there is no terminal to ask for it: give " + option
                                + " env:NAME or file:PATH"));
        ByteBuffer encoded = ByteBuffer.allocate(MAX_UTF8 * typed.length);
        try {
            if (StandardCharsets.UTF_8
                    .newEncoder()
                    .encode(CharBuffer.wrap(typed), encoded, true)
                    .isError()) {
                throw new CliException(ExitCode.USAGE, "the " + whose + " contains invalid characters: type it again");
            }
            return Arrays.copyOf(encoded.array(), encoded.position());
        } finally {
            Arrays.fill(typed, '\0');
            Arrays.fill(encoded.array(), (byte) 0);
        }
    }
}
