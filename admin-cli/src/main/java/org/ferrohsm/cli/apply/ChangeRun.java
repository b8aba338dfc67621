// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.apply;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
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
        try {
            return invocation.approvals().repeat(() -> {
                Outcome outcome = call.apply(Mode.APPLY, again && requestIs(last, RequestState.SUPERSEDED));
                last.set(outcome);
                if (outcome.status() == Status.PENDING) {
                    throw Fault.FUNCTION_REJECTED.awaiting(
                            outcome.request().orElseThrow(), "the change needs approval");
                }
                return outcome;
            });
        } catch (HsmException e) {
            if (e.request() == null) {
                throw e;
            }
            return Objects.requireNonNull(last.get());
        } catch (CliException ended) {
            // Another node may have made the change.
            Outcome now = call.apply(Mode.CHECK, false);
            if (now.status() == Status.UNCHANGED && !requestIs(last, RequestState.CONSUMED)) {
                // What was asked for may only be left out now.
                now = call.apply(Mode.CHECK, true);
            }
            if (now.status() == Status.UNCHANGED || now.status() == Status.DENIED) {
                return now;
            }
            throw ended;
        }
    }

    private boolean requestIs(AtomicReference<Outcome> last, RequestState state) {
        return Objects.requireNonNull(last.get())
                .request()
                .flatMap(hsm.requests(hsm.token(slot))::find)
                .filter(record -> record.state() == state)
                .isPresent();
    }
}
