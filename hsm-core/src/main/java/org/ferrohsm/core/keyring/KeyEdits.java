// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ServiceOperations.KeyCall;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.governance.Deed;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.InForce;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.core.lifecycle.Lifecycle;
import org.ferrohsm.core.service.Gate;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.BlindIndex;
import org.ferrohsm.core.token.ObjectRef;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.StoreReader;
import org.jspecify.annotations.Nullable;

/**
 * Changes the label and tags of all versions of a key in one transaction. Both decide which rules and clients a key has, so under a
 * policy its administration must approve.
 */
public record KeyEdits(ObjectService objects, Gate gate, Governance governance) {
    /** Approvers must be able to read all of them. */
    private static final int LONGEST_TAGS = 256;

    private record Edit(String from, String to, Optional<String> tags) {
        boolean renames() {
            return !from.equals(to);
        }
    }

    void apply(ClientCall caller, KeyCall call) {
        Edit edit = new Edit(
                call.key(),
                new String(call.data(), StandardCharsets.UTF_8),
                call.algorithm().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new String(call.extra(), StandardCharsets.UTF_8)));
        if (call.extra().length > LONGEST_TAGS) {
            throw Fault.DATA_LEN_RANGE.because("the tags can have at most " + LONGEST_TAGS + " characters together");
        }
        TokenAccess access = caller.session().access();
        TokenKeys keys = access.keys();
        List<ObjectPosition> before = access.store().read(tx -> labelled(tx, keys, edit));
        if (edit.renames()) {
            KeyRings.requireLabel(caller, edit.to);
            if (family(access, edit.to).anyMatch(HsmObject::isKey)) {
                throw Fault.OPERATION_ACTIVE.because(
                        "a key with that label already exists, perhaps in the archive or the trash");
            }
        }
        HsmObject newest =
                access.open(KeyRing.require(caller, edit.from).newest().handle(), Fault.KEY_HANDLE_INVALID);
        Map<UUID, HsmObject> next = new LinkedHashMap<>();
        try {
            for (HsmObject part : parts(access, edit.from)) {
                if (edit.renames() || part.holdsSecret()) {
                    next.computeIfAbsent(part.id(), id -> part.changed(edited(part, edit)));
                }
            }
            commit(
                    caller.session(),
                    edit,
                    newest,
                    next.values(),
                    tx -> labelled(tx, keys, edit).equals(before));
        } finally {
            next.values().forEach(part -> {
                part.close();
                access.changed(new ObjectRef(part.id(), true, part.isPrivate()), false);
            });
        }
    }

    /** The objects with either label. If they change before the commit, a key has been rotated or created. */
    private static List<ObjectPosition> labelled(StoreReader tx, TokenKeys keys, Edit edit) {
        return Stream.of(edit.from, edit.to)
                .map(label -> Template.builder().put(Cka.CKA_LABEL, label).build())
                .flatMap(wanted ->
                        tx
                                .findObjects(keys.token(), BlindIndex.columns(keys, wanted::get), 0, Short.MAX_VALUE)
                                .stream())
                .toList();
    }

    /** Includes the archive and the trash, so that a version which comes back still belongs to its key. */
    private static Stream<HsmObject> family(TokenAccess access, String label) {
        return Stream.of(Cka.CKA_LABEL, VersionId.FAMILY)
                .map(name -> Template.builder().put(name, label).build())
                .flatMap(wanted -> Stream.concat(
                        Stream.of(wanted),
                        Stream.of(KeyState.ARCHIVED, KeyState.TRASHED)
                                .map(state -> wanted.toBuilder()
                                        .put(KeyStatus.HIDDEN, state.toString())
                                        .build())))
                .flatMap(wanted -> access.loadAll(wanted).stream())
                .filter(each -> VersionId.family(each.attributes()).equals(label));
    }

    /** The versions, with their public keys and certificates. */
    private static List<HsmObject> parts(TokenAccess access, String label) {
        List<HsmObject> parts = new ArrayList<>();
        family(access, label)
                .filter(key -> key.isKey() && (key.isPrivate() || !key.holdsSecret()))
                .forEach(key -> {
                    parts.add(key);
                    if (key.holdsSecret()) {
                        parts.addAll(access.loadAll(RingKey.of(0, key).certificates()));
                    }
                });
        return parts;
    }

    private AttributeSet edited(HsmObject part, Edit edit) {
        if (!part.attributes().flag(Cka.CKA_MODIFIABLE)) {
            throw Fault.ACTION_PROHIBITED.because("the key cannot be changed: its CKA_MODIFIABLE is false");
        }
        AttributeSet tagged = edit.tags
                .filter(tags -> part.holdsSecret())
                .map(tags -> objects.withTags(part, tags))
                .orElse(part.attributes());
        String suffix = new String(tagged.bytes(Cka.CKA_LABEL), StandardCharsets.UTF_8).substring(edit.from.length());
        AttributeSet.Builder after = tagged.toBuilder().put(Cka.CKA_LABEL, AttributeValue.of(edit.to + suffix));
        return (tagged.contains(VersionId.FAMILY) ? after.put(VersionId.FAMILY, AttributeValue.of(edit.to)) : after)
                .build();
    }

    private void commit(
            Session session,
            Edit edit,
            HsmObject newest,
            Collection<HsmObject> next,
            Predicate<StoreReader> isCurrent) {
        TokenAccess access = session.access();
        InForce policy = governance.inForce(access.token());
        boolean governed =
                policy != null || family(access, edit.from).anyMatch(key -> PolicyTags.has(key.attributes()));
        if (policy == null && !edit.tags.orElse("").isEmpty()) {
            throw Fault.FUNCTION_REJECTED.because(
                    "a key with tags cannot be used until a policy is in force: apply one first");
        }
        String description = describe(edit, newest, policy);
        Governance.Work work = tx -> {
            if (!isCurrent.test(tx)
                    || next.stream()
                            .anyMatch(part ->
                                    tx.objectVersion(access.token(), part.id()).orElse(0) != part.version() - 1)) {
                throw Lifecycle.conflict();
            }
            return next.stream()
                    .map(part -> access.writer()
                            .update(
                                    tx,
                                    access.keys(),
                                    gate.event(session, AuditAction.OBJECT_CHANGE)
                                            .object(part.id(), part.version())
                                            .detail("label", edit.to)
                                            .detail("change", description),
                                    part))
                    .toList();
        };
        if (governed) {
            governance.perform(
                    new Deed(
                            access.token(),
                            Gate.asker(session),
                            AuditAction.OBJECT_CHANGE,
                            GovernedOperation.RETAG,
                            newest,
                            null,
                            null,
                            null,
                            description),
                    CallBytes.digest(description.getBytes(StandardCharsets.UTF_8)),
                    work);
        } else {
            governance.performUngoverned(work);
        }
    }

    private String describe(Edit edit, HsmObject key, @Nullable InForce policy) {
        KeyFacts after = new KeyFacts(PolicyTags.of(edited(key, edit)), key.objectClass(), edit.to);
        List<String> changes = new ArrayList<>();
        if (edit.renames() || edit.tags.isEmpty()) {
            changes.add("the label \"" + edit.to + "\"");
        }
        edit.tags.ifPresent(
                tags -> changes.add(tags.isEmpty() ? "no policy tags" : "the policy tags " + tags.replace(",", ", ")));
        boolean exempts = policy != null
                && !policy.policy().rulesFor(after).containsAll(policy.policy().rulesFor(Deed.facts(key)));
        return "give all versions of the key " + Deed.quoted(key) + " " + String.join(" and ", changes)
                + (exempts ? ", which exempts it from a policy rule" : "");
    }
}
