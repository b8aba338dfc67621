// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.access.Callers;
import org.ferrohsm.core.access.Clients;
import org.ferrohsm.core.admin.ChangeOperations.ApiToken;
import org.ferrohsm.core.admin.ChangeOperations.JwtIdentity;
import org.ferrohsm.core.admin.ClientOperations.Client;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.WebhookFile;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.Changes;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.governance.Registry;
import org.ferrohsm.core.governance.change.ChangeText;
import org.ferrohsm.core.governance.change.Fields;
import org.ferrohsm.core.governance.change.Item;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.governance.policy.PolicyReader;
import org.ferrohsm.core.issuer.Issuers;
import org.ferrohsm.core.issuer.JwtCredentialFile;
import org.ferrohsm.core.keyring.ClientKeyCalls;
import org.ferrohsm.core.keyring.KeyKinds;
import org.ferrohsm.core.named.AddedKeys;
import org.ferrohsm.core.named.Authority;
import org.ferrohsm.core.named.Change;
import org.ferrohsm.core.named.CleanKeys;
import org.ferrohsm.core.named.KeyChange;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.named.Version;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Holder;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.core.webhook.WebhookRow;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.PolicyTags;

/**
 * The steps of a change that are about keys, clients, issuers, webhooks and PINs. They are made from the change's text, which approvers
 * have read. Keys and secrets are generated before the transaction, which would otherwise hold up the store.
 */
final class Steps implements AutoCloseable {
    private static final long CREDENTIAL_DAYS = 366;

    private final ApplyService.Parts parts;
    private final Session officer;
    private final PrivateRows sealer;
    private final List<Consumer<Changes.Writer>> writes = new ArrayList<>();
    private final List<ApiToken> apiTokens = new ArrayList<>();
    private final List<KeyChange> keys = new ArrayList<>();
    private boolean isRehearsed;

    Steps(ApplyService.Parts parts, Session officer) {
        this.parts = parts;
        this.officer = officer;
        this.sealer = new PrivateRows(officer.access().keys(), parts.random());
    }

    /** {@code named} has the keys as the plan saw them. */
    void prepare(Plan plan, Session user, Map<String, NamedKey> named) {
        ChangeText change = ChangeText.decode(plan.change().encode());
        for (Item item : change.items()) {
            if (item.kind() == Kind.KEY && item.before().isPresent() && !isSuspension(item)) {
                lineOf(item, plan)
                        .check(() -> requireAllShown(item, plan, user, Objects.requireNonNull(named.get(item.name()))));
            }
        }
        // Two clients can swap their JWTs, so the identities that end do so before any is taken.
        change.steps(Kind.CREDENTIAL).stream()
                .filter(step -> !isRenewal(step) && !ApiTokenItem.is(step))
                .forEach(step -> writes.add(writer -> revoke(writer, step)));
        // Removals come first, to make room.
        List<Item> steps = change.items().stream()
                .filter(Item::isStep)
                .sorted(Comparator.comparing(step -> step.after().isPresent()))
                .toList();
        for (Item step : steps) {
            SourceLine line = lineOf(step, plan);
            Consumer<Changes.Writer> write = line.get(() -> switch (step.kind()) {
                case POLICY ->
                    writer -> writer.putModules(
                            PolicyReader.read(change.newPolicy().orElseThrow()), plan.file.modules);
                case APPROVER -> writer -> {};
                case KEY -> key(step, user, Objects.requireNonNull(named.get(step.name())));
                case CLIENT -> client(step);
                case CREDENTIAL -> ApiTokenItem.is(step) ? apiToken(step) : credential(step, change);
                case ISSUER -> issuer(step);
                case WEBHOOK -> webhook(step, plan);
                case PIN -> pins(step);
            });
            writes.add(writer -> line.check(() -> write.accept(writer)));
        }
        change.newPolicy()
                .map(PolicyReader::read)
                .or(() -> plan.held.policy.filter(inForce -> !keys.isEmpty()))
                .map(policy -> CleanKeys.admit(parts.named().guard(), user, policy, keys))
                .map(CleanKeys::requiring)
                .ifPresent(stillClean -> writes.add(
                        0, writer -> stillClean.accept(writer.state().rows().tx())));
    }

    private static SourceLine lineOf(Item item, Plan plan) {
        return Optional.ofNullable(plan.file.all(item.kind()).get(item.name()))
                .map(Declared::line)
                .orElse(plan.file.line);
    }

    /** Approvers read the tags of a key's current version. Its other versions and its copies must not make that misleading. */
    private void requireAllShown(Item item, Plan plan, Session user, NamedKey key) {
        HsmObject current = key.current().orElseThrow().key();
        for (Version version : item.isStep() ? key.versions() : List.<Version>of()) {
            if (!tagsOf(version.key()).equals(tagsOf(current))) {
                throw Fault.ACTION_PROHIBITED.because(
                        "version " + version.number() + " of the key " + key.name()
                                + " has other tags than the current one, and approvers would not see them change: use `ferrohsm key tag`");
            }
        }
        List<String> tags = item.after().orElseThrow().list("tags");
        for (HsmObject copy :
                tags.isEmpty() ? List.<HsmObject>of() : parts.named().copiesOf(user, current)) {
            Collection<String> ofCopy = plan.after(Kind.KEY, NamedKey.nameOf(copy))
                    .filter(after -> !after.equals(
                            plan.held.get(Kind.KEY, NamedKey.nameOf(copy)).orElse(null)))
                    .<Collection<String>>map(after -> after.list("tags"))
                    .orElse(tagsOf(copy));
            if (!ofCopy.containsAll(tags)) {
                throw Fault.ACTION_PROHIBITED.because(
                        "the key " + key.name() + " has the copy " + KeyWording.quoted(copy)
                                + ", which its rules would not cover: destroy that, or give it the same tags");
            }
        }
    }

    private static Set<String> tagsOf(HsmObject key) {
        return PolicyTags.of(key.attributes());
    }

    /** Makes the steps in a dry run. It checks each key after the earlier ones are written, and so refuses keys that exclude each other. */
    void rehearse(Changes.Writer writer) {
        writes.forEach(write -> write.accept(writer));
        isRehearsed = true;
    }

    /**
     * Makes the steps under the store's lock, after a rehearsal. It checks all keys before it writes the first, because each lookup
     * that follows a write has to update the token's listing.
     */
    void write(Changes.Writer writer) {
        if (!keys.stream().allMatch(key -> key.isCurrent(writer.state().rows().tx()))) {
            throw NamedKeys.conflict();
        }
        writes.forEach(write -> write.accept(writer));
    }

    private Consumer<Changes.Writer> key(Item step, Session user, NamedKey key) {
        Fields after = step.after().orElseThrow();
        NamedChange.Target target = NamedChange.Target.named(step.name());
        Change change = step.before().isEmpty()
                ? KeyKinds.generation(
                        step.name(),
                        KeySpec.parse(after.text("type")),
                        KeyUsage.parseAll(after.list("usage")),
                        after.list("tags"),
                        Template.builder(),
                        Template.builder())
                : Change.of(
                        isSuspension(step)
                                ? NamedChange.move(target, Transition.SUSPEND)
                                : NamedChange.retag(target, String.join(",", after.list("tags"))));
        KeyChange prepared = parts.named().prepare(user, Authority.CHANGE, key, change, "");
        keys.add(prepared);
        return writer -> writer.run(isRehearsed ? prepared::write : prepared.work());
    }

    private static boolean isSuspension(Item key) {
        return !key.after().orElseThrow().list("state").isEmpty();
    }

    private Consumer<Changes.Writer> pins(Item step) {
        List<Governance.Work> removals = step.before().orElseThrow().list("roles").stream()
                .map(role -> Holder.named(Role.valueOf(role.toUpperCase(Locale.ROOT)), step.name()))
                .map(holder -> parts.sessions().removalOfUser(officer, holder))
                .toList();
        return writer -> removals.forEach(writer::run);
    }

    private Consumer<Changes.Writer> apiToken(Item step) {
        String client = ApiTokenItem.client(step);
        Clients.Prepared made = parts.clients().prepareApiToken(officer, client, ApiTokenItem.days(step));
        apiTokens.add(new ApiToken(
                client, made.credential().secret(), made.credential().info().expires()));
        return writer -> writer.put(
                AuditAction.CLIENT_CHANGE, made.store().apply(writer.state().rows()));
    }

    /** They are valid only once the change is committed. */
    List<ApiToken> apiTokens() {
        return apiTokens;
    }

    private Consumer<Changes.Writer> client(Item step) {
        Optional<Client> after = step.after().map(fields -> ItemFields.client(step.name(), fields));
        return writer -> {
            Registry.Rows rows = writer.state().rows();
            writer.put(
                    AuditAction.CLIENT_CHANGE,
                    after.map(client -> parts.clients()
                                    .put(rows, client, step.before().isPresent()))
                            .orElseGet(() -> Clients.removal(rows, step.name())));
            if (step.before().isEmpty() || after.isEmpty()) {
                writer.run(tx -> {
                    ClientKeyCalls.forget(tx, rows.state().token(), step.name());
                    return List.of();
                });
            }
        };
    }

    private Consumer<Changes.Writer> credential(Item step, ChangeText change) {
        String client = step.name();
        if (step.after().isEmpty()) {
            return writer -> {};
        }
        Fields after = step.after().get();
        String account = after.text("account");
        if (!ApplyService.mayRead(officer, account)) {
            throw Fault.ACTION_PROHIBITED.because(
                    "only root, the daemon's own user and " + account + " can make a credential for " + account);
        }
        if (KmipCredential.isNamed(step.name())) {
            return KmipCredential.store(parts.clients(), officer, sealer, step);
        }
        if (SignInCredential.isMeant(after)) {
            return SignInCredential.store(
                    parts.clients().prepareForSignIns(officer, CREDENTIAL_DAYS, account),
                    sealer,
                    officer.slot(),
                    account);
        }
        JwtIdentity identity = ItemFields.identity(after);
        List<String> conditions = after.list("claims");
        boolean isOwn = isOwn(identity.issuer(), change);
        if (isOwn) {
            JwtCredentialFile.checkForOwnIssuer(conditions);
        }
        Clients.Prepared made = parts.clients()
                .prepareCredential(officer, client, Callers.of(identity, conditions), CREDENTIAL_DAYS, account);
        String text =
                JwtCredentialFile.text(identity, conditions, made.credential().secret(), isOwn, true);
        KeptFile file = KeptFile.seal(sealer, client + JwtCredentialFile.SUFFIX, account, text);
        return writer -> {
            Registry.Rows rows = writer.state().rows();
            writer.put(AuditAction.CLIENT_CHANGE, made.store().apply(rows));
            List<String> ids = new ArrayList<>(List.of(made.credential().info().id()));
            IdentityRow.find(rows, client).ifPresent(before -> ids.addAll(before.credentials()));
            writer.put(IdentityRow.rowOf(client), new IdentityRow(identity, conditions, ids).encode());
            writer.put(KeptFile.rowOf(Kind.CREDENTIAL, client), file.encode());
        };
    }

    private static boolean isRenewal(Item step) {
        return step.before().map(before -> before.without("id")).equals(step.after());
    }

    private void revoke(Changes.Writer writer, Item step) {
        if (KmipCredential.isNamed(step.name())) {
            KmipCredential.revoke(writer, step);
            return;
        }
        String client = step.name();
        Registry.Rows rows = writer.state().rows();
        IdentityRow.find(rows, client)
                .ifPresent(
                        row -> parts.claims().keep(rows, List.of(row.claimed())).forEach(writer::put));
        for (String id :
                IdentityRow.find(rows, client).map(IdentityRow::credentials).orElse(List.of())) {
            Clients.revocation(rows, client, id).ifPresent(change -> writer.put(AuditAction.CLIENT_CHANGE, change));
        }
        SignInCredential.revoke(writer, client);
        writer.put(IdentityRow.rowOf(client), null);
        writer.put(KeptFile.rowOf(Kind.CREDENTIAL, client), null);
    }

    private boolean isOwn(String url, ChangeText change) {
        return change.steps(Kind.ISSUER).stream()
                        .anyMatch(step -> step.after().orElseThrow().text("url").equals(url))
                || parts.directory()
                        .find(url)
                        .filter(found -> found.settings().url().equals(url))
                        .isPresent();
    }

    private Consumer<Changes.Writer> issuer(Item step) {
        Fields after = step.after().orElseThrow();
        Function<Registry.Rows, Registry.Change> store = step.before().isEmpty()
                ? parts.issuers().prepare(officer, ItemFields.issuer(step.name(), after))
                : rows -> Issuers.withAudiences(rows, step.name(), after.list("audiences"));
        return writer ->
                writer.put(AuditAction.ISSUER_CHANGE, store.apply(writer.state().rows()));
    }

    private Consumer<Changes.Writer> webhook(Item step, Plan plan) {
        String row = KeptFile.rowOf(Kind.WEBHOOK, step.name());
        if (step.after().isEmpty()) {
            return writer -> {
                writer.put(AuditAction.CLIENT_CHANGE, WebhookRow.remove(step.name()));
                writer.put(row, null);
            };
        }
        // The text has only the address's digest, which the plan took from this address.
        String url = Objects.requireNonNull(plan.file.webhookUrls.get(step.name()));
        WebhookFile made = WebhookFile.create(
                officer.slot(), step.name(), step.after().get().text("format"), url, Optional.empty(), parts.random());
        String account = step.after().get().text("account");
        if (!ApplyService.mayRead(officer, account)) {
            throw Fault.ACTION_PROHIBITED.because(
                    "only root, the daemon's own user and " + account + " can make a webhook for " + account);
        }
        KeptFile file = KeptFile.seal(sealer, made.fileName(), account, made.text());
        return writer -> {
            writer.put(AuditAction.CLIENT_CHANGE, WebhookRow.put(writer.state().rows(), made.webhook(), made.digest()));
            writer.put(row, file.encode());
        };
    }

    /** To be called once the change is committed. */
    void complete() {
        AddedKeys.completeOrHold(officer, keys);
    }

    /** To be called before it is committed. */
    void requirePlace() {
        AddedKeys.requirePlace(officer, keys);
    }

    @Override
    public void close() {
        keys.forEach(KeyChange::close);
    }
}
