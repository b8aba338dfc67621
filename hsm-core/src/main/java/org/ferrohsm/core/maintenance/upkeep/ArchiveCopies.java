// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.maintenance.upkeep;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.backup.ArchiveFile;
import org.ferrohsm.core.backup.place.Place;
import org.ferrohsm.core.backup.place.PlaceException;
import org.ferrohsm.core.fault.Fault;

/** Sees to it that every place has every archive. Each run lists them all, and reads one of them back, a different one each day. */
final class ArchiveCopies {
    /** The owner may delete old archives on purpose, so the complaint has to end. The log keeps its record. */
    private static final Duration MISSED_FOR = Duration.ofDays(30);

    private final UpkeepParts parts;
    private final List<String> problems = new ArrayList<>();

    /** For each place that answers, the size of each file. */
    private final Map<Place, Map<String, Long>> listed = new LinkedHashMap<>();

    private ArchiveCopies(UpkeepParts parts) {
        this.parts = parts;
    }

    /** Returns what is wrong afterwards. */
    static List<String> complete(UpkeepParts parts) {
        return new ArchiveCopies(parts).complete();
    }

    private List<String> complete() {
        List<KeptArchive> all =
                parts.transactions().read(tx -> KeptArchive.load(parts.backups().entries(), tx));
        if (all.isEmpty() || !parts.backups().isOn()) {
            return List.of();
        }
        parts.backups().configured().forEach(this::list);
        boolean isEveryPlaceHere = problems.isEmpty();
        int today = Math.floorMod(Duration.ofMillis(parts.clock().millis()).toDays(), all.size());
        for (KeptArchive archive : all) {
            try {
                if (complete(archive, archive.equals(all.get(today)) || archive.lostMillis() != 0)) {
                    replace(archive, Optional.of(archive.lostSince(0)));
                } else if (isEveryPlaceHere) {
                    lost(archive);
                }
            } catch (IOException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return problems.stream().distinct().toList();
    }

    private void list(Place place) {
        try {
            listed.put(
                    place,
                    place.list(ArchiveFile.FOLDER).stream()
                            .collect(Collectors.toMap(Place.Item::name, Place.Item::size, (one, other) -> one)));
        } catch (PlaceException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether any place has it. */
    private boolean complete(KeptArchive archive, boolean readsBack) throws IOException {
        String name = archive.name();
        List<Place> having = new ArrayList<>();
        listed.forEach((place, sizes) -> {
            if (sizes.getOrDefault(name, -1L) == archive.size()) {
                having.add(place);
            }
        });
        if (readsBack || having.size() < listed.size()) {
            for (Place place : List.copyOf(having)) {
                if (!archive.isIntactIn(place)) {
                    having.remove(place);
                }
            }
        }
        for (Place place : listed.keySet()) {
            if (!having.isEmpty() && !having.contains(place)) {
                place.delete(name);
                try (InputStream in = having.get(0).read(name)) {
                    place.add(name, in);
                }
            }
        }
        return !having.isEmpty();
    }

    private void lost(KeptArchive archive) {
        long now = parts.clock().millis();
        String problem = "the archive " + archive.name() + " is missing or damaged in every place";
        if (archive.lostMillis() == 0) {
            parts.audit()
                    .append(AuditEvent.of(AuditAction.BACKUP_PLACE)
                            .failed(Fault.DATA_INVALID)
                            .detail("place", parts.backups().configured().get(0).name())
                            .detail("reason", problem)
                            .build());
            replace(archive, Optional.of(archive.lostSince(now)));
        } else if (now - archive.lostMillis() > MISSED_FOR.toMillis()) {
            replace(archive, Optional.empty());
            return;
        }
        problems.add(problem + ": put a copy back");
    }

    private void replace(KeptArchive old, Optional<KeptArchive> now) {
        if (!now.equals(Optional.of(old))) {
            parts.transactions().write(tx -> {
                KeptArchive.change(
                        parts.backups().entries(),
                        tx,
                        all -> now.ifPresentOrElse(
                                changed -> all.replaceAll(each -> each.equals(old) ? changed : each),
                                () -> all.remove(old)));
                return true;
            });
        }
    }
}
