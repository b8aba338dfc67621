// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.VersionId;

/**
 * One version of a key: an ordinary private or secret key whose CKA_ID contains its number. A key with any other CKA_ID is
 * version 1.
 */
record RingKey(
        long handle,
        UUID id,
        long revision,
        RingType type,
        AttributeSet attributes,
        long number,
        Optional<Long> created) {
    static RingKey of(long handle, HsmObject key) {
        VersionId version = VersionId.of(key.attributes());
        return new RingKey(
                handle,
                key.id(),
                key.version(),
                RingType.of(key),
                key.attributes(),
                version.number(),
                version.created());
    }

    String label() {
        return VersionId.family(attributes);
    }

    byte[] publicKey() {
        return attributes.bytes(Cka.CKA_PUBLIC_KEY_INFO);
    }

    /** The handle of the matching public key, if the token has it. */
    OptionalLong publicHalf(TokenAccess access) {
        Template wanted = Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_PUBLIC_KEY)
                .put(Cka.CKA_ID, attributes.bytes(Cka.CKA_ID))
                .put(Cka.CKA_LABEL, attributes.bytes(Cka.CKA_LABEL))
                .put(Cka.CKA_PUBLIC_KEY_INFO, publicKey())
                .build();
        return Arrays.stream(access.find(wanted)).findFirst();
    }

    /** The handle of the object that carries out an operation. */
    long handleFor(Right operation, TokenAccess access) {
        if (type.isSecret() || (operation != Right.VERIFY && operation != Right.ENCRYPT && operation != Right.WRAP)) {
            return handle;
        }
        return publicHalf(access)
                .orElseThrow(() -> Fault.KEY_FUNCTION_NOT_PERMITTED.because(
                        "the token has no public key with this key's label and id: fetch the public key and "
                                + operation + " locally"));
    }

    /** Finds the certificates that have this key's label and id, and that a user can change. */
    Template certificates() {
        return Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_CERTIFICATE)
                .put(Cka.CKA_ID, attributes.bytes(Cka.CKA_ID))
                .put(Cka.CKA_LABEL, attributes.bytes(Cka.CKA_LABEL))
                .put(Cka.CKA_TRUSTED, false)
                .build();
    }

    KeyState state(Session session, ObjectService objects) {
        return KeyState.valueOf(Objects.requireNonNull(
                        objects.read(session, handle, KeyState.ATTRIBUTE).get(0).value())
                .asText()
                .toUpperCase(Locale.ROOT));
    }
}
