// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.backup.ChainFile;
import org.ferrohsm.core.backup.place.FolderPlace;
import org.ferrohsm.core.backup.restore.Selection;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRestore;
import org.ferrohsm.core.boot.HsmRuntime;
import org.ferrohsm.core.boot.TestTokens;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.store.Stores;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.api.TokenStore;

/** A store with continuous backups in a folder, which tests open again and again. */
final class BackedUpStore {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    final Path home;
    final Path place;
    final Map<String, String> settings = new HashMap<>();

    /** How far ahead the clock of the next process is. */
    Duration later = Duration.ZERO;

    BackedUpStore(Path folder) throws IOException {
        home = Files.createDirectory(folder.resolve("home"));
        place = folder.resolve("place");
        settings.put("backup.to", place.toString());
        settings.put("backup.wait", "0");
    }

    HsmFixture open() {
        return new HsmFixture(home, settings, Clock.offset(Clock.systemUTC(), later), System::nanoTime);
    }

    /** Opens it, and waits until the place has a token and all else. */
    HsmFixture openWithToken() {
        HsmFixture fixture = open();
        fixture.newToken("token");
        save(fixture);
        return fixture;
    }

    static Session login(HsmFixture fixture) {
        return fixture.login(fixture.hsm.slots().slotIds(true)[0]);
    }

    static long key(HsmFixture fixture, Session session, String label) {
        return fixture.aesKey(
                session, 32, Template.builder().put(Cka.CKA_TOKEN, true).put(Cka.CKA_LABEL, label));
    }

    /** Adds a key in a process of its own. */
    void addKey(String label) {
        try (HsmFixture fixture = open()) {
            key(fixture, login(fixture), label);
        }
    }

    static void save(HsmFixture fixture) {
        var backups = fixture.hsm.continuousBackups();
        assertTrue(backups.await(backups.position(), PATIENCE), backups::whyUnsaved);
    }

    /** Leaves an empty folder, once these processes have sent everything. */
    void unmount(HsmFixture... senders) throws IOException {
        Stream.of(senders).forEach(each -> each.hsm.continuousBackups().flush());
        Files.move(place, place.resolveSibling("disk"));
        Files.createDirectory(place);
    }

    /** Fails if anything was written to that folder. */
    void mount() throws IOException {
        Files.delete(place);
        Files.move(place.resolveSibling("disk"), place);
    }

    /** Writes as the administrator of the database. */
    void tamper(Consumer<StoreWriter> change) {
        try (TokenStore raw = Stores.open("sqlite:" + home.resolve("store.db"))) {
            raw.write(tx -> {
                change.accept(tx);
                return true;
            });
        }
    }

    List<ChainFile> files() {
        try {
            return new FolderPlace(place)
                    .list("").stream()
                            .flatMap(item -> ChainFile.parse(item.name()).stream())
                            .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Set<String> chains() {
        return files().stream().map(ChainFile::prefix).collect(Collectors.toCollection(TreeSet::new));
    }

    static List<AuditEvent> records(HsmFixture fixture, AuditAction action) {
        return fixture.hsm.store().read(tx -> tx.audit(0, Integer.MAX_VALUE)).stream()
                .map(row -> AuditRecord.parse(row.record()).event())
                .filter(event -> event.is(action))
                .toList();
    }

    /** The ids of all stored objects, in their order. */
    static List<UUID> objects(HsmRuntime hsm) {
        return hsm.store().read(tx -> {
            Stream.Builder<UUID> ids = Stream.builder();
            for (TokenRow token : tx.tokens()) {
                tx.forEachObject(token.id(), row -> ids.add(row.id()));
            }
            return ids.build().toList();
        });
    }

    /** The same for a store that is restored from the place. */
    List<UUID> restoredObjects() throws IOException {
        Path there = Files.createTempDirectory(home, "restored");
        HsmConfig config = TestTokens.withCheapPins(HsmConfig.load(
                Map.of("HOME", home.toString(), "FERROHSM_STORE", "sqlite:" + there.resolve("store.db"))));
        new HsmRestore(config, "test")
                .restore(new FolderPlace(place), Selection.LATEST, config.unsealer(), there, (done, total) -> {});
        try (HsmRuntime restored = HsmRuntime.open(config)) {
            return objects(restored);
        }
    }
}
