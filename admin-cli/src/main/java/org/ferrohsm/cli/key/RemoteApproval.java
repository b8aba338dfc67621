// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.ferrohsm.cli.command.ApprovalWait;
import org.ferrohsm.cli.command.Invocation;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.ExitCode;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.cli.remote.Answer;
import org.ferrohsm.cli.remote.AuthenticatedClient;
import org.ferrohsm.cli.remote.Call;
import org.ferrohsm.cli.remote.ServiceClient;
import org.ferrohsm.core.admin.RequestLink;
import org.ferrohsm.core.boot.Machine;

/** A call to the HTTP service that waits for approval. */
final class RemoteApproval {
    static final int WAITING = 202;
    private static final Duration POLL = Duration.ofSeconds(5);

    /** For a service that has no room to hold the call, and answers at once. */
    private static final Duration BETWEEN_POLLS = Duration.ofMillis(500);

    private final Invocation invocation;
    private final AuthenticatedClient client;
    private final UUID id;
    private final String result;
    private final String page;
    private final Set<String> named = new HashSet<>();
    private volatile JsonNode first = MissingNode.getInstance();
    private Instant ends = Machine.clock().instant().plus(ServiceClient.PATIENCE);

    RemoteApproval(Invocation invocation, AuthenticatedClient client, Answer waiting) {
        JsonNode fields = waiting.json();
        this.invocation = invocation;
        this.client = client;
        this.result = fields.path("result").asText();
        this.page = PlainText.line(fields.path("page").asText());
        if (!result.matches("/api/v1/results/[0-9a-f-]{36}")
                || !fields.path("request").asText().matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")) {
            throw waiting.unexpected("status 202, but no request");
        }
        this.id = UUID.fromString(fields.path("request").asText());
    }

    static String described(List<RemoteApproval> all) {
        return all.stream().map(each -> "request " + each.id).collect(Collectors.joining(" and "))
                + (all.size() == 1 ? " waits for its" : " wait for their") + " approvers at "
                + String.join(" and ", links(all));
    }

    /** What a job prints before it waits. Each of the requests has been {@linkplain #read read}. */
    static String announcement(List<RemoteApproval> all) {
        return ApprovalWait.waitingFor(all.stream()
                        .map(each -> PlainText.line(each.first.path("quorum").asText()))
                        .toList())
                + "\n" + String.join("\n", links(all));
    }

    /** The service names its own address only in the link to one request. */
    private static List<String> links(List<RemoteApproval> all) {
        String page = all.get(0).page;
        int end = page.lastIndexOf(RequestLink.PATH);
        return all.size() == 1 || end < 0
                ? all.stream().map(each -> each.page).toList()
                : RequestLink.to(
                        page.substring(0, end),
                        all.stream().map(each -> each.id).toList());
    }

    /** Asks the service who decides the request, and who has asked. */
    void read() {
        first = send(Call.get("/api/v1/requests/" + id)).require().json();
    }

    /** Whether a CI job has asked with its JWT. */
    boolean isForJob() {
        return first.has("job");
    }

    void withdraw() {
        try {
            client.send(Call.delete("/api/v1/requests/" + id), () -> false).require();
            invocation.remark("Withdrew request " + id + ".");
        } catch (CliException e) {
            invocation.remark("Request " + id + " was not withdrawn: " + e.getMessage());
        }
    }

    /** Why the request can no longer be used, if it has ended without approval. */
    Optional<CliException> refusal() {
        JsonNode request = send(Call.get("/api/v1/requests/" + id)).require().json();
        String state = request.path("state").asText();
        String reason = request.path("reason").asText();
        return ApprovalWait.isStopped(state, reason)
                ? Optional.of(ApprovalWait.ended(id, state, reason))
                : Optional.empty();
    }

    /** Empty if a new policy has ended the request. {@code beforePoll} can end the wait with an exception. */
    Optional<Answer> await(Runnable beforePoll) {
        ApprovalWait wait = invocation.approvals();
        JsonNode request = first;
        while (true) {
            follow(request);
            beforePoll.run();
            long seconds = Math.min(POLL.toSeconds(), wait.timeLeft().toSeconds());
            Answer answer = send(Call.get(result).header("Prefer", "wait=" + seconds));
            if (answer.status() == 200) {
                reportLastVotes();
                return Optional.of(answer);
            }
            request = send(Call.get("/api/v1/requests/" + id)).require().json();
            if (answer.status() != WAITING) {
                requireNewPolicy(request, answer);
                return Optional.empty();
            }
            if (wait.timeLeft().isZero()) {
                follow(request);
                throw giveUp("the command has stopped waiting");
            }
            ServiceClient.pause(BETWEEN_POLLS);
        }
    }

    private void requireNewPolicy(JsonNode request, Answer refusal) {
        String state = request.path("state").asText();
        String reason = request.path("reason").asText();
        if (state.equals("pending") || state.equals("approved")) {
            refusal.require();
            throw refusal.unexpected("status " + refusal.status());
        }
        if (!ApprovalWait.isEndedByNewPolicy(state, reason)) {
            throw ApprovalWait.ended(id, state, reason);
        }
    }

    /** An outage is sat out for as long as the request and {@code --wait} last. */
    private Answer send(Call call) {
        try {
            Answer answer = client.send(
                    call,
                    () -> !invocation.approvals().timeLeft().isZero()
                            && Machine.clock().instant().isBefore(ends));
            if (answer.http().isTransient()) {
                throw giveUp(answer.problem());
            }
            return answer;
        } catch (CliException e) {
            throw e.exit() == ExitCode.DAMAGED ? giveUp(String.valueOf(e.getMessage())) : e;
        }
    }

    private CliException giveUp(String why) {
        return new CliException(
                ExitCode.APPROVAL_NEEDED, "request " + id + " is still open, but " + why + ": run it again to go on");
    }

    /** The signature is there, and no failure to name its approvers may lose it. */
    private void reportLastVotes() {
        try {
            follow(client.send(Call.get("/api/v1/requests/" + id), () -> false).json());
        } catch (CliException e) {
            invocation.remark("Approved.");
        }
    }

    private void follow(JsonNode request) {
        for (JsonNode vote : request.path("votes")) {
            String approver = vote.path("approver").asText();
            if (vote.path("verdict").asText().equals("approve") && named.add(approver)) {
                invocation.remark("Approved by " + PlainText.line(approver)
                        + (vote.has("comment")
                                ? ", saying "
                                        + PlainText.quoted(vote.path("comment").asText())
                                : "") + ".");
            }
        }
        try {
            // An approval at the last moment is still usable afterwards.
            ends = Instant.parse(request.path("until").asText()).plus(ServiceClient.PATIENCE);
        } catch (DateTimeParseException e) {
            ends = Machine.clock().instant().plus(ServiceClient.PATIENCE);
        }
    }
}
