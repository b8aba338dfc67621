// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.remote.Answer;
import org.ferrohsm.cli.remote.AuthenticatedClient;
import org.ferrohsm.cli.remote.Call;

/** Calls to the HTTP service that are of use only together. If one fails, or the job is stopped, their open requests are withdrawn. */
final class RemoteApprovals implements AutoCloseable {
    /** The service answers 422 for a longer call that would have to wait. */
    private static final int LONGEST_WAITING = 64 * 1024;

    private final Invocation invocation;
    private final AuthenticatedClient client;
    private final List<RemoteApproval> open = new CopyOnWriteArrayList<>();
    private final Thread onSignal = new Thread(this::withdrawForJob, "ferrohsm-withdraw");

    /** Whether the requests stay for the command's next run. */
    private boolean resumable;

    RemoteApprovals(Invocation invocation, AuthenticatedClient client) {
        this.invocation = invocation;
        this.client = client;
        Runtime.getRuntime().addShutdownHook(onSignal);
    }

    /** Sends a call. What it returns waits for the answer or, without {@code --wait}, ends the command if approval is needed. */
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
        if (first.status() != RemoteApproval.WAITING) {
            return () -> first;
        }
        RemoteApproval approval = new RemoteApproval(invocation, client, first);
        open.add(approval);
        if (invocation.approvals().isWanted()) {
            approval.announce();
        }
        return () -> await(approval).orElseGet(() -> {
            invocation.remark("A new policy has ended the request. Asking again.");
            return ask(call).get();
        });
    }

    private Optional<Answer> await(RemoteApproval approval) {
        try {
            if (!invocation.approvals().isWanted()) {
                throw new CliException(
                        ExitCode.APPROVAL_NEEDED,
                        open.stream().map(RemoteApproval::described).collect(Collectors.joining(", and "))
                                + " - add --wait, or repeat the command once "
                                + (open.size() == 1 ? "it is" : "all are") + " approved");
            }
            return approval.await();
        } catch (CliException e) {
            resumable = e.exit() == ExitCode.APPROVAL_NEEDED;
            throw e;
        } finally {
            open.remove(approval);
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
