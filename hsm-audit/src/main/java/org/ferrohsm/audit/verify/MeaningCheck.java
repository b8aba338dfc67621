// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.audit.verify;

import org.ferrohsm.audit.record.AuditRecord;
import org.ferrohsm.audit.verify.VerifyReport.Defect;
import org.jspecify.annotations.Nullable;

/** Looks at what genuine records say: something may be wrong with it although the chain is whole. */
interface MeaningCheck {
    /** What is wrong with this record after those before it, null if nothing is. */
    @Nullable
    Defect check(AuditRecord record);

    /** Says that the records before {@code first} will not be shown, although later ones may refer to them. */
    default void startAt(long first) {}
}
