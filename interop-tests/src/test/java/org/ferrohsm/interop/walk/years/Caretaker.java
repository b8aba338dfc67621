// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.years;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.backup.continuous.ContinuousBackups;

/** An operator who remembers nothing, and does only what the findings say. */
final class Caretaker {
    private static final Duration NOTICE = Duration.ofDays(14);
    private static final int MOST_ACTS = 20;

    /** The causes of other findings, which the manual puts first. */
    private static final List<String> FIRST = List.of("disk-space", "clock");

    /** The kinds of finding that were acted on. */
    final Set<String> handled = new TreeSet<>();

    private final Server server;
    private final Keys keys;
    private final Clients clients;
    private final Volume volume;

    /** What a test's machine cannot help, such as running as one user. */
    private final Set<String> accepted;

    private final Set<Long> announced = new HashSet<>();

    private Instant lastFullVolume = Instant.EPOCH;

    Caretaker(Server server, Keys keys, Clients clients, Volume volume) {
        this.server = server;
        this.keys = keys;
        this.clients = clients;
        this.volume = volume;
        accepted = problems().map(Caretaker::identity).collect(Collectors.toSet());
        assertTrue(
                problems()
                        .allMatch(each -> Set.of("protection", "verification-key", "seal-risk", "backup-place")
                                .contains(each.kind())),
                () -> "on the first day: " + problems().toList());
    }

    private static String identity(Finding finding) {
        return finding.kind() + " " + finding.subject() + " " + finding.level();
    }

    private Stream<Finding> problems() {
        // The daemon has had its second to send the last change.
        server.runtime().continuousBackups().flush();
        return server.asUser().findings().examine(Optional.of(server.user().handle())).stream()
                .filter(Finding::isProblem);
    }

    /** Whether a finding has told of this end in time. */
    boolean knewOf(long end) {
        return announced.contains(end);
    }

    /** Acts until no finding is left. */
    void visit() {
        List<Finding> done = new ArrayList<>();
        while (true) {
            List<Finding> open = problems()
                    .filter(each -> !accepted.contains(identity(each)))
                    .sorted(Comparator.comparing(each -> !FIRST.contains(each.kind())))
                    .toList();
            if (open.isEmpty()) {
                return;
            }
            Finding next = open.get(0);
            assertTrue(done.size() < MOST_ACTS, () -> "its remedy does not end the finding " + next);
            next.due().filter(end -> next.level() == Level.WARNING).ifPresent(this::note);
            act(next, done.stream().anyMatch(earlier -> earlier.kind().equals(next.kind())));
            done.add(next);
            handled.add(next.kind());
        }
    }

    private void note(long end) {
        Duration left = Duration.between(server.clock.trueTime(), Instant.ofEpochMilli(end));
        assertTrue(
                !announced.add(end) || left.compareTo(NOTICE) >= 0, () -> "the first warning came " + left + " before");
    }

    private void act(Finding finding, boolean isRepeat) {
        List<String> words =
                List.of(finding.command().replaceAll(" --token \\S+", "").split(" ", -1));
        String verb = String.join(" ", words.subList(1, Math.min(3, words.size())));
        if (finding.kind().equals("disk-space")) {
            lastFullVolume = server.clock.trueTime();
        }
        if (finding.kind().equals("disk-space") && isRepeat) {
            enlargeVolume();
        } else if (finding.subject().equals("spare-approver")) {
            server.enrolApprover();
        } else if (finding.kind().equals("backup-place") && hasSeenFullVolumeToday()) {
            // A trial restore has met the full volume, which it reports in many ways. Maintenance repeats it.
            enlargeVolume();
            server.owner().store().maintain();
        } else {
            run(verb, words, finding);
        }
    }

    /** Makes room, and waits for the backups, which pause for up to a minute after a failure. */
    private void enlargeVolume() {
        volume.enlarge();
        ContinuousBackups backups = server.runtime().continuousBackups();
        for (int tries = 0;
                backups.places().stream().anyMatch(place -> place.problem().isPresent());
                tries++) {
            assertTrue(tries < 1800, () -> "the backups do not recover: " + backups.places());
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
    }

    private boolean hasSeenFullVolumeToday() {
        return Duration.between(lastFullVolume, server.clock.trueTime()).toDays() == 0;
    }

    private void run(String verb, List<String> words, Finding finding) {
        switch (verb) {
            case "maintain" -> server.owner().store().maintain();
            case "audit prune" -> server.withVotes(server.owner().store()::archiveLog);
            case "token reset-time" ->
                server.withVotes(() -> server.owner().tokens().resetTime(server.officer(), false));
            case "approval show" -> server.approve(UUID.fromString(words.get(3)));
            case "client token", "client remote", "client kmip", "client jwt", "client certificate" ->
                clients.renew(words.get(3));
            case "client revoke" -> clients.revoke(words.get(3), words.get(4));
            case "client reissue" -> clients.reissue();
            case "cert import" -> keys.renewCertificate();
            case "cert crl" -> keys.signList();
            default -> throw new AssertionError("no routine mends the finding " + finding);
        }
    }
}
