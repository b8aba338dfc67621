// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.ferrohsm.audit.log.AuditHead;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.core.backup.BackupFile;
import org.ferrohsm.core.backup.Increment;
import org.ferrohsm.core.backup.Lineage;
import org.ferrohsm.core.backup.RowSink;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.RootEntry;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.RootKeys;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.store.api.AuditRow;
import org.jspecify.annotations.Nullable;

/**
 * Reads the audit records in the files of one backup chain. It caches them, so that only the new files are read when
 * the chain has grown.
 */
final class ChainRecords {
    private static final int PAGE = 4096;

    private final Supplier<RootKeys> keys;
    private final Supplier<SealKeySource> seals;
    private final Supplier<Path> scratch;
    private final Map<Long, Stretch> files = new HashMap<>();
    private boolean isUnderOwnRoot = true;

    ChainRecords(Supplier<RootKeys> keys, Supplier<SealKeySource> seals, Supplier<Path> scratch) {
        this.keys = keys;
        this.seals = seals;
        this.scratch = scratch;
    }

    /**
     * Reads a chain's file {@link Lineage#FILE}. Returns empty if the file is unreadable or missing, as it is in chains
     * of release 1.1.0.
     */
    static Optional<byte[]> lineageFile(Place place, String chain) throws IOException {
        String name = chain + "/" + Lineage.FILE;
        try (InputStream in = place.read(name)) {
            return Optional.of(in.readNBytes(Lineage.MAX_BYTES));
        } catch (IOException e) {
            if (!ListedChain.isMissing(e)) {
                // This throws if the whole backup place is failing, and returns if only this file is unreadable.
                UnreadableFile.describe(place, name, e);
            }
            return Optional.empty();
        }
    }

    /** Returns a chain's lineage, if the file is authentic and names this chain. */
    static Optional<Lineage> lineage(Place place, String chain, RootKeys keys) throws IOException {
        return lineageFile(place, chain)
                .flatMap(file -> Lineage.open(file, keys.first()))
                .filter(found -> found.chain().equals(chain));
    }

    boolean isUnderOwnRoot() {
        return isUnderOwnRoot;
    }

    /**
     * Reads the chain backwards from its last authentic file. It stops at a file that satisfies {@code isEnough}, at a
     * gap or a file that does not open, or once it has {@link Stretch#MOST} records.
     *
     * @param isShared says whether these records, and so all earlier ones, are in both histories and need not be kept
     * @param problems receives the reason for each file that is missing or does not open
     * @return the records of consecutive files, by file number
     */
    NavigableMap<Long, Stretch> readBack(
            ListedChain chain, Predicate<Stretch> isShared, Predicate<Stretch> isEnough, List<String> problems)
            throws IOException {
        NavigableMap<Long, Stretch> read = new TreeMap<>();
        try (RootKey root = rootOf(chain)) {
            for (long number : chain.sizes().descendingKeySet()) {
                Stretch file = file(chain, number, root, isShared, problems);
                if (!read.isEmpty()
                        && (file == null
                                || !file.end()
                                        .equals(read.firstEntry().getValue().start()))) {
                    problems.add("no file leads to " + chain.describe(read.firstKey()));
                    break;
                }
                if (file != null) {
                    read.put(number, file);
                    if (isEnough.test(file)
                            || read.lastEntry().getValue().end().count()
                                            - file.start().count()
                                    >= Stretch.MOST) {
                        break;
                    }
                }
            }
        } catch (SealedChain e) {
            problems.add("no seal opens its root key here");
        }
        return read;
    }

    private @Nullable Stretch file(
            ListedChain chain, long number, RootKey root, Predicate<Stretch> isShared, List<String> problems)
            throws IOException {
        try {
            if (!files.containsKey(number)) {
                files.put(number, number == 0 ? backup(chain, isShared) : increment(chain, number, root));
            }
        } catch (HsmException | DamagedChainException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
        return files.get(number);
    }

    private static Stretch increment(ListedChain chain, long number, RootKey root) throws IOException {
        Increment file = Increment.open(chain.increment(number), chain.describe(number), root);
        Increment.Header header = file.header();
        if (!header.log().equals(chain.first().log())
                || header.number() != number
                || !chain.name().endsWith(header.backup().toString().substring(0, 8))) {
            throw Fault.DATA_INVALID.because("the increment " + chain.describe(number) + " belongs somewhere else");
        }
        return file.records().isEmpty()
                ? Stretch.empty(LogPoint.of(AuditHead.parse(file.head())), "", header.millis())
                : Stretch.of(file.records());
    }

    private Stretch backup(ListedChain chain, Predicate<Stretch> isShared) throws IOException, DamagedChainException {
        try (ScratchFolder folder = new ScratchFolder(scratch.get());
                BackupFile backup = new ChainFetcher(chain, folder.path(), (done, total) -> {}).backup(seals.get())) {
            backup.rows(RowSink.NONE);
            Stretch records = lastOf(backup.log(), isShared, row -> {});
            if (!chain.first().log().equals(backup.log().claimedLog())) {
                throw Fault.DATA_INVALID.because("the backup " + chain.describe(0) + " belongs to another log");
            }
            return records;
        }
    }

    /**
     * Reads an audit log, and returns its last consecutive records: at most {@link Stretch#MOST}, and at most one page
     * of those that {@code isShared} accepts. {@code visitor} sees every row.
     */
    static Stretch lastOf(AuditSource log, Predicate<Stretch> isShared, Consumer<AuditRow> visitor) {
        Deque<Stretch> pages = new ArrayDeque<>(List.of(Stretch.empty(LogPoint.START, "", 0)));
        List<AuditRow> rows = new ArrayList<>();
        for (AuditRow row = log.next(); row != null; ) {
            rows.add(row);
            visitor.accept(row);
            row = log.next();
            if (row == null || rows.size() == PAGE) {
                Stretch page = Stretch.of(rows);
                rows.clear();
                if (!pages.getLast().end().equals(page.start()) || isShared.test(pages.getLast())) {
                    pages.clear();
                } else if (pages.size() == Stretch.MOST / PAGE) {
                    pages.removeFirst();
                }
                pages.add(page);
            }
        }
        return Stretch.join(pages);
    }

    private static final class SealedChain extends Exception {
        private static final long serialVersionUID = 1L;
    }

    /**
     * Returns the root key of a backup chain. A seal is asked to open an unfamiliar root key only if an authentic
     * lineage file has its hash, because anybody who can write to the backup place could have chosen any other.
     */
    private RootKey rootOf(ListedChain chain) throws IOException, SealedChain {
        RootKeys own = keys.get();
        Optional<byte[]> vouched = lineage(chain.place(), chain.name(), own).map(Lineage::root);
        Predicate<RootEntry> isVouched =
                entry -> Arrays.equals(vouched.orElse(null), HostJce.sha256().digest(entry.bytes()));
        RootEntry entry =
                isVouched.test(own.entry()) ? own.entry() : rootEntry(chain).orElse(own.entry());
        isUnderOwnRoot = entry.isOf(own.current());
        if (!isUnderOwnRoot && !entry.isOf(own.first()) && !isVouched.test(entry)) {
            throw new SealedChain();
        }
        try {
            return seals.get().open(entry, chain.describe(0));
        } catch (HsmException e) {
            throw new SealedChain();
        }
    }

    /**
     * Reads the sealed root key from the chain's full backup. Returns empty if that file is damaged or unreadable, in
     * which case the increments may still open with the store's own key.
     */
    private static Optional<RootEntry> rootEntry(ListedChain chain) {
        try (InputStream in = chain.place().read(chain.first().name())) {
            return Optional.of(BackupFile.rootEntry(in, chain.describe(0)));
        } catch (IOException | HsmException e) {
            return Optional.empty();
        }
    }
}
