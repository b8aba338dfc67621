// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.governance;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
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
import org.ferrohsm.core.governance.approval.FileClaim;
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
     * @param path the file's path below its folder; for the other kinds only the last part of its name
     * @param objection why it must not be signed, if it is what the request is about, or why it has no checksum
     */
    private record Known(Path source, Kind kind, String path, Set<String> checksums, Optional<String> objection) {
        String name() {
            return lastPart(path);
        }

        boolean fits(ListedFile file) {
            return checksums.contains(file.checksum())
                    && (kind == Kind.PICKED || path.isEmpty() || name().equals(lastPart(file.name())));
        }

        /** Whether it is in a folder, and a name of the request ends with its whole path there. */
        boolean isAt(String requested) {
            return kind == Kind.IN_FOLDER && ("/" + requested.replace('\\', '/')).endsWith("/" + path);
        }
    }

    private final RequestedFiles list;
    private final Optional<ClaimCheck> claims;
    private final long mechanism;
    private final Engines engines = new Engines();

    /** The checksums that the request has for the last part of each name. */
    private final Map<String, Set<String>> wanted = new HashMap<>();

    private final List<Known> known = new ArrayList<>();

    /** What is compared with each file of the request. */
    private final Map<ListedFile, List<Known>> relevant = new HashMap<>();

    ListCheck(RequestedFiles requested, Map<String, FileClaim> claimed, long mechanism, List<Path> paths) {
        this.claims = Optional.of(requested)
                .filter(each -> each.format().isEmbedded())
                .map(each -> new ClaimCheck(each, claimed));
        this.list = claims.map(ClaimCheck::comparable).orElse(requested);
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
        list.files().forEach(file -> relevant.put(file, relevantTo(file.name())));
    }

    /** All that the approver has, but of a folder that has a file at the name's path, only that file. */
    private List<Known> relevantTo(String name) {
        Set<Path> exact = known.stream()
                .filter(each -> each.isAt(name))
                .map(Known::source)
                .collect(Collectors.toSet());
        return known.stream()
                .filter(each -> !exact.contains(each.source) || each.isAt(name))
                .toList();
    }

    /** What vouches for a file of the request. */
    private Stream<Known> witnesses(ListedFile file) {
        return relevant.getOrDefault(file, List.of()).stream().filter(each -> each.fits(file));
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
        Set<Path> sources = list.files().stream()
                .flatMap(this::witnesses)
                .map(Known::source)
                .collect(Collectors.toSet());
        return known.stream()
                .map(Known::source)
                .filter(sources::contains)
                .distinct()
                .toList();
    }

    private Optional<String> unmatched() {
        List<ListedFile> files = list.files().stream()
                .filter(file -> witnesses(file).findAny().isEmpty())
                .toList();
        if (files.isEmpty()) {
            return Optional.empty();
        }
        String names = files.stream()
                        .limit(NAMED)
                        .map(file -> PlainText.quoted(file.name()))
                        .collect(Collectors.joining(", "))
                + (files.size() > NAMED ? " and " + (files.size() - NAMED) + " more" : "");
        if (claims.isPresent()) {
            return Optional.of("no file there gives what would be signed for " + names + ". " + hint(files.get(0)));
        }
        return Optional.of("nothing there has the " + list.hash() + (list.byMu() ? " of " : " checksum of ") + names
                + (list.byMu() ? ". Mu is computed from the file itself, so a checksum cannot stand in for it" : ""));
    }

    /** Why the approver's copy of a program or jar could not be read, or else what can be compared. */
    private String hint(ListedFile file) {
        return relevant.getOrDefault(file, List.of()).stream()
                .filter(each -> known.size() == 1 || each.name().equals(lastPart(file.name())))
                .flatMap(each -> each.objection.stream())
                .findFirst()
                .orElse("Only the unsigned file itself can be compared, and not its checksum");
    }

    /** One witness for a file is not enough if another contradicts it. */
    private Optional<String> objection(ListedFile file) {
        String name = lastPart(file.name());
        List<Known> namesakes = relevant.getOrDefault(file, List.of()).stream()
                .filter(each -> each.name().equals(name))
                .toList();
        boolean hasIt = namesakes.stream().anyMatch(each -> each.kind != Kind.LISTED && each.fits(file));
        return namesakes.stream()
                .filter(each -> Collections.disjoint(each.checksums, wanted.getOrDefault(name, Set.of()))
                        || (each.kind != Kind.LISTED && !hasIt))
                .map(each -> each.source + (each.kind == Kind.PICKED ? " has the name " : " has a file with the name ")
                        + PlainText.quoted(name) + ", but another checksum")
                .findFirst()
                .or(() -> witnesses(file)
                        .flatMap(each -> each.objection.stream())
                        .map(why -> "as to " + PlainText.quoted(file.name()) + ", " + why)
                        .findFirst());
    }

    /** The requester chooses the names, so a checksum could stand in for a picked file under a name that only looks like its own. */
    private Optional<String> overruled() {
        if (list.files().stream().allMatch(file -> witnesses(file).anyMatch(each -> each.kind != Kind.LISTED))) {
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
            Path folder = path.toRealPath();
            try (Stream<Path> all = Files.walk(folder)) {
                for (Path file : all.filter(each ->
                                wanted.containsKey(String.valueOf(each.getFileName())) && Files.isRegularFile(each))
                        .toList()) {
                    String below = folder.relativize(file).toString().replace(File.separatorChar, '/');
                    try (InputStream in = Files.newInputStream(file)) {
                        known.add(
                                claims.isPresent()
                                        ? rebuild(path, Kind.IN_FOLDER, below, path.resolve(below))
                                        : read(path, Kind.IN_FOLDER, below, in));
                    }
                }
            }
            return;
        }
        String name = String.valueOf(path.getFileName());
        if (claims.isPresent()) {
            known.add(rebuild(path, Kind.PICKED, name, path));
            return;
        }
        // It may be a pipe, which can be read only once.
        try (InputStream in = Files.newInputStream(path)) {
            byte[] start = in.readNBytes(SmallText.MAX + 1);
            Known file = read(path, Kind.PICKED, name, new SequenceInputStream(new ByteArrayInputStream(start), in));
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

    /** A program or a jar. One that cannot be signed vouches for nothing, but it may be meant for another request. */
    private Known rebuild(Path source, Kind kind, String path, Path file) throws IOException {
        if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
            return new Known(source, kind, path, Set.of(), Optional.of(file + " must be a file on a disk"));
        }
        try {
            return new Known(source, kind, path, claims.orElseThrow().valuesOf(file), Optional.empty());
        } catch (CliException e) {
            return new Known(source, kind, path, Set.of(), Optional.ofNullable(e.getMessage()));
        }
    }

    private Known read(Path source, Kind kind, String path, InputStream in) throws IOException {
        MessageDigest digest = digest();
        FileEnds ends = new FileEnds();
        new DigestInputStream(in, digest).transferTo(ends);
        return new Known(
                source,
                kind,
                path,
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
                file.source, file.kind, file.path, checksums, signsHeader ? rpm.objection() : Optional.empty());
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
