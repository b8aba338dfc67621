// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.governance;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.ferrohsm.core.admin.GovernanceOperations;
import org.ferrohsm.core.admin.KeyOperations;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.admin.local.LocalAdministration;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.RequestWording;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.PolicyTags;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The people who are enrolled can do every act, also against one stolen key. */
class AbleQuorumTest {
    private static final String WITH_SECOND_RULE = """
            "rules": [{"name": "both", "keys": {"tags": ["release"]}, "operations": ["sign"], "approvals": [{"group": "officers", "count": 2}]},
            """;

    @TempDir
    Path folder;

    private GovernedToken governed;
    private Session officer;
    private final Voter eve = new Voter("eve", "eve", Set.of("officers", "release"), Set.of());

    @BeforeEach
    void open() {
        governed = new GovernedToken(folder);
        officer = governed.officer();
        approved(() -> governed.governance().enroll(officer, eve.approver()));
    }

    @AfterEach
    void close() {
        governed.close();
    }

    @Test
    void nobody_stops_the_removal_or_the_replacement_of_their_own_key() {
        Voter next = new Voter("eve", "eve", Set.of("officers"), Set.of());

        against(eve, () -> governed.governance().enroll(officer, next.approver()));
        against(next, () -> governed.governance().remove(officer, "eve"));
    }

    private void against(Voter thief, Runnable change) {
        UUID request = refused(change);
        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> governed.vote(request, thief, Verdict.DENY),
                "an approver cannot deny or revoke");
        governed.approve(request, governed.olga);
        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> governed.vote(request, thief, Verdict.REVOKE),
                "an approver cannot deny or revoke");
        change.run();
    }

    @Test
    void a_change_that_does_more_can_be_denied_by_anybody() {
        Voter stronger = new Voter("eve", "eve", Set.of("officers", "auditors"), Set.of());
        UUID replacement = refused(() -> governed.governance().enroll(officer, stronger.approver()));
        UUID ofAnother = refused(() -> governed.governance().remove(officer, "carol"));

        assertEquals(
                RequestState.DENIED,
                governed.vote(replacement, eve, Verdict.DENY).state());
        assertEquals(
                RequestState.DENIED, governed.vote(ofAnother, eve, Verdict.DENY).state());
    }

    @Test
    void a_replacement_that_drops_an_account_can_be_denied() {
        Voter withAccount = new Voter("eve", "eve", Set.of("officers"), Set.of("uid:61207"));
        approved(() -> governed.governance().enroll(officer, withAccount.approver()));
        Voter without = new Voter("eve", "eve", Set.of("officers"), Set.of());

        UUID request = refused(() -> governed.governance().enroll(officer, without.approver()));
        assertTrue(
                RequestWording.headline(governed.request(request).request()).contains("NO LONGER asks as uid:61207"));

        assertEquals(
                RequestState.DENIED,
                governed.vote(request, withAccount, Verdict.DENY).state());
    }

    @Test
    void requests_in_two_parts_are_listed_with_the_others() {
        Session user = user();
        long key = governed.key(user, "release", "release");
        UUID inTwoParts = refused(recovery(user));
        UUID usual = refused(() -> governed.sign(user, key, "build"));
        GovernanceOperations wire = new LocalAdministration(governed.fixture.hsm, user.application())
                .operations()
                .governance();

        assertEquals(Set.of(inTwoParts, usual), ids(wire.requests(user.handle())));
    }

    private static Set<UUID> ids(List<byte[]> records) {
        return records.stream()
                .map(each -> RequestRecord.decode(each).request().id())
                .collect(Collectors.toSet());
    }

    /** A decryption with a compromised key, which needs the administration and the key's rule. */
    private Runnable recovery(Session user) {

        long secret = governed.fixture.aesKey(
                user,
                32,
                Template.builder()
                        .put(Cka.CKA_TOKEN, true)
                        .put(Cka.CKA_SENSITIVE, true)
                        .put(Cka.CKA_LABEL, "records")
                        .put(PolicyTags.ATTRIBUTE, "release"));
        approved(() -> governed.fixture
                .hsm
                .lifecycle()
                .named()
                .apply(user, NamedChange.move(Target.named("records"), KeyOperations.Transition.COMPROMISE), ""));
        return () -> {
            governed.fixture
                    .hsm
                    .crypto()
                    .decryptInit(user, new MechanismCall(Ckm.CKM_AES_CBC, new RawParameters(new byte[16])), secret);
            governed.fixture.hsm.crypto().decrypt(user, new byte[16], Output.UNLIMITED);
        };
    }

    @Test
    void one_person_counts_for_the_rule_and_for_the_administration() {
        Runnable decrypt = recovery(user());
        UUID request = refused(decrypt);
        assertEquals(
                "2 of release, and also 1 of officers",
                governed.request(request).request().quorum().toString());

        RequestRecord afterAlice = governed.approve(request, governed.alice);
        assertEquals(
                "one more of \"release\", and also one of \"officers\" are needed",
                RequestWording.missing(afterAlice, governed.governance().people(governed.token)));
        assertEquals(RequestState.APPROVED, governed.approve(request, eve).state());
        decrypt.run();
    }

    @Test
    void a_request_that_nobody_can_complete_is_refused_with_the_reason() {
        governed.apply(
                officer,
                GovernedToken.NEXT
                        .replace("\"count\": 2}]", "\"count\": 4}]")
                        .replace("\"rules\": [", WITH_SECOND_RULE),
                governed.olga);
        Session user = user();
        long key = governed.key(user, "release", "release");

        assertFault(Fault.FUNCTION_REJECTED, () -> governed.sign(user, key, "build"), "there are not enough approvers");
        assertEquals(List.of(), governed.governance().requests(governed.token));
    }

    @Test
    void approvers_read_that_a_policy_frees_keys() {
        String policy = GovernedToken.NEXT.replace("\"sign\", \"destroy\"", "\"destroy\"");

        assertEquals(
                "put version 2 of the policy in force; it allows `sign` WITHOUT approval for keys with the tag \"release\", unless another rule selects them",
                description(() -> governed.governance().apply(officer, policy.getBytes(StandardCharsets.UTF_8))));
    }

    @Test
    void approvers_read_that_too_few_people_stay_for_two_rules_together() {
        governed.apply(
                officer,
                GovernedToken.NEXT
                        .replace("\"count\": 2}]", "\"count\": 3}]")
                        .replace("\"rules\": [", WITH_SECOND_RULE),
                governed.olga);

        assertEquals(
                "remove the approver carol; there are not enough approvers for `sign` of keys with the tag \"release\", since a person counts for only one group",
                description(() -> governed.governance().remove(officer, "carol")));
    }

    private String description(Runnable change) {
        return String.valueOf(governed.request(refused(change)).request().description());
    }

    private Session user() {
        governed.fixture.hsm.sessions().close(officer);
        return governed.user();
    }

    private void approved(Runnable change) {
        governed.approve(refused(change), governed.olga);
        change.run();
    }
}
