// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.VersionId;

/** One version of a named key: a stored private or secret key. */
public record Version(HsmObject key, long number) {

    static Version of(HsmObject key) {
        return new Version(key, VersionId.of(key.attributes()).number());
    }

    public UUID id() {
        return key.id();
    }

    public String label() {
        return labelOf(key);
    }

    public boolean isHidden() {
        return isHidden(key);
    }

    /** Returns whether the key has had a newer version, so that this one can never be current again. */
    public boolean isReplaced() {
        return isReplaced(key.attributes());
    }

    /** Returns whether this version is neither hidden nor replaced, so that programs find it under the key's name. */
    boolean claimsName() {
        return !isHidden() && !isReplaced();
    }

    /**
     * Returns the highest version number that this version knows of: its own, or the one recorded in its
     * CKA_FERROHSM_HIGHEST.
     */
    long highestKnown() {
        return Math.max(number, key.attributes().number(VersionId.HIGHEST, 0));
    }

    boolean isModifiable() {
        return key.attributes().flag(Cka.CKA_MODIFIABLE);
    }

    static boolean isReplaced(AttributeSet key) {
        return key.contains(VersionId.FAMILY) || key.contains(VersionId.HIGHEST);
    }

    public static String labelOf(HsmObject object) {
        return labelOf(object.attributes());
    }

    static String labelOf(AttributeSet object) {
        return new String(object.bytes(Cka.CKA_LABEL), StandardCharsets.UTF_8);
    }

    public static boolean isHidden(HsmObject object) {
        return object.attributes().contains(KeyStatus.HIDDEN);
    }
}
