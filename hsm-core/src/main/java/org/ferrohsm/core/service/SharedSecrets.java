// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.Arrays;
import java.util.stream.LongStream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.governance.Governance;
import org.ferrohsm.core.governance.GovernedAction;
import org.ferrohsm.core.governance.ImpliedOperations;
import org.ferrohsm.core.governance.policy.Decision;
import org.ferrohsm.core.governance.policy.GovernedOperation;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.PolicyTags;
import org.jspecify.annotations.Nullable;

/**
 * Hands out the secret of a key agreement or a KEM, for clients that have no session to keep a key in. The token makes it as a session
 * key, under all rules for that. Whoever has a key's value can do everything with it, so the rules for {@code export} must be met too.
 */
public record SharedSecrets(KeyService keys, ObjectService objects, Governance governance) {
    private static final int SAMPLE_BYTES = 32;

    public byte[] derive(Session session, MechanismCall call, long handle) {
        HsmObject key = session.access().open(handle, Fault.KEY_HANDLE_INVALID);
        requireNoTemplate(key, Cka.CKA_DERIVE_TEMPLATE);
        requireExportable(
                session, action(session, AuditAction.KEY_DERIVE, GovernedOperation.DERIVE, key, call.type()), key);
        return take(session, keys.derive(session, call, handle, template(key).build()));
    }

    public byte[] decapsulate(Session session, MechanismCall call, long handle, byte[] ciphertext) {
        HsmObject key = session.access().open(handle, Fault.KEY_HANDLE_INVALID);
        requireNoTemplate(key, Cka.CKA_DECAPSULATE_TEMPLATE);
        requireExportable(
                session,
                action(session, AuditAction.KEY_DECAPSULATE, GovernedOperation.DECAPSULATE, key, call.type()),
                key);
        return take(
                session, keys.decapsulate(session, call, handle, template(key).build(), ciphertext));
    }

    private static byte[] take(Session session, long handle) {
        HsmObject secret = session.access().open(handle, Fault.KEY_HANDLE_INVALID);
        try {
            return secret.secret(Cka.CKA_VALUE).use(bytes -> Arrays.copyOf(bytes, bytes.length));
        } finally {
            session.access().dropSessionObject(secret.id());
        }
    }

    /** A key with tags must be sensitive. It has no uses, since only its value is wanted. */
    private static Template.Builder template(HsmObject source) {
        Template.Builder template = Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_GENERIC_SECRET)
                .put(Cka.CKA_SENSITIVE, PolicyTags.has(source.attributes()))
                .put(Cka.CKA_EXTRACTABLE, true);
        LongStream.of(
                        Cka.CKA_TOKEN,
                        Cka.CKA_SIGN,
                        Cka.CKA_VERIFY,
                        Cka.CKA_ENCRYPT,
                        Cka.CKA_DECRYPT,
                        Cka.CKA_WRAP,
                        Cka.CKA_UNWRAP,
                        Cka.CKA_DERIVE)
                .forEach(flag -> template.put(flag, false));
        return template;
    }

    private static void requireNoTemplate(HsmObject key, long attribute) {
        AttributeValue imposed = key.attributes().get(attribute);
        if (imposed != null && imposed.isTemplate() && !imposed.asTemplate().equals(Template.EMPTY)) {
            throw Fault.ATTRIBUTE_SENSITIVE.because(
                    "the key has a " + Cka.name(attribute) + ", so its secrets stay in the token: use PKCS#11 or Java");
        }
    }

    /** Refuses before anybody is asked. The approval of the {@code use} stands for that of the export only if its terms are the same. */
    private void requireExportable(Session session, GovernedAction use, HsmObject key) {
        ActivePolicy activePolicy = governance.activePolicy(session.access().token());
        if (activePolicy == null) {
            return;
        }
        Template.Builder sample = template(key).put(Cka.CKA_VALUE, new byte[SAMPLE_BYTES]);
        if (PolicyTags.has(key.attributes())) {
            sample.put(PolicyTags.ATTRIBUTE, String.join(",", PolicyTags.of(key.attributes())));
        }
        Decision export;
        try (HsmObject secret = objects.build(session, sample.build())) {
            export = governance.decide(
                    activePolicy, action(session, AuditAction.KEY_WRAP, GovernedOperation.EXPORT, secret, null));
        }
        boolean covered = export instanceof Decision.NeedsApproval needs
                ? needs.limits().isEmpty()
                        && governance.decide(activePolicy, use) instanceof Decision.NeedsApproval own
                        && own.terms().equals(needs.terms())
                : export instanceof Decision.Allow allow && allow.limits().isEmpty();
        if (!covered) {
            throw Reason.POLICY_DENIED.because(
                    "the shared secret would leave the token with the key's tags, so a rule must allow"
                            + " \"export\" for them, without limits and with no other approval than \""
                            + use.operation() + "\" needs (" + export.reason() + ")");
        }
    }

    private static GovernedAction action(
            Session session, AuditAction action, GovernedOperation operation, HsmObject key, @Nullable Long mechanism) {
        return GovernedAction.onKey(session.access().token(), Gate.requester(session), action, operation, key)
                .using(mechanism, null, ImpliedOperations.NOTHING);
    }
}
