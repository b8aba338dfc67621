// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.config;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ferrohsm.core.config.ValueRule.Kind;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.text.Setting;
import org.ferrohsm.core.text.UrlPasswords;
import org.ferrohsm.platform.Locations;

/**
 * Which files a configuration means. {@code ~/} is the home folder. A path that is not absolute would be another file in each
 * working folder: a configuration file begins none, and goes on with what is there already.
 */
final class Places {
    private static final String SQLITE = "sqlite:";
    private static final Pattern SPACES = Pattern.compile("\\s+");
    private static final Pattern ANCHOR_IN_FILE = Pattern.compile("((?:file|git):)(.+)");

    /** One letter before the colon is a drive. */
    private static final Pattern SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+]+:");

    private static final Pattern VARIABLE = Pattern.compile("\\$(\\{[^}]*}|[A-Za-z_]\\w*)");
    private static final Pattern KNOWN = Pattern.compile("\\$\\{(config|data|runtime|host)}");

    private final Folders folders;

    Places(Folders folders) {
        this.folders = folders;
    }

    /** The value of {@code key} in a line of a configuration file, which messages call {@code where}. */
    String inFile(String where, ConfigKey key, Setting line) {
        // People write "ticket #42" there.
        boolean isProse = key.rule().kind() == Kind.PROSE;
        return meant(
                new Wording(where, true),
                key,
                line.written(),
                isProse && !Setting.isQuoted(line.written()) ? line.written() : line.value());
    }

    /** The value of {@code key} in a variable or an option, whose relative paths begin in the working folder. */
    String given(String where, ConfigKey key, String value) {
        return meant(new Wording(where, false), key, value, value);
    }

    /** Where something is written, and whether it holds in every working folder. */
    private record Wording(String where, boolean isInFile) {
        HsmException refuse(String why) {
            return Fault.ARGUMENTS_BAD.because(where + " " + why);
        }
    }

    private String meant(Wording wording, ConfigKey key, String written, String value) {
        Kind kind = key.rule().kind();
        if (kind == Kind.STORE && value.startsWith(SQLITE)) {
            String path = value.substring(SQLITE.length());
            String before = written.startsWith(SQLITE) ? written.substring(SQLITE.length()) : path;
            return SQLITE + path(wording, before, wording.isInFile() ? Setting.value(path) : path);
        }
        if (kind == Kind.STORE && UrlPasswords.occurIn(written)) {
            throw wording.refuse(
                    "has a password in the store's URL, where messages and logs would show it: put it in a file, and add the option password-file=PATH");
        }
        if (kind == Kind.ANCHORS) {
            return Arrays.stream(SPACES.split(value, -1))
                    .map(word ->
                            key == ConfigKey.BACKUP_TO && !SCHEME.matcher(word).lookingAt()
                                    ? pathInList(wording, word)
                                    : anchor(wording, word))
                    .collect(Collectors.joining(" "));
        }
        return kind == Kind.PATH ? path(wording, written, value) : value;
    }

    private String anchor(Wording wording, String anchor) {
        Matcher place = ANCHOR_IN_FILE.matcher(anchor);
        return place.matches() ? place.group(1) + pathInList(wording, place.group(2)) : anchor;
    }

    /** A word has no space, so one in its path is the home folder's. */
    private String pathInList(Wording wording, String word) {
        String path = path(wording, word, word);
        return SPACES.matcher(path).find() ? Folders.HOME + word.substring(1) : path;
    }

    /** {@code written} was once the file's name as it stands, with quotes and all. */
    private String path(Wording wording, String written, String value) {
        String meant =
                value.equals("~") || Locations.isInHome(value) ? folders.home(value) + value.substring(1) : value;
        if (!written.equals(meant) && exists(written)) {
            if (!exists(meant)) {
                return written;
            }
            throw wording.refuse("means " + meant + ", but " + Path.of(written).toAbsolutePath()
                    + " also exists, which an earlier version used for this setting: move one of them away");
        }
        Matcher variable = VARIABLE.matcher(meant);
        while (variable.find()) {
            if (!KNOWN.matcher(variable.group()).matches() && !exists(meant)) {
                throw wording.refuse("has the unknown variable " + variable.group()
                        + ": use ~/, ${config}, ${data}, ${runtime} or ${host}");
            }
        }
        boolean isWhole = meant.isEmpty() || Locations.isAbsolute(meant) || meant.startsWith("${");
        if (!isWhole && (wording.isInFile() || meant.startsWith("~")) && !exists(meant)) {
            throw wording.refuse("has the relative path " + meant
                    + ", which would depend on the working folder: use an absolute path");
        }
        return meant;
    }

    private boolean exists(String path) {
        try {
            return !path.isEmpty() && Files.exists(Path.of(folders.expand(path)));
        } catch (InvalidPathException | HsmException e) {
            return false;
        }
    }
}
