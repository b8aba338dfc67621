// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.keystore;

import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.admin.NamedKeyOperations;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.admin.NamedKeyOperations.Effect;
import org.ferrohsm.core.admin.NamedKeyOperations.Plan;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.jca.key.KeyMaker;
import org.ferrohsm.jca.key.ObjectReference;
import org.ferrohsm.jca.key.OpaqueKey;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.ferrohsm.jca.token.Token;
import org.jspecify.annotations.Nullable;

/** Translates the changes of a key store into changes of the token's named keys. */
final class EntryWriter {
    private final Token token;

    EntryWriter(Token token) {
        this.token = token;
    }

    /** Stores an entry, and destroys {@code replaced} in the same step. A lasting key is renamed, a session key copied. */
    void put(String alias, NewEntry entry, @Nullable StoredEntry replaced) {
        List<byte[]> chain =
                entry.certificates().stream().map(Certificates::encoded).toList();
        OpaqueKey key = entry.newKey();
        token.call(session -> {
            if (key == null) {
                return apply(session, NamedChange.storeCertificate(alias, chain.get(0)), replaced);
            }
            ObjectReference reference = key.reference();
            return reference.with(session, handle -> {
                NamedChange change = reference.isLasting()
                        ? NamedChange.rename(Target.object(UUID.fromString(reference.uniqueId())), alias)
                        : NamedChange.keep(alias, handle, publicHalf(session, key, handle));
                return apply(session, change.withChain(chain), replaced);
            });
        });
    }

    /** Frees a key's alias by giving it one that nothing else has. */
    void moveAside(StoredEntry entry) {
        Item key = entry.named();
        token.call(session ->
                apply(session, NamedChange.rename(Target.object(key.id()), key.label() + "." + key.id()), null));
    }

    /** Destroys an entry with all its parts, or moves it to the trash if the policy says so. It may be gone already. */
    void destroy(StoredEntry entry) {
        UUID id = entry.named().id();
        token.call(session -> {
            Template wanted =
                    Template.builder().put(Cka.CKA_UNIQUE_ID, id.toString()).build();
            return session.search(wanted).length > 0
                    && destroyOnly(session, NamedChange.destroy(Target.object(id)), entry);
        });
    }

    /** An opaque key for one that is to be stored: a software key becomes a session key. */
    OpaqueKey opaque(Key key) throws InvalidKeyException, KeyStoreException {
        if (!(key instanceof OpaqueKey opaque)) {
            return new KeyMaker(token, KeyMaker.sessionKey()).importKey(key);
        }
        if (opaque.reference().token() != token) {
            throw new KeyStoreException("the key is in another token, or belongs to another login");
        }
        return opaque;
    }

    private Optional<Template> publicHalf(Session session, OpaqueKey key, long handle) {
        return key instanceof PrivateKey
                ? Optional.of(new KeyMaker(token, FerroKeySpec.builder().build()).publicTemplateOf(session, handle))
                : Optional.empty();
    }

    private boolean apply(Session session, NamedChange change, @Nullable StoredEntry replaced) {
        if (replaced != null) {
            return destroyOnly(session, change.inPlaceOfCurrent(), replaced);
        }
        token.named().apply(session.handle(), change, "");
        return true;
    }

    /** Refuses to destroy a key that the program has not seen, such as the successor from a rotation in the meantime. */
    private boolean destroyOnly(Session session, NamedChange change, StoredEntry seen) {
        NamedKeyOperations named = token.named();
        Plan plan = named.plan(session.handle(), change);
        for (Effect effect : plan.effects()) {
            boolean destroys = effect.action() == Action.DESTROY || effect.action() == Action.TRASH;
            if (destroys && !effect.id().equals(Optional.of(seen.named().id()))) {
                throw Fault.OPERATION_ACTIVE.because("the entry has changed since it was read, and this would now "
                        + plan.text() + ": load the key store again");
            }
        }
        named.apply(session.handle(), change, plan.digest());
        return true;
    }
}
