// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.admin.ClientKeyOperations.ListedFile;
import org.ferrohsm.core.admin.ClientKeyOperations.RequestedFiles;
import org.ferrohsm.core.governance.content.FileEnds;
import org.ferrohsm.core.openpgp.Sha2;
import org.ferrohsm.core.text.SmallText;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.mechanism.family.ExternalMu;

/**
 * Compares the files of a request with an approver's files, folders and files of checksums. The requester's names are never used as
 * paths. The pages have the same in {@code checksums.js}.
 */
final class ListCheck {
    private static final Pattern GNU = Pattern.compile("\\\\?(?<sum>\\p{XDigit}{32,128})(?:\\s+\\*?(?<name>.+))?");
    private static final Pattern BSD =
            Pattern.compile("[A-Za-z0-9-]+ ?\\((?<name>.+)\\) ?= (?<sum>\\p{XDigit}{32,128})");
    private static final int NAMED = 3;

    private enum Kind {
        /** A file that the approver has named. It counts under any name. */
        PICKED,
        IN_FOLDER,
        /** The lines for one name in a file of checksums. Those without a name count under any. */
        LISTED
    }

    /**
     * Something that the approver has.
     *
     * @param objection why it must not be signed, if it is what the request is about
     */
    private record Known(Path source, Kind kind, String name, Set<String> checksums, Optional<String> objection) {
        boolean fits(ListedFile file) {
            return checksums.contains(file.checksum())
                    && (kind == Kind.PICKED || name.isEmpty() || name.equals(lastPart(file.name())));
        }
    }

    private final RequestedFiles list;
    private final long mechanism;
    private final Engines engines = new Engines();

    /** The checksums that the request has for the last part of each name. */
    private final Map<String, Set<String>> wanted = new HashMap<>();

    private final List<Known> known = new ArrayList<>();

    ListCheck(RequestedFiles list, long mechanism, List<Path> paths) {
        this.list = list;
        this.mechanism = mechanism;
        list.files()
                .forEach(file -> wanted.computeIfAbsent(lastPart(file.name()), name -> new HashSet<>())
                        .add(file.checksum()));
        for (Path path : paths) {
            try {
                add(path);
            } catch (IOException | UncheckedIOException e) {
                throw new CliException(ExitCode.NOT_FOUND, path + " cannot be read: check its path and permissions");
            }
        }
    }

    /** Why the request is not about what the approver has; empty if it is. */
    Optional<String> objection() {
        return unmatched()
                .or(() -> list.files().stream()
                        .flatMap(file -> objection(file).stream())
                        .findFirst())
                .or(this::overruled);
    }

    /** The paths that vouch for a file of the request. */
    List<Path> used() {
        return known.stream()
                .filter(each -> list.files().stream().anyMatch(each::fits))
                .map(Known::source)
                .distinct()
                .toList();
    }

    private Optional<String> unmatched() {
        List<String> names = list.files().stream()
                .filter(file -> known.stream().noneMatch(each -> each.fits(file)))
                .map(file -> PlainText.quoted(file.name()))
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("nothing there has the " + list.hash() + (list.byMu() ? " of " : " checksum of ")
                        + names.stream().limit(NAMED).collect(Collectors.joining(", "))
                        + (names.size() > NAMED ? " and " + (names.size() - NAMED) + " more" : "")
                        + (list.byMu()
                                ? ". Mu is computed from the file itself, so a checksum cannot stand in for it"
                                : ""));
    }

    /** One witness for a file is not enough if another contradicts it. */
    private Optional<String> objection(ListedFile file) {
        String name = lastPart(file.name());
        List<Known> namesakes =
                known.stream().filter(each -> each.name.equals(name)).toList();
        boolean hasIt = namesakes.stream().anyMatch(each -> each.kind != Kind.LISTED && each.fits(file));
        return namesakes.stream()
                .filter(each -> Collections.disjoint(each.checksums, wanted.getOrDefault(name, Set.of()))
                        || (each.kind != Kind.LISTED && !hasIt))
                .map(each -> each.source + (each.kind == Kind.PICKED ? " has the name " : " has a file with the name ")
                        + PlainText.quoted(name) + ", but another checksum")
                .findFirst()
                .or(() -> known.stream()
                        .filter(each -> each.fits(file))
                        .flatMap(each -> each.objection.stream())
                        .map(why -> "as to " + PlainText.quoted(file.name()) + ", " + why)
                        .findFirst());
    }

    /** The requester chooses the names, so a checksum could stand in for a picked file under a name that only looks like its own. */
    private Optional<String> overruled() {
        if (list.files().stream()
                .allMatch(file -> known.stream().anyMatch(each -> each.kind != Kind.LISTED && each.fits(file)))) {
            return Optional.empty();
        }
        Set<Path> counted = new HashSet<>(used());
        known.stream().filter(each -> each.kind == Kind.LISTED).forEach(each -> counted.add(each.source));
        return known.stream()
                .filter(each -> each.kind == Kind.PICKED && !counted.contains(each.source))
                .map(each -> each.source + " is not among the files, and some of those match only a file of checksums")
                .findFirst();
    }

    private void add(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            try (Stream<Path> all = Files.walk(path.toRealPath())) {
                for (Path file : all.filter(each ->
                                wanted.containsKey(String.valueOf(each.getFileName())) && Files.isRegularFile(each))
                        .toList()) {
                    try (InputStream in = Files.newInputStream(file)) {
                        known.add(read(path, Kind.IN_FOLDER, file, in));
                    }
                }
            }
            return;
        }
        // It may be a pipe, which can be read only once.
        try (InputStream in = Files.newInputStream(path)) {
            byte[] start = in.readNBytes(SmallText.MAX + 1);
            Known file = read(path, Kind.PICKED, path, new SequenceInputStream(new ByteArrayInputStream(start), in));
            if (list.format().isOpenPgp() && RpmPackage.isOne(path, start)) {
                known.add(withParts(file, new RpmPackage(path, engines)));
                return;
            }
            known.add(file);
            if (start.length <= SmallText.MAX && !list.byMu()) {
                addChecksums(path, start);
            }
        }
    }

    private Known read(Path source, Kind kind, Path file, InputStream in) throws IOException {
        MessageDigest digest = digest();
        FileEnds ends = new FileEnds();
        new DigestInputStream(in, digest).transferTo(ends);
        return new Known(
                source,
                kind,
                String.valueOf(file.getFileName()),
                Set.of(HexFormat.of().formatHex(digest.digest())),
                ends.objectionInSet(list.format(), mechanism));
    }

    /** rpmsign signs a package's header, which has the payload's checksum. Older versions also sign both together. */
    private Known withParts(Known file, RpmPackage rpm) throws IOException {
        Set<String> checksums = new HashSet<>(file.checksums);
        String header = rpm.checksumOfHeader(digest());
        checksums.add(header);
        checksums.add(rpm.checksumOfHeaderAndPayload(digest()));
        boolean signsHeader =
                list.files().stream().anyMatch(each -> each.checksum().equals(header));
        return new Known(
                file.source, file.kind, file.name, checksums, signsHeader ? rpm.objection() : Optional.empty());
    }

    /** Only a file that has nothing else counts, since anybody may have written a line of a longer text. */
    private void addChecksums(Path source, byte[] file) {
        // PowerShell writes UTF-16.
        String text = SmallText.ascii(file);
        int digits = 2 * Sha2.named(list.hash()).hash().length();
        Map<String, Set<String>> found = new HashMap<>();
        for (String line : text.lines()
                .map(String::strip)
                .filter(each -> !each.isEmpty() && !each.startsWith("#"))
                .toList()) {
            Matcher parts = GNU.matcher(line);
            if (!parts.matches() && !parts.usePattern(BSD).matches()) {
                return;
            }
            String sum = parts.group("sum").toLowerCase(Locale.ROOT);
            // Those of another hash say nothing about any name.
            String name = sum.length() == digits ? lastPart(Objects.toString(parts.group("name"), "")) : "";
            found.computeIfAbsent(name, each -> new HashSet<>()).add(sum);
        }
        found.forEach((name, sums) -> known.add(new Known(source, Kind.LISTED, name, sums, Optional.empty())));
    }

    private MessageDigest digest() {
        return list.byMu()
                ? new ExternalMu(HexFormat.of().parseHex(list.fingerprint()))
                : engines.digest(Sha2.named(list.hash()).hash().digestName());
    }

    private static String lastPart(String name) {
        return name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1);
    }
}
