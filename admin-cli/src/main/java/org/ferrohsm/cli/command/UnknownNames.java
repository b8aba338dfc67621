// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.apply.DeclaredToken;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.governance.policy.PolicyReader;
import org.ferrohsm.core.text.Spelling;

/** Warns of names that stand for nothing in a token. They are not refused, because what they name can be created later. */
public final class UnknownNames {

    /** Shorter names that differ in two letters are other names, such as dev and eve. */
    private static final int LONG_NAME = 6;

    private final Invocation invocation;
    private final Set<String> issuers = new TreeSet<>();
    private final Set<String> clients = new TreeSet<>();
    private final Set<String> people = new TreeSet<>();
    private final Set<String> groups = new TreeSet<>();
    private Predicate<String> hasKey = label -> false;

    private UnknownNames(Invocation invocation) {
        this.invocation = invocation;
    }

    /** For a token that is still to be created. */
    public static UnknownNames inNewToken(Invocation invocation) {
        return new UnknownNames(invocation);
    }

    /** The session is the SO's. */
    public static UnknownNames in(Invocation invocation, Hsm hsm, Session session) {
        UnknownNames names = new UnknownNames(invocation);
        Administration admin = hsm.admin();
        long handle = session.handle();
        admin.issuers()
                .list(handle)
                .forEach(issuer -> names.issuers.add(issuer.settings().name()));
        admin.clients()
                .list(handle)
                .forEach(info -> names.clients.add(info.client().name()));
        admin.people().keys(handle).forEach(key -> {
            names.people.add(key.person());
            names.groups.addAll(key.groups());
        });
        admin.tokens().users(handle).forEach(user -> names.people.add(user.name()));
        names.hasKey = label -> !admin.keys()
                .find(handle, Template.builder().put(Cka.CKA_LABEL, label).build())
                .isEmpty();
        return names;
    }

    /** The groups of an approver, if a policy is in force. */
    public static void checkGroups(Invocation invocation, Hsm hsm, Session session, Collection<String> groups) {
        policy(hsm, session)
                .ifPresent(policy -> new UnknownNames(invocation)
                        .warnUnless(
                                policy.groups(),
                                groups,
                                "the policy has no group ",
                                ", so its votes count for nothing"));
    }

    /** A token with a policy refuses unknown tags by itself. */
    public static void checkTags(Invocation invocation, Hsm hsm, Session session) {
        if (policy(hsm, session).isEmpty()) {
            invocation.remark(
                    "Warning: the token has no policy, so a key with tags cannot be used until one names them.");
        }
    }

    /** What the file declares counts as existing. */
    public void check(DeclaredToken file) {
        issuers.addAll(file.issuers());
        people.addAll(file.people());
        groups.addAll(file.groups());
        file.clients().forEach(client -> clients.add(client.name()));
        hasKey = ((Predicate<String>) file.keys()::contains).or(hasKey);
        file.clients().forEach(this::check);
        file.policy().map(PolicyReader::read).ifPresent(this::check);
    }

    public void check(Client client) {
        warnUnless(
                issuers,
                client.issuers(),
                "the token has no issuer ",
                ", so " + client.name() + " gets no JWTs from it");
        if (!client.rights().contains(Right.CREATE) && !client.rights().contains(Right.UNWRAP)) {
            checkLabels(client.keys(), "the client " + client.name());
        }
        // An owner need not be enrolled. But an approver whose name is mistyped here can approve the client's requests.
        for (String owner : client.owners()) {
            if (!people.contains(owner)) {
                nearest(owner, people)
                        .ifPresent(person -> invocation.remark("Warning: the token does not know the owner "
                                + PlainText.quoted(owner) + " of " + client.name() + ". If you mean " + person
                                + ", correct it, or " + person + " will not count as an owner."));
            }
        }
    }

    public void check(PolicyDocument policy) {
        policy.rules().forEach(rule -> {
            checkLabels(rule.labels(), "the " + rule.named());
            List<String> named = rule.clients().stream()
                    .filter(client -> !client.contains("*"))
                    .toList();
            warnUnless(clients, named, "the token has no client ", ", which the " + rule.named() + " names");
            if (policy.format() >= PolicyDocument.WITH_GROUPS) {
                warnUnless(groups, rule.groups(), "nobody is in the group ", ", which the " + rule.named() + " names");
            } else if (!rule.groups().isEmpty() || named.size() < rule.clients().size()) {
                invocation.remark("Warning: the groups and patterns in the \"accounts\" of the " + rule.named()
                        + " admit nobody, unless the policy has \"ferrohsm-policy\": " + PolicyDocument.WITH_GROUPS
                        + ".");
            }
        });
    }

    private void checkLabels(Collection<String> patterns, String user) {
        patterns.stream()
                .filter(label -> !label.contains("*") && !hasKey.test(label))
                .forEach(label -> invocation.remark(
                        "Warning: the token has no key " + PlainText.quoted(label) + ", which " + user + " names."));
    }

    private void warnUnless(Set<String> known, Collection<String> names, String before, String after) {
        names.stream()
                .filter(name -> !known.contains(name))
                .forEach(name -> invocation.remark("Warning: " + before + PlainText.quoted(name) + after + "."
                        + nearest(name, known)
                                .map(other -> " Did you mean " + other + "?")
                                .orElse("")));
    }

    private static Optional<String> nearest(String name, Set<String> known) {
        return Spelling.nearest(name, known, name.length() < LONG_NAME ? 1 : 2);
    }

    static Optional<PolicyDocument> policy(Hsm hsm, Session session) {
        return hsm.admin().governance().policy(session.handle()).map(policy -> PolicyReader.read(policy.text()));
    }
}
