// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.governance.policy.KeyFacts;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.BlindIndex;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectPosition;
import org.jspecify.annotations.Nullable;

/** The objects that no rule selects, but that a protected key depends on: its public key, and its OpenPGP primary key (ADR 108). */
public final class LockedParts {
    /** A protected key has fewer keys before it with its label or CKA_ID, or it would not be clean. */
    private static final int MOST_CANDIDATES = 16;

    private LockedParts() {}

    /** Whether the administration decides on every change of an object: a protected key, or such a part. */
    public static boolean isLocked(Session session, ActivePolicy active, HsmObject object) {
        return active.policy().administersChangesOf(GovernedAction.facts(object))
                || privateKeyOf(session, active, object).isPresent()
                || (active.policy().locksParts() && object.onToken() && isPrimaryKey(session, object));
    }

    /**
     * The protected private key that a public key is a part of, if the administration decides on its changes.
     *
     * @throws org.ferrohsm.core.fault.HsmException USER_NOT_LOGGED_IN if only a login could tell
     */
    static Optional<KeyFacts> privateKeyOf(Session session, @Nullable ActivePolicy active, HsmObject object) {
        if (active == null
                || object.objectClass() != Cko.CKO_PUBLIC_KEY
                || !active.policy().locksParts()
                || object.ownStatus().state().isHidden()) {
            return Optional.empty();
        }
        TokenAccess access = session.access();
        Template pair = object.pairing().toBuilder()
                .put(Cka.CKA_CLASS, Cko.CKO_PRIVATE_KEY)
                .build();
        Map<IndexColumn, byte[]> columns = BlindIndex.columns(access.keys(), pair::get);
        List<ObjectPosition> rows =
                access.store().read(tx -> tx.findObjects(access.token(), columns, 0, MOST_CANDIDATES));
        if (!access.seesPrivate() && rows.stream().anyMatch(ObjectPosition::isPrivate)) {
            throw Fault.USER_NOT_LOGGED_IN.because(
                    "log in as a user first: the policy may protect the private key of this public key");
        }
        return rows.stream()
                .flatMap(row -> Stream.ofNullable(access.load(row.id())))
                .filter(key -> Stream.of(Cka.CKA_ID, Cka.CKA_PUBLIC_KEY_INFO)
                        .allMatch(type -> Arrays.equals(
                                key.attributes().bytes(type),
                                object.attributes().bytes(type))))
                .map(GovernedAction::facts)
                .filter(active.policy()::administersChangesOf)
                .findFirst();
    }

    /**
     * The action as which an object's destruction is decided. For such a part that the rules leave open, that is a change, which needs the administration.
     */
    public static AuditAction destructionOf(Session session, @Nullable ActivePolicy active, HsmObject object) {
        boolean isAdministered = active != null
                && active.policy().protectsNames()
                && active.policy().leavesOpen(GovernedOperation.DESTROY, GovernedAction.facts(object))
                && (isPrimaryKey(session, object)
                        || privateKeyOf(session, active, object)
                                .filter(key -> !active.policy().leavesOpen(GovernedOperation.DESTROY, key))
                                .isPresent());
        return isAdministered ? AuditAction.OBJECT_CHANGE : AuditAction.OBJECT_DESTROY;
    }

    /** Nobody could renew or revoke its subkeys without it. */
    private static boolean isPrimaryKey(Session session, HsmObject object) {
        return object.objectClass() == Cko.CKO_PRIVATE_KEY
                && !SharedKey.isShare(object)
                && OpenPgpEntry.hasSubkeys(session, object);
    }
}
