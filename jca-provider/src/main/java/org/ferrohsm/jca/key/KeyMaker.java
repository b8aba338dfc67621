// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.key;

import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import javax.crypto.SecretKey;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.KeyPairHandles;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.jca.spec.FerroKeySpec;
import org.ferrohsm.jca.spec.KeyUsage;
import org.ferrohsm.jca.token.Faults;
import org.ferrohsm.jca.token.Token;
import org.ferrohsm.jca.token.TokenProfile;
import org.jspecify.annotations.Nullable;

/**
 * Generates and imports keys. They are private and sensitive; the rest is as a {@link FerroKeySpec} says. Failures are
 * those of the core, but for InvalidKeyException where a software key is of no kind that the token has.
 */
public final class KeyMaker {
    private static final int ID_LENGTH = 16;

    private final Token token;
    private final FerroKeySpec spec;
    private final Set<KeyUsage> moreUsages;

    public KeyMaker(Token token, FerroKeySpec spec) {
        this(token, spec, Set.of());
    }

    private KeyMaker(Token token, FerroKeySpec spec, Set<KeyUsage> moreUsages) {
        this.token = token;
        this.spec = spec;
        this.moreUsages = moreUsages;
    }

    /** A key that ends with the session, for callers that ask for nothing else. */
    public static FerroKeySpec sessionKey() {
        return FerroKeySpec.builder().session().build();
    }

    /** Generates a pair; the public half comes as the platform's key. {@code size} says how large: its attributes. */
    public KeyPair generatePair(KeyKind kind, MechanismCall mechanism, Template.Builder size) {
        return token.call(session -> {
            byte[] id = id(session);
            Template publicTemplate = publicTemplate(size, kind, id);
            Template privateTemplate = protectedTemplate(Template.builder(), kind, id, Usages.OF_PRIVATE_KEYS);
            KeyPairHandles made = session.generatePair(mechanism, publicTemplate, privateTemplate);
            PublicKey publicKey = KeyReader.publicKey(session, made.privateKey());
            if (!spec.isTokenKey()) {
                session.destroy(made.publicKey());
            }
            return new KeyPair(publicKey, (PrivateKey) KeyReader.read(token, session, made.privateKey()));
        });
    }

    /** Generates a secret key of {@code bytes} bytes. */
    public OpaqueSecretKey generateSecret(KeyKind kind, MechanismCall mechanism, int bytes) {
        return token.call(session -> {
            Template.Builder size = Template.builder().put(Cka.CKA_VALUE_LEN, bytes);
            Template template = withMacs(kind).protectedTemplate(size, kind, id(session), Usages.OF_SECRET_KEYS);
            long handle = session.generate(mechanism, template);
            return (OpaqueSecretKey) KeyReader.read(token, session, handle);
        });
    }

    /** Imports a private key, and its public key beside it if it is to stay. {@code encoded} is its PKCS#8, if it has one. */
    public OpaquePrivateKey importPrivate(PrivateKey key, byte @Nullable [] encoded) throws InvalidKeyException {
        KeyKind kind = KeyKind.of(key);
        Template.Builder parts = PrivateKeys.template(key, encoded);
        return Faults.keyed(() -> token.call(session -> {
            byte[] id = id(session);
            Template template = protectedTemplate(parts, kind, id, Usages.OF_PRIVATE_KEYS);
            long handle = session.create(template);
            if (spec.isTokenKey()) {
                session.create(publicTemplate(parts(KeyReader.publicKey(session, handle)), kind, id));
            }
            return (OpaquePrivateKey) KeyReader.read(token, session, handle);
        }));
    }

    /** Imports a secret key of this value. */
    public OpaqueSecretKey importSecret(KeyKind kind, byte[] value) throws InvalidKeyException {
        return Faults.keyed(() -> token.call(session -> {
            Template.Builder parts = Template.builder()
                    .put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                    .put(Cka.CKA_KEY_TYPE, kind.keyType())
                    .put(Cka.CKA_VALUE, value);
            Template template = withMacs(kind).protectedTemplate(parts, kind, id(session), Usages.OF_SECRET_KEYS);
            return (OpaqueSecretKey) KeyReader.read(token, session, session.create(template));
        }));
    }

    /** Imports a private or a secret key that shows itself. */
    public OpaqueKey importKey(Key key) throws InvalidKeyException {
        if (key instanceof PrivateKey privateKey) {
            return importPrivate(privateKey, key.getEncoded());
        }
        byte[] value = key instanceof SecretKey ? key.getEncoded() : null;
        if (value == null) {
            throw new InvalidKeyException("the key has no encoding, so it cannot be imported");
        }
        try {
            KeyKind kind = KeyKind.ofSecret(key.getAlgorithm());
            // An extractable key that may derive could not be wrapped.
            boolean mayDerive = kind == KeyKind.GENERIC
                    && !spec.isExtractable()
                    && !key.getAlgorithm().regionMatches(true, 0, "Hmac", 0, 4);
            return (mayDerive ? alsoFor(KeyUsage.DERIVE) : this).importSecret(kind, value);
        } finally {
            Arrays.fill(value, (byte) 0);
        }
    }

    /** The template of a private or secret key that is unwrapped or derived. */
    public Template received(Session session, long objectClass, KeyKind kind, Template.Builder more) {
        more.put(Cka.CKA_CLASS, objectClass).put(Cka.CKA_KEY_TYPE, kind.keyType());
        return protectedTemplate(
                more,
                kind,
                id(session),
                objectClass == Cko.CKO_SECRET_KEY ? Usages.OF_SECRET_KEYS : Usages.OF_PRIVATE_KEYS);
    }

    /** The template of the public key that goes with a private key. It has neither label nor id. */
    public Template publicTemplateOf(Session session, long privateKey) {
        ObjectAttributes read =
                ObjectAttributes.read(session, privateKey, Cka.CKA_KEY_TYPE, Cka.CKA_ALLOWED_MECHANISMS);
        KeyKind kind = KeyReader.kind(read)
                .orElseThrow(
                        () -> Fault.KEY_TYPE_INCONSISTENT.because("the provider does not support this type of key"));
        Template.Builder template =
                parts(KeyReader.publicKey(session, privateKey)).put(Cka.CKA_PRIVATE, false);
        Usages.put(
                template,
                Usages.OF_PUBLIC_KEYS,
                hasOneRole()
                        ? Usages.counterparts(ObjectAttributes.read(session, privateKey, Usages.attributes())::flag)
                        : usages(kind));
        return template.build();
    }

    private static Template.Builder parts(PublicKey key) {
        try {
            return PublicKeys.template(key);
        } catch (InvalidKeyException e) {
            throw new IllegalStateException("the token returned a public key of an unsupported type", e);
        }
    }

    private Template publicTemplate(Template.Builder template, KeyKind kind, byte[] id) {
        template.put(Cka.CKA_TOKEN, spec.isTokenKey()).put(Cka.CKA_PRIVATE, false);
        putName(template, id);
        Usages.put(template, Usages.OF_PUBLIC_KEYS, usages(kind));
        return template.build();
    }

    private Template protectedTemplate(Template.Builder template, KeyKind kind, byte[] id, Set<KeyUsage> possible) {
        template.put(Cka.CKA_TOKEN, spec.isTokenKey())
                .put(Cka.CKA_PRIVATE, true)
                .put(Cka.CKA_SENSITIVE, true)
                .put(Cka.CKA_EXTRACTABLE, spec.isExtractable());
        putName(template, id);
        if (kind == KeyKind.RSA_PSS) {
            template.put(Cka.CKA_ALLOWED_MECHANISMS, PssKeys.allowed());
        }
        Usages.put(template, possible, usages(kind));
        return template.build();
    }

    private Set<KeyUsage> usages(KeyKind kind) {
        Set<KeyUsage> byDefault = EnumSet.copyOf(kind.usages());
        byDefault.addAll(moreUsages);
        if (byDefault.contains(KeyUsage.SIGN) && hasOneRole()) {
            byDefault.retainAll(Set.of(KeyUsage.SIGN, KeyUsage.VERIFY));
        }
        return spec.usages().orElse(byDefault);
    }

    private KeyMaker withMacs(KeyKind kind) {
        return kind == KeyKind.AES ? alsoFor(KeyUsage.SIGN, KeyUsage.VERIFY) : this;
    }

    /** Adds to the default usages, unless the token allows only one role for each key. */
    private KeyMaker alsoFor(KeyUsage... more) {
        return hasOneRole() ? this : new KeyMaker(token, spec, Set.of(more));
    }

    private boolean hasOneRole() {
        return Faults.plain(token::profile) == TokenProfile.STRICT;
    }

    private void putName(Template.Builder template, byte[] id) {
        template.put(Cka.CKA_ID, id);
        spec.label().ifPresent(label -> template.put(Cka.CKA_LABEL, label));
    }

    private byte[] id(Session session) {
        return spec.id().orElseGet(() -> session.random(ID_LENGTH));
    }
}
