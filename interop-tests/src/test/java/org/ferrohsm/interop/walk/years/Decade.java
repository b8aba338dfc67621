// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.years;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.core.admin.Maintenance;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.backup.ArchiveFile;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRestore;
import org.ferrohsm.core.maintenance.upkeep.PlacedArchives;
import org.junit.jupiter.api.function.Executable;

/** Ten years of one server. At each visit time passes, the timer runs, every client calls, and the operator reads the findings. */
public final class Decade {
    private static final int YEAR = 365;
    private static final int DAYS = 10 * YEAR;

    /** What befalls the server once, between its first year and its last. */
    private enum Event {
        CLOCK_JUMPS,
        VOLUME_FILLS,
        MACHINE_IS_REPLACED,
        APPROVER_LEAVES,
        INTERMEDIATE_ENDS_EARLY
    }

    private final Server server;
    private final Volume volume;
    private final Keys keys;
    private final Clients clients;
    private final Caretaker caretaker;
    private final Path firstBackup;
    private final int step;
    private final Map<Integer, Event> events = new TreeMap<>();
    private int refusals;

    private Decade(Server server, Random random, int step) throws IOException {
        this.server = server;
        this.step = step;
        volume = new Volume(server.volume);
        keys = new Keys(server);
        clients = new Clients(server, keys, random);
        server.govern();
        server.owner().store().maintain();
        caretaker = new Caretaker(server, keys, clients, volume);
        firstBackup = backUp();
        for (Event event : Event.values()) {
            while (!events.containsValue(event) && (event != Event.VOLUME_FILLS || volume.canBeFilled())) {
                events.putIfAbsent((YEAR + step + random.nextInt(7 * YEAR)) / step * step, event);
            }
        }
    }

    /** The days of something that is made at a visit, and ends between two. So a warning of 21 days is seen in time, even monthly. */
    static long life(int months) {
        return 30L * months + 20;
    }

    /** The arguments are the home folder, the store's folder, the seed, and the days between two visits. */
    public static void main(String[] arguments) throws IOException {
        int step = Integer.parseInt(arguments[3]);
        try (Server server = new Server(Path.of(arguments[0]), Path.of(arguments[1]), step)) {
            new Decade(server, new Random(Long.parseLong(arguments[2])), step).live();
        }
    }

    private void live() throws IOException {
        System.out.println("events by day: " + events);
        Footprint first = new Footprint();
        Footprint last = new Footprint();
        for (int day = step; day <= DAYS; day += step) {
            try {
                visit(Optional.ofNullable(events.get(day)));
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("on day " + day + ": " + e, e);
            }
            if (day <= YEAR || day > DAYS - YEAR) {
                (day <= YEAR ? first : last).measure(server);
            }
        }
        System.out.println("year one: " + first + "\nyear ten: " + last + "\nacted on: " + caretaker.handled);
        last.requireAbout(first);
        assertTrue(refusals >= 40, "too few credentials have expired");
        Stream.of("clock", "service-account", "review", "protection", "certificate", "revocation-list", "log-size")
                .forEach(kind -> assertTrue(caretaker.handled.contains(kind), "no finding was of the kind " + kind));
        assertEquals(events.containsValue(Event.VOLUME_FILLS), caretaker.handled.contains("disk-space"));
        verifyHistory();
    }

    private void visit(Optional<Event> event) throws IOException {
        server.pass(Duration.ofDays(step));
        if (event.isPresent()) {
            befall(event.get());
            // Clients may be refused until the operator has come, who has to need nothing but the findings.
            caretaker.visit();
        }
        runTimers();
        uses().forEach((who, use) -> assertDoesNotThrow(use, who));
        for (long end : clients.refusedForAge()) {
            refusals++;
            assertTrue(end <= server.clock.millis() && caretaker.knewOf(end), "no finding has announced a refusal");
        }
        caretaker.visit();
    }

    private void runTimers() throws IOException {
        keys.tendService();
        Maintenance done = server.owner().store().maintain();
        assertTrue(
                done.steps().stream().noneMatch(each -> each.outcome() == Maintenance.Outcome.FAILED), done::toString);
    }

    private Map<String, Executable> uses() {
        Map<String, Executable> uses = new TreeMap<>(keys.uses());
        uses.putAll(clients.uses());
        return uses;
    }

    private void befall(Event event) throws IOException {
        switch (event) {
            case CLOCK_JUMPS -> {
                server.clock.setError(Duration.ofDays(YEAR));
                runTimers();
                tryAll();
                keys.signList();
                server.clock.setError(Duration.ZERO);
                keys.tendService();
            }
            case VOLUME_FILLS -> {
                volume.fill();
                tryAll();
            }
            case MACHINE_IS_REPLACED -> server.replaceMachine();
            case APPROVER_LEAVES -> server.loseApprover();
            case INTERMEDIATE_ENDS_EARLY -> keys.shortenIntermediate();
        }
    }

    private void tryAll() {
        for (Executable use : uses().values()) {
            try {
                use.execute();
            } catch (Throwable refused) {
                // Only what is left afterwards counts.
            }
        }
    }

    private Path backUp() throws IOException {
        Path file = server.home.resolve("first.backup");
        StoreOperations store = server.owner().store();
        store.createBackup();
        try (OutputStream out = Files.newOutputStream(file)) {
            for (byte[] part = store.readBackup(); part.length > 0; part = store.readBackup()) {
                out.write(part);
            }
        }
        return file;
    }

    private void verifyHistory() throws IOException {
        HsmConfig config = server.config(server.home.resolve("first-day"), Map.of());
        new HsmRestore(config, "drill").asTrial().restore(firstBackup, (done, total) -> {});
        FolderPlace place = new FolderPlace(server.place);
        List<List<ArchiveFile>> logs = ArchiveFile.runs(place);
        assertEquals(2, logs.size(), "the archives of each of the two logs follow each other without a gap");
        for (List<ArchiveFile> files : logs) {
            VerifyReport report = PlacedArchives.verify(place, files, List.of());
            assertEquals(List.of(), report.findings());
            assertEquals(0, report.first());
        }
    }
}
