// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.ObjectResolver;
import org.ferrohsm.crypto.object.TemplateDescription;

/**
 * The SO's changes to keys that others use. PKCS#11 hides private objects from the SO, although the SO's PIN opens the token key.
 * Here the SO names them by their attributes, and neither uses nor reads them.
 */
public final class OfficerService {
    /** Uses by which the private half of a wrapping key would open what is wrapped for it in another way. */
    private static final long[] OPENING = {Cka.CKA_DECRYPT, Cka.CKA_DERIVE};

    /** Spares opening every key of a type. */
    public interface Index {
        /** The ids of all objects of a class that have a key's value, or else its public key, and maybe of others. */
        List<UUID> candidates(TokenAccess access, HsmObject key, long objectClass);
    }

    private final ObjectResolver resolver;
    private final ObjectKeeper keeper;
    private final Index index;

    public OfficerService(ObjectResolver resolver, ObjectKeeper keeper, Index index) {
        this.index = index;
        this.resolver = resolver;
        this.keeper = keeper;
    }

    /** The attributes of stored objects that match, without their secrets; private ones too. */
    public List<AttributeSet> find(Session session, Template template) {
        return session.access().asOfficer(template).stream()
                .map(HsmObject::attributes)
                .toList();
    }

    /**
     * Trusts a wrapping key or a certificate, or does so no longer. A key's copies lose the trust with it.
     *
     * @param object its CKA_UNIQUE_ID
     * @throws org.ferrohsm.core.fault.HsmException OBJECT_HANDLE_INVALID if there is none; ACTION_PROHIBITED if others could
     *     read what is wrapped for it; ATTRIBUTE_READ_ONLY
     */
    public void trust(Session session, String object, boolean trusted) {
        HsmObject before = session.access().withCurrentTrust(one(session, object));
        if (!trusted
                && before.isKey()
                && !KmipKey.is(before.attributes())
                && before.attributes().contains(Cka.CKA_TRUSTED)) {
            // This works through any object with the key's value: one that is not modifiable, or not trusted itself.
            HsmObject next = before.changed(before.seenWithTrust(false).attributes());
            keeper.replace(session, before.seenWithTrust(true), next);
            return;
        }
        if (trusted
                && before.objectClass() == Cko.CKO_PUBLIC_KEY
                && before.attributes().flag(Cka.CKA_WRAP)) {
            requireThatPrivateHalfUnwraps(session, before);
        }
        AttributeSet after = resolver.change(
                before.attributes(),
                Template.builder().put(Cka.CKA_TRUSTED, trusted).build(),
                true);
        session.access().rules().changed(before.attributes(), after);
        HsmObject next = before.changed(after);
        keeper.requireSameRules(session, AuditAction.OBJECT_CHANGE, before, next);
        keeper.replace(session, before, next);
    }

    private void requireThatPrivateHalfUnwraps(Session session, HsmObject open) {
        if (opensByPrivateHalf(open, related(session.access(), open, Cko.CKO_PRIVATE_KEY))) {
            throw Fault.ACTION_PROHIBITED.because(
                    "the private key can decrypt, derive or be extracted, so its users could read keys"
                            + " wrapped for it: trust a key pair whose private key only unwraps");
        }
    }

    /** Whether one of these private keys belongs to a public one, and decrypts or can be taken along. */
    static boolean opensByPrivateHalf(HsmObject open, List<HsmObject> halves) {
        byte[] pair = open.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO);
        return pair.length > 0
                && halves.stream()
                        .map(HsmObject::attributes)
                        .filter(half -> Arrays.stream(OPENING).anyMatch(half::flag) || half.flag(Cka.CKA_EXTRACTABLE))
                        .anyMatch(half -> Arrays.equals(pair, half.bytes(Cka.CKA_PUBLIC_KEY_INFO)));
    }

    /**
     * Gives a key, and all its copies, what binds the keys that come from it.
     *
     * @param object its CKA_UNIQUE_ID
     * @param attribute CKA_UNWRAP_TEMPLATE or CKA_DERIVE_TEMPLATE
     * @throws org.ferrohsm.core.fault.HsmException OBJECT_HANDLE_INVALID if there is no such key; ATTRIBUTE_READ_ONLY if it has
     *     one already; ATTRIBUTE_TYPE_INVALID if such keys have none
     */
    public void impose(Session session, String object, long attribute, Template template) {
        HsmObject key = one(session, object);
        List<HsmObject> changed = new ArrayList<>();
        AttributeValue value = AttributeValue.of(template);
        for (HsmObject copy : related(session.access(), key, key.objectClass())) {
            if (copy.hasValueOf(key)) {
                changed.add(copy.changed(resolver.impose(copy.attributes(), attribute, value)));
            }
        }
        keeper.impose(session, attribute, value, TemplateDescription.of(resolver, template), key, changed);
    }

    /** Fails if a key of that class and type is damaged, since it may be one of them. */
    private List<HsmObject> related(TokenAccess access, HsmObject key, long objectClass) {
        return index.candidates(access, key, objectClass).stream()
                .map(id -> Template.builder()
                        .put(Cka.CKA_UNIQUE_ID, id.toString())
                        .put(Cka.CKA_CLASS, objectClass)
                        .put(Cka.CKA_KEY_TYPE, key.keyType())
                        .build())
                .flatMap(OfficerService::everywhere)
                .flatMap(wanted -> access.asOfficer(wanted).stream())
                .toList();
    }

    /** A search, and the same one in the archive and in the trash. */
    private static Stream<Template> everywhere(Template wanted) {
        return Stream.concat(
                Stream.of(wanted),
                Stream.of(KeyState.ARCHIVED, KeyState.TRASHED)
                        .map(state -> wanted.toBuilder()
                                .put(KeyStatus.HIDDEN, state.toString())
                                .build()));
    }

    private static HsmObject one(Session session, String object) {
        List<HsmObject> found = session.access()
                .asOfficer(Template.builder().put(Cka.CKA_UNIQUE_ID, object).build());
        if (found.isEmpty()) {
            throw Fault.OBJECT_HANDLE_INVALID.because("the token has no object with the unique id " + object);
        }
        return found.get(0);
    }
}
