// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/*
 * A program's sessions and objects begin and end in any order, in a model of two tokens. A handle must name what it was given for while that
 * lasts, and nothing afterwards. The table must not grow with what has ended.
 */
#include <stdlib.h>

#include "codec.h"
#include "functions.h"
#include "fuzz.h"
#include "input.h"
#include "transport.h"

#define MOST 1024
#define SLOTS 2
#define FOUND_MAX 64
/* As a token's handles, these have 47 bits. They all end in the same 32. */
#define INNER(index) ((uint64_t) 1 << 46 | (uint64_t) (index) << 32 | 0x10000)

#define REQUIRE(condition) ((condition) ? (void) 0 : abort())

enum kind { SESSION, SESSION_OBJECT, PRIVATE_OBJECT, PUBLIC_OBJECT };

static struct thing {
    enum kind kind;
    bool lives;
    CK_SLOT_ID slot;
    size_t session;
    CK_ULONG outer;
} things[MOST];
static size_t count;
static size_t living;
static size_t most_living;
/* What the next C_CreateObject makes. */
static enum kind wanted;

static size_t index_of(uint64_t inner)
{
    size_t index = (inner >> 32) % MOST;
    return inner == INNER(index) && index < count && things[index].lives ? index : MOST;
}

static uint64_t begin(enum kind kind, CK_SLOT_ID slot, size_t session)
{
    things[count] = (struct thing){kind, true, slot, session, 0};
    most_living = ++living > most_living ? living : most_living;
    return INNER(count++);
}

static void end(size_t index)
{
    living -= things[index].lives;
    things[index].lives = false;
    for (size_t i = index + 1; things[index].kind == SESSION && i < count; i++) {
        if (things[i].kind == SESSION_OBJECT && things[i].session == index) {
            end(i);
        }
    }
}

static void end_all(enum kind kind, uint64_t slot)
{
    for (size_t i = 0; i < count; i++) {
        if (things[i].lives && things[i].kind == kind && things[i].slot == slot) {
            end(i);
        }
    }
}

static bool is_object_in(size_t index, CK_SLOT_ID slot)
{
    return index != MOST && things[index].lives && things[index].kind != SESSION && things[index].slot == slot;
}

static void put_found(struct call *out, CK_SLOT_ID slot)
{
    size_t found[FOUND_MAX] = {0};
    uint32_t number = 0;
    for (size_t i = count; i-- > 0 && number < FOUND_MAX;) {
        found[number] = i;
        number += is_object_in(i, slot);
    }
    put_byte(out, 1);
    put_u32(out, number);
    for (size_t i = 0; i < number; i++) {
        put_u64(out, INNER(found[i]));
    }
}

/* An object's size and a session's validation flags are its index. */
static CK_RV answer(struct call *out, uint64_t first, uint64_t second)
{
    size_t session = index_of(first);
    size_t object = index_of(second);
    if (out->id == CALL_C_OpenSession) {
        call_write_head(out, "u");
        put_u64(out, begin(SESSION, narrow(first), 0));
        return CKR_OK;
    }
    call_write_head(out, "");
    if (out->id == CALL_C_CloseAllSessions) {
        end_all(SESSION, first);
    }
    if (out->id == CALL_C_Initialize || out->id == CALL_C_Finalize || out->id == CALL_C_CloseAllSessions) {
        return CKR_OK;
    }
    if (session == MOST || things[session].kind != SESSION) {
        return CKR_SESSION_HANDLE_INVALID;
    }
    CK_SLOT_ID slot = things[session].slot;
    if ((out->id == CALL_C_DestroyObject || out->id == CALL_C_GetObjectSize) && !is_object_in(object, slot)) {
        return CKR_OBJECT_HANDLE_INVALID;
    }
    if (out->id == CALL_C_Logout) {
        end_all(PRIVATE_OBJECT, slot);
    } else if (out->id == CALL_C_CloseSession || out->id == CALL_C_DestroyObject) {
        end(out->id == CALL_C_CloseSession ? session : object);
    } else if (out->id == CALL_C_FindObjects) {
        out->at = 0;
        call_write_head(out, "au");
        put_found(out, slot);
    } else {
        out->at = 0;
        call_write_head(out, "u");
        put_u64(out, out->id == CALL_C_CreateObject ? begin(wanted, slot, session) : out->id == CALL_C_GetObjectSize ? object : session);
    }
    return CKR_OK;
}

CK_RV transport_call(struct message *message, size_t request, size_t *response)
{
    uint64_t first = 0, second = 0;
    struct call in = {.message = message, .end = request};
    struct call out = {.id = get_u32(&in), .message = message};
    get_length_and_bytes(&in, &(size_t){0});
    get_u64(&in, &first);
    get_u64(&in, &second);
    CK_RV rv = answer(&out, first, second);
    *response = out.at;
    return rv;
}

CK_RV transport_open(char caller_settings[SETTINGS_SIZE])
{
    (void) caller_settings;
    return CKR_OK;
}

void transport_close(void) {}

void transport_leave(void) {}

static void note_given(CK_RV rv, CK_ULONG outer)
{
    static CK_ULONG newest;
    if (rv == CKR_OK) {
        REQUIRE(outer > newest);
        things[count - 1].outer = newest = outer;
    }
}

static CK_SESSION_HANDLE open_session(CK_SLOT_ID slot)
{
    CK_SESSION_HANDLE session = 0;
    REQUIRE(C_OpenSession(slot, CKF_SERIAL_SESSION, NULL, NULL, &session) == CKR_OK);
    note_given(CKR_OK, session);
    return session;
}

static void create(CK_SESSION_HANDLE session, enum kind kind, size_t number)
{
    wanted = kind;
    for (; number > 0 && count < MOST - SLOTS - 1; number--) {
        CK_OBJECT_HANDLE object = 0;
        CK_RV rv = C_CreateObject(session, NULL, 0, &object);
        note_given(rv, object);
    }
}

static void find(CK_SESSION_HANDLE session)
{
    CK_OBJECT_HANDLE found[FOUND_MAX];
    CK_ULONG number = 0, index = 0;
    for (CK_RV rv = C_FindObjects(session, found, FOUND_MAX, &number); rv == CKR_OK && number > 0;) {
        REQUIRE(C_GetObjectSize(session, found[--number], &index) == CKR_OK && things[index].outer == found[number]);
    }
}

/* Any handle that was ever given, of any kind, but mostly a recent one. */
static CK_ULONG pick(struct input *in)
{
    return things[count - 1 - input_ulong(in) % count].outer;
}

static void step(struct input *in)
{
    CK_BYTE what = input_byte(in);
    CK_SLOT_ID slot = what / 8 % SLOTS;
    enum kind kind = (enum kind) (SESSION_OBJECT + what / 16 % 3);
    CK_ULONG handle = pick(in);
    switch (what % 8) {
    case 0:
        open_session(slot);
        break;
    case 1:
        C_CloseSession(handle);
        break;
    case 2:
        C_CloseAllSessions(slot);
        break;
    case 3:
        C_Logout(handle);
        break;
    case 4:
        create(handle, kind, input_byte(in));
        break;
    case 5:
        C_DestroyObject(handle, pick(in));
        break;
    case 6:
        find(handle);
        break;
    default:
        /* Visits that leave their objects behind. */
        for (size_t left = input_byte(in), each = input_byte(in); left > 0 && count < MOST - SLOTS - 1; left--) {
            handle = open_session(slot);
            create(handle, kind, each);
            C_Logout(handle);
            C_CloseSession(handle);
        }
    }
}

static void check_every_handle(void)
{
    CK_SESSION_HANDLE sessions[SLOTS] = {open_session(0), open_session(1)};
    REQUIRE(handles_in_use() <= SLOTS * (3 * most_living + 128));
    for (size_t i = 0; i < count; i++) {
        CK_ULONG index = MOST;
        C_GetSessionValidationFlags(things[i].outer, 0, &index);
        REQUIRE(index == (things[i].lives && things[i].kind == SESSION ? i : MOST));
        index = MOST;
        C_GetObjectSize(sessions[things[i].slot], things[i].outer, &index);
        REQUIRE(index == (is_object_in(i, things[i].slot) ? i : MOST));
    }
}

int LLVMFuzzerInitialize(int *argument_count, char ***arguments)
{
    (void) argument_count;
    (void) arguments;
    return 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct input in = {data, size};
    count = living = most_living = 0;
    REQUIRE(C_Initialize(NULL) == CKR_OK && handles_in_use() == 0);
    open_session(0);
    while (in.left > 0 && count < MOST - SLOTS - 1) {
        step(&in);
    }
    check_every_handle();
    REQUIRE(C_Finalize(NULL) == CKR_OK);
    return 0;
}
