// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.ferrohsm.audit.log.AuditSource;
import org.ferrohsm.audit.log.LogPoint;
import org.ferrohsm.audit.log.TokenSummary;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.RecordedFork;
import org.ferrohsm.audit.tlog.TreeHash;
import org.ferrohsm.core.backup.ChainEnd;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.seal.SealKeySource;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.AuditRow;
import org.ferrohsm.store.api.TokenStore;

/** Restores past states of a store from a backup place into memory, so that their rows can be compared. */
public record ChainStates(Place place, SealKeySource seals, Path scratch) {
    /**
     * The store's rows at {@code point}, with what the audit log then said about each token and about other histories.
     *
     * @param first the number of the first audit record that had not been pruned
     */
    public record State(
            TokenStore rows, LogPoint point, Map<UUID, TokenSummary> logged, long first, List<RecordedFork> forks) {}

    /**
     * Returns the store's state at the end of one file of a backup chain.
     *
     * @throws HsmException DATA_INVALID if the chain cannot be restored to that state
     */
    public State at(ChainEnd end) {
        List<String> problems = new ArrayList<>();
        return latest(end.chain(), end.point().count(), end.point()::equals, problems)
                .orElseThrow(() -> Fault.DATA_INVALID.because(
                        "the chain " + end.chain() + " in " + place.name() + " cannot be read to its end"
                                + problems.stream().map(why -> ": " + why).collect(Collectors.joining())));
    }

    /**
     * Returns a state of the store in which the audit log has at most {@code records} records, and which {@code suits}
     * accepts. It tries the last such state of each backup chain, from the newest chain to the oldest.
     */
    public Optional<State> before(UUID log, long records, Predicate<LogPoint> suits) {
        return latest(log.toString(), records, suits, new ArrayList<>());
    }

    private Optional<State> latest(String folder, long records, Predicate<LogPoint> suits, List<String> problems) {
        try {
            List<ListedChain> chains = ListedChain.all(place, folder + "/");
            for (int i = chains.size() - 1; i >= 0; i--) {
                Optional<State> state = chains.get(i)
                                .header(1)
                                .filter(first -> first.firstRecord() > records)
                                .isPresent()
                        ? Optional.empty()
                        : read(chains.get(i), records, problems).filter(found -> suits.test(found.point));
                if (state.isPresent()) {
                    return state;
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw Fault.DEVICE_ERROR.because("cannot read the place " + place.name() + ": " + e.getMessage(), e);
        }
    }

    private Optional<State> read(ListedChain chain, long records, List<String> problems) throws IOException {
        try (ScratchFolder folder = new ScratchFolder(scratch)) {
            Optional<ChainCopy> copy =
                    new ChainFetcher(chain, folder.path(), (done, total) -> {}).fetch(Until.record(records - 1), seals);
            copy.map(ChainCopy::damage).ifPresent(problems::add);
            return copy.map(this::read);
        } catch (DamagedChainException | HsmException e) {
            // A local failure, such as a full disk, is no evidence that the chain is damaged.
            if (e instanceof HsmException local && local.fault() != Fault.DATA_INVALID) {
                throw local;
            }
            problems.add(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private State read(ChainCopy copy) {
        TokenStore rows = Stores.open("memory:");
        try (OpenChain chain = new OpenChain(copy, seals)) {
            AuditSource log = rows.write(chain::restore);
            Map<UUID, TokenSummary> logged = new HashMap<>();
            List<RecordedFork> forks = new ArrayList<>();
            LogPoint point = LogPoint.START;
            long first = Long.MAX_VALUE;
            for (AuditRow row = log.next(); row != null; row = log.next()) {
                first = Math.min(first, row.seq());
                point = LogPoint.of(row.seq() + 1, TreeHash.leaf(row.record()));
                Optional<AuditRecord> parsed = AuditRecord.of(row);
                parsed.flatMap(RecordedFork::of).ifPresent(forks::add);
                parsed.ifPresent(record -> Optional.ofNullable(record.event().token())
                        .ifPresent(token -> logged.put(
                                token,
                                logged.getOrDefault(token, TokenSummary.NONE).after(record))));
            }
            return new State(rows, point, logged, first, forks);
        }
    }
}
