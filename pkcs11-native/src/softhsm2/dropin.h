// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_SOFTHSM2_DROPIN_H
#define FERROHSM_SOFTHSM2_DROPIN_H

#include "config.h"

/*
 * Where the drop-in for SoftHSM2 finds its tokens (docs/adr/0086-a-drop-in-for-softhsm2.md). It takes the place of settings.c and
 * local.c, so no FerroHSM configuration, store or daemon can be reached.
 */

/* What the last C_Initialize has read. */
const struct softhsm2_config *dropin_config(void);

/* Before C_Initialize: it then starts a daemon that also serves this user's programs which cannot start one, and stays connected to it. */
void dropin_offer_daemon(void);

/* For softhsm2-util, which has the library in itself: its own path. */
void dropin_set_program(const char *path);

#endif
