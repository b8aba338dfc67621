// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.Verdict;
import picocli.CommandLine.Option;

/** Shows a request to somebody who decides it, and compares it with a file that they know. */
final class RequestView {
    @Option(
            names = "--file",
            paramLabel = "FILE",
            description =
                    "check that the request is about exactly this file: the data to sign or decrypt, or the policy. For a set of files, give a folder or a file of checksums, or repeat the option")
    List<Path> files = new ArrayList<>();

    @Option(names = "--verbose", description = "also show the request's ids and digests")
    boolean verbose;

    /** False if the request is about something other than {@code --file}. */
    boolean show(Invocation invocation, ShownRequest shown) {
        Optional<Comparison> compared = compare(shown);
        print(invocation, shown, shown.difference(), compared);
        return compared.map(Comparison::matches).orElse(true);
    }

    /** Returns only if the verdict may be signed. The question repeats what and who, so that no long text can hide them. */
    void confirm(Invocation invocation, ShownRequest shown, Verdict verdict, Confirmation confirmation) {
        Optional<Comparison> compared = compare(shown);
        if (compared.isPresent() && !compared.get().matches() && verdict == Verdict.APPROVE) {
            throw new CliException(
                    ExitCode.INVALID,
                    "the request " + compared.get().verdict()
                            + ". So nothing was signed; deny it if nobody can explain it");
        }
        print(invocation, shown, difference(shown, verdict), compared);
        confirmation.require(
                invocation.terminal(),
                verdict.name().toLowerCase(Locale.ROOT) + " the request to " + RequestWording.action(shown.request())
                        + ", asked by " + RequestLines.askedBy(shown));
    }

    /** A change that cannot be shown can still be denied. */
    private static List<String> difference(ShownRequest shown, Verdict verdict) {
        try {
            return shown.difference();
        } catch (HsmException e) {
            if (verdict == Verdict.APPROVE) {
                throw e;
            }
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    private void print(
            Invocation invocation, ShownRequest shown, List<String> difference, Optional<Comparison> compared) {
        Map<String, Object> fields = RequestText.details(shown);
        if (!difference.isEmpty()) {
            fields.put("difference", difference);
        }
        shown.file().files().ifPresent(list -> {
            fields.put("format", list.format().toString());
            if (list.byMu()) {
                fields.put("tr", list.fingerprint());
            }
            fields.put(
                    "files",
                    list.files().stream()
                            .map(file -> new TreeMap<>(Map.of("name", file.name(), list.hash(), file.checksum())))
                            .toList());
        });
        compared.ifPresent(each -> fields.put("file", each.field()));
        invocation
                .output()
                .statement(
                        RequestLines.of(
                                shown,
                                difference,
                                compared.map(Comparison::verdict),
                                verbose,
                                Machine.clock().instant().atZone(ZoneId.systemDefault())),
                        fields);
    }

    private Optional<Comparison> compare(ShownRequest shown) {
        return files.isEmpty() ? Optional.empty() : Optional.of(Comparison.of(shown, files));
    }
}
