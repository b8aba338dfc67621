// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.HsmRestore;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.Scopes;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.api.TokenRow;
import org.ferrohsm.store.entry.EntryKind;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** What a token believes of its store, under each version of the policy. */
class CoveredStateTest {
    private static final String SECOND = """
            {"ferrohsm-policy": 3, "version": 2, "default": "allow",
             "administration": {"approvals": [{"group": "officers", "count": 1}], "except": ["initialise"]},
             "rules": [{"name": "release", "keys": {"tags": ["release"]}, "operations": ["sign", "destroy"],
                        "approvals": [{"group": "release", "count": 1}]}]}
            """;

    @TempDir
    Path folder;

    private GovernedToken governed;

    @BeforeEach
    void open() {
        governed = new GovernedToken(folder);
    }

    @AfterEach
    void close() {
        governed.close();
    }

    @Test
    void a_token_whose_book_is_hidden_refuses_calls_and_backups_until_it_is_back() {
        Session user = governed.user();
        long key = governed.key(user, "free", "");
        Map<String, byte[]> book = entries("governance/book"::equals);
        tamper(tx -> tx.removeEntry(governed.token, "governance/book"));

        refused("its governance has been removed", () -> governed.sign(user, key, "data"));
        refused("its governance has been removed", () -> governed.fixture.open(governed.slot));
        refused("its governance has been removed", this::backup);
        assertTrue(String.valueOf(problem()).contains("ferrohsm backup restore"));

        putBack(book);
        governed.sign(user, key, "data");
        assertNull(problem());
    }

    @Test
    void a_hidden_token_keeps_its_label_and_its_say_in_backups() {
        long other = governed.fixture.newToken("other");
        tamper(tx -> tx.deleteToken(governed.token));

        refused("its row has been removed", () -> governed.fixture.newToken("governed"));
        refused("its row has been removed", this::backup);
        refused("its row has been removed", () -> governed.fixture.hsm.health().tokens());
        governed.fixture.ecPair(governed.fixture.login(other), "goes on", true);
    }

    @Test
    void a_vote_does_not_make_an_older_state_of_the_objects_the_true_one() {
        Session user = governed.user();
        long key = governed.key(user, "release", "release");
        UUID request = GovernedToken.refused(() -> governed.sign(user, key, "data"));
        Map<String, byte[]> older = entries("state"::equals);
        governed.key(user, "later", "");
        putBack(older);

        refused("the state of its objects", () -> governed.approve(request, governed.alice));
    }

    @Test
    void older_pins_are_refused_but_wrong_tries_change_no_state() {
        Map<String, byte[]> older = entries("pins"::equals);
        Session officer = governed.officer();
        governed.apply(officer, SECOND.replace("initialise", "pin"), governed.olga);
        governed.fixture.hsm.sessions().initPin(officer, HsmFixture.pin("another-pin"));
        governed.fixture.hsm.sessions().close(officer);
        Map<String, byte[]> book = entries("governance/book"::equals);
        Session session = governed.fixture.open(governed.slot);
        Executable login =
                () -> governed.fixture.hsm.sessions().login(session, Cku.CKU_USER, HsmFixture.pin(HsmFixture.PIN));

        assertEquals(
                Fault.PIN_INCORRECT, assertThrows(HsmException.class, login).fault());
        putBack(book);
        assertNull(problem());

        putBack(older);
        refused("its entry pins", login);
        assertTrue(String.valueOf(problem()).contains("one of its entries"));
        assertThrows(
                HsmException.class,
                () -> governed.fixture
                        .hsm
                        .store()
                        .read(tx -> governed.fixture.hsm.tokenStates().current(tx, governed.token)));
    }

    @Test
    void a_hidden_key_does_not_free_its_name() {
        upgrade();
        Session user = governed.user();
        governed.key(user, "release", "release");
        tamper(tx -> rows().forEach(row -> tx.deleteObject(governed.token, row.id())));

        refused("has been removed", () -> governed.key(user, "release", ""));
        refused("has been removed", () -> governed.fixture.only(user, Cko.CKO_PRIVATE_KEY, "release"));
    }

    @Test
    void an_entry_of_a_kind_without_a_row_is_covered() {
        upgrade();
        Session user = governed.user();
        tamper(tx -> tx.putEntry(governed.token, "later/kind", new byte[] {1}));

        refused("its entry later/kind", () -> user.access().store().read(tx -> tx.entry(governed.token, "later/kind")));
        refused("one of its entries", () -> user.access().store().read(tx -> tx.entryNames(governed.token)));
    }

    @Test
    void every_entry_has_a_kind_and_writing_one_without_fails_a_test() {
        upgrade();
        Session user = governed.user();
        governed.key(user, "release", "release");
        backup();
        governed.fixture.hsm.store().read(tx -> {
            Stream.of(Scopes.STORE, governed.token)
                    .forEach(scope -> tx.entryNames(scope)
                            .forEach(
                                    name -> assertTrue(EntryKind.of(scope, name).isPresent(), name)));
            return true;
        });
        assertThrows(
                AssertionError.class,
                () -> user.access().store().write(tx -> {
                    tx.putEntry(governed.token, "later/kind", new byte[1]);
                    return true;
                }));
    }

    @Test
    void a_forged_token_with_the_id_of_the_store_itself_does_not_stop_the_others() {
        Session user = governed.user();
        long key = governed.key(user, "free", "");
        tamper(tx -> tx.insertToken(new TokenRow(
                Scopes.STORE, 7, tx.token(governed.token).orElseThrow().sealed())));

        governed.sign(user, key, "data");
        assertTrue(Arrays.stream(governed.fixture.hsm.slots().slotIds(true)).anyMatch(slot -> slot == governed.slot));
        assertEquals(1, governed.fixture.hsm.health().tokens().size());
    }

    @Test
    void lost_pages_are_built_again_by_a_process_that_never_saw_them() {
        upgrade();
        governed.key(governed.user(), "free", "");
        tamper(tx -> entries(name -> name.startsWith("entries/") || name.startsWith("listing"))
                .keySet()
                .forEach(name -> tx.removeEntry(governed.token, name)));

        try (HsmFixture other = new HsmFixture(folder)) {
            Session user = other.login(governed.slot);
            GovernedToken.sign(other, user, other.only(user, Cko.CKO_PRIVATE_KEY, "free"), "data");
        }
        assertNull(problem());
    }

    @Test
    void searches_follow_the_objects_that_two_processes_make_and_destroy() {
        upgrade();
        Random random = new Random(1);
        List<String> labels = new ArrayList<>();
        try (HsmFixture other = new HsmFixture(folder)) {
            List<HsmFixture> nodes = List.of(governed.fixture, other);
            List<Session> users =
                    nodes.stream().map(node -> node.login(governed.slot)).toList();
            for (int step = 0; step < 80; step++) {
                HsmFixture node = nodes.get(step % 2);
                Session user = users.get(step % 2);
                if (labels.isEmpty() || random.nextInt(4) > 0) {
                    labels.add("key " + step);
                    node.aesKey(
                            user,
                            32,
                            Template.builder().put(Cka.CKA_TOKEN, true).put(Cka.CKA_LABEL, "key " + step));
                } else {
                    String label = labels.remove(random.nextInt(labels.size()));
                    node.hsm.objects().destroy(user, node.only(user, Cko.CKO_SECRET_KEY, label));
                }
                Template all = Template.builder()
                        .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                        .build();
                assertEquals(
                        labels.stream()
                                .map(label -> node.only(user, Cko.CKO_SECRET_KEY, label))
                                .toList(),
                        LongStream.of(node.hsm.objects().search(user, all))
                                .boxed()
                                .toList());
            }
        }
        assertNull(problem());
    }

    @Test
    void a_covered_token_works_after_it_was_initialised_again_and_after_a_restore() {
        governed.key(governed.user(), "erased", "");
        governed.fixture.hsm.sessions().closeAll(governed.fixture.application, governed.slot);
        upgrade();
        governed.fixture
                .hsm
                .slots()
                .initToken(governed.fixture.application, governed.slot, HsmFixture.pin(HsmFixture.SO_PIN), "again");
        assertNull(problem());
        Path file = backup();

        String store = "sqlite:" + folder.resolve("restored.db");
        HsmConfig config = HsmConfig.load(
                Map.of("HOME", folder.toString(), "FERROHSM_STORE", store),
                Map.of(
                        "seal.key.file",
                        governed.fixture.hsm.config().sealKeyFile().toString()));
        new HsmRestore(config, "test").restore(file, (done, total) -> {});
        try (HsmFixture restored = new HsmFixture(
                folder,
                Map.of("store", store, "seal.key.file", config.sealKeyFile().toString()))) {
            restored.hsm.sessions().login(restored.open(governed.slot), Cku.CKU_SO, HsmFixture.pin(HsmFixture.SO_PIN));
            assertNull(restored.hsm.health().tokens().get(0).problem());
        }
    }

    @Test
    void a_damaged_entry_that_needs_a_login_is_found_with_one() {
        Session user = governed.user();
        governed.fixture.hsm.health().checkPrivateEntries(user);
        tamper(tx -> tx.putEntry(governed.token, "openpgp/01", new byte[1]));

        refused("openpgp/01", () -> governed.fixture.hsm.health().checkPrivateEntries(user));
    }

    private void upgrade() {
        Session officer = governed.officer();
        governed.apply(officer, SECOND, governed.olga);
        governed.fixture.hsm.sessions().close(officer);
    }

    private Path backup() {
        Path file = folder.resolve("backup");
        governed.fixture.hsm.backups().create(governed.fixture.application, file, (done, total) -> {});
        return file;
    }

    private @Nullable String problem() {
        return governed.fixture.hsm.health().tokens().get(0).problem();
    }

    private Map<String, byte[]> entries(Predicate<String> wanted) {
        Map<String, byte[]> found = new TreeMap<>();
        return governed.fixture.hsm.store().read(tx -> {
            tx.entryNames(governed.token).stream()
                    .filter(wanted)
                    .forEach(name ->
                            found.put(name, tx.entry(governed.token, name).orElseThrow()));
            return found;
        });
    }

    private List<ObjectRow> rows() {
        List<ObjectRow> rows = new ArrayList<>();
        return governed.fixture.hsm.store().read(tx -> {
            tx.forEachObject(governed.token, rows::add);
            return rows;
        });
    }

    private void putBack(Map<String, byte[]> entries) {
        tamper(tx -> entries.forEach((name, value) -> tx.putEntry(governed.token, name, value)));
    }

    private void tamper(Consumer<StoreWriter> change) {
        governed.fixture.hsm.store().write(tx -> {
            change.accept(tx);
            return true;
        });
    }

    private static void refused(String why, Executable call) {
        HsmException refusal = assertThrows(HsmException.class, call);
        assertEquals(Fault.DEVICE_ERROR, refusal.fault(), refusal.getMessage());
        assertTrue(String.valueOf(refusal.getMessage()).contains(why), refusal.getMessage());
    }
}
