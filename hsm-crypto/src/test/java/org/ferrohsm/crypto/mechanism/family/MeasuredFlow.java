// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.parameter.KeyedParameters;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.crypto.mechanism.Flow;
import org.ferrohsm.crypto.mechanism.KeySetDeriver;
import org.ferrohsm.crypto.mechanism.KeySetDeriver.Wish;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.object.HsmObject;

/** How the output of a row depends on its keys, seen by the vectors that the row has. */
final class MeasuredFlow {
    /**
     * What the outputs of one vector show.
     *
     * @param declared the row's flow for it
     * @param local whether a changed byte of a key left most of some output as it was
     * @param whole whether the values of all keys stand in the output
     */
    record Measurement(int line, Flow declared, boolean local, boolean whole) {}

    private final VectorFile file;
    private final Mechanism mechanism;

    MeasuredFlow(VectorFile file) {
        this.file = file;
        this.mechanism = Rows.TABLE.require(VectorNumbers.of(file.mechanism()));
    }

    String name() {
        return file.mechanism();
    }

    boolean makesKeysOfOthers() {
        return mechanism.deriver() != null || mechanism.setDeriver() != null || mechanism.encapsulator() != null;
    }

    /** One measurement for each vector that ends well and whose keys have other keys beside them. */
    List<Measurement> measure() {
        return file.cases().stream()
                .filter(one ->
                        !one.isNegative() && List.of("derive", "decapsulate").contains(one.operation()))
                .flatMap(this::measure)
                .toList();
    }

    private Stream<Measurement> measure(VectorFile.Case vector) {
        VectorFields fields = new VectorFields(vector.fields());
        List<String> names = new ArrayList<>(List.of(fields.text("key")));
        if (fields.has("other-key")) {
            names.addAll(List.of(fields.text("other-key").split(" ")));
        }
        List<HsmObject> keys = names.stream().map(name -> key(name, -1, 0)).toList();
        Wish wish = new Wish(fields.template(), fields.number("type"));
        Flow declared = mechanism.flow(wish, parameters(fields, keys));
        if (declared == Flow.CUTS && vector.fields().getOrDefault("prf", "").startsWith("CKM_AES_")) {
            // A block cipher hides its input from who lacks its key alone, which no changed byte shows.
            return Stream.empty();
        }
        List<byte[]> before = run(fields, keys);
        try {
            boolean local = isLocal(fields, names, keys, before);
            return Stream.of(new Measurement(vector.line(), declared, local, holdsAll(before.get(0), keys)));
        } catch (HsmException noKey) {
            return Stream.empty();
        }
    }

    /**
     * Whether there is a byte that most of the output does not depend on. Of an ML-KEM seed one half makes the keys of good
     * ciphertexts and the other those of wrong ones, so that one of its bytes has to show.
     */
    private boolean isLocal(VectorFields fields, List<String> names, List<HsmObject> keys, List<byte[]> before) {
        List<Boolean> local = new ArrayList<>();
        for (int which = 0; which < keys.size(); which++) {
            int length = attributes(names.get(which)).bytes(changed(names.get(which))).length;
            for (int at : new int[] {0, length / 2, length - 1}) {
                List<HsmObject> others = new ArrayList<>(keys);
                others.set(which, changed(names.get(which), at));
                local.add(isLocal(before, run(fields, others)));
            }
        }
        return mechanism.encapsulator() == null ? local.contains(true) : !local.contains(false);
    }

    /** Whether a part of the output stayed, but for half of its bytes at most. */
    private static boolean isLocal(List<byte[]> before, List<byte[]> after) {
        for (int i = 0; i < before.size(); i++) {
            int same = 0;
            for (int at = 0; at < before.get(i).length; at++) {
                same += before.get(i)[at] == after.get(i)[at] ? 1 : 0;
            }
            if (2 * same > before.get(i).length) {
                return true;
            }
        }
        return false;
    }

    private static boolean holdsAll(byte[] output, List<HsmObject> keys) {
        return keys.stream()
                .map(key -> key.secret(Cka.CKA_VALUE).use(byte[]::clone))
                .allMatch(value -> Stream.iterate(0, at -> at + value.length <= output.length, at -> at + 1)
                        .anyMatch(at -> Arrays.equals(value, Arrays.copyOfRange(output, at, at + value.length))));
    }

    private List<byte[]> run(VectorFields fields, List<HsmObject> keys) {
        MechanismParameters parameters = parameters(fields, keys);
        HsmObject base = keys.get(0);
        if (mechanism.encapsulator() != null) {
            return List.of(Rows.value(mechanism
                    .encapsulator()
                    .decapsulate(base, fields.bytes("data"), fields.template(), fields.number("type"), parameters)));
        }
        KeySetDeriver deriver = mechanism.setDeriver();
        if (deriver == null) {
            return List.of(Rows.value(Objects.requireNonNull(mechanism.deriver())
                    .derive(base, fields.template(), fields.number("type"), parameters)));
        }
        KeySetDeriver.DerivedKeys derived = deriver.derive(
                base, deriver.wishes(base, fields.template(), fields.number("type"), parameters), parameters);
        return Stream.concat(derived.keys().stream().map(Rows::value), derived.outputs().stream())
                .toList();
    }

    private static MechanismParameters parameters(VectorFields fields, List<HsmObject> keys) {
        MechanismParameters given = fields.parameters();
        return given instanceof KeyedParameters keyed && keys.size() > 1
                ? keyed.withKeys(keys.subList(1, keys.size()))
                : given;
    }

    private AttributeSet attributes(String name) {
        return new VectorFields(Objects.requireNonNull(file.keys().get(name), name)).attributes();
    }

    /** The secret attribute that a vector's key is given by. */
    private long changed(String name) {
        return attributes(name).contains(Cka.CKA_VALUE) ? Cka.CKA_VALUE : Cka.CKA_SEED;
    }

    /** The key with another byte at {@code at}; a value that is no key any more is changed in another bit. */
    private HsmObject changed(String name, int at) {
        try {
            return key(name, at, 0x10);
        } catch (HsmException tooLarge) {
            return key(name, at, 1);
        }
    }

    private HsmObject key(String name, int at, int mask) {
        VectorFields fields =
                new VectorFields(Objects.requireNonNull(file.keys().get(name), name));
        AttributeSet given = attributes(name);
        if (at >= 0) {
            byte[] value = given.bytes(changed(name)).clone();
            value[at] ^= (byte) mask;
            given = given.toBuilder().put(changed(name), value).build();
        }
        return VectorRunner.bringIn(Rows.TABLE, fields.number("class"), fields.number("type"), given);
    }
}
