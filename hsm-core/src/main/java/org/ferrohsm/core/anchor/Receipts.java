// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.tlog.Checkpoint;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.platform.Durable;

/** What an anchor gives in return for a checkpoint, in a folder of its own, a file for each. */
public final class Receipts {
    private static final String LATEST = "latest";
    private static final Pattern NAME =
            Pattern.compile("(?:tsa|witness)-[0-9a-f]+." + CheckpointNames.PATTERN + "\\.(?:checkpoint|tsr)");

    private final Path folder;

    Receipts(Path folder) {
        this.folder = folder;
    }

    /** The receipts of all anchors in {@code audit.anchor.folder} for checkpoints of fewer than {@code size} records, in order. */
    public static List<Path> before(Path anchorFolder, long size) throws IOException {
        if (!Files.isDirectory(anchorFolder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(anchorFolder, 2, FileVisitOption.FOLLOW_LINKS)) {
            return files.filter(file -> {
                        Matcher name =
                                NAME.matcher(anchorFolder.relativize(file).toString());
                        return name.matches() && Long.parseLong(name.group(1)) < size;
                    })
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Keeps a receipt durably under the checkpoint's number of records, beside that of another history. */
    void keep(Checkpoint checkpoint, String kind, byte[] receipt) throws AnchorException {
        String name = CheckpointNames.usual(checkpoint.size());
        Path usual = folder.resolve(name + ".checkpoint");
        try {
            if (Files.exists(usual)
                    && CheckpointNames.isTaken(checkpoint, AnchorFiles.recent(usual, checkpoint.origin()))) {
                name = CheckpointNames.second(checkpoint);
            }
        } catch (IOException e) {
            throw new AnchorException("cannot read the receipt " + usual + ": check its permissions", e);
        }
        write(folder.resolve(name + "." + kind), receipt);
    }

    /** Keeps a checkpoint, and a copy that is found without listing the folder. */
    void keepCheckpoint(Checkpoint checkpoint, byte[] note) throws AnchorException {
        keep(checkpoint, "checkpoint", note);
        write(folder.resolve(LATEST), note);
    }

    /** The checkpoint that was kept last, if it is of this log. */
    List<SignedNote> latest(String origin) throws IOException {
        return AnchorFiles.recent(folder.resolve(LATEST), origin);
    }

    private void write(Path file, byte[] receipt) throws AnchorException {
        try {
            create(folder.toAbsolutePath());
            Durable.replace(file, receipt);
        } catch (IOException e) {
            throw new AnchorException("cannot write the receipt " + file + ": " + e.getMessage(), e);
        }
    }

    private static void create(Path folder) throws IOException {
        Path parent = folder.getParent();
        if (parent != null && !Files.isDirectory(folder)) {
            create(parent);
            Files.createDirectories(folder);
            Durable.sync(folder);
        }
    }
}
