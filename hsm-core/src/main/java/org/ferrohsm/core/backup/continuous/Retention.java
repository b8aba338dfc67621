// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.audit.record.AuditText;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.backup.continuous.PlaceRows.Earlier;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.place.PlaceException;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/**
 * Deletes a place's old chains, after it has read back the current one and restored it on trial. It goes by the store's own list and not by what it finds in the
 * place, so it never touches the files of another store or of an earlier log.
 */
final class Retention {
    /** How many chains are kept besides one for each day. A node of an older release can cause a new one every minute. */
    private static final int SPARE_CHAINS = 48;

    private static final Duration YOUNG = Duration.ofHours(1);

    /** The file beside a full backup that names the chain's parent. Chains of earlier releases have none. */
    private static final String LINEAGE = "lineage";

    private final SenderParts parts;
    private final Place place;
    private final PlaceRows rows;
    private final ChainCheck check;

    Retention(SenderParts parts, Place place, PlaceRows rows, ChainCheck check) {
        this.parts = parts;
        this.place = place;
        this.rows = rows;
        this.check = check;
    }

    /**
     * Returns false if the chain has been given up, and so was not tried.
     *
     * @param alwaysTries whether the chain is restored on trial even if nothing is to be deleted
     * @param beforeEach may end the work by throwing
     */
    boolean apply(Chain current, boolean alwaysTries, Runnable beforeEach) throws IOException {
        age();
        List<Earlier> earlier = parts.store().read(rows::earlier);
        long erased = parts.store()
                .read(tx -> Journal.load(parts.entries(), tx))
                .map(journal -> journal.erased)
                .orElse(0L);
        if (!check.isWhole(current, beforeEach)) {
            return false;
        }
        long now = parts.clock().millis();
        List<Earlier> due = new ArrayList<>();
        List<Earlier> young = new ArrayList<>();
        String keptForSeals = "";
        for (Earlier old : earlier) {
            if (old.endedMillis() == 0 || hasErasedSecret(old.chain(), current, erased)) {
                due.add(old);
            } else if (isLastWithItsSeals(old, earlier, current)) {
                if (files(old.chain()).isEmpty()) {
                    due.add(old);
                } else {
                    keptForSeals = old.chain().prefix();
                }
            } else if (old.ageMillis() >= parts.keep().toMillis()) {
                due.add(old);
            } else {
                young.add(old);
            }
        }
        young.stream()
                .sorted(Comparator.comparingLong(
                        old -> old.endedMillis() - old.chain().start().millis()))
                .limit(Math.max(0, young.size() - SPARE_CHAINS - parts.keep().toDays()))
                .forEach(due::add);
        boolean tries = alwaysTries || due.stream().anyMatch(old -> old.endedMillis() != 0);
        if (tries && !passesTrial(current, now, beforeEach)) {
            return true;
        }
        for (Earlier old : due) {
            // Increments went on in the old chain while the new full backup was written.
            if (old.chain().end().records() <= current.end().records()) {
                delete(old.chain(), beforeEach);
            }
        }
        String kept = keptForSeals;
        rows.updateWith(current, (tx, state) -> {
            state.readBackMillis = now;
            state.keptForSeals = kept;
            state.failedTrial = "";
        });
        return true;
    }

    private void age() {
        long now = parts.clock().millis();
        rows.update((tx, state) -> rows.changeEarlier(tx, all -> all.replaceAll(old -> old.agedAt(now))));
    }

    private boolean passesTrial(Chain chain, long now, Runnable beforeEach) {
        String trial = "the trial restore from " + place.name();
        try {
            parts.trials().run(place, chain.prefix(), (done, total) -> beforeEach.run());
            rows.update((tx, state) -> state.restoredMillis = now);
            parts.failures().succeeded(trial);
            return true;
        } catch (HsmException e) {
            beforeEach.run();
            String text = parts.failures().failed(trial, e);
            String why = AuditText.bounded("a trial restore of " + chain.prefix() + " failed: " + text);
            rows.updateWith(chain, (tx, state) -> {
                state.readBackMillis = now;
                state.failedTrial = why;
                // If a young chain fails, the next one would too, and so on without end.
                if (e.fault() == Fault.DATA_INVALID && now - chain.start().millis() > YOUNG.toMillis()) {
                    state.closed = ChainReason.TRIAL_FAILED.text;
                }
                rows.record(tx, e.fault(), why);
            });
            return false;
        }
    }

    private static boolean hasErasedSecret(Chain old, Chain current, long erased) {
        return erased > 0
                && current.start().change() >= erased
                && (old.start().change() < erased
                        || !old.start().journal().equals(current.start().journal()));
    }

    /** What is in the owner's safe may open no later chain. */
    private static boolean isLastWithItsSeals(Earlier old, List<Earlier> all, Chain current) {
        List<Digest> seals = old.chain().start().seals();
        return !current.start().seals().containsAll(seals)
                && all.subList(all.indexOf(old) + 1, all.size()).stream()
                        .noneMatch(later -> later.endedMillis() != 0
                                && later.chain().start().seals().containsAll(seals));
    }

    /** Its full backup and increments, the last one first. */
    private List<ChainFile> files(Chain chain) throws PlaceException {
        return place.list(chain.prefix()).stream()
                .map(item -> ChainFile.parse(item.name()))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparingLong(ChainFile::number).reversed())
                .toList();
    }

    /** Deletes from the end, so what an interruption or a lock leaves is still a chain. */
    private void delete(Chain chain, Runnable beforeEach) throws IOException {
        List<ChainFile> files = files(chain);
        // A process may have added one more file, and ended before it could note that.
        boolean isForeign =
                !files.isEmpty() && files.get(0).number() > chain.end().number() + 1;
        try {
            for (ChainFile file : isForeign ? List.<ChainFile>of() : files) {
                beforeEach.run();
                place.delete(file.name());
            }
            if (!isForeign) {
                place.delete(chain.prefix() + LINEAGE);
            }
        } catch (PlaceException e) {
            if (e.kind() == PlaceException.Kind.LOCKED) {
                return;
            }
            throw e;
        }
        rows.update((tx, state) -> {
            rows.changeEarlier(tx, all -> all.removeIf(old -> old.chain().isSame(chain)));
            if (isForeign) {
                rows.leave(tx, state, chain);
            }
        });
    }
}
