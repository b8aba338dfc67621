// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ferrohsm.core.admin.KmipOperations;
import org.ferrohsm.core.admin.KmipOperations.Attribute;
import org.ferrohsm.core.admin.KmipOperations.Kind;
import org.ferrohsm.core.admin.KmipOperations.ManagedObject;

/** One instance of an attribute. {@code value} has the tag Attribute Value, and the daemon keeps its TTLV. */
record KmipAttribute(String name, int index, Item value) {
    static final String ID = "Unique Identifier";
    static final String NAME = "Name";
    static final String OBJECT_TYPE = "Object Type";
    static final String STATE = "State";
    static final String ALGORITHM = "Cryptographic Algorithm";
    static final String LENGTH = "Cryptographic Length";
    static final String USAGE_MASK = "Cryptographic Usage Mask";
    static final String PARAMETERS = "Cryptographic Parameters";
    static final String ACTIVATION_DATE = "Activation Date";
    static final String LINK = "Link";
    static final String SENSITIVE = "Sensitive";
    static final String EXTRACTABLE = "Extractable";

    /** Fields of Secret Data and of keys that are only bytes, which are kept like attributes. No client can give these names. */
    static final String SECRET_TYPE = ":type";

    static final String SECRET_FORMAT = ":format";
    static final String STATED_LENGTH = ":length";

    private static final Set<String> SINGLE =
            Set.of("Contact Information", "Operation Policy Name", "Description", "Comment", "Original Creation Date");
    private static final Set<String> MULTIPLE =
            Set.of("Object Group", "Application Specific Information", "Alternative Name", PARAMETERS);

    /** The structures that have exactly two fields. */
    private static final Set<String> PAIRS = Set.of("Application Specific Information", "Alternative Name");
    /** The minor version that first has an attribute, unless that is 0. */
    private static final Map<String, Integer> SINCE =
            Map.of("Alternative Name", 2, "Original Creation Date", 2, "Description", 4, "Comment", 4);

    private static final int TEXT_NAME = 1;
    private static final int PUBLIC_KEY_LINK = 0x102;
    private static final int PRIVATE_KEY_LINK = 0x103;

    static KmipAttribute read(Item attribute) {
        return new KmipAttribute(
                attribute.get(Tag.ATTRIBUTE_NAME).asText(),
                attribute.find(Tag.ATTRIBUTE_INDEX).map(Item::asInteger).orElse(0),
                attribute.get(Tag.ATTRIBUTE_VALUE));
    }

    static KmipAttribute of(String name, Item value) {
        return new KmipAttribute(name, 0, value);
    }

    Item write() {
        Item attribute = Item.structure(Tag.ATTRIBUTE, Item.text(Tag.ATTRIBUTE_NAME, name));
        if (index != 0) {
            attribute.with(Item.integer(Tag.ATTRIBUTE_INDEX, index));
        }
        return attribute.with(value);
    }

    Attribute stored() {
        return new Attribute(name, Ttlv.encode(value));
    }

    /** Whether FerroHSM only keeps it, so that a client may set it to anything. */
    boolean isClients() {
        return SINGLE.contains(name) || isMultiple();
    }

    boolean isMultiple() {
        return MULTIPLE.contains(name) || name.startsWith("x-");
    }

    boolean isIn(int minor) {
        return !name.startsWith(":") && SINCE.getOrDefault(name, 0) <= minor;
    }

    boolean hasValueOf(KmipAttribute other) {
        return name.equals(other.name) && Arrays.equals(Ttlv.encode(value), Ttlv.encode(other.value));
    }

    /** Whether it has the value that a search asks for, which may leave out fields of a structure (KMIP 1.4, 4.9). */
    boolean meets(KmipAttribute wanted) {
        return name.equals(wanted.name) && value.includes(wanted.value);
    }

    /** Whether another value than this can meet it. */
    boolean mayBePartial() {
        boolean isWholePair = PAIRS.contains(name) && value.children.size() == 2;
        return value.type == Item.Type.STRUCTURE && !isWholePair;
    }

    /** The text of a Name. */
    String nameValue() {
        if (value.find(Tag.NAME_TYPE).map(Item::asEnumeration).orElse(TEXT_NAME) != TEXT_NAME) {
            throw ResultReason.FEATURE_NOT_SUPPORTED.because("a Name must be an Uninterpreted Text String");
        }
        return value.get(Tag.NAME_VALUE).asText();
    }

    /** A deleted instance leaves an empty value, because the others must keep their indexes (KMIP 1.4, 2.1.1). */
    static List<KmipAttribute> storedIn(ManagedObject object) {
        List<KmipAttribute> all = new ArrayList<>();
        Map<String, Integer> counts = new HashMap<>();
        for (Attribute each : object.details().attributes()) {
            int index = counts.merge(each.name(), 1, Integer::sum) - 1;
            if (each.value().length > 0) {
                all.add(new KmipAttribute(each.name(), index, Ttlv.decode(each.value())));
            }
        }
        return all;
    }

    /** The first stored value with this name. */
    static Optional<Item> find(ManagedObject object, String name) {
        return storedIn(object).stream()
                .filter(each -> each.name.equals(name))
                .map(KmipAttribute::value)
                .findFirst();
    }

    /** Empty for Secret Data. */
    static Optional<Integer> algorithmOf(ManagedObject object) {
        return find(object, KmipOperations.STATED_ALGORITHM)
                .map(Item::asEnumeration)
                .or(() -> Codes.algorithm(object.kind()));
    }

    static int lengthOf(ManagedObject object) {
        return find(object, STATED_LENGTH).map(Item::asInteger).orElse((int) object.bits());
    }

    /** All that a client of this minor version sees. */
    static List<KmipAttribute> allOf(ManagedObject object, int minor) {
        Tag tag = Tag.ATTRIBUTE_VALUE;
        List<KmipAttribute> all = new ArrayList<>();
        all.add(of(ID, Item.text(tag, object.id().toString())));
        object.details()
                .name()
                .ifPresent(name -> all.add(of(
                        NAME,
                        Item.structure(
                                tag, Item.text(Tag.NAME_VALUE, name), Item.enumeration(Tag.NAME_TYPE, TEXT_NAME)))));
        all.add(of(OBJECT_TYPE, Item.enumeration(tag, Codes.objectType(object.kind()))));
        algorithmOf(object).ifPresent(algorithm -> {
            all.add(of(ALGORITHM, Item.enumeration(tag, algorithm)));
            all.add(of(LENGTH, Item.integer(tag, lengthOf(object))));
        });
        all.add(of(STATE, Item.enumeration(tag, Codes.state(object.state()))));
        addDate(all, "Initial Date", object.created());
        switch (object.state()) {
            case ACTIVE -> addDate(all, ACTIVATION_DATE, object.stateSince());
            case DEACTIVATED -> addDate(all, "Deactivation Date", object.stateSince());
            case COMPROMISED -> addDate(all, "Compromise Date", object.stateSince());
            case PRE_ACTIVE, DESTROYED -> {}
        }
        object.otherHalf()
                .ifPresent(id -> all.add(of(
                        LINK,
                        Item.structure(
                                tag,
                                Item.enumeration(
                                        Tag.LINK_TYPE,
                                        object.kind() == Kind.PRIVATE_KEY ? PUBLIC_KEY_LINK : PRIVATE_KEY_LINK),
                                Item.text(Tag.LINKED_OBJECT_IDENTIFIER, id.toString())))));
        if (minor >= 4) {
            boolean leaves = object.held() || object.kind() == Kind.PUBLIC_KEY;
            all.add(of(SENSITIVE, Item.flag(tag, !leaves)));
            all.add(of(EXTRACTABLE, Item.flag(tag, leaves)));
        }
        storedIn(object).stream().filter(each -> each.isIn(minor)).forEach(all::add);
        return all;
    }

    private static void addDate(List<KmipAttribute> all, String name, long millis) {
        if (millis != 0) {
            all.add(of(name, Item.date(Tag.ATTRIBUTE_VALUE, millis / 1000)));
        }
    }
}
