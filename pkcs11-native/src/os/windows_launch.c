// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* launch.h and surroundings.h */
#include <stdio.h>

#include "environment.h"
#include "launch.h"
#include "surroundings.h"
#include "win32.h"

#include <aclapi.h>

#define BUSY_MILLISECONDS 30000

const char launch_program[] = "/../bin/ferrohsm.exe";

/* Room for a TOKEN_USER, a TOKEN_MANDATORY_LABEL or one group. */
union sid_room {
    SID_AND_ATTRIBUTES found;
    TOKEN_GROUPS groups;
    char bytes[sizeof(TOKEN_GROUPS) + SECURITY_MAX_SID_SIZE];
};

/* The process's user, integrity level or logon, or NULL. A daemon inherits these, whomever the thread impersonates. */
static PSID own_sid(TOKEN_INFORMATION_CLASS which, union sid_room *room)
{
    DWORD length;
    if (!GetTokenInformation(GetCurrentProcessToken(), which, room, sizeof *room, &length)) {
        return NULL;
    }
    if (which == TokenLogonSid) {
        return room->groups.GroupCount > 0 ? room->groups.Groups[0].Sid : NULL;
    }
    return room->found.Sid;
}

static void add_sid(struct fingerprint *identity, TOKEN_INFORMATION_CLASS which)
{
    union sid_room room;
    PSID sid = own_sid(which, &room);
    fingerprint_add(identity, sid, sid == NULL ? 0 : GetLengthSid(sid));
}

/*
 * An elevated program has a daemon of its own, and so has each session, whose end would kill it. So has each logon: services that
 * share an account cannot open each other's processes, and the daemon opens its client's.
 */
void surroundings_add(struct fingerprint *identity)
{
    DWORD session = 0;
    add_sid(identity, TokenUser);
    add_sid(identity, TokenIntegrityLevel);
    add_sid(identity, TokenLogonSid);
    ProcessIdToSessionId(GetCurrentProcessId(), &session);
    fingerprint_add_number(identity, session);
}

void launch_address(char address[PATH_MAX], const char *identity)
{
    snprintf(address, PATH_MAX, "\\\\.\\pipe\\ferrohsm-%s", identity);
}

/* Anybody can create a pipe of any name, but not with another user as its owner. */
static bool is_own(HANDLE pipe)
{
    union sid_room room;
    PSID user = own_sid(TokenUser, &room);
    PSID owner = NULL;
    PSECURITY_DESCRIPTOR security = NULL;
    bool own = GetSecurityInfo(pipe, SE_KERNEL_OBJECT, OWNER_SECURITY_INFORMATION, &owner, NULL, NULL, NULL, &security) == ERROR_SUCCESS
        && user != NULL && owner != NULL && EqualSid(owner, user);
    LocalFree(security);
    return own;
}

enum listener launch_connect(const char *address, int *fd)
{
    HANDLE pipe;
    const uint64_t start = os_time();
    /* The server may learn who we are, but cannot act as us. */
    while ((pipe = CreateFileA(address, GENERIC_READ | GENERIC_WRITE, 0, NULL, OPEN_EXISTING, SECURITY_SQOS_PRESENT | SECURITY_IDENTIFICATION, NULL))
        == INVALID_HANDLE_VALUE) {
        DWORD error = GetLastError();
        if (error != ERROR_PIPE_BUSY || (os_time() - start) / 1000000 > BUSY_MILLISECONDS) {
            return error == ERROR_ACCESS_DENIED ? LISTENER_FOREIGN : LISTENER_ABSENT;
        }
        WaitNamedPipeA(address, BUSY_MILLISECONDS);
    }
    if (!is_own(pipe)) {
        CloseHandle(pipe);
        return LISTENER_FOREIGN;
    }
    *fd = (int) (intptr_t) pipe;
    return LISTENER_OURS;
}

struct plan {
    wchar_t program[PATH_MAX];
    wchar_t command[PATH_MAX];
    wchar_t folder[PATH_MAX];
    /* It ends with two zeros. */
    wchar_t variables[sizeof((struct daemon_variables){0}.text) + 1];
};

static bool make_plan(struct plan *plan, const char *program, const char *address, const struct settings *settings, struct daemon_variables *variables)
{
    static const char *const inherited[] = {"SystemRoot", "SystemDrive", "windir", "COMPUTERNAME", "USERNAME", "USERDOMAIN", "USERPROFILE",
        "LOCALAPPDATA", "APPDATA", "ProgramFiles", "ProgramData", "TEMP", "TMP", NULL};
    char system[MAX_PATH] = "";
    char command[PATH_MAX];
    wchar_t given[PATH_MAX];
    GetSystemDirectoryA(system, sizeof system);
    /* An anchor may need git, which has no fixed folder here. */
    const char *path = environment_value("PATH");
    daemon_variables_fill(variables, settings, environment_value("FERROHSM_JAVA_HOME"), path != NULL ? path : system, inherited);
    return to_wide(given, program) && GetFullPathNameW(given, PATH_MAX, plan->program, NULL) > 0
        && snprintf(command, sizeof command, "ferrohsm daemon --private %s", address) < PATH_MAX && to_wide(plan->command, command)
        && to_wide(given, strcmp(settings->folder, "/") == 0 ? system : settings->folder) && GetFullPathNameW(given, PATH_MAX, plan->folder, NULL) > 0
        && MultiByteToWideChar(CP_UTF8, 0, variables->text, (int) variables->used, plan->variables, ARRAYSIZE(plan->variables) - 1) > 0;
}

static bool create(struct plan *plan, STARTUPINFOEXW *startup, DWORD flags)
{
    PROCESS_INFORMATION made;
    flags |= DETACHED_PROCESS | CREATE_NEW_PROCESS_GROUP | CREATE_DEFAULT_ERROR_MODE | CREATE_UNICODE_ENVIRONMENT | EXTENDED_STARTUPINFO_PRESENT;
    if (!CreateProcessW(plan->program, plan->command, NULL, NULL, TRUE, flags, plan->variables, plan->folder, &startup->StartupInfo, &made)) {
        return false;
    }
    CloseHandle(made.hThread);
    CloseHandle(made.hProcess);
    return true;
}

/* The daemon inherits `output` alone: a build tool would wait for every pipe that the daemon kept open. */
static bool run(struct plan *plan, HANDLE output)
{
    SIZE_T size = 0;
    InitializeProcThreadAttributeList(NULL, 1, 0, &size);
    STARTUPINFOEXW startup = {{.cb = sizeof startup, .dwFlags = STARTF_USESTDHANDLES, .hStdOutput = output, .hStdError = output}, malloc(size)};
    bool begun = false;
    if (startup.lpAttributeList != NULL && InitializeProcThreadAttributeList(startup.lpAttributeList, 1, 0, &size)) {
        /* A job may end all its processes with the host, and may forbid them to leave. */
        begun = SetHandleInformation(output, HANDLE_FLAG_INHERIT, HANDLE_FLAG_INHERIT)
            && UpdateProcThreadAttribute(startup.lpAttributeList, 0, PROC_THREAD_ATTRIBUTE_HANDLE_LIST, &output, sizeof output, NULL, NULL)
            && (create(plan, &startup, CREATE_BREAKAWAY_FROM_JOB) || create(plan, &startup, 0));
        DeleteProcThreadAttributeList(startup.lpAttributeList);
    }
    free(startup.lpAttributeList);
    return begun;
}

int launch_daemon(const char *program, const char *address, const struct settings *settings, struct daemon_variables *variables)
{
    HANDLE ours, theirs;
    if (!CreatePipe(&ours, &theirs, NULL, 0)) {
        return -1;
    }
    struct plan *plan = calloc(1, sizeof *plan);
    bool begun = plan != NULL && make_plan(plan, program, address, settings, variables) && run(plan, theirs);
    free(plan);
    CloseHandle(theirs);
    if (!begun) {
        CloseHandle(ours);
    }
    return begun ? (int) (intptr_t) ours : -1;
}
