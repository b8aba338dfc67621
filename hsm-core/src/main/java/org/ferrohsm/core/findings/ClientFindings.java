// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.findings;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.ferrohsm.core.access.ClientDeadlines;
import org.ferrohsm.core.access.ClientDeadlines.CredentialEnd;
import org.ferrohsm.core.access.ClientDeadlines.EvidenceEnd;
import org.ferrohsm.core.access.CredentialPurpose.Form;
import org.ferrohsm.core.access.ServiceAccounts;
import org.ferrohsm.core.admin.ClientOperations.ClientInfo;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.FindingOperations.Level;
import org.ferrohsm.core.admin.SignInFile;
import org.ferrohsm.core.boot.ClientServices;
import org.ferrohsm.core.config.ConfigKey;
import org.ferrohsm.core.findings.Observation.Detail;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.text.ShellCommand;
import org.ferrohsm.core.token.TokenDescription;

/** The deadlines of a token's clients, and whether the service on this machine can present their credentials. */
final class ClientFindings {
    private static final String LIST = "ferrohsm client list --credentials";

    private ClientFindings() {}

    static void of(Examination examination, TokenDescription token) {
        ClientServices services = examination.runtime().clientServices();
        ClientDeadlines.Summary summary = services.deadlines().clients().of(token.id());
        long now = services.deadlines().clients().now(token.id());
        summary.credentials().forEach(each -> credential(examination, each, now));
        summary.evidence().forEach(each -> evidence(examination, each, now));
        accounts(examination, summary.clients(), now);
        signIns(examination, token, summary.clients());
        if (summary.clients().stream().anyMatch(each -> each.client().rights().contains(Right.COSIGN))
                && examination.isThorough()) {
            examination
                    .warning(
                            FindingKind.COSIGNER,
                            "this token co-signs, and a machine that is resumed from a copy of its memory would reuse signing nonces, which reveals its key share")
                    .advice(
                            "never snapshot this machine with its memory, clone it while it runs, or checkpoint its daemon; snapshots of the disk alone are safe");
        }
    }

    /** This compares every token with every other, and only an earlier release could cause it. */
    static void sharedIdentities(Examination examination, TokenDescription token) {
        if (examination.isThorough()) {
            examination.runtime().clientServices().claims().list(token.id()).stream()
                    .filter(each -> !each.sharedWith().isEmpty())
                    .forEach(each -> examination
                            .warning(
                                    FindingKind.IDENTITY,
                                    "the token " + String.join(" and ", each.sharedWith()) + " also has "
                                            + each.identity()
                                            + ", so a caller could reach that token instead of this one")
                            .about(each.id())
                            .advice("remove that client or issuer from the token that should not have it")
                            .command(examination.command("client identities")));
        }
    }

    private static void credential(Examination examination, CredentialEnd end, long now) {
        Form form = end.purpose().form();
        String id = end.credential().id();
        String client = ShellCommand.quote(end.client());
        String what = switch (form) {
            case API_TOKEN -> "the last API token";
            case REMOTE -> "the last credential for the network";
            case KMIP -> "a KMIP certificate";
            case JWT -> "the credential for the JWTs";
            case CERTIFICATE -> "the credential for the certificates";
            case SIGN_INS -> "the service's credential";
        };
        String renewal = examination.command(
                switch (form) {
                    case API_TOKEN -> "client token " + client;
                    case REMOTE -> "client remote " + client + " --nodes HOST:PORT --ca FILE --out FILE";
                    case KMIP -> "client kmip " + client + " --out FOLDER";
                    case JWT -> "client jwt " + client + " OPTIONS";
                    case CERTIFICATE -> "client certificate " + client + " OPTIONS";
                    case SIGN_INS -> "client renew " + client;
                });
        String revocation = examination.command("client revoke " + client + " " + id);
        String detail = form == Form.KMIP ? id : end.purpose().callers();
        Deadline deadline = new Deadline(end.credential().expires(), now);
        // A KMIP client with a later certificate may have moved to it.
        boolean hasLater = end.clientExpires() > Math.max(now, deadline.end());
        deadline.report(
                        examination,
                        FindingKind.CREDENTIAL,
                        hasLater ? Level.URGENT : Level.ERROR,
                        what + " of the client " + KeyWording.quoted(end.client()))
                .about((end.client() + " " + form + " " + detail).strip())
                .advice("replace it with `" + renewal + "`"
                        + (form == Form.JWT
                                ? ", or with `" + examination.command("client renew " + client)
                                        + "` if a file or `project add` has made it"
                                : "")
                        + (form == Form.KMIP ? " or `ferrohsm apply FILE`" : "")
                        + (form == Form.KMIP ? ". Once it is no longer used, run `" : ". If it is not needed, run `")
                        + revocation + "`")
                .command(hasLater ? revocation : renewal)
                .reveals(
                        Detail.NAMES,
                        what + " of a client" + (deadline.hasPassed() ? " has expired" : deadline.words()),
                        LIST);
    }

    private static void evidence(Examination examination, EvidenceEnd end, long now) {
        new Deadline(end.until(), now)
                .report(
                        examination,
                        FindingKind.EVIDENCE,
                        Level.ERROR,
                        "the last evidence of the client " + KeyWording.quoted(end.client()))
                .about(end.client())
                .advice("add new attestation evidence, or remove " + KeyWording.quoted(end.name()))
                .command(examination.command("client evidence " + ShellCommand.quote(end.client()) + " --add FILE"))
                .reveals(Detail.NAMES);
    }

    private static void accounts(Examination examination, List<ClientInfo> clients, long now) {
        if (examination.runtime().config().isDropIn()) {
            return;
        }
        ServiceAccounts accounts = new ServiceAccounts(now);
        clients.forEach(each -> accounts.add(each.client().name(), each.credentials()));
        Path folder = Path.of(examination.runtime().config().value(ConfigKey.SERVE_FOLDER));
        Set<String> running = examination.runtime().serviceAccounts();
        accounts.problemWith(folder)
                .or(() -> accounts.problemWith(running))
                .ifPresent(problem -> examination
                        .urgent(FindingKind.SERVICE_ACCOUNT, problem)
                        .about("account")
                        .advice(ServiceAccounts.ADVICE)
                        .command("ferrohsm client reissue")
                        .reveals(Detail.FILES, FindingKind.SERVICE_ACCOUNT.summary(), "ferrohsm client reissue"));
    }

    /** {@code approver invite} can give the right, but only a change of {@code apply} or of a task makes the credential that it needs. */
    private static void signIns(Examination examination, TokenDescription token, List<ClientInfo> clients) {
        if (examination.runtime().governance().people(token.id()).all().stream()
                        .anyMatch(key -> key.allow().contains(Right.SUSPEND.toString()))
                && clients.stream()
                        .noneMatch(each -> each.client().name().equals(SignInFile.CLIENT)
                                && !each.credentials().isEmpty())) {
            examination
                    .warning(
                            FindingKind.SERVICE_ACCOUNT,
                            "the service has no credential for sign-ins, so the people with the right `suspend` cannot open the Keys page")
                    .about(SignInFile.CLIENT)
                    .command(examination.command("client renew " + SignInFile.CLIENT));
        }
    }
}
