// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.access.Clients;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.SignInFile;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.change.Fields;
import org.ferrohsm.core.governance.change.Item;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.core.text.Glob;

/** The edits by which a project is added or removed, and by which credentials are renewed. */
record ClientTasks(TaskDraft draft) {
    /** What makes the credentials that no change can make. */
    static final String OTHER_COMMANDS = "`client remote`, `client kmip`, `client jwt` or `client certificate`";

    /** {@code addition} declares the client, and the keys that are made for it. */
    void addProject(DeclaredToken addition) {
        String name = draft.task.name();
        Fields client = Optional.ofNullable(addition.all(Kind.CLIENT).get(name))
                .orElseThrow(() -> Fault.ARGUMENTS_BAD.because("the task does not declare the client " + name))
                .fields();
        Optional<Fields> jwt =
                Optional.ofNullable(addition.all(Kind.CREDENTIAL).get(name)).map(Declared::fields);
        if (draft.held.get(Kind.CLIENT, name).isPresent()) {
            requireSame(name, client, jwt);
        } else {
            addition.all(Kind.KEY).keySet().forEach(this::requireNew);
            for (String label : client.list("keys")) {
                if (draft.held.get(Kind.KEY, label).isPresent() && !draft.held.active.contains(label)) {
                    throw Fault.ARGUMENTS_BAD.because(
                            "the key " + label + " is not active, so the project could not sign."
                                    + " If it is suspended, first run `ferrohsm key resume " + label + "`");
                }
            }
            draft.put(Kind.CLIENT, name, client);
            jwt.ifPresentOrElse(identity -> draft.put(Kind.CREDENTIAL, name, identity), () -> draft.addApiToken(name));
        }
        addition.all(Kind.KEY).forEach((label, key) -> draft.put(Kind.KEY, label, key.fields()));
        List<KeyFacts> keys = client.list("keys").stream()
                .map(label -> facts(label, addition))
                .toList();
        RequesterId job = RequesterId.ofClient(name, client.list("owners"));
        draft.editAccounts((rule, accounts) -> {
            if (keys.stream().anyMatch(key -> rule.covers(GovernedOperation.SIGN, key))
                    && !rule.deny()
                    && !draft.held.policy.orElseThrow().admits(rule, job, group -> false)) {
                accounts.add(job.account());
            }
        });
    }

    /** A repeat must succeed, but must not change a project that works. */
    private void requireSame(String name, Fields client, Optional<Fields> jwt) {
        if (!draft.held.get(Kind.CLIENT, name).map(TaskDraft::declared).equals(Optional.of(client))
                || !draft.held
                        .get(Kind.CREDENTIAL, name)
                        .map(TaskDraft::declared)
                        .equals(jwt)) {
            throw Fault.ARGUMENTS_BAD.because(
                    "there is another client " + name
                            + " already: choose another name, or change it with `ferrohsm apply --export` and `ferrohsm apply`");
        }
        if (jwt.isEmpty()) {
            draft.steps
                    .notes()
                    .add("An API token is shown only once. `ferrohsm client renew " + name + "` makes another.");
        }
    }

    private void requireNew(String label) {
        if (draft.held.get(Kind.KEY, label).isPresent() || draft.held.obstacles.containsKey(label)) {
            throw Fault.ARGUMENTS_BAD.because("there is a key " + label
                    + " already: choose another name, or let the project use that key with --key " + label);
        }
    }

    private KeyFacts facts(String label, DeclaredToken addition) {
        return Optional.ofNullable(addition.all(Kind.KEY).get(label))
                .map(Declared::fields)
                .or(() -> draft.held.get(Kind.KEY, label))
                .map(key -> KeyQuorums.facts(key, label))
                .orElseThrow(
                        () -> Fault.ARGUMENTS_BAD.because("there is no key " + label + ": see `ferrohsm key list`"));
    }

    /** Its own keys are suspended, because that can be undone, and an OpenPGP key may still have to be revoked. */
    void removeProject() {
        String name = draft.task.name();
        String title = Removals.ofProject(name);
        Optional<Fields> client = draft.held.get(Kind.CLIENT, name);
        if (client.isEmpty() && !draft.held.seen.contains(title)) {
            throw Clients.unknown(name);
        }
        if (client.filter(fields -> !fields.list("evidence").isEmpty() || SignInCredential.isImplied(name, fields))
                .isPresent()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the client " + name + " is no project: `ferrohsm client remove` removes it");
        }
        draft.steps.remembered().add(title);
        draft.removeClient(name);
        draft.editAccounts((rule, accounts) -> accounts.remove(RequesterId.clientLogin(name)));
        for (String label : client.orElse(Fields.NONE).list("keys")) {
            draft.held
                    .get(Kind.KEY, label)
                    .filter(key -> draft.held.active.contains(label))
                    .ifPresent(key -> stop(label, key));
        }
    }

    private void stop(String label, Fields key) {
        boolean isShared = draft.token.all(Kind.CLIENT).entrySet().stream()
                .anyMatch(other -> canSign(other.getKey(), other.getValue().fields(), KeyQuorums.facts(key, label)));
        if (draft.task.keepsKeys()
                || isShared
                || !ProjectKeys.of(draft.task.name()).contains(label)) {
            draft.steps.notes().add("The key " + label + " stays active" + (isShared ? ", for another client." : "."));
            return;
        }
        draft.steps
                .items()
                .add(new Item(Kind.KEY, label, Optional.of(key), Optional.of(key.with("state", "suspended"))));
        draft.steps
                .notes()
                .add("The key " + label
                        + " is suspended by this change, and is kept. Those who have its public key still trust it."
                        + " `ferrohsm key resume` brings it back, and `ferrohsm key destroy` ends it.");
    }

    private boolean canSign(String name, Fields client, KeyFacts key) {
        return client.list("allow").contains(Right.SIGN.toString())
                && Glob.matchesAny(client.list("keys"), key.label())
                && draft.held
                        .policy
                        .flatMap(policy -> policy.bars(
                                RequesterId.ofClient(name, client.list("owners")), GovernedOperation.SIGN, key))
                        .isEmpty();
    }

    /** Without a name, it renews what ends soon or has ended. The old credentials work until they expire. */
    void renew() {
        String name = draft.task.name();
        if (name.isEmpty()) {
            draft.steps.renewals().addAll(draft.held.due);
            long soon = draft.held.now.plus(TokenState.RENEW_BEFORE).toEpochMilli();
            draft.held.otherCredentials.forEach((client, credentials) -> credentials.stream()
                    .filter(TaskDraft::isApiToken)
                    .map(CredentialInfo::expires)
                    .max(Long::compare)
                    .filter(end -> end < soon)
                    .ifPresent(end -> draft.addApiToken(client)));
            return;
        }
        List<String> people = SignInCredential.people(draft.held.people.all());
        if (name.equals(SignInFile.CLIENT)
                && !people.isEmpty()
                && SignInCredential.isImplied(
                        name, draft.held.get(Kind.CLIENT, name).orElse(Fields.NONE))) {
            draft.removeClient(name);
            SignInCredential.declare(draft.token, people.get(0), SourceLine.NONE);
        } else if (draft.held.get(Kind.CLIENT, name).isEmpty()) {
            throw Clients.unknown(name);
        }
        draft.steps.renewals().add(name);
        List<CredentialInfo> others = draft.held.otherCredentials.getOrDefault(name, List.of());
        boolean hasApiToken = others.stream().anyMatch(TaskDraft::isApiToken);
        if (hasApiToken) {
            draft.addApiToken(name);
        } else if (!draft.token.all(Kind.CREDENTIAL).containsKey(name)) {
            throw Fault.ARGUMENTS_BAD.because(
                    "the client " + name + " has no API token, and no credential from `apply` or `project add`:"
                            + " make one with `client token`, " + OTHER_COMMANDS);
        }
        if (!others.stream().allMatch(TaskDraft::isApiToken)) {
            draft.steps
                    .notes()
                    .add("The credentials of " + name + " from " + OTHER_COMMANDS
                            + " are not renewed: run that command again.");
        }
    }
}
