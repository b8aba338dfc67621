// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.object;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;

/**
 * The policy tags of a key: the vendor attribute CKA_FERROHSM_POLICY_TAGS, names separated by commas (docs/spec/policy.md).
 * A key has them from its making on; C_SetAttributeValue does not change them.
 */
public final class PolicyTags {
    /** CKA_FERROHSM_POLICY_TAGS: CKA_VENDOR_DEFINED | 0x46484d01. */
    public static final long ATTRIBUTE = Cka.CKA_VENDOR_DEFINED | 0x46484d01L;

    /** The form of all names in a policy: of tags, rules, groups, approvers and users. */
    public static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");

    private PolicyTags() {}

    /** Whether there is a tag; asked for at each use of a key. */
    public static boolean has(AttributeSet key) {
        return key.contains(ATTRIBUTE);
    }

    /** The tags, sorted; none for an object without the attribute. */
    public static Set<String> of(AttributeSet key) {
        Set<String> tags = new TreeSet<>();
        if (has(key)) {
            String text = new String(key.bytes(ATTRIBUTE), StandardCharsets.UTF_8);
            tags.addAll(Set.of(text.split(",", -1)));
        }
        return tags;
    }

    /**
     * The draft of a key that is made by means of others: it has their tags too, so that no rule is left behind by making
     * a key of a key.
     *
     * @throws org.ferrohsm.core.fault.HsmException TEMPLATE_INCONSISTENT if it could then be read out
     */
    public static ObjectDraft inherited(ObjectDraft draft, Collection<HsmObject> sources) {
        Set<String> tags = of(draft.attributes());
        boolean more = false;
        for (HsmObject source : sources) {
            more |= tags.addAll(of(source.attributes()));
        }
        if (!more) {
            return draft;
        }
        AttributeSet attributes = draft.attributes().toBuilder()
                .put(ATTRIBUTE, String.join(",", tags).getBytes(StandardCharsets.UTF_8))
                .build();
        check(attributes);
        return new ObjectDraft(attributes, draft.secrets());
    }

    /**
     * Checks the tags of a new object.
     *
     * @throws org.ferrohsm.core.fault.HsmException ATTRIBUTE_VALUE_INVALID if they are none; TEMPLATE_INCONSISTENT if what
     *     has them could be read out
     */
    static void check(AttributeSet made) {
        if (!has(made)) {
            return;
        }
        String text = new String(made.bytes(ATTRIBUTE), java.nio.charset.StandardCharsets.UTF_8);
        Set<String> seen = new TreeSet<>();
        for (String tag : text.split(",", -1)) {
            if (!NAME.matcher(tag).matches() || !seen.add(tag)) {
                throw Fault.ATTRIBUTE_VALUE_INVALID.because(
                        "policy tags must be distinct names separated by commas: lower-case letters, digits,"
                                + " dot, dash and underscore");
            }
        }
        boolean readable = made.contains(Cka.CKA_SENSITIVE) || made.number(Cka.CKA_CLASS, -1) == Cko.CKO_DATA;
        if (readable && !made.flag(Cka.CKA_SENSITIVE)) {
            throw Fault.TEMPLATE_INCONSISTENT.because("a key with policy tags must be sensitive");
        }
    }
}
