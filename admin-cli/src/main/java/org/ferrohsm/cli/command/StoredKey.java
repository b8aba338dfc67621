// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.command;

import java.math.BigInteger;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.ferrohsm.cli.output.PlainText;
import org.ferrohsm.cli.pki.NamedCurve;
import org.ferrohsm.cli.pki.PemText;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.Derivation;
import org.ferrohsm.core.admin.KeyType;
import org.ferrohsm.core.admin.KeyUsage;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckc;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.SharedKey;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.crypto.object.VersionSettings;

/** A key in a token as operators see it. */
public record StoredKey(long handle, Template attributes) {
    private static final long[] SHOWN = {
        Cka.CKA_CLASS,
        Cka.CKA_KEY_TYPE,
        Cka.CKA_LABEL,
        Cka.CKA_ID,
        Cka.CKA_UNIQUE_ID,
        Cka.CKA_PRIVATE,
        Cka.CKA_MODIFIABLE,
        Cka.CKA_DESTROYABLE,
        Cka.CKA_SENSITIVE,
        Cka.CKA_ALWAYS_SENSITIVE,
        Cka.CKA_EXTRACTABLE,
        Cka.CKA_NEVER_EXTRACTABLE,
        Cka.CKA_LOCAL,
        Cka.CKA_TRUSTED,
        Cka.CKA_CERTIFICATE_TYPE,
        Cka.CKA_SIGN,
        Cka.CKA_VERIFY,
        Cka.CKA_DECRYPT,
        Cka.CKA_ENCRYPT,
        Cka.CKA_UNWRAP,
        Cka.CKA_WRAP,
        Cka.CKA_DERIVE,
        Cka.CKA_DECAPSULATE,
        Cka.CKA_ENCAPSULATE,
        Cka.CKA_PARAMETER_SET,
        Cka.CKA_MODULUS,
        Cka.CKA_PRIME,
        Cka.CKA_EC_PARAMS,
        Cka.CKA_VALUE_LEN,
        Cka.CKA_PUBLIC_KEY_INFO,
        Cka.CKA_ALLOWED_MECHANISMS,
        SharedKey.EPOCH,
        VersionId.FAMILY,
        VersionSettings.DISABLED,
        VersionSettings.ROTATE_AFTER,
        PolicyTags.ATTRIBUTE,
        KeyState.ATTRIBUTE,
        KmipKey.CLIENT,
        KmipKey.HELD,
        KmipKey.LAST_FETCH
    };

    private static final List<Map.Entry<String, Long>> FLAGS = List.of(
            Map.entry("private", Cka.CKA_PRIVATE),
            Map.entry("modifiable", Cka.CKA_MODIFIABLE),
            Map.entry("destroyable", Cka.CKA_DESTROYABLE),
            Map.entry("sensitive", Cka.CKA_SENSITIVE),
            Map.entry("alwaysSensitive", Cka.CKA_ALWAYS_SENSITIVE),
            Map.entry("extractable", Cka.CKA_EXTRACTABLE),
            Map.entry("neverExtractable", Cka.CKA_NEVER_EXTRACTABLE),
            Map.entry("local", Cka.CKA_LOCAL),
            Map.entry("trusted", Cka.CKA_TRUSTED));

    public static StoredKey read(Session session, long handle) {
        return new StoredKey(handle, session.read(handle, SHOWN));
    }

    /** A key that an officer has named. */
    public static StoredKey of(Template attributes) {
        return new StoredKey(-1, attributes);
    }

    /** A stored certificate in DER. */
    public static byte[] certificate(Session session, long handle) {
        AttributeValue value = session.read(handle, Cka.CKA_VALUE).get(Cka.CKA_VALUE);
        if (value == null) {
            throw Fault.DATA_INVALID.because("the token stores only the certificate's URL");
        }
        return value.asBytes();
    }

    /** Whether this state's name is that of the archive or the trash. */
    public static boolean isHidden(String state) {
        return state.equals(KeyState.ARCHIVED.toString()) || state.equals(KeyState.TRASHED.toString());
    }

    public UUID uuid() {
        return UUID.fromString(uniqueId());
    }

    /** CKA_UNIQUE_ID. */
    public String uniqueId() {
        return value(Cka.CKA_UNIQUE_ID).map(AttributeValue::asText).orElse("");
    }

    public String state() {
        return value(KeyState.ATTRIBUTE).map(AttributeValue::asText).orElse("");
    }

    public boolean isPrivate() {
        return flag(Cka.CKA_PRIVATE);
    }

    /** CKO_*. */
    public long keyClass() {
        return number(Cka.CKA_CLASS);
    }

    /** CKK_*. */
    public long keyType() {
        return number(Cka.CKA_KEY_TYPE);
    }

    /** SubjectPublicKeyInfo of the pair; empty for a secret key. */
    public byte[] publicKeyInfo() {
        return value(Cka.CKA_PUBLIC_KEY_INFO).map(AttributeValue::asBytes).orElse(new byte[0]);
    }

    /** Whether it works only with a context, so that its own public key verifies nothing. */
    public boolean isDerived() {
        return derivation() != Derivation.NONE;
    }

    private Derivation derivation() {
        return Derivation.of(attributes.get(Cka.CKA_ALLOWED_MECHANISMS));
    }

    public String label() {
        return value(Cka.CKA_LABEL).map(AttributeValue::asText).orElse("");
    }

    /** CKA_ID in hexadecimal. */
    public String id() {
        return value(Cka.CKA_ID)
                .map(id -> HexFormat.of().formatHex(id.asBytes()))
                .orElse("");
    }

    private boolean isCertificate() {
        return keyClass() == Cko.CKO_CERTIFICATE;
    }

    /** The kind as JSON has it. Scripts compare it, so kinds that `key generate` learns keep theirs, and get a variant. */
    public String type() {
        if (isCertificate()) {
            return Ckc.name(number(Cka.CKA_CERTIFICATE_TYPE));
        }
        long type = number(Cka.CKA_KEY_TYPE);
        if (type == Ckk.CKK_RSA) {
            return "rsa:" + bits(value(Cka.CKA_MODULUS));
        }
        if (type == Ckk.CKK_EC) {
            return curve().filter(name -> name.startsWith("ec:P-")).orElse("ec");
        }
        if (type == Ckk.CKK_EC_EDWARDS) {
            return curve().orElse(Ckk.name(type));
        }
        if (type == Ckk.CKK_AES || type == Ckk.CKK_GENERIC_SECRET) {
            return (type == Ckk.CKK_AES ? "aes:" : "hmac:") + number(Cka.CKA_VALUE_LEN) * Byte.SIZE;
        }
        return Ckk.name(type);
    }

    /** The name with the curve, parameter set or size, where {@link #type()} lacks it. `key generate` takes it, if it makes such keys. */
    private Optional<String> variant() {
        return known().map(KeyType::toString).or(this::curve).or(this::sized).filter(name -> !type().startsWith(name));
    }

    private Optional<String> curve() {
        return known().map(KeyType::toString)
                .or(() -> value(Cka.CKA_EC_PARAMS)
                        .flatMap(given -> NamedCurve.of(given.asBytes()))
                        .map(NamedCurve::name));
    }

    private Optional<String> sized() {
        String family =
                Ckk.name(keyType()).replace("CKK_", "").toLowerCase(Locale.ROOT).replace('_', '-');
        long set = number(Cka.CKA_PARAMETER_SET);
        if (keyType() == Ckk.CKK_SLH_DSA && set >= 1 && set <= 12) {
            // CKP_SLH_DSA_* count through the hash first, then small and fast, then the strength.
            long index = set - 1;
            return Optional.of(family
                    + (index % 2 == 0 ? ":sha2-" : ":shake-")
                    + (128 + 64 * (index / 4))
                    + (index % 4 < 2 ? "s" : "f"));
        }
        long bits = bits(value(Cka.CKA_PRIME));
        return bits == 0 ? Optional.empty() : Optional.of(family + ":" + bits);
    }

    public Optional<KeyType> known() {
        byte[] curve = value(Cka.CKA_EC_PARAMS).map(AttributeValue::asBytes).orElse(new byte[0]);
        return Optional.of(KeyType.of(keyType(), curve, number(Cka.CKA_PARAMETER_SET)))
                .filter(type -> type != KeyType.OTHER && !isCertificate());
    }

    /** The key in a list. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("class", className());
        fields.put("type", type());
        variant().ifPresent(name -> fields.put("variant", name));
        fields.put("label", label());
        fields.put("id", id());
        fields.put("usage", usage());
        value(KeyState.ATTRIBUTE).ifPresent(state -> fields.put("state", state.asText()));
        value(PolicyTags.ATTRIBUTE).ifPresent(tags -> fields.put("policyTags", tags.asText()));
        value(KmipKey.CLIENT)
                .ifPresent(client -> fields.put(flag(KmipKey.HELD) ? "heldFor" : "kmipClient", client.asText()));
        lastFetch().ifPresent(fetch -> {
            fields.put("lastFetch", fetch.time().toString());
            fields.put("fetchedWith", fetch.credential());
        });
        return fields;
    }

    public Optional<KmipKey.Fetch> lastFetch() {
        return value(KmipKey.LAST_FETCH).map(KmipKey.Fetch::of);
    }

    /** The key with all that may be shown of it. */
    public Map<String, Object> allFields() {
        Map<String, Object> fields = fields();
        value(Cka.CKA_UNIQUE_ID).ifPresent(id -> fields.put("uniqueId", id.asText()));
        FLAGS.forEach(flag -> value(flag.getValue()).ifPresent(set -> fields.put(flag.getKey(), set.asBoolean())));
        if (isDerived()) {
            fields.put("derivation", derivation().word());
        }
        value(VersionSettings.DISABLED).ifPresent(set -> fields.put("disabled", true));
        // Only the current version's period counts.
        if (number(VersionSettings.ROTATE_AFTER) != 0 && value(VersionId.FAMILY).isEmpty()) {
            fields.put("autoRotateSeconds", number(VersionSettings.ROTATE_AFTER));
        }
        value(Cka.CKA_PUBLIC_KEY_INFO)
                .filter(info -> info.length() > 0 && !isDerived())
                .ifPresent(info -> fields.put(
                        "publicKey", PemText.write("PUBLIC KEY", info.asBytes()).stripTrailing()));
        return fields;
    }

    /** What tells it from others. */
    public String described() {
        String what = isCertificate()
                ? className()
                : className() + " key " + variant().orElseGet(this::type);
        return "the " + what + " with label " + PlainText.quoted(label()) + ", id " + id();
    }

    public String className() {
        return Cko.name(keyClass()).replace("CKO_", "").replace("_KEY", "").toLowerCase(Locale.ROOT);
    }

    public List<String> usage() {
        boolean open = keyClass() == Cko.CKO_PUBLIC_KEY;
        return KeyUsage.statedBy(keyType()).stream()
                .filter(use -> flag(open ? use.counterpartAttribute() : use.attribute()))
                .map(use -> open ? use.counterpart() : use.toString())
                .toList();
    }

    public boolean flag(long type) {
        return value(type).map(AttributeValue::asBoolean).orElse(false);
    }

    private long number(long type) {
        return value(type).map(AttributeValue::asLong).orElse(0L);
    }

    private Optional<AttributeValue> value(long type) {
        return Optional.ofNullable(attributes.get(type));
    }

    private static long bits(Optional<AttributeValue> modulus) {
        return modulus.map(value -> (long) new BigInteger(1, value.asBytes()).bitLength())
                .orElse(0L);
    }
}
