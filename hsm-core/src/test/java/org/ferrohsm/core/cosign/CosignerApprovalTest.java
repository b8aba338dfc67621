// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.cosign;

import static org.ferrohsm.core.fault.FaultAssertions.assertFault;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.CosignerOperations.Purpose;
import org.ferrohsm.core.admin.JobOrigin;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.governance.Voter;
import org.ferrohsm.core.governance.approval.Request;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.service.AwaitedCalls;
import org.ferrohsm.core.session.AwaitedCall;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.threshold.Group;
import org.ferrohsm.core.threshold.Question.Step;
import org.ferrohsm.core.threshold.SigningCall;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("one-jdk")
class CosignerApprovalTest extends Federation {
    private Group governed(String rule) {
        Stream.of(front, ams, fra, prg).forEach(node -> node.govern(rule));
        return dealt(Purpose.NEW, "release");
    }

    private UUID request() {
        return Objects.requireNonNull(
                assertThrows(HsmException.class, this::sign).request());
    }

    @Test
    void people_vote_once_and_only_a_signature_spends_their_approval() {
        governed(Node.TWO_APPROVE);
        UUID request = request();
        assertEquals(List.of(), ams.records(AuditAction.COSIGN));
        front.vote(request, Node.ANN, Node.BOB);
        fra.behaviour = Node.DOWN;
        prg.behaviour = Node.DOWN;
        assertFault(Fault.DEVICE_ERROR, this::sign, "fra", "prg");
        fra.behaviour = Node.HONEST;
        assertVerifies(sign());
        assertNotEquals(request, request());
        AuditEvent record = fra.records(AuditAction.COSIGN).get(0);
        assertEquals(
                List.of("ok", "ann,bob"),
                List.of(record.result(), record.detail().get("approved-by")));
        assertNull(record.approvalHash());
    }

    @Test
    void a_signature_that_the_front_keeps_comes_again_without_the_cosigners() {
        governed(Node.TWO_APPROVE);
        front.govern(Node.TWO_APPROVE + ", \"same-signature\": \"again\"");
        front.vote(request(), Node.ANN, Node.BOB);
        byte[] signature = sign();
        Stream.of(ams, fra, prg).forEach(node -> node.behaviour = Node.DOWN);
        assertArrayEquals(signature, sign());
        assertVerifies(signature);
    }

    @Test
    void a_front_with_a_laxer_policy_gets_no_signature_and_the_cosigners_record_why() {
        governed(Node.TWO_APPROVE);
        front.govern("");
        assertFault(Fault.FUNCTION_REJECTED, this::sign, "too few co-signers agree", "the front has sent none");
        assertTrue(prg.records(AuditAction.COSIGN)
                .get(0)
                .text("policy")
                .orElseThrow()
                .contains("the front has sent none"));
        front.govern(", \"approvals\": [{\"group\": \"release\", \"count\": 1}]");
        front.vote(request(), Node.ANN);
        assertFault(Fault.FUNCTION_REJECTED, this::sign, "only the votes of ann count here");
        front.govern(Node.TWO_APPROVE + ", \"activation\": {\"uses\": 5}");
        front.vote(request(), Node.ANN, Node.BOB);
        assertFault(Fault.FUNCTION_REJECTED, this::sign, "an activation does not count");
    }

    private static void commit(Node member, Group group, Request request, byte[] data, Vote... votes) {
        member.ask(
                group,
                Step.COMMIT,
                new SigningCall(
                                EDDSA,
                                CallBytes.digest(data),
                                request.encode(),
                                Stream.of(votes).map(Vote::encode).toList())
                        .encode(),
                NOTHING);
    }

    private static Vote vote(Voter voter, Request request, long minutesAgo) {
        return voter.vote(
                request.digest(), Verdict.APPROVE, System.currentTimeMillis() - TimeUnit.MINUTES.toMillis(minutesAgo));
    }

    @Test
    void a_cosigner_counts_only_timely_votes_of_its_own_approvers_for_this_very_call() {
        Group group = governed(Node.TWO_APPROVE);
        Request request = front.vote(request());
        Vote ann = vote(Node.ANN, request, 0);
        Vote bob = vote(Node.BOB, request, 0);
        commit(ams, group, request, DATA, ann, vote(Node.BOB, request, 70));
        assertFault(Fault.FUNCTION_REJECTED, () -> commit(ams, group, request, NOTHING, ann, bob), "other data");
        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> commit(ams, group, request, DATA, ann, vote(Node.BOB, request, 80)),
                "bob is too old");
        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> commit(ams, group, request, DATA, ann, vote(Node.BOB, request, -10)),
                "from the future");
        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> commit(
                        ams,
                        group,
                        request,
                        DATA,
                        vote(Node.ANN, request, 20),
                        vote(Node.BOB, request, 20),
                        vote(Node.OFFICER, request, 0)),
                "expired");
        for (Vote second : List.of(
                vote(Node.ANN, request, 1),
                vote(Voter.of("bob", "release"), request, 0),
                vote(Node.OFFICER, request, 0),
                Node.BOB.vote(request.digest(), Verdict.DENY, bob.time()),
                Node.BOB.vote(new byte[32], Verdict.APPROVE, bob.time()),
                new Vote(bob.request(), bob.verdict(), bob.key(), bob.time() - 1, bob.signature()))) {
            assertFault(
                    Fault.FUNCTION_REJECTED,
                    () -> commit(ams, group, request, DATA, ann, second),
                    "only the votes of ann");
        }
        Group other = joined(file(Purpose.NEW, "release-2", "release", ams, fra, prg), ams, fra, prg);
        share(other);
        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> commit(ams, other, request, DATA, ann, bob),
                "not for a signature with this key");
        ams.approved(() -> ams.asUser
                .named()
                .apply(
                        ams.user.handle(),
                        NamedChange.edit(
                                NamedChange.Target.named("release"), Optional.of("release-old"), Optional.empty()),
                        ""));
        assertFault(Fault.FUNCTION_REJECTED, () -> commit(ams, group, request, DATA, ann, bob), "another label");
    }

    @Test
    void a_cosigner_bars_who_started_a_run_even_if_the_front_does_not() {
        Group group = governed(Node.TWO_APPROVE);
        ams.govern(Node.TWO_APPROVE + ", \"run-starter\": \"deny\"");
        Request plain = front.vote(request());
        Request job = new Request(
                plain.id(),
                plain.nonce(),
                plain.subject(),
                plain.label(),
                plain.tags(),
                new JobOrigin("acme/app, run 812, started by github:bob").describe("sign once"),
                plain.purpose(),
                plain.policyVersion(),
                plain.policyHash(),
                plain.quorum(),
                plain.opened(),
                plain.decideBy(),
                plain.useWithin(),
                plain.uses(),
                plain.emergency(),
                plain.caller(),
                plain.passkeys());
        Vote[] votes = {vote(Node.ANN, job, 0), vote(Node.BOB, job, 0)};

        commit(fra, group, job, DATA, votes);
        assertFault(Fault.FUNCTION_REJECTED, () -> commit(ams, group, job, DATA, votes), "only the votes of ann");
    }

    @Test
    void a_split_needs_the_rules_for_export_and_an_rsa_member_checks_the_approval_in_its_only_round() {
        Stream.of(front, ams, fra, prg).forEach(node -> node.govern(Node.TWO_APPROVE));
        wholeRsaKey("release");
        Group group = joined(file(Purpose.SPLIT, "release", "", ams, fra, prg), ams, fra, prg);
        assertFault(Fault.FUNCTION_REJECTED, () -> share(group), "export");
        front.govern("", ", {\"name\": \"split\", \"keys\": {\"tags\": [\"release\"]}, \"operations\": [\"export\"]}");
        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> front.asUser.cosigners().share(front.user.handle(), group.encode()),
                "1 of officers");
        share(group);
        assertFault(Fault.FUNCTION_REJECTED, this::sign, "the front has sent none");
        front.govern(Node.TWO_APPROVE);
        front.vote(request(), Node.ANN, Node.BOB);
        assertVerifies(sign());
    }

    @Test
    void counts_survive_a_new_epoch_on_the_front_and_on_the_cosigners() {
        Group group = governed(", \"total\": 1");
        prg.behaviour = Node.DOWN;
        assertVerifies(sign());
        prg.behaviour = Node.HONEST;
        share(joined(after(group, ams, fra, prg), ams, fra, prg));
        assertFault(
                Fault.FUNCTION_REJECTED, this::sign, "the policy does not allow it: rule \"release\" allows 1 uses");
        front.govern("");
        assertFault(Fault.FUNCTION_REJECTED, this::sign, "ams refuses", "fra refuses", "allows 1 uses");
    }

    @Test
    void a_saved_call_keeps_its_input_and_is_signed_once_it_is_approved() {
        governed(Node.TWO_APPROVE);
        Session first = front.login(Cku.CKU_USER, Ckf.CKF_ASYNC_SESSION);
        long key = front.hsm.objects()
                .search(
                        first,
                        Template.builder()
                                .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                                .build())[0];
        front.hsm.awaited().prepare(first);
        front.hsm.crypto().signInit(first, EDDSA, key);
        HsmException pending = assertThrows(
                HsmException.class,
                () -> front.hsm
                        .awaited()
                        .run(
                                first,
                                new AwaitedCalls.AwaitedFunction(
                                        "C_Sign", Ckf.CKF_SIGN, OperationKind.SIGN, false, () -> false),
                                () -> front.hsm.crypto().sign(first, DATA, 64),
                                () -> front.hsm.crypto().complete(first, OperationKind.SIGN),
                                output -> new AwaitedCall.Completed(output, 0)));
        assertEquals(Fault.PENDING, pending.fault());
        long id = front.hsm.saved().save(first, "C_Sign");
        front.vote(Objects.requireNonNull(pending.request()), Node.ANN, Node.BOB);
        Session second = front.login(Cku.CKU_USER, Ckf.CKF_ASYNC_SESSION);
        assertEquals(64, front.hsm.saved().join(second, "C_Sign", id, 0).length());
        front.hsm.saved().join(second, "C_Sign", id, 64);
        assertVerifies(
                front.hsm.awaited().complete(second, "C_Sign", 64).output().require());
    }

    @Test
    void joining_needs_the_administration_and_tags_that_the_policy_knows() {
        front.govern("");
        Group group = file(Purpose.NEW, "release", "release", ams, fra, prg);
        assertFault(Fault.FUNCTION_REJECTED, () -> ams.join(group), "no policy");
        ams.govern("");
        assertFault(
                Fault.FUNCTION_REJECTED,
                () -> ams.asOfficer.cosigners().join(ams.so.handle(), group.encode()),
                "1 of officers");
        assertFault(Fault.USER_NOT_LOGGED_IN, () -> ams.asUser.cosigners().join(ams.user.handle(), group.encode()));
        assertEquals(List.of(), ams.holdings());
    }
}
