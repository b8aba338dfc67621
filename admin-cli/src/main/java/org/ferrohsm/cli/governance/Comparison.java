// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.cli.codesign.ToolInput;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.ClientKeyOperations.RequestedFiles;
import org.ferrohsm.core.governance.FileMatch;
import org.ferrohsm.core.governance.approval.FileList;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.crypto.engine.Engines;

/**
 * What came of comparing a request with an approver's own files.
 *
 * @param given their names; if they match, only of those that do
 * @param form in which way they match; empty if they do not
 * @param why what an approver should know besides; it can be empty
 */
record Comparison(String given, Optional<String> form, String why) {
    private static final int NAMED = 3;

    /** The token cannot tell these programs' calls from others. */
    private static final String SIGN_MORE =
            "it is for another file, is forged, or comes from a program that signs more than the"
                    + " file, such as gpg, jarsigner or osslsigncode. What `ferrohsm key sign` asks for can be compared, with"
                    + " --format openpgp, jar or authenticode";

    static Comparison of(ShownRequest shown, List<Path> paths) {
        String given = named(paths);
        Request request = shown.request();
        if (FileList.isSubjectOf(request)) {
            RequestedFiles list = shown.file()
                    .files()
                    .orElseThrow(() -> new CliException(
                            ExitCode.NOT_FOUND, "the request's list of files is gone, so nothing can be compared"));
            ListCheck check = new ListCheck(
                    list,
                    shown.file().claims(),
                    Objects.requireNonNullElse(request.subject().mechanism(), -1L),
                    paths);
            return check.objection()
                    .map(why -> new Comparison(given, Optional.empty(), why))
                    .orElseGet(() -> new Comparison(
                            named(check.used()),
                            Optional.of(
                                    list.format().isEmbedded()
                                            ? "as the format " + list.format() + " signs it"
                                            : "by " + list.hash() + " checksums"),
                            ""));
        }
        if (paths.size() == 1 && !Files.isDirectory(paths.get(0))) {
            return of(request, paths.get(0));
        }
        // A link can name several requests, so the other files may be meant for other ones.
        return paths.stream()
                .flatMap(path -> filesIn(path).stream())
                .map(file -> of(request, file))
                .filter(Comparison::matches)
                .findFirst()
                .orElseGet(() -> new Comparison(given, Optional.empty(), isSignature(request) ? SIGN_MORE : ""));
    }

    /** Compares a request for one operation with one file, and with what jsign would sign for it. */
    private static Comparison of(Request request, Path file) {
        String name = String.valueOf(file.getFileName());
        try (InputStream in = Files.newInputStream(file)) {
            FileMatch match = FileMatch.of(request, name, in, new Engines());
            if (match.form().isPresent() || !match.why().isEmpty() || !isSignature(request)) {
                return new Comparison(file.toString(), match.form(), match.why());
            }
        } catch (IOException e) {
            throw unreadable(file);
        }
        boolean isJsign = ToolInput.ofJsign(file).stream().anyMatch(input -> signs(request, input));
        return isJsign
                ? new Comparison(file.toString(), Optional.of("as jsign signs it"), "")
                : new Comparison(file.toString(), Optional.empty(), SIGN_MORE);
    }

    /** Whether the request is for an ordinary signature of these bytes. */
    private static boolean signs(Request request, byte[] input) {
        try {
            return isSignature(request)
                    && FileMatch.of(request, "", new ByteArrayInputStream(input), new Engines())
                            .form()
                            .isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isSignature(Request request) {
        return request.subject().operation() == GovernedOperation.SIGN;
    }

    /** A file, or the files of a folder at any depth. */
    private static List<Path> filesIn(Path path) {
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        try (Stream<Path> all = Files.walk(path.resolve("."))) {
            return all.filter(Files::isRegularFile)
                    .map(Path::normalize)
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw unreadable(path);
        }
    }

    private static CliException unreadable(Path path) {
        return new CliException(ExitCode.NOT_FOUND, path + " cannot be read: check its path and permissions");
    }

    private static String named(List<Path> paths) {
        return paths.size() <= NAMED
                ? paths.stream().map(Path::toString).collect(Collectors.joining(", "))
                : "the " + paths.size() + " files given";
    }

    boolean matches() {
        return form.isPresent();
    }

    /** What follows "the data". */
    String verdict() {
        if (why.equals(FileMatch.ONLY_INPUT)) {
            return "is the content of " + given + ", but " + why;
        }
        return (matches() ? "matches " : "does NOT match ") + given + (why.isEmpty() ? "" : ": " + why);
    }

    /** The same for programs. */
    String field() {
        return given
                + form.map(how -> " is what the request is about, " + how).orElse(" is NOT what the request is about")
                + (why.equals(FileMatch.ONLY_INPUT) ? ", but " + why : "");
    }
}
