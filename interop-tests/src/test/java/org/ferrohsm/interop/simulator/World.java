// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.store.api.AuditRow;

/** Production with all that surrounds it, and the checks that watch it. */
final class World implements AutoCloseable {
    final Setup setup;
    final Statistics statistics;
    final Time time = new Time();
    final BackupDisk place;
    final Volume anchor;
    final PreparedRsaKeys rsaKeys = new PreparedRsaKeys();

    /** All clients share it, since one thread makes all calls. */
    final ByteBuffer buffer = ByteBuffer.allocate(1 << 22);

    final Ballots ballots = new Ballots(this);
    final QuorumCheck quorum = new QuorumCheck(this);
    final ChangeCheck changes = new ChangeCheck(this);
    final LeakCheck leaks = new LeakCheck(this);
    final KeyCheck keys = new KeyCheck(this);
    final TruthCheck truth = new TruthCheck(this);
    final ProgressCheck progress = new ProgressCheck(this);
    final HonestPeople honest = new HonestPeople(this);
    final Insiders insiders = new Insiders(this);
    final Workload workload = new Workload(this);

    /** The snapshots of production's store, from the oldest. */
    final List<List<Database.Row>> snapshots = new ArrayList<>();

    /** The snapshot of the first store before it had a token. */
    List<Database.Row> beforeToken = List.of();

    /** The sites that production had before a restore. Their stores still exist. */
    final List<Site> replaced = new ArrayList<>();

    /** The names of the moves so far. */
    final List<String> played = new ArrayList<>();

    /** Every key that the token has had. */
    final Map<UUID, Key> everSeen = new LinkedHashMap<>();

    /** Whether the place or the anchor has had a fault, so that it may not show what a store has lost. */
    boolean hasLostEvidence;

    /** Whether a command has warned that no place has its change, and there is no anchor. */
    boolean hasUnsavedChange;

    /** Whether a copy or a replaced machine may have changed something. */
    boolean hasHadOtherChanges;

    /** Whether the last {@code store resume} has lacked the votes that the runbook asks for, which then advises a restore. */
    boolean cannotResume;

    Site site;

    /** The node that the present step calls. */
    Daemon node;

    /** The token as it was when it could last be read. */
    Inventory token = Inventory.EMPTY;

    private final Path folder = Folders.temporary();
    private final List<ProcessHandle> earlierProcesses =
            ProcessHandle.current().children().toList();
    private final List<Step> steps = new ArrayList<>();
    private final List<String> ignored = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private final List<Outcome.Kind> outcomes = new ArrayList<>();
    private final List<Failure> failures = new ArrayList<>();
    private boolean isChangedOutside;
    private boolean forgetsAtNextReading;
    private int paths;
    private Instant callBegan = time.trueTime();

    World(Setup setup, Statistics statistics) {
        this.setup = setup;
        this.statistics = statistics;
        place = new BackupDisk(this, folder.resolve("place"));
        anchor = new Volume(folder.resolve("anchor"));
        site = new Site(this, setup.isPostgres, setup.nodes);
        node = site.first();
    }

    /** Makes one move, and lets a second pass. */
    void take(Step step, Dice dice, Move move) {
        steps.add(step);
        story.add(steps.size() + ". " + step);
        node = site.anyNode(dice);
        long began = System.nanoTime();
        Outcome outcome = move.play(this, dice);
        say("=> " + outcome);
        if (!dice.unused().isEmpty()) {
            say("the step has not followed its choices " + dice.unused());
            ignored.addAll(dice.unused());
        }
        outcomes.add(outcome.kind());
        statistics.count(move, outcome, System.nanoTime() - began);
        pass(Duration.ofSeconds(1));
    }

    /** Calls the product, and checks what has changed. */
    Outcome act(Supplier<Outcome> call) {
        callBegan = time.trueTime();
        Outcome outcome = Outcome.from(call);
        Outcome reading = observe(outcome);
        if (!reading.isDone() && progress.isCalm()) {
            fail(Check.PROGRESS, "a call leaves the token unreadable", reading.text());
        } else if (!reading.isDone() && outcome.isDone()) {
            keys.releaseChanged();
        }
        return outcome;
    }

    /** Reads the token, and shows the checks what {@code cause} has changed. */
    Outcome observe(Outcome cause) {
        Inventory before = token;
        Outcome reading = Outcome.of(() -> token = Inventory.read(node, before));
        if (reading.isDone()) {
            boolean isByCall = !isChangedOutside;
            isChangedOutside = false;
            everSeen.putAll(token.keys());
            List<Ballots.Ballot> opened = ballots.notice(token.requests());
            if (isByCall && progress.isCalm()) {
                truth.requireNoRequest(cause, opened);
                progress.requireEnoughPeople();
            }
            boolean hasResumed = changes.hasResumed();
            changes.compare(before, token, isByCall);
            quorum.follow(before, token, isByCall && !hasResumed);
            if (hasResumed) {
                resumed(before, cause);
            }
            keys.compare(before, token, isByCall, cause);
            if (forgetsAtNextReading) {
                keys.forget();
                forgetsAtNextReading = false;
            }
        }
        return reading;
    }

    /** The checks go on demanding all that the other history had, unless the command has said that it drops something. */
    private void resumed(Inventory before, Outcome cause) {
        before.notIn(token).forEach(key -> fail(Check.KEYS, "`store resume` erases a key", key.toString()));
        if (cause.text().contains("was not taken")) {
            forget();
        }
        ballots.endAll();
    }

    /** Says that the store has changed without a call, as by a snapshot or by SQL. */
    void changedOutside() {
        isChangedOutside = true;
        observe(Outcome.DONE);
    }

    /** Has the checks forget the past, because nothing that the product can read shows it any more. */
    void forget() {
        quorum.forget();
        keys.forget();
        ballots.forget();
        insiders.forget();
        workload.noteEarlierState();
        forgetsAtNextReading = isChangedOutside;
    }

    /** Makes another site production. */
    void moveTo(Site next) {
        site.kill();
        replaced.add(site);
        site = next;
        node = next.first();
        snapshots.clear();
        progress.beginAgain();
        ballots.endAll();
        insiders.forget();
        next.start();
        forgetsAtNextReading = true;
        changedOutside();
    }

    void takeSnapshot() {
        snapshots.add(site.database.snapshot());
    }

    /** Lets time pass, after which each node does its background work. */
    void pass(Duration much) {
        time.pass(much);
        site.nodes.forEach(Daemon::step);
    }

    /** Waits until the place and the anchor should have every record. */
    void awaitSenders() {
        boolean isWatched = setup.hasAnchor && !hasLostEvidence && progress.harm() == ProgressCheck.Harm.CHANGED_ROWS;
        Optional<AuditRecord> last = isWatched ? lastRecord() : Optional.empty();
        pass(Duration.ofSeconds(61));
        pass(Duration.ofSeconds(61));
        last.ifPresent(truth::requireAnchoredOrStopped);
    }

    /** The newest record that can be read, and has the number of its row. */
    private Optional<AuditRecord> lastRecord() {
        return site.database.rows("audit").stream()
                .map(row -> new AuditRow(((Number) row.get("seq")).longValue(), row.bytes("record"), row.bytes("mac")))
                .flatMap(row -> AuditRecord.of(row).filter(record -> record.seq() == row.seq()).stream())
                .max(Comparator.comparingLong(AuditRecord::seq));
    }

    /** When the last call began. It may have waited for a place since. */
    Instant callBegan() {
        return callBegan;
    }

    Path anchorFile() {
        return anchor.folder.resolve("checkpoints");
    }

    Path newPath(String name) {
        return folder.resolve(name + "-" + ++paths);
    }

    Path newFile(String name, String text) {
        return Folders.write(newPath(name), text);
    }

    /** Adds a sentence to the story of the present step. */
    void say(String sentence) {
        story.add("     " + sentence.replace(folder + "/", "").strip().replace('\n', ' '));
    }

    /** Records a broken promise. The run goes on, and can show other symptoms. */
    void fail(Check check, String symptom, String detail) {
        Failure failure = new Failure(check + ": " + symptom, detail, List.copyOf(steps), Set.copyOf(played));
        if (!hasFailure(failure::isLike)) {
            failures.add(failure);
            say("FAILURE " + failure.symptom() + " (" + detail.strip() + ")");
        }
    }

    boolean hasFailure(Predicate<Failure> fits) {
        return failures.stream().anyMatch(fits);
    }

    Run result() {
        return new Run(List.copyOf(outcomes), List.copyOf(failures), List.copyOf(ignored), String.join("\n", story));
    }

    @Override
    public void close() {
        site.close();
        replaced.forEach(Site::close);
        place.close();
        Folders.delete(folder);
        // A node that was killed leaves the process of its policy's modules behind.
        ProcessHandle.current()
                .children()
                .filter(child -> !earlierProcesses.contains(child))
                .filter(child -> child.info().commandLine().orElse("").contains("org.ferrohsm.sandbox"))
                .forEach(ProcessHandle::destroy);
    }
}
