// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.collect;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ferrohsm.cli.compliance.archive.Row;
import org.ferrohsm.cli.compliance.archive.Sheet;
import org.ferrohsm.cli.compliance.collect.History.Holder;
import org.ferrohsm.cli.compliance.collect.History.Kind;
import org.ferrohsm.cli.compliance.control.Assessment;
import org.ferrohsm.cli.compliance.control.Check;
import org.ferrohsm.cli.compliance.control.Words;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.ClientOperations.ClientInfo;
import org.ferrohsm.core.admin.ClientOperations.CredentialInfo;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.IssuerOperations;
import org.ferrohsm.core.admin.IssuerOperations.IssuerInfo;
import org.ferrohsm.core.admin.PeopleOperations;
import org.ferrohsm.core.admin.TokenOperations;
import org.ferrohsm.core.admin.WebhookOperations;
import org.ferrohsm.core.governance.people.Passkey;

/** Who has access to a token, and when they last used it. */
final class AccessEvidence {
    private static final Duration IDLE = Duration.ofDays(90);

    /** These neither use a key's secret nor change the key. */
    private static final Set<Right> HARMLESS = Set.of(
            Right.VERIFY,
            Right.INTROSPECT,
            Right.REVIEW,
            Right.AUDIT,
            Right.AUDIT_ALL,
            Right.BACKUP,
            Right.MONITOR,
            Right.REMOTE);

    private final Scope scope;
    private final Assessment assessment;
    private final Administration admin;
    private final History history;
    private final LogSpan span;

    AccessEvidence(Scope scope, Administration admin, History history, LogSpan span) {
        this.scope = scope;
        this.assessment = scope.assessment();
        this.admin = admin;
        this.history = history;
        this.span = span;
    }

    /** Returns the token's issuers, whose keys are not among its objects. */
    List<IssuerInfo> collect(OpenToken token) {
        for (TokenOperations.User user : admin.tokens().users(token.handle())) {
            Holder holder = new Holder(token.id(), user.officer() ? Kind.SO : Kind.USER, user.name());
            Row row = scope.add(
                    Sheet.PEOPLE,
                    token.name(),
                    user.name(),
                    holder.kind(),
                    user.triesLeft(),
                    history.added(holder),
                    history.lastUse(holder));
            judgeIdle(
                    Check.IDLE_PEOPLE,
                    holder,
                    token.describe(user.officer() ? "SO PIN of" : "user PIN of", user.name()),
                    row);
        }
        for (PeopleOperations.PersonKey key : admin.people().keys(token.handle())) {
            scope.add(
                    Sheet.APPROVERS,
                    token.name(),
                    key.person(),
                    key.name(),
                    Passkey.fingerprint(key.key()),
                    key.groups(),
                    key.accounts(),
                    key.allow(),
                    history.lastUse(new Holder(token.id(), Kind.APPROVER, key.person())));
        }
        admin.clients().list(token.handle()).forEach(client -> client(token, client));
        for (WebhookOperations.WebhookStatus hook : admin.webhooks().list(token.handle())) {
            scope.add(
                    Sheet.WEBHOOKS,
                    token.name(),
                    hook.webhook().name(),
                    hook.webhook().format(),
                    hook.webhook().host(),
                    hook.lastSuccess().map(Instant::ofEpochMilli),
                    hook.failingSince().map(Instant::ofEpochMilli),
                    hook.dropped());
        }
        List<IssuerInfo> issuers = admin.issuers().list(token.handle());
        for (IssuerInfo issuer : issuers) {
            IssuerOperations.IssuerSettings settings = issuer.settings();
            scope.add(
                    Sheet.ISSUERS,
                    token.name(),
                    settings.name(),
                    settings.url(),
                    settings.algorithm(),
                    settings.audiences(),
                    history.lastUse(new Holder(token.id(), Kind.ISSUER, settings.name())));
        }
        return issuers;
    }

    private void client(OpenToken token, ClientInfo info) {
        Client client = info.client();
        Holder holder = new Holder(token.id(), Kind.CLIENT, client.name());
        Row row = scope.add(
                Sheet.CLIENTS,
                token.name(),
                client.name(),
                client.owners(),
                client.rights(),
                client.keys(),
                client.issuers(),
                history.added(holder),
                history.lastUse(holder));
        String which = token.describe("client", client.name());
        judgeIdle(Check.IDLE_CLIENTS, holder, which, row);
        if (client.keys().stream().anyMatch(pattern -> pattern.matches("\\*+"))
                && !HARMLESS.containsAll(client.rights())) {
            assessment.fail(Check.LEAST_PRIVILEGE, row, which + " has its rights for every key.");
        }
        for (CredentialInfo credential : info.credentials()) {
            String kind = credential.isRemote()
                    ? "network client"
                    : credential.kmipCertificate().isPresent()
                            ? "KMIP certificate"
                            : credential.certificate() ? "certificate or JWT" : "API token";
            scope.add(
                    Sheet.CREDENTIALS,
                    token.name(),
                    client.name(),
                    credential.id(),
                    kind,
                    credential.presenter(),
                    Instant.ofEpochMilli(credential.expires()));
        }
    }

    private void judgeIdle(Check check, Holder holder, String which, Row row) {
        Instant limit = scope.now().minus(IDLE);
        Optional<Instant> used = history.lastUse(holder);
        if (Stream.concat(used.stream(), history.added(holder).stream()).anyMatch(limit::isBefore)) {
            return;
        }
        if (span.reaches(limit)) {
            assessment.fail(
                    check,
                    row,
                    which
                            + used.map(time -> " was last used on " + Words.day(time))
                                    .orElse(" has no use on record") + ".");
        } else {
            assessment.unseen(
                    row, which + " has no use on record, but the log of the last 90 days was not seen whole.", check);
        }
    }

    void conclude() {
        assessment.conclude(Check.IDLE_PEOPLE, scope.size(Sheet.PEOPLE), "personal PIN", "");
        assessment.conclude(Check.IDLE_CLIENTS, scope.size(Sheet.CLIENTS), "client", "");
        assessment.conclude(
                Check.LEAST_PRIVILEGE,
                scope.size(Sheet.CLIENTS),
                "client",
                "Whether they need the keys that they name was not seen.");
    }
}
