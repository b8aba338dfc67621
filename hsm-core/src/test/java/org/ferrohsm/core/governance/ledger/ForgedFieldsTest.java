// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ferrohsm.audit.cbor.CborValue;
import org.ferrohsm.audit.cbor.FieldChange;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.SealKeyFile;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.store.api.TokenStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every field of every row of a token's governance, changed in turn: a single row sealed anew, even with the right key, is
 * refused by its name, and so is the book with any other key than its own.
 */
class ForgedFieldsTest {
    private static final String BOOK = "book";

    @TempDir
    Path folder;

    private GovernedToken governed;
    private TokenStore store;
    private Session session;
    private long key;
    private String request;
    private Forger insider;
    private Forger outsider;

    /** Rows of each kind: a key whose uses are counted has been used once, and its next use is approved. */
    @BeforeEach
    void approve_a_signature_with_a_counted_key() {
        governed = new GovernedToken(folder);
        store = governed.fixture.hsm.store().raw();
        Session officer = governed.officer();
        governed.apply(
                officer,
                GovernedToken.POLICY
                        .replace("\"version\": 1", "\"version\": 2")
                        .replace("\"use-within\": \"PT10M\"", "\"use-within\": \"PT1H\", \"total\": 2"),
                governed.olga);
        governed.fixture.hsm.sessions().close(officer);
        session = governed.user();
        key = governed.key(session, "signing", "release");
        approved("before");
        governed.sign(session, key, "before");
        request = "request/" + approved("data");
        insider = new Forger(store, rootKey(governed), governed.token);
        try (GovernedToken elsewhere = new GovernedToken(folder.resolve("elsewhere"))) {
            outsider = new Forger(store, rootKey(elsewhere), governed.token);
        }
    }

    private UUID approved(String data) {
        UUID open = refused(() -> governed.sign(session, key, data));
        governed.approve(open, governed.alice);
        governed.approve(open, governed.bob);
        return open;
    }

    private static RootKey rootKey(GovernedToken of) {
        return RootKey.open(
                of.fixture.hsm.store().raw(),
                new SealKeyFile(of.fixture.hsm.config().sealKeyFile()),
                new SecureRandom());
    }

    @AfterEach
    void close() {
        governed.close();
    }

    /** The names of the book's rows, except "entries", which is empty: the book itself has that digest. */
    private List<String> rows() {
        List<String> names = new ArrayList<>();
        RecordFields.parse(insider.open(BOOK))
                .optionalDictionary(3)
                .entries()
                .keySet()
                .forEach(name -> names.add(((CborValue.Text) name).value()));
        assertTrue(names.remove("entries"), names::toString);
        assertEquals(3, names.size(), names::toString);
        return names;
    }

    private void put(String name, byte[] stored) {
        store.write(tx -> {
            tx.putEntry(governed.token, "governance/" + name, stored);
            return true;
        });
    }

    private void refusedFor(String row, String what) {
        assertFault(Fault.DEVICE_ERROR, () -> governed.sign(session, key, "data"), "row " + row + " ", what);
    }

    @Test
    void every_field_of_every_row_changed_is_refused_by_the_rows_name() {
        int refusals = 0;
        for (String row : rows()) {
            byte[] good = insider.stored(row);
            byte[] plain = insider.open(row);
            List<FieldChange> changes = row.equals("policy") ? ofPolicy(plain) : FieldChange.of(plain);
            assertTrue(changes.size() >= 4, row);
            for (FieldChange change : changes) {
                for (Forger forger : List.of(insider, outsider)) {
                    forger.seal(row, change.bytes());
                    refusedFor(row, "is not the one that was written last");
                    refusals++;
                }
            }
            put(row, good);
        }
        assertTrue(refusals > 150, "only " + refusals);
        assertEquals(64, governed.sign(session, key, "data").length);
    }

    @Test
    void every_field_of_the_book_changed_without_its_key_is_refused() {
        byte[] good = insider.stored(BOOK);
        List<FieldChange> changes = FieldChange.of(insider.open(BOOK));
        assertTrue(changes.size() > 20, "only " + changes.size());
        for (FieldChange change : changes) {
            outsider.seal(BOOK, change.bytes());
            assertFault(Fault.DEVICE_ERROR, () -> governed.sign(session, key, "data"), "row book, cannot be decrypted");
        }
        put(BOOK, good);
        assertEquals(64, governed.sign(session, key, "data").length);
    }

    /** Each name's value, and each name. */
    private static List<FieldChange> ofPolicy(byte[] json) {
        String text = new String(json, StandardCharsets.UTF_8);
        List<FieldChange> changes = new ArrayList<>();
        Matcher word = Pattern.compile("[a-zA-Z0-9*-]+").matcher(text);
        while (word.find()) {
            String other = text.substring(0, word.start())
                    + (word.group().matches("[0-9]+") ? Long.parseLong(word.group()) + 1 : word.group() + "X")
                    + text.substring(word.end());
            changes.add(new FieldChange(word.group(), other.getBytes(StandardCharsets.UTF_8)));
        }
        return changes;
    }

    @Test
    void a_row_that_is_deleted_or_in_the_place_of_another_is_refused_by_its_name() {
        for (String row : rows()) {
            byte[] good = insider.stored(row);
            store.write(tx -> {
                tx.removeEntry(governed.token, "governance/" + row);
                return true;
            });
            assertFault(Fault.DEVICE_ERROR, () -> governed.sign(session, key, "data"), "has lost its row " + row);
            for (String other : List.of(BOOK, "policy", "people", request)) {
                if (!other.equals(row)) {
                    put(row, insider.stored(other));
                    refusedFor(row, "is not the one that was written last");
                }
            }
            byte[] state = insider.stored(BOOK);
            put(BOOK, good);
            assertFault(Fault.DEVICE_ERROR, () -> governed.sign(session, key, "data"), "row book, cannot be decrypted");
            put(BOOK, state);
            put(row, good);
        }
        assertEquals(64, governed.sign(session, key, "data").length);
    }

    @Test
    void an_old_row_of_each_kind_put_back_is_refused_by_its_name() {
        Map<String, byte[]> old = new LinkedHashMap<>();
        rows().forEach(row -> old.put(row, insider.stored(row)));
        for (String row : rows()) {
            insider.seal(row, insider.open(row));
            refusedFor(row, "is not the one that was written last");
            put(row, old.getOrDefault(row, new byte[0]));
        }
        byte[] state = insider.stored(BOOK);
        governed.sign(session, key, "data");
        put(BOOK, state);
        assertFault(
                Fault.DEVICE_ERROR, () -> governed.sign(session, key, "data"), "an earlier state has been put back");
    }
}
