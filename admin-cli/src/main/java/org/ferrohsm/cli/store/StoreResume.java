// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.PinOption;
import org.ferrohsm.cli.command.Verb;
import org.ferrohsm.cli.input.Confirmation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.core.admin.OtherHistory;
import org.ferrohsm.core.admin.StoreOperations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code store resume}. */
@Command(
        name = "resume",
        description = {
            "puts a store back into service after a reverted snapshot, a failover or a copy of it",
            "It shows what only the other history has, and takes that. No key is erased. Open approvals end. Under a policy, all but suspensions and ends of credentials need the approval of its administration."
        })
final class StoreResume extends Verb {
    @Option(names = "--dry-run", description = "only show both histories")
    boolean dryRun;

    @Option(names = "--partly", description = "take what can be taken, and set the rest aside")
    boolean partly;

    @Option(names = "--set-aside", description = "take nothing, because it was a test copy, or is lost")
    boolean setAside;

    @Mixin
    PinOption pin = new PinOption();

    @Mixin
    Confirmation confirmation = new Confirmation();

    StoreResume(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (partly && setAside) {
            throw new CliException(ExitCode.USAGE, "give --partly or --set-aside, not both");
        }
        try (Hsm hsm = invocation.open()) {
            StoreOperations store = hsm.admin().store();
            OtherHistory other = store.otherHistory().orElse(null);
            if (other == null) {
                invocation
                        .output()
                        .statement(
                                "The store has no other history that waits for a decision.",
                                Map.of("resumed", false, "open", false));
                return ExitCode.OK;
            }
            if (dryRun) {
                invocation.output().statement(lines(other), fields(other, false, true));
                return ExitCode.OK;
            }
            lines(other).forEach(invocation::remark);
            boolean hasMore = resume(hsm, other);
            invocation.output().statement(result(other, hasMore), fields(other, true, hasMore));
            return hasMore ? ExitCode.DAMAGED : ExitCode.OK;
        }
    }

    private boolean resume(Hsm hsm, OtherHistory other) {
        OtherHistory.Choice choice = setAside
                ? OtherHistory.Choice.SET_ASIDE
                : partly ? OtherHistory.Choice.TAKE_PART : OtherHistory.Choice.TAKE;
        choice.requirePossible(other.canBeTaken(), other.obstacles());
        if (confirmation.wouldAsk(invocation.terminal())) {
            confirmation.require(
                    invocation.terminal(),
                    (setAside ? "drop" : "take") + " the changes of the other history, and end all open approvals");
        }
        List<Long> sessions = setAside
                ? List.of()
                : other.logins().stream()
                        .map(slot -> pin.login(invocation, hsm, hsm.token(slot)).handle())
                        .toList();
        return hsm.admin().store().resume(other.id(), choice, sessions);
    }

    private static List<String> lines(OtherHistory other) {
        List<String> lines = new ArrayList<>();
        other.summary().forEach(text -> lines.add(Character.toUpperCase(text.charAt(0)) + text.substring(1) + "."));
        add(lines, "Only the other history has:", other.theirs());
        add(lines, "Only this store has:", other.ours());
        add(lines, "This cannot be taken:", other.obstacles());
        return lines;
    }

    private static void add(List<String> lines, String title, List<String> items) {
        if (!items.isEmpty()) {
            lines.add(title);
            items.forEach(item -> lines.add("  " + item));
        }
    }

    private List<String> result(OtherHistory other, boolean hasMore) {
        List<String> lines = new ArrayList<>();
        String taken = other.obstacles().isEmpty() ? "the changes" : "what could be taken";
        lines.add((setAside ? "Set the other history aside" : "Took " + taken + " of the other history")
                + ". Open approvals have ended.");
        if (!setAside && !other.logins().isEmpty()) {
            lines.add("Keys that it had destroyed are in the trash.");
        }
        if (setAside || !other.obstacles().isEmpty()) {
            lines.add("Repeat any suspension, revocation or other change that you need and that was not taken."
                    + (other.canBeTaken()
                            ? " The other history's keys stay in the backup place: see `ferrohsm backup show PLACE`."
                            : ""));
        }
        if (hasMore) {
            lines.add("The store has one more history: run `ferrohsm store resume` again.");
        }
        return lines;
    }

    private static Map<String, Object> fields(OtherHistory other, boolean isResumed, boolean isOpen) {
        return new TreeMap<>(Map.of(
                "resumed",
                isResumed,
                "open",
                isOpen,
                "summary",
                other.summary(),
                "theirs",
                other.theirs(),
                "ours",
                other.ours(),
                "obstacles",
                other.obstacles()));
    }
}
