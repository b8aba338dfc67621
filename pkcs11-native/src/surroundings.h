// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_SURROUNDINGS_H
#define FERROHSM_SURROUNDINGS_H

#include "fingerprint.h"

/* Adds what the system hands down from this process to a daemon that it starts, such as its sandbox and its limits. */
void surroundings_add(struct fingerprint *identity);

/* Adds what else decides which files a process can reach: its capabilities and its root folder. Only Linux has this. */
void surroundings_add_privileges(struct fingerprint *identity);

#endif
