// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.core.profile.Rule;
import org.ferrohsm.core.service.KeyConcern.Kind;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyPurpose;
import org.jspecify.annotations.Nullable;

/** Finds stored keys that their token's rules restrict more, or protect less, than their attributes say. */
public final class KeyReview {
    private final TokenAccess access;
    private final ProfileRules rules;

    public KeyReview(Session session) {
        access = session.access();
        rules = access.rules();
    }

    /** All that the session can see. */
    List<KeyConcern> concerns() {
        List<KeyConcern> concerns = new ArrayList<>();
        for (long objectClass : new long[] {Cko.CKO_SECRET_KEY, Cko.CKO_PRIVATE_KEY, Cko.CKO_PUBLIC_KEY}) {
            for (HsmObject key : stored(Template.builder().put(Cka.CKA_CLASS, objectClass))) {
                concern(key).ifPresent(concerns::add);
            }
        }
        return concerns;
    }

    /** What there is to say of one object. */
    public Optional<KeyConcern> concern(HsmObject key) {
        Kind kind = key.holdsSecret() ? ofProtected(key) : key.isKey() ? ofPublic(key) : null;
        return Optional.ofNullable(kind).map(found -> new KeyConcern(key.attributes(), found));
    }

    private List<HsmObject> stored(Template.Builder template) {
        return Arrays.stream(access.find(template.put(Cka.CKA_TOKEN, true).build()))
                .mapToObj(handle -> access.open(handle, Fault.OBJECT_HANDLE_INVALID))
                .toList();
    }

    private @Nullable Kind ofProtected(HsmObject key) {
        if (rules.has(Rule.STAYS_PRIVATE) && !key.isPrivate() && hasPrivateCopy(key)) {
            return Kind.NEEDS_NO_LOGIN;
        }
        boolean bound =
                key.objectClass() == Cko.CKO_SECRET_KEY && key.attributes().flag(Cka.CKA_SENSITIVE);
        return bound && rules.has(Rule.ONE_PURPOSE) ? ofOld(key.purpose(), key.attributes()) : null;
    }

    private static @Nullable Kind ofOld(KeyPurpose purpose, AttributeSet key) {
        return switch (purpose) {
            case MIXED -> key.contains(Cka.CKA_DERIVE_TEMPLATE) ? Kind.DERIVES_ALONE : Kind.TWO_PURPOSES;
            case AUTHENTICATION -> Kind.MACS_ALONE;
            case TRANSPORT -> ofTransport(key);
            default -> null;
        };
    }

    private static @Nullable Kind ofTransport(AttributeSet key) {
        boolean old = !key.contains(KeyPurpose.ATTRIBUTE);
        if (!old || !key.flag(Cka.CKA_UNWRAP) || key.contains(Cka.CKA_UNWRAP_TEMPLATE)) {
            return null;
        }
        return key.flag(Cka.CKA_LOCAL) ? Kind.LETS_IN_WORK : Kind.KNOWN_FORM;
    }

    private boolean hasPrivateCopy(HsmObject key) {
        Template.Builder alike = Template.builder()
                .put(Cka.CKA_CLASS, key.objectClass())
                .put(Cka.CKA_KEY_TYPE, key.keyType())
                .put(Cka.CKA_PRIVATE, true);
        return stored(alike).stream().anyMatch(other -> other.hasValueOf(key));
    }

    private @Nullable Kind ofPublic(HsmObject key) {
        boolean trusted =
                key.attributes().flag(Cka.CKA_TRUSTED) && key.attributes().flag(Cka.CKA_WRAP);
        if (!trusted || !rules.has(Rule.WRAPPING_KEY_UNKNOWN)) {
            return null;
        }
        List<HsmObject> halves = stored(
                Template.builder().put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY).put(Cka.CKA_KEY_TYPE, key.keyType()));
        return OfficerService.opensByPrivateHalf(key, halves) ? Kind.READ_BY_PRIVATE_HALF : null;
    }
}
