// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.secret.UnicodeForms;
import org.ferrohsm.core.text.FirstLine;
import org.ferrohsm.platform.Locations;
import org.jspecify.annotations.Nullable;

/**
 * Where a PIN comes from: the keyboard, {@code env:NAME} or {@code file:PATH}. Never the command line itself, which other
 * users of the machine can read.
 */
public final class PinSource {
    private static final String ENVIRONMENT = "env:";
    private static final String FILE = "file:";

    private static final int MAX_FILE = 16 << 10;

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
        return given == null
                ? SecretBytes.adopt(typed(terminal::secret, whose, option))
                : found(given, whose, option, text -> Optional.empty());
    }

    /**
     * A seal's passphrase or share. Each answer at the terminal is another share, so it is always asked for. If {@code finder} finds no
     * shares in a file or variable, that is read as a PIN is.
     */
    public SecretBytes sealSecret(
            @Nullable String given, String option, Function<SecretBytes, Optional<SecretBytes>> finder) {
        String whose = "passphrase or share";
        return given == null
                ? SecretBytes.adopt(typed(terminal::freshSecret, whose, option))
                : found(given, whose, option, finder);
    }

    private SecretBytes found(
            String given, String whose, String option, Function<SecretBytes, Optional<SecretBytes>> finder) {
        byte[] content = content(given, option);
        try (SecretBytes text = SecretBytes.copyOf(content)) {
            return finder.apply(text)
                    .orElseGet(() -> remarked(secretIn(content, given, option), "The " + whose + " in " + given));
        } finally {
            Arrays.fill(content, (byte) 0);
        }
    }

    private SecretBytes remarked(byte[] secret, String which) {
        if (hasBlankEnd(secret)) {
            remark.accept(which + " begins or ends with a space, which counts as part of it.");
        }
        if (isQuoted(secret)) {
            remark.accept(which + " is quoted, and the marks count as part of it.");
        }
        if (!UnicodeForms.isUtf8(secret)) {
            remark.accept(which + " is not UTF-8. If it is refused, save its file as UTF-8.");
        }
        return SecretBytes.adopt(secret);
    }

    /** As mail quotes a line, or as cmd.exe's echo leaves the marks around a word. */
    private static boolean isQuoted(byte[] secret) {
        return secret.length > 2
                && ((secret[0] == '>' && secret[1] == ' ') || (secret[0] == '"' && secret[secret.length - 1] == '"'));
    }

    /** Also a tab, and a no-break space in UTF-8. */
    private static boolean hasBlankEnd(byte[] secret) {
        return isBlank(secret, 0, 0) || isBlank(secret, secret.length - 1, secret.length - 2);
    }

    private static boolean isBlank(byte[] secret, int one, int two) {
        return secret[one] == ' '
                || secret[one] == '\t'
                || (secret.length > 1 && secret[two] == (byte) 0xC2 && secret[two + 1] == (byte) 0xA0);
    }

    /** A PIN to be set: what is typed is asked for twice. */
    public SecretBytes fresh(@Nullable String given, String whose, String option) {
        SecretBytes first = typeable(
                given == null ? typed(terminal::freshSecret, "new " + whose, option) : read(given, option), whose);
        if (given != null) {
            return first;
        }
        boolean same = false;
        try (SecretBytes again = SecretBytes.adopt(typed(terminal::freshSecret, "new " + whose + " again", option))) {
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
        byte[] content = content(given, option);
        try {
            return secretIn(content, given, option);
        } finally {
            Arrays.fill(content, (byte) 0);
        }
    }

    private byte[] content(String given, String option) {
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

    private byte[] fromFile(String given, String option) {
        // The shell leaves a tilde as it is behind "file:".
        String path = Locations.isInHome(given)
                ? Locations.of(environment, null).home().map(Path::toString).orElse("~") + given.substring(1)
                : given;
        byte[] content = new byte[MAX_FILE + 1];
        try (InputStream in = Files.newInputStream(Path.of(path))) {
            int length = in.readNBytes(content, 0, content.length);
            if (length > MAX_FILE) {
                throw new CliException(
                        ExitCode.USAGE,
                        option + " names " + path + ", which is too long for a PIN, a passphrase or a share");
            }
            return Arrays.copyOf(content, length);
        } catch (IOException | IllegalArgumentException e) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    option + " names " + path + ", which cannot be read: check its path and permissions");
        } finally {
            Arrays.fill(content, (byte) 0);
        }
    }

    /** All of a variable, or a file's first line with all its blanks, which may belong to a PIN that programs have set. */
    private byte[] secretIn(byte[] content, String given, String option) {
        if (!given.startsWith(FILE)) {
            return content.clone();
        }
        String path = given.substring(FILE.length());
        FirstLine line = FirstLine.of(content, path);
        if (line.isEmpty()) {
            throw new CliException(ExitCode.USAGE, option + " names " + path + ", whose first line is empty");
        }
        if (IntStream.range(line.end(), content.length).anyMatch(at -> (content[at] & 0xFF) > ' ')) {
            remark.accept(path + " has more than one line, and " + option + " takes only the first.");
        }
        return Arrays.copyOfRange(content, line.begin(), line.end());
    }

    private byte[] typed(Function<String, Optional<char[]>> ask, String whose, String option) {
        char[] typed = ask.apply(whose + ": ")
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
