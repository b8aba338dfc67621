// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.client.remote;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.ferrohsm.core.config.RemoteFile;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.wire.Call;
import org.ferrohsm.wire.Remote;
import org.jspecify.annotations.Nullable;

/** Finds a node that is ready, and brings an application there (docs/spec/remote.md, "The move"). For one thread at a time. */
final class Failover {
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int CALLS_AT_ONCE = 1024;

    private final Dialer dialer;
    private final byte[] introduction;
    private final ClientState state;

    /** Why each address failed when the last search tried it. */
    private final Map<String, IOException> failures = new LinkedHashMap<>();

    private long moves;

    Failover(Dialer dialer, byte[] introduction, ClientState state) {
        this.dialer = dialer;
        this.introduction = introduction;
        this.state = state;
    }

    /**
     * Goes round until a node is ready.
     *
     * @param deadline after which no other address is tried
     * @param limit at which the call ends, whatever it waits for
     * @throws HsmException PIN_INCORRECT if the credential is refused, GENERAL_ERROR if no node is trusted, DEVICE_ERROR if none answers
     */
    Node toAny(@Nullable Node from, Deadline deadline, Deadline limit) {
        failures.clear();
        while (true) {
            Optional<Node> next = first(addresses(from, limit), from, deadline, limit);
            if (next.isPresent()) {
                return next.get();
            }
            HsmException failure = verdict();
            if (failure.fault() != Fault.DEVICE_ERROR || deadline.hasPassed()) {
                throw failure;
            }
            pause();
        }
    }

    /** Tries each address in one round, while {@code from} stays usable. */
    Optional<Node> once(@Nullable Node from, Deadline deadline, Deadline limit) {
        failures.clear();
        return first(addresses(from, limit), from, deadline, limit);
    }

    Optional<Node> to(Dialer.Address address, Deadline limit) {
        return first(List.of(address), null, limit, limit);
    }

    /** Why the last round found no node. */
    HsmException verdict() {
        for (IOException failure : failures.values()) {
            if (isRefusal(failure, Fault.PIN_INCORRECT)) {
                return Fault.PIN_INCORRECT.because(dialer.path() + ": " + failure.getMessage(), failure);
            }
        }
        return !failures.isEmpty() && failures.values().stream().allMatch(Dialer.UntrustedException.class::isInstance)
                ? Fault.GENERAL_ERROR.because("no node can be trusted: " + causes())
                : notReady();
    }

    HsmException notReady() {
        return Fault.DEVICE_ERROR.because("no node of " + dialer.path() + " is ready: "
                + (failures.isEmpty() ? "each connection has ended before its answer" : causes()));
    }

    private static boolean isRefusal(@Nullable IOException failure, Fault fault) {
        return failure instanceof Attachment.RefusedException refusal && refusal.fault() == fault;
    }

    /** Preferred before standby, failed ones last, and otherwise at random. Session objects are only where they were. */
    private List<Dialer.Address> addresses(@Nullable Node from, Deadline limit) {
        dialer.refresh();
        RemoteFile file = dialer.file();
        List<Dialer.Address> addresses = new ArrayList<>();
        for (List<RemoteFile.Node> group : List.of(file.nodes(), file.standby())) {
            addresses.addAll(dialer.shuffled(group, limit, (node, failure) -> failures.put(node.toString(), failure)));
        }
        Set<Dialer.Address> failed =
                addresses.stream().filter(dialer.failed()::contains).collect(Collectors.toSet());
        addresses.sort(Comparator.comparing(failed::contains));
        if (from != null
                && state.hasUnkeptObjects()
                && !dialer.failed().isSilent(from.address())
                && addresses.remove(from.address())) {
            addresses.add(0, from.address());
        }
        return addresses;
    }

    private Optional<Node> first(
            List<Dialer.Address> addresses, @Nullable Node from, Deadline deadline, Deadline limit) {
        for (Dialer.Address address : addresses) {
            boolean own = from != null && address.equals(from.address()) && state.hasUnkeptObjects();
            try {
                Node node = tryOften(address, own ? from : null, deadline, limit);
                dialer.failed().remove(address);
                return Optional.of(node);
            } catch (IOException e) {
                failures.put(address.toString(), e);
                dialer.failed().add(address, e);
            }
            if (deadline.hasPassed()) {
                break;
            }
        }
        return Optional.empty();
    }

    /** An address may be a balancer's, which leads to another node each time. {@code own} is the one to resume at. */
    private Node tryOften(Dialer.Address address, @Nullable Node own, Deadline deadline, Deadline limit)
            throws IOException {
        long resumes = own == null ? 0 : own.attachment().move();
        for (int tried = 0; own != null && tried < Node.TRIES_FOR_OWN && !deadline.hasPassed(); tried++) {
            try {
                return attach(address, true, resumes, deadline, limit);
            } catch (IOException e) {
                if (FailedAddresses.isSilence(e)) {
                    throw e;
                }
                if (!own.mayBeBehind(e)) {
                    break;
                }
            }
        }
        IOException refused = null;
        for (int tried = 1; ; tried++) {
            try {
                return attach(address, false, resumes, deadline, limit);
            } catch (IOException e) {
                if (isRefusal(e, Fault.ARGUMENTS_BAD)) {
                    throw Fault.ARGUMENTS_BAD.because(address + ": " + e.getMessage(), e);
                }
                refused = isRefusal(e, Fault.PIN_INCORRECT) ? e : refused;
                if (FailedAddresses.isSilence(e) || tried == Node.TRIES || deadline.hasPassed()) {
                    throw refused != null ? refused : e;
                }
            }
        }
    }

    private Node attach(Dialer.Address address, boolean joins, long resumes, Deadline deadline, Deadline limit)
            throws IOException {
        Attachment attachment = new Attachment(dialer.file().credential(), introduction, ++moves, state.count());
        Connection connection = dialer.connect(address, limit);
        try {
            Attachment.Welcome welcome = attachment.send(connection, joins, resumes, deadline);
            restore(connection, deadline);
            return new Node(dialer, address, attachment, welcome, connection, deadline.nanos());
        } catch (HsmException e) {
            connection.close();
            throw new IOException(e.getMessage(), e);
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private void restore(Connection connection, Deadline deadline) throws IOException {
        List<Request> calls = state.calls();
        int done = 0;
        while (done < calls.size()) {
            List<Request> some = calls.subList(done, Math.min(calls.size(), done + CALLS_AT_ONCE));
            try (Request batch = Request.batch(some, 0, Request.NOTHING, 0);
                    Answer answer = connection.exchange(batch, 0, deadline::hasPassed)) {
                if (answer.report().has(Remote.NOT_RUN)) {
                    throw new IOException("the node is stopping");
                }
                int succeeded =
                        answer.isOk() ? some.size() : (int) Math.max(0, Math.min(answer.succeeded(), some.size() - 1));
                // An object that is refused is lost, but a node that refuses anything else is not ready.
                if (!answer.isOk()
                        && (answer.report().has(Remote.UNAVAILABLE)
                                || some.get(succeeded).call() != Call.C_CreateObject2)) {
                    throw answer.failure();
                }
                done += answer.isOk() ? succeeded : succeeded + 1;
            }
        }
    }

    private String causes() {
        return failures.entrySet().stream()
                .map(failure -> failure.getKey() + ": "
                        + Objects.requireNonNullElse(failure.getValue().getMessage(), "the connection was closed"))
                .collect(Collectors.joining("; "));
    }

    static void pause() {
        boolean interrupted = Thread.interrupted();
        LockSupport.parkNanos(PAUSE.toNanos());
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
