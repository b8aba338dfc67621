// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.backup.continuous;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.fixture.BackedUpStore;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.KeySaving;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.store.api.Scopes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WaitingKeysTest {
    @Test
    void a_key_is_in_the_place_when_its_call_returns_and_a_failed_call_leaves_none(@TempDir Path folder)
            throws IOException {
        BackedUpStore store = new BackedUpStore(folder);
        store.settings.put("backup.wait", "2");
        try (HsmFixture fixture = store.openWithToken()) {
            Session session = BackedUpStore.login(fixture);
            long saved = BackedUpStore.key(fixture, session, "saved");
            List<UUID> objects = BackedUpStore.objects(fixture.hsm);
            assertEquals(objects, store.restoredObjects());

            Files.move(store.place, folder.resolve("away"));
            HsmException failure =
                    assertThrows(HsmException.class, () -> BackedUpStore.key(fixture, session, "withdrawn"));
            assertEquals(Optional.of(Reason.NOT_SAVED), failure.reason());
            assertEquals(objects, BackedUpStore.objects(fixture.hsm));
            assertEquals(0, fixture.hsm.backups().saving().count().keys());
            fixture.hsm
                    .objects()
                    .copy(
                            session,
                            saved,
                            Template.builder().put(Cka.CKA_TOKEN, false).build());

            Files.move(folder.resolve("away"), store.place);
            BackedUpStore.save(fixture);
            assertEquals(objects, store.restoredObjects());
        }
    }

    @Test
    void a_process_without_the_setting_makes_a_key_only_if_another_sends_it(@TempDir Path folder) throws IOException {
        BackedUpStore store = new BackedUpStore(folder);
        try (HsmFixture sender = store.openWithToken();
                HsmFixture other = new HsmFixture(store.home, Map.of("backup.wait", "120"))) {
            BackedUpStore.key(other, BackedUpStore.login(other), "sent");
            assertEquals(0, other.hsm.backups().saving().count().keys());
            assertEquals(BackedUpStore.objects(sender.hsm), store.restoredObjects());
        }
        try (HsmFixture alone = new HsmFixture(store.home, Map.of("backup.wait", "1"))) {
            Session session = BackedUpStore.login(alone);
            String message =
                    String.valueOf(assertThrows(HsmException.class, () -> BackedUpStore.key(alone, session, "unsent"))
                            .getMessage());
            assertTrue(message.contains(store.place + ", but this configuration lacks backup.to"), message);
            assertEquals(1, BackedUpStore.objects(alone.hsm).size());

            try (HsmFixture daemon = new HsmFixture(store.home)) {
                daemon.hsm.servedBy(daemon.hsm.config()::daemon);
            }
            BackedUpStore.key(alone, session, "after the removal");
        }
    }

    @Test
    void a_key_whose_note_is_removed_from_the_database_still_waits(@TempDir Path folder) throws IOException {
        BackedUpStore store = new BackedUpStore(folder);
        store.settings.put("backup.wait", "1");
        try (HsmFixture fixture = store.openWithToken()) {
            KeySaving saving = fixture.hsm.backups().saving();
            UUID key = new UUID(1, 1);
            store.unmount(fixture);
            fixture.hsm.store().write(tx -> {
                saving.note(tx, tx.tokens().get(0).id(), key);
                return fixture.hsm
                        .auditLog()
                        .append(tx, AuditEvent.of(AuditAction.LOGIN).build());
            });
            store.tamper(tx -> tx.removeEntry(Scopes.STORE, "audit.unsaved." + key));

            assertEquals(
                    Optional.of(Reason.NOT_SAVED),
                    assertThrows(HsmException.class, () -> saving.requireUsable(key))
                            .reason());
            store.mount();
            BackedUpStore.save(fixture);
            saving.requireUsable(key);
        }
    }

    @Test
    void a_key_that_has_cost_an_approval_stays_if_the_place_fails_after_the_commit(@TempDir Path folder)
            throws IOException {
        BackedUpStore store = new BackedUpStore(folder);
        store.settings.put("backup.wait", "3");
        try (GovernedToken token = new GovernedToken(store.open())) {
            HsmFixture fixture = token.fixture;
            Session officer = token.officer();
            token.apply(
                    officer,
                    GovernedToken.excepting(GovernedToken.NEXT, "attributes")
                            .replace("\"decrypt\"]", "\"decrypt\", \"derive\"]"),
                    token.olga);
            fixture.hsm.sessions().close(officer);
            BackedUpStore.save(fixture);
            Session session = token.user();
            long base = fixture.aesKey(
                    session,
                    32,
                    Template.builder()
                            .put(Cka.CKA_TOKEN, true)
                            .put(Cka.CKA_DERIVE, true)
                            .put(PolicyTags.ATTRIBUTE, "release"));
            Template stored = Template.builder()
                    .put(Cka.CKA_SENSITIVE, true)
                    .put(Cka.CKA_EXTRACTABLE, false)
                    .put(Cka.CKA_TOKEN, true)
                    .build();
            Runnable derive = () ->
                    fixture.hsm.keys().derive(session, MechanismCall.of(Ckm.CKM_SHA256_KEY_DERIVATION), base, stored);
            Runnable approve = () -> {
                UUID request = GovernedToken.refused(derive);
                token.approve(request, token.alice);
                token.approve(request, token.bob);
            };
            // The first use changes the base key, and sending that would show the failure before the commit.
            approve.run();
            derive.run();
            approve.run();

            store.unmount(fixture);
            assertEquals(
                    Optional.of(Reason.NOT_SAVED),
                    assertThrows(HsmException.class, derive::run).reason());
            store.mount();
            BackedUpStore.save(fixture);
            assertEquals(3, store.restoredObjects().size());
        }
    }
}
