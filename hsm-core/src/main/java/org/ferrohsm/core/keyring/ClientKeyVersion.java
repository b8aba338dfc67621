// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.Derivation;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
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
record ClientKeyVersion(
        long handle,
        UUID id,
        long revision,
        KeyType type,
        AttributeSet attributes,
        long number,
        Optional<Long> created,
        AtomicReference<@Nullable OptionalLong> knownHalf) {

    static ClientKeyVersion of(TokenAccess access, Version version) {
        HsmObject key = version.key();
        return new ClientKeyVersion(
                access.stored(key),
                key.id(),
                key.version(),
                KeyType.of(key.attributes()),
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

    /** Empty for a secret key, and for one whose public key depends on a context. */
    byte[] publicKey() {
        return derivation() == Derivation.NONE ? attributes.bytes(Cka.CKA_PUBLIC_KEY_INFO) : new byte[0];
    }

    Derivation derivation() {
        return type == KeyType.AES || type == KeyType.ED25519
                ? Derivation.of(attributes.get(Cka.CKA_ALLOWED_MECHANISMS))
                : Derivation.NONE;
    }

    /** A secret key that has only one attribute of a use, such as CKA_WRAP, counts as having the use. */
    List<String> usage() {
        return KeyUsage.statedBy(type.keyType()).stream()
                .filter(use -> attributes.flag(use.attribute())
                        || (!isPublicOnly() && attributes.flag(use.counterpartAttribute())))
                .map(use -> use.httpName())
                .toList();
    }

    boolean isPublicOnly() {
        return attributes.number(Cka.CKA_CLASS, -1) == Cko.CKO_PUBLIC_KEY;
    }

    /** When the token got it; 0 if that is unknown. */
    long stored() {
        return created.or(() -> Identities.created(id)).orElse(0L);
    }

    HsmObject open(TokenAccess access) {
        return access.open(handle, Fault.KEY_HANDLE_INVALID);
    }

    /** The handle of the object that carries out an operation; empty if that is a public key which the token does not have. */
    OptionalLong handleFor(Right operation, TokenAccess access) {
        boolean needsSecret = operation != Right.VERIFY && operation != Right.ENCRYPT && operation != Right.WRAP;
        if (isPublicOnly() && needsSecret && operation != Right.DESTROY) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                    "the token has only the public key, so it cannot " + operation);
        }
        if (type.isSecret() || needsSecret || isPublicOnly()) {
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
