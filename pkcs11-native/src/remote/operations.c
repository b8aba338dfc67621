// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "operations.h"

#include <stdlib.h>

#include "functions.h"

#define INPUT_MAX ((size_t) 64 << 10)
/* So much input in parts of 16 bytes or more, with the heads of their calls. */
#define SCRIPT_MAX (4 * INPUT_MAX)
/* What a step has besides its data: id, signature, session, the data's length and the room for output. */
#define STEP_HEAD ((size_t) 30)
#define MESSAGES (CKF_MESSAGE_ENCRYPT | CKF_MESSAGE_DECRYPT | CKF_MESSAGE_SIGN | CKF_MESSAGE_VERIFY)
/* A search does not keep a client on its node, because the call that ends one is held back. */
#define WORTH_STAYING (~(CK_FLAGS) CKF_FIND_OBJECTS)

struct operation {
    struct operation *next;
    CK_FLAGS flag;
    /* Whether `calls` has its Init and all steps. */
    bool kept;
    struct script calls;
    size_t input;
};

struct role {
    CK_FLAGS flags;
    bool begins;
};

static struct role role_of(uint32_t id)
{
    switch (id) {
    case CALL_C_FindObjectsInit ... CALL_C_FindObjectsFinal:
        return (struct role){CKF_FIND_OBJECTS, id == CALL_C_FindObjectsInit};
    case CALL_C_EncryptInit ... CALL_C_EncryptFinal:
        return (struct role){CKF_ENCRYPT, id == CALL_C_EncryptInit};
    case CALL_C_DecryptInit ... CALL_C_DecryptFinal:
        return (struct role){CKF_DECRYPT, id == CALL_C_DecryptInit};
    case CALL_C_DigestInit ... CALL_C_DigestFinal:
    case CALL_C_GetOperationState:
    case CALL_C_SetOperationState:
        return (struct role){CKF_DIGEST, id == CALL_C_DigestInit || id == CALL_C_SetOperationState};
    case CALL_C_SignInit ... CALL_C_SignFinal:
        return (struct role){CKF_SIGN, id == CALL_C_SignInit};
    case CALL_C_SignRecoverInit ... CALL_C_SignRecover:
        return (struct role){CKF_SIGN_RECOVER, id == CALL_C_SignRecoverInit};
    case CALL_C_VerifyInit ... CALL_C_VerifyFinal:
    case CALL_C_VerifySignatureInit ... CALL_C_VerifySignatureFinal:
        return (struct role){CKF_VERIFY, id == CALL_C_VerifyInit || id == CALL_C_VerifySignatureInit};
    case CALL_C_VerifyRecoverInit ... CALL_C_VerifyRecover:
        return (struct role){CKF_VERIFY_RECOVER, id == CALL_C_VerifyRecoverInit};
    case CALL_C_DigestEncryptUpdate:
        return (struct role){CKF_DIGEST | CKF_ENCRYPT, false};
    case CALL_C_DecryptDigestUpdate:
        return (struct role){CKF_DECRYPT | CKF_DIGEST, false};
    case CALL_C_SignEncryptUpdate:
        return (struct role){CKF_SIGN | CKF_ENCRYPT, false};
    case CALL_C_DecryptVerifyUpdate:
        return (struct role){CKF_DECRYPT | CKF_VERIFY, false};
    case CALL_C_MessageEncryptInit2 ... CALL_C_EncryptMessageNext2:
    case CALL_C_MessageEncryptFinal:
        return (struct role){CKF_MESSAGE_ENCRYPT, id == CALL_C_MessageEncryptInit2};
    case CALL_C_MessageDecryptInit2 ... CALL_C_DecryptMessageNext2:
    case CALL_C_MessageDecryptFinal:
        return (struct role){CKF_MESSAGE_DECRYPT, id == CALL_C_MessageDecryptInit2};
    case CALL_C_MessageSignInit ... CALL_C_MessageSignFinal:
        return (struct role){CKF_MESSAGE_SIGN, id == CALL_C_MessageSignInit};
    case CALL_C_MessageVerifyInit ... CALL_C_MessageVerifyFinal:
        return (struct role){CKF_MESSAGE_VERIFY, id == CALL_C_MessageVerifyInit};
    case CALL_C_MessageAbort:
        return (struct role){MESSAGES, false};
    default:
        return (struct role){0, false};
    }
}

static struct operation *find(const struct operations *operations, CK_FLAGS flags)
{
    struct operation *operation = operations->running;
    while (operation != NULL && (operation->flag & flags) == 0) {
        operation = operation->next;
    }
    return operation;
}

static void stop_keeping(struct operations *operations, struct operation *operation)
{
    *operations->unkept += operation->kept && (operation->flag & WORTH_STAYING) != 0;
    operation->kept = false;
    script_free(&operation->calls);
}

static void end(struct operations *operations, CK_FLAGS flags)
{
    for (struct operation **place = &operations->running, *operation; (operation = *place) != NULL;) {
        if ((operation->flag & flags) == 0) {
            place = &operation->next;
            continue;
        }
        *place = operation->next;
        *operations->unkept -= !operation->kept && (operation->flag & WORTH_STAYING) != 0;
        script_free(&operation->calls);
        free(operation);
    }
}

static void begin(struct operations *operations, CK_FLAGS flag)
{
    end(operations, flag);
    struct operation *operation = malloc(sizeof *operation);
    if (operation != NULL) {
        *operation = (struct operation){.next = operations->running, .flag = flag, .kept = true};
        operations->running = operation;
    }
}

enum outcome { NO_OUTPUT, ONLY_LENGTH, OUTPUT };

/* Of the calls that are held back, only those of a search have output. An IV counts as output. */
static enum outcome outcome_of(const struct request *request, const struct answer *answer)
{
    if (request->id == CALL_C_FindObjects || (request->id == CALL_C_FindObjectsInit && answer->prefetched)) {
        return OUTPUT;
    }
    struct call in = answer->last;
    size_t parts;
    size_t length;
    get_u32(&in);
    const unsigned char *signature = get_length_and_bytes(&in, &parts);
    if (!request->last || parts == 0) {
        return NO_OUTPUT;
    }
    bool present = get_byte(&in) != 0;
    if (signature[0] != 'a') {
        return present ? OUTPUT : NO_OUTPUT;
    }
    get_length_and_bytes(&in, &length);
    return !present ? ONLY_LENGTH : length == 0 && in.at == in.end ? NO_OUTPUT : OUTPUT;
}

/* A node does not report a search. */
static CK_FLAGS may_run(const struct answer *answer)
{
    return answer->running | CKF_FIND_OBJECTS;
}

static void note_call(struct operations *operations, struct request *request, const struct answer *answer)
{
    struct role role = role_of(request->id);
    if (request->id == CALL_C_SessionCancel) {
        CK_FLAGS cancelled = 0;
        get_ulong(&request->rest, &cancelled);
        operations->lost &= ~cancelled;
        end(operations, cancelled);
    }
    if (request->id == CALL_C_FindObjectsFinal) {
        end(operations, CKF_FIND_OBJECTS);
    }
    if (role.begins) {
        operations->lost &= ~role.flags;
    }
    /* Most exchanges are a whole operation. */
    if ((role.flags & may_run(answer)) == 0) {
        return;
    }
    if (role.begins) {
        begin(operations, role.flags);
    }
    enum outcome outcome = outcome_of(request, answer);
    for (struct operation *operation = operations->running; operation != NULL; operation = operation->next) {
        if ((operation->flag & role.flags) == 0 || !operation->kept || outcome == ONLY_LENGTH) {
            continue;
        }
        operation->input += role.begins || request->length < STEP_HEAD ? 0 : request->length - STEP_HEAD;
        /* A call for two operations cannot be repeated for one. */
        if (outcome == OUTPUT || operation->flag != role.flags || operation->input > INPUT_MAX || operation->calls.length + request->length > SCRIPT_MAX) {
            stop_keeping(operations, operation);
        } else {
            script_add_request(&operation->calls, request);
        }
    }
}

void operations_note(struct operations *operations, const struct exchange *exchange, struct answer *answer, CK_ULONG move)
{
    struct requests requests = requests_of(exchange);
    struct request request;
    for (CK_ULONG done = 0; done <= answer->succeeded && requests_next(&requests, &request); done++) {
        CK_FLAGS lost = role_of(request.id).flags & operations->lost;
        if (done < answer->succeeded) {
            note_call(operations, &request, answer);
        } else if (answer->rv == CKR_OPERATION_NOT_INITIALIZED && lost != 0) {
            answer_replace_error(answer, CKR_DEVICE_ERROR, "the operation was lost with its node: begin it again with Init");
            operations->lost &= ~lost;
        }
    }
    end(operations, ~may_run(answer));
    operations->move = move;
}

void operations_abandon(struct operations *operations, const struct exchange *exchange)
{
    struct requests requests = requests_of(exchange);
    struct request request;
    while (requests_next(&requests, &request)) {
        CK_FLAGS flags = role_of(request.id).flags;
        if (request.id == CALL_C_SessionCancel) {
            get_ulong(&request.rest, &flags);
        }
        end(operations, flags);
        operations->behind |= flags;
    }
}

CK_FLAGS operations_replay(struct operations *operations, uint64_t session, CK_ULONG move, struct script *script)
{
    if (operations->move != move) {
        operations->move = move;
        operations->behind = 0;
        for (const struct operation *operation = operations->running; operation != NULL; operation = operation->next) {
            *(operation->kept ? &operations->behind : &operations->lost) |= operation->flag;
        }
        end(operations, ~operations->behind);
    }
    CK_FLAGS flag = operations->behind & -operations->behind;
    if (flag != 0) {
        /* The node may have some of it from an earlier attempt. */
        script_add(script, CALL_C_SessionCancel, REQUEST_C_SessionCancel, (uint64_t[]){session, flag}, 2);
        const struct operation *operation = find(operations, flag);
        if (operation != NULL) {
            script_add_all(script, &operation->calls);
        }
    }
    return flag;
}

void operations_replayed(struct operations *operations, CK_FLAGS flag, bool succeeded)
{
    operations->behind &= ~flag;
    if (!succeeded && find(operations, flag) != NULL) {
        end(operations, flag);
        operations->lost |= flag;
    }
}

void operations_clear(struct operations *operations)
{
    end(operations, ~(CK_FLAGS) 0);
}
