// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.core.governance.approval.Digests;
import org.ferrohsm.core.governance.ledger.GovernanceState;
import org.ferrohsm.core.governance.ledger.GovernanceTime;
import org.ferrohsm.core.governance.policy.UseLimit;
import org.ferrohsm.core.token.HashTree;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;
import org.ferrohsm.store.entry.StoreEntry;

/**
 * Counts the uses of keys under rules that limit them. A count belongs to a key's value, so all copies of the key share
 * it. It outlasts the last copy, so a key that is imported again keeps its count.
 */
final class Counters {
    private static final String PURPOSE = "ferrohsm-governance-counter-v1";

    private final List<Limited> all;
    private final int times;

    private Counters(List<Limited> all, int times) {
        this.times = times;
        this.all = all;
    }

    /** One limit on one key, with the current count and the name under which that is stored. */
    private record Limited(UseLimit limit, HsmObject key, byte[] name, Count count) {}

    /**
     * The number of uses in the period that began at {@code since}. For a total limit, the period begins with the first
     * use and never ends.
     */
    private record Count(GovernanceTime.Mark since, long uses) {
        static Count decode(byte[] bytes) {
            RecordFields fields = RecordFields.parse(bytes);
            long millis = fields.number(1);
            long uses = fields.number(2);
            return new Count(new GovernanceTime.Mark(millis, fields.number(3), fields.text(4)), uses);
        }

        byte[] encode() {
            RecordFields fields = new RecordFields();
            fields.put(1, since.millis());
            fields.put(2, uses);
            fields.put(3, since.nanos());
            fields.put(4, since.boot());
            return CborWriter.encode(fields.dictionary());
        }

        Count plus(long more) {
            return new Count(since, uses + more);
        }
    }

    /** Reads the current counts of an operation's keys under these limits. */
    static Counters of(StoreReader tx, GovernanceState state, List<UseLimit> limits, GovernedAction action) {
        return new Counters(
                limits.stream()
                        .flatMap(limit -> Stream.concat(
                                        Stream.of(of(action, limit)),
                                        action.more().stream().filter(HsmObject::holdsSecret))
                                .map(key -> {
                                    byte[] name = name(limit, state.valueOf(key));
                                    return new Limited(limit, key, name, now(tx, state, limit, key, name));
                                }))
                        .toList(),
                action.times());
    }

    /** Describes the first limit that the operation would exceed; empty if there is none. */
    Optional<String> reached() {
        return all.stream()
                .filter(each -> each.count.uses + times > each.limit.uses())
                .map(Limited::limit)
                .findFirst()
                .map(limit -> "rule \"" + limit.rule() + "\" allows " + limit.uses() + " uses"
                        + (limit.per() == null ? "" : " in " + limit.per())
                        + (times == 1 ? "" : ", and fewer are left than the " + times + " that this needs"));
    }

    /** Adds the operation's uses to the stored counts. */
    void count(StoreWriter tx, GovernanceState state) {
        SortedMap<byte[], byte[]> counts = HashTree.values();
        for (Limited each : all) {
            counts.put(each.name, each.count.plus(times).encode());
            state.remove(tx, oldCount(state, each.limit, each.key));
        }
        state.count(tx, counts);
    }

    /**
     * Merges the counts of another history of the store into this one. Each count gets the later start of its period
     * and the higher number of uses.
     */
    static void merge(StoreWriter tx, GovernanceState state, SortedMap<byte[], byte[]> other) {
        Comparator<Count> order = Comparator.<Count>comparingLong(count -> count.since.millis());
        SortedMap<byte[], byte[]> changed = HashTree.values();
        other.forEach((name, bytes) -> {
            Count theirs = Count.decode(bytes);
            Count ours = state.count(tx, name).map(Count::decode).orElse(null);
            if (ours == null || !ours.equals(theirs)) {
                changed.put(
                        name,
                        ours == null
                                ? bytes
                                : new Count(
                                                (order.compare(ours, theirs) < 0 ? theirs : ours).since,
                                                Math.max(ours.uses, theirs.uses))
                                        .encode());
            }
        });
        state.count(tx, changed);
    }

    /**
     * Adds the counts to a plan for setting the token's time back. A period that would then begin in the future begins
     * now instead, and keeps its uses. So no period ends earlier than it should.
     */
    static void correct(TimeCorrection plan) {
        UnaryOperator<byte[]> redated = bytes -> {
            Count count = Count.decode(bytes);
            return plan.isFuture(count.since.millis())
                    ? new Count(count.since.notAfter(plan.now()), count.uses).encode()
                    : bytes;
        };
        GovernanceState state = plan.rows().state();
        SortedMap<byte[], byte[]> changed = HashTree.values();
        state.counts(plan.rows().tx()).forEach((name, bytes) -> {
            byte[] after = redated.apply(bytes);
            if (!Arrays.equals(bytes, after)) {
                changed.put(name, after);
            }
        });
        plan.write(tx -> {
            state.count(tx, changed);
            return List.of();
        });
        if (changed.size() + plan.rewrite(EntryKind.OLD_COUNT, "", redated) > 0) {
            plan.tell("the periods of limits that began in the future begin now, and keep their uses");
        }
    }

    private static HsmObject of(GovernedAction action, UseLimit limit) {
        return Objects.requireNonNull(limit.ofWrapped() && action.other() != null ? action.other() : action.key());
    }

    private static Count now(StoreReader tx, GovernanceState state, UseLimit limit, HsmObject key, byte[] name) {
        return Stream.of(state.count(tx, name), state.row(tx, oldCount(state, limit, key)))
                .flatMap(Optional::stream)
                .map(Count::decode)
                .filter(count -> limit.per() == null
                        || state.moment().since(count.since) < limit.per().toMillis())
                .reduce((shared, first) -> shared.plus(first.uses))
                .orElseGet(() -> new Count(state.moment(), 0));
    }

    /** Returns the row in which format 1 of the governance book counted the uses of one object. */
    private static StoreEntry<byte[]> oldCount(GovernanceState state, UseLimit limit, HsmObject key) {
        return state.entry(
                EntryKind.OLD_COUNT,
                HexFormat.of().formatHex(name(limit, key.id().toString())));
    }

    private static byte[] name(UseLimit limit, String key) {
        String what = limit.rule() + "\n" + (limit.per() == null ? "total" : "rate") + "\n" + key;
        return Arrays.copyOf(Digests.of(PURPOSE, what.getBytes(StandardCharsets.UTF_8)), HashTree.NAME);
    }
}
