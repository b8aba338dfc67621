// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KmipOperations.Attribute;
import org.ferrohsm.core.admin.KmipOperations.Details;

/** The attributes that a client gives a new object. Those that are not taken out must be such that FerroHSM only keeps them. */
final class Template {
    /** How far a client's clock may be ahead. */
    private static final long SKEW_SECONDS = 300;

    private static final Set<String> FIXED =
            Set.of(KmipAttribute.USAGE_MASK, KmipAttribute.ALGORITHM, KmipAttribute.LENGTH);

    private final List<KmipAttribute> attributes = new ArrayList<>();

    /** Reads the payload's Template-Attribute with this tag, if it has one. */
    Template(Item payload, Tag tag) {
        payload.find(tag).ifPresent(template -> {
            if (!template.all(Tag.NAME).isEmpty()) {
                throw ResultReason.FEATURE_NOT_SUPPORTED.because(
                        "FerroHSM has no templates: send the attributes themselves");
            }
            add(template.only(Set.of(Tag.ATTRIBUTE)));
        });
    }

    /** Adds the attributes in this structure. */
    void add(Item structure) {
        structure.all(Tag.ATTRIBUTE).stream().map(KmipAttribute::read).forEach(attributes::add);
    }

    void add(String name, Item value) {
        attributes.add(KmipAttribute.of(name, value));
    }

    List<KmipAttribute> all() {
        return List.copyOf(attributes);
    }

    /** Adds the attributes that are common to a pair, where this half has none of its own. */
    Template over(Template common) {
        Set<String> own = attributes.stream().map(KmipAttribute::name).collect(Collectors.toSet());
        common.attributes.stream()
                .filter(each -> each.isMultiple() || !own.contains(each.name()))
                .forEach(attributes::add);
        return this;
    }

    /** Takes out an attribute that has one value. It may be repeated, as some clients do. */
    Optional<KmipAttribute> take(String name) {
        List<KmipAttribute> found =
                attributes.stream().filter(each -> each.name().equals(name)).toList();
        if (!found.stream().allMatch(each -> each.hasValueOf(found.get(0)))) {
            throw ResultReason.INVALID_FIELD.because("an object can have only one " + name);
        }
        attributes.removeIf(each -> each.name().equals(name));
        return found.stream().findFirst();
    }

    /** Takes out the algorithm, which must be this one, and returns the length. */
    int takeBits(int algorithm) {
        if (required(KmipAttribute.ALGORITHM).asEnumeration() != algorithm) {
            throw ResultReason.FEATURE_NOT_SUPPORTED.because(
                    "over KMIP, a symmetric key must be AES, and a key pair RSA");
        }
        return required(KmipAttribute.LENGTH).asInteger();
    }

    /** Takes out an attribute that only repeats what holds anyway. Another value stays, and is refused with the rest. */
    void takeIfEqual(String name, Item value) {
        attributes.removeIf(KmipAttribute.of(name, value)::hasValueOf);
    }

    /** Takes out Extractable and Sensitive, which can only repeat whether the client will be able to fetch the object. */
    void takeExtractable(BooleanSupplier canBeFetched) {
        for (String name : List.of(KmipAttribute.EXTRACTABLE, KmipAttribute.SENSITIVE)) {
            take(name).ifPresent(given -> {
                boolean leaves = canBeFetched.getAsBoolean();
                boolean value = leaves == name.equals(KmipAttribute.EXTRACTABLE);
                if (!given.hasValueOf(KmipAttribute.of(name, Item.flag(Tag.ATTRIBUTE_VALUE, value)))) {
                    throw ResultReason.FEATURE_NOT_SUPPORTED.because(
                            name + " must be " + value + " or left out, because "
                                    + (leaves
                                            ? "public keys, and all objects of a client with the right fetch, can be fetched"
                                            : "the keys of a client without the right fetch never leave the token"));
                }
            });
        }
    }

    /** Takes out an attribute that must be there. */
    Item required(String name) {
        return take(name)
                .orElseThrow(() -> ResultReason.MISSING_DATA.because("the key needs a " + name))
                .value();
    }

    /** Takes out the Activation Date, and says whether there was one. */
    boolean takeActivation(Clock clock) {
        Optional<KmipAttribute> date = take(KmipAttribute.ACTIVATION_DATE);
        date.ifPresent(given -> requirePast(given, clock));
        return date.isPresent();
    }

    static void requirePast(KmipAttribute date, Clock clock) {
        if (date.value().asDate() > clock.instant().getEpochSecond() + SKEW_SECONDS) {
            throw ResultReason.FEATURE_NOT_SUPPORTED.because(
                    "an Activation Date cannot be in the future: call Activate then");
        }
    }

    /** All that is left, followed by {@code more}. */
    Details details(KmipAttribute... more) {
        Optional<String> name = take(KmipAttribute.NAME).map(KmipAttribute::nameValue);
        List<Attribute> kept = new ArrayList<>();
        while (!attributes.isEmpty()) {
            KmipAttribute next = attributes.get(0);
            if (!next.isClients() && !FIXED.contains(next.name())) {
                throw ResultReason.FEATURE_NOT_SUPPORTED.because("a client cannot set the attribute " + next.name());
            }
            if (next.name().equals(KmipAttribute.USAGE_MASK)) {
                next.value().asInteger();
            }
            kept.add((next.isMultiple()
                            ? attributes.remove(0)
                            : take(next.name()).orElseThrow())
                    .stored());
        }
        Stream.of(more).map(KmipAttribute::stored).forEach(kept::add);
        return new Details(name, kept);
    }
}
