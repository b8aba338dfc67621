// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.List;
import java.util.Optional;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * Reads and removes the Name attributes that KMIP clients give their keys. A client finds a key by its Name, so a key
 * that is restored or recovered must not bring back a Name that is in use.
 */
public interface KmipNames {
    /** Returns the key's KMIP Name, or empty if no KMIP client has named it. */
    Optional<String> of(AttributeSet key);

    AttributeSet withoutName(AttributeSet key);

    /** Returns the client's keys that have this Name, except those in the trash. */
    List<HsmObject> holders(TokenAccess access, String client, String name);
}
