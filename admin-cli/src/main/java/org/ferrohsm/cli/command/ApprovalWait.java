// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.ferrohsm.cli.output.CliException;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.core.admin.RequestLink;
import org.ferrohsm.core.boot.Machine;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.ClosingReason;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.people.People;
import org.jspecify.annotations.Nullable;

/**
 * What {@code --wait} does: it repeats a call to the token once its request is approved. Repeating the whole command would not
 * do, since a certificate or an encrypted file has new random bytes each time, and so would open another request.
 */
public final class ApprovalWait {
    private static final long MILLIS_BETWEEN_LOOKS = 250;

    /** Looks after which time alone may have ended a request. */
    private static final int LOOKS_BETWEEN_READS = 8;

    private static final Duration LONGEST_RESTART = Duration.ofMinutes(2);
    private static final Set<Fault> DAEMON_GONE = Set.of(Fault.DEVICE_REMOVED, Fault.SESSION_HANDLE_INVALID);

    private final Invocation invocation;
    private @Nullable Duration limit;
    private final Supplier<Optional<Hsm>> daemon;
    private BooleanSupplier canRerun = () -> false;
    private @Nullable Instant deadline;
    private @Nullable HsmException givenUp;
    private final Set<UUID> announced = new HashSet<>();

    /** Whether calls only open their requests. */
    private boolean opening;

    /**
     * @param limit null without {@code --wait}
     * @param daemon connects to the daemon, if there is one, a second time: a session of the verb's own would get in the way of {@code token init}
     */
    ApprovalWait(Invocation invocation, @Nullable Duration limit, Supplier<Optional<Hsm>> daemon) {
        this.invocation = invocation;
        this.limit = limit;
        this.daemon = daemon;
    }

    /** Says whether the running verb takes a {@link Rerun}. */
    void allowRerun(BooleanSupplier isPossible) {
        canRerun = isPossible;
    }

    /** Makes the running verb wait even without {@code --wait}. */
    public void imply() {
        if (limit == null) {
            limit = new WaitOption().convert(WaitOption.UNLIMITED);
        }
    }

    public boolean isWanted() {
        return limit != null;
    }

    /** The time that is left for waiting. It runs from the first question, and is shared by all of a command's requests. */
    public Duration timeLeft() {
        Instant now = Machine.clock().instant();
        if (deadline == null) {
            deadline = limit == null ? now : now.plus(limit);
        }
        return now.isBefore(deadline) ? Duration.between(now, deadline) : Duration.ZERO;
    }

    /**
     * Makes a call and, with {@code --wait}, makes it again once it is approved.
     *
     * @throws HsmException with the request, if that is still open when the time is up
     * @throws CliException FUNCTION_REJECTED if the request ends without an approval
     */
    @SuppressWarnings("ReferenceEquality") // a call inside this one may already have given up
    public <T> T repeat(Supplier<T> call) {
        Optional<Request> approved = Optional.empty();
        while (true) {
            try {
                return call.get();
            } catch (HsmException e) {
                UUID id = e.request();
                if (id == null && approved.isPresent() && e.fault() == Fault.KEY_FUNCTION_NOT_PERMITTED) {
                    throw e.fault().because("the key has changed while the command waited, and " + e.getMessage(), e);
                }
                if (id == null || !isWanted() || opening || e == givenUp) {
                    throw e;
                }
                approved = await(id, approved, List.of());
            }
        }
    }

    /** The same for calls that are of use only together. It opens all requests first, so that approvers get one link to them. */
    public <T> List<T> repeatAll(List<Supplier<T>> calls) {
        if (calls.size() == 1) {
            return List.of(repeat(calls.get(0)));
        }
        SortedMap<Integer, T> results = new TreeMap<>();
        while (results.size() < calls.size()) {
            SortedMap<Integer, UUID> waiting = open(calls, results);
            announceAll(List.copyOf(waiting.values()));
            for (Map.Entry<Integer, UUID> request : waiting.entrySet()) {
                // Made again after a denial or an expiry, the call would ask again. A new policy ends all requests.
                if (await(request.getValue(), Optional.empty(), waiting.values())
                        .isEmpty()) {
                    break;
                }
                results.put(request.getKey(), repeat(calls.get(request.getKey())));
            }
        }
        return List.copyOf(results.values());
    }

    /** Makes the calls that have no result yet. Returns the requests of those that must wait, by the call's index. */
    private <T> SortedMap<Integer, UUID> open(List<Supplier<T>> calls, Map<Integer, T> results) {
        SortedMap<Integer, UUID> waiting = new TreeMap<>();
        for (int i = 0; i < calls.size(); i++) {
            opening = true;
            try {
                if (!results.containsKey(i)) {
                    results.put(i, calls.get(i).get());
                }
            } catch (HsmException e) {
                UUID id = e.request();
                if (id == null) {
                    throw e;
                }
                waiting.put(i, id);
            } finally {
                opening = false;
            }
        }
        return waiting;
    }

    /** Prints one link for several requests or, without {@code --wait}, ends the command. */
    private void announceAll(List<UUID> ids) {
        if (!ids.isEmpty() && !isWanted()) {
            throw Fault.FUNCTION_REJECTED.awaiting(
                    ids.get(0),
                    ids.stream().map(id -> "request " + id).collect(Collectors.joining(" and "))
                            + " must be approved: add --wait, or repeat the command once all are approved"
                            + (ids.size() > 1 ? "\n" + waysToVote(ids) : ""));
        }
        if (ids.size() > 1) {
            try (Hsm hsm = connect()) {
                List<String> quorums = ids.stream()
                        .map(id -> holding(hsm, id).find(id).orElseThrow().request())
                        .map(request -> RequestWording.quorum(request.quorum()))
                        .toList();
                announced.addAll(ids);
                invocation.remark(waitingFor(quorums) + "\n" + waysToVote(ids));
            }
        }
    }

    /** The words before a link, from the quorum of each of its requests. */
    public static String waitingFor(List<String> quorums) {
        return "Waiting for " + quorums.stream().distinct().collect(Collectors.joining(", and for ")) + " to approve"
                + (quorums.size() == 1 ? "" : " " + quorums.size() + " requests") + ":";
    }

    /** The link to these requests or, without a service, the command that approves them. */
    private String waysToVote(List<UUID> ids) {
        return RequestLink.waysToVote(invocation.config().value(ConfigKey.SERVE_URL), ids);
    }

    private Hsm connect() {
        return daemon.get().orElseGet(() -> Hsm.open(invocation.config()));
    }

    private static Requests holding(Hsm hsm, UUID id) {
        return hsm.tokens().stream()
                .map(hsm::requests)
                .filter(each -> each.find(id).isPresent())
                .findFirst()
                .orElseThrow(() -> refused("request " + id + " no longer exists"));
    }

    /** The request once it is approved; empty if a new policy has ended it. It fails if one of {@code together} is stopped. */
    private Optional<Request> await(UUID id, Optional<Request> before, Collection<UUID> together) {
        try (Hsm hsm = connect()) {
            Requests requests = holding(hsm, id);
            before.filter(earlier -> isUnused(requests, earlier.id())).ifPresent(earlier -> {
                throw refused("the data or the key changed while the command waited, so the approval of request "
                        + earlier.id() + " does not fit. Request " + id
                        + " is for the changed data or key, and needs its own approval");
            });
            return watch(requests, id, together);
        } catch (HsmException e) {
            if (e.request() != null) {
                throw e;
            }
            if (DAEMON_GONE.contains(e.fault()) && canRerun.getAsBoolean() && awaitDaemon()) {
                announced.clear();
                throw new Rerun();
            }
            throw giveUp(id, "cannot follow it any longer (" + e.getMessage() + ")");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw giveUp(id, "was interrupted");
        }
    }

    /** False if it is not back in time. */
    private boolean awaitDaemon() {
        invocation.remark("The daemon has stopped. Waiting for it to start again.");
        Instant end = Machine.clock().instant().plus(LONGEST_RESTART);
        while (!timeLeft().isZero() && Machine.clock().instant().isBefore(end)) {
            try {
                TimeUnit.MILLISECONDS.sleep(MILLIS_BETWEEN_LOOKS);
                Optional<Hsm> found = daemon.get();
                if (found.isPresent()) {
                    try (Hsm hsm = found.get()) {
                        // A daemon that is still sealed has none.
                        if (!hsm.tokens().isEmpty()) {
                            return true;
                        }
                    }
                }
            } catch (HsmException e) {
                // It is not ready yet.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return false;
    }

    private static boolean isUnused(Requests requests, UUID id) {
        return requests.find(id).isPresent() && requests.state(id) == RequestState.APPROVED;
    }

    private Optional<Request> watch(Requests requests, UUID id, Collection<UUID> together) throws InterruptedException {
        announce(requests.find(id).orElseThrow().request());
        Set<String> named = new HashSet<>();
        while (true) {
            long revision = requests.revision();
            // In this order, the record has every vote that led to the state.
            RequestState state = requests.state(id);
            RequestRecord record = requests.find(id).orElseThrow(() -> refused("request " + id + " no longer exists"));
            together.forEach(other -> requireNotStopped(requests, other));
            if (!state.isOver()) {
                report(record, requests.voters(record.request()), named);
            }
            if (state == RequestState.APPROVED) {
                return Optional.of(record.request());
            }
            if (state.isOver()) {
                requireNewPolicy(requests, record, state);
                return Optional.empty();
            }
            if (timeLeft().isZero()) {
                throw giveUp(id, "has stopped waiting");
            }
            for (int look = 0;
                    look < LOOKS_BETWEEN_READS
                            && requests.revision() == revision
                            && !timeLeft().isZero();
                    look++) {
                TimeUnit.MILLISECONDS.sleep(MILLIS_BETWEEN_LOOKS);
            }
        }
    }

    /** Fails if another request of the link has ended without approval. A link is approved whole, so the wait would be in vain. */
    private static void requireNotStopped(Requests requests, UUID id) {
        String state = requests.state(id).name().toLowerCase(Locale.ROOT);
        Optional<RequestRecord> record = requests.find(id);
        if (isStopped(state, record.map(RequestRecord::reason).orElse(""))) {
            throw ended(id, state, RequestWording.reason(record.orElseThrow(), requests.people()));
        }
    }

    /** Whether a request in this state, in lower case, has ended without approval, and must not be made again. */
    public static boolean isStopped(String state, String reason) {
        return Set.of("denied", "revoked", "expired").contains(state)
                || (state.equals("superseded") && !isEndedByNewPolicy(state, reason));
    }

    /** Whether a new policy has ended a request in this state, in lower case. Only then does a command ask again. */
    public static boolean isEndedByNewPolicy(String state, String reason) {
        return state.equals("superseded") && ClosingReason.isNewPolicy(reason);
    }

    private void announce(Request request) {
        if (!announced.add(request.id())) {
            return;
        }
        invocation.remark(waitingFor(List.of(RequestWording.quorum(request.quorum()))) + " "
                + PlainText.line(RequestWording.action(request)) + "\n" + waysToVote(List.of(request.id())));
    }

    private void report(RequestRecord record, People people, Set<String> named) {
        List<String> fresh = RequestWording.approvers(record, people).stream()
                .filter(named::add)
                .toList();
        if (!fresh.isEmpty()) {
            String missing = RequestWording.missing(record, people);
            invocation.remark(
                    "Approved by " + String.join(" and ", fresh) + (missing.isEmpty() ? "." : "; " + missing + "."));
        }
    }

    /** Asking again after any other end would pester people who have said no. */
    private void requireNewPolicy(Requests requests, RequestRecord record, RequestState state) {
        Request request = record.request();
        boolean newPolicy = requests.governance()
                .policy(requests.session())
                .filter(policy -> !Arrays.equals(policy.digest(), request.policyHash()))
                .isPresent();
        String end = state.name().toLowerCase(Locale.ROOT);
        if (!newPolicy || !isEndedByNewPolicy(end, Objects.toString(record.reason(), ""))) {
            throw ended(request.id(), end, RequestWording.reason(record, requests.people()));
        }
        invocation.remark("A new policy has ended the request. Asking again.");
    }

    /** The failure of a command whose request is over. {@code state} is in lower case. */
    public static CliException ended(UUID id, String state, String why) {
        return refused("request " + id + " "
                + switch (state) {
                    case "denied", "revoked" -> ("was " + state + " " + why).strip();
                    case "expired" -> "has expired";
                    case "consumed" -> "was approved, but another run of the same command has used the approval";
                    default ->
                        "was closed"
                                + (why.isEmpty() ? "" : ": " + ClosingReason.dated(why, "while the command waited"));
                });
    }

    private static CliException refused(String why) {
        return new CliException(Fault.FUNCTION_REJECTED, why);
    }

    private HsmException giveUp(UUID id, String why) {
        HsmException failure = Fault.FUNCTION_REJECTED.awaiting(
                id, "request " + id + " is still open, but the command " + why + ": run it again to go on");
        givenUp = failure;
        return failure;
    }
}
