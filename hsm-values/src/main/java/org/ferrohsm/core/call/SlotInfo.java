// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.call;

/** CK_SLOT_INFO; texts without padding. */
public record SlotInfo(String description, String manufacturer, long flags, Version hardware, Version firmware) {}
