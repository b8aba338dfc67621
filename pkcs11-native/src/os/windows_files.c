// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* The files of os.h, and homefolder.h */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>

#include "homefolder.h"
#include "win32.h"

#include <userenv.h>

#define TICKS_PER_SECOND 10000000
#define LONG_PREFIX L"\\\\?\\"
#define SERVER_PREFIX L"\\\\?\\UNC\\"

/* Sets errno from Windows' last error. */
static bool fail(void)
{
    switch (GetLastError()) {
    case ERROR_FILE_NOT_FOUND:
    case ERROR_PATH_NOT_FOUND:
        errno = ENOENT;
        break;
    case ERROR_ACCESS_DENIED:
        errno = EACCES;
        break;
    case ERROR_SHARING_VIOLATION:
        errno = EBUSY;
        break;
    case ERROR_INVALID_NAME:
    case ERROR_NO_UNICODE_TRANSLATION:
        errno = EINVAL;
        break;
    case ERROR_INSUFFICIENT_BUFFER:
    case ERROR_FILENAME_EXCED_RANGE:
        errno = ENAMETOOLONG;
        break;
    default:
        errno = EIO;
        break;
    }
    return false;
}

/* Without its prefix, a long path counts as missing in most programs. The prefix takes only a whole path with backslashes. */
static bool to_path(wchar_t wide[PATH_MAX], const char *path)
{
    wchar_t whole[PATH_MAX];
    if (!to_wide(wide, path)) {
        return false;
    }
    DWORD length = GetFullPathNameW(wide, PATH_MAX, whole, NULL);
    if (length >= MAX_PATH && length + wcslen(SERVER_PREFIX) < PATH_MAX && wcsncmp(whole, LONG_PREFIX, wcslen(LONG_PREFIX)) != 0) {
        bool on_server = whole[0] == L'\\';
        wcscat(wcscpy(wide, on_server ? SERVER_PREFIX : LONG_PREFIX), whole + (on_server ? 2 : 0));
    }
    return true;
}

/* Opens a file or a folder, and keeps nobody from changing it. */
static bool open_handle(const char *path, DWORD access, HANDLE *file)
{
    wchar_t wide[PATH_MAX];
    *file = !to_path(wide, path) ? INVALID_HANDLE_VALUE
        : CreateFileW(wide, access, FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, NULL, OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS, NULL);
    return *file != INVALID_HANDLE_VALUE || fail();
}

static bool allows(const char *path, DWORD access)
{
    HANDLE file;
    return open_handle(path, access, &file) && CloseHandle(file);
}

/* `length` is what a function returned that has filled `wide`. */
static bool take_path(char path[PATH_MAX], const wchar_t *wide, DWORD length)
{
    if (length == 0 || length >= PATH_MAX || !from_wide(path, PATH_MAX, wide)) {
        return false;
    }
    for (char *separator = path; (separator = strchr(separator, '\\')) != NULL;) {
        *separator = '/';
    }
    return true;
}

char *realpath(const char *path, char resolved[PATH_MAX])
{
    wchar_t wide[PATH_MAX] = L"";
    HANDLE file;
    if (!open_handle(path, 0, &file)) {
        return NULL;
    }
    DWORD length = GetFinalPathNameByHandleW(file, wide, PATH_MAX, 0);
    CloseHandle(file);
    /* Some drivers, such as those of RAM disks, cannot tell. */
    if (length == 0 || length >= PATH_MAX) {
        return os_absolute(resolved, path) ? resolved : NULL;
    }
    wchar_t *start = wide + wcslen(LONG_PREFIX);
    if (wcsncmp(wide, SERVER_PREFIX, wcslen(SERVER_PREFIX)) == 0) {
        start = wide + wcslen(SERVER_PREFIX) - 2;
        *start = L'\\';
    }
    return take_path(resolved, start, length) ? resolved : NULL;
}

static bool is_separator(char character)
{
    return character == '/' || character == '\\';
}

/* It takes a drive or a server. */
bool os_is_absolute(const char *path)
{
    bool is_letter = (path[0] | 0x20) >= 'a' && (path[0] | 0x20) <= 'z';
    return is_letter ? path[1] == ':' && is_separator(path[2]) : is_separator(path[0]) && is_separator(path[1]);
}

bool os_absolute(char path[PATH_MAX], const char *given)
{
    wchar_t wide[PATH_MAX];
    wchar_t whole[PATH_MAX];
    return to_wide(wide, given) && take_path(path, whole, GetFullPathNameW(wide, PATH_MAX, whole, NULL));
}

bool os_working_folder(char path[PATH_MAX])
{
    return os_absolute(path, ".");
}

static bool describe(HANDLE handle, struct os_file *file)
{
    BY_HANDLE_FILE_INFORMATION found;
    if (!GetFileInformationByHandle(handle, &found)) {
        return fail();
    }
    uint64_t written = (uint64_t) found.ftLastWriteTime.dwHighDateTime << 32 | found.ftLastWriteTime.dwLowDateTime;
    *file = (struct os_file){found.dwVolumeSerialNumber, (uint64_t) found.nFileIndexHigh << 32 | found.nFileIndexLow,
        (uint64_t) found.nFileSizeHigh << 32 | found.nFileSizeLow, written / TICKS_PER_SECOND, written % TICKS_PER_SECOND * 100, geteuid(),
        GetFileType(handle) == FILE_TYPE_DISK && (found.dwFileAttributes & FILE_ATTRIBUTE_DIRECTORY) == 0};
    return true;
}

bool os_stat(const char *path, struct os_file *file)
{
    HANDLE handle;
    if (!open_handle(path, FILE_READ_ATTRIBUTES, &handle)) {
        return false;
    }
    bool described = describe(handle, file);
    CloseHandle(handle);
    return described;
}

bool os_fstat(int fd, struct os_file *file)
{
    return describe((HANDLE) _get_osfhandle(fd), file);
}

bool os_exists(const char *path)
{
    wchar_t wide[PATH_MAX];
    return to_path(wide, path) && GetFileAttributesW(wide) != INVALID_FILE_ATTRIBUTES;
}

bool os_is_writable_folder(const char *path)
{
    struct os_file found;
    return os_stat(path, &found) && !found.is_regular && allows(path, FILE_ADD_FILE);
}

int os_open(const char *path, bool waits)
{
    (void) waits;
    HANDLE file;
    if (!open_handle(path, GENERIC_READ, &file)) {
        return -1;
    }
    int fd = _open_osfhandle((intptr_t) file, O_RDONLY | O_NOINHERIT);
    if (fd < 0) {
        CloseHandle(file);
    }
    return fd;
}

ssize_t os_read_at(int fd, void *bytes, size_t length, uint64_t offset)
{
    return _lseeki64(fd, (int64_t) offset, SEEK_SET) < 0 ? -1 : read(fd, bytes, (unsigned) length);
}

/* Nobody could replace a file that is kept open. */
int os_duplicate(int fd, int onto)
{
    (void) fd;
    (void) onto;
    return -1;
}

bool os_list(const char *path, void (*visit)(void *argument, const char *name, bool readable), void *argument)
{
    char file[PATH_MAX + NAME_MAX + 1];
    wchar_t pattern[PATH_MAX];
    WIN32_FIND_DATAW entry;
    struct os_file found;
    if (os_stat(path, &found) && found.is_regular) {
        errno = ENOTDIR;
        return false;
    }
    char *name = file + snprintf(file, PATH_MAX + 1, "%.*s/", PATH_MAX - 1, path);
    strcpy(name, "*");
    HANDLE search = to_path(pattern, file) ? FindFirstFileW(pattern, &entry) : INVALID_HANDLE_VALUE;
    if (search == INVALID_HANDLE_VALUE) {
        return fail();
    }
    do {
        if (from_wide(name, NAME_MAX + 1, entry.cFileName)) {
            visit(argument, name, allows(file, GENERIC_READ));
        }
    } while (FindNextFileW(search, &entry));
    FindClose(search);
    return true;
}

static bool folder_of(char path[PATH_MAX], const char *variable)
{
    const char *given = os_variable(variable);
    return given != NULL && os_is_absolute(given) && os_absolute(path, given);
}

bool home_folder(char path[PATH_MAX])
{
    wchar_t wide[PATH_MAX];
    DWORD size = PATH_MAX;
    return folder_of(path, "USERPROFILE") || folder_of(path, "HOME")
        || (GetUserProfileDirectoryW(GetCurrentProcessToken(), wide, &size) && take_path(path, wide, (DWORD) wcslen(wide)));
}

static bool append(char path[PATH_MAX], const char *rest)
{
    return strlen(path) + strlen(rest) < PATH_MAX && strcat(path, rest) != NULL;
}

bool default_folder(char path[PATH_MAX], enum default_folder which)
{
    static const char *const BELOW[] = {[FOLDER_CONFIG] = "/FerroHSM/config", [FOLDER_DATA] = "/FerroHSM/data", [FOLDER_RUNTIME] = "/FerroHSM/run"};
    if (which == FOLDER_MACHINE) {
        if (!folder_of(path, "ProgramFiles")) {
            strcpy(path, "C:/Program Files");
        }
        return append(path, "/FerroHSM");
    }
    return (folder_of(path, "LOCALAPPDATA") || (home_folder(path) && append(path, "/AppData/Local"))) && append(path, BELOW[which]);
}
