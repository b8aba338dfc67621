// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance.ledger;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.TokenStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows that are put back into a token with approvers but no policy. CoveredStateTest has the tokens with a policy. */
class PutBackTest {
    @TempDir
    Path folder;

    private GovernedToken governed;
    private TokenStore store;
    private Session session;

    @BeforeEach
    void open() {
        governed = new GovernedToken(new HsmFixture(folder, Map.of("store", "memory:")), "", officer -> {});
        store = governed.fixture.hsm.store().raw();
        session = governed.user();
    }

    @AfterEach
    void close() {
        governed.close();
    }

    private List<ObjectRow> rows() {
        return store.read(tx -> tx.findObjects(governed.token, Map.of(), 0, 100).stream()
                .map(ObjectPosition::id)
                .map(id -> tx.object(governed.token, id).orElseThrow())
                .toList());
    }

    private void putBack(List<ObjectRow> rows) {
        store.write(tx -> {
            tx.deleteObjects(governed.token);
            rows.forEach(tx::insertObject);
            return true;
        });
    }

    /** What the store has of the token beside its objects and its policy. */
    private Map<String, byte[]> state() {
        return store.read(tx -> {
            Map<String, byte[]> entries = new TreeMap<>();
            tx.entryNames(governed.token).stream()
                    .filter(name -> name.equals("state") || name.startsWith("rows"))
                    .forEach(name ->
                            entries.put(name, tx.entry(governed.token, name).orElseThrow()));
            return entries;
        });
    }

    private void putBack(Map<String, byte[]> entries) {
        store.write(tx -> {
            state().keySet().forEach(name -> tx.removeEntry(governed.token, name));
            entries.forEach((name, value) -> tx.putEntry(governed.token, name, value));
            return true;
        });
    }

    private void forbidSigning() {
        long key = governed.fixture.only(session, Cko.CKO_PRIVATE_KEY, "release");
        governed.fixture
                .hsm
                .objects()
                .change(
                        session,
                        key,
                        Template.builder().put(Cka.CKA_SIGN, false).build());
    }

    private void assertSignsNoMore() {
        assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, () -> signAnew("release"));
    }

    /** Signs in a program that has not seen the key yet. */
    private void signAnew(String label) {
        var sessions = governed.fixture.hsm.sessions();
        Session other = sessions.open(
                governed.fixture.hsm.newApplication("other"),
                governed.slot,
                Ckf.CKF_SERIAL_SESSION | Ckf.CKF_RW_SESSION);
        sessions.login(other, Cku.CKU_USER, HsmFixture.pin(HsmFixture.PIN));
        governed.sign(other, governed.fixture.only(other, Cko.CKO_PRIVATE_KEY, label), "text");
    }

    @Test
    void a_key_of_before_its_restriction_does_not_sign() {
        governed.key(session, "release", "");
        signAnew("release");
        List<ObjectRow> before = rows();
        forbidSigning();
        List<ObjectRow> after = rows();
        assertSignsNoMore();
        putBack(before);
        assertFault(Fault.DEVICE_ERROR, () -> signAnew("release"), "has been put back");
        putBack(after);
        assertSignsNoMore();
    }

    @Test
    void nor_does_it_with_all_that_the_store_knew_of_objects_then() {
        governed.key(session, "release", "");
        signAnew("release");
        List<ObjectRow> before = rows();
        Map<String, byte[]> state = state();
        forbidSigning();
        putBack(before);
        putBack(state);
        assertFault(Fault.DEVICE_ERROR, () -> signAnew("release"), "the audit log");
    }

    @Test
    void nor_where_nothing_tells_of_single_objects_as_in_a_store_of_an_earlier_release() {
        governed.key(session, "release", "");
        List<ObjectRow> before = rows();
        forbidSigning();
        List<ObjectRow> after = rows();
        Map<String, byte[]> state = state();
        state.keySet().removeIf(name -> name.startsWith("rows"));
        putBack(state);
        putBack(before);
        assertFault(Fault.DEVICE_ERROR, () -> signAnew("release"), "do not match its recorded state");
        putBack(after);
        assertSignsNoMore();
        assertEquals(true, state().containsKey("rows"));
    }

    @Test
    void a_damaged_index_is_made_anew_by_who_opens_a_key_and_by_who_makes_one() {
        governed.key(session, "there", "");
        signAnew("there");
        for (int round = 0; round < 2; round++) {
            store.write(tx -> {
                tx.putEntry(governed.token, "rows/", new byte[] {1});
                return true;
            });
            if (round == 0) {
                governed.key(session, "new", "");
            }
            signAnew("there");
        }
        signAnew("new");
    }

    @Test
    void a_destroyed_key_does_not_come_back() {
        long key = governed.key(session, "gone", "");
        governed.sign(session, key, "text");
        List<ObjectRow> before = rows();
        governed.fixture.hsm.objects().destroy(session, key);
        putBack(before);
        assertFault(Fault.DEVICE_ERROR, () -> signAnew("gone"), "has been put back");
    }

    @Test
    void other_keys_of_the_token_go_on() {
        long key = governed.key(session, "gone", "");
        governed.key(session, "there", "");
        List<ObjectRow> before = rows();
        governed.fixture.hsm.objects().destroy(session, key);
        putBack(before);
        signAnew("there");
        assertEquals(64, governed.sign(session, governed.key(session, "new", ""), "text").length);
    }
}
