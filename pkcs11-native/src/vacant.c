// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "vacant.h"

#include <string.h>
#include <time.h>

#include "codec.h"
#include "functions.h"
#include "protocol.h"

#define MAKER "FerroHSM"
#define SLOT 0
#define PIN_MIN 4
#define PIN_MAX 255

static const unsigned char hardware[] = {1, 0};
/* The product's version, which the build reads from pom.xml. */
static const unsigned char firmware[2] = {PRODUCT_VERSION};

/* The mechanisms that a new token will have. */
static const struct {
    CK_ULONG type;
    CK_ULONG smallest;
    CK_ULONG largest;
    CK_ULONG flags;
} mechanisms[] = {
#include "mechanisms.inc"
};
#define MECHANISMS (sizeof mechanisms / sizeof mechanisms[0])

/* Reads a number from the request, after its id and signature. */
static uint64_t number_at(const struct message *message, size_t signature, size_t place)
{
    uint64_t wide;
    memcpy(&wide, message->data + 8 + signature + place, sizeof wide);
    return __builtin_bswap64(wide);
}

static void put_padded(struct call *answer, const char *text, size_t width)
{
    char field[64];
    memset(field, ' ', sizeof field);
    memcpy(field, text, strlen(text));
    put_length_and_bytes(answer, field, width, CKR_GENERAL_ERROR);
}

static void put_error(struct call *answer, CK_RV rv)
{
    answer->at = 0;
    put_u32(answer, CALL_ERROR);
    put_length_and_bytes(answer, RESPONSE_ERROR, strlen(RESPONSE_ERROR), CKR_GENERAL_ERROR);
    put_ulong(answer, rv);
}

static void put_info(struct call *answer)
{
    static const unsigned char cryptoki[] = {3, 2};
    put_bytes(answer, cryptoki, sizeof cryptoki);
    put_padded(answer, MAKER, 32);
    put_ulong(answer, 0);
    put_padded(answer, MAKER, 32);
    put_bytes(answer, firmware, sizeof firmware);
}

/* `room` is the size of the caller's list; 0 asks only for the count. */
static void put_slots(struct call *answer, uint32_t room)
{
    put_byte(answer, room > 0);
    put_u32(answer, 1);
    if (room > 0) {
        put_ulong(answer, SLOT);
    }
}

static void put_slot(struct call *answer)
{
    put_padded(answer, MAKER " free slot 0", 64);
    put_padded(answer, MAKER, 32);
    put_ulong(answer, CKF_TOKEN_PRESENT);
    put_bytes(answer, hardware, sizeof hardware);
    put_bytes(answer, firmware, sizeof firmware);
}

static void put_token(struct call *answer)
{
    const CK_ULONG numbers[] = {
        CKF_RNG | CKF_LOGIN_REQUIRED | CKF_RESTORE_KEY_NOT_NEEDED | CKF_DUAL_CRYPTO_OPERATIONS | CKF_ASYNC_SESSION_SUPPORTED,
        CK_EFFECTIVELY_INFINITE, 0, CK_EFFECTIVELY_INFINITE, 0, PIN_MAX, PIN_MIN,
        CK_UNAVAILABLE_INFORMATION, CK_UNAVAILABLE_INFORMATION, CK_UNAVAILABLE_INFORMATION, CK_UNAVAILABLE_INFORMATION};
    char now[32];
    struct tm utc;
    time_t seconds = time(NULL);
    put_padded(answer, "", 32);
    put_padded(answer, MAKER, 32);
    put_padded(answer, MAKER, 16);
    put_padded(answer, "", 16);
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        put_ulong(answer, numbers[i]);
    }
    put_bytes(answer, hardware, sizeof hardware);
    put_bytes(answer, firmware, sizeof firmware);
    strftime(now, sizeof now, "%Y%m%d%H%M%S00", gmtime_r(&seconds, &utc));
    put_padded(answer, now, 16);
}

static void begin(struct call *answer, uint32_t id, const char *signature)
{
    answer->at = 0;
    put_u32(answer, id);
    put_length_and_bytes(answer, signature, strlen(signature), CKR_GENERAL_ERROR);
}

static void put_mechanisms(struct call *answer, uint32_t room)
{
    put_byte(answer, room >= MECHANISMS);
    put_u32(answer, (uint32_t) MECHANISMS);
    for (size_t i = 0; i < MECHANISMS && room >= MECHANISMS; i++) {
        put_ulong(answer, mechanisms[i].type);
    }
}

static void answer_mechanism(struct call *answer, uint64_t type)
{
    size_t i = 0;
    while (i < MECHANISMS && mechanisms[i].type != type) {
        i++;
    }
    if (i == MECHANISMS) {
        put_error(answer, CKR_MECHANISM_INVALID);
        return;
    }
    begin(answer, CALL_C_GetMechanismInfo, RESPONSE_C_GetMechanismInfo);
    put_ulong(answer, mechanisms[i].smallest);
    put_ulong(answer, mechanisms[i].largest);
    put_ulong(answer, mechanisms[i].flags);
}

/* Answers a query about a slot, or reports that the slot is invalid. */
static void answer_for(struct call *answer, uint32_t id, uint64_t slot, uint64_t more)
{
    if (slot != SLOT) {
        put_error(answer, CKR_SLOT_ID_INVALID);
    } else if (id == CALL_C_OpenSession) {
        put_error(answer, (more & CKF_SERIAL_SESSION) == 0 ? CKR_SESSION_PARALLEL_NOT_SUPPORTED : CKR_TOKEN_NOT_RECOGNIZED);
    } else if (id == CALL_C_GetSlotInfo) {
        begin(answer, id, RESPONSE_C_GetSlotInfo);
        put_slot(answer);
    } else if (id == CALL_C_GetMechanismList) {
        begin(answer, id, RESPONSE_C_GetMechanismList);
        put_mechanisms(answer, (uint32_t) (more >> 32));
    } else if (id == CALL_C_GetMechanismInfo) {
        answer_mechanism(answer, more);
    } else if (id == CALL_C_CloseAllSessions) {
        begin(answer, id, "");
    } else {
        begin(answer, id, RESPONSE_C_GetTokenInfo);
        put_token(answer);
    }
}

bool vacant_call(struct message *message, size_t request, size_t *response)
{
    struct call answer = {.message = message};
    uint32_t id = (uint32_t) protocol_call(message->data);
    (void) request;
    if (id == CALL_C_Initialize || id == CALL_C_Finalize) {
        begin(&answer, id, "");
    } else if (id == CALL_C_GetInfo) {
        begin(&answer, id, RESPONSE_C_GetInfo);
        put_info(&answer);
    } else if (id == CALL_C_GetSlotList) {
        /* The 32-bit capacity follows a one-byte flag. */
        uint32_t room = (uint32_t) (number_at(message, strlen(REQUEST_C_GetSlotList), 1) >> 32);
        begin(&answer, id, RESPONSE_C_GetSlotList);
        put_slots(&answer, room);
    } else if (id == CALL_C_GetSlotInfo || id == CALL_C_GetTokenInfo || id == CALL_C_CloseAllSessions) {
        answer_for(&answer, id, number_at(message, 1, 0), 0);
    } else if (id == CALL_C_OpenSession || id == CALL_C_GetMechanismInfo) {
        answer_for(&answer, id, number_at(message, 2, 0), number_at(message, 2, 8));
    } else if (id == CALL_C_GetMechanismList) {
        /* The capacity has 32 bits. */
        answer_for(&answer, id, number_at(message, strlen(REQUEST_C_GetMechanismList), 0),
            number_at(message, strlen(REQUEST_C_GetMechanismList), 8));
    } else {
        return false;
    }
    *response = answer.at;
    return answer.rv == CKR_OK;
}
