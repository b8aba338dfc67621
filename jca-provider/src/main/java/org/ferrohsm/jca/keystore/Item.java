// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.keystore;

import java.util.HexFormat;
import java.util.UUID;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.admin.NamedKeyOperations.Part;
import org.ferrohsm.core.admin.NamedKeyOperations.Version;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.jca.key.ObjectAttributes;

/**
 * One key or certificate of the token.
 *
 * @param id CKA_UNIQUE_ID
 * @param label CKA_LABEL, empty if there is none
 */
record Item(UUID id, long handle, String label) {

    /** CKA_FERROHSM_HIDDEN, which archived and trashed keys have. */
    private static final long HIDDEN = Cka.CKA_VENDOR_DEFINED | 0x46484d04L;

    /** CKA_FERROHSM_STATE. */
    private static final long STATE = Cka.CKA_VENDOR_DEFINED | 0x46484d03L;

    static Item of(Version version) {
        return new Item(version.id(), version.handle(), version.label());
    }

    static Item of(Part part) {
        return new Item(part.id(), part.handle(), part.label());
    }

    /** Whether the token has any certificate with this label. */
    static boolean hasCertificate(Session session, String label) {
        Template wanted = Template.builder()
                .put(Cka.CKA_CLASS, Cko.CKO_CERTIFICATE)
                .put(Cka.CKA_LABEL, label)
                .build();
        return session.search(wanted).length > 0;
    }

    /** CKA_ID in lower-case hexadecimal, empty if there is none. */
    String hexId(Session session) {
        return HexFormat.of()
                .formatHex(ObjectAttributes.read(session, handle, Cka.CKA_ID).bytes(Cka.CKA_ID));
    }

    boolean isActive(Session session) {
        return ObjectAttributes.read(session, handle, STATE).text(STATE).equals("active");
    }

    /** False once the object has been destroyed, hidden or renamed, as a rotation does. */
    boolean isCurrent(Session session) {
        try {
            ObjectAttributes now = ObjectAttributes.read(session, handle, Cka.CKA_LABEL, Cka.CKA_UNIQUE_ID, HIDDEN);
            return now.text(Cka.CKA_LABEL).equals(label)
                    && now.text(Cka.CKA_UNIQUE_ID).equals(id.toString())
                    && now.text(HIDDEN).isEmpty();
        } catch (HsmException e) {
            if (e.fault() != Fault.OBJECT_HANDLE_INVALID) {
                throw e;
            }
            return false;
        }
    }
}
