// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.admin.local;

import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.access.RecordViews;
import org.ferrohsm.core.access.Viewer;
import org.ferrohsm.core.admin.AuditEvents.EventFilter;
import org.ferrohsm.core.admin.AuditEvents.EventPage;
import org.ferrohsm.core.admin.AuditOperations;
import org.ferrohsm.core.admin.ClientKeyOperations.ClientKey;
import org.ferrohsm.core.admin.ClientKeyOperations.ClientKeyPage;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.Derivation;
import org.ferrohsm.core.admin.GovernanceOperations;
import org.ferrohsm.core.admin.KeyDetails;
import org.ferrohsm.core.admin.KeyOrder;
import org.ferrohsm.core.admin.KeySettings;
import org.ferrohsm.core.admin.KmipFile;
import org.ferrohsm.core.admin.ServiceOperations;
import org.ferrohsm.core.admin.ServiceOperations.CallResult;
import org.ferrohsm.core.admin.ServiceOperations.CheckReport;
import org.ferrohsm.core.admin.ServiceOperations.ExportPart;
import org.ferrohsm.core.admin.ServiceOperations.Identity;
import org.ferrohsm.core.admin.ServiceOperations.KeyFilter;
import org.ferrohsm.core.admin.ServiceOperations.KeyInfo;
import org.ferrohsm.core.admin.ServiceOperations.KeyPage;
import org.ferrohsm.core.admin.ServiceOperations.PasskeyVote;
import org.ferrohsm.core.admin.ServiceOperations.RecordFilter;
import org.ferrohsm.core.admin.ServiceOperations.RecordInfo;
import org.ferrohsm.core.admin.ServiceOperations.RecordPage;
import org.ferrohsm.core.admin.ServiceOperations.RequestInfo;
import org.ferrohsm.core.admin.ServiceOperations.RequestPage;
import org.ferrohsm.core.admin.ServiceOperations.SealState;
import org.ferrohsm.core.admin.ServiceOperations.TokenStatus;
import org.ferrohsm.core.admin.ServiceOperations.TraceRecord;
import org.ferrohsm.core.admin.ServiceOperations.VoteComment;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.findings.SpaceFindings;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.maintenance.SealService;
import org.ferrohsm.core.text.Trace;
import org.ferrohsm.crypto.engine.EngineChecks;
import org.ferrohsm.crypto.engine.WebSignature;

/** The calls of the HTTP service in this process. */
record LocalService(LocalAdministration hsm) implements ServiceOperations {
    @Override
    public void checkReady() {
        hsm.runtime().store().read(tx -> {
            hsm.runtime().anchoring().requireRunning(tx);
            return tx.lastAudit();
        });
        // Every client begins with the list of tokens, which is compared with the log.
        hsm.runtime().slots().slotIds(true);
        if (hsm.runtime().config().storeFile().filter(Files::notExists).isPresent()) {
            // The open file can still be read, but no use can be recorded.
            throw Fault.DEVICE_ERROR.because("the store's file is gone: put it back, and restart the daemon");
        }
        SpaceFindings.requireWritable(hsm.runtime());
        hsm.services().logins().endOld();
        EngineChecks.signAndVerify(hsm.runtime().engines(), WebSignature.ES256);
    }

    @Override
    public Identity identify(String credential) {
        return credential.startsWith(KmipFile.PREFIX)
                ? hsm.asKmipClient(credential, this::identity)
                : hsm.asViewer(credential, this::identity);
    }

    private Identity identity(Viewer caller) {
        long slot = caller.slot();
        String label = hsm.runtime().slots().tokenInfo(hsm.application(), slot).label();
        return new Identity(slot, label, caller.client(), caller.credential());
    }

    @Override
    public KeyPage keys(String credential, KeyFilter filter, long from, long limit) {
        ClientKeyPage page =
                hsm.asClient(credential, caller -> hsm.services().search().list(caller, filter, from, limit));
        return new KeyPage(page.keys().stream().map(ClientKey::info).toList(), page.next());
    }

    @Override
    public KeyInfo key(String credential, String label) {
        return hsm.asKeyViewer(
                        credential, caller -> hsm.services().versionedKeys().describe(caller, label))
                .info();
    }

    @Override
    public void createKeyWith(String credential, KeyOrder order) {
        hsm.asClient(credential, caller -> {
            hsm.services().transit().create(caller, order);
            return true;
        });
    }

    @Override
    public void createMissingKey(String credential, String label, String type, Derivation derivation) {
        hsm.asClient(credential, caller -> {
            hsm.services().versionedKeys().createMissing(caller, label, type, derivation);
            return true;
        });
    }

    @Override
    public KeySettings keySettings(String credential, String label) {
        return hsm.asKeyViewer(credential, caller -> hsm.services().transit().settings(caller, label));
    }

    @Override
    public void importVersion(String credential, String label, KeyOrder.Wrapped wrapped) {
        hsm.asClient(credential, caller -> {
            hsm.services().transit().importVersion(caller, label, wrapped);
            return true;
        });
    }

    @Override
    public byte[] wrappingKey(String credential) {
        return hsm.asClient(credential, hsm.services().transit()::wrappingKey);
    }

    @Override
    public KeyDetails keyDetails(String credential, String label, byte[] context) {
        return hsm.asClient(credential, caller -> hsm.services().transit().describe(caller, label, context));
    }

    @Override
    public boolean sees(String credential, String label) {
        return hsm.asClient(credential, caller -> caller.sees(label));
    }

    @Override
    public boolean deletionAllowed(String credential, String label) {
        return hsm.asClient(credential, caller -> hsm.services().deletion().isAllowed(caller, label));
    }

    @Override
    public void allowDeletion(String credential, String label, boolean allowed) {
        hsm.asClient(credential, caller -> {
            hsm.services().deletion().allow(caller, label, allowed);
            return true;
        });
    }

    @Override
    public List<byte[]> certificates(String credential, String label, long version) {
        return hsm.asClient(credential, caller -> hsm.services().certificates().chain(caller, label, version));
    }

    @Override
    public void setCertificates(String credential, String label, long version, List<byte[]> chain) {
        hsm.asClient(credential, caller -> {
            hsm.services().certificates().replace(caller, label, version, chain);
            return true;
        });
    }

    @Override
    public CallResult result(String credential, UUID call) {
        return hsm.asClient(credential, caller -> hsm.services().calls().result(caller, call));
    }

    @Override
    public RequestPage requests(String credential, String state, String search, long from, long limit) {
        return hsm.asViewer(credential, caller -> hsm.services().requests().list(caller, state, search, from, limit));
    }

    @Override
    public RequestInfo withdraw(String credential, UUID id) {
        return hsm.asClient(credential, caller -> hsm.services().requests().withdraw(caller, id));
    }

    @Override
    public RequestInfo request(String credential, UUID id) {
        return hsm.asViewer(credential, caller -> hsm.services().requests().show(caller, id));
    }

    @Override
    public String requestFile(String credential, UUID id) {
        return hsm.asViewer(credential, caller -> hsm.services().requests().file(caller, id))
                .write();
    }

    @Override
    public RequestInfo vote(String credential, UUID id, byte[] vote) {
        return hsm.asViewer(
                credential, caller -> hsm.services().requests().vote(caller, id, LocalGovernance.decode(vote)));
    }

    @Override
    public RequestInfo voteByPasskey(String credential, UUID id, PasskeyVote vote) {
        return voteByPasskeyWith(credential, id, vote, "");
    }

    @Override
    public RequestInfo voteByPasskeyWith(String credential, UUID id, PasskeyVote vote, String comment) {
        return hsm.asViewer(credential, caller -> hsm.services().requests().vote(caller, id, vote, comment));
    }

    @Override
    public List<VoteComment> comments(String credential, UUID id) {
        return hsm.asViewer(credential, caller -> hsm.services().requests().comments(caller, id));
    }

    @Override
    public Optional<byte[]> policy(String credential) {
        return hsm.asViewer(credential, caller -> {
            caller.require(Right.REVIEW);
            return hsm.runtime().governance().activePolicy(caller.token()).map(ActivePolicy::text);
        });
    }

    @Override
    public RecordPage records(String credential, RecordFilter filter, long before, long limit) {
        return hsm.asViewer(
                credential, caller -> RecordViews.search(caller, hsm.runtime().events(), filter, before, limit));
    }

    @Override
    public EventPage events(String credential, EventFilter filter, long cursor, long limit, boolean newestFirst) {
        return hsm.asViewer(
                credential,
                caller -> RecordViews.events(caller, hsm.runtime().events(), filter, cursor, limit, newestFirst));
    }

    @Override
    public TokenStatus status(String credential) {
        return hsm.asViewer(credential, caller -> {
            caller.require(Right.MONITOR);
            List<Long> pending = hsm.services().requests().pendingSince(caller.token());
            return new TokenStatus(
                    hsm.services().log().status(),
                    pending.size(),
                    pending.stream().findFirst(),
                    hsm.services().deadlines().clients().of(caller.token()).credentials().stream()
                            .findFirst()
                            .map(first -> first.credential().expires()),
                    hsm.services().directory().list(caller.token()));
        });
    }

    @Override
    public List<SealState> sealStates(String credential) {
        // A key service may have to be asked, and nothing of the client's is held meanwhile.
        SealService seals = hsm.asViewer(credential, caller -> {
            caller.require(Right.MONITOR);
            return hsm.runtime().seals();
        });
        return seals.states();
    }

    @Override
    public TraceRecord trace(String credential, Trace trace, String route) {
        AuditLog log = hsm.runtime().auditLog();
        return hsm.asViewer(
                credential,
                caller -> new TraceRecord(
                        log.id(),
                        log.append(AuditEvent.of(AuditAction.CLIENT_TRACE)
                                .actor(caller.actor())
                                .token(caller.token())
                                .detail("trace", trace.id())
                                .detail("span", trace.span())
                                .detail("route", route)
                                .build())));
    }

    @Override
    public Optional<RecordInfo> tracedUse(String credential, Trace trace, long from) {
        return hsm.asViewer(credential, caller -> RecordViews.tracedUse(caller, trace, from));
    }

    @Override
    public GovernanceOperations.Explanation explain(
            String credential, String label, Right operation, String algorithm) {
        return hsm.asClient(
                credential,
                caller -> LocalGovernance.explanation(
                        hsm.services().calls().explain(caller, label, operation, algorithm)));
    }

    @Override
    public long requestsVersion(String credential) {
        return hsm.asViewer(credential, hsm.services().requests()::version);
    }

    @Override
    public AuditOperations.SignedCheckpoint checkpoint(String credential) {
        return hsm.asViewer(credential, hsm.services().log()::checkpoint);
    }

    @Override
    public String prove(String credential, long seq) {
        return hsm.asViewer(credential, caller -> hsm.services().log().prove(caller, seq));
    }

    @Override
    public ExportPart export(String credential, long from) {
        return hsm.asViewer(credential, caller -> hsm.services().log().export(caller, from));
    }

    @Override
    public CheckReport selfCheck(String credential, boolean fresh) {
        return hsm.asClient(credential, caller -> hsm.services().selfCheck().report(caller, fresh));
    }
}
