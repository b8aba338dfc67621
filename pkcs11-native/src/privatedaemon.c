// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/*
 * A private daemon keeps its socket, log and state in one of the socket folders, named by its identity. Whoever holds the folder's
 * lock starts a daemon; the others find its socket and wait in the queue.
 */
#include "privatedaemon.h"

#include <dirent.h>
#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "daemon.h"
#include "daemonlog.h"
#include "debug.h"
#include "homefolder.h"
#include "identity.h"
#include "jvm_find.h"
#include "jvm_start.h"
#include "protocol.h"
#include "socketfolder.h"
#include "spawn.h"
#include "unixsocket.h"

#define MAX_TRIES 200
#define PAUSE_NANOSECONDS 20000000L
/* A daemon that neither answers nor uses processor time for this many seconds has hung. */
#define STALL_SECONDS 10

enum found { FOUND, NOBODY, LEFT, HANGS };
enum begun { BEGUN, BUSY, FAILED, REFUSED };

/* C_Initialize sets these, and any later call may need them to reconnect. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct settings settings;
static char identity[IDENTITY_SIZE];
/* The daemon's owner. A program that later changes its user does not start one. */
static uid_t user;

static void in_child(void)
{
    pthread_mutex_init(&lock, NULL);
}

__attribute__((constructor)) static void watch_forks(void)
{
    pthread_atfork(NULL, NULL, in_child);
}

/* The path of one of a daemon's files in a folder. */
static bool file_in(char path[PATH_MAX], const char *folder, const char *name, const char *suffix)
{
    return snprintf(path, PATH_MAX, "%s/%s%s", folder, name, suffix) < PATH_MAX;
}

/* The processor time that a process has used, in the kernel's ticks. */
static unsigned long cpu_ticks(pid_t process)
{
    char path[64];
    char text[1024];
    unsigned long in_user = 0;
    unsigned long in_kernel = 0;
    snprintf(path, sizeof path, "/proc/%ld/stat", (long) process);
    FILE *stat = fopen(path, "re");
    if (stat != NULL) {
        const char *behind_name = fgets(text, sizeof text, stat) == NULL ? NULL : strrchr(text, ')');
        if (behind_name != NULL) {
            sscanf(behind_name, ") %*c %*d %*d %*d %*d %*d %*u %*u %*u %*u %*u %lu %lu", &in_user, &in_kernel);
        }
        fclose(stat);
    }
    return in_user + in_kernel;
}

/* Waits for the first answer while the daemon makes progress. Kills a daemon that hangs during start-up. */
static enum found greet(int fd, const char *folder, const char *name)
{
    char starting[PATH_MAX];
    char log[PATH_MAX];
    unsigned long before = 0;
    int silence = 0;
    if (!file_in(starting, folder, name, ".starting") || !file_in(log, folder, name, ".log") || !protocol_offer(fd)) {
        return LEFT;
    }
    while (silence < STALL_SECONDS) {
        enum greeting greeting = protocol_greeted(fd, 1);
        if (greeting != GREETING_LATE) {
            return greeting == GREETING_OK ? FOUND : LEFT;
        }
        pid_t process = daemon_log_process(starting);
        unsigned long work = cpu_ticks(process > 0 ? process : daemon_log_process(log));
        silence = work == before ? silence + 1 : 0;
        before = work;
    }
    pid_t process = daemon_log_process(starting);
    if (process > 0) {
        kill(process, SIGKILL);
    }
    debug("the daemon in %s does not respond: stop it with `ferrohsm daemon --stop`", folder);
    return HANGS;
}

/* Connects to the daemon of this name, if it has a socket in the folder. */
static enum found look_in(const char *folder, const char *name, int *fd)
{
    char socket[PATH_MAX];
    if (!file_in(socket, folder, name, ".sock") || unix_connect(socket, fd) != 0) {
        return NOBODY;
    }
    enum found found = unix_peer_is(*fd, user) ? greet(*fd, folder, name) : NOBODY;
    if (found != FOUND) {
        close(*fd);
    }
    return found;
}

/* The same for any daemon that serves the store. */
static enum found look_for_store(const char *folder, int *fd)
{
    DIR *files = opendir(folder);
    const struct dirent *file;
    enum found found = NOBODY;
    while (files != NULL && found != FOUND && (file = readdir(files)) != NULL) {
        char name[IDENTITY_SIZE];
        if (strncmp(file->d_name, identity, IDENTITY_OF_STORE) == 0 && strcmp(file->d_name + IDENTITY_SIZE - 1, ".sock") == 0) {
            snprintf(name, sizeof name, "%.*s", (int) sizeof name - 1, file->d_name);
            found = look_in(folder, name, fd);
        }
    }
    if (files != NULL) {
        closedir(files);
    }
    return found;
}

/* The last resort is beside the store. The daemon of all token folders has none, and takes the home folder. */
static bool find_folder(char folder[PATH_MAX], int number)
{
    char home[PATH_MAX + 1];
    bool in_home = settings.for_folders && number == SOCKET_FOLDERS - 1 && home_folder(home);
    return socket_folder(folder, number, user, in_home ? strcat(home, "/") : settings_store_file(&settings));
}

static enum found look(int *fd, bool any_for_store)
{
    char folder[PATH_MAX];
    enum found found = NOBODY;
    for (int i = 0; i < SOCKET_FOLDERS && found == NOBODY; i++) {
        int opened = find_folder(folder, i) ? socket_folder_open(folder, user) : -1;
        if (opened >= 0) {
            close(opened);
            found = any_for_store ? look_for_store(folder, fd) : look_in(folder, identity, fd);
        }
    }
    return found;
}

/* Creates the log first: until then, an exiting daemon may remove the empty folder. */
static enum begun start(int opened, const char *folder, const struct java *java, const char *socket, const char *log)
{
    char old[PATH_MAX];
    int said = daemon_log_make(opened, strrchr(log, '/') + 1);
    if (said < 0 && errno == ENOENT) {
        return BUSY;
    }
    if (file_in(old, folder, identity, ".log") && daemon_log_process(old) == 0) {
        unlink(old);
    }
    unlink(socket);
    int listener = said < 0 ? -1 : unix_listen(socket);
    bool begun = listener >= 0 && spawn_daemon(&settings, java, socket, listener, said);
    if (said >= 0) {
        close(said);
    }
    if (listener >= 0) {
        close(listener);
    }
    if (!begun) {
        debug("cannot start a private daemon in %s", folder);
        unlink(socket);
        unlink(log);
    }
    return begun ? BEGUN : FAILED;
}

static enum begun begin_locked(int opened, const char *folder, bool waited)
{
    char socket[PATH_MAX];
    char log[PATH_MAX];
    char reason[REASON_MAX];
    struct java java;
    bool refused;
    int fd;
    if (!file_in(socket, folder, identity, ".sock") || !file_in(log, folder, identity, ".starting")) {
        return FAILED;
    }
    if (unix_connect(socket, &fd) == 0) {
        close(fd);
        return BEGUN;
    }
    /* A daemon that fails to start can lose its socket before it releases its log. Wait for it, to learn why. */
    if (daemon_log_process(log) > 0) {
        return BUSY;
    }
    if (daemon_log_failure(log, waited, reason, &refused)) {
        debug(refused ? "%s" : "cannot start a private daemon: %s", reason);
        return refused ? REFUSED : FAILED;
    }
    if (!jvm_find(&java)) {
        /* A Java program can fall back to its own JVM. */
        return jvm_exists() ? FAILED : REFUSED;
    }
    daemon_log_sweep(folder);
    return start(opened, folder, &java, socket, log);
}

/* Starts a daemon in the first usable folder, unless another process is already doing so. */
static enum begun begin(bool waited)
{
    char folder[PATH_MAX];
    for (int i = 0; i < SOCKET_FOLDERS; i++) {
        int opened = find_folder(folder, i) ? socket_folder_make(folder, user) : -1;
        if (opened >= 0) {
            enum begun begun = flock(opened, LOCK_EX | LOCK_NB) == 0 ? begin_locked(opened, folder, waited) : BUSY;
            close(opened);
            return begun;
        }
    }
    debug("cannot create the daemon's socket: this user needs write access to /run/user/UID, /dev/shm, /tmp or the %s folder. "
          "Root uses that only if no other user can change it or a folder above it", settings.for_folders ? "home" : "store's");
    return FAILED;
}

static CK_RV connect_or_start(int *fd, bool waited)
{
    for (int i = 0; i < MAX_TRIES; i++) {
        enum found found = look(fd, false);
        if (found == FOUND) {
            return CKR_OK;
        }
        waited |= found == LEFT;
        enum begun begun = found == HANGS || user != geteuid() ? FAILED : begin(waited);
        if (begun == FAILED || begun == REFUSED) {
            return begun == FAILED ? CKR_DEVICE_REMOVED : CKR_GENERAL_ERROR;
        }
        if (begun == BUSY) {
            struct timespec pause = {.tv_nsec = PAUSE_NANOSECONDS};
            nanosleep(&pause, NULL);
        }
    }
    debug("the private daemon keeps exiting: run `ferrohsm doctor` to see why");
    return CKR_DEVICE_REMOVED;
}

static CK_RV connect_again(int *fd)
{
    pthread_mutex_lock(&lock);
    CK_RV rv = connect_or_start(fd, false);
    pthread_mutex_unlock(&lock);
    return rv;
}

static CK_RV connect_to_owners(int *fd)
{
    pthread_mutex_lock(&lock);
    CK_RV rv = look(fd, true) == FOUND ? CKR_OK : CKR_DEVICE_REMOVED;
    pthread_mutex_unlock(&lock);
    return rv;
}

static CK_RV connect_to_offered(int *fd)
{
    pthread_mutex_lock(&lock);
    CK_RV rv = look(fd, false) == FOUND ? CKR_OK : CKR_DEVICE_REMOVED;
    pthread_mutex_unlock(&lock);
    return rv;
}

static void choose(const struct settings *wanted, uid_t whose)
{
    pthread_mutex_lock(&lock);
    settings = *wanted;
    identity_of(identity, wanted);
    user = whose;
    pthread_mutex_unlock(&lock);
}

CK_RV private_daemon_open(const struct settings *wanted)
{
    choose(wanted, geteuid());
    return daemon_open(connect_again);
}

CK_RV private_daemon_open_offered(const struct settings *wanted, bool offers)
{
    choose(wanted, geteuid());
    pthread_mutex_lock(&lock);
    identity_of_offered(identity);
    pthread_mutex_unlock(&lock);
    return daemon_open(offers ? connect_again : connect_to_offered);
}

int private_daemon_try(const struct settings *wanted)
{
    int fd;
    choose(wanted, geteuid());
    return connect_or_start(&fd, true) == CKR_OK ? fd : -1;
}

CK_RV private_daemon_open_owners(const struct settings *wanted, uid_t owner)
{
    choose(wanted, owner);
    return daemon_open(connect_to_owners);
}
