// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.change.Fields;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.governance.people.People;
import org.ferrohsm.core.governance.policy.ApprovalTerms;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.text.Glob;

/** Compares the keys and clients of a plan with its policy: which uses could never be approved, need no approval, or are always denied. */
record KeyQuorums(Plan plan, PolicyDocument policy) {
    private static final int MOST_USELESS = 10;

    /** Refuses a change after which the use of one of its keys could never be approved, although each rule has enough people. */
    void check() {
        if (plan.file.isFromToken()) {
            plan.after(Kind.KEY).forEach((label, key) -> check(facts(key, label), SourceLine.NONE));
            return;
        }
        plan.file
                .all(Kind.KEY)
                .forEach((label, declared) -> plan.after(Kind.KEY, label)
                        .map(key -> facts(key, label))
                        .ifPresent(key -> check(key, declared.line())));
    }

    /** A clause for each key of the file that the change adds or touches, and that no rule guards. A new policy touches them all. */
    List<String> unguarded() {
        List<String> clauses = new ArrayList<>();
        for (String label : policy.hasQuorum() ? plan.file.all(Kind.KEY).keySet() : Set.<String>of()) {
            plan.after(Kind.KEY, label)
                    .filter(key -> plan.change().newPolicy().isPresent()
                            || !plan.held.get(Kind.KEY, label).equals(Optional.of(key)))
                    .ifPresent(key -> policy.openUses(facts(key, label))
                            .filter(use -> key.list("usage").contains(use.toString()))
                            .forEach(use -> clauses.add(
                                    "the key " + KeyWording.quoted(label) + " can " + use + " WITHOUT approval")));
        }
        return clauses;
    }

    /** A clause for each right that a client has for a key, and that the policy never lets it use. */
    List<String> uselessRights() {
        Map<String, Fields> keys = plan.after(Kind.KEY);
        return plan.after(Kind.CLIENT).entrySet().stream()
                .flatMap(client -> keys.entrySet().stream()
                        .filter(key -> Glob.matchesAny(client.getValue().list("keys"), key.getKey()))
                        .flatMap(
                                key -> uselessRights(client.getKey(), client.getValue(), key.getKey(), key.getValue())))
                .limit(MOST_USELESS)
                .toList();
    }

    /** Only a key's own usage counts, since no rule is the reason why a key that signs cannot decrypt. */
    private Stream<String> uselessRights(String name, Fields client, String label, Fields key) {
        return client.list("allow").stream()
                .filter(key.list("usage")::contains)
                .flatMap(right -> GovernedOperation.named(right).stream())
                .flatMap(use ->
                        policy.bars(RequesterId.ofClient(name, client.list("owners")), use, facts(key, label)).stream()
                                .map(why -> "the client " + name + " cannot " + use + " with the key "
                                        + KeyWording.quoted(label) + ", because " + why));
    }

    private void check(KeyFacts key, SourceLine line) {
        for (GovernedOperation operation : GovernedOperation.values()) {
            policy.approvalFor(operation, key).ifPresent(terms -> {
                String need = "`" + operation + "` with the key " + key.label() + " needs " + terms.quorum();
                if (!isMet(terms, RequesterId.NOBODY)) {
                    throw line.wrong(need + ", and a person counts for only one group: add people, or lower a count");
                }
                plan.file.all(Kind.CLIENT).forEach((name, client) -> {
                    Fields fields = client.fields();
                    if (fields.list("keys").contains(key.label())
                            && fields.list("allow").contains(operation.toString())
                            && !isMet(terms, RequesterId.ofClient(name, fields.list("owners")))) {
                        throw client.line()
                                .wrong(need + ", and owners cannot approve the requests of " + name
                                        + ": add people, or choose another owner");
                    }
                });
            });
        }
    }

    /** Those who have been invited count too. */
    private boolean isMet(ApprovalTerms terms, RequesterId requester) {
        Map<String, Set<String>> voters = People.groupsByPerson(plan.approvers().stream()
                .filter(approver -> terms.passkeys() || !approver.hasPasskey())
                .filter(approver -> !approver.asks(requester))
                .toList());
        plan.missing.forEach(each -> voters.put(each.person(), Set.copyOf(groupsOf(each.person()))));
        voters.keySet().removeIf(requester::names);
        return terms.quorum().isMetBy(voters.values());
    }

    private List<String> groupsOf(String person) {
        return Objects.requireNonNull(plan.file.people.get(person)).fields().list("groups");
    }

    /** What rules see of the object that holds the secret. */
    static KeyFacts facts(Fields key, String label) {
        boolean isSecret = KeySpec.find(key.text("type"))
                .filter(spec -> spec.type().isSecret())
                .isPresent();
        return new KeyFacts(Set.copyOf(key.list("tags")), isSecret ? Cko.CKO_SECRET_KEY : Cko.CKO_PRIVATE_KEY, label);
    }
}
