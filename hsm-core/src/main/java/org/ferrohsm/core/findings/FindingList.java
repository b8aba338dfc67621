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
import java.util.stream.Stream;
import org.ferrohsm.core.admin.FindingOperations.Finding;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.findings.Observation.Detail;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.TokenDescription;

/** Asks every source of findings, and tells a reader as much as they may know. */
public record FindingList(HsmRuntime runtime) {
    private static final List<Consumer<Examination>> OF_STORE = List.of(SpaceFindings::of, MaintenanceFindings::of);

    private static final List<BiConsumer<Examination, TokenDescription>> OF_TOKEN = List.of(ClockFindings::of);

    /** For a process on this machine. */
    public List<Finding> examine(Caller caller, Optional<Session> session) {
        return list(new Reader(caller.isOfficer() ? Detail.FILES : Detail.OBJECTS, Optional.empty(), session));
    }

    /** For a reader who belongs to the token in a slot. */
    public List<Finding> monitor(long slot, boolean seesNames) {
        return list(new Reader(seesNames ? Detail.NAMES : Detail.NONE, Optional.of(slot), Optional.empty()));
    }

    private List<Finding> list(Reader reader) {
        Examination store = new Examination(runtime, reader);
        OF_STORE.forEach(source -> ask(store, () -> source.accept(store)));
        for (long slot : runtime.slots().slotIds(true)) {
            Examination each = store.of(slot);
            ask(
                    each,
                    () -> runtime.slots()
                            .description(slot)
                            .ifPresent(token ->
                                    OF_TOKEN.forEach(source -> ask(each, () -> source.accept(each, token)))));
        }
        List<Observation> all = store.observations();
        return Stream.concat(
                        all.stream().filter(each -> reader.knows(each.slot())).map(each -> each.read(reader.detail())),
                        earliest(all.stream().filter(each -> !reader.knows(each.slot()))))
                .distinct()
                .toList();
    }

    /** A source that fails must not hide what the others find. */
    private static void ask(Examination examination, Runnable source) {
        try {
            source.run();
        } catch (HsmException e) {
            examination.error(FindingKind.STORE, String.valueOf(e.getMessage())).reveals(Detail.FILES);
        }
    }

    /** One finding for each kind and level, so that not even the number of tokens or clients shows. */
    private static Stream<Finding> earliest(Stream<Observation> elsewhere) {
        Map<List<Object>, Observation> first = new LinkedHashMap<>();
        elsewhere
                .filter(each -> each.level() != Level.OK || each.due().isPresent())
                .sorted(Comparator.comparing(Observation::kind)
                        .thenComparing(each -> each.due().orElse(Long.MAX_VALUE)))
                .forEach(each -> first.putIfAbsent(List.of(each.kind(), each.level()), each));
        return first.values().stream().map(Observation::readFromElsewhere);
    }
}
