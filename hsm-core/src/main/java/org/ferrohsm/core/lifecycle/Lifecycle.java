// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.lifecycle;

import java.util.Locale;
import java.util.Optional;
import org.ferrohsm.audit.log.AuditLog;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Target;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.named.PartLookup;
import org.ferrohsm.core.service.KeyImport;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.RowCheck;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;

/** Changes of a key that is named by its handle, and the jobs that change many. */
public record Lifecycle(NamedKeys named, AuditLog audit, RowCheck rows) {

    public void change(Session session, long handle, Transition transition, String reason) {
        named.apply(
                session, NamedChange.move(target(session, handle), transition).because(reason), "");
    }

    /** Gives one object other policy tags, separated by commas. */
    public void retag(Session session, long handle, String tags) {
        named.apply(session, NamedChange.retag(target(session, handle), tags), "");
    }

    /** Returns the handle of the new private or secret key. */
    public long rotate(Session session, String label, String reason) {
        return session.access()
                .stored(subject(session, NamedChange.rotate(label).because(reason)));
    }

    /** Stores a key pair as the next version of the private key's label. */
    public KeyPairHandles store(Session session, KeyImport.Halves halves) {
        AttributeValue label = halves.privateKey().get(Cka.CKA_LABEL);
        HsmObject key = subject(
                session,
                NamedChange.create(
                        label == null ? "" : label.asText(), halves.privateKey(), Optional.of(halves.publicKey())));
        TokenAccess access = session.access();
        return new KeyPairHandles(
                new PartLookup(access).publicKey(key).map(access::stored).orElse(0L), access.stored(key));
    }

    public Jobs jobs(Session session) {
        NamedKeys.requireUser(session);
        return new Jobs(this, session);
    }

    Optional<ActivePolicy> policy(Session session) {
        return Optional.ofNullable(
                named.governance().activePolicy(session.access().token()));
    }

    static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private HsmObject subject(Session session, NamedChange change) {
        return NamedKeys.stored(
                session, named.apply(session, change, "").subject().orElseThrow());
    }

    private static Target target(Session session, long handle) {
        NamedKeys.requireUser(session);
        HsmObject key = session.access().open(handle, Fault.KEY_HANDLE_INVALID);
        if (!key.isKey() || !key.onToken()) {
            throw Fault.KEY_HANDLE_INVALID.because("only the state and the tags of a stored key can be changed");
        }
        return Target.object(key.id());
    }
}
