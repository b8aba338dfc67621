// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.ferrohsm.interop.walk.Node.unchecked;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.wire.AttributeKind;

/** Draws PKCS#11 templates. Any attribute of the product's table can be in one. */
final class Templates {
    static final List<Long> ATTRIBUTES = Stream.concat(
                    Stream.of(Cka.class.getFields()).map(field -> unchecked(() -> field.getLong(null))),
                    Stream.of(PolicyTags.ATTRIBUTE, KeyState.ATTRIBUTE, VersionId.FAMILY))
            .distinct()
            .toList();

    private Templates() {}

    /** Says where a new object is kept and what it is called. */
    static Template.Builder identity(Dice dice) {
        Template.Builder template =
                Template.builder().put(Cka.CKA_TOKEN, dice.chance("stored", 50)).put(Cka.CKA_LABEL, label(dice));
        return dice.chance("tagged", 20) ? template.put(PolicyTags.ATTRIBUTE, "release") : template;
    }

    static String label(Dice dice) {
        return dice.pick("label", Setup.NAMES) + (dice.chance("like-version", 10) ? "@1" : "");
    }

    /** A secret key with a known value. */
    static Template imported(Dice dice) {
        return aesKey(identity(dice))
                .put(Cka.CKA_VALUE, dice.bytes("value", 32))
                .put(Cka.CKA_ENCRYPT, true)
                .put(Cka.CKA_DECRYPT, true)
                .build();
    }

    static Template.Builder aesKey(Template.Builder template) {
        return template.put(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .put(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .put(Cka.CKA_SENSITIVE, true);
    }

    /** Changes for an object or its copy: of what identifies it, of one of its flags, and of any attribute. */
    static Template changes(Key object, Dice dice, boolean isCopy) {
        Map<Long, AttributeValue> changes = new TreeMap<>();
        if (isCopy) {
            changes.put(Cka.CKA_TOKEN, AttributeValue.of(dice.chance("stored", 60)));
        }
        if (dice.chance("relabels", isCopy ? 80 : 30)) {
            changes.put(Cka.CKA_LABEL, AttributeValue.of(label(dice)));
        }
        if (dice.chance("other-id", 30)) {
            changes.put(Cka.CKA_ID, AttributeValue.of(dice.bytes("id", 4)));
        }
        if (dice.chance("flips", 50)) {
            boolean isSet = dice.chance("clears", 70);
            long flag = dice.pick(
                    "flag",
                    flagsOf(object).stream()
                            .filter(type -> object.has(type) == isSet)
                            .toList(),
                    Cka::name);
            changes.put(flag, AttributeValue.of(!isSet));
        }
        if (dice.chance("any-attribute", 15)) {
            long type = attribute(dice);
            changes.put(type, value(type, dice));
        }
        Template.Builder template = Template.builder();
        changes.forEach(template::put);
        return template.build();
    }

    /** The attributes of an object that are true or false. An id can look like one. */
    static List<Long> flagsOf(Key object) {
        return ATTRIBUTES.stream()
                .filter(type -> type != Cka.CKA_ID
                        && Stream.of(true, false)
                                .anyMatch(value -> AttributeValue.of(value)
                                        .equals(object.attributes().get(type))))
                .toList();
    }

    static long attribute(Dice dice) {
        return dice.pick("attribute", ATTRIBUTES, Cka::name);
    }

    private static AttributeValue value(long type, Dice dice) {
        return switch (AttributeKind.of(type)) {
            case BYTE -> AttributeValue.of(dice.chance("true", 50));
            case ULONG -> AttributeValue.of(dice.number("number", 0, 3, 32));
            case DATE -> AttributeValue.of(dice.word("date", "20000101", "29990101"));
            case MECHANISM_TYPE_ARRAY -> AttributeValue.ofMechanisms(Ckm.CKM_AES_GCM);
            case ATTRIBUTE_ARRAY ->
                AttributeValue.of(
                        Template.builder().put(Cka.CKA_SENSITIVE, false).build());
            case BYTE_ARRAY -> AttributeValue.of(dice.word("text", "", "release", "active"));
        };
    }

    static String inWords(Template template) {
        return template.types().stream()
                .map(type -> {
                    AttributeValue value = requireNonNull(template.get(type));
                    return Cka.name(type)
                            + (type == Cka.CKA_LABEL
                                    ? "=" + value.asText()
                                    : value.length() == 1 ? "=" + value.asBoolean() : "");
                })
                .collect(joining(", ", "{", "}"));
    }
}
