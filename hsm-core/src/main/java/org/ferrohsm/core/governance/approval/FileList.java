// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.approval;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientKeyOperations.ListedFile;
import org.ferrohsm.core.admin.ClientKeyOperations.RequestedFiles;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/**
 * Encodes and parses the list of files that a request asks to sign. The request's data is the digest of this text
 * (docs/spec/signed-files.md).
 */
public final class FileList {
    private static final String PURPOSE = "ferrohsm-approval-files-v1";
    private static final Pattern HEADER =
            Pattern.compile("ferrohsm-files 1 (bare|openpgp[a-z-]*) (sha256|sha384|sha512)(?: ([0-9A-F]{40}))?");
    private static final Pattern MU_HEADER = Pattern.compile("ferrohsm-files 2 (bare) (mu) ([0-9a-f]{128})");
    private static final Pattern CLAIMS_HEADER =
            Pattern.compile("ferrohsm-files 3 (authenticode|jar) (sha256|sha384|sha512)()");
    private static final Pattern LINE = Pattern.compile("([0-9a-f]{64,128})  ([^\n\t]+)(\t[^\n]+)?");

    private FileList() {}

    /**
     * Returns the constant that marks a request as being about a list of files. The request has it instead of the
     * digest of its mechanism's parameters.
     */
    public static byte[] parameters() {
        return digest(new byte[0]);
    }

    public static byte[] digest(byte[] text) {
        return Digests.of(PURPOSE, text);
    }

    public static boolean isSubjectOf(Request request) {
        return Arrays.equals(request.subject().parameters(), parameters());
    }

    /** Encodes a list without claims. The files are sorted by name, so their order does not affect the result. */
    public static byte[] encode(RequestedFiles list) {
        return encode(list, Map.of());
    }

    /**
     * Encodes a list in any signature format. If the signatures are embedded in the files, {@code claims} must have an
     * entry for each file name.
     */
    public static byte[] encode(RequestedFiles list, Map<String, FileClaim> claims) {
        int version = list.format().isEmbedded() ? 3 : list.byMu() ? 2 : 1;
        String header = ("ferrohsm-files " + version + " " + list.format() + " " + list.hash() + " "
                        + list.fingerprint())
                .strip();
        return list.files().stream()
                .sorted(Comparator.comparing(file -> file.name().getBytes(UTF_8), Arrays::compareUnsigned))
                .map(file -> file.checksum() + "  " + file.name()
                        + Optional.ofNullable(claims.get(file.name()))
                                .map(claim -> "\t" + claim.checksum() + "\t" + claim.description() + "\t" + claim.url())
                                .orElse("")
                        + "\n")
                .collect(Collectors.joining("", header + "\n", ""))
                .getBytes(UTF_8);
    }

    /**
     * Parses the list of files that belongs to a request.
     *
     * @param text the list that came with the request; it is untrusted
     * @throws HsmException DATA_INVALID if the text does not have the digest in the request, or this release cannot
     *     read it
     */
    public static RequestedFiles of(Request request, byte[] text) {
        if (!isSubjectOf(request) || !Arrays.equals(request.subject().data(), digest(text))) {
            throw Fault.DATA_INVALID.because(
                    "the list of files is not the one that the request is about, so it has been altered");
        }
        List<String> lines = new String(text, UTF_8).lines().toList();
        if (lines.size() < 2) {
            throw unknown();
        }
        Matcher header = Stream.of(HEADER, MU_HEADER, CLAIMS_HEADER)
                .map(form -> form.matcher(lines.get(0)))
                .filter(Matcher::matches)
                .findFirst()
                .orElseThrow(FileList::unknown);
        RequestedFiles list = new RequestedFiles(
                SignatureFormat.named(header.group(1)).orElseThrow(FileList::unknown),
                header.group(2),
                Objects.toString(header.group(3), ""),
                lines.stream()
                        .skip(1)
                        .map(FileList::parts)
                        .map(line -> new ListedFile(line.group(2), line.group(1)))
                        .toList());
        if (claims(text).size() != (list.format().isEmbedded() ? list.files().size() : 0)) {
            throw unknown();
        }
        return list;
    }

    /**
     * Returns the claims, by file name, of a list that {@link #of} has accepted. The map is empty unless the signatures
     * are embedded in the files.
     */
    public static Map<String, FileClaim> claims(byte[] text) {
        Map<String, FileClaim> claims = new HashMap<>();
        new String(text, UTF_8)
                .lines()
                .skip(1)
                .map(FileList::parts)
                .filter(line -> line.group(3) != null)
                .forEach(line -> claims.put(
                        line.group(2),
                        FileClaim.decode((line.group(1) + line.group(3)).getBytes(UTF_8))
                                .orElseThrow(FileList::unknown)));
        return claims;
    }

    private static Matcher parts(String line) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw unknown();
        }
        return parts;
    }

    private static HsmException unknown() {
        return Fault.DATA_INVALID.because("this release cannot read the request's list of files: upgrade it");
    }
}
