// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;

/** The Names that KMIP clients give their keys. A client finds a key by its Name, so a key that comes back must not get one that is in use. */
public interface KmipNames {
    /** Empty unless a KMIP client has named the key. */
    Optional<String> of(AttributeSet key);

    AttributeSet withoutName(AttributeSet key);

    /** The client's keys with this Name, except those in the trash. */
    List<HsmObject> holders(TokenAccess access, String client, String name);
}
