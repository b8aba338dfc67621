// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.mechanism.parameter;

import java.util.List;

/** Parameters that refer to other keys by handle. The service resolves the handles before a mechanism sees them. */
public interface KeyedParameters extends MechanismParameters {
    /** The handles, in the order of the fields. */
    List<Long> keyHandles();

    /** The same with these keys, one for each handle. */
    MechanismParameters withKeys(List<? extends OpenedKey> keys);
}
