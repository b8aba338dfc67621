// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.remote.Answer;
import org.ferrohsm.cli.remote.AuthenticatedClient;
import org.ferrohsm.cli.remote.Call;
import org.jspecify.annotations.Nullable;

/** Calls to the HTTP service that are of use only together. If one fails, or the job is stopped, their open requests are withdrawn. */
final class RemoteApprovals implements AutoCloseable {
    /** The service answers 422 for a longer call that would have to wait. */
    private static final int LONGEST_WAITING = 64 * 1024;

    private final Invocation invocation;
    private final AuthenticatedClient client;
    private final List<RemoteApproval> open = new CopyOnWriteArrayList<>();
    private final List<Asked> calls = new ArrayList<>();
    private final Thread onSignal = new Thread(this::withdrawForJob, "ferrohsm-withdraw");

    /** Whether the requests stay for the command's next run. */
    private boolean resumable;

    /** Whether the link to every open request has been printed. */
    private boolean announced;

    RemoteApprovals(Invocation invocation, AuthenticatedClient client) {
        this.invocation = invocation;
        this.client = client;
        Runtime.getRuntime().addShutdownHook(onSignal);
    }

    /**
     * Sends a call. What it returns waits for the answer or, without {@code --wait}, ends the command if approval is needed. The first
     * wait prints one link for all requests that are open by then.
     */
    Supplier<Answer> ask(Call call) {
        return follow(call, send(call).require());
    }

    /** The same, but empty if the service refuses the call for its size. */
    Optional<Supplier<Answer>> askUnlessTooLong(Call call) {
        Answer first = send(call);
        boolean isTooLong = first.status() == 413 || (first.status() == 422 && call.body().length > LONGEST_WAITING);
        return isTooLong ? Optional.empty() : Optional.of(follow(call, first.require()));
    }

    /** If an answer is lost, the repeated call must not spend the approval and then ask for another. */
    private Answer send(Call call) {
        return client.send(call.header("Idempotency-Key", UUID.randomUUID().toString()));
    }

    private Supplier<Answer> follow(Call call, Answer first) {
        Asked asked = new Asked(call, first);
        calls.add(asked);
        return asked;
    }

    /** A call with the service's last answer, and with its request while it waits. */
    private final class Asked implements Supplier<Answer> {
        private final Call call;
        private Answer answer;
        private @Nullable RemoteApproval approval;

        Asked(Call call, Answer first) {
            this.call = call;
            this.answer = first;
            watch();
        }

        private void watch() {
            approval =
                    answer.status() == RemoteApproval.WAITING ? new RemoteApproval(invocation, client, answer) : null;
            if (approval != null) {
                open.add(approval);
                announced = false;
                if (invocation.approvals().isWanted()) {
                    approval.read();
                }
            }
        }

        private void askAgain() {
            if (approval != null) {
                open.remove(approval);
                answer = send(call).require();
                watch();
            }
        }

        @Override
        public Answer get() {
            while (approval != null) {
                Optional<Answer> result = await(approval);
                if (result.isPresent()) {
                    answer = result.get();
                    approval = null;
                } else {
                    // It has ended the other requests too, and the new ones share a link again.
                    invocation.remark("A new policy has ended the request. Asking again.");
                    calls.forEach(Asked::askAgain);
                }
            }
            return answer;
        }
    }

    private Optional<Answer> await(RemoteApproval approval) {
        AtomicReference<RemoteApproval> ended = new AtomicReference<>(approval);
        try {
            if (!invocation.approvals().isWanted()) {
                throw new CliException(
                        ExitCode.APPROVAL_NEEDED,
                        RemoteApproval.described(open)
                                + " - add --wait, or repeat the command once "
                                + (open.size() == 1 ? "it is" : "all are") + " approved");
            }
            if (!announced) {
                announced = true;
                invocation.remark(RemoteApproval.announcement(open));
            }
            return approval.await(() -> requireOthersUsable(approval, ended));
        } catch (CliException e) {
            resumable = e.exit() == ExitCode.APPROVAL_NEEDED;
            throw e;
        } finally {
            open.remove(ended.get());
        }
    }

    /** Fails if another request was stopped, and puts that one into {@code ended}. Approvers would not vote on the rest. */
    private void requireOthersUsable(RemoteApproval awaited, AtomicReference<RemoteApproval> ended) {
        for (RemoteApproval other : open) {
            Optional<CliException> refusal = other.equals(awaited) ? Optional.empty() : other.refusal();
            if (refusal.isPresent()) {
                ended.set(other);
                throw refusal.get();
            }
        }
    }

    /** A signal to a job means that it was cancelled. A person who presses Ctrl-C can still come back for the result. */
    private void withdrawForJob() {
        boolean isPerson = invocation.terminal().isWatched();
        open.stream().filter(each -> !isPerson || each.isForJob()).forEach(RemoteApproval::withdraw);
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(onSignal);
        } catch (IllegalStateException e) {
            // The signal has come, and the hook is running.
            return;
        }
        if (!resumable) {
            open.forEach(RemoteApproval::withdraw);
        }
    }
}
