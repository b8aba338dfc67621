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
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.RequesterId;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.access.Clients;
import org.ferrohsm.core.access.IdentityClaims;
import org.ferrohsm.core.access.Invitations;
import org.ferrohsm.core.access.Names;
import org.ferrohsm.core.admin.ChangeOperations.ApiToken;
import org.ferrohsm.core.admin.ChangeOperations.Contents;
import org.ferrohsm.core.admin.ChangeOperations.Declaration;
import org.ferrohsm.core.admin.ChangeOperations.JwtIdentity;
import org.ferrohsm.core.admin.ChangeOperations.Mode;
import org.ferrohsm.core.admin.ChangeOperations.Options;
import org.ferrohsm.core.admin.ChangeOperations.Outcome;
import org.ferrohsm.core.admin.ChangeOperations.ServiceFile;
import org.ferrohsm.core.admin.ChangeOperations.Status;
import org.ferrohsm.core.admin.ChangeOperations.Task;
import org.ferrohsm.core.admin.ChangeOperations.TaskKind;
import org.ferrohsm.core.admin.ChangeOperations.TaskOutcome;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.PeopleOperations.InvitationInfo;
import org.ferrohsm.core.admin.WebhookFile;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.Changes;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.Requester;
import org.ferrohsm.core.governance.approval.RequestRecord;
import org.ferrohsm.core.governance.approval.RequestState;
import org.ferrohsm.core.governance.change.ChangeText;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.governance.policy.WrongLine;
import org.ferrohsm.core.issuer.IssuerDirectory;
import org.ferrohsm.core.issuer.Issuers;
import org.ferrohsm.core.keyring.KeyKinds;
import org.ferrohsm.core.named.KeyLookup;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.service.GovernanceService;
import org.ferrohsm.core.service.SessionService;
import org.ferrohsm.core.service.SlotService;
import org.ferrohsm.core.session.Caller;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.core.webhook.WebhookRow;
import org.ferrohsm.crypto.object.KeyState;
import org.jspecify.annotations.Nullable;

/** Applies a file or a task to a token. Any number of processes can do so at once: the transaction plans again, and must get the same text. */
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
            Invitations invitations,
            SecureRandom random) {}

    private final Parts parts;
    private final Changes changes;

    public ApplyService(Parts parts) {
        this.parts = parts;
        this.changes = parts.changes();
    }

    public Outcome apply(Session session, Declaration declaration, Options options) {
        requireOperator(session, "apply a file");
        DeclaredToken file = declared(session, declaration);
        return run(session, options, new Wish(Optional.of(file), Optional.empty(), Optional.empty(), held -> file))
                .outcome();
    }

    public TaskOutcome perform(Session session, Task task, Options options) {
        requireOperator(session, "change people and clients");
        boolean leaves = task.kind() == TaskKind.REMOVE_PERSON || task.kind() == TaskKind.REPLACE_PERSON;
        if (leaves
                && !task.name().isEmpty()
                && new Holder(Role.SO, task.name()).equals(session.access().holder())) {
            throw Fault.ARGUMENTS_BAD.because(
                    "this would remove the PIN that you have logged in with: use another SO PIN");
        }
        Optional<DeclaredToken> addition;
        try {
            addition = task.addition().map(declaration -> declared(session, declaration));
        } catch (HsmException e) {
            throw e.fault().because(WrongLine.why(e), e);
        }
        RequesterId requester = Gate.requester(session).id();
        Optional<String> name = Optional.of(task.name());
        Optional<String> leaver = name.filter(any -> leaves);
        Optional<String> client = name.filter(any -> !leaves && task.kind() != TaskKind.ADD_PERSON);
        boolean isExpected = leaves && isExpected(session, task.name());
        return run(
                session,
                new Options(
                        options.mode(),
                        false,
                        options.again(),
                        Optional.empty(),
                        options.defaultAccount(),
                        options.keys()),
                new Wish(addition, client, leaver, held -> {
                    TaskDraft draft = new TaskDraft(task, held, requester);
                    switch (task.kind()) {
                        case ADD_PERSON, REMOVE_PERSON, REPLACE_PERSON ->
                            new PersonTasks(draft, isExpected).edit(addition);
                        case ADD_PROJECT ->
                            new ClientTasks(draft)
                                    .addProject(addition.orElseThrow(() ->
                                            Fault.ARGUMENTS_BAD.because("the task does not declare the project")));
                        case REMOVE_PROJECT -> new ClientTasks(draft).removeProject();
                        case RENEW -> new ClientTasks(draft).renew();
                    }
                    return draft.token;
                }));
    }

    /** Whether an invitation or an open request is about to give this person something. */
    private boolean isExpected(Session session, String person) {
        return parts.invitations().list(session).stream()
                        .map(InvitationInfo::person)
                        .anyMatch(person::equals)
                || !changes.read(session.access().keys(), state -> state.requestsFor(person))
                        .isEmpty();
    }

    public Contents contents(Session session) {
        requireOperator(session, "export a token's files");
        TokenKeys keys = session.access().keys();
        Set<String> seen = changes.read(keys, Changes.State::seen);
        try (UserView user = userView(session)) {
            TokenContents contents = new TokenContents(
                    new KeyLookup(parts.named(), user.session()), label -> seen.contains(Kind.KEY + " " + label));
            String profile = parts.slots().profile(session.slot()).toString();
            return changes.read(keys, state -> contents.read(state, profile));
        }
    }

    /**
     * What a caller wants.
     *
     * @param file names keys that must be read, besides those of the token's clients
     * @param client the client whose keys' states must be read
     * @param leaver the person who leaves, whose open requests end
     * @param token gives the token that is wanted, from what it has
     */
    private record Wish(
            Optional<DeclaredToken> file,
            Optional<String> client,
            Optional<String> leaver,
            Function<TokenState, DeclaredToken> token) {}

    private TaskOutcome run(Session session, Options options, Wish wish) {
        Stream.concat(options.account().stream(), Stream.of(options.defaultAccount()))
                .forEach(Names::requireWord);
        try (UserView user = userView(session)) {
            TaskOutcome done = NamedKeys.retrying(() -> new Attempt(session, user.session(), wish, options).result());
            Status status = done.outcome().status();
            // It also waits if nothing has changed, since an earlier run may have failed here.
            // It does not wait with new API tokens, which a failure would lose.
            if (options.mode() == Mode.APPLY
                    && (status == Status.APPLIED || status == Status.UNCHANGED)
                    && done.apiTokens().isEmpty()) {
                session.access().saving().requireAllSaved(session.access().token());
            }
            return done;
        }
    }

    private UserView userView(Session officer) {
        return new UserView(officer, parts.sessions(), parts.named().gate(), parts.random());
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
        private final Wish wish;
        private final Options options;
        private final TokenKeys keys;
        private final Requester requester;
        private final long count;
        /** As the rehearsal has found them. */
        private List<ByteBuffer> claims = List.of();

        private final Map<String, NamedKey> named = new TreeMap<>();
        private final Set<String> active;
        private final Set<Holder> pins;
        private List<ApiToken> apiTokens = List.of();

        Attempt(Session officer, Session user, Wish wish, Options options) {
            this.officer = officer;
            this.user = user;
            this.wish = wish;
            this.options = options;
            this.keys = officer.access().keys();
            this.requester = Gate.requester(officer);
            // Keys are read outside any transaction. The count shows whether another change has come in since.
            List<Client> clients =
                    new ArrayList<>(wish.file().map(DeclaredToken::clients).orElse(List.of()));
            this.count = changes.read(keys, state -> {
                Clients.list(state.rows()).forEach(info -> clients.add(info.client()));
                return state.count();
            });
            this.pins = parts.sessions().users(officer).keySet();
            wish.file()
                    .map(DeclaredToken::keys)
                    .orElse(Set.of())
                    .forEach(label -> named.put(label, NamedKey.read(user.access(), label)));
            clients.stream()
                    .flatMap(client -> client.keys().stream())
                    .filter(KeyKinds::isLabel)
                    .distinct()
                    .forEach(label -> named.computeIfAbsent(label, this::readUnlessDamaged));
            this.active = clients.stream()
                    .filter(client -> wish.client().equals(Optional.of(client.name())))
                    .flatMap(client -> client.keys().stream())
                    .filter(this::isActive)
                    .collect(Collectors.toSet());
        }

        /** Reads a key that only a client names. Its damage must not hold up the change. */
        private @Nullable NamedKey readUnlessDamaged(String label) {
            NamedKey key = NamedKey.read(user.access(), label);
            return key.damage().isEmpty() ? key : null;
        }

        private boolean isActive(String label) {
            return Optional.ofNullable(named.get(label))
                    .flatMap(NamedKey::current)
                    .filter(version -> new KeyLookup(parts.named(), user).state(version.key()) == KeyState.ACTIVE)
                    .isPresent();
        }

        TaskOutcome result() {
            Outcome outcome = run();
            List<String> recipients = outcome.text().map(ChangeText::decode).stream()
                    .flatMap(change -> change.items().stream())
                    .filter(ApiTokenItem::is)
                    .map(ApiTokenItem::client)
                    .toList();
            return new TaskOutcome(outcome, recipients, apiTokens);
        }

        private Plan plan(Changes.State state) {
            if (state.count() != count) {
                throw NamedKeys.conflict();
            }
            TokenState held = TokenState.of(state, named.values());
            held.pins.addAll(pins);
            held.active.addAll(active);
            Plan own = new Plan(wish.token().apply(held), held, options);
            Plan plan = own.removals.concernFile() ? askedAgain(own, state).orElse(own) : own;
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

        /**
         * The plan that {@code --again} gives for this file, if its request is open, denied or revoked. A run without the option, such as
         * a repeat of {@code --wait}, must carry out or report that request, and not close it.
         */
        private Optional<Plan> askedAgain(Plan own, Changes.State state) {
            Plan again;
            try {
                again = new Plan(
                        own.file,
                        own.held,
                        new Options(
                                options.mode(),
                                options.prune(),
                                true,
                                options.account(),
                                options.defaultAccount(),
                                options.keys()));
            } catch (HsmException e) {
                // Nobody can have asked for a change that is refused.
                return Optional.empty();
            }
            return state.request(again.change())
                    .filter(last -> !last.state().isOver() || isRefused(Optional.of(last)))
                    .map(last -> again);
        }

        private Outcome run() {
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
                Changes.Rehearsed rehearsed = changes.rehearse(keys, requester, writer -> {
                    requireSame(plan, writer);
                    claims = writer.state().claims();
                    steps.rehearse(writer);
                });
                if (options.mode() != Mode.APPLY) {
                    return plan.outcome(Status.PLANNED, Optional.empty());
                }
                steps.requirePlace();
                Outcome outcome = commit(plan, rehearsed.grants(), Optional.of(writer -> {
                    writer.prefetch(rehearsed);
                    steps.write(writer);
                }));
                if (outcome.status() == Status.APPLIED) {
                    steps.complete();
                    apiTokens = steps.apiTokens();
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

        private void closeRequestsOfLeaver(Plan plan, Changes.Writer writer) {
            wish.leaver()
                    .ifPresent(leaver -> writer.closeRequestsFor(leaver)
                            .forEach(id -> plan.notes.add("Request " + id
                                    + " has been closed, because it includes a key, a client or a PIN of " + leaver
                                    + ".")));
        }

        private Outcome commit(Plan earlier, List<String> grants, Optional<Consumer<Changes.Writer>> steps) {
            return changes.write(keys, requester, writer -> {
                Plan plan = requireSame(earlier, writer);
                if (steps.isEmpty()) {
                    writer.remember(plan.isComplete ? plan.seenAfterwards() : plan.seen);
                    if (plan.isComplete) {
                        closeRequestsOfLeaver(plan, writer);
                    }
                    writer.supersede(plan.held::outdates);
                    return plan.outcome(plan.isComplete ? Status.UNCHANGED : Status.INCOMPLETE, Optional.empty());
                }
                Optional<RequestRecord> last = writer.state().request(plan.change());
                if (isRefused(last) || !claims.equals(writer.state().claims())) {
                    throw NamedKeys.conflict();
                }
                writer.state().openChanges().stream()
                        .filter(id -> last.stream()
                                .noneMatch(own -> own.request().id().equals(id)))
                        .forEach(id -> plan.notes.add("Request " + id
                                + " for another change has been closed, because a token has only one open change."));
                Optional<UUID> waiting = writer.submit(
                        plan.change(), grants, plan.remarks(), () -> closeRequestsOfLeaver(plan, writer), steps.get());
                if (waiting.isPresent()) {
                    last.filter(lost -> lost.state() == RequestState.APPROVED)
                            .ifPresent(
                                    lost -> plan.notes.add(
                                            "Request " + lost.request().id()
                                                    + " was approved, but a key that voted has been replaced or removed since, or has lost its group, or the change now grants more. The change needs new votes."));
                    writer.remember(plan.seen);
                    return plan.outcome(Status.PENDING, waiting);
                }
                writer.remember(plan.seenAfterwards());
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

    private static void requireOperator(Session session, String what) {
        requireOfficer(session);
        session.application().caller().requireOfficer(what);
    }

    private static void requireOfficer(Session session) {
        if (session.access().role() != Role.SO) {
            throw Fault.USER_NOT_LOGGED_IN.because("only the SO can apply a file: log in as SO");
        }
    }
}
