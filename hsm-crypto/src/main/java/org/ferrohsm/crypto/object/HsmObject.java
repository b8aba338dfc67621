// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.object;

import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.OpenedKey;
import org.ferrohsm.core.secret.SecretBytes;
import org.jspecify.annotations.Nullable;

/**
 * An opened object: one immutable version of its attributes. A change makes a new one.
 *
 * <p>A family may keep the engine's form of the key here ({@link #prepared}), so that a key is parsed once and not once
 * for each operation.
 */
public final class HsmObject implements OpenedKey, AutoCloseable {
    private static final AttributeValue STORED = AttributeValue.of(true);
    private static final int OVERHEAD = 512;

    private final UUID id;
    private final long version;
    private final AttributeSet attributes;
    private final SecretAttributes secrets;
    private final FirstUse firstUse;
    private final Map<Class<?>, Object> prepared = new ConcurrentHashMap<>();
    // Every use of a key asks for these. They are read lazily, because a decoded object may not be valid.
    private @Nullable KeyPurpose purpose;
    private @Nullable Long objectClass;
    private @Nullable Long keyType;
    private @Nullable KeyStatus status;
    private volatile long size;

    /** Takes the secrets over. */
    public HsmObject(UUID id, long version, AttributeSet attributes, SecretAttributes secrets) {
        // What is decoded may not be what the schema wants of it, and is judged later.
        this(id, version, attributes, secrets, new FirstUse(STORED.equals(attributes.get(Cka.CKA_TOKEN))));
    }

    private HsmObject(UUID id, long version, AttributeSet attributes, SecretAttributes secrets, FirstUse firstUse) {
        this.id = id;
        this.version = version;
        this.attributes = attributes;
        this.secrets = secrets;
        this.firstUse = firstUse;
    }

    /** The object's next version. */
    public HsmObject changed(AttributeSet after) {
        return new HsmObject(id, version + 1, after, secrets.copy(), firstUse);
    }

    /** The next version with other secrets, which it takes over. */
    public HsmObject changed(AttributeSet after, SecretAttributes others) {
        return new HsmObject(id, version + 1, after, others, firstUse);
    }

    /** The same object as rules are to see it; it has the secrets of this one and is not closed by itself. */
    public HsmObject seenAs(AttributeSet other) {
        return new HsmObject(id, version, other, secrets, firstUse);
    }

    /** Like {@link #seenAs}, with another CKA_TRUSTED. */
    public HsmObject seenWithTrust(boolean isTrusted) {
        return seenAs(attributes.toBuilder().put(Cka.CKA_TRUSTED, isTrusted).build());
    }

    /**
     * What finds the other parts of its key pair: its CKA_ID, or else its label. A store that was asked for both would go through all objects that have no CKA_ID.
     */
    public Template pairing() {
        byte[] pairId = attributes.bytes(Cka.CKA_ID);
        byte[] label = attributes.bytes(Cka.CKA_LABEL);
        Template.Builder wanted = Template.builder();
        if (pairId.length > 0 || label.length == 0) {
            wanted.put(Cka.CKA_ID, pairId);
        }
        if (pairId.length == 0) {
            wanted.put(Cka.CKA_LABEL, label);
        }
        return wanted.build();
    }

    /** Whether this is a copy of a key, or the key itself. */
    public boolean hasValueOf(HsmObject key) {
        if (SharedKey.is(attributes)) {
            return Arrays.equals(
                            attributes.bytes(Cka.CKA_PUBLIC_KEY_INFO), key.attributes.bytes(Cka.CKA_PUBLIC_KEY_INFO))
                    && SharedKey.is(key.attributes);
        }
        return secrets.types().equals(key.secrets.types())
                && secrets.types().stream().allMatch(type -> secret(type).matches(key.secret(type)));
    }

    /** The same object as it is stored again, after it was lost. */
    public HsmObject recovered(long newVersion, AttributeSet changed) {
        return new HsmObject(id, newVersion, changed, secrets.copy());
    }

    /** Another object with the same secrets. */
    public HsmObject copied(UUID copy, AttributeSet changed) {
        return new HsmObject(copy, 1, changed, secrets.copy(), firstUse);
    }

    public UUID id() {
        return id;
    }

    /** 1 at creation, one more with every change. */
    public long version() {
        return version;
    }

    /** Everything but the secrets. */
    public AttributeSet attributes() {
        return attributes;
    }

    public SecretAttributes secrets() {
        return secrets;
    }

    /** Whether it has a secret attribute. A shared key's front has none. */
    public boolean hasSecrets() {
        return !secrets.types().isEmpty();
    }

    /** The length in bytes of a secret CKA_VALUE; empty if it has none. */
    public OptionalInt valueLength() {
        return secrets.length(Cka.CKA_VALUE);
    }

    /** The secret attribute of the lowest type, which stands for the key's value in digests. */
    public SecretBytes firstSecret() {
        return secret(Collections.min(secrets.types()));
    }

    /** Roughly the bytes that it occupies in memory. */
    public long footprint() {
        if (size == 0) {
            long bytes = OVERHEAD + attributes.footprint();
            for (long type : secrets.types()) {
                bytes += secret(type).length();
            }
            size = bytes;
        }
        return size;
    }

    /** CKA_CLASS. */
    public long objectClass() {
        Long known = objectClass;
        if (known == null) {
            known = attributes.number(Cka.CKA_CLASS, -1);
            objectClass = known;
        }
        return known;
    }

    /** CKA_KEY_TYPE, or -1 if this is not a key. */
    public long keyType() {
        Long known = keyType;
        if (known == null) {
            known = attributes.number(Cka.CKA_KEY_TYPE, -1);
            keyType = known;
        }
        return known;
    }

    /** The status that this object's own attributes give it. A copy may have given its value a newer one. */
    public KeyStatus ownStatus() {
        KeyStatus known = status;
        if (known == null) {
            KeyStatus hidden = KeyStatus.ofHidden(attributes);
            known = hidden != null ? hidden : KeyStatus.ofValue(attributes);
            status = known;
        }
        return known;
    }

    /** Whether this is a private or secret key. */
    public boolean holdsSecret() {
        return objectClass() == Cko.CKO_PRIVATE_KEY || objectClass() == Cko.CKO_SECRET_KEY;
    }

    /** Whether this is a public, private or secret key. */
    public boolean isKey() {
        return holdsSecret() || objectClass() == Cko.CKO_PUBLIC_KEY;
    }

    /** What a secret key is for. */
    public KeyPurpose purpose() {
        KeyPurpose known = purpose;
        if (known == null) {
            known = KeyPurpose.of(attributes);
            purpose = known;
        }
        return known;
    }

    /** What the first use decides, where {@link #purpose} leaves it open. */
    public FirstUse firstUse() {
        return firstUse;
    }

    /** CKA_TOKEN. */
    public boolean onToken() {
        return attributes.flag(Cka.CKA_TOKEN);
    }

    /** CKA_PRIVATE. */
    public boolean isPrivate() {
        return attributes.flag(Cka.CKA_PRIVATE);
    }

    /**
     * One secret attribute.
     *
     * @throws org.ferrohsm.core.fault.HsmException KEY_TYPE_INCONSISTENT if the object has no such secret
     */
    public SecretBytes secret(long type) {
        SecretBytes value = secrets.get(type);
        if (value == null) {
            throw Fault.KEY_TYPE_INCONSISTENT.because("the key has no " + Cka.name(type));
        }
        return value;
    }

    /**
     * The engine's form of this key, made by {@code maker} on first use and kept until close: one for each class, so
     * that a key that encrypts and derives keeps both.
     */
    public <T> T prepared(Class<T> form, Function<HsmObject, T> maker) {
        Object current = prepared.get(form);
        if (current == null) {
            T made = maker.apply(this);
            Object winner = prepared.putIfAbsent(form, made);
            current = winner == null ? made : winner;
        }
        return form.cast(current);
    }

    /** Wipes the secrets, and the engine's copies of them where the engine can; others are left to the collector. */
    @Override
    public void close() {
        prepared.values().forEach(HsmObject::destroy);
        prepared.clear();
        secrets.close();
    }

    private static void destroy(Object form) {
        if (form instanceof EngineForm kept) {
            kept.destroy();
        }
    }
}
