// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.admin.SealOperations;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.findings.Observation.Detail;
import org.ferrohsm.core.session.Application;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.TokenDescription;

/** Asks every source of findings, and tells a reader as much as they may know. */
public record FindingList(HsmRuntime runtime, Application application) {
    private static final List<Consumer<Examination>> OF_STORE = List.of(
            SealFindings::of,
            HolderFindings::of,
            TokenFindings::contents,
            SpaceFindings::of,
            SpaceFindings::writes,
            examination -> examination.askFirst(examination.runtime()::requireMigrated),
            BackupFindings::of,
            AuditFindings::size,
            AuditFindings::anchors,
            HistoryFindings::of,
            AuditFindings::running,
            MaintenanceFindings::of,
            ServiceFindings::of,
            PeerFindings::cosigners);

    private static final List<BiConsumer<Examination, TokenDescription>> OF_TOKEN = List.of(
            TokenFindings::privateEntries,
            TokenFindings::pins,
            TokenFindings::officers,
            ClockFindings::of,
            BackupFindings::ofKmipClients,
            ClientFindings::of,
            ClientFindings::sharedIdentities,
            KeyFindings::of,
            CertificateFindings::stored,
            CertificateFindings::openPgp,
            CertificateFindings::revocationLists,
            PeerFindings::webhooks,
            PolicyFindings::of,
            PolicyFindings::verdict);

    /** Errors of these kinds refuse uses. They are listed first and in this order, because they can explain all others. */
    private static final List<FindingKind> STOPS =
            List.of(FindingKind.STORE, FindingKind.DISK_SPACE, FindingKind.TOKEN);

    /** For a process on this machine. */
    public List<Finding> examine(Optional<Session> session) {
        Detail detail = application.caller().isOfficer() ? Detail.FILES : Detail.OBJECTS;
        return observe(new Reader(application, detail, Optional.empty(), session)).stream()
                .map(each -> each.read(detail))
                .distinct()
                .toList();
    }

    /** For a reader who belongs to the token in a slot. Of what is in order, it has only the measures and the next deadlines. */
    public List<Finding> monitor(long slot, boolean seesNames) {
        Reader reader =
                new Reader(application, seesNames ? Detail.NAMES : Detail.NONE, Optional.of(slot), Optional.empty());
        List<Observation> all = observe(reader);
        Stream<Finding> known = all.stream()
                .filter(each -> reader.knows(each.slot()) && (each.level() != Level.OK || each.hasMeasures()))
                .map(each -> each.read(reader.detail()));
        Stream<Finding> elsewhere = earliest(
                        all.stream().filter(each -> !reader.knows(each.slot()) && each.level() != Level.OK))
                .map(Observation::readFromElsewhere);
        Stream<Finding> next = earliest(all.stream()
                        .filter(each -> each.level() == Level.OK && each.due().isPresent()))
                .map(each -> reader.knows(each.slot()) ? each.read(reader.detail()) : each.readFromElsewhere());
        return Stream.of(known, elsewhere, next)
                .flatMap(Function.identity())
                .distinct()
                .sorted(Comparator.comparing(Finding::level).reversed())
                .toList();
    }

    /** All that a sealed daemon can say. */
    public static List<Finding> ofSealedStore(List<SealOperations.Check> seals, HsmException sealed) {
        Observation store = new Observation(
                        FindingKind.STORE, Optional.empty(), Level.ERROR, String.valueOf(sealed.getMessage()))
                .command("ferrohsm seal unseal");
        return Stream.concat(seals.stream().map(SealFindings::checked), Stream.of(store))
                .map(each -> each.read(Detail.FILES))
                .toList();
    }

    private List<Observation> observe(Reader reader) {
        Examination store = new Examination(runtime, reader);
        OF_STORE.forEach(source -> store.ask(() -> source.accept(store)));
        store.ask(() -> {
            for (TokenDescription token : store.tokens()) {
                Examination each = store.of(token.slot());
                OF_TOKEN.forEach(source -> each.ask(() -> source.accept(each, token)));
            }
        });
        store.ask(() -> AuditFindings.verificationKey(store));
        List<Observation> stops = store.observations().stream()
                .filter(each -> rank(each) < STOPS.size())
                .toList();
        return store.observations().stream()
                .filter(each -> stops.stream().noneMatch(stop -> contradicts(each, stop)))
                .sorted(Comparator.comparingInt(FindingList::rank)
                        .thenComparing(each -> each.slot().orElse(-1L)))
                .toList();
    }

    private static int rank(Observation observation) {
        return observation.level() == Level.ERROR && STOPS.contains(observation.kind())
                ? STOPS.indexOf(observation.kind())
                : STOPS.size();
    }

    /** Whether a finding says that the store is in order, or the token that has stopped. */
    private static boolean contradicts(Observation each, Observation stop) {
        return each.level() == Level.OK
                && (each.kind() == FindingKind.STORE
                        || (each.kind() == FindingKind.TOKEN && each.slot().equals(stop.slot())));
    }

    /** One for each kind and level, so that not even the number of tokens or clients shows. */
    private static Stream<Observation> earliest(Stream<Observation> observations) {
        Map<List<Object>, Observation> first = new LinkedHashMap<>();
        observations
                .sorted(Comparator.comparing(Observation::kind)
                        .thenComparing(each -> each.due().orElse(Long.MAX_VALUE)))
                .forEach(each -> first.putIfAbsent(List.of(each.kind(), each.level()), each));
        return first.values().stream();
    }
}
