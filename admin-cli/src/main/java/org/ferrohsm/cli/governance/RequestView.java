// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.ferrohsm.cli.codesign.Image;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.ClientKeyOperations.ListedFile;
import org.ferrohsm.core.admin.ClientKeyOperations.RequestedFiles;
import org.ferrohsm.core.admin.SignedData;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.FileClaim;
import org.ferrohsm.core.governance.approval.FileList;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.Verdict;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Shows requests to somebody who decides them, and compares them with files and images that they know. */
final class RequestView {
    @Option(
            names = "--file",
            paramLabel = "FILE",
            description =
                    "check that the request is about exactly this file: the data to sign or decrypt, or the policy. For a set of files or several requests, give a folder or a file of checksums, or repeat the option")
    List<Path> files = new ArrayList<>();

    @Option(
            names = "--image",
            paramLabel = "NAME@sha256:DIGEST",
            converter = Image.Converter.class,
            description =
                    "check that the request is cosign's for exactly this container image, without annotations. It can be repeated, and combined with --file for several requests")
    List<Image> images = new ArrayList<>();

    @Option(names = "--verbose", description = "also show the request's ids and digests")
    boolean verbose;

    /** A request, and what came of comparing it with {@code --file} and {@code --image}. */
    record Seen(ShownRequest shown, Optional<Comparison> compared) {
        boolean differs() {
            return compared.filter(each -> !each.matches()).isPresent();
        }
    }

    /** False if a request is about something other than {@code --file} or {@code --image}. */
    boolean show(Invocation invocation, List<ShownRequest> requests) {
        List<Seen> all = compare(requests);
        print(invocation, all, ShownRequest::difference);
        return all.stream().noneMatch(Seen::differs);
    }

    /** Shows the requests before a vote. Returns only if the verdict may be signed for all. */
    List<Seen> present(Invocation invocation, List<ShownRequest> requests, Verdict verdict) {
        List<Seen> all = compare(requests);
        String differences = all.stream()
                .filter(Seen::differs)
                .map(seen -> (all.size() == 1
                                ? "the request "
                                : "request " + seen.shown.request().id() + " ")
                        + seen.compared.orElseThrow().verdict())
                .collect(Collectors.joining("; and "));
        if (!differences.isEmpty() && verdict == Verdict.APPROVE) {
            throw new CliException(
                    ExitCode.INVALID,
                    differences + ". So nothing was signed; deny " + (all.size() == 1 ? "it" : "the requests")
                            + " if nobody can explain it");
        }
        print(invocation, all, shown -> difference(shown, verdict));
        invocation.out().flush();
        return all;
    }

    /** The question repeats what and who, so that no long text can hide them. */
    static void confirm(
            Invocation invocation, List<ShownRequest> requests, Verdict verdict, Confirmation confirmation) {
        confirmation.require(
                invocation.terminal(),
                verdict.name().toLowerCase(Locale.ROOT) + " "
                        + (requests.size() == 1 ? "" : requests.size() + " requests: ")
                        + requests.stream()
                                .map(shown -> "the request to " + RequestWording.action(shown.request()) + ", asked by "
                                        + RequestLines.askedBy(shown))
                                .collect(Collectors.joining("; and ")));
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

    private void print(Invocation invocation, List<Seen> all, Function<ShownRequest, List<String>> differences) {
        List<String> lines = new ArrayList<>();
        List<Map<String, Object>> objects = new ArrayList<>();
        for (Seen seen : all) {
            List<String> difference = differences.apply(seen.shown);
            objects.add(fields(seen.shown, difference, seen.compared));
            if (all.size() > 1) {
                lines.add("Request " + objects.size() + " of " + all.size() + ": "
                        + seen.shown.request().id());
            }
            lines.addAll(RequestLines.of(
                    seen.shown,
                    difference,
                    seen.compared.map(Comparison::verdict),
                    verbose,
                    Machine.clock().instant().atZone(ZoneId.systemDefault())));
            if (objects.size() < all.size()) {
                lines.add("");
            }
        }
        invocation.output().statement(lines, all.size() == 1 ? objects.get(0) : Map.of("requests", objects));
    }

    private static Map<String, Object> fields(
            ShownRequest shown, List<String> difference, Optional<Comparison> compared) {
        Map<String, Object> fields = RequestText.details(shown);
        if (!difference.isEmpty()) {
            fields.put("difference", difference);
        }
        shown.file().files().ifPresent(list -> {
            Map<String, FileClaim> claims = shown.file().claims();
            fields.put("format", list.format().toString());
            if (list.byMu()) {
                fields.put("tr", list.fingerprint());
            }
            fields.put(
                    "files",
                    list.files().stream()
                            .map(file -> fields(list, file, claims.get(file.name())))
                            .toList());
        });
        compared.ifPresent(each -> fields.put("file", each.field()));
        return fields;
    }

    /** A program or a jar has the digest that is signed and the requester's claim, in place of its checksum. */
    private static Map<String, String> fields(RequestedFiles list, ListedFile file, @Nullable FileClaim claim) {
        return new TreeMap<>(
                claim == null
                        ? Map.of("name", file.name(), list.hash(), file.checksum())
                        : Map.of(
                                "name",
                                file.name(),
                                "digest",
                                claim.digest(),
                                SignedData.CLAIMED,
                                claim.checksum(),
                                "description",
                                claim.description(),
                                "url",
                                claim.url()));
    }

    private List<Seen> compare(List<ShownRequest> requests) {
        boolean several = requests.size() > 1;
        for (Path path : files) {
            if (several && Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path)) {
                throw new CliException(
                        ExitCode.USAGE,
                        path + " can be read only once, but each request is compared with it: save it to a file");
            }
        }
        return requests.stream()
                .map(shown -> new Seen(
                        shown,
                        (files.isEmpty() && images.isEmpty()) || (several && hasEndedWithoutList(shown))
                                ? Optional.empty()
                                : Optional.of(Comparison.of(shown, files, images))))
                .toList();
    }

    /** Such a request takes no vote, and must not keep the others from being compared. */
    private static boolean hasEndedWithoutList(ShownRequest shown) {
        return FileList.isSubjectOf(shown.request())
                && shown.file().files().isEmpty()
                && shown.record().filter(record -> record.state().isOver()).isPresent();
    }
}
