// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.core.admin.NamedKeyOperations;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.profile.StateRules;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.token.BlindIndex;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.mechanism.family.PrivateKeyFile;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.HostJce;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectPosition;

/** Lists keys, finds them by value or by public key instead of by name, and tells their state. */
public record KeyLookup(NamedKeys named, Session session) {
    private static final int PAGE = 256;

    /**
     * One page of a listing: its keys, a lookup for their public keys and certificates, and the position of the next
     * page.
     */
    public record Listed(List<NamedKey> keys, PartLookup parts, Optional<Long> next) {}

    /**
     * Returns the page of keys after the position {@code from}. Each key appears on the page that has its oldest
     * object.
     */
    public Listed list(long from) {
        TokenAccess access = session.access();
        List<ObjectPosition> page =
                access.store().read(tx -> tx.findObjects(access.token(), Map.of(), Math.max(0, from), PAGE));
        Set<String> seen = new HashSet<>();
        List<HsmObject> firsts = new ArrayList<>();
        Set<Template> questions = new HashSet<>();
        for (ObjectPosition row : page) {
            HsmObject object =
                    visible(row).filter(KeyLookup::isKeyOrCertificate).orElse(null);
            if (object == null) {
                continue;
            }
            String name = NamedKey.nameOf(object);
            if (name.isEmpty() ? object.isKey() : (!isText(object) || (seen.add(name) && !wasListed(object, from)))) {
                firsts.add(object);
                if (!name.isEmpty()) {
                    questions.addAll(List.of(NamedKey.questions(name)));
                }
            }
            if (object.objectClass() == Cko.CKO_PRIVATE_KEY || (NamedKey.isPart(object) && !name.isEmpty())) {
                questions.add(object.pairing());
            }
        }
        Map<Template, List<ObjectPosition>> answers = Rows.fetch(access, questions);
        List<NamedKey> keys = new ArrayList<>();
        for (HsmObject object : firsts) {
            NamedKey key = NamedKey.of(new Rows(access, answers), object);
            if (key.objects().get(0).id().equals(object.id())) {
                keys.add(key);
            }
        }
        return new Listed(
                keys,
                new PartLookup(new Rows(access, answers)),
                page.size() < PAGE
                        ? Optional.empty()
                        : Optional.of(page.get(PAGE - 1).position()));
    }

    /**
     * Returns a digest that changes whenever a listing could: when a stored object changes, the login changes, or a
     * remote client may see other names.
     */
    public String stamp() {
        TokenAccess access = session.access();
        byte[] objects = access.store().read(tx -> StateRoot.stamp(tx, access.token()));
        byte[] fields = Binding.of("ferrohsm listing")
                .with(objects)
                .with(access.seesPrivate())
                .with(access.logouts())
                .with(String.join("\n", access.confinement().patterns()).getBytes(StandardCharsets.UTF_8))
                .bytes();
        return HexFormat.of().formatHex(HostJce.sha256().digest(fields));
    }

    /**
     * Returns whether an object's label is valid UTF-8. Any other label is not a name, so each object that has it is
     * listed by itself.
     */
    private static boolean isText(HsmObject object) {
        return Arrays.equals(
                Version.labelOf(object).getBytes(StandardCharsets.UTF_8),
                object.attributes().bytes(Cka.CKA_LABEL));
    }

    /**
     * Returns whether an earlier page has already listed the key of this older version. This avoids reading a key with
     * many versions again for every page that has some of them.
     */
    private boolean wasListed(HsmObject object, long from) {
        if (!object.attributes().contains(VersionId.FAMILY)) {
            return false;
        }
        TokenAccess access = session.access();
        Template.Builder family = Rows.having(VersionId.FAMILY, NamedKey.nameOf(object)).toBuilder();
        if (Version.isHidden(object)) {
            family.put(KeyStatus.HIDDEN, AttributeValue.empty());
        }
        Map<IndexColumn, byte[]> columns = BlindIndex.columns(access.keys(), family.build()::get);
        return access.store().read(tx -> tx.findObjects(access.token(), columns, 0, 1)).stream()
                .anyMatch(first -> first.position() <= from && visible(first).isPresent());
    }

    private Optional<HsmObject> visible(ObjectPosition row) {
        TokenAccess access = session.access();
        return (row.isPrivate() && !access.seesPrivate())
                ? Optional.empty()
                : ValueIndex.open(access, row.id()).filter(access.confinement()::sees);
    }

    /** Returns, for each template of C_CreateObject, the stored keys or certificates that have the same value. */
    public List<List<HsmObject>> locate(List<Template> templates) {
        NamedKeys.requireUser(session);
        if (templates.size() > NamedKeyOperations.MAX_LOCATED) {
            throw Fault.ARGUMENTS_BAD.because(
                    "look for at most " + NamedKeyOperations.MAX_LOCATED + " objects at once");
        }
        Map<Integer, HsmObject> built = new LinkedHashMap<>();
        try {
            for (int i = 0; i < templates.size(); i++) {
                int at = i;
                build(templates.get(i)).ifPresent(object -> built.put(at, object));
            }
            List<Integer> places = built.keySet().stream()
                    .filter(at -> isKeyOrCertificate(Objects.requireNonNull(built.get(at))))
                    .toList();
            List<List<HsmObject>> found = named.index()
                    .withValuesOf(
                            session.access(), places.stream().map(built::get).toList());
            List<List<HsmObject>> all = new ArrayList<>(Collections.nCopies(templates.size(), List.of()));
            for (int i = 0; i < places.size(); i++) {
                all.set(places.get(i), withoutPasswords(seen(found.get(i))));
            }
            return all;
        } finally {
            built.values().forEach(HsmObject::close);
        }
    }

    /**
     * Leaves out held keys that may be a KMIP client's password. A lookup leaves no audit record, so it must not
     * confirm a guess.
     */
    private static List<HsmObject> withoutPasswords(List<HsmObject> objects) {
        return objects.stream()
                .filter(object -> !KmipKey.mayBePassword(object.attributes()))
                .toList();
    }

    private static boolean isKeyOrCertificate(HsmObject object) {
        return object.holdsSecret() || NamedKey.isPart(object);
    }

    /**
     * Builds an object from a template without storing it. Returns empty if the token would refuse the template,
     * because the token then cannot have such an object.
     */
    private Optional<HsmObject> build(Template template) {
        try {
            return Optional.of(named.objects().build(session, template));
        } catch (HsmException e) {
            if (e.fault() == Fault.DEVICE_ERROR || e.fault() == Fault.FUNCTION_CANCELED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    public List<HsmObject> withPublicKey(byte[] publicKeyInfo) {
        return seen(named.index().withPublicKey(session.access(), PublicKeyBits.of(publicKeyInfo)));
    }

    /** Returns the private keys with this SubjectPublicKeyInfo, including those that the session may not use. */
    public List<HsmObject> privateKeys(byte[] publicKeyInfo) {
        return named.index().withPublicKey(session.access(), PublicKeyBits.of(publicKeyInfo)).stream()
                .filter(each -> each.objectClass() == Cko.CKO_PRIVATE_KEY)
                .toList();
    }

    private List<HsmObject> seen(List<HsmObject> objects) {
        return objects.stream().filter(session.access().confinement()::sees).toList();
    }

    /** Returns the key's state, taking its start and end dates into account. */
    public KeyState state(HsmObject key) {
        TokenAccess access = session.access();
        return StateRules.withDates(
                named.states().of(access.token(), key).state(), access.rules(), key.attributes(), named.clock());
    }

    /**
     * Creates a public key as a session object, and returns its handle. It verifies the signatures of a private key
     * whose public key is not stored.
     */
    public long temporaryVerifier(HsmObject key) {
        byte[] info = key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO);
        if (key.objectClass() != Cko.CKO_PRIVATE_KEY
                || info.length == 0
                || key.attributes().contains(Cka.CKA_PRIME)
                || !key.attributes().flag(Cka.CKA_SIGN)) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because("the token has no public key that verifies for this key");
        }
        KeyState state = state(key);
        if (state != KeyState.ACTIVE && state != KeyState.RETIRED) {
            throw Fault.KEY_FUNCTION_NOT_PERMITTED.because("the key is " + state + ", so it cannot verify");
        }
        return named.objects()
                .create(
                        session,
                        PrivateKeyFile.publicHalf(key.keyType(), key.attributes(), info).toBuilder()
                                .put(Cka.CKA_CLASS, Cko.CKO_PUBLIC_KEY)
                                .put(Cka.CKA_KEY_TYPE, key.keyType())
                                .put(Cka.CKA_LABEL, NamedKey.nameOf(key))
                                .put(Cka.CKA_VERIFY, true)
                                .put(Cka.CKA_ENCRYPT, false)
                                .build());
    }
}
