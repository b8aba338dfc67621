// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.CkDate;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyPurpose;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.crypto.object.VersionSettings;

/** Changes of a protected key's attributes, in words for approvers. */
final class UseChanges {
    private static final List<Long> USES = List.of(
            Cka.CKA_SIGN,
            Cka.CKA_SIGN_RECOVER,
            Cka.CKA_VERIFY,
            Cka.CKA_VERIFY_RECOVER,
            Cka.CKA_ENCRYPT,
            Cka.CKA_DECRYPT,
            Cka.CKA_WRAP,
            Cka.CKA_UNWRAP,
            Cka.CKA_DERIVE,
            Cka.CKA_ENCAPSULATE,
            Cka.CKA_DECAPSULATE,
            Cka.CKA_EXTRACTABLE,
            Cka.CKA_WRAP_WITH_TRUSTED);
    private static final List<Long> DATES = List.of(Cka.CKA_START_DATE, Cka.CKA_END_DATE);

    /**
     * All that can change without the approval of {@code attributes}. Trust is an act of its own. The others are the token's: it writes down
     * a key's purpose, and removes a version's place in its family together with its label.
     */
    private static final Set<Long> FREE = Set.of(
            Cka.CKA_TRUSTED,
            KeyPurpose.ATTRIBUTE,
            VersionId.FAMILY,
            VersionId.HIGHEST,
            VersionId.RELABELS,
            VersionSettings.DISABLED);

    private UseChanges() {}

    /** Empty if the uses, the dates and the CKA_ID stay. */
    static Optional<String> ofUses(HsmObject before, HsmObject after) {
        return inWords(uses(before, after), before);
    }

    /** Empty if nothing changes that needs approval. A key without a label has no name yet that approvers know it by. */
    static Optional<String> ofAll(HsmObject before, HsmObject after) {
        AttributeSet from = before.attributes();
        AttributeSet to = after.attributes();
        List<String> changes = uses(before, after);
        Stream.concat(from.asMap().keySet().stream(), to.asMap().keySet().stream())
                .distinct()
                .filter(type ->
                        !FREE.contains(type) && !USES.contains(type) && !DATES.contains(type) && type != Cka.CKA_ID)
                .filter(type -> !Objects.equals(from.get(type), to.get(type))
                        && !(type == Cka.CKA_LABEL && from.bytes(type).length == 0))
                .forEach(type -> changes.add(inWords(type, after)));
        return inWords(changes, before);
    }

    private static String inWords(long type, HsmObject after) {
        if (type == Cka.CKA_LABEL) {
            return "the label " + KeyWording.quoted(after);
        }
        AttributeValue value = after.attributes().get(type);
        boolean isFlag = AttributeValue.of(true).equals(value)
                || AttributeValue.of(false).equals(value);
        return isFlag ? Cka.name(type) + " to " + after.attributes().flag(type) : "another " + Cka.name(type);
    }

    private static List<String> uses(HsmObject before, HsmObject after) {
        AttributeSet from = before.attributes();
        AttributeSet to = after.attributes();
        List<String> changes = Stream.concat(
                        USES.stream()
                                .filter(use -> from.flag(use) != to.flag(use))
                                .map(use -> Cka.name(use) + " to " + to.flag(use)),
                        DATES.stream()
                                .filter(date -> !Arrays.equals(from.bytes(date), to.bytes(date)))
                                .map(date -> Cka.name(date) + " to "
                                        + CkDate.of(to.bytes(date))
                                                .map(Object::toString)
                                                .orElse("none")))
                .collect(Collectors.toCollection(ArrayList::new));
        // The id holds the version's number, and ties the key to its public key and certificate.
        if (!Arrays.equals(from.bytes(Cka.CKA_ID), to.bytes(Cka.CKA_ID))) {
            changes.add("another CKA_ID");
        }
        return changes;
    }

    private static Optional<String> inWords(List<String> changes, HsmObject before) {
        return changes.isEmpty()
                ? Optional.empty()
                : Optional.of("set " + String.join(", ", changes) + " for " + KeyWording.version(before));
    }
}
