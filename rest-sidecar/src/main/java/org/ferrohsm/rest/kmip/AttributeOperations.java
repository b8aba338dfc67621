// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ferrohsm.core.admin.KmipOperations.Attribute;
import org.ferrohsm.core.admin.KmipOperations.Details;
import org.ferrohsm.core.admin.KmipOperations.ManagedObject;
import org.ferrohsm.core.admin.KmipOperations.State;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;

/** Reading and changing attributes. A missing attribute is an Invalid Field, since clients take Item Not Found for a missing key. */
final class AttributeOperations {
    private static final int ATTEMPTS = 8;

    /** The details that a change leaves, and the attribute that its response repeats. */
    private record Edit(Details details, KmipAttribute echo) {}

    private AttributeOperations() {}

    static List<Item> get(Call call) {
        List<KmipAttribute> all =
                KmipAttribute.allOf(call.describe(), call.batch().minor());
        List<String> names = call.payload().all(Tag.ATTRIBUTE_NAME).stream()
                .map(Item::asText)
                .distinct()
                .toList();
        Stream<KmipAttribute> asked = names.isEmpty()
                ? all.stream()
                : names.stream()
                        .flatMap(name -> all.stream().filter(each -> each.name().equals(name)));
        return Stream.concat(Stream.of(call.identifier()), asked.map(KmipAttribute::write))
                .toList();
    }

    static List<Item> list(Call call) {
        Stream<Item> names = KmipAttribute.allOf(call.describe(), call.batch().minor()).stream()
                .map(KmipAttribute::name)
                .distinct()
                .map(name -> Item.text(Tag.ATTRIBUTE_NAME, name));
        return Stream.concat(Stream.of(call.identifier()), names).toList();
    }

    static List<Item> add(Call call) {
        return set(call, (object, given) -> {
            Details now = object.details();
            List<Attribute> all = new ArrayList<>(now.attributes());
            int index = positions(all, given.name()).size();
            if (isName(given) ? now.name().isPresent() : index > 0 && !given.isMultiple()) {
                throw ResultReason.ILLEGAL_OPERATION.because(
                        "the object can have only one " + given.name() + ": use Modify Attribute");
            }
            all.add(given.stored());
            return new Edit(
                    isName(given)
                            ? new Details(Optional.of(given.nameValue()), now.attributes())
                            : new Details(now.name(), all),
                    new KmipAttribute(given.name(), index, given.value()));
        });
    }

    static List<Item> modify(Call call) {
        return set(call, (object, given) -> {
            existing(object, given.name(), given.index());
            return new Edit(replaced(object.details(), given, true), given);
        });
    }

    static List<Item> delete(Call call) {
        String name = call.payload().get(Tag.ATTRIBUTE_NAME).asText();
        int index =
                call.payload().find(Tag.ATTRIBUTE_INDEX).map(Item::asInteger).orElse(0);
        return edit(call, object -> {
            KmipAttribute old = changeable(existing(object, name, index));
            return new Edit(replaced(object.details(), old, false), old);
        });
    }

    private static List<Item> set(Call call, BiFunction<ManagedObject, KmipAttribute, Edit> change) {
        KmipAttribute given = KmipAttribute.read(call.payload().get(Tag.ATTRIBUTE));
        if (given.name().equals(KmipAttribute.ACTIVATION_DATE)
                && call.describe().state() == State.PRE_ACTIVE) {
            Template.requirePast(given, call.clock());
            call.daemon().changeState(call.credential(), call.id(), State.ACTIVE, "");
            return List.of(call.identifier(), given.write());
        }
        return edit(call, object -> change.apply(object, changeable(given)));
    }

    /** Begins again if another connection has changed the object meanwhile. */
    private static List<Item> edit(Call call, Function<ManagedObject, Edit> change) {
        for (int attempt = 1; ; attempt++) {
            ManagedObject object = call.describe();
            Edit edit = change.apply(object);
            try {
                call.daemon().edit(call.credential(), object.id(), object.revision(), edit.details);
                return List.of(call.identifier(), edit.echo.write());
            } catch (HsmException e) {
                if (e.reason().orElse(null) != Reason.KEY_CHANGED || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private static KmipAttribute changeable(KmipAttribute attribute) {
        if (!isName(attribute) && !attribute.isClients()) {
            throw ResultReason.PERMISSION_DENIED.because("a client cannot change the attribute " + attribute.name());
        }
        return attribute;
    }

    private static KmipAttribute existing(ManagedObject object, String name, int index) {
        return KmipAttribute.allOf(object, Batch.NEWEST_MINOR).stream()
                .filter(each -> each.name().equals(name) && each.index() == index)
                .findFirst()
                .orElseThrow(() -> ResultReason.INVALID_FIELD.because(
                        "the object has no attribute " + name + " with the index " + index));
    }

    /** Puts an instance in the place that its index names, or empties that. */
    private static Details replaced(Details now, KmipAttribute instance, boolean keeps) {
        if (isName(instance)) {
            return new Details(keeps ? Optional.of(instance.nameValue()) : Optional.empty(), now.attributes());
        }
        List<Attribute> all = new ArrayList<>(now.attributes());
        List<Integer> places = positions(all, instance.name());
        all.set(places.get(instance.index()), keeps ? instance.stored() : new Attribute(instance.name(), new byte[0]));
        for (int last = places.size() - 1;
                last >= 0 && all.get(places.get(last)).value().length == 0;
                last--) {
            all.remove(places.get(last).intValue());
        }
        return new Details(now.name(), all);
    }

    private static List<Integer> positions(List<Attribute> all, String name) {
        return IntStream.range(0, all.size())
                .filter(i -> all.get(i).name().equals(name))
                .boxed()
                .toList();
    }

    private static boolean isName(KmipAttribute attribute) {
        return attribute.name().equals(KmipAttribute.NAME);
    }
}
