// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.admin.ChangeOperations.Task;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.governance.change.Fields;
import org.ferrohsm.core.governance.change.GovernanceFields;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.governance.policy.PolicyEdits;
import org.ferrohsm.core.governance.policy.PolicyRule;

/** A token as it is, declared as a file would declare it, for a task to edit. Unedited, it changes nothing. */
final class TaskDraft {
    /** What the token knows of an item, and no file says. */
    private static final List<String> UNDECLARED = List.of("credentials", "evidence", "id", "account", "other-keys");

    final Task task;
    final TokenState held;
    final DeclaredToken token = new DeclaredToken("", Optional.empty(), SourceLine.NONE, "");
    final TaskSteps steps = new TaskSteps(new TreeSet<>(), new ArrayList<>(), new TreeSet<>(), new ArrayList<>());

    /** The SO who runs the task. */
    final RequesterId requester;

    TaskDraft(Task task, TokenState held, RequesterId requester) {
        this.task = task;
        this.held = held;
        this.requester = requester;
        token.task = Optional.of(steps);
        for (Kind kind : List.of(Kind.APPROVER, Kind.CLIENT, Kind.CREDENTIAL, Kind.ISSUER, Kind.WEBHOOK)) {
            held.all(kind).forEach((name, fields) -> put(kind, name, declared(fields)));
        }
    }

    /** An item of the token without the fields that no file has. */
    static Fields declared(Fields held) {
        Fields fields = held;
        for (String field : UNDECLARED) {
            fields = fields.without(field);
        }
        return fields;
    }

    void put(Kind kind, String name, Fields fields) {
        token.all(kind).put(name, new Declared(fields, SourceLine.NONE));
    }

    void removeClient(String name) {
        token.all(Kind.CLIENT).remove(name);
        removeCredentials(name, item -> true);
    }

    /** Removes those of a client's credentials whose items' names pass the test, and says whether there were any. Certificates are remembered. */
    boolean removeCredentials(String client, Predicate<String> test) {
        List<String> items = KmipCredential.ofClient(client, token.all(Kind.CREDENTIAL)).stream()
                .filter(test)
                .toList();
        items.forEach(item -> token.all(Kind.CREDENTIAL).remove(item));
        items.stream()
                .filter(KmipCredential::isNamed)
                .map(Removals::ofCredential)
                .forEach(steps.remembered()::add);
        return !items.isEmpty();
    }

    void addApiToken(String client) {
        steps.items().add(ApiTokenItem.of(client, task.days(), requester));
    }

    /** Whether a credential is an API token that works under any account. */
    static boolean isApiToken(CredentialInfo credential) {
        return !credential.certificate() && credential.account().isEmpty();
    }

    /** Edits the lists of who can ask, in the rules that have one. A policy that names groups needs no edit. */
    void editAccounts(BiConsumer<PolicyRule, Set<String>> edit) {
        held.get(Kind.POLICY, "").map(GovernanceFields::policy).ifPresent(text -> {
            byte[] edited = PolicyEdits.withAccounts(text, rule -> {
                Set<String> accounts = new TreeSet<>(rule.accounts());
                edit.accept(rule, accounts);
                if (accounts.isEmpty()) {
                    steps.notes()
                            .add("The " + rule.named() + " goes on naming " + String.join(", ", rule.accounts())
                                    + ", because anybody could ask under a rule without \"accounts\".");
                }
                return accounts;
            });
            put(Kind.POLICY, "", GovernanceFields.ofPolicy(edited));
        });
    }
}
