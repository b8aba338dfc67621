// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ferrohsm.audit.record.AuditAction;
import org.ferrohsm.audit.record.AuditEvent;
import org.ferrohsm.core.admin.NamedChange;
import org.ferrohsm.core.admin.NamedChange.Material;
import org.ferrohsm.core.admin.NamedKeyOperations.Action;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.CallBytes;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.core.service.KeyService;
import org.ferrohsm.core.token.PrivateRows;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.crypto.object.VersionId;

/** Plans the addition of a version that is generated, imported, copied or unwrapped. */
final class Additions {
    private static final int FIRST_ID_BYTES = 8;
    private static final List<Long> USES = List.of(Cka.CKA_SIGN, Cka.CKA_DECRYPT, Cka.CKA_UNWRAP, Cka.CKA_DERIVE);

    private final Draft draft;
    private final NamedKey key;
    private final NewVersion next;

    Additions(Draft draft) {
        this.draft = draft;
        this.key = draft.key;
        this.next = new NewVersion(draft);
    }

    /**
     * Returns false if a key's own attributes show that it is out of use: it is compromised, or it is retired and not a
     * KMIP client's. This saves a lookup of the state for each old version.
     */
    static boolean mayBeInUse(HsmObject key) {
        KeyState state = KeyStatus.ofValue(key.attributes()).state();
        return (state != KeyState.RETIRED || KmipKey.is(key.attributes())) && state != KeyState.COMPROMISED;
    }

    /**
     * Destroys what Java's key store sees as the entry with this name: the current version, and any certificate that
     * belongs to no key.
     */
    static void clear(Draft draft, NamedKey key) {
        if (key.isAmbiguous()) {
            throw Fault.TEMPLATE_INCOMPLETE.because(
                    "several unrelated keys have that label: rename or destroy all but one");
        }
        key.current().ifPresent(version -> Moves.destroy(draft, key, version.key()));
        draft.parts.loose(key).stream()
                .filter(part -> !part.isKey() && !Version.isHidden(part))
                .forEach(certificate -> Moves.destroy(draft, key, certificate));
    }

    void generate(Material material, boolean replacing) {
        next.begin(replacing);
        bind(material);
        boolean isExportable = AttributeValue.of(true).equals(material.secret().get(Cka.CKA_EXTRACTABLE));
        next.describe(isExportable ? "generated as exportable" : "generated", expected(material));
        if (draft.isPreview) {
            announce();
            return;
        }
        byte[] id = id(material.secret());
        MechanismCall call = MechanismCall.of(material.source());
        Template secret = named(material.secret(), id);
        List<HsmObject> made = material.open()
                .map(open -> draft.named.keys().newPair(draft.session, call, named(open, id), secret))
                .orElseGet(() -> List.of(draft.named.keys().newKey(draft.session, call, secret, outputs -> {})));
        AuditEvent.Builder event =
                draft.change.insert(AuditAction.KEY_GENERATE, add(made)).mechanism(call.type());
        if (made.size() > 1) {
            event.detail("public-key", made.get(0).id().toString());
        }
    }

    /**
     * Returns the class, tags and uses of a key that is to be generated. They come from its template, because a preview
     * generates no key. A use that the template leaves open counts as permitted, unless only a KEM has it.
     */
    private static AttributeSet expected(Material material) {
        AttributeSet.Builder key = AttributeSet.builder()
                .put(Cka.CKA_CLASS, material.open().isPresent() ? Cko.CKO_PRIVATE_KEY : Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_SIGN, true)
                .put(Cka.CKA_DECRYPT, true)
                .put(Cka.CKA_DERIVE, true);
        for (long type :
                List.of(PolicyTags.ATTRIBUTE, Cka.CKA_SIGN, Cka.CKA_DECRYPT, Cka.CKA_DERIVE, Cka.CKA_DECAPSULATE)) {
            Optional.ofNullable(material.secret().get(type)).ifPresent(value -> key.put(type, value));
        }
        return key.build();
    }

    void create(Material material, NamedChange change) {
        byte[] id = id(material.secret());
        HsmObject secret = draft.change.own(draft.named.objects().build(draft.session, named(material.secret(), id)));
        if (!secret.holdsSecret()) {
            throw Fault.TEMPLATE_INCONSISTENT.because("a version must be a private or secret key");
        }
        Optional<Version> present = key.versions().stream()
                .filter(version -> isPresentAs(version, secret))
                .reduce((older, newer) -> newer);
        if (present.filter(version -> SharedKey.is(version.key().attributes())).isPresent()) {
            throw Fault.TEMPLATE_INCONSISTENT.because(
                    "the token has this key only as a shared key: choose another label to import it whole");
        }
        if (present.isPresent()) {
            requireAlike(present.get(), secret);
            requireUsableAs(present.get().key(), material.secret());
            Step step = found(present.get());
            // Import only a newer certificate, unless the caller asks to replace it. Otherwise a repeated import would
            // bring back a certificate that has since been renewed.
            if (!present.get().isHidden()
                    && (change.replacing() || Certificates.isNewer(draft, step.object(), change.chain()))) {
                Certificates.importWith(draft, step, change.chain());
            }
            return;
        }
        bind(material);
        Certificates.importWith(
                draft, store(AuditAction.OBJECT_CREATE, secret, material, change.replacing()), change.chain());
    }

    /** Stores a secret key as a new version, even if an existing version has the same value. */
    void register(Material material) {
        HsmObject secret = draft.change.own(
                draft.named.objects().build(draft.session, named(material.secret(), id(material.secret()))));
        store(AuditAction.OBJECT_CREATE, secret, material, false);
    }

    void keep(Material material, NamedChange change) {
        HsmObject source = draft.session.access().open(material.source(), Fault.KEY_HANDLE_INVALID);
        if (!source.holdsSecret() || source.onToken()) {
            throw Fault.KEY_HANDLE_INVALID.because("only a private or secret session key can be kept");
        }
        Optional<Version> present = key.current()
                .filter(version -> isPresentAs(version, source)
                        && differences(version, source).isEmpty());
        // Bind the approval to the key's value, not to the object. A program that is run again after the approval has
        // the same key in another session object.
        PrivateRows keyed = new PrivateRows(draft.session.access().keys(), draft.named.random());
        String value = keyed.fingerprint(source);
        draft.terms.with(value.getBytes(StandardCharsets.US_ASCII));
        Step step = present.isPresent()
                ? found(present.get())
                : store(AuditAction.OBJECT_COPY, copy(material, source), material, change.replacing());
        if (!change.chain().isEmpty()) {
            Certificates.certify(draft, step.object(), change.chain());
        }
    }

    /**
     * Returns whether a version has the value of {@code secret}. It returns false for a held key that may be a KMIP
     * client's password, because a preview leaves no audit record and so must not confirm a guess.
     */
    private static boolean isPresentAs(Version version, HsmObject secret) {
        return !KmipKey.mayBePassword(version.key().attributes()) && ValueIndex.haveSameValue(version.key(), secret);
    }

    private HsmObject copy(Material material, HsmObject source) {
        byte[] own = source.attributes().bytes(Cka.CKA_ID);
        return draft.change.own(draft.named
                .objects()
                .copied(
                        draft.session,
                        material.source(),
                        named(material.secret(), own.length > 0 ? own : id(material.secret()))));
    }

    void unwrap(
            BiFunction<Template, String, KeyService.Unwrapped> unwrapper,
            Template template,
            Function<HsmObject, Optional<Template>> open) {
        next.begin(false);
        Rotations.requireImportable(draft);
        KeyService.Unwrapped made =
                unwrapper.apply(named(template, id(template)), EffectText.ofAddition(draft, next.number()));
        draft.use = Optional.of(made.lease());
        HsmObject secret = draft.change.own(made.key());
        next.recognise(secret, !template.contains(Cka.CKA_ID), false);
        next.begin(false);
        List<HsmObject> objects = new ArrayList<>(List.of(secret));
        open.apply(secret).ifPresent(half -> objects.add(0, publicKey(half, secret)));
        draft.change.insert(AuditAction.KEY_UNWRAP, add(objects)).mechanism(made.mechanism());
    }

    void publicKeyAlone(Template template) {
        if (!key.objects().isEmpty() || key.damage().isPresent()) {
            throw Reason.LABEL_TAKEN.because("a key or certificate with that label already exists");
        }
        HsmObject made = draft.change.own(draft.named.objects().build(draft.session, named(template, id(template))));
        HsmObject stored = made.seenAs(Settings.ofNew(draft, made.attributes()));
        draft.change.insert(AuditAction.OBJECT_CREATE, List.of(stored));
        draft.add(Action.ADD, key, stored, "");
    }

    void shared(List<HsmObject> objects) {
        HsmObject secret = objects.get(objects.size() - 1);
        next.recognise(secret, true, false);
        if (!SharedKey.isShare(secret)) {
            next.keepNumber(secret);
        }
        next.begin(false);
        next.describe("shared", secret.attributes());
        draft.terms.with(secret.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO));
        AuditEvent.Builder event = draft.change.insert(AuditAction.OBJECT_CREATE, add(objects));
        if (objects.size() > 1) {
            event.detail("public-key", objects.get(0).id().toString());
        }
    }

    /** Generates the next version, with the type, size, uses and restrictions of {@code model}. */
    void succeed(HsmObject model) {
        next.begin(false);
        if (draft.isPreview) {
            announce();
            return;
        }
        if (KmipKey.is(model.attributes())) {
            draft.settings = KmipKey.marks(KmipKey.client(model.attributes()), KmipKey.isHeld(model.attributes()));
        }
        AttributeSet publicKey =
                draft.parts.publicKey(model).map(HsmObject::attributes).orElse(AttributeSet.EMPTY);
        byte[] id = VersionId.next(next.number(), draft.named.clock(), draft.named.random());
        for (HsmObject made : add(draft.named.successors().generate(draft.session, model, publicKey, id))) {
            draft.change
                    .insert(AuditAction.KEY_GENERATE, List.of(made))
                    .mechanism(made.attributes().number(Cka.CKA_KEY_GEN_MECHANISM, 0))
                    .detail("version", next.number())
                    .detail("replaces", model.id().toString());
        }
    }

    private Step store(AuditAction action, HsmObject secret, Material material, boolean replacing) {
        next.recognise(secret, !material.secret().contains(Cka.CKA_ID), replacing);
        next.begin(replacing);
        next.describe("imported", secret.attributes());
        List<HsmObject> made = new ArrayList<>(List.of(secret));
        material.open().ifPresent(open -> made.add(0, publicKey(open, secret)));
        for (HsmObject object : add(made)) {
            draft.change.insert(object.holdsSecret() ? action : AuditAction.OBJECT_CREATE, List.of(object));
        }
        return draft.steps(Action.ADD).get(0);
    }

    private HsmObject publicKey(Template template, HsmObject secret) {
        HsmObject made = draft.change.own(draft.named
                .objects()
                .build(draft.session, named(template, secret.attributes().bytes(Cka.CKA_ID))));
        PublicKeyBits bits = PublicKeyBits.of(secret);
        if (made.objectClass() != Cko.CKO_PUBLIC_KEY || (bits.isKnown() && !bits.equals(PublicKeyBits.of(made)))) {
            throw Fault.TEMPLATE_INCONSISTENT.because("the public key does not belong to the private key");
        }
        return made;
    }

    private void announce() {
        draft.steps.add(new Step(Action.ADD, key, null, next.number(), next.detail()));
    }

    /**
     * Adds the step for a new version, and returns its objects as they are to be stored. The last of {@code made} is
     * the private or secret key. The change becomes responsible for closing the objects.
     */
    private List<HsmObject> add(List<HsmObject> made) {
        made.forEach(draft.change::own);
        List<HsmObject> stored = made.stream()
                .map(object -> Settings.derivedAlike(draft, object))
                .map(next::completed)
                .toList();
        HsmObject secret = stored.get(stored.size() - 1);
        draft.add(Action.ADD, key, secret, next.detail()).parts.addAll(stored.subList(0, stored.size() - 1));
        draft.subject = Optional.of(secret.id());
        return stored;
    }

    private Step found(Version version) {
        draft.subject = Optional.of(version.id());
        return draft.add(
                Action.PRESENT,
                key,
                version.key(),
                draft.change.state(version.key()).toString());
    }

    private static void requireAlike(Version version, HsmObject wanted) {
        differences(version, wanted).ifPresent(difference -> {
            throw Fault.TEMPLATE_INCONSISTENT.because("the token already has this key as "
                    + KeyWording.quoted(version.key()) + ", but with other " + difference);
        });
    }

    /**
     * Refuses an import if the version that already has the key's value is in the trash, or has another CKA_ID than the
     * one requested. A user who is told that the token has the key will delete the key's file, and will look for the
     * key by the requested CKA_ID.
     */
    private static void requireUsableAs(HsmObject present, Template wanted) {
        String has = "the token already has this key as " + KeyWording.quoted(present);
        if (present.ownStatus().state() == KeyState.TRASHED) {
            throw Fault.ACTION_PROHIBITED.because(has + ", but in the trash: `ferrohsm key restore` brings it back");
        }
        AttributeValue id = wanted.get(Cka.CKA_ID);
        if (id != null && !Arrays.equals(id.asBytes(), present.attributes().bytes(Cka.CKA_ID))) {
            throw Fault.TEMPLATE_INCONSISTENT.because(
                    has + ", but with another CKA_ID: use that one, or choose another label");
        }
    }

    private static Optional<String> differences(Version version, HsmObject wanted) {
        AttributeSet present = version.key().attributes();
        if (!PolicyTags.of(present).equals(PolicyTags.of(wanted.attributes()))) {
            return Optional.of("tags: `ferrohsm key tag` changes them");
        }
        return USES.stream()
                        .allMatch(
                                use -> present.flag(use) == wanted.attributes().flag(use))
                ? Optional.empty()
                : Optional.of("uses: see `ferrohsm key show`");
    }

    /**
     * Binds the approval to the source and the templates of the new key. The templates' digests are keyed, because a
     * template may contain the key's value.
     */
    private void bind(Material material) {
        PrivateRows keyed = new PrivateRows(draft.session.access().keys(), draft.named.random());
        draft.terms.with(material.source());
        Stream.concat(Stream.of(material.secret()), material.open().stream()).forEach(template -> {
            byte[] bytes = CallBytes.template(template);
            draft.terms.with(keyed.fingerprint(bytes).getBytes(StandardCharsets.US_ASCII));
            Arrays.fill(bytes, (byte) 0);
        });
    }

    private byte[] id(Template secret) {
        AttributeValue given = secret.get(Cka.CKA_ID);
        if (given != null) {
            return given.asBytes();
        }
        if (next.number() > 1) {
            return VersionId.next(next.number(), draft.named.clock(), draft.named.random());
        }
        byte[] id = new byte[FIRST_ID_BYTES];
        draft.named.random().nextBytes(id);
        return id;
    }

    private Template named(Template template, byte[] id) {
        Template.Builder named = Template.builder()
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_LABEL, key.name())
                .put(Cka.CKA_ID, id);
        for (long type : template.types()) {
            if (type != Cka.CKA_TOKEN && type != Cka.CKA_LABEL && type != Cka.CKA_ID) {
                named.put(type, Objects.requireNonNull(template.get(type)));
            }
        }
        return named.build();
    }
}
