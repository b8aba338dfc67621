// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.ferrohsm.audit.log.Checkpoints;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.store.api.StoreException;
import org.ferrohsm.store.api.StoreReader;

/** Check 5: the product tells the truth. {@code doctor} and readiness agree with what clients, the place and the anchor show. */
final class TruthCheck {
    private final World world;

    TruthCheck(World world) {
        this.world = world;
    }

    /** The errors that {@code doctor --keys} gets from the present node. A weak policy is a choice of the set-up, and does not count. */
    List<String> errors() {
        try {
            Client root = world.node.user(Account.ROOT);
            long records =
                    world.node.runtime().store().read(StoreReader::lastAudit).orElse(0);
            root.direct().keys().review(root.session());
            List<Finding> findings = root.direct().findings().examine(Optional.of(root.session()));
            if (findings.stream().anyMatch(finding -> finding.kind().equals("anchor") && !finding.isProblem())) {
                requireAnchored(records);
            }
            return findings.stream()
                    .filter(finding -> finding.level() == Level.ERROR)
                    .filter(finding -> !finding.kind().equals("protection")
                            || finding.subject().equals("running"))
                    .map(finding -> finding.text() + ": " + finding.advice() + " `" + finding.command() + "`")
                    .toList();
        } catch (HsmException | StoreException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    /** Runs {@code doctor}, and compares it with the keys that production should have. */
    Outcome examine() {
        if (errors().isEmpty() && !world.keys.missing().isEmpty()) {
            world.fail(
                    Check.TRUTH,
                    "doctor reports no error although the store lacks an acknowledged key",
                    world.keys.missing().toString());
        }
        world.quorum.readVerdict();
        return Outcome.DONE;
    }

    /** Success means that it was done, and not that it was asked for. */
    void requireNoRequest(Outcome answer, List<Ballots.Ballot> opened) {
        opened.stream()
                .filter(ballot -> answer.isDone() && !ballot.operation().equals("review"))
                .forEach(ballot ->
                        world.fail(Check.TRUTH, "a call succeeds, but has only opened a request", ballot.headline()));
    }

    /** Checks that a task which has succeeded has had its effect. */
    Outcome requireEffect(Outcome answer, BooleanSupplier hasEffect, String task) {
        if (answer.isDone() && world.progress.isCalm() && !hasEffect.getAsBoolean()) {
            world.fail(Check.TRUTH, "`" + task + "` succeeds, but has no effect", answer.text());
        }
        return answer;
    }

    void requireError(String cause, String detail) {
        if (errors().isEmpty()) {
            world.fail(Check.TRUTH, "doctor reports no error although " + cause, detail);
        }
    }

    /** Checks a use that was refused for a fault. It is repeated after each question, since a fault can pass. */
    void refused(Supplier<Outcome> use) {
        boolean isContent = errors().isEmpty();
        boolean isReady = isReady(world.node);
        Outcome again = use.get();
        if (again.isFault() && isContent) {
            world.fail(Check.TRUTH, "doctor reports no error although a use is refused", again.text());
        }
        // One damaged token, or a key that waits for its backup or for another history, must not take a node away from
        // the others.
        boolean isLocal = world.progress.harm() == ProgressCheck.Harm.CHANGED_ROWS
                || again.text().contains("the new key cannot be used until")
                || again.text().contains("Changes and approved uses wait");
        if (again.isFault() && isReady && !isLocal) {
            world.fail(Check.TRUTH, "a node is ready although a use is refused", again.text());
        }
    }

    /**
     * No changed row may keep records from an anchor while a node works. If all nodes stop instead, the anchor cannot show their last minutes.
     */
    void requireAnchoredOrStopped(AuditRecord last) {
        long anchored = anchored(last.log());
        if (anchored > last.seq()) {
            return;
        }
        if (world.site.nodes.stream()
                .allMatch(node ->
                        node.isRunning() && !node.runtime().auditLog().hold().isNone())) {
            // Changes and approved uses wait, and the anchor keeps the other history at its end.
            return;
        }
        if (world.site.nodes.stream().anyMatch(TruthCheck::isReady)) {
            world.fail(
                    Check.QUORUM,
                    "a node works on although its anchor gets no checkpoints",
                    "it has " + anchored + " records, and lacks number " + last.seq());
        } else {
            world.hasLostEvidence = true;
        }
    }

    private static boolean isReady(Daemon node) {
        return Outcome.of(() -> node.user(Account.ROOT).direct().service().checkReady())
                .isDone();
    }

    /** The size of the largest checkpoint that the anchor has of a log. */
    private long anchored(UUID log) {
        Path file = world.anchor.disk().resolve(world.anchorFile().getFileName());
        String origin = Checkpoints.origin(log);
        return Pattern.compile(Pattern.quote(origin) + "\n(\\d+)\n")
                .matcher(Files.exists(file) ? Folders.text(file) : "")
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .max()
                .orElse(0);
    }

    private void requireAnchored(long records) {
        long anchored = anchored(world.node.runtime().auditLog().id());
        if (anchored < records) {
            world.fail(
                    Check.TRUTH,
                    "doctor is content with an anchor that gets no checkpoints",
                    "it has " + anchored + " of " + records + " records");
        }
    }
}
