// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.disclosure;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.log.Segments;
import org.ferrohsm.audit.tlog.Frontier;
import org.ferrohsm.audit.tlog.NoteVerifier;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.audit.verify.AnchorComparison;
import org.ferrohsm.audit.verify.CheckpointFile;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.store.api.AuditRow;
import org.jspecify.annotations.Nullable;

/**
 * The roots that the log had at the sizes of the anchors' checkpoints. Each line has the subtrees that lead from one size to the next,
 * and the last leads to the file's checkpoint, so together they are one consistency proof for all.
 */
final class PastRoots {
    static final PastRoots NONE = new PastRoots(new long[0], new byte[0]);

    static final String KEYWORD = "size";

    /** Two years of a checkpoint in every minute. */
    private static final int MOST = 1 << 20;

    private final long[] sizes;
    private final byte[] roots;

    private PastRoots(long[] sizes, byte[] roots) {
        this.sizes = sizes;
        this.roots = roots;
    }

    /** Null if the file does not prove it. */
    byte @Nullable [] at(long size) {
        int index = Arrays.binarySearch(sizes, size);
        return index < 0 ? null : Arrays.copyOfRange(roots, index * TreeHash.LENGTH, (index + 1) * TreeHash.LENGTH);
    }

    /**
     * The sizes to prove, in ascending order; none if the tallies prove all. Only genuine checkpoints count, or whoever can append to
     * an anchor could ask for the hash of each record.
     */
    static long[] sizes(ProofScan scan, Period period, List<CheckpointFile> anchors) {
        AnchorComparison.Known log =
                new AnchorComparison.Known(Checkpoints.origin(scan.log()), scan.keys(), scan.first(), size -> null);
        NoteVerifier verifier = new NoteVerifier(new Engines());
        LongStream.Builder all = LongStream.builder();
        for (CheckpointFile anchor : anchors) {
            AnchorComparison notes = new AnchorComparison(anchor, verifier);
            for (var kept = notes.next(log); kept != null; kept = notes.next(log)) {
                all.add(kept.size());
            }
        }
        Set<Long> proved = period.parts().stream().map(part -> part.seq() + 1).collect(Collectors.toSet());
        long[] sizes = all.build()
                .filter(size -> size >= Math.max(1, scan.first()) && size < scan.size() && !proved.contains(size))
                .sorted()
                .distinct()
                .toArray();
        return sizes.length == 0
                ? sizes
                : LongStream.concat(
                                Arrays.stream(sizes).skip(Math.max(0, sizes.length - MOST + 1)),
                                LongStream.of(scan.size()))
                        .toArray();
    }

    static void write(ProofScan scan, LogReading log, long[] sizes, ProofWriter out) {
        if (sizes.length > 0) {
            log.read(0, source -> write(scan, source, sizes, out));
        }
    }

    private static void write(ProofScan scan, AuditSource source, long[] sizes, ProofWriter out) {
        AuditRow row = next(source, scan.first());
        Frontier tree = Segments.treeBefore(ProofScan.parse(row)).orElseGet(Frontier::new);
        for (int i = 0; i < sizes.length; i++) {
            ByteArrayOutputStream hashes = new ByteArrayOutputStream();
            // The first line begins with the empty tree, so it has the whole frontier.
            for (long width : widths(tree.size(), sizes[i])) {
                Frontier subtree = new Frontier();
                while (subtree.size() < width) {
                    long seq = tree.size() + subtree.size();
                    subtree.add(TreeHash.leaf((seq == row.seq() ? row : next(source, seq)).record()));
                }
                hashes.writeBytes(subtree.root());
                tree.addSubtree(subtree.root(), width);
            }
            out.line(KEYWORD, sizes[i] + " " + ProofWriter.base64(i == 0 ? tree.encoded() : hashes.toByteArray()));
        }
    }

    private static AuditRow next(AuditSource source, long seq) {
        return Optional.ofNullable(source.next())
                .filter(row -> row.seq() == seq)
                .orElseThrow(() -> Fault.FUNCTION_FAILED.because("the audit log has just been pruned: try again"));
    }

    static PastRoots read(ProofReader in) {
        LongStream.Builder sizes = LongStream.builder();
        ByteArrayOutputStream roots = new ByteArrayOutputStream();
        Frontier tree = new Frontier();
        do {
            String[] words = in.words(in.take(KEYWORD), 2);
            long size = words[0].matches("[1-9][0-9]{0,17}") ? Long.parseLong(words[0]) : 0;
            if (size <= tree.size() || size > in.checkpoint().size()) {
                throw in.wrong("does not have a size between the one before and the checkpoint's");
            }
            if (roots.size() == MOST * TreeHash.LENGTH) {
                throw in.wrong("is beyond the limit of " + MOST + " such lines");
            }
            List<Long> widths = widths(tree.size(), size);
            byte[] hashes = in.bytes(words[1], widths.size() * TreeHash.LENGTH);
            for (int i = 0; i < widths.size(); i++) {
                tree.addSubtree(
                        Arrays.copyOfRange(hashes, i * TreeHash.LENGTH, (i + 1) * TreeHash.LENGTH), widths.get(i));
            }
            sizes.add(size);
            roots.writeBytes(tree.root());
        } while (tree.size() < in.checkpoint().size());
        if (!Arrays.equals(tree.root(), in.checkpoint().root())) {
            throw in.wrong("ends a history that is not the log's");
        }
        return new PastRoots(sizes.build().toArray(), roots.toByteArray());
    }

    /** Of the fewest complete subtrees that have the leaves from {@code from} to before {@code to}. */
    private static List<Long> widths(long from, long to) {
        List<Long> widths = new ArrayList<>();
        for (long at = from; at < to; at += widths.get(widths.size() - 1)) {
            long fits = Long.highestOneBit(to - at);
            widths.add(at == 0 ? fits : Math.min(fits, Long.lowestOneBit(at)));
        }
        return widths;
    }
}
