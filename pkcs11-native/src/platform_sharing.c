// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* What the daemon shares with its clients, and keeps from everybody: more of org.ferrohsm.bridge.platform.LibC, with the conventions of platform.c. */
#include <errno.h>
#include <fcntl.h>
#include <jni.h>
#include <limits.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

#include "mailbox.h"

/* They are declared in Java, and most need neither of JNI's two arguments. */
#pragma GCC diagnostic ignored "-Wmissing-prototypes"
#pragma GCC diagnostic ignored "-Wunused-parameter"
#define NATIVE(type, name) JNIEXPORT type JNICALL Java_org_ferrohsm_bridge_platform_LibC_##name

/* NULL unless the range lies in a direct buffer. */
static unsigned char *range(JNIEnv *env, jobject buffer, jint at, jint length)
{
    unsigned char *bytes = (*env)->GetDirectBufferAddress(env, buffer);
    return bytes == NULL || at < 0 || length < 0 || (jlong) at + length > (*env)->GetDirectBufferCapacity(env, buffer) ? NULL : bytes + at;
}

static struct mailbox *mailbox_at(jlong address)
{
    return (struct mailbox *) (intptr_t) address;
}

NATIVE(jint, openForReading)(JNIEnv *env, jobject self, jbyteArray path)
{
    char name[PATH_MAX] = {0};
    jsize length = (*env)->GetArrayLength(env, path);
    if ((size_t) length >= sizeof name) {
        return -ENAMETOOLONG;
    }
    (*env)->GetByteArrayRegion(env, path, 0, length, (jbyte *) name);
    int fd = open(name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
    return fd < 0 ? -errno : fd;
}

/* As send, with a descriptor. It is left out if clients have too many unread ones. */
NATIVE(jint, sendWith)(JNIEnv *env, jobject self, jint fd, jobject from, jint at, jint length, jint descriptor)
{
    struct iovec part = {range(env, from, at, length), (size_t) length};
    if (part.iov_base == NULL) {
        return -EINVAL;
    }
    _Alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof descriptor)] = {0};
    struct msghdr message = {.msg_iov = &part, .msg_iovlen = 1, .msg_control = control, .msg_controllen = sizeof control};
    struct cmsghdr *passed = CMSG_FIRSTHDR(&message);
    passed->cmsg_len = CMSG_LEN(sizeof descriptor);
    passed->cmsg_level = SOL_SOCKET;
    passed->cmsg_type = SCM_RIGHTS;
    memcpy(CMSG_DATA(passed), &descriptor, sizeof descriptor);
    ssize_t count;
    do {
        count = sendmsg(fd, &message, MSG_NOSIGNAL);
        if (count < 0 && errno == ETOOMANYREFS) {
            count = send(fd, part.iov_base, part.iov_len, MSG_NOSIGNAL);
        }
    } while (count < 0 && errno == EINTR);
    return count < 0 ? -errno : (jint) count;
}

/* One page that is never swapped out, dumped or freed; null if the system does not allow it. */
NATIVE(jobject, lockedPage)(JNIEnv *env, jobject self)
{
    size_t size = (size_t) sysconf(_SC_PAGESIZE);
    void *page = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (page == MAP_FAILED) {
        return NULL;
    }
    if (mlock(page, size) != 0 || madvise(page, size, MADV_DONTDUMP) != 0 || madvise(page, size, MADV_DONTFORK) != 0) {
        munmap(page, size);
        return NULL;
    }
    return (*env)->NewDirectByteBuffer(env, page, (jlong) size);
}

NATIVE(jint, createMailbox)(JNIEnv *env, jobject self)
{
    return mailbox_create();
}

/* Its address, or 0. */
NATIVE(jlong, mapMailbox)(JNIEnv *env, jobject self, jint fd)
{
    return (jlong) (intptr_t) mailbox_map(fd);
}

NATIVE(void, unmapMailbox)(JNIEnv *env, jobject self, jlong address, jboolean frees)
{
    if (frees) {
        mailbox_wipe(mailbox_at(address));
        mailbox_free(mailbox_at(address));
    }
    mailbox_unmap(mailbox_at(address));
}

NATIVE(jboolean, awaitRequest)(JNIEnv *env, jobject self, jlong address, jlong nanos)
{
    return mailbox_await(mailbox_at(address), MAIL_REQUEST, (uint64_t) nanos);
}

/* Copies the request into a buffer that has room for any, and returns its length; -EMSGSIZE if it comes over the socket. */
NATIVE(jint, takeRequest)(JNIEnv *env, jobject self, jlong address, jobject into, jint at)
{
    unsigned char *bytes = range(env, into, at, (jint) MAILBOX_CAPACITY);
    if (bytes == NULL) {
        return -EINVAL;
    }
    size_t length = mailbox_length(mailbox_at(address));
    mailbox_take(mailbox_at(address), MAIL_REQUEST, bytes, length > MAILBOX_CAPACITY ? 0 : length);
    return length > MAILBOX_CAPACITY ? -EMSGSIZE : (jint) length;
}

/* 1 if the client must be woken, otherwise 0. */
NATIVE(jint, postAnswer)(JNIEnv *env, jobject self, jlong address, jobject from, jint at, jint length)
{
    const unsigned char *bytes = range(env, from, at, length);
    return bytes == NULL ? -EINVAL : mailbox_post(mailbox_at(address), MAIL_ANSWER, bytes, (size_t) length);
}
