// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.ferrohsm.audit.log.DurableFiles;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.platform.PrivateFiles;

/** The files of an archive while they are written. They are on the disk, because tables grow with the log. */
public final class Draft implements AutoCloseable {
    static final String FORMAT_FILE = "format.txt";
    static final String FORMAT = "ferrohsm-evidence 1\n";
    static final String LIST = "SHA256SUMS";
    static final String PROOF = "SHA256SUMS.proof";

    private final Path folder;
    private final Map<Sheet, Table> tables = new EnumMap<>(Sheet.class);
    private final Set<String> names = new TreeSet<>();

    /** Works in a private folder beside the archive. This and all methods throw {@link UncheckedIOException}. */
    public Draft(Path archive) {
        try {
            folder = PrivateFiles.createTempFolder(archive.toAbsolutePath().resolveSibling(""), ".evidence");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Table table(Sheet sheet) {
        return tables.computeIfAbsent(sheet, absent -> {
            try {
                return new Table(sheet, Files.newBufferedWriter(create(sheet.file())));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Adds a row to a table. */
    public Row add(Sheet sheet, Object... cells) {
        return table(sheet).add(cells);
    }

    /** The name must be the product's own, never a label. */
    public void file(String name, byte[] content) {
        try {
            Files.write(create(name), content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The files that are not tables. */
    public List<String> otherFiles() {
        Set<String> others = new TreeSet<>(names);
        tables.keySet().forEach(sheet -> others.remove(sheet.file()));
        return List.copyOf(others);
    }

    private Path create(String name) throws IOException {
        names.add(name);
        Files.createDirectories(folder.resolve(name).resolveSibling(""));
        return folder.resolve(name);
    }

    /** {@code signer} returns the proof of a record that has the digest of the list of files. */
    public void write(Function<byte[], String> signer, OutputStream out) throws IOException {
        for (Sheet sheet : Sheet.values()) {
            table(sheet).close();
        }
        file(FORMAT_FILE, FORMAT.getBytes(UTF_8));
        List<StoredZip.Member> members = new ArrayList<>();
        for (String name : names) {
            members.add(StoredZip.measure(name, folder.resolve(name)));
        }
        byte[] list = list(members).getBytes(UTF_8);
        members.add(StoredZip.measure(LIST, Files.write(folder.resolve(LIST), list)));
        String proof = signer.apply(HostJce.sha256().digest(list));
        members.add(StoredZip.measure(PROOF, Files.writeString(folder.resolve(PROOF), proof)));
        StoredZip.write(members, folder, out);
    }

    /** As {@code sha256sum} writes it. */
    static String list(List<StoredZip.Member> members) {
        return members.stream()
                .map(member -> member.sha256() + "  " + member.name() + "\n")
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        tables.values().forEach(Table::abandon);
        try {
            DurableFiles.deleteTree(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
