// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.anchor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.audit.log.Anchor;
import org.ferrohsm.audit.log.AnchorException;
import org.ferrohsm.audit.tlog.SignedNote;
import org.ferrohsm.platform.Durable;

/**
 * A file to which notes are appended, with an empty line between them. It proves something where this machine can
 * append to it and do no more (another machine's volume, {@code chattr +a}).
 */
final class FileAnchor implements Anchor {
    private final String name;
    private final Path file;

    FileAnchor(String name, Path file) {
        this.name = name;
        this.file = file;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void keep(Statement statement) throws AnchorException, InterruptedException {
        locked((in, out) -> {
            if (!statement.isCoveredBy(
                    AnchorFiles.recent(in, statement.checkpoint().origin()))) {
                String separator = endsWithNewline(in) ? "" : "\n\n";
                Channels.newOutputStream(out)
                        .write((separator + statement.note().format() + "\n").getBytes(UTF_8));
            }
            Durable.sync(file);
        });
    }

    @Override
    public void closeBefore(Boundary boundary) throws AnchorException, InterruptedException {
        try {
            FileChannel.open(file, StandardOpenOption.WRITE).close();
        } catch (IOException e) {
            throw new AnchorException(file + " is append-only, and a new file in its place would not be", e);
        }
        locked((in, out) -> new FileParts(file.toRealPath()).close(in, boundary));
    }

    private interface Work {
        void run(FileChannel in, FileChannel out) throws IOException, AnchorException;
    }

    private void locked(Work work) throws AnchorException, InterruptedException {
        try {
            while (!tryLocked(work)) {
                // It was closed, and another file has its name.
            }
        } catch (IOException e) {
            throw AnchorFiles.cannotWrite(file, e);
        }
    }

    private boolean tryLocked(Work work) throws IOException, AnchorException, InterruptedException {
        Object before = Files.exists(file) ? Durable.identity(file) : null;
        // An append-only file needs O_APPEND, which Java does not combine with reading. Closing either channel ends the
        // lock.
        try (FileChannel out = FileChannel.open(file, CREATE, StandardOpenOption.APPEND);
                FileChannel in = FileChannel.open(file, READ)) {
            AnchorFiles.lock(out);
            boolean isInPlace = Durable.identity(file).equals(before);
            if (isInPlace) {
                work.run(in, out);
            }
            return isInPlace;
        }
    }

    /** False after a write that a full disk cut short. */
    private static boolean endsWithNewline(FileChannel in) throws IOException {
        ByteBuffer last = ByteBuffer.allocate(1);
        return in.size() == 0 || (in.read(last, in.size() - 1) == 1 && last.get(0) == '\n');
    }

    @Override
    public Optional<List<SignedNote>> fetch(String origin, long compared) throws AnchorException {
        try {
            // A volume that is not mounted is away, and has not been emptied.
            if (Files.notExists(file.toAbsolutePath().resolveSibling(""))) {
                throw new NoSuchFileException(file.toString());
            }
            List<SignedNote> last = recent(origin);
            return Optional.of(
                    last.isEmpty() || Arrivals.reach(last, origin, compared)
                            ? last
                            : Arrivals.before(last, backTo(compared, origin), origin, compared));
        } catch (IOException e) {
            throw AnchorFiles.cannotWrite(file, e);
        }
    }

    /** A copy of the store that has pruned its log has moved this history's checkpoints to a closed part too. */
    private List<SignedNote> backTo(long compared, String origin) throws IOException {
        List<SignedNote> notes = new ArrayList<>(AnchorFiles.backTo(compared, file, origin));
        if (!Arrivals.reach(notes, origin, compared)) {
            List<Path> closed = new FileParts(file.toRealPath()).closedAfter(origin, compared);
            if (!closed.isEmpty()) {
                notes.addAll(0, AnchorFiles.backTo(compared, closed.get(0), origin));
            }
        }
        return notes;
    }

    @Override
    public List<SignedNote> recent(String origin) throws IOException {
        return AnchorFiles.recent(file, origin);
    }
}
