// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The policy, the approvers and the requests of a session's token. Requests and votes are passed in their canonical
 * encoding (docs/spec/approval.md), so that an approver signs exactly the bytes that they were shown.
 */
public interface GovernanceOperations {
    /** A policy document as it was approved. */
    record PolicyText(byte[] text, byte[] digest) {}

    /** An approver's public key, with the person's groups and accounts. */
    record Enrollment(String name, String person, byte[] key, List<String> groups, List<String> accounts) {}

    /** What a policy decides for an operation. */
    enum Ruling {
        ALLOWED,
        COUNTED,
        NEEDS_APPROVAL,
        DENIED
    }

    /** The smaller quorum that is enough in an emergency, once a request has waited for {@code after} (ISO 8601). */
    record EmergencyQuorum(String quorum, String after) {}

    /** A ruling and the rule behind it. */
    record Explanation(Ruling ruling, String reason, Optional<String> quorum, Optional<EmergencyQuorum> emergency) {}

    /** Fails unless the document is a policy that names only supported mechanisms. */
    void checkPolicy(byte[] text);

    /** The policy in force. */
    Optional<PolicyText> policy(long session);

    /** For the SO: proposes a policy, or puts it in force once it is approved. */
    void applyPolicy(long session, byte[] text);

    /** The same with the code of the policy's modules. Those of the policy in force can be left out. */
    void applyPolicyWithModules(long session, byte[] text, List<byte[]> modules);

    /** Like {@link #explain}, with what is to be signed, encrypted or decrypted, so that modules can answer. */
    Explanation explainMessage(long session, long key, String operation, Optional<Long> mechanism, byte[] message);

    /** What the policy would decide now, if no module objects to the message. Nothing is done or requested. */
    Explanation explain(long session, long key, String operation, Optional<Long> mechanism);

    List<Enrollment> approvers(long session);

    /** For the SO: removes an approver. */
    void removeApprover(long session, String name);

    /** The open requests with their votes, oldest first. */
    List<byte[]> requests(long session);

    /** One request with its votes, open or not. */
    Optional<byte[]> request(long session, UUID id);

    /** The text that a request for a change or a policy is about (docs/spec/apply.md). The caller checks it against the request. */
    Optional<byte[]> changeText(long session, UUID id);

    /** The name of a request's state, taking its deadlines into account. */
    String state(long session, UUID id);

    /** Casts a signed vote, which needs no login, and returns the request as it is afterwards. */
    byte[] vote(long session, UUID id, byte[] vote);

    /** A number that changes whenever a request may have changed. */
    long revision();
}
