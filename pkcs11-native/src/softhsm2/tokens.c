// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "tokens.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "call.h"
#include "dropin.h"
#include "functions.h"
#include "slotids.h"

#define DISCARD "tokens.discard"

/* The caller frees the list. NULL after an error. */
static CK_SLOT_ID *list_slots(CK_FUNCTION_LIST_PTR p11, CK_BBOOL with_token, CK_ULONG *count)
{
    if (!succeeded(p11->C_GetSlotList(with_token, NULL, count), "list the slots")) {
        return NULL;
    }
    CK_SLOT_ID *slots = calloc(*count + 1, sizeof *slots);
    if (!succeeded(slots == NULL ? CKR_HOST_MEMORY : p11->C_GetSlotList(with_token, slots, count), "list the slots")) {
        free(slots);
        return NULL;
    }
    return slots;
}

/* NULL matches every field. */
static bool matches(const CK_UTF8CHAR *field, size_t size, const char *text)
{
    size_t length = text == NULL ? size : strlen(text);
    bool same = text == NULL || (length <= size && memcmp(field, text, length) == 0);
    while (same && length < size) {
        same = field[length++] == ' ';
    }
    return same;
}

/* Finds the only token with this serial number and label, or with neither the first that is not initialised. */
static bool find(CK_FUNCTION_LIST_PTR p11, const char *serial, const char *label, CK_SLOT_ID *slot)
{
    bool wants_free = serial == NULL && label == NULL;
    CK_ULONG count;
    CK_ULONG found = 0;
    CK_SLOT_ID *slots = list_slots(p11, CK_TRUE, &count);
    if (slots == NULL) {
        return false;
    }
    for (CK_ULONG i = 0; i < count && !(wants_free && found > 0); i++) {
        CK_TOKEN_INFO token;
        if (p11->C_GetTokenInfo(slots[i], &token) == CKR_OK && wants_free == !(token.flags & CKF_TOKEN_INITIALIZED)
            && matches(token.serialNumber, sizeof token.serialNumber, serial) && matches(token.label, sizeof token.label, label)) {
            *slot = slots[i];
            found++;
        }
    }
    free(slots);
    if (found > 1) {
        return fail("Found multiple tokens with this label: choose one with --serial.");
    }
    return found == 1 || fail(wants_free ? "Could not find a free slot." : "Could not find a token with this label or serial number.");
}

static const char *criterion(const struct options *options)
{
    return options->serial == NULL ? "token label" : options->token == NULL ? "serial" : "serial and token label";
}

bool tokens_choose(CK_FUNCTION_LIST_PTR p11, const struct options *options, CK_SLOT_ID *slot)
{
    if (options->slot != NULL) {
        char *end;
        *slot = strtoul(options->slot, &end, strncmp(options->slot, "0x", 2) == 0 ? 16 : 10);
        return end != options->slot || fail("--slot needs a number.");
    }
    if (options->free != NULL) {
        return find(p11, NULL, NULL, slot) && printf("Slot %lu has a free/uninitialized token.\n", *slot) > 0;
    }
    if (options->serial == NULL && options->token == NULL) {
        return fail("Choose a token with --slot, --serial, --token or --free.");
    }
    return find(p11, options->serial, options->token, slot) && printf("Found slot %lu with matching %s.\n", *slot, criterion(options)) > 0;
}

static const char *yes_if(CK_FLAGS flag)
{
    return flag != 0 ? "yes" : "no";
}

static void show_versions(CK_VERSION hardware, CK_VERSION firmware)
{
    printf("        Hardware version: %d.%d\n", hardware.major, hardware.minor);
    printf("        Firmware version: %d.%d\n", firmware.major, firmware.minor);
}

static void show_slot(CK_FUNCTION_LIST_PTR p11, CK_SLOT_ID id)
{
    CK_SLOT_INFO slot;
    CK_TOKEN_INFO token;
    if (!succeeded(p11->C_GetSlotInfo(id, &slot), "read a slot")) {
        return;
    }
    printf("Slot %lu\n    Slot info:\n", id);
    printf("        Description:      %.*s\n", FIELD(slot.slotDescription));
    printf("        Manufacturer ID:  %.*s\n", FIELD(slot.manufacturerID));
    show_versions(slot.hardwareVersion, slot.firmwareVersion);
    printf("        Token present:    %s\n", yes_if(slot.flags & CKF_TOKEN_PRESENT));
    if (!(slot.flags & CKF_TOKEN_PRESENT) || !succeeded(p11->C_GetTokenInfo(id, &token), "read a token")) {
        return;
    }
    printf("    Token info:\n");
    printf("        Manufacturer ID:  %.*s\n", FIELD(token.manufacturerID));
    printf("        Model:            %.*s\n", FIELD(token.model));
    show_versions(token.hardwareVersion, token.firmwareVersion);
    printf("        Serial number:    %.*s\n", FIELD(token.serialNumber));
    printf("        Initialized:      %s\n", yes_if(token.flags & CKF_TOKEN_INITIALIZED));
    printf("        User PIN init.:   %s\n", yes_if(token.flags & CKF_USER_PIN_INITIALIZED));
    printf("        Label:            %.*s\n", FIELD(token.label));
}

bool tokens_show(CK_FUNCTION_LIST_PTR p11)
{
    CK_ULONG count;
    CK_SLOT_ID *slots = list_slots(p11, CK_FALSE, &count);
    if (slots == NULL) {
        return false;
    }
    puts("Available slots:");
    for (CK_ULONG i = 0; i < count; i++) {
        show_slot(p11, slots[i]);
    }
    free(slots);
    return true;
}

static bool init_token(CK_FUNCTION_LIST_PTR p11, CK_SLOT_ID slot, char *so_pin, CK_UTF8CHAR *label)
{
    CK_RV rv = p11->C_InitToken(slot, (CK_UTF8CHAR_PTR) so_pin, strlen(so_pin), label);
    if (rv == CKR_SLOT_ID_INVALID) {
        return fail("CKR_SLOT_ID_INVALID: slot %lu does not exist.", slot);
    }
    return rv == CKR_PIN_INCORRECT ? fail("CKR_PIN_INCORRECT: erasing this token needs its present SO PIN.") : succeeded(rv, "initialize the token");
}

/* Prints the id that the token's slot has for the next program. */
static bool report_slot(CK_FUNCTION_LIST_PTR p11, CK_SLOT_ID slot)
{
    CK_TOKEN_INFO token;
    CK_SLOT_ID next;
    char serial[sizeof token.serialNumber + 1];
    if (!succeeded(p11->C_GetTokenInfo(slot, &token), "read the new token") || !succeeded(p11->C_Finalize(NULL), "close the library")
        || !succeeded(p11->C_Initialize(NULL), "open the library again")) {
        return false;
    }
    snprintf(serial, sizeof serial, "%.*s", FIELD(token.serialNumber));
    return find(p11, serial, NULL, &next)
        && printf("The token has been initialized %s slot %lu\n", next == slot ? "on" : "and is reassigned to", next) > 0;
}

bool tokens_initialise(CK_FUNCTION_LIST_PTR p11, CK_SLOT_ID slot, const struct options *options)
{
    char so_pin[LONGEST_PIN + 1];
    char pin[LONGEST_PIN + 1];
    CK_UTF8CHAR label[32];
    CK_SESSION_HANDLE session;
    if (options->label == NULL || strlen(options->label) > sizeof label) {
        return fail("--init-token needs a --label of at most %zu bytes.", sizeof label);
    }
    memset(label, ' ', sizeof label);
    memcpy(label, options->label, strlen(options->label));
    return read_pin(so_pin, options->so_pin, "SO", true) && read_pin(pin, options->pin, "user", true) && init_token(p11, slot, so_pin, label)
        && log_in(p11, slot, CKU_SO, so_pin, &session)
        && succeeded(p11->C_InitPIN(session, (CK_UTF8CHAR_PTR) pin, strlen(pin)), "set the user PIN") && report_slot(p11, slot);
}

/* The administrative operation, which only a drop-in's store allows (docs/spec/admin.md). */
static CK_RV discard(CK_SLOT_ID id)
{
    CK_SLOT_ID slot;
    CK_RV rv = slot_ids_slot(id, &slot);
    if (rv != CKR_OK) {
        return rv;
    }
    struct call call;
    call_begin(&call, CALL_C_Administer, REQUEST_C_Administer);
    put_length_and_bytes(&call, DISCARD, strlen(DISCARD), CKR_GENERAL_ERROR);
    put_ulong(&call, slot);
    call_run(&call, RESPONSE_C_Administer);
    return call_end(&call);
}

bool tokens_delete(CK_FUNCTION_LIST_PTR p11, const struct options *options)
{
    CK_SLOT_ID slot;
    CK_TOKEN_INFO token;
    if (options->serial == NULL && options->token == NULL) {
        return fail("--delete-token needs --serial or --token.");
    }
    return find(p11, options->serial, options->token, &slot) && succeeded(p11->C_GetTokenInfo(slot, &token), "read the token")
        && printf("Found token (%.*s) with matching %s.\n", FIELD(token.serialNumber), criterion(options)) > 0
        && succeeded(discard(slot), "delete the token")
        && printf("The token (%.*s in %s) has been deleted.\n", FIELD(token.serialNumber), dropin_config()->token_folder) > 0;
}
