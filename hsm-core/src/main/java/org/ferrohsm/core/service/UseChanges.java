// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.CkDate;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.governance.KeyWording;
import org.ferrohsm.crypto.object.HsmObject;

/** Changes of the attributes that switch a key's uses off and on. */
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

    private UseChanges() {}

    /** The change in words for approvers; empty if the uses and dates stay. */
    static Optional<String> describe(HsmObject before, HsmObject after) {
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
        return changes.isEmpty()
                ? Optional.empty()
                : Optional.of("set " + String.join(", ", changes) + " for " + KeyWording.version(before));
    }
}
