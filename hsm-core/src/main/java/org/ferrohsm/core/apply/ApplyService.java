// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.access.Clients;
import org.ferrohsm.core.access.IdentityClaims;
import org.ferrohsm.core.access.Names;
import org.ferrohsm.core.admin.ChangeOperations.Declaration;
import org.ferrohsm.core.admin.ChangeOperations.JwtIdentity;
import org.ferrohsm.core.admin.ChangeOperations.Mode;
import org.ferrohsm.core.admin.ChangeOperations.Options;
import org.ferrohsm.core.admin.ChangeOperations.Outcome;
import org.ferrohsm.core.admin.ChangeOperations.ServiceFile;
import org.ferrohsm.core.admin.ChangeOperations.Status;
import org.ferrohsm.core.admin.WebhookFile;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Changes;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.Requester;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.issuer.IssuerDirectory;
import org.ferrohsm.core.issuer.Issuers;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.service.SessionService;
import org.ferrohsm.core.service.SlotService;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.core.webhook.WebhookRow;

/** Applies a file to a token. Any number of processes can do so at once: the transaction plans again, and must get the same text. */
public final class ApplyService {
    /** What the steps are made with. */
    public record Parts(
            Changes changes,
            GovernanceService governance,
            SlotService slots,
            SessionService sessions,
            NamedKeys named,
            Clients clients,
            IdentityClaims claims,
            Issuers issuers,
            IssuerDirectory directory,
            SecureRandom random) {}

    private final Parts parts;
    private final Changes changes;

    public ApplyService(Parts parts) {
        this.parts = parts;
        this.changes = parts.changes();
    }

    public Outcome apply(Session session, Declaration declaration, Options options) {
        requireOfficer(session);
        session.application().caller().requireOfficer("apply a file");
        Stream.concat(options.account().stream(), Stream.of(options.defaultAccount()))
                .forEach(Names::requireWord);
        DeclaredToken file = declared(session, declaration);
        try (UserView user =
                new UserView(session, parts.sessions(), parts.named().gate(), parts.random())) {
            Outcome outcome = NamedKeys.retrying(() -> new Attempt(session, user.session(), file, options).run());
            if (options.mode() == Mode.APPLY
                    && (outcome.status() == Status.APPLIED || outcome.status() == Status.UNCHANGED)) {
                // Also when nothing has changed, since an earlier run may have failed here.
                session.access().saving().requireAllSaved(session.access().token());
            }
            return outcome;
        }
    }

    private DeclaredToken declared(Session session, Declaration declaration) {
        String label =
                parts.slots().tokenInfo(session.application(), session.slot()).label();
        DeclaredToken file = ApplyFile.read(declaration).stream()
                .filter(token -> token.label().equals(label))
                .findFirst()
                .orElseThrow(() -> Fault.ARGUMENTS_BAD.because("the file has no token " + label));
        String profile = parts.slots().profile(session.slot()).toString();
        if (!file.profile().orElse(profile).equals(profile)) {
            throw file.line.wrong("the token has the profile " + profile + ", which cannot be changed");
        }
        Declared policy = file.all(Kind.POLICY).get("");
        if (policy != null) {
            parts.governance().requirePolicyProposer(session);
            policy.line()
                    .check(() -> parts.governance()
                            .checkModules(
                                    session,
                                    parts.governance().check(file.policy().orElseThrow()),
                                    file.modules));
        }
        return file;
    }

    /** One pass from reading the token to changing it. It ends in a conflict if another process gets in between. */
    private final class Attempt {
        private final Session officer;
        private final Session user;
        private final DeclaredToken file;
        private final Options options;
        private final TokenKeys keys;
        private final Requester requester;
        private final long count;
        /** As the rehearsal has found them. */
        private List<ByteBuffer> claims = List.of();

        private final Map<String, NamedKey> named = new TreeMap<>();

        Attempt(Session officer, Session user, DeclaredToken file, Options options) {
            this.officer = officer;
            this.user = user;
            this.file = file;
            this.options = options;
            this.keys = officer.access().keys();
            this.requester = Gate.requester(officer);
            // Keys are read outside any transaction. The count shows whether another change has come in since.
            this.count = changes.read(keys, Changes.State::count);
            file.all(Kind.KEY).keySet().forEach(label -> named.put(label, NamedKey.read(user.access(), label)));
        }

        private Plan plan(Changes.State state) {
            if (state.count() != count) {
                throw NamedKeys.conflict();
            }
            Plan plan = new Plan(file, TokenState.of(state, named.values()), options);
            if (state.isRestored()) {
                plan.held
                        .all(Kind.WEBHOOK)
                        .keySet()
                        .forEach(
                                name -> plan.notes.add(
                                        "Warning: this token was restored from a backup, and a service here will post to the webhook "
                                                + name
                                                + " as the original does. In a trial, delete the webhook's file before you start the service."));
            }
            return plan;
        }

        Outcome run() {
            Plan plan = changes.read(keys, this::plan);
            if (!plan.isComplete || !plan.change().hasSteps()) {
                return options.mode() == Mode.APPLY
                        ? commit(plan, List.of(), Optional.empty())
                        : plan.outcome(plan.isComplete ? Status.UNCHANGED : Status.INCOMPLETE, Optional.empty());
            }
            Optional<RequestRecord> last = changes.read(keys, state -> state.request(plan.change()));
            Optional<UUID> request = last.map(record -> record.request().id());
            if (isRefused(last)) {
                return plan.outcome(Status.DENIED, request);
            }
            if (is(last, RequestState.PENDING)) {
                return plan.outcome(Status.PENDING, request);
            }
            if (options.mode() == Mode.CHECK) {
                return plan.outcome(Status.PLANNED, Optional.empty());
            }
            try (Steps steps = new Steps(parts, officer)) {
                steps.prepare(plan, user, named);
                List<String> grants = changes.rehearse(keys, requester, writer -> {
                    requireSame(plan, writer);
                    claims = writer.state().claims();
                    steps.accept(writer);
                });
                if (options.mode() != Mode.APPLY) {
                    return plan.outcome(Status.PLANNED, Optional.empty());
                }
                steps.requirePlace();
                Outcome outcome = commit(plan, grants, Optional.of(steps));
                if (outcome.status() == Status.APPLIED) {
                    steps.complete();
                }
                return outcome;
            }
        }

        private boolean isRefused(Optional<RequestRecord> last) {
            return !options.again() && (is(last, RequestState.DENIED) || is(last, RequestState.REVOKED));
        }

        /** Checks every "before" of the change, and that nothing else has become necessary. */
        private Plan requireSame(Plan earlier, Changes.Writer writer) {
            Plan now = plan(writer.state());
            if (!now.change().equals(earlier.change()) || now.isComplete != earlier.isComplete) {
                throw NamedKeys.conflict();
            }
            return now;
        }

        private Outcome commit(Plan earlier, List<String> grants, Optional<Steps> steps) {
            return changes.write(keys, requester, writer -> {
                Plan plan = requireSame(earlier, writer);
                if (steps.isEmpty()) {
                    writer.remember(plan.seen);
                    writer.supersede(plan.held::outdates);
                    return plan.outcome(plan.isComplete ? Status.UNCHANGED : Status.INCOMPLETE, Optional.empty());
                }
                Optional<RequestRecord> last = writer.state().request(plan.change());
                if (isRefused(last) || !claims.equals(writer.state().claims())) {
                    throw NamedKeys.conflict();
                }
                Optional<UUID> waiting = writer.submit(plan.change(), grants, plan.remarks(), steps.get());
                if (waiting.isPresent()) {
                    last.filter(lost -> lost.state() == RequestState.APPROVED)
                            .ifPresent(
                                    lost -> plan.notes.add(
                                            "Request " + lost.request().id()
                                                    + " was approved, but a key that voted has been replaced or removed since, or has lost its group, or the change now grants more. The change needs new votes."));
                    writer.remember(plan.seen);
                    return plan.outcome(Status.PENDING, waiting);
                }
                writer.remember(
                        Stream.concat(plan.seen.stream(), plan.made.stream()).collect(Collectors.toSet()));
                return plan.outcome(
                        Status.APPLIED,
                        last.filter(each -> !each.state().isOver())
                                .map(each -> each.request().id()));
            });
        }
    }

    private static boolean is(Optional<RequestRecord> request, RequestState state) {
        return request.filter(record -> record.state() == state).isPresent();
    }

    /** The files that the service needs now. One whose credential has been revoked is not among them. */
    public List<ServiceFile> files(Session session) {
        requireOfficer(session);
        TokenKeys keys = session.access().keys();
        PrivateRows sealer = new PrivateRows(keys, parts.random());
        return changes.read(keys, state -> {
            Registry.Rows rows = state.rows();
            List<ServiceFile> files = new ArrayList<>();
            TokenState.of(state, List.of())
                    .all(Kind.CREDENTIAL)
                    .forEach((name, fields) -> KeptFile.find(rows, Kind.CREDENTIAL, KmipCredential.keptAs(name, fields))
                            .ifPresent(file -> files.add(file.open(sealer))));
            for (WebhookRow row : WebhookRow.all(rows)) {
                String name = row.webhook().name();
                // `webhook add` may have replaced it since.
                files.add(KeptFile.find(rows, Kind.WEBHOOK, name)
                        .map(file -> file.open(sealer))
                        .filter(file ->
                                Arrays.equals(WebhookFile.parse(file.text()).digest(), row.digest()))
                        .orElse(new ServiceFile(new WebhookFile.Owner(session.slot(), name).fileName(), "", "")));
            }
            return files.stream()
                    .map(file ->
                            mayRead(session, file.account()) ? file : new ServiceFile(file.name(), file.account(), ""))
                    .toList();
        });
    }

    /** An SO gets a secret only under an account that could read the service's copy anyway. */
    static boolean mayRead(Session session, String account) {
        Caller caller = session.application().caller();
        return caller.isOwner() || caller.account().equals(account);
    }

    /** Refuses a credential whose file names another identity than the one that was approved. */
    public void checkIdentity(ClientCall caller, JwtIdentity identity, List<String> conditions) {
        Optional<IdentityRow> approved = changes.read(
                caller.session().access().keys(),
                state -> IdentityRow.find(state.rows(), caller.client().name()));
        if (approved.filter(
                        row -> row.credentials().contains(caller.credential().id()))
                .filter(row ->
                        !ItemFields.of(row.identity(), row.conditions()).equals(ItemFields.of(identity, conditions)))
                .isPresent()) {
            throw caller.refuse(
                    "has a credential file that names another JWT identity than the approved one: run `ferrohsm apply` to restore it");
        }
    }

    private static void requireOfficer(Session session) {
        if (session.access().role() != Role.SO) {
            throw Fault.USER_NOT_LOGGED_IN.because("only the SO can apply a file: log in as SO");
        }
    }
}
