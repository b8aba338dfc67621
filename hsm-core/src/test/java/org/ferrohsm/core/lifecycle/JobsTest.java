// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.lifecycle;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.KeyUser.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.admin.KeyOperations.Job;
import org.ferrohsm.core.admin.KeyOperations.JobKind;
import org.ferrohsm.core.admin.KeyOperations.JobOrder;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmConfig;
import org.ferrohsm.core.boot.StoreMaintenance;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.fixture.KeyUser;
import org.ferrohsm.core.fixture.SteppedTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Work on many objects, in a token that has no others. */
class JobsTest {
    private static final JobOrder VERIFY = new JobOrder(JobKind.VERIFY, "*", Optional.empty());
    private static final JobOrder REINDEX = new JobOrder(JobKind.REINDEX, "*", Optional.empty());

    private final SteppedTime time = new SteppedTime();

    @TempDir
    Path folder;

    private KeyUser user;

    @BeforeEach
    void open() {
        HsmFixture fixture = new HsmFixture(folder, Map.of(), time, time::nanos);
        user = new KeyUser(fixture, fixture.login(fixture.newToken("t")));
    }

    @AfterEach
    void close() {
        user.fixture().close();
    }

    @Test
    void a_generated_key_is_rotated_when_it_is_old_enough_and_a_copy_is_as_old_as_its_original() {
        JobOrder order = new JobOrder(
                JobKind.ROTATE, "*", Optional.of(Duration.ofDays(90).toMillis()));
        long original = user.aes(Template.builder());
        time.passes(Duration.ofDays(2));
        user.aes(stored("young"));
        user.fixture()
                .hsm
                .objects()
                .copy(user.session(), original, stored("copy").build());
        time.passes(Duration.ofDays(87));
        assertEquals(0, user.run(order).changed());
        time.passes(Duration.ofDays(2));
        assertEquals(1, user.run(order).changed());
        assertEquals(1, user.search(stored("copy@1")).length);
        time.passes(Duration.ofDays(2));
        assertEquals(1, user.run(order).changed());
    }

    @Test
    void a_job_misses_no_key_after_its_store_was_copied() {
        user.destroy(user.aes(stored("gap")));
        for (int i = 0; i < 9; i++) {
            user.aes(stored("k" + i));
        }
        time.passes(Duration.ofSeconds(1));
        Job job = user.jobs().start(new JobOrder(JobKind.ROTATE, "*", Optional.of(0L)));
        assertEquals(8, user.jobs().step(job.id()).job().changed());
        user.fixture().close();
        Map<String, String> copy = Map.of("store", "sqlite:" + folder.resolve("copy.db"));
        new StoreMaintenance(user.fixture().hsm.config(), time)
                .copyTo(HsmConfig.load(Map.of("HOME", folder.toString()), copy), false);
        HsmFixture moved = new HsmFixture(folder, copy, time, time::nanos);
        user = new KeyUser(moved, moved.login(0));
        assertEquals(9, user.run(job.order()).changed());
    }

    @Test
    void verify_finds_a_wrong_index_a_damaged_row_and_a_missing_one_and_reindex_repairs_the_first()
            throws SQLException {
        createAll(Collections.nCopies(KeyOperations.MAX_IMPORTED, data().build()));
        user.encrypt(user.aes(stored("last")));
        Job clean = user.run(VERIFY);
        assertEquals(List.of(257L, 0L), List.of(clean.examined(), clean.skipped()));

        damageLast("UPDATE object SET label = zeroblob(16)");
        assertEquals(1, user.run(VERIFY).skipped());
        assertEquals(0, user.search(stored("last")).length);
        Job repair = user.run(REINDEX);
        assertEquals(List.of(1L, 0L), List.of(repair.changed(), repair.skipped()));
        user.encrypt(user.search(stored("last"))[0]);

        damageLast("UPDATE object SET version = version + 1");
        assertEquals(1, user.run(REINDEX).skipped());
        damageLast("DELETE FROM object");
        assertTrue(user.jobs()
                .step(user.jobs().start(VERIFY).id())
                .skipped()
                .get(0)
                .contains("recorded state"));
    }

    @Test
    void objects_are_imported_together_or_not_at_all() {
        assertFault(Fault.TEMPLATE_INCOMPLETE, () -> createAll(List.of(data().build(), Template.EMPTY)), "CKA_CLASS");
        assertFault(Fault.ARGUMENTS_BAD, () -> createAll(Collections.nCopies(257, data().build())), "256");
        user.fixture().hsm.sessions().logout(user.session());
        assertFault(Fault.USER_NOT_LOGGED_IN, () -> createAll(List.of(data().build())), "login");
        assertEquals(0, user.fixture().hsm.health().tokens().get(0).objects());
    }

    private void createAll(List<Template> objects) {
        user.fixture().hsm.objects().createAll(user.session(), objects);
    }

    private static Template.Builder data() {
        return stored("data").put(Cka.CKA_CLASS, Cko.CKO_DATA);
    }

    private void damageLast(String sql) throws SQLException {
        try (Connection sqlite = DriverManager.getConnection(
                        "jdbc:" + user.fixture().hsm.config().store());
                Statement statement = sqlite.createStatement()) {
            assertEquals(1, statement.executeUpdate(sql + " WHERE position = (SELECT max(position) FROM object)"));
        }
    }
}
