// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_IDENTITY_H
#define FERROHSM_IDENTITY_H

#include "settings.h"

#define IDENTITY_SIZE ((size_t) 34)
/* The length of the prefix that identifies the store, including the hyphen. */
#define IDENTITY_OF_STORE ((size_t) 17)

/*
 * Names a private daemon: a hash of the store, a hyphen, and a hash of everything that the daemon would inherit. Programs
 * that get the same name share a daemon.
 */
void identity_of(char name[IDENTITY_SIZE], const struct settings *settings);

/* Names the daemon that a user offers to their programs of the drop-in for SoftHSM2, whatever their surroundings are. */
void identity_of_offered(char name[IDENTITY_SIZE]);

/* Picks the identity of a store without a path, such as one in memory, so that future children share its daemon. */
void identity_prepare(void);

#endif
