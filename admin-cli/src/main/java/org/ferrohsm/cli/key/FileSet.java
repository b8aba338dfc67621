// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.ferrohsm.cli.codesign.Replacements;
import org.ferrohsm.cli.command.DataFiles;
import org.ferrohsm.cli.command.NewFile;
import org.ferrohsm.cli.command.TextFile;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.pki.MlDsaCheck;
import org.ferrohsm.core.admin.FileInput;
import org.ferrohsm.core.admin.FileInput.Form;
import org.ferrohsm.core.admin.KeyAction.Scheme;
import org.ferrohsm.core.admin.KeyAction.SignFiles;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.SignatureFormat;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.governance.approval.FileClaim;
import org.ferrohsm.core.openpgp.HashState;
import org.ferrohsm.core.openpgp.OpenPgpKey;
import org.ferrohsm.core.openpgp.Sha2;
import org.ferrohsm.core.openpgp.SignatureFiles;
import org.ferrohsm.core.signing.Method;
import org.ferrohsm.platform.PrivateFiles;
import org.jspecify.annotations.Nullable;

/** The files of one call for signatures: what the token gets of them, and where their signatures go. */
final class FileSet implements AutoCloseable {
    private static final byte[] GIT_TAG = "object ".getBytes(US_ASCII);
    private static final int LONGEST_TAG = 1 << 16;

    private final SignatureFormat format;
    private final List<Path> paths;
    private final List<String> names;

    /** Where each signature goes. Empty for one file that was not named as a set, whose caller writes the signature. */
    private final List<Path> targets;

    private final Optional<Embedding> embedding;

    /** The copy of input that can be read only once. */
    private final @Nullable Path copy;

    private FileSet(
            SignatureFormat format,
            List<Path> paths,
            List<String> names,
            List<Path> targets,
            Optional<Embedding> embedding,
            @Nullable Path copy) {
        this.format = format;
        this.paths = paths;
        this.names = names;
        this.targets = targets;
        this.embedding = embedding;
        this.copy = copy;
    }

    /** Files whose signatures go beside them or, with an {@code embedding}, inside them. */
    static FileSet of(List<Path> paths, SignatureFormat format, Optional<Embedding> embedding) {
        if (paths.size() > FileInput.MAX_FILES) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--files takes at most 1,000 files, not " + paths.size() + ": sign them in several sets");
        }
        List<Path> targets = new ArrayList<>();
        Set<Path> seen = new HashSet<>();
        for (Path path : paths) {
            requireRegular(path);
            Path target = embedding.isPresent() ? path : beside(path, format);
            if (embedding.isEmpty()) {
                NewFile.requireNew(target);
            }
            if (!seen.add(identity(target))) {
                throw new CliException(ExitCode.USAGE, "--files names " + path + " twice");
            }
            targets.add(target);
        }
        return new FileSet(format, paths, paths.stream().map(FileSet::name).toList(), targets, embedding, null);
    }

    /** One file whose signature goes to {@code out}. */
    static FileSet to(Path path, Path out, SignatureFormat format) {
        NewFile.requireNew(out);
        return new FileSet(format, List.of(path), List.of(name(path)), List.of(out), Optional.empty(), null);
    }

    private static String name(Path path) {
        return path.normalize().toString().replace(File.separatorChar, '/');
    }

    static void requireRegular(Path path) {
        if (!Files.isRegularFile(path)) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    Files.exists(path) ? path + " is not a regular file" : "there is no file " + path);
        }
    }

    /** A path that is equal for all ways to name a file. The file need not exist, but its folder must. */
    static Path identity(Path file) {
        try {
            return Files.exists(file)
                    ? file.toRealPath()
                    : file.toAbsolutePath().resolveSibling(".").toRealPath().resolve(file.getFileName());
        } catch (IOException e) {
            throw TextFile.unreadable(file, e);
        }
    }

    /** One file or, for null, the standard input. */
    static FileSet single(@Nullable Path in, SignatureFormat format) {
        if (in != null && Files.isRegularFile(in)) {
            return new FileSet(
                    format, List.of(in), List.of(String.valueOf(in.getFileName())), List.of(), Optional.empty(), null);
        }
        Path copy = DataFiles.read(in, data -> {
            Path file = PrivateFiles.createTempFile("ferrohsm");
            file.toFile().deleteOnExit();
            try (OutputStream out = Files.newOutputStream(file)) {
                data.transferTo(out);
            }
            return file;
        });
        return new FileSet(format, List.of(copy), List.of("standard input"), List.of(), Optional.empty(), copy);
    }

    SignatureFormat format() {
        return format;
    }

    List<Path> paths() {
        return paths;
    }

    List<Path> targets() {
        return targets;
    }

    Optional<Embedding> embedding() {
        return embedding;
    }

    /** The hash that was {@code asked} for or, if that is empty, the shortest that all these versions take. */
    Sha2 hash(Signers signers, List<Signer> chosen, String asked) {
        return !asked.isEmpty()
                ? Sha2.named(asked)
                : chosen.stream()
                        .map(each -> format.isOpenPgp() ? OpenPgpKey.shortestHash(signers.type(each)) : Sha2.SHA256)
                        .max(Comparator.naturalOrder())
                        .orElseThrow();
    }

    /** Reads the files, and returns the call for each of these versions. */
    List<Order> orders(Signers signers, List<Signer> chosen, Sha2 hash, boolean pss) {
        return chosen.stream()
                .map(each ->
                        new Order(this, each, order(signers.type(each), signers.publicKey(each), hash.toString(), pss)))
                .toList();
    }

    /** The signature of each file by all versions, from the results of their {@link #orders}. */
    List<byte[]> join(List<List<byte[]>> signatures) {
        return IntStream.range(0, paths.size())
                .mapToObj(index -> SignatureFiles.join(
                        format, signatures.stream().map(each -> each.get(index)).toList()))
                .toList();
    }

    /** Reads the files for a key of this type. */
    private SignFiles order(KeyType type, byte[] publicKey, String checksums, boolean pss) {
        // Files that fit are sent whole, because approvers can then compare ordinary checksums.
        String hash = type.keyType() == Ckk.CKK_ML_DSA && size() > FileInput.MAX_DATA ? Scheme.MU : checksums;
        Method method = Method.of(type, new SignFiles(format, hash, pss, List.of()));
        boolean whole = format == SignatureFormat.OPENPGP_CLEAR
                || (format == SignatureFormat.BARE && method.needsData())
                || isGitTag();
        Form form =
                format.isEmbedded() ? Form.CLAIM : whole ? Form.DATA : format.isOpenPgp() ? Form.STATE : Form.DIGEST;
        List<FileInput> files = new ArrayList<>();
        long sent = 0;
        for (int i = 0; i < paths.size(); i++) {
            byte[] content = read(paths.get(i), form, hash, publicKey);
            sent += content.length;
            if (whole && sent > FileInput.MAX_DATA) {
                throw new CliException(
                        ExitCode.INVALID,
                        (format.isOpenPgp() ? "clear signatures" : "a set of bare signatures with this key")
                                + " can cover at most 2 MiB: use --format openpgp, which has no limit");
            }
            files.add(new FileInput(names.get(i), form, content));
        }
        return new SignFiles(format, hash, pss, files);
    }

    private long size() {
        return paths.stream()
                .mapToLong(path -> DataFiles.read(path, in -> Files.size(path)))
                .sum();
    }

    /** The token tells approvers the name and the commit of a tag that it gets whole. */
    private boolean isGitTag() {
        byte[] start =
                !targets.isEmpty() ? new byte[0] : DataFiles.read(paths.get(0), in -> in.readNBytes(LONGEST_TAG));
        return start.length < LONGEST_TAG && Arrays.equals(Arrays.copyOf(start, GIT_TAG.length), GIT_TAG);
    }

    private byte[] read(Path file, Form form, String hash, byte[] publicKey) {
        return DataFiles.read(file, in -> switch (form) {
            case DATA -> in.readNBytes(FileInput.MAX_DATA + 1);
            case CLAIM -> embedding.orElseThrow().claim(file, Sha2.named(hash)).encode();
            case STATE -> HashState.of(Sha2.named(hash), in).encode();
            case DIGEST ->
                hash.equals(Scheme.MU)
                        ? MlDsaCheck.mu(in, publicKey)
                        : HashState.of(Sha2.named(hash), in).checksum();
        });
    }

    /** Reads what a signature covers: the file itself or, if the signature goes inside it, what was built from it. */
    <T> T readSigned(SignFiles order, int index, DataFiles.Reader<T> reader) {
        Path file = paths.get(index);
        return DataFiles.read(
                file,
                in -> reader.read(
                        embedding.isEmpty()
                                ? in
                                : new ByteArrayInputStream(
                                        embedding.get().toBeSigned(file, Sha2.named(order.hash())))));
    }

    /** Refuses signatures that would not fit the files as they are now. */
    void requireUnchanged(SignFiles order, byte[] publicKey) {
        IntStream.range(0, paths.size()).forEach(index -> requireUnchanged(order, publicKey, index));
    }

    void requireUnchanged(SignFiles order, byte[] publicKey, int index) {
        FileInput before = order.files().get(index);
        if (!Arrays.equals(before.content(), read(paths.get(index), before.form(), order.hash(), publicKey))) {
            throw changed(paths.get(index));
        }
    }

    static CliException changed(Path file) {
        return new CliException(
                ExitCode.INVALID,
                file + " has changed while the command waited, so no signature was written: sign again");
    }

    /** Adds each signed file to {@code replacements}, or writes each signature to a new file, which it adds to {@code written}. */
    void write(SignFiles order, List<byte[]> signatures, Replacements replacements, List<Path> written) {
        for (int i = 0; i < targets.size(); i++) {
            byte[] signature = signatures.get(i);
            if (embedding.isPresent()) {
                FileClaim claim =
                        FileClaim.decode(order.files().get(i).content()).orElseThrow();
                embedding.get().write(replacements, targets.get(i), Sha2.named(order.hash()), claim, signature);
            } else {
                NewFile.writeBytes(targets.get(i), false, out -> out.write(signature));
                written.add(targets.get(i));
            }
        }
    }

    static Path beside(Path file, SignatureFormat format) {
        boolean isText = format == SignatureFormat.OPENPGP || format == SignatureFormat.OPENPGP_CLEAR;
        return file.resolveSibling(file.getFileName() + (isText ? ".asc" : ".sig"));
    }

    static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        if (copy != null) {
            delete(copy);
        }
    }
}
