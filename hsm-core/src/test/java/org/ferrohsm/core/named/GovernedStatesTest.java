// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.KeyUser.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.core.admin.KeyOperations.JobKind;
import org.ferrohsm.core.admin.KeyOperations.JobOrder;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmAudit;
import org.ferrohsm.core.boot.MigratedPolicy;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.fixture.KeyUser;
import org.ferrohsm.core.fixture.SteppedTime;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.Voter;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.service.CryptoService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.PolicyTags;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** States, retention and jobs under a policy. */
class GovernedStatesTest {
    private static final String LIFECYCLE = """
        "version": 2, "lifecycle": [
          {"tags": ["binned"], "trash": "P30D"},
          {"tags": ["case"], "hold": "lawsuit"},
          {"tags": ["auto"], "rotate-after": "P90D", "archive-after": "P1D", "trash-after": "P1D", "purge-after": "P1D"}]
        """;
    private static final SteppedTime TIME = new SteppedTime();
    private static GovernedToken governed;
    private static KeyUser user;

    @BeforeAll
    static void open(@TempDir Path folder) {
        governed = new GovernedToken(new HsmFixture(folder, Map.of(), TIME, TIME::nanos));
        Session officer = governed.officer();
        governed.apply(officer, GovernedToken.POLICY.replace("\"version\": 1", LIFECYCLE), governed.olga);
        governed.fixture.hsm.sessions().close(officer);
        user = new KeyUser(governed.fixture, governed.user());
    }

    @AfterAll
    static void close_and_verify_the_log() {
        governed.close();
        try (HsmAudit audit = HsmAudit.open(governed.fixture.hsm.config())) {
            assertNull(audit.service()
                    .verify(new AuditEvidence(audit.service().keyFile(), null, List.of()), count -> {})
                    .finding());
        }
    }

    private static long key(String label, String tags) {
        return user.aes(stored(label).put(Cka.CKA_SENSITIVE, true).put(PolicyTags.ATTRIBUTE, tags));
    }

    /** Shows that the call is refused until the last of the voters has approved. */
    private static void approved(Runnable call, Voter... voters) {
        for (Voter voter : voters) {
            governed.approve(GovernedToken.refused(call), voter);
        }
        call.run();
    }

    @Test
    void only_suspension_needs_no_quorum_and_the_trash_needs_that_for_destroying() {
        long key = key("quorum", "release");
        user.change(key, Transition.SUSPEND);
        governed.approve(GovernedToken.refused(() -> user.change(key, Transition.RESUME)), governed.olga);
        approved(() -> user.change(key, Transition.RETIRE), governed.olga);
        approved(() -> user.change(key, Transition.TRASH), governed.alice, governed.bob);
        approved(() -> user.change(key, Transition.PURGE), governed.alice, governed.bob);
        assertEquals(0, user.search(stored("quorum").put(KeyStatus.HIDDEN, "trashed")).length);
    }

    @Test
    void a_replaced_version_stays_under_the_rules_for_its_label() {
        long key = user.aes(stored("kept-key"));
        approved(() -> user.rotate("kept-key"), governed.olga);
        assertEquals(
                "kept-key",
                GovernedAction.facts(user.session().access().open(key, Fault.KEY_HANDLE_INVALID))
                        .label());
        assertFault(Fault.FUNCTION_REJECTED, () -> user.change(key, Transition.TRASH), "forbidden");
        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> governed.fixture
                        .hsm
                        .objects()
                        .change(user.session(), key, stored("free").build()),
                "exempt");
    }

    @Test
    void a_suspended_key_decrypts_once_with_both_quorums_and_no_earlier_approval() {
        long key = key("recovered", "release");
        long[] copies = new long[1];
        governed.administered(() -> copies[0] = governed.fixture
                .hsm
                .objects()
                .copy(user.session(), key, stored("recovered-copy").build()));
        long copy = copies[0];
        long twin = user.aes(stored("ordinary"));
        byte[] data = user.encrypt(twin);
        Runnable decrypt = () -> {
            governed.fixture
                    .hsm
                    .crypto()
                    .decryptInit(user.session(), new MechanismCall(Ckm.CKM_AES_CBC, KeyUser.CBC.parameters()), copy);
            governed.fixture.hsm.crypto().decrypt(user.session(), data, Output.UNLIMITED);
        };
        UUID earlier = GovernedToken.refused(decrypt);
        governed.approve(earlier, governed.alice);
        governed.approve(earlier, governed.bob);
        user.change(key, Transition.SUSPEND);
        user.change(twin, Transition.SUSPEND);
        approved(decrypt, governed.alice, governed.bob, governed.olga);
        GovernedToken.refused(decrypt);
        approved(() -> user.decrypt(twin, data), governed.olga);
        assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, () -> user.encrypt(twin), "suspended");
    }

    @Test
    void an_approved_signature_is_withheld_if_the_key_is_suspended_meanwhile() {
        long key = governed.key(user.session(), "late", "burst");
        approved(() -> governed.sign(user.session(), key, "a"), governed.alice);
        CryptoService crypto = governed.fixture.hsm.crypto();
        crypto.signInit(user.session(), MechanismCall.of(Ckm.CKM_ECDSA_SHA256), key);
        user.change(key, Transition.SUSPEND);
        assertFault(Fault.KEY_FUNCTION_NOT_PERMITTED, () -> crypto.sign(user.session(), new byte[1], 64), "suspended");
    }

    @Test
    void a_destroyed_key_goes_to_the_trash_only_if_the_policy_says_so_and_stays_for_its_term() {
        user.destroy(user.aes(stored("bin")));
        user.destroy(key("bin", "binned"));
        assertEquals(0, user.search(stored("bin")).length);
        Template.Builder inTrash = stored("bin").put(KeyStatus.HIDDEN, "trashed");
        assertEquals(1, user.search(inTrash).length);
        approved(() -> user.change(user.search(inTrash)[0], Transition.RESTORE), governed.olga);
        assertEquals("active", user.state(user.search(stored("bin"))[0]));
        user.destroy(user.search(stored("bin"))[0]);
        long key = user.search(inTrash)[0];
        TIME.passes(Duration.ofDays(29));
        assertFault(Fault.FUNCTION_REJECTED, () -> user.destroy(key), "until");
        assertFault(Fault.FUNCTION_REJECTED, () -> user.change(key, Transition.PURGE), "until");
        TIME.passes(Duration.ofDays(1));
        user.change(key, Transition.PURGE);
        assertEquals(0, user.search(inTrash).length);
    }

    @Test
    void jobs_follow_the_policy_and_skip_keys_on_hold_or_under_a_quorum() {
        key("a", "auto");
        long held = key("b", "auto,case");
        long guarded = key("c", "auto,release");
        assertFault(Fault.FUNCTION_REJECTED, () -> user.destroy(held), "lawsuit");
        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> user.run(new JobOrder(JobKind.ROTATE, "*", Optional.of(0L))),
                "lifecycle rules");
        TIME.passes(Duration.ofDays(90));
        assertEquals(List.of("3/0", "0/0", "0/0", "0/0"), runAllJobs());
        assertEquals(List.of("0/0", "3/0", "0/0", "0/0"), runAllJobs());
        assertEquals(List.of("0/0", "0/0", "1/2", "0/0"), runAllJobs());
        assertEquals(List.of("0/0", "0/0", "0/2", "1/0"), runAllJobs());
        assertEquals("archived", user.state(held));
        assertEquals("archived", user.state(guarded));
        assertEquals(
                "auto,release",
                user.read(user.search(stored("c"))[0], PolicyTags.ATTRIBUTE).asText());
    }

    @Test
    void a_job_cannot_be_made_to_retire_a_key_through_another_with_the_same_value() {
        // Only a migrated token can have such keys.
        String policy = GovernedToken.POLICY.replace("\"version\": 1", LIFECYCLE);
        MigratedPolicy.put(
                governed.fixture.hsm,
                governed.slot,
                policy.replace(
                                "[\"release\"]}, \"operations\": [\"sign\", \"destroy\", \"decrypt\"]",
                                "[\"other\"]}, \"operations\": [\"sign\"]")
                        .replace("\"tags\": [\"slow\"]", "\"tags\": [\"release\"]"));
        long[] keys = Stream.of("release", "auto")
                .mapToLong(tag -> governed.fixture
                        .hsm
                        .objects()
                        .create(
                                user.session(),
                                stored("twin-" + tag)
                                        .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                                        .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                                        .put(Cka.CKA_VALUE, new byte[32])
                                        .put(Cka.CKA_SENSITIVE, true)
                                        .put(PolicyTags.ATTRIBUTE, tag)
                                        .build()))
                .toArray();
        MigratedPolicy.put(governed.fixture.hsm, governed.slot, policy);

        assertEquals(
                1,
                user.run(new JobOrder(JobKind.ROTATE, "twin-*", Optional.empty()))
                        .skipped());
        assertEquals("active", user.state(keys[0]));
        approved(() -> user.destroy(keys[1]), governed.alice, governed.bob);
    }

    /** Two days later: how many keys each kind of job changes and skips. */
    private static List<String> runAllJobs() {
        TIME.passes(Duration.ofDays(2));
        return Arrays.stream(JobKind.values())
                .filter(kind -> !kind.isCheck())
                .map(kind -> user.run(new JobOrder(kind, "*", Optional.empty())))
                .map(job -> job.changed() + "/" + job.skipped())
                .toList();
    }

    @Test
    void an_explanation_follows_holds_states_and_dates() {
        long held = key("explained", "case");
        assertTrue(assertInstanceOf(Decision.Deny.class, user.explain(held, GovernedOperation.DESTROY))
                .reason()
                .contains("lawsuit"));
        user.change(held, Transition.SUSPEND);
        assertEquals(new Decision.Deny("the key is suspended"), user.explain(held, GovernedOperation.ENCRYPT));
        assertInstanceOf(Decision.NeedsApproval.class, user.explain(held, GovernedOperation.DECRYPT));
        long expired = user.aes(stored("expired").put(Cka.CKA_END_DATE, "20200101"));
        assertEquals(new Decision.Deny("the key is retired"), user.explain(expired, GovernedOperation.DERIVE));
        assertInstanceOf(Decision.Allow.class, user.explain(expired, GovernedOperation.DECRYPT));
    }
}
