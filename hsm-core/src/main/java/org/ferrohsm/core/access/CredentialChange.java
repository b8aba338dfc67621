// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.PinGuard;
import org.ferrohsm.core.token.Role;

/**
 * The addition of a credential of any kind: whether it needs votes, and what approvers read (ADR 82).
 *
 * @param asker the SO or one of the client's owners
 * @param identity the callers that it is for, if the service keeps it for some
 */
record CredentialChange(
        Registry.Rows rows, Holder asker, ClientRow row, Credential credential, Optional<Callers> identity) {
    private static final int MAX_CREDENTIALS = 16;

    Registry.Change stored(String description, long now, IdentityClaims claims, PinGuard pins) {
        Client client = row.client();
        String id = credential.info().id();
        boolean canFetch = ClientWording.canFetch(client);
        Optional<IdentityMove> move = identity.flatMap(callers -> claims.move(rows, callers, client.name()));
        boolean needsApproval = asker.role() == Role.SO;
        Registry.Change change = row.with(credentials(now, claims.callersByCredential(rows)))
                .stored(description, needsApproval)
                .orElseThrow()
                .granting(grants(move, pins));
        if (credential.info().kmipCertificate().isEmpty()) {
            change = change.with(CredentialStarts.with(rows, client.name(), credential.expires()));
        }
        if (identity.isPresent()) {
            change = change.with(claims.take(rows, List.of(identity.get()), client.name(), List.of(id)));
        }
        if (canFetch && (needsApproval ? rows.hasPolicy() : rows.administers(GovernedOperation.CREDENTIAL))) {
            change = change.with(ClientReview.withApproved(rows, id));
        }
        return canFetch || move.isPresent() ? change.asCredential() : change;
    }

    /**
     * With the new one, and without the expired ones that it replaces. The others stay findings, unless there is no room. Those
     * that have not expired by the clock may yet be revived.
     */
    private List<Credential> credentials(long now, Map<String, Callers> callers) {
        String client = row.client().name();
        CredentialPurpose purpose = CredentialPurpose.of(client, credential.info(), identity);
        Predicate<CredentialInfo> mayGo = each -> row.credentials().size() >= MAX_CREDENTIALS
                || purpose.isSameAs(CredentialPurpose.of(client, each, Optional.ofNullable(callers.get(each.id()))));
        List<Credential> all = Stream.concat(
                        row.credentials().stream()
                                .filter(each ->
                                        each.expires() > now - rows.state().ahead() || !mayGo.test(each.info())),
                        Stream.of(credential))
                .toList();
        if (all.size() > MAX_CREDENTIALS) {
            throw Fault.ARGUMENTS_BAD.because(
                    "a client can have at most " + MAX_CREDENTIALS + " credentials: revoke one");
        }
        return all;
    }

    private List<String> grants(Optional<IdentityMove> move, PinGuard pins) {
        Client client = row.client();
        List<String> grants = new ArrayList<>();
        if (ClientWording.canFetch(client)) {
            grants.add("whoever holds this credential of " + client.name() + " " + ClientWording.fetching(client));
        }
        move.ifPresent(moved -> grants.add(identity.orElseThrow() + " has belonged to " + moved.from()
                + ", whose programs can then end up with the keys of " + client.name()));
        if (asker.role() == Role.USER
                && ClientReview.standing(rows, pins, asker.name()) == PinGuard.Standing.UNCONFIRMED) {
            grants.add(ClientWording.mayKnow(asker.name()));
        }
        return grants;
    }
}
