// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.compliance.collect;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.audit.search.LoneRecord;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.cli.command.Hsm;
import org.ferrohsm.cli.compliance.archive.Extent;
import org.ferrohsm.cli.compliance.archive.Row;
import org.ferrohsm.cli.compliance.archive.Sheet;
import org.ferrohsm.cli.compliance.control.Check;
import org.ferrohsm.core.admin.Administration;
import org.ferrohsm.core.admin.StoreOperations;
import org.ferrohsm.core.anchor.AnchorCopies;
import org.ferrohsm.core.backup.Progress;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.policy.PolicyDocument;

/** Reads a store from end to end. It holds no lock, and writes nothing but checkpoints. */
public final class Collector {
    /** What the operator has brought along. {@code archives} are pruned parts of the log, oldest first. */
    public record Inputs(
            AuditEvidence evidence, List<Path> archives, List<Rehearsal> rehearsals, Optional<Sbom> sbom) {}

    /** The checks that say nothing unless every token can be read. */
    private static final Check[] OF_TOKENS = {
        Check.IDLE_PEOPLE,
        Check.IDLE_CLIENTS,
        Check.LEAST_PRIVILEGE,
        Check.SEPARATE_DUTIES,
        Check.APPROVED_CHANGES,
        Check.QUORUM_HOLDS,
        Check.CLOSED_REVIEWS,
        Check.PROTECTED_KEYS,
        Check.CRYPTO_PERIODS,
        Check.STRENGTH_112,
        Check.STRENGTH_128,
        Check.CERTIFICATE_REGISTER,
        Check.RENEWED_CERTIFICATES,
        Check.CNSA_KEYS,
        Check.STRICT_PROFILE
    };

    private final Hsm hsm;
    private final Scope scope;
    private final AnchorCopies copies;

    public Collector(Hsm hsm, Scope scope, AnchorCopies copies) {
        this.hsm = hsm;
        this.scope = scope;
        this.copies = copies;
    }

    /** {@code end} is the number of the first record that this run has caused: its own logins are no evidence. */
    public Origin collect(List<OpenToken> tokens, long end, Inputs inputs, Progress progress) {
        Administration admin = hsm.admin();
        LogEvidence log = new LogEvidence(scope, admin.audit(), copies);
        AnchorEvidence anchors = new AnchorEvidence(scope, admin.audit().anchor());
        StoreOperations.Installation installation = admin.store().installation();
        LogSpan span = new LogSpan(scope, tokens);
        History history = new History(scope);
        EventTables events = new EventTables(scope, tokens);
        Totals totals = new Totals(scope, events);
        UseEvidence uses = new UseEvidence(scope, events);
        BackupEvidence backups = new BackupEvidence(scope, inputs.rehearsals());
        SealEvidence seals = new SealEvidence(scope);
        VerifyReport report = log.verify(inputs, end, span, record -> {
            progress.at(record.seq(), end);
            if (record.seq() < end) {
                LoneRecord lone = new LoneRecord(record);
                span.add(record);
                history.add(record, lone);
                events.add(record, lone);
                totals.add(record, lone);
                uses.add(record, lone);
                backups.add(record, lone);
                seals.add(record);
            }
        });
        anchors.judgePlaces(installation);
        anchors.judgeCopies(
                report, copies.unread(), !inputs.evidence().anchors().isEmpty(), end);
        totals.finish();
        uses.countEarlierLeases();
        backups.finish(span);
        tokens(tokens, history, span, uses);
        uses.finish();
        seals.collect(admin.seals(), span);
        new SystemEvidence(scope).collect(installation, admin, totals.nodes(), inputs.sbom());
        Extent extent = new Extent(span.began(), scope.assessment().missing());
        extent.write(scope.draft());
        return new Origin(
                admin.audit().summary().log().orElseThrow(),
                installation.node(),
                installation.version(),
                tokens.stream().map(OpenToken::name).toList(),
                span.since(),
                span.gap(),
                extent);
    }

    /**
     * Where the evidence comes from.
     *
     * @param since the beginning of the period that is reported
     * @param gap why that period's events may be incomplete; empty if they are not
     */
    public record Origin(
            UUID log, String node, String version, List<String> tokens, Instant since, String gap, Extent extent) {}

    private void tokens(List<OpenToken> tokens, History history, LogSpan span, UseEvidence uses) {
        objects();
        AccessEvidence access = new AccessEvidence(scope, hsm.admin(), history, span);
        RuleEvidence rules = new RuleEvidence(scope, hsm, history);
        ProtectionEvidence protection = new ProtectionEvidence(scope, hsm);
        KeyEvidence keys = new KeyEvidence(scope, uses);
        CertificateEvidence certificates = new CertificateEvidence(scope);
        for (OpenToken token : tokens) {
            try {
                Optional<PolicyDocument> policy = rules.collect(token);
                keys.collectIssuers(token, access.collect(token));
                keys.collect(
                        token,
                        policy,
                        hsm.admin().tokens().profile(token.token().slot()));
                certificates.collect(token);
                protection.collect(token);
            } catch (HsmException e) {
                if (e.fault() != Fault.DEVICE_ERROR) {
                    throw e;
                }
                damaged(
                        scope.add(Sheet.STORE, token.token().slot(), token.name(), "", "cannot be read"),
                        token.token().slot());
            }
        }
        access.conclude();
        rules.conclude();
        protection.conclude();
        keys.conclude();
        certificates.conclude();
    }

    private void objects() {
        long objects = 0;
        for (StoreOperations.TokenCheck token : hsm.admin().store().check()) {
            Row row = scope.add(
                    Sheet.STORE,
                    token.slot(),
                    token.label(),
                    token.objects(),
                    token.problem().orElse("intact"));
            objects += token.objects();
            if (token.problem().isPresent()) {
                damaged(row, token.slot());
            }
        }
        scope.assessment().conclude(Check.INTACT_OBJECTS, objects, "object", "");
    }

    private void damaged(Row row, long slot) {
        String text = "The token in slot " + slot + " is damaged.";
        scope.assessment().fail(Check.INTACT_OBJECTS, row, text);
        scope.assessment().missing(row, text, OF_TOKENS);
    }
}
