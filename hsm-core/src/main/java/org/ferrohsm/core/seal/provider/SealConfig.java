// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.seal.provider;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.core.config.NamedCode;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.SealType;
import org.ferrohsm.core.text.Setting;
import org.ferrohsm.core.text.ShellCommand;
import org.ferrohsm.core.text.SmallText;
import org.ferrohsm.platform.Access;

/** The file NAME.conf of one seal or co-signer. Addresses and credentials come from here, never from the store. */
public final class SealConfig {
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[::1]");

    /** Where clouds have their metadata services: link-local addresses, AWS's IPv6 range, and App Service's private one. */
    private static final Pattern METADATA = Pattern.compile(
            LOOPBACK.pattern()
                    + "|(169\\.254|172\\.(1[6-9]|2\\d|3[01]))(\\.\\d{1,3}){2}|\\[fd00:ec2::\\p{XDigit}+]|metadata\\.google\\.internal");

    /** Looks like a space or like nothing, and is not stripped like one. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\u00a0\\u2007\\u202f\\p{Cf}]");

    /** The keys that name a library or a program. A TCTI can be either. */
    private static final Set<String> CODE = Set.of("module", "tcti", "evidence-program", CredentialSource.COMMAND);

    private final Path file;
    private final Map<String, String> values = new TreeMap<>();

    /** Reads {@code file}; one that does not exist has no settings. */
    public SealConfig(Path file) {
        this.file = file.toAbsolutePath();
        try {
            Access access = Access.of(file);
            if (!access.isWithin(Access.Limit.NO_WORLD_WRITE)) {
                throw wrong("can be changed by other users: check its content, and run "
                        + access.remedy(Access.Limit.NO_WORLD_WRITE, ShellCommand.quote(this.file)));
            }
            parse(SmallText.read(file).lines().map(String::strip).toList());
        } catch (NoSuchFileException e) {
            // The caller knows whether this type of seal needs the file.
        } catch (IOException e) {
            throw wrong("cannot be read: check its owner and permissions");
        }
    }

    private void parse(List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            Setting setting = Setting.of(line);
            refuseInvisible(i + 1, setting.key().isEmpty() ? line : setting.key(), setting.value());
            if (setting.key().isEmpty() || setting.value().isEmpty() || line.indexOf(0) >= 0) {
                throw wrong("line " + (i + 1) + " is not \"key = value\"");
            }
            if (values.put(setting.key(), setting.value()) != null) {
                throw wrong("sets " + setting.key() + " twice");
            }
        }
    }

    /** Inside a value, such a character may belong to a path or a label. */
    private void refuseInvisible(int line, String key, String value) {
        Matcher found = INVISIBLE.matcher(key + value.replaceFirst("(?s)^(.).*(.)$", "$1$2"));
        if (found.find()) {
            int character = found.group().codePointAt(0);
            throw wrong("line " + line + " has "
                    + (Character.isSpaceChar(character)
                            ? "a no-break space"
                            : String.format(Locale.ROOT, "the invisible character U+%04X", character))
                    + ", probably copied from a web page: retype the line");
        }
    }

    Path file() {
        return file;
    }

    public Set<String> keys() {
        return Collections.unmodifiableSet(values.keySet());
    }

    boolean isEmpty() {
        return values.isEmpty();
    }

    public boolean has(String key) {
        return values.containsKey(key);
    }

    /** Refuses all other keys, except for {@code type}. */
    void allowOnly(String... keys) {
        for (String key : values.keySet()) {
            if (!key.equals("type") && !List.of(keys).contains(key)) {
                throw wrong("has the unknown key \"" + key + "\"; this type has " + String.join(", ", keys));
            }
        }
    }

    String text(String key) {
        String value = values.get(key);
        if (value == null) {
            throw wrong((isEmpty() ? "is missing or empty" : "must set " + key) + ": see docs/operate/seals.md");
        }
        if (CODE.contains(key)) {
            NamedCode.check(file, key);
        }
        return value;
    }

    String text(String key, String byDefault) {
        return has(key) ? text(key) : byDefault;
    }

    /** A value that must match {@code pattern}, which {@code form} describes. */
    String matching(String key, String pattern, String form) {
        if (!text(key).matches(pattern)) {
            throw wrong("has an invalid " + key + ": it must be " + form);
        }
        return text(key);
    }

    /** This file and those that it names with keys such as {@code token-file}, except for what a platform provides. */
    List<Path> files() {
        return Stream.concat(
                        Stream.of(file),
                        values.keySet().stream()
                                .filter(key -> key.endsWith("-file") && !key.equals("identity-token-file"))
                                .map(this::path))
                .toList();
    }

    /** The files that it names with a token, a PIN or another secret. */
    Stream<Path> secretFiles() {
        // Google's file may only describe a federation.
        boolean isGoogle = text("type", "").equals(SealType.GCP.toString());
        return Stream.of("token-file", "pin-file", "client-secret-file", "credentials-file")
                .filter(key -> has(key) && !isGoogle)
                .map(this::path);
    }

    Path path(String key) {
        return beside(text(key));
    }

    /** Relative paths start in the folder of this file. */
    Path beside(String path) {
        try {
            return file.resolveSibling(path);
        } catch (InvalidPathException e) {
            throw wrong("has the invalid path " + path);
        }
    }

    /** The content of the file that {@code key} names, read every time because credentials get replaced. */
    public byte[] content(String key) {
        try {
            return SmallText.bytes(path(key));
        } catch (IOException e) {
            throw wrong("has " + key + " = " + path(key) + ", which cannot be read: check its path and permissions");
        }
    }

    /** The token or password in the file that {@code key} names. */
    public String token(String key) {
        return token(content(key), path(key).toString());
    }

    /** The token in some bytes, which messages call {@code name}. */
    static String token(byte[] content, String name) {
        String token = SmallText.decode(content, name).strip();
        if (!token.matches("[!-~]+")) {
            throw Fault.ARGUMENTS_BAD.because(name + " must contain one line of ASCII without spaces");
        }
        return token;
    }

    /** A URL without a final slash. Keys travel to it, so it needs TLS unless it is on this machine. */
    public String url(String key, String byDefault) {
        String text = text(key, byDefault);
        if (!isSafe(text) || text.contains("?")) {
            throw wrong("must set " + key
                    + " to an https:// URL without a user or a query; http:// works on loopback addresses only");
        }
        return text.replaceFirst("/+$", "");
    }

    /** Whether a URL uses TLS or stays on this machine. */
    static boolean isSafe(String url) {
        return hasHost(url, "https://", host -> true) || hasHost(url, "http://", LOOPBACK.asMatchPredicate());
    }

    /** Whether a URL is in plain HTTP, and could be a platform's metadata service. */
    static boolean isMetadata(String url) {
        return hasHost(url, "http://", METADATA.asMatchPredicate());
    }

    private static boolean hasHost(String text, String scheme, Predicate<String> wanted) {
        try {
            URI url = new URI(text);
            return text.startsWith(scheme)
                    && url.getHost() != null
                    && url.getPort() <= 0xffff
                    && url.getUserInfo() == null
                    && url.getFragment() == null
                    && wanted.test(url.getHost());
        } catch (URISyntaxException e) {
            // Its message could quote a password.
            return false;
        }
    }

    public HsmException wrong(String what) {
        return Fault.ARGUMENTS_BAD.because(file + " " + what);
    }
}
