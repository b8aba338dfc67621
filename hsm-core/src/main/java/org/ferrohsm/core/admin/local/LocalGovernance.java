// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.core.admin.ClientOperations.ClientInfo;
import org.ferrohsm.core.admin.GovernanceOperations;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.core.governance.module.Message;
import org.ferrohsm.core.governance.module.ModuleCode;
import org.ferrohsm.core.governance.policy.ApprovalTerms;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.service.GovernanceService;

/** Policies, approvers and requests in this process. */
record LocalGovernance(LocalAdministration hsm) implements GovernanceOperations {

    @Override
    public void checkPolicy(byte[] text) {
        service().checkNew(text);
    }

    @Override
    public Optional<PolicyText> policy(long session) {
        return service().activePolicy(hsm.token(session)).map(policy -> new PolicyText(policy.text(), policy.hash()));
    }

    @Override
    public void applyPolicy(long session, byte[] text) {
        applyPolicyWithModules(session, text, List.of());
    }

    @Override
    public void applyPolicyWithModules(long session, byte[] text, List<byte[]> modules) {
        service()
                .apply(
                        hsm.session(session),
                        text,
                        modules.stream()
                                .map(code -> ModuleCode.of("a file", code))
                                .toList(),
                        hsm.services().clients().list(hsm.token(session)).stream()
                                .map(ClientInfo::client)
                                .toList());
    }

    @Override
    public Explanation explain(long session, long key, String operation, Optional<Long> mechanism) {
        return explanation(service().explain(hsm.session(session), key, named(operation), mechanism.orElse(null)));
    }

    @Override
    public Explanation explainMessage(
            long session, long key, String operation, Optional<Long> mechanism, byte[] message) {
        if (!named(operation).hasMessage()) {
            throw Fault.ARGUMENTS_BAD.because("only sign, encrypt and decrypt have data that a module can see");
        }
        return explanation(service()
                .explain(
                        hsm.session(session),
                        key,
                        named(operation),
                        mechanism.orElse(null),
                        true,
                        Message.of(message)));
    }

    private static GovernedOperation named(String operation) {
        return Arrays.stream(GovernedOperation.values())
                .filter(each -> each.toString().equals(operation))
                .findFirst()
                .orElseThrow(() -> Fault.ARGUMENTS_BAD.because("policies have no operation named " + operation));
    }

    static Explanation explanation(Decision ofRules) {
        Decision decision = ofRules instanceof Decision.AsksModules asks ? asks.otherwise() : ofRules;
        Optional<ApprovalTerms> terms =
                decision instanceof Decision.NeedsApproval needs ? Optional.of(needs.terms()) : Optional.empty();
        return new Explanation(
                ruling(decision),
                ofRules.reason(),
                terms.map(usual -> usual.quorum().toString()),
                terms.map(ApprovalTerms::breakGlass)
                        .map(glass -> new EmergencyQuorum(
                                glass.quorum().toString(), glass.after().toString())));
    }

    private static Ruling ruling(Decision decision) {
        if (decision instanceof Decision.Allow allow) {
            return allow.limits().isEmpty() ? Ruling.ALLOWED : Ruling.COUNTED;
        }
        return decision instanceof Decision.Deny ? Ruling.DENIED : Ruling.NEEDS_APPROVAL;
    }

    @Override
    public List<Enrollment> approvers(long session) {
        return service().people(hsm.token(session)).all().stream()
                .map(one -> new Enrollment(
                        one.name(), one.person(), one.key(), List.copyOf(one.groups()), List.copyOf(one.accounts())))
                .toList();
    }

    @Override
    public void removeApprover(long session, String name) {
        service().remove(hsm.session(session), name);
    }

    @Override
    public List<byte[]> requests(long session) {

        return service().requests(hsm.token(session)).stream()
                .map(RequestRecord::encode)
                .toList();
    }

    @Override
    public Optional<byte[]> request(long session, UUID id) {
        return service().request(hsm.token(session), id).map(RequestRecord::encode);
    }

    @Override
    public Optional<byte[]> changeText(long session, UUID id) {
        return service().changeText(hsm.token(session), id);
    }

    @Override
    public String state(long session, UUID id) {
        return service().standing(hsm.token(session), id).name();
    }

    @Override
    public byte[] vote(long session, UUID id, byte[] vote) {
        return service().vote(hsm.token(session), id, decode(vote)).encode();
    }

    static Vote decode(byte[] vote) {
        try {
            return Vote.decode(vote);
        } catch (CborException e) {
            throw Fault.DATA_INVALID.because("the vote is damaged: " + e.getMessage(), e);
        }
    }

    @Override
    public long revision() {
        return service().revision();
    }

    private GovernanceService service() {
        return hsm.runtime().governance();
    }
}
