// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.ClientOperations.EnrolledEvidence;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.seal.evidence.Enrolment;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.session.Session;

/** The evidence for which a guardian releases keys to a client. Adding some needs approval under a policy; removing it never waits. */
public record Enrolments(Registry registry, Clock clock) {
    private static final int MAX_ENROLMENTS = 32;

    /** A client's evidence, the time by which to judge it, and how far that is ahead of the clock. */
    public record Enrolled(List<EnrolledEvidence> evidence, long now, long ahead) {}

    /** A clock that was set back revives nothing. */
    public Enrolled of(UUID token, String client) {
        return registry.read(
                        token,
                        rows -> ClientRow.find(rows, client)
                                .map(row -> new Enrolled(
                                        row.evidence(),
                                        Math.max(clock.millis(), rows.state().now()),
                                        rows.state().ahead())))
                .orElseThrow(() -> Clients.unknown(client));
    }

    /** Each enrolment of a client, for approvers. */
    public static List<String> describe(Registry.Rows rows, String client) {
        return ClientRow.find(rows, client).stream()
                .flatMap(row -> row.evidence().stream())
                .map(each -> each.name() + terms(each))
                .toList();
    }

    private static String terms(EnrolledEvidence evidence) {
        return evidence.until()
                        .map(time -> " until " + Instant.ofEpochMilli(time))
                        .orElse("") + ": " + Enrolment.parse(evidence.text()).describe();
    }

    public void add(Session session, String client, EnrolledEvidence given) {
        Clients.requireOfficer(session);
        Names.requireName(given.name());
        Enrolment enrolment = Enrolment.parse(given.text());
        if (given.until().filter(time -> time <= clock.millis()).isPresent()) {
            throw Fault.ARGUMENTS_BAD.because("the evidence would have expired already: give a later time");
        }
        EnrolledEvidence added = new EnrolledEvidence(given.name(), enrolment.text(), given.until());
        String what = "accept the evidence " + given.name() + " from the client " + client + terms(added);
        change(session, client, what, true, row -> {
            if (!row.client().rights().contains(Right.RELEASE)) {
                throw Fault.ARGUMENTS_BAD.because("the client " + client
                        + " does not have the right \"release\": give it that with `ferrohsm client add --replace`");
            }
            Clients.requireNoReleaseConflict(row.client());
            if (row.evidence().stream().anyMatch(each -> each.name().equals(added.name()))) {
                throw Fault.ARGUMENTS_BAD.because(
                        client + " already has evidence named " + added.name() + ": choose another name");
            }
            if (row.evidence().size() >= MAX_ENROLMENTS) {
                throw Fault.ARGUMENTS_BAD.because(
                        "a client can have " + MAX_ENROLMENTS + " enrolments of evidence: remove one");
            }
            return Stream.concat(row.evidence().stream(), Stream.of(added)).toList();
        });
    }

    public void remove(Session session, String client, String name) {
        Clients.requireOfficer(session);
        Names.requireName(name);
        change(session, client, "remove the evidence " + name + " of the client " + client, false, row -> {
            List<EnrolledEvidence> rest = row.evidence().stream()
                    .filter(each -> !each.name().equals(name))
                    .toList();
            if (rest.size() == row.evidence().size()) {
                throw Fault.ARGUMENTS_BAD.because(
                        client + " has no evidence named " + name + ": see `ferrohsm client evidence " + client + "`");
            }
            return rest;
        });
    }

    private void change(
            Session session,
            String client,
            String what,
            boolean needsApproval,
            Function<ClientRow, List<EnrolledEvidence>> evidence) {
        registry.change(session.access().keys(), Gate.requester(session), AuditAction.CLIENT_CHANGE, rows -> {
            ClientRow row = ClientRow.find(rows, client).orElseThrow(() -> Clients.unknown(client));
            return Optional.of(Clients.replacement(row, row.client(), evidence.apply(row), what, needsApproval));
        });
    }
}
