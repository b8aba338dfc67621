// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.ferrohsm.cli.codesign.Replacements;
import org.ferrohsm.cli.codesign.TimestampAuthority;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.FileInput;
import org.ferrohsm.core.admin.KeyAction.SignFiles;

/** Signs sets of files together. It opens all requests before it waits, and writes all signatures or none. */
final class SigningRun {
    private final List<SigningStep> steps;

    /** Refuses steps that would write the same file, or sign a file that another one changes. */
    SigningRun(List<SigningStep> steps) {
        this.steps = steps;
        Map<Path, SigningStep> writers = new HashMap<>();
        for (SigningStep step : steps) {
            for (Path target : step.files().targets()) {
                if (writers.put(FileSet.identity(target), step) != null) {
                    throw new CliException(ExitCode.USAGE, target + " would be written twice");
                }
            }
        }
        for (SigningStep step : steps) {
            for (Path file : step.files().paths()) {
                if (!writers.getOrDefault(FileSet.identity(file), step).equals(step)) {
                    throw new CliException(
                            ExitCode.USAGE,
                            file + " changes when it gets its own signature, so no other signature of this run would"
                                    + " fit it: sign it again in a later run");
                }
            }
        }
        Replacements.requireRoom(signedInside());
    }

    /** Gets and writes the signatures. The timestamps come last, so that their failure costs no votes. */
    void run(Invocation invocation, KeySource keys) {
        List<List<Order>> orders;
        Iterator<List<byte[]>> signatures;
        try (Signers signers = keys.open(invocation)) {
            orders = steps.stream().map(step -> step.orders(signers)).toList();
            requireDifferent(orders);
            signatures =
                    signers.sign(orders.stream().flatMap(List::stream).toList()).iterator();
        }
        List<Path> written = new ArrayList<>();
        try (Replacements replacements = new Replacements()) {
            for (List<Order> ofStep : orders) {
                FileSet files = ofStep.get(0).files();
                List<byte[]> joined = files.join(
                        ofStep.stream().map(each -> signatures.next()).toList());
                files.write(ofStep.get(0).call(), joined, replacements, written);
            }
            replacements.commit();
        } catch (CliException e) {
            written.forEach(FileSet::delete);
            throw e;
        }
        Map<Path, TimestampAuthority> unstamped = new LinkedHashMap<>();
        steps.forEach(step -> step.files()
                .embedding()
                .flatMap(Embedding::timestamps)
                .ifPresent(authority -> step.files().paths().forEach(file -> unstamped.put(file, authority))));
        try {
            unstamped.forEach((file, authority) -> authority.stamp(file));
        } catch (CliException e) {
            throw new CliException(
                    e.exit(),
                    e.getMessage() + ". All files are signed, but some lack their timestamp: add it with"
                            + " `ferrohsm key timestamp URL --files FILE...`, which needs no votes");
        }
        report(invocation, written);
    }

    /** Refuses equal calls. They would share one request, whose approval only one of them could use. */
    private static void requireDifferent(List<List<Order>> orders) {
        Set<List<Object>> seen = new HashSet<>();
        for (Order order : orders.stream().flatMap(List::stream).toList()) {
            SignFiles call = order.call();
            Set<String> names = call.files().stream().map(FileInput::name).collect(Collectors.toSet());
            if (!seen.add(List.of(order.signer(), call.format(), call.hash(), names))) {
                throw new CliException(
                        ExitCode.USAGE,
                        "two steps sign " + named(order.files().paths())
                                + " with the same key and format: keep one, and copy its signature");
            }
        }
    }

    private List<Path> signedInside() {
        return steps.stream()
                .map(SigningStep::files)
                .filter(files -> files.format().isEmbedded())
                .flatMap(files -> files.paths().stream())
                .toList();
    }

    private void report(Invocation invocation, List<Path> written) {
        List<String> sentences = new ArrayList<>();
        Map<String, Object> fields = new LinkedHashMap<>();
        List<Path> signed = signedInside();
        if (!signed.isEmpty()) {
            sentences.add("Signed " + named(signed) + ".");
            fields.put("signed", signed.stream().map(Path::toString).toList());
        }
        if (!written.isEmpty()) {
            sentences.add("Wrote " + named(written) + ".");
            fields.put("signatures", written.stream().map(Path::toString).toList());
        }
        invocation.output().statement(String.join(" ", sentences), fields);
    }

    /** The first file, and the number of the others. */
    static String named(List<Path> files) {
        return files.get(0) + (files.size() == 1 ? "" : " and " + (files.size() - 1) + " more");
    }
}
