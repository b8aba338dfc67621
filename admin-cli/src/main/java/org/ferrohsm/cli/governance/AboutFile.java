// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.governance.FileMatch;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.crypto.engine.Engines;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option by which an approver looks whether a request is about a file that they know. */
final class AboutFile {
    @Option(
            names = "--file",
            paramLabel = "FILE",
            description =
                    "check that the request is about exactly this file: the data to sign or decrypt, or the policy")
    @Nullable
    Path file;

    /** Adds the answer to what is shown of a request; false if it is about something else. */
    boolean describe(Request request, Map<String, Object> fields) {
        Path wanted = file;
        if (wanted == null) {
            return true;
        }
        Optional<String> form = form(wanted, request.subject().data());
        fields.put(
                "file",
                wanted
                        + form.map(how -> " is what the request is about, " + how)
                                .orElse(" is NOT what the request is about"));
        return form.isPresent();
    }

    /** The same where a verdict is to be signed: nobody approves something else than they think. */
    void describe(Verdict verdict, Request request, Map<String, Object> fields) {
        if (!describe(request, fields) && verdict == Verdict.APPROVE) {
            throw new CliException(
                    ExitCode.INVALID,
                    "the request is NOT about " + file + ": nothing was signed; deny it if nobody can explain it");
        }
    }

    private static Optional<String> form(Path file, byte @Nullable [] data) {
        if (data == null) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(file)) {
            return FileMatch.of(data, in, new Engines());
        } catch (IOException e) {
            throw new CliException(ExitCode.NOT_FOUND, file + " cannot be read: check its path and permissions");
        }
    }
}
