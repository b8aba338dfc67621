// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ferrohsm.audit.log.Lease;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.Encapsulated;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.MessageOutcome;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.governance.GovernedUse;
import org.ferrohsm.core.operation.Permit;
import org.ferrohsm.core.profile.ProfileRules;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.Role;
import org.ferrohsm.crypto.mechanism.Encapsulator;
import org.ferrohsm.crypto.mechanism.Encapsulator.Encapsulation;
import org.ferrohsm.crypto.mechanism.KeyDeriver;
import org.ferrohsm.crypto.mechanism.KeySetDeriver;
import org.ferrohsm.crypto.mechanism.KeySetDeriver.DerivedKeys;
import org.ferrohsm.crypto.mechanism.KeySetDeriver.Wish;
import org.ferrohsm.crypto.mechanism.KeyWrapper;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismTable;
import org.ferrohsm.crypto.mechanism.NewKey;
import org.ferrohsm.crypto.mechanism.NewKeyPair;
import org.ferrohsm.crypto.mechanism.family.PrivateKeyForm;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.ImposedTemplates;
import org.ferrohsm.crypto.object.ObjectDraft;
import org.ferrohsm.crypto.object.ObjectResolver;
import org.ferrohsm.crypto.object.ObjectSchema;
import org.ferrohsm.crypto.object.Origin;
import org.ferrohsm.crypto.object.PolicyTags;
import org.jspecify.annotations.Nullable;

/** Key management (PKCS#11 3.2 section 5.18). Every method throws {@link HsmException} with the function's codes. */
public final class KeyService {
    private final ObjectResolver resolver;
    private final MechanismTable mechanisms;
    private final ObjectKeeper keeper;
    private final Gate gate;
    private final Nonces nonces;
    private final KeyWrapping wrapping;

    public KeyService(
            ObjectResolver resolver, MechanismTable mechanisms, ObjectKeeper keeper, Gate gate, Nonces nonces) {
        this.resolver = resolver;
        this.mechanisms = mechanisms;
        this.keeper = keeper;
        this.gate = gate;
        this.nonces = nonces;
        this.wrapping = new KeyWrapping(mechanisms, gate, nonces);
    }

    /** Generates a secret key or domain parameters. */
    public long generate(Session session, MechanismCall call, Template template) {
        return generateAll(session, call, template).returned();
    }

    /** Generates a secret key, with what the mechanism gives beside it. */
    public MadeKeys generateAll(Session session, MechanismCall call, Template template) {
        List<byte[]> outputs = new ArrayList<>();
        HsmObject key = newKey(session, call, template, outputs::addAll);
        long[] handles = keeper.keepAll(session, AuditAction.KEY_GENERATE, call.type(), key);
        gate.indicator().generated(session, call.type(), template);
        return new MadeKeys(handles, true, outputs);
    }

    /** Generates a secret key for the caller to store and close. */
    public HsmObject newKey(Session session, MechanismCall call, Template template, Consumer<List<byte[]>> outputs) {
        Mechanism mechanism = gate.mechanism(session, call.type());
        Mechanism.KeyMaker maker = able(mechanism, mechanism.keyMaker());
        mechanism.checkParameters(call.parameters());
        long keyType = mechanism.keyType() == Mechanism.ANY_KEY_TYPE
                ? number(template, Cka.CKA_KEY_TYPE, Ckk.CKK_GENERIC_SECRET)
                : mechanism.keyType();
        long objectClass = mechanism.makesParameters() ? Cko.CKO_DOMAIN_PARAMETERS : Cko.CKO_SECRET_KEY;
        ObjectDraft draft = draft(session, objectClass, keyType, Origin.GENERATE, call.type(), template);
        requireWritable(session, draft);
        session.access().rules().generate(mechanism, template);
        outputs.accept(maker.outputs(call.parameters()));
        return keeper.key(draft, maker.make(template, call.parameters()), call.type(), true, true);
    }

    /** Generates a key pair. */
    public KeyPairHandles generatePair(
            Session session, MechanismCall call, Template publicTemplate, Template privateTemplate) {
        List<HsmObject> pair = newPair(session, call, publicTemplate, privateTemplate);
        long[] handles = keeper.keepAll(session, AuditAction.KEY_GENERATE, call.type(), pair.get(0), pair.get(1));
        gate.indicator().generated(session, call.type(), publicTemplate);
        return new KeyPairHandles(handles[0], handles[1]);
    }

    /** Generates a public and a private key, in that order, for the caller to store and close. */
    public List<HsmObject> newPair(
            Session session, MechanismCall call, Template publicTemplate, Template privateTemplate) {
        Mechanism mechanism = gate.mechanism(session, call.type());
        Mechanism.KeyPairMaker maker = able(mechanism, mechanism.keyPairMaker());
        mechanism.checkParameters(call.parameters());
        ObjectDraft publicDraft =
                draft(session, Cko.CKO_PUBLIC_KEY, mechanism.keyType(), Origin.GENERATE, call.type(), publicTemplate);
        ObjectDraft privateDraft =
                draft(session, Cko.CKO_PRIVATE_KEY, mechanism.keyType(), Origin.GENERATE, call.type(), privateTemplate);
        requireWritable(session, publicDraft);
        requireWritable(session, privateDraft);
        session.access().rules().generate(mechanism, publicTemplate);
        NewKeyPair pair = maker.make(publicTemplate, privateTemplate, call.parameters());
        if (privateDraft.attributes().flag(Cka.CKA_TOKEN)) {
            gate.selfTests().pairwise(mechanism.keyType(), pair);
        }
        return List.of(
                keeper.key(publicDraft, pair.publicKey(), call.type(), true, true),
                keeper.key(privateDraft, pair.privateKey(), call.type(), true, true));
    }

    /** Derives a key from another. */
    public long derive(Session session, MechanismCall call, long baseHandle, Template template) {
        return deriveAll(session, call, baseHandle, template).returned();
    }

    /** Derives a key, or all keys of a mechanism that makes several. */
    public MadeKeys deriveAll(Session session, MechanismCall call, long baseHandle, Template asked) {
        Mechanism mechanism = gate.mechanism(session, call.type());
        KeySetDeriver deriver = able(mechanism, setDeriver(mechanism));
        mechanism.checkParameters(call.parameters());
        HsmObject base = session.access().openSource(baseHandle, Fault.KEY_HANDLE_INVALID);
        requireType(mechanism, base, Fault.KEY_TYPE_INCONSISTENT);
        boolean data = mechanism.derivesData();
        DerivationSources sources = DerivationSources.open(session, gate, call, base);
        Template template = sources.bound(session.access().rules(), asked);
        long keyType = data ? Ckk.CKK_GENERIC_SECRET : number(template, Cka.CKA_KEY_TYPE, Ckk.CKK_GENERIC_SECRET);
        List<Wish> wishes = sources.bound(
                session.access().rules(), mechanism, deriver.wishes(base, template, keyType, sources.parameters()));
        List<ObjectDraft> drafts = new ArrayList<>();
        for (Wish wish : wishes) {
            ObjectDraft draft = data
                    ? draft(session, Cko.CKO_DATA, ObjectSchema.NO_TYPE, Origin.DERIVE, DerivedData.template(template))
                    : draft(session, Cko.CKO_SECRET_KEY, wish.keyType(), Origin.DERIVE, wish.template());
            requireWritable(session, draft);
            drafts.add(sources.decided(session, gate, mechanism, call, wish, draft));
        }
        MechanismCall whole = new MechanismCall(call.type(), sources.parameters());
        Lease lease = gate.admitAtOnce(session, AuditAction.KEY_DERIVE, base, whole, Cka.CKA_DERIVE);
        lease.bind(CallBytes.template(template));
        List<Lease> others = sources.admitOthers(session, gate, whole, template);
        ProfileRules rules = session.access().rules();
        spendOthers(lease, others);
        MadeKeys made = Permit.compute(storing(session, AuditAction.KEY_DERIVE, lease, drafts), permit -> {
            DerivedKeys derived = new KeySteps(permit).derive(deriver, base, wishes, sources.parameters());
            derived.keys().forEach(rules::derived);
            boolean sensitiveEver = sources.all(Cka.CKA_ALWAYS_SENSITIVE);
            boolean neverOut = sources.all(Cka.CKA_NEVER_EXTRACTABLE);
            HsmObject[] keys = new HsmObject[drafts.size()];
            for (int i = 0; i < keys.length; i++) {
                NewKey parts = derived.keys().get(i);
                keys[i] = data
                        ? keeper.build(DerivedData.parts(drafts.get(i), parts))
                        : keeper.key(drafts.get(i), parts, -1, sensitiveEver, neverOut);
            }
            long[] handles = keeper.keepAll(session, AuditAction.KEY_DERIVE, call.type(), lease, keys);
            return new MadeKeys(deriver.places(handles), deriver.returnsHandle(), derived.outputs());
        });
        gate.indicator().used(session, call, base, Cka.CKA_DERIVE);
        return made;
    }

    /** Records the use of a derivation's further keys. No approval is spent while another is missing. */
    private static void spendOthers(Lease base, List<Lease> others) {
        if (others.stream().anyMatch(GovernedUse.class::isInstance)) {
            Stream.concat(others.stream(), Stream.of(base))
                    .filter(GovernedUse.class::isInstance)
                    .map(GovernedUse.class::cast)
                    .forEach(GovernedUse::approval);
        }
        others.forEach(Lease::used);
    }

    /** The approval for a stored key is spent in the transaction that stores it. */
    private Lease storing(Session session, AuditAction action, Lease lease, List<ObjectDraft> drafts) {
        List<ObjectDraft> stored = drafts.stream()
                .filter(draft -> draft.attributes().flag(Cka.CKA_TOKEN))
                .toList();
        if (stored.isEmpty() || !(lease instanceof GovernedUse governed)) {
            return lease;
        }
        stored.forEach(draft -> keeper.requireFreeLabel(session, action, draft));
        return governed.storing();
    }

    /** Whether a derivation by a mechanism gives nothing but one key. */
    public boolean derivesOneKey(long mechanism) {
        return mechanisms.require(mechanism).deriver() != null;
    }

    private static @Nullable KeySetDeriver setDeriver(Mechanism mechanism) {
        KeyDeriver single = mechanism.deriver();
        return single == null ? mechanism.setDeriver() : new SingleDeriver(single);
    }

    /** Makes a key and the ciphertext from which {@link #decapsulate} makes it again; nothing where room lacks. */
    public Encapsulated encapsulate(Session session, MechanismCall call, long publicHandle, Template asked, int room) {
        Mechanism mechanism = gate.mechanism(session, call.type());
        Encapsulator encapsulator = able(mechanism, mechanism.encapsulator());
        mechanism.checkParameters(call.parameters());
        HsmObject publicKey = session.access().open(publicHandle, Fault.KEY_HANDLE_INVALID);
        requireType(mechanism, publicKey, Fault.KEY_TYPE_INCONSISTENT);
        Template template = ImposedTemplates.with(publicKey, Cka.CKA_ENCAPSULATE_TEMPLATE, asked);
        ObjectDraft draft = encapsulatedDraft(session, template, publicKey);
        int length = encapsulator.ciphertextLength(publicKey, call.parameters());
        if (room < length) {
            return new Encapsulated(Output.lengthOnly(length), 0);
        }
        Lease lease = gate.admit(session, AuditAction.KEY_ENCAPSULATE, publicKey, call, Cka.CKA_ENCAPSULATE);
        lease.bind(CallBytes.template(template));
        return Permit.compute(storing(session, AuditAction.KEY_ENCAPSULATE, lease, List.of(draft)), permit -> {
            Encapsulation made = new KeySteps(permit)
                    .encapsulate(encapsulator, publicKey, template, keyType(draft), call.parameters());
            session.access().rules().derived(made.key());
            HsmObject key = keeper.key(draft, made.key(), -1, false, false);
            long handle = keeper.keepAll(session, AuditAction.KEY_ENCAPSULATE, call.type(), lease, key)[0];
            return new Encapsulated(Output.of(made.ciphertext()), handle);
        });
    }

    /** Makes the key inside a ciphertext. */
    public long decapsulate(
            Session session, MechanismCall call, long privateHandle, Template asked, byte[] ciphertext) {
        Mechanism mechanism = gate.mechanism(session, call.type());
        Encapsulator encapsulator = able(mechanism, mechanism.encapsulator());
        mechanism.checkParameters(call.parameters());
        HsmObject privateKey = session.access().open(privateHandle, Fault.UNWRAPPING_KEY_HANDLE_INVALID);
        requireType(mechanism, privateKey, Fault.UNWRAPPING_KEY_TYPE_INCONSISTENT);
        Template template = ImposedTemplates.with(privateKey, Cka.CKA_DECAPSULATE_TEMPLATE, asked);
        ObjectDraft draft = encapsulatedDraft(session, template, privateKey);
        gate.rights().requireUse(session, AuditAction.KEY_DECAPSULATE, privateKey, call, Cka.CKA_DECAPSULATE);
        session.access().rules().decapsulate(privateKey, draft.attributes());
        Lease lease = gate.admitAtOnce(session, AuditAction.KEY_DECAPSULATE, privateKey, call, Cka.CKA_DECAPSULATE);
        lease.bind(ciphertext);
        lease.bind(CallBytes.template(template));
        return Permit.compute(storing(session, AuditAction.KEY_DECAPSULATE, lease, List.of(draft)), permit -> {
            NewKey parts = new KeySteps(permit)
                    .decapsulate(encapsulator, privateKey, ciphertext, template, keyType(draft), call.parameters());
            session.access().rules().derived(parts);
            HsmObject key = keeper.key(draft, parts, -1, false, false);
            return keeper.keepAll(session, AuditAction.KEY_DECAPSULATE, call.type(), lease, key)[0];
        });
    }

    /** CKA_EXTRACTABLE is true unless the template says otherwise (sections 5.18.8 and 5.18.9). */
    private ObjectDraft encapsulatedDraft(Session session, Template template, HsmObject source) {
        long keyType = number(template, Cka.CKA_KEY_TYPE, Ckk.CKK_GENERIC_SECRET);
        Template whole = template.contains(Cka.CKA_EXTRACTABLE)
                ? template
                : template.toBuilder().put(Cka.CKA_EXTRACTABLE, true).build();
        ObjectDraft draft = PolicyTags.inherited(
                draft(session, Cko.CKO_SECRET_KEY, keyType, Origin.DERIVE, whole), List.of(source));
        requireWritable(session, draft);
        return draft;
    }

    private static long keyType(ObjectDraft draft) {
        return draft.attributes().number(Cka.CKA_KEY_TYPE, Ckk.CKK_GENERIC_SECRET);
    }

    /** Wraps a key. */
    public Output wrap(Session session, MechanismCall call, long wrappingHandle, long handle, int room) {
        return wrapping.wrap(session, call, wrappingHandle, handle, room);
    }

    /**
     * Like {@link #wrap}, for a C program, which may leave the IV of CKM_AES_GCM to the token.
     *
     * @param place whether it can be written over the program's zeros
     * @return with the nonce that is to stand there, if one is
     */
    public MessageOutcome wrapLeaving(
            Session session, MechanismCall call, long wrappingHandle, long handle, int room, boolean place) {
        return wrapping.wrapLeaving(session, call, wrappingHandle, handle, room, place);
    }

    /** Wraps a key with an authenticated cipher. */
    public MessageOutcome wrapAuthenticated(
            Session session, MechanismCall call, long wrappingHandle, long handle, byte[] aad, int room) {
        return wrapping.wrapAuthenticated(session, call, wrappingHandle, handle, aad, room);
    }

    /** Unwraps a key. */
    public long unwrap(Session session, MechanismCall call, long unwrappingHandle, byte[] wrapped, Template template) {
        return keep(session, unwrap(session, call, unwrappingHandle, wrapped, template, Optional.empty()));
    }

    /** A key for the caller to store and close, and the use of the unwrapping key, which the caller must settle, also if it fails. */
    public record Unwrapped(HsmObject key, long mechanism, Lease lease, boolean validated) {}

    private long keep(Session session, Unwrapped made) {
        long handle = made.lease.recordingFailure(
                () -> keeper.keepAll(session, AuditAction.KEY_UNWRAP, made.mechanism, made.lease, made.key)[0]);
        session.indicate(made.validated);
        return handle;
    }

    /** Unwraps a key for a change by name, which stores it. Approvers read its {@code effects}. */
    public Unwrapped newUnwrapped(
            Session session,
            MechanismCall call,
            long unwrappingHandle,
            byte[] wrapped,
            Template template,
            String effects) {
        return unwrap(session, call, unwrappingHandle, wrapped, template, Optional.of(effects));
    }

    private Unwrapped unwrap(
            Session session,
            MechanismCall call,
            long unwrappingHandle,
            byte[] wrapped,
            Template template,
            Optional<String> effects) {
        Mechanism mechanism = gate.mechanism(session, call.type());
        KeyWrapper wrapper = able(mechanism, mechanism.wrapper());
        mechanism.checkParameters(call.parameters());
        return unwrap(session, mechanism, wrapper, call, unwrappingHandle, wrapped, template, effects);
    }

    /** Unwraps a key that {@link #wrapAuthenticated} has wrapped. */
    public long unwrapAuthenticated(
            Session session, MechanismCall call, long unwrappingHandle, byte[] wrapped, Template template, byte[] aad) {
        Mechanism mechanism = gate.mechanism(session, call.type());
        KeyWrapper wrapper = new AuthenticatedWrapper(mechanism, aad, nonces.toWrap(session));
        return keep(
                session,
                unwrap(session, mechanism, wrapper, call, unwrappingHandle, wrapped, template, Optional.empty()));
    }

    private Unwrapped unwrap(
            Session session,
            Mechanism mechanism,
            KeyWrapper wrapper,
            MechanismCall call,
            long unwrappingHandle,
            byte[] wrapped,
            Template asked,
            Optional<String> effects) {
        HsmObject unwrappingKey = session.access().openSource(unwrappingHandle, Fault.UNWRAPPING_KEY_HANDLE_INVALID);
        gate.rights().requireUse(session, AuditAction.KEY_UNWRAP, unwrappingKey, call, Cka.CKA_UNWRAP);
        session.access().rules().unwrapBy(call, unwrappingKey);
        requireType(mechanism, unwrappingKey, Fault.UNWRAPPING_KEY_TYPE_INCONSISTENT);
        Template template = ImposedTemplates.with(unwrappingKey, Cka.CKA_UNWRAP_TEMPLATE, asked);
        long objectClass = number(template, Cka.CKA_CLASS, Cko.CKO_SECRET_KEY);
        AttributeValue keyType = template.get(Cka.CKA_KEY_TYPE);
        if (keyType == null) {
            throw Fault.TEMPLATE_INCOMPLETE.because("CKA_KEY_TYPE is required");
        }
        if (objectClass != Cko.CKO_SECRET_KEY && objectClass != Cko.CKO_PRIVATE_KEY) {
            throw Fault.TEMPLATE_INCONSISTENT.because("only secret and private keys can be unwrapped");
        }
        ObjectDraft draft = PolicyTags.inherited(
                draft(session, objectClass, keyType.asLong(), Origin.UNWRAP, template), List.of(unwrappingKey));
        session.access()
                .rules()
                .unwrap(unwrappingKey, draft.attributes(), session.access().seesPrivate());
        requireWritable(session, draft);
        Lease lease = gate.admitAtOnce(session, AuditAction.KEY_UNWRAP, unwrappingKey, call, Cka.CKA_UNWRAP);
        AuthenticatedWrapper.bindAssociated(lease, wrapper);
        lease.bind(wrapped);
        lease.bind(CallBytes.template(template));
        Lease ready = effects.isPresent() && lease instanceof GovernedUse governed
                ? governed.toMake(effects.get()).storing()
                : storing(session, AuditAction.KEY_UNWRAP, lease, List.of(draft));
        HsmObject key = Permit.compute(ready, permit -> {
            boolean secret = objectClass == Cko.CKO_SECRET_KEY;
            try (SecretBytes unwrapped = new KeySteps(permit)
                            .unwrap(wrapper, unwrappingKey, wrapped, call.parameters(), length(template));
                    SecretBytes serialised =
                            secret ? ZeroPadding.removed(unwrapped, wrapper.unit(), template) : unwrapped.copy()) {
                session.access().rules().unwrapped(objectClass, PrivateKeyForm.is(unwrapped));
                HsmObject made = keeper.key(
                        draft, mechanisms.codec(keyType.asLong()).parse(objectClass, serialised), -1, false, false);
                session.access().rules().strongEnough(made.attributes());
                return made;
            }
        });
        return new Unwrapped(key, call.type(), lease, gate.indicator().counts(call, unwrappingKey, Cka.CKA_UNWRAP));
    }

    private ObjectDraft draft(Session session, long objectClass, long keyType, Origin origin, Template template) {
        return draft(session, objectClass, keyType, origin, -1, template);
    }

    private ObjectDraft draft(
            Session session, long objectClass, long keyType, Origin origin, long generatedBy, Template template) {
        ObjectSchema schema = resolver.schema(objectClass, keyType);
        ProfileRules rules = session.access().rules();
        ObjectDraft draft =
                resolver.resolve(schema, origin, template, session.access().role() == Role.SO, rules.defaults());
        rules.made(origin, generatedBy, draft.attributes());
        return draft;
    }

    private void requireWritable(Session session, ObjectDraft draft) {
        keeper.requireWritable(
                session,
                draft.attributes().flag(Cka.CKA_TOKEN),
                draft.attributes().flag(Cka.CKA_PRIVATE));
    }

    /** CKA_VALUE_LEN, or -1. */
    private static int length(Template template) {
        return (int) Math.min(Integer.MAX_VALUE, Math.max(-1, number(template, Cka.CKA_VALUE_LEN, -1)));
    }

    static <T> T able(Mechanism mechanism, @Nullable T factory) {
        if (factory == null) {
            throw Fault.MECHANISM_INVALID.because(mechanism.name() + " does not support this operation");
        }
        return factory;
    }

    static void requireType(Mechanism mechanism, HsmObject key, Fault otherwise) {
        if (!mechanism.takes(key.keyType())) {
            throw otherwise.because(mechanism.name() + " cannot be used with this type of key");
        }
    }

    private static long number(Template template, long type, long otherwise) {
        AttributeValue value = template.get(type);
        return value == null ? otherwise : value.asLong();
    }
}
