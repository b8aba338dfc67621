// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_SOFTHSM2_CONFIG_H
#define FERROHSM_SOFTHSM2_CONFIG_H

#include <stdbool.h>
#include <stddef.h>

#include "ck.h"
#include "os.h"

#define MOST_MECHANISMS 1024

/* What softhsm2.conf says. */
struct softhsm2_config {
    /* directories.tokendir. Only softhsm2_config_read makes it absolute. */
    char token_folder[PATH_MAX];
    /* slots.removable */
    bool removable;
    /* slots.mechanisms: the only ones that are allowed, or the only ones that are not. */
    CK_MECHANISM_TYPE mechanisms[MOST_MECHANISMS];
    size_t mechanism_count;
    bool lists_allowed;
};

/* Parses the text in place. Like SoftHSM2, it skips what it does not understand. */
void softhsm2_config_parse(struct softhsm2_config *config, char *text);

/* Reads the file that SoftHSM2 would read. Logs and returns false if that, or its token folder, cannot be read. */
bool softhsm2_config_read(struct softhsm2_config *config);

bool softhsm2_config_allows(const struct softhsm2_config *config, CK_MECHANISM_TYPE mechanism);

/* Moves those to the front that programs are shown: the file's, in its order, or else SoftHSM2's that are allowed. Returns their number. */
size_t softhsm2_config_select(const struct softhsm2_config *config, CK_MECHANISM_TYPE *mechanisms, size_t count);

#endif
