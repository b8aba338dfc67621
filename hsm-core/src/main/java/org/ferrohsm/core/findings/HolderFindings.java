// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.admin.AuditEvents.EventFilter;
import org.ferrohsm.core.admin.OverviewOperations.Membership;
import org.ferrohsm.core.admin.SealOperations.Seal;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.ServerMark;
import org.ferrohsm.core.findings.Observation.Detail;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.overview.MembershipHistory;
import org.ferrohsm.core.seal.HolderNames;
import org.ferrohsm.core.seal.ShareHolders;
import org.ferrohsm.core.text.ShellCommand;
import org.ferrohsm.core.token.TokenDescription;

/**
 * Finds those who have been removed from a token, and still hold a share of a seal. It stores which holders it has seen among a token's
 * people, because a restore or a pruning takes that from the log.
 */
final class HolderFindings {
    /** Far more than a store has in its life. */
    private static final int MOST_SEAL_CHANGES = 1000;

    /** A record is dated before it is committed, and by another node's clock. */
    private static final Duration OVERLAP = Duration.ofMinutes(5);

    private record Leaver(TokenDescription token, String holder, String person) {}

    private final Examination examination;
    private final HsmRuntime runtime;
    private final Seal seal;
    private final Map<TokenDescription, People> tokens = new LinkedHashMap<>();

    private HolderFindings(Examination examination, Seal seal) {
        this.examination = examination;
        this.seal = seal;
        runtime = examination.runtime();
    }

    static void of(Examination examination) {
        examination.runtime().seals().status().seals().stream()
                .filter(seal -> seal.shares() > 0)
                .forEach(seal -> new HolderFindings(examination, seal).examine());
    }

    private void examine() {
        Optional<ShareHolders> stored = runtime.seals().holders(seal.name());
        ShareHolders holders = stored.or(this::ofServerInit).orElse(null);
        if (holders == null) {
            return;
        }
        for (TokenDescription token : examination.tokens()) {
            examination
                    .of(token.slot())
                    .ask(() -> tokens.put(token, runtime.governance().people(token.id())));
        }
        ShareHolders seen = withPeople(holders, stored.isEmpty() || examination.isThorough() || havePeopleChanged());
        List<Leaver> leavers = leavers(seen);
        leavers.forEach(leaver -> report(leaver, seen.names(), leavers));
        if (!stored.equals(Optional.of(seen))) {
            runtime.seals().noteHolders(seal.name(), stored, seen);
        }
        runtime.seals().holdersChecked().put(seal.fingerprint(), examination.now());
    }

    /** Reads only the newest records, so that a monitor's cost does not grow with the log. */
    private boolean havePeopleChanged() {
        long checked = runtime.seals().holdersChecked().getOrDefault(seal.fingerprint(), 0L);
        EventFilter changes = EventFilter.ALL.withActions(List.of(AuditAction.PEOPLE_CHANGE.name()));
        long first = runtime.events().firstSince(Math.max(0, checked - OVERLAP.toMillis()));
        return !runtime.events().search(changes, first, 1, false).events().isEmpty();
    }

    /** Release 1.1.0 kept the names only in the state of {@code server init}, which says nothing of later shares. */
    private Optional<ShareHolders> ofServerInit() {
        List<String> names = seal.name().equals(ServerMark.SHARES) ? ServerMark.holders(runtime.config()) : List.of();
        if (names.size() != seal.shares()) {
            return Optional.empty();
        }
        boolean isReplaced = runtime
                .events()
                .newest(EventFilter.ALL.withActions(List.of(AuditAction.SEAL_CHANGE.name())), MOST_SEAL_CHANGES)
                .stream()
                .flatMap(event -> event.records().stream())
                .flatMap(record -> record.info().details().stream())
                .filter(detail ->
                        detail.name().startsWith("seal-") && detail.value().startsWith(seal.name() + " "))
                .anyMatch(detail -> !detail.value().endsWith(seal.fingerprint()));
        return Optional.of(new ShareHolders(seal.fingerprint(), 0, isReplaced ? List.of() : names, List.of()));
    }

    private ShareHolders withPeople(ShareHolders holders, boolean readsLog) {
        ShareHolders seen = holders;
        for (TokenDescription token : tokens.keySet()) {
            seen = seen.noting(token.id(), persons(token));
            if (readsLog && !holders.names().isEmpty()) {
                seen = seen.noting(token.id(), removedAfter(token, holders.since()));
            }
        }
        return seen;
    }

    private List<String> removedAfter(TokenDescription token, long millis) {
        return MembershipHistory.read(runtime.events(), token.id(), People.NOBODY).periods().stream()
                .filter(period -> period.until().filter(end -> end > millis).isPresent())
                .map(Membership::person)
                .toList();
    }

    private List<String> persons(TokenDescription token) {
        return tokens.getOrDefault(token, People.NOBODY).all().stream()
                .map(Approver::person)
                .distinct()
                .toList();
    }

    /** A holder has stayed if the token has a person of the same name, whoever else has left. */
    private List<Leaver> leavers(ShareHolders holders) {
        List<Leaver> leavers = new ArrayList<>();
        for (TokenDescription token : tokens.keySet()) {
            List<String> present = persons(token);
            for (String holder : holders.names()) {
                if (present.stream().noneMatch(person -> HolderNames.areSame(holder, person))) {
                    holders.people().stream()
                            .filter(person -> person.token().equals(token.id()))
                            .map(ShareHolders.Person::name)
                            .filter(person -> !present.contains(person) && HolderNames.areAlike(holder, person))
                            .max(Comparator.comparing(person -> HolderNames.areSame(holder, person)))
                            .ifPresent(person -> leavers.add(new Leaver(token, holder, person)));
                }
            }
        }
        return leavers;
    }

    private void report(Leaver leaver, List<String> holders, List<Leaver> all) {
        List<String> gone = all.stream().map(Leaver::holder).distinct().toList();
        boolean isCertain = HolderNames.areSame(leaver.holder, leaver.person);
        boolean areEnough = gone.size() >= seal.threshold();
        ShellCommand rotate = ShellCommand.of("ferrohsm seal rotate")
                .argument(seal.name())
                .option("--holders", String.join(",", successors(leaver.token, holders, gone)))
                .option("--out new-shares --wait");
        examination
                .of(leaver.token.slot())
                .warning(
                        FindingKind.SHARE_HOLDER,
                        leaver.person + " has been removed from the token, but "
                                + (isCertain ? "still holds" : "may be " + leaver.holder + ", who holds")
                                + " a share of the seal " + seal.name() + ". Any " + seal.threshold() + " of its "
                                + seal.shares() + " shares open the store and its backups"
                                + (areEnough ? ", and " + gone.size() + " of the holders have left" : ""))
                .about(seal.name() + " " + leaver.holder)
                .advice("replace the shares, with these or other holders: " + rotate
                        + (areEnough
                                ? ". Together with an earlier backup, the old shares reveal the root key, so afterwards run `ferrohsm seal rotate-root --wait`,"
                                        + " with --secret file:SHARE for " + seal.threshold() + " of the new shares"
                                : ""))
                .command(rotate.line())
                .reveals(Detail.NAMES);
    }

    /** The holders who stay, and in place of the others the token's people who have no share. NAME stands for one who is lacking. */
    private List<String> successors(TokenDescription token, List<String> holders, List<String> gone) {
        return Stream.of(
                        holders.stream().filter(holder -> !gone.contains(holder)),
                        persons(token).stream()
                                .filter(person ->
                                        holders.stream().noneMatch(holder -> HolderNames.areAlike(holder, person))),
                        Stream.generate(() -> "NAME").limit(gone.size()))
                .flatMap(names -> names)
                .limit(holders.size())
                .toList();
    }
}
