// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.access.Names;
import org.ferrohsm.core.admin.ChangeOperations.TaskKind;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.SignInFile;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.change.Fields;
import org.ferrohsm.core.governance.change.GovernanceFields;
import org.ferrohsm.core.governance.change.Item;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.governance.people.Approver;
import org.ferrohsm.core.governance.policy.ApprovalTerms;
import org.ferrohsm.core.governance.policy.PolicyRule;

/**
 * The edits by which a person joins, leaves or is replaced.
 *
 * @param isExpected whether an invitation or an open request names the person who leaves
 */
record PersonTasks(TaskDraft draft, boolean isExpected) {
    private static final List<String> ROLES = List.of("groups", "allow", "accounts");

    /** {@code addition} declares the person who joins, if there is one. */
    void edit(Optional<DeclaredToken> addition) {
        Optional<String> leaver =
                Optional.of(draft.task.name()).filter(name -> draft.task.kind() != TaskKind.ADD_PERSON);
        leaver.ifPresent(this::leave);
        addition.ifPresent(file -> file.people.forEach((person, roles) -> join(person, roles.fields(), file)));
        signIns(leaver);
        draft.editAccounts((rule, accounts) -> {
            draft.token.people.forEach((person, roles) -> {
                if (listsAllOf(rule, roles.fields().list("groups"))) {
                    accounts.add(person);
                }
            });
            leaver.ifPresent(person -> strike(person, accounts));
        });
    }

    /** Somebody who is there already keeps their keys and roles, and gains the new ones. */
    private void join(String person, Fields wanted, DeclaredToken file) {
        List<Approver> own = draft.held.people.keysOf(person);
        Fields roles = own.stream().map(GovernanceFields::of).reduce(wanted, PersonTasks::withRoles);
        draft.token.people.put(person, new Declared(roles, SourceLine.NONE));
        file.all(Kind.APPROVER).forEach((name, key) -> {
            if (draft.token.all(Kind.APPROVER).containsKey(name)
                    && own.stream()
                            .noneMatch(each -> GovernanceFields.of(each)
                                    .text("key")
                                    .equals(key.fields().text("key")))) {
                throw Fault.ARGUMENTS_BAD.because("there is another key named " + name
                        + " already: to replace a person's key, use `ferrohsm approver enroll`");
            }
            draft.held
                    .people
                    .with(HexFormat.of().parseHex(key.fields().text("key")))
                    .filter(holder -> !holder.person().equals(person))
                    .ifPresent(holder -> {
                        throw Fault.ARGUMENTS_BAD.because(
                                "that key is " + holder.person() + "'s: " + person + " needs a key of their own");
                    });
            draft.put(Kind.APPROVER, name, roles.with("key", key.fields().list("key")));
        });
        own.forEach(key -> draft.put(Kind.APPROVER, key.name(), withRoles(GovernanceFields.of(key), wanted)));
    }

    private static Fields withRoles(Fields fields, Fields more) {
        Fields all = fields;
        for (String role : ROLES) {
            all = all.withSet(
                    role,
                    Stream.concat(fields.list(role).stream(), more.list(role).stream())
                            .toList());
        }
        return all;
    }

    private void leave(String person) {
        Names.requireName(person);
        draft.task.successor().ifPresent(Names::requireName);
        if (draft.task.successor().equals(Optional.of(person))) {
            throw Fault.ARGUMENTS_BAD.because(person
                    + " cannot be their own successor. For a new key, run `ferrohsm approver invite " + person + "`");
        }
        List<Approver> keys = draft.held.people.keysOf(person);
        for (Approver key : keys) {
            draft.token.all(Kind.APPROVER).remove(key.name());
            draft.steps.remembered().add(Removals.ofKey(key.name(), GovernanceFields.of(key)));
        }
        draft.steps.remembered().addAll(Removals.ofKeysRemovedByHand(draft.held));
        List<String> clients = draft.held.ownedBy(person);
        clients.forEach(client -> handOver(client, person));
        List<String> pins = draft.held.pinsOf(person).stream()
                .map(role -> role.name().toLowerCase(Locale.ROOT))
                .toList();
        if (!pins.isEmpty()) {
            draft.steps
                    .items()
                    .add(new Item(Kind.PIN, person, Optional.of(Fields.NONE.withSet("roles", pins)), Optional.empty()));
        }
        // A repeat must succeed, but a mistyped name must not pass for a removal.
        if (keys.isEmpty()
                && clients.isEmpty()
                && pins.isEmpty()
                && !isExpected
                && Collections.disjoint(
                        draft.held.seen,
                        List.of(
                                Removals.ofPerson(person),
                                Kind.APPROVER + " " + person,
                                PeoplePlan.JOINING + person))) {
            throw Fault.ARGUMENTS_BAD.because("the token knows nobody named " + person
                    + ": see `ferrohsm approver list`, `ferrohsm user list` and `ferrohsm client list`");
        }
        draft.steps.remembered().add(Removals.ofPerson(person));
    }

    /** A former owner knows the client's secrets, so they all end. The plan replaces the one for JWTs, which only the service has. */
    private void handOver(String name, String person) {
        Fields client = TaskDraft.declared(draft.held.get(Kind.CLIENT, name).orElseThrow());
        Set<String> owners = new TreeSet<>(client.list("owners"));
        owners.remove(person);
        draft.steps.remembered().add(Removals.ofOwner(person, name));
        draft.task.successor().ifPresent(owners::add);
        if (owners.isEmpty()) {
            throw Fault.ARGUMENTS_BAD.because(person + " is the only owner of the client " + name
                    + ": name the next one with --successor, or remove the client first");
        }
        draft.put(Kind.CLIENT, name, client.withSet("owners", owners));
        List<CredentialInfo> ended = draft.held.otherCredentials.getOrDefault(name, List.of()).stream()
                .filter(credential -> credential.expires() > draft.held.now.toEpochMilli())
                .toList();
        if (ended.stream().anyMatch(TaskDraft::isApiToken)) {
            draft.addApiToken(name);
            draft.steps
                    .notes()
                    .add("The API tokens of " + name + " end with this change, because " + person
                            + " may know them. Give its programs the new one.");
        }
        if (draft.removeCredentials(name, KmipCredential::isNamed)) {
            draft.steps
                    .notes()
                    .add("Warning: the KMIP certificates of " + name + " end with this change, because " + person
                            + " may have their private keys. Make a new one with `ferrohsm client kmip " + name
                            + "` before the client next needs a key.");
        }
        if (!ended.stream().allMatch(TaskDraft::isApiToken)) {
            draft.steps
                    .notes()
                    .add("Warning: the credentials of " + name + " from " + ClientTasks.OTHER_COMMANDS
                            + " end with this change, because " + person + " may know them. Run that command again.");
        }
    }

    /** The service's own client exists for as long as somebody may suspend keys. The plan chooses its owner. */
    private void signIns(Optional<String> leaver) {
        Optional<String> user = Stream.concat(
                        draft.token.all(Kind.APPROVER).values().stream(), draft.token.people.values().stream())
                .map(Declared::fields)
                .filter(key -> key.list("allow").contains(Right.SUSPEND.toString()))
                .map(key -> key.text("person"))
                .findFirst();
        Optional<Fields> client = draft.held.get(Kind.CLIENT, SignInFile.CLIENT);
        if (user.isEmpty()
                && leaver.isPresent()
                && client.filter(fields -> SignInCredential.isImplied(SignInFile.CLIENT, fields))
                        .isPresent()) {
            draft.removeClient(SignInFile.CLIENT);
        } else if (client.isEmpty()
                && SignInCredential.people(draft.held.people.all()).isEmpty()) {
            user.ifPresent(owner -> SignInCredential.declare(draft.token, owner, SourceLine.NONE));
        }
    }

    /** Whether a rule lists by name everybody in one of these groups, which votes under it. That is how it says "group" in format 2. */
    private boolean listsAllOf(PolicyRule rule, List<String> groups) {
        ApprovalTerms terms = rule.approval();
        return terms != null
                && groups.stream()
                        .filter(group -> terms.quorum().counts().containsKey(group))
                        .map(draft.held.people::members)
                        .anyMatch(
                                members -> !members.isEmpty() && rule.accounts().containsAll(members));
    }

    /** Otherwise the next person of that name could ask. */
    private void strike(String person, Set<String> accounts) {
        if (accounts.remove(person) && draft.task.kind() == TaskKind.REPLACE_PERSON) {
            draft.task.successor().ifPresent(accounts::add);
        }
        if (accounts.remove(RequesterId.ownerAccount(person))) {
            draft.task.successor().map(RequesterId::ownerAccount).ifPresent(accounts::add);
        }
    }
}
