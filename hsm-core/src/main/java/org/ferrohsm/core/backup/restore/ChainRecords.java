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

/** Reads the records in the files of one chain, and remembers them, so that a chain that grows costs only its new files. */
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

    /** The file {@link Lineage#FILE} of a chain; empty for one of release 1.1.0. */
    static Optional<byte[]> lineageFile(Place place, String chain) throws IOException {
        String name = chain + "/" + Lineage.FILE;
        try (InputStream in = place.read(name)) {
            return Optional.of(in.readNBytes(Lineage.MAX_BYTES));
        } catch (IOException e) {
            if (!ListedChain.isMissing(e)) {
                // This fails unless the rest of the place can be read.
                UnreadableFile.describe(place, name, e);
            }
            return Optional.empty();
        }
    }

    /** A chain's lineage, if it has an authentic one. */
    static Optional<Lineage> lineage(Place place, String chain, RootKeys keys) throws IOException {
        return lineageFile(place, chain)
                .flatMap(file -> Lineage.open(file, keys.first()))
                .filter(found -> found.chain().equals(chain));
    }

    boolean isUnderOwnRoot() {
        return isUnderOwnRoot;
    }

    /**
     * Reads from the chain's last authentic file backwards, until {@code isEnough} or a file that does not open.
     *
     * @param isShared whether these records, and so all before them, are of no interest
     * @param problems gets the reason for each file that is missing or does not open
     * @return the files that follow each other, by their numbers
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

    /** The end of a log: at most {@link Stretch#MOST} records, and few that are shared. */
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

    /** A seal is asked only for an entry that a lineage vouches for, because whoever writes to the place chooses the others. */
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

    /** Empty if the full backup is damaged or unreadable. Its increments may still open. */
    private static Optional<RootEntry> rootEntry(ListedChain chain) {
        try (InputStream in = chain.place().read(chain.first().name())) {
            return Optional.of(BackupFile.rootEntry(in, chain.describe(0)));
        } catch (IOException | HsmException e) {
            return Optional.empty();
        }
    }
}
