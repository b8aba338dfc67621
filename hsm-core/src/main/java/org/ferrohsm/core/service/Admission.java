// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.service;

/** The ways in which {@link Gate} can admit a use. */
public enum Admission {
    USUAL,
    /** It may need more than its key's rules ask, so under a policy its lease is a {@code GovernedUse} even if they let it go. */
    GOVERNED,
    /** Like {@link #GOVERNED}, whatever the key's state, which the caller has checked: a key that is out of use can still revoke itself. */
    GOVERNED_OUT_OF_USE
}
