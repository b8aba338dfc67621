// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* ferrohsm-platform.dll, the private daemon's named pipe: org.ferrohsm.bridge.platform.Win32. A result below 0 is the negative of an error code. */
#include <jni.h>
#include <stdbool.h>
#include <windows.h>

#define NATIVE(type, name) JNIEXPORT type JNICALL Java_org_ferrohsm_bridge_platform_Win32_##name
#define BUFFER_BYTES (64 << 10)
#define NAME_SIZE 257

union user {
    TOKEN_USER token;
    char room[sizeof(TOKEN_USER) + SECURITY_MAX_SID_SIZE];
};

static jint failure(void)
{
    return -(jint) GetLastError();
}

static bool user_of(HANDLE process, union user *user)
{
    HANDLE token;
    DWORD length;
    if (!OpenProcessToken(process, TOKEN_QUERY, &token)) {
        return false;
    }
    bool found = GetTokenInformation(token, TokenUser, user, sizeof *user, &length);
    CloseHandle(token);
    return found;
}

/* The owner is named, because an elevated process would give the pipe to Administrators. */
NATIVE(jint, createPipe)(JNIEnv *env, jclass type, jstring name, jboolean first)
{
    wchar_t path[NAME_SIZE] = L"";
    union user self;
    union {
        ACL list;
        char room[sizeof(ACL) + sizeof(ACCESS_ALLOWED_ACE) + SECURITY_MAX_SID_SIZE];
    } acl;
    SECURITY_DESCRIPTOR descriptor;
    SECURITY_ATTRIBUTES attributes = {.nLength = sizeof attributes, .lpSecurityDescriptor = &descriptor};
    jsize length = (*env)->GetStringLength(env, name);
    if (length >= NAME_SIZE) {
        return -ERROR_FILENAME_EXCED_RANGE;
    }
    (*env)->GetStringRegion(env, name, 0, length, (jchar *) path);
    if (!user_of(GetCurrentProcess(), &self) || !InitializeAcl(&acl.list, sizeof acl, ACL_REVISION)
        || !AddAccessAllowedAce(&acl.list, ACL_REVISION, FILE_ALL_ACCESS, self.token.User.Sid)
        || !InitializeSecurityDescriptor(&descriptor, SECURITY_DESCRIPTOR_REVISION)
        || !SetSecurityDescriptorOwner(&descriptor, self.token.User.Sid, FALSE) || !SetSecurityDescriptorDacl(&descriptor, TRUE, &acl.list, FALSE)) {
        return failure();
    }
    HANDLE pipe = CreateNamedPipeW(path, PIPE_ACCESS_DUPLEX | FILE_FLAG_OVERLAPPED | (first ? FILE_FLAG_FIRST_PIPE_INSTANCE : 0),
        PIPE_TYPE_BYTE | PIPE_REJECT_REMOTE_CLIENTS, PIPE_UNLIMITED_INSTANCES, BUFFER_BYTES, BUFFER_BYTES, 0, &attributes);
    if (pipe == INVALID_HANDLE_VALUE) {
        return failure();
    }
    /* Wine 8 ignores FILE_FLAG_FIRST_PIPE_INSTANCE. */
    DWORD instances = 0;
    if (first && GetNamedPipeHandleStateW(pipe, NULL, &instances, NULL, NULL, NULL, 0) && instances > 1) {
        CloseHandle(pipe);
        return -ERROR_ACCESS_DENIED;
    }
    return HandleToLong(pipe);
}

NATIVE(jint, createEvent)(JNIEnv *env, jclass type)
{
    HANDLE event = CreateEventW(NULL, TRUE, FALSE, NULL);
    return event == NULL ? failure() : HandleToLong(event);
}

NATIVE(void, setEvent)(JNIEnv *env, jclass type, jint event)
{
    SetEvent(LongToHandle(event));
}

static bool is_set(jint event)
{
    return WaitForSingleObject(LongToHandle(event), 0) == WAIT_OBJECT_0;
}

/* Gives an operation its event; 0 if it may begin. */
static jint prepare(OVERLAPPED *operation, jint cancel)
{
    if (is_set(cancel)) {
        return -ERROR_CANCELLED;
    }
    operation->hEvent = CreateEventW(NULL, TRUE, FALSE, NULL);
    return operation->hEvent == NULL ? failure() : 0;
}

/* Waits for an operation whose call has returned `done`, and gives its number of bytes. It has ended when this returns. */
static jint finish(HANDLE pipe, OVERLAPPED *operation, BOOL done, DWORD milliseconds, jint cancel)
{
    jint result = done ? 0 : failure();
    if (result == 0 || result == -ERROR_IO_PENDING) {
        HANDLE events[] = {operation->hEvent, LongToHandle(cancel)};
        DWORD woken = done ? WAIT_OBJECT_0 : WaitForMultipleObjects(ARRAYSIZE(events), events, FALSE, milliseconds);
        DWORD count = 0;
        if (woken != WAIT_OBJECT_0) {
            CancelIoEx(pipe, operation);
        }
        result = GetOverlappedResult(pipe, operation, &count, TRUE) ? (jint) count : failure();
        if (result == -ERROR_OPERATION_ABORTED) {
            result = woken == WAIT_TIMEOUT ? -WAIT_TIMEOUT : -ERROR_CANCELLED;
        }
    }
    CloseHandle(operation->hEvent);
    return result;
}

/* Waits for a client. One that came earlier counts, even if it has gone. */
NATIVE(jint, connect)(JNIEnv *env, jclass type, jint handle, jint cancel)
{
    HANDLE pipe = LongToHandle(handle);
    OVERLAPPED operation = {0};
    jint result = prepare(&operation, cancel);
    if (result == 0) {
        result = finish(pipe, &operation, ConnectNamedPipe(pipe, &operation), INFINITE, cancel);
    }
    return result == -ERROR_PIPE_CONNECTED || result == -ERROR_NO_DATA ? 0 : result;
}

/* Receives into the buffer from `at` on, or sends what it has there. */
NATIVE(jint, transfer)(JNIEnv *env, jclass type, jint handle, jobject buffer, jint at, jint length, jboolean sends, jint seconds, jint cancel)
{
    HANDLE pipe = LongToHandle(handle);
    OVERLAPPED operation = {0};
    char *bytes = (*env)->GetDirectBufferAddress(env, buffer);
    if (bytes == NULL || at < 0 || length < 0 || (jlong) at + length > (*env)->GetDirectBufferCapacity(env, buffer)) {
        return -ERROR_INVALID_PARAMETER;
    }
    jint result = prepare(&operation, cancel);
    if (result != 0) {
        return result;
    }
    BOOL done = sends ? WriteFile(pipe, bytes + at, (DWORD) length, NULL, &operation) : ReadFile(pipe, bytes + at, (DWORD) length, NULL, &operation);
    return finish(pipe, &operation, done, seconds == 0 ? INFINITE : (DWORD) seconds * 1000, cancel);
}

NATIVE(jboolean, hasEnded)(JNIEnv *env, jclass type, jint pipe, jint cancel)
{
    return is_set(cancel) || !PeekNamedPipe(LongToHandle(pipe), NULL, 0, NULL, NULL, NULL);
}

/* The client's process. The pipe's ACL keeps other users out, and this checks that it has. */
NATIVE(jint, clientOfOwnUser)(JNIEnv *env, jclass type, jint pipe)
{
    ULONG id;
    union user self, client;
    HANDLE process = GetNamedPipeClientProcessId(LongToHandle(pipe), &id) ? OpenProcess(PROCESS_QUERY_LIMITED_INFORMATION, FALSE, id) : NULL;
    if (process == NULL) {
        return failure();
    }
    bool same = user_of(process, &client) && user_of(GetCurrentProcess(), &self) && EqualSid(client.token.User.Sid, self.token.User.Sid);
    CloseHandle(process);
    return same ? (jint) id : -ERROR_ACCESS_DENIED;
}

NATIVE(void, close)(JNIEnv *env, jclass type, jint handle)
{
    CloseHandle(LongToHandle(handle));
}
