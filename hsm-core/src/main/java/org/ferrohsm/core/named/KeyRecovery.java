// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.search.EventLog;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.RecoveryOperations.Choice;
import org.ferrohsm.core.admin.RecoveryOperations.Missing;
import org.ferrohsm.core.admin.RecoveryOperations.MissingKey;
import org.ferrohsm.core.admin.RecoveryOperations.Recovered;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.PolicyDocument;
import org.ferrohsm.core.service.OpenPgpRows;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.DestroyedKeys;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.core.token.KeyBindings;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreWriter;
import org.ferrohsm.store.entry.EntryKind;

/**
 * Lists and recovers the keys that a source, such as a backup or an old store, has and a user's token lacks
 * (docs/spec/recovery.md).
 *
 * @param revocations returns when and why a certificate was revoked, or empty if it was not
 */
public record KeyRecovery(
        NamedKeys named,
        Session session,
        EventLog log,
        KeyBindings bindings,
        LostRows source,
        Function<X509Certificate, Optional<String>> revocations) {
    private static final int PAGE = 256;

    /**
     * The longest description of one request, in bytes, so that approvers can read it. Names that do not fit are left
     * for another request.
     */
    private static final int LONGEST_TEXT = 20_000;

    private static final int MOST_VERSIONS = 16;

    public Missing missing(long from, boolean asImport) {
        List<ObjectRow> all = source.objects();
        List<MissingKey> keys = new ArrayList<>();
        long others = 0;
        long unreadable = 0;
        for (ObjectRow row : all.stream().skip(Math.max(0, from)).limit(PAGE).toList()) {
            RunningCall.checkpoint();
            if (!lacks(row.id())) {
                continue;
            }
            try (HsmObject object = open(row).orElse(null)) {
                if (object == null) {
                    unreadable++;
                } else if (object.holdsSecret()) {
                    keys.add(describe(LostKey.of(this, object, asImport)));
                } else {
                    others++;
                }
            }
        }
        return new Missing(
                keys,
                others,
                unreadable,
                source.otherTokens(),
                Optional.of(from + PAGE).filter(next -> next < all.size()));
    }

    private MissingKey describe(LostKey lost) {
        AttributeSet key = lost.key().attributes();
        Optional<ActivePolicy> policy = Optional.ofNullable(named.governance().activePolicy(token()));
        return new MissingKey(
                lost.key().id(),
                lost.name(),
                lost.number(),
                KeySpec.of(key).toString(),
                lost.state().toString(),
                List.copyOf(PolicyTags.of(key)),
                KmipKey.client(key),
                lost.wasDestroyed(),
                lost.history(),
                Returns.obstacle(NamedKey.read(session.access(), lost.name()), lost, policy, Set.of())
                        .map(HsmException::getMessage));
    }

    public Recovered recover(Choice choice) {
        NamedKeys.requireShort(choice.reason());
        if (choice.keys().isEmpty() || choice.label().filter(String::isEmpty).isPresent()) {
            throw Fault.ARGUMENTS_BAD.because("choose at least one key, and no empty label");
        }
        Map<UUID, HsmObject> found = new LinkedHashMap<>();
        List<Draft> drafts = new ArrayList<>();
        try {
            // Sort the objects oldest first, because the last of a key's certificates is its current one.
            source.objects().stream()
                    .sorted(Comparator.comparingLong(
                            row -> Identities.created(row.id()).orElse(0L)))
                    .forEach(row -> open(row).ifPresent(object -> found.put(object.id(), object)));
            return recover(choice, found, drafts);
        } finally {
            drafts.forEach(Draft::close);
            found.values().forEach(HsmObject::close);
        }
    }

    private Recovered recover(Choice choice, Map<UUID, HsmObject> found, List<Draft> drafts) {
        Rows rows = Rows.after(session.access(), new Planned(Map.of(), found));
        Set<List<String>> kmipNames = new HashSet<>();
        List<Draft> taken = new ArrayList<>();
        List<UUID> ids = new ArrayList<>();
        String text = "";
        for (List<LostKey> versions : byName(choice, found)) {
            NamedKey name = NamedKey.read(
                    session.access(), choice.label().orElse(versions.get(0).name()));
            Draft draft = new Draft(named, session, Authority.USER, name, choice.reason(), false);
            drafts.add(draft);
            draft.recovers = true;
            String own = NamedKeys.complete(
                            draft, new Change(it -> new Returns(this, it, kmipNames).plan(versions, rows)))
                    .text();
            String longer = (text.isEmpty() ? "" : text + "; ")
                    + own
                    + (draft.certificates.isEmpty() ? "" : ": " + draft.certificates.text());
            if (!taken.isEmpty()
                    && (longer.getBytes(StandardCharsets.UTF_8).length > LONGEST_TEXT
                            || taken.stream().anyMatch(other -> interfere(other.change, draft.change)))) {
                break;
            }
            draft.change.finishRecovery(own);
            text = longer;
            taken.add(draft);
            versions.forEach(lost -> ids.add(lost.key().id()));
        }
        commit(taken, text);
        return new Recovered(ids, text);
    }

    /**
     * Returns whether two changes cannot be committed together. Each is planned without knowledge of the other, so they
     * must not change the same object, or both store the same issuer or public key.
     */
    private static boolean interfere(KeyChange one, KeyChange other) {
        return one.overlaps(other)
                || one.inserted().stream()
                        .filter(NamedKey::isPart)
                        .anyMatch(part ->
                                other.inserted().stream().anyMatch(each -> ValueIndex.haveSameValue(part, each)));
    }

    /**
     * Groups the chosen keys by name, with the versions of each name in ascending order. A key without a name forms a
     * group of its own.
     */
    private List<List<LostKey>> byName(Choice choice, Map<UUID, HsmObject> found) {
        Map<Object, List<LostKey>> names = new LinkedHashMap<>();
        for (UUID id : new LinkedHashSet<>(choice.keys())) {
            HsmObject object = found.get(id);
            if (object == null || !object.holdsSecret() || !lacks(id)) {
                throw Fault.KEY_HANDLE_INVALID.because("the source has no key with the id " + id
                        + " that the token lacks: see `ferrohsm backup show`");
            }
            LostKey lost = LostKey.of(this, object, choice.asImport());
            names.computeIfAbsent(lost.name().isEmpty() ? id : lost.name(), name -> new ArrayList<>())
                    .add(lost);
        }
        if (choice.label().isPresent() && names.size() > 1) {
            throw Fault.ARGUMENTS_BAD.because(
                    "--label can rename only one key with its versions: recover the other keys separately");
        }
        return names.values().stream()
                .map(versions -> versions.stream()
                        .sorted(Comparator.comparingLong(LostKey::number))
                        .limit(MOST_VERSIONS)
                        .toList())
                .toList();
    }

    private void commit(List<Draft> drafts, String text) {
        Governance governance = named.governance();
        Governance.Work work = tx -> {
            if (!drafts.stream()
                    .allMatch(draft -> draft.change.isCurrent(tx)
                            && draft.policy
                                    .map(ActivePolicy::policy)
                                    .map(PolicyDocument::version)
                                    .equals(governance
                                            .activePolicy(tx, token())
                                            .map(ActivePolicy::policy)
                                            .map(PolicyDocument::version)))) {
                throw NamedKeys.conflict();
            }
            return drafts.stream()
                    .flatMap(draft -> draft.change.write(tx).stream())
                    .toList();
        };
        AddedKeys.requirePlace(
                session, drafts.stream().map(draft -> draft.change).toList());
        Draft first = drafts.get(0);
        if (first.policy.isEmpty()) {
            governance.performUngoverned(work);
        } else {
            Binding all = Binding.of("ferrohsm key recovery");
            drafts.forEach(draft -> all.with(Approvals.digest(draft)));
            governance.perform(
                    first.action(AuditAction.KEY_STATE, GovernedOperation.STATE, null, text),
                    CallBytes.digest(all.bytes()),
                    work);
        }
        drafts.forEach(draft -> draft.change.complete());
        session.access().saving().requireAllSaved(token());
    }

    private Optional<HsmObject> open(ObjectRow row) {
        return named.guard().objectRows().fromBackup(row, session.access().keys());
    }

    private UUID token() {
        return source.token();
    }

    boolean lacks(HsmObject object) {
        return lacks(object.id());
    }

    private boolean lacks(UUID id) {
        return session.access()
                .store()
                .read(tx -> tx.objectVersion(token(), id))
                .isEmpty();
    }

    AttributeSet binding(HsmObject key) {
        return session.access().store().read(tx -> bindings.of(tx, token(), key));
    }

    AttributeSet bindingInSource(HsmObject key) {
        return source.entries().read(tx -> bindings.of(tx, token(), key));
    }

    /**
     * Returns a digest that binds an approval to an object's attributes and value. The digest is keyed, so that readers
     * of the request cannot test guesses of the value.
     */
    byte[] fingerprint(HsmObject object) {
        Template.Builder attributes = Template.builder();
        object.attributes().asMap().forEach(attributes::put);
        Binding all = Binding.of("ferrohsm recovered object").with(CallBytes.template(attributes.build()));
        if (object.holdsSecret()) {
            all.with(named.guard().records().valueOf(token(), object));
        }
        return PrivateRows.fingerprint(session.access().keys(), all.bytes()).getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Copies from the source the entries that belong to a recovered key: the binding of its value, its OpenPGP
     * certificate and its count of encryptions. Nothing that the store already has is replaced. It also removes the
     * entry that marks the key as destroyed.
     */
    void carryOver(StoreWriter tx, HsmObject key) {
        DestroyedKeys.forget(tx, token(), key.id());
        bindings.addEarlier(tx, token(), key, bindingInSource(key));
        source.entries().read(entries -> {
            new OpenPgpRows(session, named.random()).recover(entries, tx, key);
            EntryKind.ENCRYPTION_COUNT.in(token(), key.id()).copyIfAbsent(entries, tx);
            return key;
        });
    }
}
