// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.boot;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.UsageLeases;
import org.ferrohsm.core.access.ApprovalViews;
import org.ferrohsm.core.access.Challenges;
import org.ferrohsm.core.access.ClientDeadlines;
import org.ferrohsm.core.access.ClientLogins;
import org.ferrohsm.core.access.ClientReview;
import org.ferrohsm.core.access.Clients;
import org.ferrohsm.core.access.Enrolments;
import org.ferrohsm.core.access.FileForms;
import org.ferrohsm.core.access.IdentityClaims;
import org.ferrohsm.core.access.Invitations;
import org.ferrohsm.core.access.LogViews;
import org.ferrohsm.core.access.RemoteLogins;
import org.ferrohsm.core.access.RequestViews;
import org.ferrohsm.core.access.SelfCheck;
import org.ferrohsm.core.access.SignIns;
import org.ferrohsm.core.apply.ApplyService;
import org.ferrohsm.core.apply.IdentityRow;
import org.ferrohsm.core.apply.Reissue;
import org.ferrohsm.core.apply.TimeResetService;
import org.ferrohsm.core.governance.Changes;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.PersonRows;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.RowUpdates;
import org.ferrohsm.core.governance.TimeReset;
import org.ferrohsm.core.governance.ledger.GovernanceTime;
import org.ferrohsm.core.issuer.IssuerDirectory;
import org.ferrohsm.core.issuer.Issuers;
import org.ferrohsm.core.issuer.JwtSigner;
import org.ferrohsm.core.issuer.JwtVerifier;
import org.ferrohsm.core.keyring.ClientKeyCalls;
import org.ferrohsm.core.keyring.ClientKeyChanges;
import org.ferrohsm.core.keyring.DeletionGuard;
import org.ferrohsm.core.keyring.DerivedUses;
import org.ferrohsm.core.keyring.KeyCertificates;
import org.ferrohsm.core.keyring.KeySearch;
import org.ferrohsm.core.keyring.KeyUses;
import org.ferrohsm.core.keyring.KmipCiphers;
import org.ferrohsm.core.keyring.KmipKeys;
import org.ferrohsm.core.keyring.Releases;
import org.ferrohsm.core.keyring.TransitKeys;
import org.ferrohsm.core.keyring.VersionReceipts;
import org.ferrohsm.core.keyring.VersionedKeys;
import org.ferrohsm.core.maintenance.RecoveryService;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.overview.Deadlines;
import org.ferrohsm.core.revocation.AuthorityDirectory;
import org.ferrohsm.core.revocation.Revocations;
import org.ferrohsm.core.seal.RootKey;
import org.ferrohsm.core.seal.rotation.LayeredStore;
import org.ferrohsm.core.service.ContextKeyService;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.service.HeldKeys;
import org.ferrohsm.core.service.IssuerKeys;
import org.ferrohsm.core.token.ObjectRows;
import org.ferrohsm.core.token.PinGuard;
import org.ferrohsm.core.token.Slots;
import org.ferrohsm.core.webhook.Webhooks;
import org.ferrohsm.crypto.engine.Engines;

/** The parts behind the HTTP service, and others that only an operator needs. */
public record ClientServices(
        Clients clients,
        ClientReview review,
        Deadlines deadlines,
        IdentityClaims claims,
        ClientLogins logins,
        RemoteLogins remoteLogins,
        SignIns signIns,
        Invitations invitations,
        VersionedKeys versionedKeys,
        TransitKeys transit,
        KeySearch search,
        KeyCertificates certificates,
        DeletionGuard deletion,
        ClientKeyCalls calls,
        Releases releases,
        RequestViews requests,
        ApprovalViews approvals,
        IssuerDirectory directory,
        Issuers issuers,
        ApplyService apply,
        FileForms forms,
        Reissue reissue,
        TimeResetService time,
        JwtSigner signer,
        JwtVerifier verifier,
        LogViews log,
        Webhooks webhooks,
        SelfCheck selfCheck,
        Revocations revocations,
        AuthorityDirectory authorities,
        KmipKeys kmipKeys,
        KmipCiphers kmipCiphers,
        RecoveryService recovery) {
    static ClientServices of(
            HsmRuntime runtime,
            LayeredStore store,
            RootKey root,
            Governance governance,
            Slots slots,
            PinGuard pins,
            Gate gate,
            UsageLeases leases,
            GovernanceTime time) {
        Engines engines = runtime.engines();
        SecureRandom random = engines.random();
        Clock clock = time.clock();
        Registry registry = new Registry(governance, slots);
        IssuerDirectory directory = new IssuerDirectory(registry, slots, time);
        IdentityClaims claims =
                new IdentityClaims(registry, rows -> Stream.concat(IdentityRow.claims(rows), Issuers.claims(rows)));
        IssuerKeys issuerKeys = new IssuerKeys(engines, leases);
        Issuers issuers = new Issuers(registry, directory, claims, issuerKeys, random);
        DeletionGuard deletion = new DeletionGuard(gate, runtime.auditLog(), random);
        NamedKeys named = runtime.lifecycle().named();
        KeyCertificates certificates = new KeyCertificates(named);
        KeyUses uses = new KeyUses(
                runtime.crypto(),
                runtime.files(),
                runtime.messages(),
                named,
                runtime.governance(),
                new ClientKeyChanges(named, deletion),
                new DerivedUses(new ContextKeyService(gate, engines)));
        VersionedKeys versionedKeys = new VersionedKeys(named, new VersionReceipts(runtime.auditLog(), clock, random));
        PersonRows persons = new PersonRows(governance);
        UUID log = runtime.auditLog().id();
        SignIns signIns = new SignIns(
                persons,
                slots,
                runtime.governance(),
                new Challenges(root, log, clock, random),
                runtime.transactions(),
                runtime.auditLog(),
                engines);
        RequestViews requests = new RequestViews(runtime.governance(), clock);
        Clients clients = new Clients(registry, claims, pins, clock, random);
        Invitations invitations = new Invitations(persons, slots, runtime.governance(), signIns, log, random);
        return new ClientServices(
                clients,
                new ClientReview(registry, pins),
                new Deadlines(new ClientDeadlines(registry, claims, clock)),
                claims,
                new ClientLogins(registry, slots, runtime.sessions(), gate, runtime.auditLog(), clock, random),
                new RemoteLogins(registry, slots, runtime.transactions(), runtime.auditLog(), clock),
                signIns,
                invitations,
                versionedKeys,
                new TransitKeys(named, versionedKeys, deletion),
                new KeySearch(new ObjectRows(random), runtime.objects()),
                certificates,
                deletion,
                new ClientKeyCalls(uses, versionedKeys, runtime.governance(), runtime.auditLog(), clock, random),
                new Releases(
                        uses,
                        new Enrolments(registry, clock),
                        new Challenges(root, "ferrohsm release nonce", Releases.FRESH, log, clock, random),
                        runtime.auditLog(),
                        engines),
                requests,
                new ApprovalViews(requests, runtime.governance(), runtime.events(), clock),
                directory,
                issuers,
                new ApplyService(new ApplyService.Parts(
                        new Changes(governance, slots),
                        runtime.governance(),
                        runtime.slots(),
                        runtime.sessions(),
                        named,
                        clients,
                        claims,
                        issuers,
                        directory,
                        invitations,
                        random)),
                new FileForms(registry, clients, claims),
                new Reissue(registry, random),
                new TimeResetService(new TimeReset(governance), named, runtime.sessions(), random),
                new JwtSigner(issuers, directory, issuerKeys, random, clock),
                new JwtVerifier(directory, issuerKeys, runtime.auditLog(), engines, clock),
                new LogViews(runtime.storedLog(), runtime.auditLog().id(), runtime.checkpoints(), runtime.anchoring()),
                new Webhooks(
                        registry,
                        slots,
                        runtime.store(),
                        runtime.logEntries(),
                        runtime.events(),
                        clock,
                        runtime.config().isTrial()),
                new SelfCheck(runtime.selfTests(), runtime.stateRoot(), registry, runtime.checkpoints(), clock),
                new Revocations(registry, new RowUpdates(governance, slots), clock),
                new AuthorityDirectory(registry, slots, clock),
                new KmipKeys(named, new HeldKeys(gate, governance, clock, random)),
                new KmipCiphers(named, runtime.crypto(), uses),
                new RecoveryService(
                        store,
                        runtime.config().seals(),
                        named,
                        runtime.events(),
                        new AuthorityDirectory(registry, slots, clock)::revocationOf,
                        runtime.config().stagingFolder(),
                        System::nanoTime));
    }
}
