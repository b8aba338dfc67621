// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.resume;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.record.Impact;
import org.ferrohsm.core.governance.BookMerge;
import org.ferrohsm.core.governance.Requester;
import org.ferrohsm.core.governance.Resumption;
import org.ferrohsm.core.governance.approval.ShownText;
import org.ferrohsm.core.token.EntryMerge;
import org.ferrohsm.core.token.ObjectMerge;
import org.ferrohsm.core.token.Sides;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.TokenDescription;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.entry.EntryKind;

/** What resuming does to one token, planned and carried out in one transaction. */
final class TokenPlan {
    private static final int MOST_OBSTACLES = 30;

    private record Merge(ObjectMerge objects, EntryMerge entries, BookMerge book, Optional<TokenRow> row) {}

    final UUID token;
    final TokenDescription description;

    private final ResumeParts parts;
    private final Comparison comparison;
    private final List<AuditRecord> changes;
    private final boolean takes;
    private final boolean exists;
    private final boolean hasOtherRules;
    private final Set<String> obstacles = new LinkedHashSet<>();
    private Optional<Merge> merge = Optional.empty();
    private Optional<TokenRow> added = Optional.empty();

    /** {@code sides} is empty if the other history's rows are not known. */
    TokenPlan(
            ResumeParts parts,
            Comparison comparison,
            StoreReader tx,
            TokenRow row,
            Optional<Sides> sides,
            boolean takes) {
        this.parts = parts;
        this.comparison = comparison;
        this.token = row.id();
        this.description = parts.describe().apply(row);
        this.changes = comparison.theirs().stream()
                .filter(record -> token.equals(record.event().token()))
                .toList();
        this.takes = takes;
        this.exists = tx.token(token).isPresent();
        this.hasOtherRules = has(AuditAction.POLICY_CHANGE)
                || has(AuditAction.PEOPLE_CHANGE)
                || (exists
                        && !comparison.isComplete()
                        && sides.map(Sides::swapped)
                                .filter(BookMerge::hasOwnRules)
                                .isPresent());
        if (takes && isConcerned()) {
            sides.ifPresent(this::plan);
        }
    }

    private boolean isConcerned() {
        return !changes.isEmpty() || !comparison.isComplete();
    }

    private void plan(Sides sides) {
        TokenRow theirs = sides.theirs().token(token).orElse(null);
        Optional<TokenRow> before = sides.base().flatMap(base -> base.token(token));
        if (theirs == null) {
            if (before.isPresent() || !changes.isEmpty()) {
                obstacles.add("the other history has deleted it, which would erase its keys");
            }
        } else if (!exists) {
            boolean isNew = sides.base().isPresent() ? before.isEmpty() : has(AuditAction.TOKEN_INIT);
            added = Optional.of(theirs).filter(row -> isNew && parts.slots().hasRoomFor(sides.ours(), row));
            if (added.isEmpty()) {
                obstacles.add(isNew ? "another token has its slot or its label here" : "it has been deleted here");
            }
        } else if (has(AuditAction.TOKEN_INIT)
                || !parts.describe().apply(theirs).initialisation().equals(description.initialisation())) {
            obstacles.add(
                    comparison.showsFork() || !has(AuditAction.TOKEN_INIT)
                            ? "one of the histories has initialised it again, which erases its keys"
                            : "the other history's records include its initialisation, and do not show where the two part");
        } else {
            planRows(
                    sides,
                    Optional.of(theirs)
                            .filter(row -> before.map(parts.describe()).equals(Optional.of(description))
                                    && !parts.describe().apply(row).equals(description)));
        }
    }

    private void planRows(Sides sides, Optional<TokenRow> row) {
        boolean hasOwnPolicy = BookMerge.hasOwnPolicy(sides);
        Optional<String> whyNoObject = comparison.lacksDecidedState()
                ? Optional.of("no chain has the state on which this store has decided before")
                : Optional.of("this store has got another policy since").filter(any -> hasOwnPolicy);
        ObjectMerge objects = new ObjectMerge(sides, whyNoObject.isPresent());
        Merge all = new Merge(
                objects,
                new EntryMerge(sides, parts.bindings(), hasOwnPolicy),
                new BookMerge(sides, objects.hasOwnAdditions(), comparison.mayUndoRemovals()),
                row);
        merge = Optional.of(all);
        if (all.book.leavesRules()) {
            obstacles.add("its policy and approvers, because "
                    + (sides.base().isPresent()
                            ? "this store has got others, or new keys, since"
                            : "no chain has the state before the fork, which would show that they are the newer ones"));
        }
        String whyNoRow = comparison.mayUndoRemovals()
                ? "which this store may have changed or removed since"
                : "which both have changed";
        all.book.left().forEach(name -> obstacles.add(ShownText.quoted(name) + ", " + whyNoRow));
        all.entries.left().forEach(kind -> obstacles.add(wording(kind) + ", which both have changed"));
        Map<UUID, String> labels = new HashMap<>();
        changes.stream()
                .map(AuditRecord::event)
                .forEach(event ->
                        event.text("label").ifPresent(label -> labels.put(event.object(), ShownText.quoted(label))));
        objects.left()
                .forEach(id -> obstacles.add("the object " + labels.getOrDefault(id, id.toString()) + ", because "
                        + whyNoObject.orElse("both have made or changed an object of its name")));
    }

    private static String wording(EntryKind kind) {
        return switch (kind) {
            case PINS, OWN_PIN -> "the PINs";
            case OPENPGP -> "an OpenPGP certificate";
            case ISSUED -> "what a CA has issued or revoked";
            default -> "the record of a protected key";
        };
    }

    private boolean has(AuditAction action) {
        return changes.stream().map(AuditRecord::event).map(Impact::actionOf).anyMatch(action.name()::equals);
    }

    String title() {
        return "the token " + ShownText.quoted(description.label()) + " (slot:" + description.slot() + ")";
    }

    /** What cannot be taken of this token. */
    List<String> obstacles() {
        int more = obstacles.size() - MOST_OBSTACLES;
        return Stream.concat(
                        obstacles.stream().limit(MOST_OBSTACLES),
                        more > 0 ? Stream.of(more + " more objects or rows") : Stream.empty())
                .toList();
    }

    /** The same with what cannot be taken of any token. It decides on the votes, and approvers and auditors read it. */
    private List<String> notTaken() {
        return Stream.concat(
                        comparison.obstacles().stream().filter(any -> takes ? isConcerned() : !comparison.isComplete()),
                        obstacles().stream())
                .toList();
    }

    List<UUID> destroyed() {
        return merge.map(all -> all.objects.destroyed()).orElse(List.of());
    }

    boolean needsLogin() {
        return merge.filter(all -> all.objects.needsLogin()).isPresent();
    }

    /** Taking suspensions, ends of credentials and counts allows nothing, so it needs no votes. */
    boolean needsVotes() {
        return exists
                && isConcerned()
                && (!takes
                        || !notTaken().isEmpty()
                        || !comparison.isComplete()
                        || !comparison.isUnderOwnRoot()
                        || changes.stream()
                                .map(AuditRecord::event)
                                .anyMatch(event -> Impact.of(event) == Impact.CHANGE
                                        || event.detail().containsKey("break-glass")));
    }

    /** Whether the other history has a policy or people that this one does not get. */
    private boolean dropsRules() {
        return exists && merge.map(all -> all.book.leavesRules()).orElse(hasOtherRules);
    }

    /** Whether something is dropped of a history that has another policy or other people, who then have a say. */
    boolean needsOtherVotes() {
        return dropsRules() || (exists && hasOtherRules && !notTaken().isEmpty());
    }

    Resumption resumption(Requester requester) {
        List<String> dropped = notTaken();
        String text = (takes
                        ? "take the changes of another history of the store"
                        : "go on without another history of the store, and DROP its changes")
                + changes.stream()
                        .map(AuditRecord::node)
                        .distinct()
                        .limit(5)
                        .map(node -> ", made on " + ShownText.quoted(node))
                        .collect(Collectors.joining())
                + (changes.isEmpty() ? "" : ": " + String.join("; ", ChangeList.lines(changes)))
                + (dropped.isEmpty() ? "" : ". NOT taken: " + String.join("; ", dropped))
                + (needsLogin() ? ". Keys that it has destroyed go to the trash" : "");
        return new Resumption(parts.governance(), token, requester, text, comparison.id());
    }

    void apply(
            StoreWriter tx,
            Resumption resumption,
            Optional<StoreReader> theirs,
            Optional<TokenAccess> login,
            Map<UUID, HsmObject> opened) {
        added.ifPresent(row -> parts.slots().copy(tx, theirs.orElseThrow(), row));
        merge.ifPresent(all -> {
            tx.erasesSecret();
            all.row.ifPresent(tx::updateToken);
            all.objects.apply(
                    tx, parts.stateRoot(), login, opened, parts.clock().millis());
            all.entries.apply(tx);
            parts.states().changed(tx, token);
        });
        if (exists || added.isPresent()) {
            Set<UUID> left = new HashSet<>(merge.map(all -> all.objects.left()).orElse(List.of()));
            resumption.finish(
                    tx,
                    merge.map(Merge::book),
                    added.isPresent(),
                    Stream.concat(
                                    changes.stream()
                                            .filter(ChangeList::isShown)
                                            .map(change -> record(resumption, change, left)),
                                    notTaken().stream()
                                            .map(what -> resumption.event().detail("change", "not taken: " + what)))
                            .toList(),
                    parts.stateRoot().current(tx, token));
        }
    }

    /** A record does not say which rows it has changed, so nothing tells which changes belong to those that are left. */
    private String takenWords() {
        return merge.filter(all -> comparison.mayMissRemovals()
                                || !all.book.left().isEmpty()
                                || !all.entries.left().isEmpty())
                        .isPresent()
                ? "taken unless both have changed it: "
                : "taken: ";
    }

    /** This log repeats each change of the other history, whose own records it will never have. */
    private AuditEvent.Builder record(Resumption resumption, AuditRecord change, Set<UUID> left) {
        AuditEvent was = change.event();
        boolean isOfRules = was.is(AuditAction.POLICY_CHANGE) || was.is(AuditAction.PEOPLE_CHANGE);
        boolean isTaken = (merge.isPresent() || added.isPresent())
                && !left.contains(was.object())
                && !was.is(AuditAction.SEAL_CHANGE)
                && !(isOfRules && dropsRules());
        AuditEvent.Builder event = resumption
                .event()
                .detail(isTaken ? "taken" : "dropped", Impact.actionOf(was))
                .detail("change", (isTaken ? takenWords() : "dropped: ") + ChangeList.sentence(change))
                .detail("record", change.seq());
        Stream.of("label", "role", "user").forEach(name -> was.text(name).ifPresent(text -> event.detail(name, text)));
        return was.object() == null
                ? event
                : event.object(was.object(), Objects.requireNonNullElse(was.objectVersion(), 0L));
    }
}
