// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_OBJECTS_H
#define FERROHSM_OBJECTS_H

#include "requests.h"
#include "table.h"

/* An application's session objects. Some are kept, so that another node can create them again; the others exist only on their node. */

/* Initially all zeros. */
struct objects {
    struct table table;
    size_t kept_bytes;
    size_t unkept;
};

/* The objects of one session. */
struct owner {
    uint64_t session;
    struct object *first;
};

/* Those that return a bool tell whether objects_write now writes something else. */

/* Keeps an object with the template of its C_CreateObject, if there is room. */
bool objects_keep(struct objects *objects, struct owner *owner, uint64_t handle, bool is_private, struct call template);

/* Notes an object that is not kept, unless it is known. */
void objects_note(struct objects *objects, struct owner *owner, uint64_t handle);

/* A changed object is no longer what its template would create. */
bool objects_stop_keeping(struct objects *objects, uint64_t handle);

bool objects_forget(struct objects *objects, uint64_t handle);
void objects_forget_owned(struct objects *objects, struct owner *owner);
void objects_forget_private(struct objects *objects);
void objects_forget_unkept(struct objects *objects);

/* Writes the calls that create the kept ones. */
void objects_write(const struct objects *objects, struct script *script);

#endif
