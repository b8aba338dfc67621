// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.record;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.JobOrigin;
import org.jspecify.annotations.Nullable;

/**
 * Who asks, as policies and quorums know them: a program's account with its login, a client with its owners, or a person who has
 * signed in to the service.
 *
 * <p>Only this class writes and reads the stored form, such as {@code uid:1000 alice} or {@code client:ci owner:alice owner:bob}. No
 * user's name can contain a colon, so nobody can pose as a client. Any text is kept as it is, because the digests of requests cover it.
 */
public final class RequesterId {
    /** Stands where nobody asks. No approver is this requester. */
    public static final RequesterId NOBODY = new RequesterId("");

    private static final String CLIENT = "client:";
    private static final String OWNER = "owner:";
    private static final String PERSON = "person:";

    private final String text;

    private RequesterId(String text) {
        this.text = text;
    }

    /** A program, which is known by its account, and by its login if it has logged in by name. */
    public static RequesterId ofProgram(Actor actor) {
        return new RequesterId(actor.login().isEmpty() ? actor.account() : actor.account() + " " + actor.login());
    }

    /** A client of the service. The service's own account is no part of it. */
    public static RequesterId ofClient(String name, List<String> owners) {
        return new RequesterId(clientLogin(name))
                .with(owners.stream().map(OWNER::concat).toList());
    }

    /** A person who has signed in to the service, and is known by their {@link #personLogin} alone. */
    public static RequesterId ofPerson(Actor signedIn) {
        return new RequesterId(signedIn.login());
    }

    /** Somebody who logs in by name, under an account that is not known yet. */
    public static RequesterId ofName(String name) {
        return new RequesterId(name);
    }

    /** Whoever has started a CI job, by their accounts at the forge. */
    public static RequesterId ofStarter(JobOrigin job) {
        return new RequesterId(String.join(" ", job.starterAccounts()));
    }

    /** Reads what {@link #text} has returned in any release. */
    public static RequesterId parse(String text) {
        return new RequesterId(text);
    }

    /** What audit records and a rule's {@code accounts} call a client, such as {@code client:ci}. */
    public static String clientLogin(String name) {
        return CLIENT + name;
    }

    /** What a rule's {@code accounts} calls the clients of an owner, such as {@code owner:alice}. */
    public static String ownerAccount(String name) {
        return OWNER + name;
    }

    /** What audit records call a person who has signed in to the service, such as {@code person:alice}. */
    public static String personLogin(String name) {
        return PERSON + name;
    }

    /** The client that a login or one of a rule's {@code accounts} stands for; empty if it stands for somebody else. */
    public static Optional<String> clientOf(String login) {
        return login.startsWith(CLIENT) ? Optional.of(login.substring(CLIENT.length())) : Optional.empty();
    }

    /** The name in a login or in one of {@link #accounts}, without the mark of a client, an owner or a person. */
    public static String nameOf(String account) {
        return Stream.of(CLIENT, OWNER, PERSON)
                .filter(account::startsWith)
                .findFirst()
                .map(mark -> account.substring(mark.length()))
                .orElse(account);
    }

    /** A copy that includes whoever has started the job, who then cannot approve its requests. */
    public RequesterId withStarter(JobOrigin job) {
        return with(job.starterAccounts());
    }

    private RequesterId with(List<String> accounts) {
        return new RequesterId(text + accounts.stream().map(" "::concat).collect(Collectors.joining()));
    }

    /** A program's account, or the login of a client or a person. */
    public String account() {
        return accounts().get(0);
    }

    /** All by which a rule's {@code accounts} can admit it: its {@link #account}, then its login or its owners, then a job's starter. */
    public List<String> accounts() {
        return List.of(text.split(" ", -1));
    }

    /** Whether one of its {@link #accounts} is among these. */
    public boolean isAmong(Collection<String> others) {
        return !Collections.disjoint(others, accounts());
    }

    /** Whether it is this client, with any owners. Every client has at least one. */
    public boolean isClient(String name) {
        return text.startsWith(clientLogin(name) + " ");
    }

    /** Whether it has a person's name: as its login, as its client, or as an owner. */
    public boolean names(String person) {
        return isAmong(List.of(person, OWNER + person, clientLogin(person)));
    }

    /** Words for people, such as {@code ci (owner dev)}, {@code alice (uid:1000)} or {@code uid:1000}. */
    public String describe() {
        return describe(Optional.empty());
    }

    /** Like {@link #describe()}, with the name that a program's account has on this machine: {@code alice (uid:1000, build)}. */
    public String describe(Optional<String> userName) {
        // A job's starter is left out, because the request's origin shows them.
        List<String> shown =
                parse(text.replaceAll(" " + JobOrigin.ACCOUNT.pattern(), "")).accounts();
        Optional<String> client = clientOf(shown.get(0));
        String account = shown.get(0) + userName.map(", "::concat).orElse("");
        if (shown.size() == 1) {
            return client.orElse(account);
        }
        String people =
                shown.stream().skip(1).map(RequesterId::withoutOwnerMark).collect(Collectors.joining(", "));
        return client.map(name -> name + (shown.size() > 2 ? " (owners " : " (owner ") + people + ")")
                .orElse(people + " (" + account + ")");
    }

    private static String withoutOwnerMark(String account) {
        return account.startsWith(OWNER) ? account.substring(OWNER.length()) : account;
    }

    /** The stored form, for rows, records and output. */
    public String text() {
        return text;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RequesterId that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    /** The stored form, which messages quote. */
    @Override
    public String toString() {
        return text;
    }
}
