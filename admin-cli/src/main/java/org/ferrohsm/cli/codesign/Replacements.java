// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.codesign;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.platform.Durable;
import org.ferrohsm.platform.PrivateFiles;

/** Replaces the content of several files, all or none. Each new content waits beside its file until {@link #commit}. */
public final class Replacements implements AutoCloseable {
    /** Writes the new content to a file that exists and is empty. */
    public interface Content {
        void write(Path target) throws IOException;
    }

    private record Replacement(Path file, Path fresh, Path old) {}

    private final List<Replacement> replacements = new ArrayList<>();

    /** Fails now if the files could not be replaced later, when an approval has been spent on them. */
    public static void requireRoom(List<Path> files) {
        Map<FileStore, Long> needed = new HashMap<>();
        for (Path file : files) {
            try {
                Path folder = file.toRealPath().resolveSibling(".");
                FileStore disk = Files.getFileStore(folder);
                if (!Files.isWritable(folder)) {
                    throw new CliException(ExitCode.USAGE, "no permission to replace " + file + " in its folder");
                }
                if (needed.merge(disk, Files.size(file), Long::sum) > disk.getUsableSpace()) {
                    throw new CliException(
                            ExitCode.STORE_FULL,
                            "the disk of " + file + " has no room for a second copy of the files: make room");
                }
            } catch (IOException e) {
                // Some containers do not say which disk a folder is on. Reading or writing the file reports real
                // faults.
            }
        }
    }

    /** Writes the new content of a file. A link stays a link to it, and its permissions stay. */
    public void add(Path file, Content content) {
        try {
            Path real = file.toRealPath();
            Path fresh = Durable.part(real);
            fresh.toFile().deleteOnExit();
            (PrivateFiles.inheritsAccess() ? PrivateFiles.createPublic(fresh) : PrivateFiles.create(fresh)).close();
            replacements.add(new Replacement(real, fresh, Durable.aside(real)));
            content.write(fresh);
            Durable.sync(fresh);
            if (!PrivateFiles.inheritsAccess()) {
                PrivateFiles.copyAccess(real, fresh);
            }
        } catch (IOException e) {
            throw failure(file, e, "No file was changed");
        }
    }

    /** Gives each file its new content. If one cannot be renamed, as when it is open on Windows, the others get their old one back. */
    public void commit() {
        for (Replacement each : replacements) {
            try {
                Durable.move(each.file, each.old);
                Durable.move(each.fresh, each.file);
            } catch (IOException e) {
                throw failure(each.file, e, undo());
            }
        }
        replacements.forEach(each -> each.old.toFile().delete());
    }

    /** Moves the old files back, and says what came of that. */
    private String undo() {
        List<String> stranded = new ArrayList<>();
        for (Replacement each : replacements) {
            try {
                if (Files.exists(each.old)) {
                    Durable.move(each.old, each.file);
                }
            } catch (IOException e) {
                stranded.add("The former " + each.file + " is now " + each.old);
            }
        }
        return stranded.isEmpty() ? "No file was changed" : String.join(". ", stranded);
    }

    private static CliException failure(Path file, IOException cause, String outcome) {
        return new CliException(ExitCode.USAGE, "cannot replace " + file + " (" + cause.getMessage() + "). " + outcome);
    }

    @Override
    public void close() {
        replacements.forEach(each -> each.fresh.toFile().delete());
    }
}
