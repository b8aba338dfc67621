// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.walk.keys;

import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Clock;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.GovernanceOperations;
import org.ferrohsm.core.admin.PeopleOperations;
import org.ferrohsm.core.admin.PeopleOperations.PersonKey;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.governance.approval.Vote;
import org.ferrohsm.interop.walk.Answer;
import org.ferrohsm.interop.walk.Node;

/** An officer and a custodian, who approve whatever they are asked. The walk learns from them whom a call needed. */
final class Approvers {
    private static final Map<String, KeyPair> KEYS = Map.of(Policy.OFFICERS, newKey(), Policy.CUSTODIANS, newKey());

    private final GovernanceOperations governance;
    private final PeopleOperations people;
    private final long session;
    private final Clock clock;

    /** The groups that have approved each request, until it is used. */
    private final Map<UUID, Set<String>> approved = new HashMap<>();

    Approvers(Administration admin, long session, Clock clock) {
        this.governance = admin.governance();
        this.people = admin.people();
        this.session = session;
        this.clock = clock;
    }

    private static KeyPair newKey() {
        return Node.unchecked(() -> KeyPairGenerator.getInstance("Ed25519").generateKeyPair());
    }

    private static byte[] publicKey(KeyPair pair) {
        return Arrays.copyOfRange(pair.getPublic().getEncoded(), 12, 44);
    }

    /** Enrols both and puts the policy in force, if the session is the security officer's. */
    void putInForce(Policy policy) {
        KEYS.forEach((group, pair) -> people.enroll(
                session, List.of(new PersonKey(group, group, publicKey(pair), List.of(group), List.of(), List.of()))));
        try {
            governance.applyPolicy(session, policy.text());
        } catch (HsmException e) {
            if (!approveAll()) {
                throw e;
            }
            governance.applyPolicy(session, policy.text());
        }
    }

    /** Whether there was anything to approve. */
    boolean approveAll() {
        List<RequestRecord> waiting = open(RequestState.PENDING);
        for (RequestRecord record : waiting) {
            approved.put(
                    record.request().id(),
                    KEYS.keySet().stream()
                            .filter(group -> votes(group, record, Verdict.APPROVE))
                            .collect(Collectors.toSet()));
        }
        return !waiting.isEmpty();
    }

    /** The groups whose approval has been used since this was last asked. */
    Set<String> spent() {
        Set<String> groups = new TreeSet<>();
        for (UUID request : Set.copyOf(approved.keySet())) {
            if (governance.state(session, request).equals(RequestState.CONSUMED.name())) {
                groups.addAll(Objects.requireNonNull(approved.remove(request)));
            }
        }
        return groups;
    }

    /** Ends all open requests, so that a later step cannot use them. */
    void clear() {
        for (String group : KEYS.keySet()) {
            open(RequestState.PENDING).forEach(record -> votes(group, record, Verdict.DENY));
            open(RequestState.APPROVED).forEach(record -> votes(group, record, Verdict.REVOKE));
        }
        approved.clear();
    }

    private List<RequestRecord> open(RequestState state) {
        return governance.requests(session).stream()
                .map(RequestRecord::decode)
                .filter(record -> record.state() == state)
                .toList();
    }

    /** The token refuses the vote of a group that was not asked. */
    private boolean votes(String group, RequestRecord record, Verdict verdict) {
        KeyPair pair = Objects.requireNonNull(KEYS.get(group));
        return Answer.of(() -> {
                    byte[] digest = record.request().digest();
                    long now = clock.millis();
                    Signature signature = Signature.getInstance("Ed25519");
                    signature.initSign(pair.getPrivate());
                    signature.update(Vote.signed(digest, verdict, publicKey(pair), now));
                    Vote vote = new Vote(digest, verdict, publicKey(pair), now, signature.sign());
                    return governance.vote(session, record.request().id(), vote.encode());
                })
                .done();
    }
}
