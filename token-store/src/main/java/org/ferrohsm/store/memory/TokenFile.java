// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.store.memory;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The format of a token file: a header, and a frame for each commit (docs/spec/token-file.md). The file is only changed in place, so it
 * keeps its owner and permissions whoever writes. An instance is for one visit, during which the caller has the file's lock.
 */
record TokenFile(FileChannel file) {
    /** Whoever opens the file has all of it in memory. */
    static final long MOST_BYTES = 1 << 30;

    private static final long MAGIC = 0x466572726f546f6bL;
    private static final int HEADER = 32;
    /** A frame's length and its checksum. */
    private static final int AROUND = 8;

    /** So many bytes of commits are never worth a compaction. */
    private static final int SLACK = 256 << 10;

    /**
     * The frames that were read.
     *
     * @param firstEnd where the first of them ends
     * @param checksum that of the last, which covers all before it
     */
    record Frames(long start, long firstEnd, long end, int checksum) {
        static final Frames NONE = at(HEADER);

        static Frames at(long start) {
            return new Frames(start, start, start, 0);
        }

        Frames and(ByteBuffer frame) {
            long next = end + frame.capacity();
            return new Frames(start, end == start ? next : firstEnd, next, frame.getInt(frame.capacity() - 4));
        }

        /** Whether the later frames are larger than the first. Waiting for that gives each commit a constant share of a compaction. */
        boolean areWasteful() {
            return end - firstEnd > firstEnd - start + SLACK;
        }
    }

    /** The rows, and the frames that they come from. */
    record Content(Snapshot rows, Frames frames) {}

    /** The file has another format, or is damaged. */
    static final class FormatException extends IOException {
        private static final long serialVersionUID = 1L;

        FormatException(String what) {
            super(what);
        }
    }

    /** Makes an empty file a token file without rows. */
    void begin() throws IOException {
        writeHeader(Frames.NONE);
        file.force(false);
    }

    /** Reads the commits after those of {@code known}, or all if the file does not continue them. */
    Content read(Content known) throws IOException {
        long size = file.size();
        ByteBuffer header = size < HEADER ? ByteBuffer.allocate(HEADER) : bytesAt(0, HEADER);
        if (header.getLong() != MAGIC) {
            throw new FormatException("is no token file");
        }
        // Version 1 differs only in its number, which keeps release 1 out of the file from its next commit on.
        int version = header.getInt();
        if (version < 1 || version > FileStore.VERSION) {
            throw new FormatException("is damaged, or from a later release of FerroHSM");
        }
        long start = header.getLong();
        long confirmed = header.getLong();
        if (header.getInt() != checksum(0, header.slice(0, HEADER - 4)) || start < HEADER || size > 2 * MOST_BYTES) {
            throw new FormatException("has a damaged header, or is too large");
        }
        Frames frames = known.frames();
        boolean continues = frames.start() == start
                && frames.end() <= size
                && (frames.end() == start || bytesAt(frames.end() - 4, 4).getInt() == frames.checksum());
        frames = continues ? frames : Frames.at(start);
        Differences rows = new Differences(continues ? known.rows() : Snapshot.EMPTY);
        for (ByteBuffer frame = next(frames, size); frame != null; frame = next(frames, size)) {
            try {
                rows.apply(frame.slice(4, frame.capacity() - AROUND));
            } catch (BufferUnderflowException e) {
                throw new FormatException("has a commit at byte " + frames.end() + " that cannot be understood");
            }
            frames = frames.and(frame);
        }
        // Only a commit that was never confirmed may be incomplete.
        if (frames.end() < confirmed) {
            throw new FormatException("is damaged or cut short at byte " + frames.end());
        }
        return continues && frames.end() == known.frames().end()
                ? known
                : new Content(rows.result(known.rows().revision() + 1), frames);
    }

    /** The frame after these, or null if there is no whole one. */
    private @Nullable ByteBuffer next(Frames before, long size) throws IOException {
        long room = Math.min(size - before.end() - AROUND, MOST_BYTES);
        int length = room <= 0 ? 0 : bytesAt(before.end(), 4).getInt();
        if (length <= 0 || length > room) {
            return null;
        }
        ByteBuffer frame = bytesAt(before.end(), length + AROUND);
        return frame.getInt(length + 4) == checksum(before.checksum(), frame.slice(0, length + 4)) ? frame : null;
    }

    /** Adds a commit durably. */
    Frames append(Frames before, byte[] commit) throws IOException {
        // An interrupted writer may have left bytes behind the last frame.
        file.truncate(before.end());
        Frames after = writeFrame(before, commit);
        writeHeader(after);
        return after;
    }

    /**
     * Replaces all frames with one that has the rows, which drops whatever was overwritten or removed. That frame is first written behind
     * the others, so the header names a complete state at every moment.
     */
    Frames compact(Content content) throws IOException {
        byte[] all = Differences.encode(Snapshot.EMPTY, content.rows());
        Frames frames = content.frames();
        file.truncate(frames.end());
        for (long start : List.of(Math.max(frames.end(), (long) HEADER + all.length + AROUND), (long) HEADER)) {
            frames = writeFrame(Frames.at(start), all);
            writeHeader(frames);
            file.force(false);
        }
        file.truncate(frames.end());
        file.force(false);
        return frames;
    }

    private Frames writeFrame(Frames before, byte[] commit) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(commit.length + AROUND)
                .putInt(commit.length)
                .put(commit);
        frame.putInt(checksum(before.checksum(), frame.slice(0, commit.length + 4)));
        writeAt(before.end(), frame.flip());
        file.force(false);
        return before.and(frame);
    }

    private void writeHeader(Frames frames) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER).putLong(MAGIC).putInt(FileStore.VERSION);
        header.putLong(frames.start()).putLong(frames.end());
        writeAt(0, header.putInt(checksum(0, header.slice(0, HEADER - 4))).flip());
    }

    private static int checksum(int previous, ByteBuffer bytes) {
        CRC32C sum = new CRC32C();
        sum.update(ByteBuffer.allocate(4).putInt(0, previous));
        sum.update(bytes);
        return (int) sum.getValue();
    }

    private ByteBuffer bytesAt(long position, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, position + bytes.position()) < 0) {
                throw new FormatException("was cut short while it was read");
            }
        }
        return bytes.flip();
    }

    private void writeAt(long position, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            file.write(bytes, position + bytes.position());
        }
    }
}
