// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.ferrohsm.core.admin.KmipOperations;
import org.ferrohsm.core.admin.KmipOperations.Details;
import org.ferrohsm.core.admin.KmipOperations.Fetched;
import org.ferrohsm.core.admin.KmipOperations.Kind;
import org.ferrohsm.core.admin.KmipOperations.ManagedObject;
import org.ferrohsm.core.admin.KmipOperations.State;

/** Making objects, handing them out, and changing their states. */
final class ObjectOperations {
    /** In the order of their codes, which begin at 1. */
    private static final List<String> REVOCATIONS = List.of(
            "unspecified",
            "key compromise",
            "CA compromise",
            "affiliation changed",
            "superseded",
            "cessation of operation",
            "privilege withdrawn");

    private static final Set<Integer> AES_BITS = Set.of(128, 192, 256);

    private ObjectOperations() {}

    static List<Item> create(Call call) {
        Item type = call.payload().get(Tag.OBJECT_TYPE);
        if (type.asEnumeration() != Codes.objectType(Kind.SYMMETRIC_KEY)) {
            throw ResultReason.INVALID_FIELD.because("Create makes only a Symmetric Key");
        }
        Template template = new Template(call.payload(), Tag.TEMPLATE_ATTRIBUTE);
        template.takeIfEqual(KmipAttribute.OBJECT_TYPE, Item.enumeration(Tag.ATTRIBUTE_VALUE, type.asEnumeration()));
        template.takeExtractable(call.canFetch());
        int bits = template.takeBits(Codes.AES);
        boolean active = template.takeActivation(call.clock());
        ManagedObject key = call.daemon().create(call.credential(), Kind.SYMMETRIC_KEY, bits, template.details());
        return List.of(type, created(call, key.id(), active, Tag.UNIQUE_IDENTIFIER));
    }

    static List<Item> createKeyPair(Call call) {
        Template common = new Template(call.payload(), Tag.COMMON_TEMPLATE_ATTRIBUTE);
        Template ofPrivate = new Template(call.payload(), Tag.PRIVATE_KEY_TEMPLATE_ATTRIBUTE).over(common);
        Template ofPublic = new Template(call.payload(), Tag.PUBLIC_KEY_TEMPLATE_ATTRIBUTE).over(common);
        ofPrivate.takeExtractable(call.canFetch());
        ofPublic.takeExtractable(() -> true);
        int bits = ofPrivate.takeBits(Codes.RSA);
        if (bits != ofPublic.takeBits(Codes.RSA)) {
            throw ResultReason.INVALID_FIELD.because("both halves of a pair must have the same Cryptographic Length");
        }
        boolean active = ofPrivate.takeActivation(call.clock());
        active |= ofPublic.takeActivation(call.clock());
        ManagedObject key = call.daemon().createPair(call.credential(), bits, ofPrivate.details(), ofPublic.details());
        return List.of(
                created(call, key.id(), active, Tag.PRIVATE_KEY_UNIQUE_IDENTIFIER),
                Item.text(
                        Tag.PUBLIC_KEY_UNIQUE_IDENTIFIER,
                        key.otherHalf().orElseThrow().toString()));
    }

    static List<Item> register(Call call) {
        Kind kind = Codes.kindOf(call.payload().get(Tag.OBJECT_TYPE).asEnumeration())
                .filter(given -> given == Kind.SYMMETRIC_KEY || given == Kind.SECRET_DATA)
                .orElseThrow(() ->
                        ResultReason.FEATURE_NOT_SUPPORTED.because("Register takes a Symmetric Key or Secret Data"));
        Template template = new Template(call.payload(), Tag.TEMPLATE_ATTRIBUTE);
        Item object = call.payload().get(kind == Kind.SECRET_DATA ? Tag.SECRET_DATA : Tag.SYMMETRIC_KEY);
        Item block = object.get(Tag.KEY_BLOCK);
        byte[] value = KeyBlocks.read(block, template);
        boolean active = template.takeActivation(call.clock());
        template.takeIfEqual(KmipAttribute.OBJECT_TYPE, Item.enumeration(Tag.ATTRIBUTE_VALUE, Codes.objectType(kind)));
        template.takeExtractable(() -> true);
        KmipAttribute format = kept(KmipAttribute.SECRET_FORMAT, block.get(Tag.KEY_FORMAT_TYPE));
        Details details = kind == Kind.SECRET_DATA
                ? template.details(kept(KmipAttribute.SECRET_TYPE, object.get(Tag.SECRET_DATA_TYPE)), format)
                : ofSymmetricKey(template, value.length * Byte.SIZE, format);
        ManagedObject key = call.daemon().register(call.credential(), kind, value, details);
        return List.of(created(call, key.id(), active, Tag.UNIQUE_IDENTIFIER));
    }

    /** A key that the token cannot use, such as one for XTS, is kept as bytes with what the client says of them. */
    private static Details ofSymmetricKey(Template template, int bits, KmipAttribute format) {
        Item algorithm = template.required(KmipAttribute.ALGORITHM);
        Item length = template.required(KmipAttribute.LENGTH);
        if (algorithm.asEnumeration() == Codes.AES && length.asInteger() == bits && AES_BITS.contains(bits)) {
            return template.details();
        }
        // Opaque material need not be the key itself: Rook's is a passphrase.
        if (algorithm.asEnumeration() == Codes.AES
                && length.asInteger() != bits
                && format.value().asEnumeration() != KeyBlocks.OPAQUE) {
            throw ResultReason.INVALID_FIELD.because("the Cryptographic Length is not that of the Key Material");
        }
        return template.details(
                kept(KmipOperations.STATED_ALGORITHM, algorithm),
                KmipAttribute.of(KmipAttribute.STATED_LENGTH, Item.integer(Tag.ATTRIBUTE_VALUE, length.asInteger())),
                format);
    }

    private static KmipAttribute kept(String name, Item field) {
        return KmipAttribute.of(name, Item.enumeration(Tag.ATTRIBUTE_VALUE, field.asEnumeration()));
    }

    private static Item created(Call call, UUID id, boolean active, Tag tag) {
        if (active) {
            call.daemon().changeState(call.credential(), id, State.ACTIVE, "");
        }
        call.batch().setPlaceholder(Optional.of(id.toString()));
        return Item.text(tag, id.toString());
    }

    static List<Item> get(Call call) {
        Optional<Integer> format = call.payload().find(Tag.KEY_FORMAT_TYPE).map(Item::asEnumeration);
        Fetched fetched = call.daemon().fetch(call.credential(), call.id());
        return List.of(
                Item.enumeration(
                        Tag.OBJECT_TYPE, Codes.objectType(fetched.object().kind())),
                call.identifier(),
                KeyBlocks.write(fetched, format));
    }

    static List<Item> revoke(Call call) {
        Item given = call.payload().get(Tag.REVOCATION_REASON);
        int code = given.get(Tag.REVOCATION_REASON_CODE).asEnumeration();
        if (code < 1 || code > REVOCATIONS.size()) {
            throw ResultReason.INVALID_FIELD.because("the Revocation Reason Code is unknown");
        }
        String name = REVOCATIONS.get(code - 1);

        String since = call.payload()
                .find(Tag.COMPROMISE_OCCURRENCE_DATE)
                .map(Item::asDate)
                .filter(seconds -> seconds > 0 && seconds <= Instant.MAX.getEpochSecond())
                .map(seconds -> " since " + Instant.ofEpochSecond(seconds))
                .orElse("");
        String message = given.find(Tag.REVOCATION_MESSAGE)
                .map(text -> ": " + text.asText())
                .orElse("");
        return changeState(
                call, name.endsWith("compromise") ? State.COMPROMISED : State.DEACTIVATED, name + since + message);
    }

    static List<Item> changeState(Call call, State state, String reason) {
        call.daemon().changeState(call.credential(), call.id(), state, reason);
        return List.of(call.identifier());
    }
}
