// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.access.Clients;
import org.ferrohsm.core.access.CredentialMove;
import org.ferrohsm.core.admin.ClientOperations.ClientInfo;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.CredentialOperations.Reissued;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.Restoration;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.webhook.WebhookRow;
import org.ferrohsm.platform.Accounts;

/**
 * Makes the service's credentials work on a new machine (ADR 90). Only the store's owner can, who could take the service's place
 * anyway. Under a policy, it needs votes unless the token has just been restored.
 */
public record Reissue(Registry registry, SecureRandom random) {
    private static final Duration AFTER_RESTORE = Duration.ofDays(7);
    private static final int MOST_NAMED = 8;

    /** {@code present} has the ids of the credentials whose files the machine has. */
    public Reissued run(Session officer, String account, List<String> clients, Set<String> present) {
        Clients.requireOfficer(officer);
        officer.application().caller().requireOwner("issue the service's credentials again");
        if (!Accounts.isAccount(account) || clients.size() > MOST_NAMED) {
            throw Fault.ARGUMENTS_BAD.because(
                    "name an account of this machine, and at most " + MOST_NAMED + " clients");
        }
        AtomicReference<Reissued> result = new AtomicReference<>();
        registry.change(officer.access().keys(), Gate.requester(officer), AuditAction.CLIENT_CHANGE, rows -> {
            Map<String, byte[]> changed = new TreeMap<>();
            Set<String> kept = moveKeptFiles(rows, account, clients, changed);
            CredentialMove move =
                    new CredentialMove(rows, officer, account, id -> present.contains(id) || kept.contains(id), random);
            changed.putAll(move.plan(clients));
            result.set(move.result());
            String what = "issue the service's credentials for "
                    + (clients.isEmpty() ? "all clients" : String.join(", ", clients))
                    + " again, through " + account + " and with new secrets where its files are lost."
                    + " Each keeps its client, its identity and its end";
            return changed.entrySet().stream()
                    .findFirst()
                    .map(first -> new Registry.Change(what, !isJustRestored(rows), first.getKey(), first.getValue())
                            .with(changed));
        });
        return Objects.requireNonNull(result.get());
    }

    private static boolean isJustRestored(Registry.Rows rows) {
        return Restoration.time(rows)
                .filter(time -> rows.state().now() - time < AFTER_RESTORE.toMillis())
                .isPresent();
    }

    /** Gives the files that the token keeps to the account, and returns the ids of their credentials. */
    private static Set<String> moveKeptFiles(
            Registry.Rows rows, String account, List<String> clients, Map<String, byte[]> changed) {
        Set<String> ids = new HashSet<>();
        BiConsumer<Kind, String> move = (kind, item) -> KeptFile.find(rows, kind, item)
                .filter(file -> !file.account().equals(account))
                .ifPresent(file -> changed.put(
                        KeptFile.rowOf(kind, item), new KeptFile(file.name(), account, file.sealed()).encode()));
        for (ClientInfo info : Clients.list(rows)) {
            String client = info.client().name();
            if (!clients.isEmpty() && !clients.contains(client)) {
                continue;
            }
            IdentityRow.find(rows, client).ifPresent(row -> ids.addAll(row.credentials()));
            ids.addAll(SignInCredential.ids(rows, client));
            move.accept(Kind.CREDENTIAL, client);
            for (CredentialInfo credential : info.credentials()) {
                KmipCredential.nameOf(rows, client, credential).ifPresent(item -> {
                    ids.add(credential.id());
                    move.accept(Kind.CREDENTIAL, KmipCredential.keptAs(item, KmipCredential.fieldsOf(credential)));
                });
            }
        }
        if (clients.isEmpty()) {
            WebhookRow.all(rows)
                    .forEach(row -> move.accept(Kind.WEBHOOK, row.webhook().name()));
        }
        return ids;
    }
}
