// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.apply;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.command.ServiceAccount;
import org.ferrohsm.cli.command.ServiceFolder;
import org.ferrohsm.cli.governance.Invitations;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.ChangeOperations.InvitedKey;
import org.ferrohsm.core.admin.ChangeOperations.Mode;
import org.ferrohsm.core.admin.ChangeOperations.Options;
import org.ferrohsm.core.admin.ChangeOperations.Outcome;
import org.ferrohsm.core.admin.ChangeOperations.Status;
import org.ferrohsm.core.admin.ProtectionOperations.Report;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.change.ChangeText;
import org.ferrohsm.core.governance.change.Item;

/** Takes one token's change from its invitations to the service's files, for a file and for a task. The session is the SO's. */
record ChangeRun(Invocation invocation, Hsm hsm, Session session, long slot, ApplyReport report) {
    /** {@code first} is what {@code change} has answered to {@code options}. */
    Outcome run(Outcome first, Options options, Function<Options, Outcome> change) {
        List<InvitedKey> keys = invite(first);
        BiFunction<Mode, Boolean, Outcome> call = (mode, anew) -> change.apply(
                new Options(mode, options.prune(), anew, options.account(), options.defaultAccount(), keys));
        Outcome outcome = call.apply(Mode.APPLY, options.again());
        if (outcome.status() == Status.PENDING && invocation.approvals().isWanted()) {
            report.beforeWaiting(outcome);
            outcome = await(outcome, call, options.again());
        }
        ServiceAccount.problem(invocation.config(), hsm, session)
                .filter(problem -> options.account().isEmpty())
                .ifPresent(report::refusesClients);
        report.end(
                outcome,
                false,
                new ServiceFolder(invocation.config())
                        .update(slot, () -> hsm.admin().changes().files(session.handle())),
                isDone(outcome) ? protection() : Report.NONE);
        return outcome;
    }

    /** Whether the token is as it was asked to be. */
    static boolean isDone(Outcome outcome) {
        return outcome.status() == Status.APPLIED || outcome.status() == Status.UNCHANGED;
    }

    /** The change has been made, so a failure here must not look like its failure. */
    private Report protection() {
        try {
            return hsm.protection(session, false);
        } catch (HsmException e) {
            return Report.notChecked(String.valueOf(e.getMessage()), "run `ferrohsm doctor --keys`");
        }
    }

    /** The keys that came by invitation, after inviting those who have none. */
    private List<InvitedKey> invite(Outcome first) {
        List<Invitations.Invitee> missing = first.missing().stream()
                .map(each -> new Invitations.Invitee(each.person(), each.needsKeyFile()))
                .toList();
        return new Invitations(invocation, hsm, session, Optional.empty())
                .collect(missing, invocation.approvals().isWanted()).keys().stream()
                        .map(key -> new InvitedKey(key.name(), key.person(), key.key()))
                        .toList();
    }

    /**
     * Repeats the call until the request has ended. A repeat has {@code --again} only after a new policy has ended the request, because it
     * would otherwise pass over a denial.
     */
    private Outcome await(Outcome pending, BiFunction<Mode, Boolean, Outcome> call, boolean again) {
        AtomicReference<Outcome> last = new AtomicReference<>(pending);
        Supplier<Outcome> awaited = () -> Objects.requireNonNull(last.get());
        Outcome end;
        try {
            end = invocation.approvals().repeat(() -> {
                Outcome outcome = call.apply(Mode.APPLY, again && requestIs(awaited.get(), RequestState.SUPERSEDED));
                if (outcome.status() == Status.PENDING) {
                    last.set(outcome);
                    throw Fault.FUNCTION_REJECTED.awaiting(
                            outcome.request().orElseThrow(), "the change needs approval");
                }
                return outcome;
            });
        } catch (HsmException e) {
            if (e.request() == null) {
                throw e;
            }
            return awaited.get();
        } catch (CliException ended) {
            // Another node may have made the change.
            Outcome now = call.apply(Mode.CHECK, false);
            if (now.status() == Status.DENIED
                    || (now.status() == Status.UNCHANGED
                            && leftOut(awaited.get(), call).isEmpty())) {
                return now;
            }
            throw ended;
        }
        List<String> removed = end.status() == Status.UNCHANGED ? leftOut(awaited.get(), call) : List.of();
        if (!removed.isEmpty()) {
            throw new CliException(
                    Fault.FUNCTION_REJECTED,
                    "the change was not made, because somebody has removed or revoked the " + removed.get(0)
                            + " while the command waited: delete it from the file, or use --again to bring it back");
        }
        return end;
    }

    /** The steps of an awaited change that were never made, when nothing is left to change. Only {@code --again} still asks for them. */
    private List<String> leftOut(Outcome awaited, BiFunction<Mode, Boolean, Outcome> call) {
        if (requestIs(awaited, RequestState.CONSUMED)) {
            return List.of();
        }
        return steps(call.apply(Mode.CHECK, true)).stream()
                .filter(steps(awaited)::contains)
                .toList();
    }

    private static List<String> steps(Outcome outcome) {
        return outcome.text().map(ChangeText::decode).stream()
                .flatMap(change -> change.items().stream())
                .filter(Item::isStep)
                .map(Item::title)
                .toList();
    }

    private boolean requestIs(Outcome pending, RequestState state) {
        return pending.request()
                .flatMap(hsm.requests(hsm.token(slot))::find)
                .filter(record -> record.state() == state)
                .isPresent();
    }
}
