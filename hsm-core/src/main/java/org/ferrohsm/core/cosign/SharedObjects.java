// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.cosign;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.governance.ActivePolicy;
import org.ferrohsm.core.named.KnownTags;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.named.SharedVersions;
import org.ferrohsm.core.session.Session;
import org.ferrohsm.core.threshold.Epoch;
import org.ferrohsm.core.threshold.FrontKey;
import org.ferrohsm.core.threshold.Group;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.ObjectResolver;
import org.ferrohsm.crypto.object.Origin;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.HostJce;

/** The objects of a shared key: the front's private key without a secret, its public key, and a co-signer's share. */
public final class SharedObjects {
    private static final String ED25519 = "06032b6570";
    private static final long UUID_VERSION = 0xF000L;
    private static final List<Long> DENIED = List.of(
            Cka.CKA_EXTRACTABLE,
            Cka.CKA_COPYABLE,
            Cka.CKA_DECRYPT,
            Cka.CKA_UNWRAP,
            Cka.CKA_DERIVE,
            Cka.CKA_SIGN_RECOVER,
            Cka.CKA_DECAPSULATE);

    /** The restrictions that a version passes on to the next, as in any rotation. */
    private static final List<Long> INHERITED =
            List.of(Cka.CKA_ALWAYS_AUTHENTICATE, Cka.CKA_ALLOWED_MECHANISMS, Cka.CKA_DESTROYABLE);

    private final NamedKeys named;
    private final ObjectResolver resolver;

    public SharedObjects(NamedKeys named, ObjectResolver resolver) {
        this.named = named;
        this.resolver = resolver;
    }

    /** A share's id follows from the key's ids on its first front, so it is found without a search, whatever its label. It keeps the key's time of creation. */
    static UUID shareId(UUID own, UUID front, UUID object) {
        long hashed = ByteBuffer.wrap(HostJce.sha256()
                        .digest(Binding.of("ferrohsm share id")
                                .with(own)
                                .with(front)
                                .with(object)
                                .bytes()))
                .getLong();
        return new UUID(
                (hashed & ~UUID_VERSION) | (object.getMostSignificantBits() & UUID_VERSION),
                object.getLeastSignificantBits());
    }

    /** This token's share of a front's key, in whatever epoch and state. */
    static Optional<HsmObject> share(Session session, UUID front, UUID object) {
        return Optional.ofNullable(
                        session.access().load(shareId(session.access().token(), front, object)))
                .filter(SharedKey::isShare)
                .filter(share -> Epoch.of(share).group().token().equals(front)
                        && Epoch.of(share).group().object().equals(object));
    }

    static boolean isFrontKey(HsmObject key) {
        return SharedKey.is(key.attributes()) && !SharedKey.isShare(key);
    }

    /** The public key of an RSA key, or of a shared one. */
    static Group.PublicKey publicKeyOf(HsmObject key) {
        return SharedKey.is(key.attributes())
                ? Epoch.of(key).publicKey()
                : new Group.PublicKey(
                        key.attributes().bytes(Cka.CKA_MODULUS),
                        key.attributes().bytes(Cka.CKA_PUBLIC_EXPONENT));
    }

    /** Stores the front's key with its public key, or a share alone. Takes {@code secrets} over. */
    void create(Session session, UUID id, Epoch epoch, SecretAttributes secrets) {
        Group group = epoch.group();
        // A co-signer numbers its shares by itself, so that no front chooses an id in its token.
        Optional<FrontKey> given =
                group.frontKey().filter(key -> secrets.types().isEmpty());
        long number = given.map(FrontKey::number).orElseGet(() -> named.nextNumber(session, group.label()));
        byte[] keyId = given.map(FrontKey::id).orElseGet(() -> VersionId.next(number, named.clock(), named.random()));
        Template common = Template.builder()
                .put(Cka.CKA_TOKEN, true)
                .put(Cka.CKA_LABEL, group.label())
                .put(Cka.CKA_ID, keyId)
                .build();
        HsmObject publicKey = named.objects().build(session, publicTemplate(common, epoch.publicKey()));
        Template.Builder asked = common.toBuilder().put(Cka.CKA_SENSITIVE, true).put(Cka.CKA_SIGN, true);
        if (!group.tags().isEmpty()) {
            asked.put(PolicyTags.ATTRIBUTE, group.tags());
        }
        NamedKey.read(session.access(), group.label())
                .current()
                .map(version -> version.key().attributes())
                .ifPresent(replaced -> INHERITED.stream()
                        .filter(replaced::contains)
                        .forEach(type -> asked.put(type, Objects.requireNonNull(replaced.get(type)))));
        AttributeSet.Builder attributes = resolver
                .resolve(
                        resolver.schema(Cko.CKO_PRIVATE_KEY, publicKey.keyType()),
                        Origin.GENERATE,
                        asked.build(),
                        false,
                        session.access().rules().defaults())
                .attributes()
                .toBuilder();
        Stream.of(Cka.CKA_EC_PARAMS, Cka.CKA_MODULUS, Cka.CKA_PUBLIC_EXPONENT, Cka.CKA_PUBLIC_KEY_INFO)
                .filter(publicKey.attributes()::contains)
                .forEach(type -> attributes.put(type, publicKey.attributes().bytes(type)));
        boolean neverWhole = !epoch.publicKey().isRsa();
        attributes
                .put(Cka.CKA_UNIQUE_ID, AttributeValue.of(id.toString()))
                .put(Cka.CKA_ALWAYS_SENSITIVE, neverWhole)
                .put(Cka.CKA_NEVER_EXTRACTABLE, neverWhole);
        if (VersionId.of(attributes.build()).number() != number) {
            attributes.put(VersionId.NUMBER, number);
        }
        HsmObject key = new HsmObject(id, 1, inEpoch(attributes.build(), epoch), secrets);
        new SharedVersions(named)
                .add(
                        session,
                        group.label(),
                        SharedKey.isShare(key) ? List.of(key) : List.of(publicKey, key),
                        group.kind() == Group.Kind.ROTATE);
    }

    /** Moves a key or a share to an epoch. What it had of an earlier one, or of the whole key, is gone. */
    void advance(Session session, HsmObject key, Epoch epoch, SecretAttributes secrets) {
        new SharedVersions(named)
                .replace(
                        session,
                        key,
                        inEpoch(key.attributes(), epoch),
                        secrets,
                        epoch.group().inWords());
    }

    private static AttributeSet inEpoch(AttributeSet key, Epoch epoch) {
        AttributeSet.Builder attributes = key.without(SharedKey.DEALING).toBuilder()
                .put(SharedKey.EPOCH, epoch.encode())
                .put(Cka.CKA_SENSITIVE, true);
        DENIED.forEach(type -> attributes.put(type, false));
        return attributes.build();
    }

    private static Template publicTemplate(Template common, Group.PublicKey key) {
        Template.Builder template = common.toBuilder()
                .put(Cka.CKA_CLASS, Cko.CKO_PUBLIC_KEY)
                .put(Cka.CKA_VERIFY, true)
                .put(Cka.CKA_ENCRYPT, false);
        return (key.isRsa()
                        ? template.put(Cka.CKA_KEY_TYPE, Ckk.CKK_RSA)
                                .put(Cka.CKA_MODULUS, key.value())
                                .put(Cka.CKA_PUBLIC_EXPONENT, key.exponent())
                        : template.put(Cka.CKA_KEY_TYPE, Ckk.CKK_EC_EDWARDS)
                                .put(Cka.CKA_EC_PARAMS, HexFormat.of().parseHex(ED25519))
                                .put(Cka.CKA_EC_POINT, key.value()))
                .build();
    }

    /** Refuses tags that would leave the key unusable. */
    void requireKnownTags(Session session, Group group) {
        if (group.tags().isEmpty()) {
            return;
        }
        ActivePolicy activePolicy =
                named.governance().activePolicy(session.access().token());
        if (activePolicy == null) {
            throw Reason.NO_POLICY.because("the key has policy tags, and this token has no policy: apply one first");
        }
        KnownTags.require(activePolicy.policy(), List.of(group.tags().split(",", -1)));
    }
}
