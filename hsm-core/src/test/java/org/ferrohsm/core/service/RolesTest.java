// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import static org.ferrohsm.core.fixture.GovernedToken.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.ferrohsm.audit.log.VerificationKey;
import org.ferrohsm.audit.verify.AuditEvidence;
import org.ferrohsm.audit.verify.VerifyReport;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.boot.HsmAudit;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fixture.GovernedToken;
import org.ferrohsm.core.fixture.HsmFixture;
import org.ferrohsm.core.fixture.KeyUser;
import org.ferrohsm.core.governance.Voter;
import org.ferrohsm.core.governance.approval.Verdict;
import org.ferrohsm.core.maintenance.AuditService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.PinRequest;
import org.ferrohsm.core.token.Role;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What each role may do, as a table: the last table of docs/reference/roles.md is written from what was tried. */
class RolesTest {
    private static final Path DOCUMENT = Path.of("../docs/reference/roles.md");
    private static final String HEAD = "| | nobody | user | SO | approver | auditor |\n|---|---|---|---|---|---|\n";
    private static final String COMMAND = "mvn -q -pl hsm-core -am test -Dtest=RolesTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dferrohsm.docs.write=true";

    /** What says that a role may not, and not that something else was wrong. */
    private static final Set<Fault> REFUSALS = Set.of(
            Fault.USER_NOT_LOGGED_IN, Fault.KEY_HANDLE_INVALID, Fault.OBJECT_HANDLE_INVALID, Fault.FUNCTION_REJECTED);

    @TempDir
    Path folder;

    private GovernedToken governed;
    private UUID request;

    @BeforeEach
    void open() {
        governed = new GovernedToken(folder);
        Session user = governed.user();
        governed.key(user, "free", "");
        governed.key(user, "signing", "release");
        request = refused(() -> governed.sign(user, only(user, "signing"), "asked before"));
        governed.fixture.hsm.sessions().close(user);
    }

    @AfterEach
    void close() {
        governed.close();
    }

    /** Something that a session of a role tries. */
    private interface Attempt {
        void by(Session session);
    }

    private Map<String, Attempt> attempts() {
        GovernanceService governance = governed.governance();
        SessionService sessions = governed.fixture.hsm.sessions();
        Map<String, Attempt> attempts = new LinkedHashMap<>();
        attempts.put("find public objects", session -> session.access().find(Template.EMPTY));
        attempts.put("make a private key", session -> governed.key(session, "made", ""));
        attempts.put("use a private key", session -> governed.sign(session, only(session, "free"), "data"));
        attempts.put(
                "use a key that the policy governs",
                session -> governed.sign(session, only(session, "signing"), "data"));
        attempts.put(
                "change a governed key's tags",
                session -> new KeyUser(governed.fixture, session).retag(only(session, "signing"), "slow"));
        attempts.put(
                "destroy a private key",
                session -> governed.fixture.hsm.objects().destroy(session, only(session, "free")));
        attempts.put("set the user's PIN", session -> sessions.initPin(session, HsmFixture.pin(HsmFixture.PIN)));
        attempts.put(
                "give somebody a PIN of their own",
                session -> sessions.addRequestedUser(
                        session,
                        PinRequest.of(Holder.named(Role.USER, "dave"), PinRequest.newPin(new SecureRandom()))
                                .text(),
                        false));
        attempts.put(
                "put another policy in force",
                session -> governance.apply(
                        session,
                        GovernedToken.POLICY
                                .replace("\"version\": 1", "\"version\": 2")
                                .getBytes(StandardCharsets.UTF_8)));
        attempts.put(
                "enrol an approver",
                session ->
                        governance.enroll(session, Voter.of("dave", "release").approver()));
        attempts.put("remove an approver", session -> governance.remove(session, "carol"));
        return attempts;
    }

    private long only(Session session, String label) {
        long[] found = session.access()
                .find(Template.builder()
                        .put(Cka.CKA_LABEL, label)
                        .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                        .build());
        return found.length == 0 ? 0 : found[0];
    }

    private static String outcome(Runnable attempt) {
        try {
            attempt.run();
            return "yes";
        } catch (HsmException e) {
            if (e.request() != null) {
                return "asks";
            }
            if (REFUSALS.contains(e.fault())) {
                return "no";
            }
            throw e;
        }
    }

    private String as(long user, String pin, Attempt attempt) {
        Session session = governed.fixture.open(governed.slot);
        try {
            if (!pin.isEmpty()) {
                governed.fixture.hsm.sessions().login(session, user, HsmFixture.pin(pin));
            }
            return outcome(() -> attempt.by(session));
        } finally {
            governed.fixture.hsm.sessions().close(session);
        }
    }

    private Path auditKey() {
        return governed.fixture
                .hsm
                .config()
                .auditKeyFolder()
                .resolve(
                        VerificationKey.fileName(governed.fixture.hsm.auditLog().id()));
    }

    private String checksMacs(@Nullable Path key) throws IOException {
        Path export = folder.resolve("export");
        try (Writer out = Files.newBufferedWriter(export);
                HsmAudit audit = HsmAudit.open(governed.fixture.hsm.config())) {
            audit.service().export(out);
        }
        VerifyReport report =
                AuditService.verifyExport(List.of(export), new AuditEvidence(key, null, List.of()), count -> {});
        assertNull(report.finding());
        return report.macsCheckedFrom() == null ? "no" : "yes";
    }

    private static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    @Test
    void the_page_of_roles_is_what_each_of_them_may_do() throws IOException {
        String document = Files.readString(DOCUMENT);
        StringBuilder page = new StringBuilder(document.substring(0, document.indexOf(HEAD)) + HEAD);
        attempts().forEach((what, attempt) -> {
            String nobody = as(0, "", attempt);
            String officer = as(Cku.CKU_SO, HsmFixture.SO_PIN, attempt);
            String user = as(Cku.CKU_USER, HsmFixture.PIN, attempt);
            // The keys of approvers and auditors are no login: in a session their holder is nobody.
            page.append(row(what, nobody, user, officer, nobody, nobody));
        });
        String stranger = outcome(() -> governed.approve(request, Voter.of("eve", "release")));
        String officer = outcome(() -> governed.approve(request, governed.olga));
        String approver = outcome(() -> governed.vote(request, governed.alice, Verdict.APPROVE));
        page.append(row("approve a request of one's group", stranger, stranger, stranger, approver, stranger));
        page.append(row("approve a request of another group", stranger, stranger, stranger, officer, stranger));
        String without = checksMacs(null);
        page.append(row(
                "verify each record of an exported log", without, without, without, without, checksMacs(auditKey())));
        if (Boolean.getBoolean("ferrohsm.docs.write")) {
            Files.writeString(DOCUMENT, page);
        }
        assertEquals(
                page.toString(), Files.readString(DOCUMENT), DOCUMENT + " is out of date; regenerate it: " + COMMAND);
    }
}
