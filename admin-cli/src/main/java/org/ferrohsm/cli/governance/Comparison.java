// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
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

    /** Nothing tells these programs' calls from others. */
    private static final String SIGN_MORE =
            "it is for another file, or comes from a program that signs more than the file, as gpg, CMS,"
                    + " Authenticode and jar signers do. Their requests cannot be checked";

    static Comparison of(ShownRequest shown, List<Path> paths) {
        String given = named(paths);
        Request request = shown.request();
        if (FileList.isSubjectOf(request)) {
            RequestedFiles list = shown.file()
                    .files()
                    .orElseThrow(() -> new CliException(
                            ExitCode.NOT_FOUND, "the request's list of files is gone, so nothing can be compared"));
            ListCheck check = new ListCheck(
                    list, Objects.requireNonNullElse(request.subject().mechanism(), -1L), paths);
            return check.objection()
                    .map(why -> new Comparison(given, Optional.empty(), why))
                    .orElseGet(() ->
                            new Comparison(named(check.used()), Optional.of("by " + list.hash() + " checksums"), ""));
        }
        if (paths.size() > 1 || Files.isDirectory(paths.get(0))) {
            throw new CliException(ExitCode.USAGE, "this request is not about a set of files: give --file one file");
        }
        try (InputStream in = Files.newInputStream(paths.get(0))) {
            FileMatch match = FileMatch.of(request, String.valueOf(paths.get(0).getFileName()), in, new Engines());
            boolean maySignMore = match.form().isEmpty()
                    && match.why().isEmpty()
                    && request.subject().operation() == GovernedOperation.SIGN;
            return new Comparison(given, match.form(), maySignMore ? SIGN_MORE : match.why());
        } catch (IOException e) {
            throw new CliException(ExitCode.NOT_FOUND, given + " cannot be read: check its path and permissions");
        }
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
