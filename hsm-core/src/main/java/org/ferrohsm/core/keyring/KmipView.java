// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientOperations.Right;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KmipOperations.Details;
import org.ferrohsm.core.admin.KmipOperations.Kind;
import org.ferrohsm.core.admin.KmipOperations.ManagedObject;
import org.ferrohsm.core.admin.KmipOperations.State;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.named.KeyLookup;
import org.ferrohsm.core.named.KmipChanges;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.named.PartLookup;
import org.ferrohsm.core.named.Version;
import org.ferrohsm.core.token.Identities;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KmipKey;

/** The token's keys as one KMIP client sees them. */
record KmipView(ClientCall caller, NamedKeys named) {
    KmipView {
        caller.require(Right.KMIP);
    }

    TokenAccess access() {
        return caller.session().access();
    }

    /** What the labels of the client's new keys begin with. */
    Optional<String> prefix() {
        return caller.client().kmipPrefix();
    }

    /** Whether the client has created the key. */
    boolean owns(HsmObject key) {
        return KmipKey.client(key.attributes()).equals(caller.client().name());
    }

    /** A key that the client can use. */
    HsmObject require(UUID id) {
        HsmObject key = withTrash(id);
        if (isTrashed(key)) {
            throw Fault.KEY_HANDLE_INVALID.because("the key is in the trash: `ferrohsm key restore` brings it back");
        }
        return key;
    }

    /** Its own key is never missing just because it has lost the label: a database would take that for the end of its data. */
    HsmObject withTrash(UUID id) {
        HsmObject key = access().load(id);
        if (key == null || !(owns(key) || isShared(key))) {
            throw UnknownIds.refuse(caller, named, id);
        }
        if (!caller.sees(NamedKey.nameOf(key))) {
            throw caller.refuse("has created the key, but its label " + KeyWording.quoted(key)
                    + " is no longer among the client's");
        }
        return key;
    }

    /** Whether it is a key from another interface that the client may use. */
    boolean isShared(HsmObject key) {
        String label = NamedKey.nameOf(key);
        return key.isKey()
                && !KmipKey.is(key.attributes())
                && (key.isPrivate() || !key.holdsSecret())
                && caller.sees(label)
                && !label.equals(KeyImports.WRAPPING_KEY)
                && kind(key).isPresent();
    }

    static HsmObject unarchived(HsmObject key) {
        if (Version.isHidden(key)) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because("the key is archived: `ferrohsm key recall` brings it back");
        }
        return key;
    }

    static boolean isTrashed(HsmObject key) {
        return key.ownStatus().state() == KeyState.TRASHED;
    }

    static Optional<Kind> kind(HsmObject key) {
        return switch (KeyType.ofFamily(key.keyType())) {
            case AES -> Optional.of(Kind.SYMMETRIC_KEY);
            case HMAC ->
                Optional.of(
                        KmipDetails.statesAlgorithm(KmipDetails.of(key.attributes()))
                                ? Kind.SYMMETRIC_KEY
                                : Kind.SECRET_DATA);
            case RSA -> Optional.of(key.holdsSecret() ? Kind.PRIVATE_KEY : Kind.PUBLIC_KEY);
            default -> Optional.empty();
        };
    }

    State state(HsmObject key) {
        return KmipChanges.stateOf(new KeyLookup(named, caller.session()).state(key));
    }

    /** A key from another interface has its label as its name. */
    Details details(HsmObject key) {
        String label = Version.labelOf(key);
        return owns(key)
                ? KmipDetails.of(key.attributes())
                : new Details(
                        prefix().filter(label::startsWith).map(prefix -> label.substring(prefix.length())), List.of());
    }

    Optional<HsmObject> otherHalf(HsmObject key) {
        if (key.keyType() != Ckk.CKK_RSA) {
            return Optional.empty();
        }
        PartLookup parts = new PartLookup(access());
        return (key.holdsSecret()
                        ? parts.publicKey(key)
                        : parts.owners(key).stream().findFirst())
                .filter(half -> !isTrashed(half) && (owns(half) || isShared(half)));
    }

    ManagedObject describe(HsmObject key) {
        long created = Identities.created(key.id()).orElse(0L);
        return new ManagedObject(
                key.id(),
                key.version(),
                kind(key).orElseThrow(),
                KeySpec.of(key.attributes()).bits(),
                KmipKey.isHeld(key.attributes()),
                created,
                state(key),
                Math.max(created, key.ownStatus().since()),
                details(key),
                otherHalf(key).map(HsmObject::id));
    }
}
