// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.named.PartLookup;
import org.ferrohsm.core.named.Version;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.VersionId;
import org.jspecify.annotations.Nullable;

/** One version of a client's key. It holds no secret, so it can be kept between calls. */
record RingKey(
        long handle,
        UUID id,
        long revision,
        RingType type,
        AttributeSet attributes,
        long number,
        Optional<Long> created,
        AtomicReference<@Nullable OptionalLong> knownHalf) {

    static RingKey of(TokenAccess access, Version version) {
        HsmObject key = version.key();
        return new RingKey(
                access.stored(key),
                key.id(),
                key.version(),
                RingType.of(key),
                key.attributes(),
                version.number(),
                VersionId.of(key.attributes())
                        .created()
                        .or(() -> Identities.created(key.id())
                                .filter(time -> key.attributes().flag(Cka.CKA_LOCAL))),
                new AtomicReference<>());
    }

    String label() {
        return VersionId.family(attributes);
    }

    byte[] publicKey() {
        return attributes.bytes(Cka.CKA_PUBLIC_KEY_INFO);
    }

    HsmObject open(TokenAccess access) {
        return access.open(handle, Fault.KEY_HANDLE_INVALID);
    }

    /** The handle of the object that carries out an operation; empty if that is a public key which the token does not have. */
    OptionalLong handleFor(Right operation, TokenAccess access) {
        if (type.isSecret() || (operation != Right.VERIFY && operation != Right.ENCRYPT && operation != Right.WRAP)) {
            return OptionalLong.of(handle);
        }
        OptionalLong half = knownHalf.get();
        if (half == null) {
            half = new PartLookup(access)
                    .publicKey(open(access)).stream().mapToLong(access::stored).findFirst();
            knownHalf.set(half);
        }
        return half;
    }

    KeyState state(Session session, ObjectService objects) {
        return KeyState.valueOf(Objects.requireNonNull(
                        objects.read(session, handle, KeyState.ATTRIBUTE).get(0).value())
                .asText()
                .toUpperCase(Locale.ROOT));
    }
}
