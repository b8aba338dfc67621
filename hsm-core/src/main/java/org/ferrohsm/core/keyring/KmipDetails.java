// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.ferrohsm.audit.cbor.CborWriter;
import org.ferrohsm.audit.cbor.RecordFields;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.admin.KmipOperations;
import org.ferrohsm.core.admin.KmipOperations.Attribute;
import org.ferrohsm.core.admin.KmipOperations.Details;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.object.KmipKey;

/** The stored form of what a KMIP client says about a key (docs/spec/held-keys.md), and its limits. */
final class KmipDetails {
    private static final int LONGEST_NAME = 256;
    private static final int MAX_BYTES = 64 * 1024;

    private KmipDetails() {}

    static Details of(AttributeSet key) {
        return key.contains(KmipKey.DETAILS)
                ? RowFields.decode(
                        key.bytes(KmipKey.DETAILS),
                        fields -> new Details(
                                Optional.ofNullable(fields.optionalText(2)),
                                RowFields.list(fields, 3, each -> new Attribute(each.text(1), each.anyBytes(2)))))
                : new Details(Optional.empty(), List.of());
    }

    static byte[] encode(Details details) {
        RecordFields fields = RowFields.begin();
        fields.put(2, details.name().orElse(null));
        RowFields.putList(fields, 3, details.attributes(), attribute -> {
            RecordFields each = new RecordFields();
            each.put(1, attribute.name());
            each.put(2, attribute.value());
            return each;
        });
        return CborWriter.encode(fields.dictionary());
    }

    /** The same for details that are to be stored. */
    static byte[] checked(Details details) {
        if (details.name()
                .filter(name -> name.isEmpty()
                        || name.length() > LONGEST_NAME
                        || name.chars().anyMatch(Character::isISOControl))
                .isPresent()) {
            throw Fault.ARGUMENTS_BAD.because(
                    "a name can have 1 to " + LONGEST_NAME + " characters, none of them a control character");
        }
        byte[] encoded = encode(details);
        if (details.attributes().size() > KmipOperations.MAX_ATTRIBUTES || encoded.length > MAX_BYTES) {
            throw Fault.DATA_LEN_RANGE.because(
                    "a key can have at most " + KmipOperations.MAX_ATTRIBUTES + " attributes, with 64 KiB in all");
        }
        return encoded;
    }

    /** Whether these are the details of a symmetric key that the token only keeps as bytes. */
    static boolean statesAlgorithm(Details details) {
        return details.attributes().stream().anyMatch(each -> each.name().equals(KmipOperations.STATED_ALGORITHM));
    }

    /** Whether {@code all} has everything that is in {@code some}. */
    static boolean includes(Details all, Details some) {
        return (some.name().isEmpty() || some.name().equals(all.name()))
                && some.attributes().stream()
                        .allMatch(wanted -> all.attributes().stream()
                                .anyMatch(each -> each.name().equals(wanted.name())
                                        && Arrays.equals(each.value(), wanted.value())));
    }
}
