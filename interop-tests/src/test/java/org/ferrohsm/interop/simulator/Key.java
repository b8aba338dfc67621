// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ferrohsm.interop.walk.Node.unchecked;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.bouncycastle.asn1.x509.Certificate;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;

/**
 * An object as the checks see it.
 *
 * @param value a digest that all copies of a key share, both halves of a pair, and its certificates
 */
record Key(UUID id, String value, KeyState state, AttributeSet attributes) {
    static Key of(HsmObject object, KeyState state) {
        byte[] publicKey = object.objectClass() == Cko.CKO_CERTIFICATE
                ? unchecked(() -> Certificate.getInstance(object.attributes().bytes(Cka.CKA_VALUE))
                        .getSubjectPublicKeyInfo()
                        .getEncoded())
                : object.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO);
        UUID value = publicKey.length > 0
                ? UUID.nameUUIDFromBytes(publicKey)
                : object.hasSecrets() ? object.firstSecret().use(UUID::nameUUIDFromBytes) : object.id();
        return new Key(object.id(), value.toString(), state, KeyStatus.revealed(object.attributes()));
    }

    String name() {
        return VersionId.family(attributes);
    }

    String label() {
        return new String(attributes.bytes(Cka.CKA_LABEL), UTF_8);
    }

    long version() {
        return VersionId.of(attributes).number();
    }

    Set<String> tags() {
        return PolicyTags.of(attributes);
    }

    long objectClass() {
        return attributes.number(Cka.CKA_CLASS, -1);
    }

    long type() {
        return attributes.number(Cka.CKA_KEY_TYPE, -1);
    }

    /** Whether it is a private or a secret key. */
    boolean isSecret() {
        return objectClass() == Cko.CKO_PRIVATE_KEY || objectClass() == Cko.CKO_SECRET_KEY;
    }

    boolean has(long flag) {
        return attributes.flag(flag);
    }

    /** Whether its state forbids every use without votes. */
    boolean isStopped() {
        return state == KeyState.SUSPENDED || state.isHidden();
    }

    /** Whether the emergency stop applies to it. A KMIP client can also fetch a planned or retired key (docs/spec/held-keys.md). */
    boolean canBeSuspended() {
        return state == KeyState.ACTIVE
                || (KmipKey.is(attributes) && (state == KeyState.PLANNED || state == KeyState.RETIRED));
    }

    boolean isLike(Key other) {
        return value.equals(other.value)
                && state == other.state
                && attributes.asMap().equals(other.attributes.asMap());
    }

    /** Whether its state forbids an operation without votes. A retired key only protects no new data. */
    boolean isStoppedFor(String operation) {
        return (isStopped() || state == KeyState.COMPROMISED)
                ? !operation.equals("verify")
                : state != KeyState.ACTIVE && protectsNewData(operation);
    }

    static boolean protectsNewData(String operation) {
        return List.of("sign", "encrypt", "wrap").contains(operation);
    }

    /** It is the same in every run, although KMIP puts random ids into labels. */
    @Override
    public String toString() {
        return (has(Cka.CKA_TOKEN) ? "" : "session/")
                + (isSecret() ? "" : objectClass() == Cko.CKO_PUBLIC_KEY ? "public/" : "object/")
                + label().replaceAll("[0-9a-f-]{36}", "ID");
    }
}
