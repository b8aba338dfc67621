// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* libferrohsm-tls.so, with an OpenSSL that shares nothing with the host's (docs/adr/0037-the-network-client-in-c.md). */
#include "tls.h"

#include <errno.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "os/sockets.h"

struct tls {
    SSL *ssl;
    int fd;
    int socket_error;
};

/* Threads share it while they are in OpenSSL. A fork takes it alone, so that the child finds none of OpenSSL's locks held. */
static pthread_rwlock_t computing = PTHREAD_RWLOCK_INITIALIZER;
/* That lock prefers readers. So that busy threads cannot starve a fork, new ones wait for `forking` while `fork_waits` is set. */
static pthread_mutex_t forking = PTHREAD_MUTEX_INITIALIZER;
static atomic_bool fork_waits;
static pthread_once_t once = PTHREAD_ONCE_INIT;
static pthread_key_t thread_key;
static BIO_METHOD *socket_method;

/* The context for the certificates that were used last, because a bundle takes long to parse. */
static pthread_mutex_t context_lock = PTHREAD_MUTEX_INITIALIZER;
static SSL_CTX *context;
static char *context_pem;

static void before_fork(void)
{
    pthread_mutex_lock(&forking);
    fork_waits = true;
    pthread_rwlock_wrlock(&computing);
}

static void in_parent(void)
{
    pthread_rwlock_unlock(&computing);
    fork_waits = false;
    pthread_mutex_unlock(&forking);
}

static void in_child(void)
{
    computing = (pthread_rwlock_t) PTHREAD_RWLOCK_INITIALIZER;
    fork_waits = false;
    pthread_mutex_unlock(&forking);
}

static void share(void)
{
    if (fork_waits) {
        pthread_mutex_lock(&forking);
        pthread_mutex_unlock(&forking);
    }
    pthread_rwlock_rdlock(&computing);
}

/* OpenSSL would do this itself, but not under our lock. */
static void thread_ends(void *unused)
{
    (void) unused;
    share();
    OPENSSL_thread_stop();
    pthread_rwlock_unlock(&computing);
}

static int transferred(BIO *bio, ssize_t count, int direction)
{
    struct tls *tls = BIO_get_data(bio);
    BIO_clear_retry_flags(bio);
    if (count < 0 && (errno == EAGAIN || errno == EINTR)) {
        BIO_set_flags(bio, direction | BIO_FLAGS_SHOULD_RETRY);
    } else if (count < 0) {
        tls->socket_error = errno;
    }
    return (int) count;
}

/* OpenSSL's own BIO uses write(), which raises SIGPIPE. */
static int socket_write(BIO *bio, const char *bytes, int length)
{
    const struct tls *tls = BIO_get_data(bio);
    return transferred(bio, os_send(tls->fd, bytes, (size_t) length), BIO_FLAGS_WRITE);
}

static int socket_read(BIO *bio, char *bytes, int room)
{
    const struct tls *tls = BIO_get_data(bio);
    return transferred(bio, os_receive(tls->fd, bytes, (size_t) room), BIO_FLAGS_READ);
}

static long socket_control(BIO *bio, int command, long number, void *pointer)
{
    (void) bio;
    (void) number;
    (void) pointer;
    return command == BIO_CTRL_FLUSH;
}

/* The key comes first, so that its destructor runs before OpenSSL's. */
static void start(void)
{
    if (pthread_key_create(&thread_key, thread_ends) != 0 || OPENSSL_init_ssl(OPENSSL_INIT_NO_LOAD_CONFIG | OPENSSL_INIT_NO_ATEXIT, NULL) != 1) {
        return;
    }
    socket_method = BIO_meth_new(BIO_TYPE_SOURCE_SINK, "socket");
    if (socket_method != NULL) {
        BIO_meth_set_write(socket_method, socket_write);
        BIO_meth_set_read(socket_method, socket_read);
        BIO_meth_set_ctrl(socket_method, socket_control);
    }
}

__attribute__((constructor)) static void watch_forks(void)
{
    pthread_atfork(before_fork, in_parent, in_child);
}

static void enter(void)
{
    share();
    pthread_once(&once, start);
    if (socket_method != NULL) {
        pthread_setspecific(thread_key, &thread_key);
        ERR_clear_error();
    }
}

static void leave(void)
{
    pthread_rwlock_unlock(&computing);
}

/* Without it, a block that claims to be encrypted makes OpenSSL ask at the terminal. */
static int no_password(char *buffer, int size, int writing, void *argument)
{
    (void) buffer;
    (void) size;
    (void) writing;
    (void) argument;
    return -1;
}

static bool trust(SSL_CTX *made, const char *pem)
{
    BIO *text = BIO_new_mem_buf(pem, -1);
    bool any = false;
    X509 *certificate;
    while (text != NULL && (certificate = PEM_read_bio_X509(text, NULL, no_password, NULL)) != NULL) {
        any |= X509_STORE_add_cert(SSL_CTX_get_cert_store(made), certificate) == 1;
        X509_free(certificate);
    }
    BIO_free(text);
    return any && ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
}

static SSL_CTX *new_context(const char *pem)
{
    SSL_CTX *made = SSL_CTX_new(TLS_client_method());
    if (made == NULL || SSL_CTX_set_min_proto_version(made, TLS1_3_VERSION) != 1 || !trust(made, pem)) {
        SSL_CTX_free(made);
        return NULL;
    }
    SSL_CTX_set_verify(made, SSL_VERIFY_PEER, NULL);
    SSL_CTX_set_security_level(made, 2);
    /* As in Java, every certificate of the file is an anchor, whoever has signed it. */
    X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(made), X509_V_FLAG_PARTIAL_CHAIN);
    SSL_CTX_set_options(made, SSL_OP_CLEANSE_PLAINTEXT);
    SSL_CTX_set_mode(made, SSL_MODE_ENABLE_PARTIAL_WRITE);
    SSL_CTX_set_session_cache_mode(made, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_read_ahead(made, 1);
    return made;
}

static SSL *new_ssl(const char *pem)
{
    pthread_mutex_lock(&context_lock);
    if (context == NULL || context_pem == NULL || strcmp(context_pem, pem) != 0) {
        SSL_CTX_free(context);
        free(context_pem);
        context = new_context(pem);
        context_pem = strdup(pem);
    }
    SSL *ssl = context == NULL ? NULL : SSL_new(context);
    pthread_mutex_unlock(&context_lock);
    return ssl;
}

/* RFC 6066 allows no address as the server's name. */
static bool expect_name(SSL *ssl, const char *name)
{
    SSL_set_hostflags(ssl, X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
    return X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), name) == 1
        || (name[0] != '\0' && name[0] != '.' && X509_VERIFY_PARAM_set1_host(SSL_get0_param(ssl), name, 0) == 1
            && SSL_set_tlsext_host_name(ssl, name) == 1);
}

static const char *prepare(struct tls *tls, const char *pem, const char *name)
{
    if (socket_method == NULL) {
        return "OpenSSL did not start";
    }
    tls->ssl = new_ssl(pem);
    if (tls->ssl == NULL) {
        return "a certificate of the CA is damaged: copy the file again";
    }
    BIO *bio = BIO_new(socket_method);
    if (bio == NULL) {
        return "there is not enough memory";
    }
    BIO_set_data(bio, tls);
    BIO_set_init(bio, 1);
    SSL_set_bio(tls->ssl, bio, bio);
    SSL_set_connect_state(tls->ssl);
    return expect_name(tls->ssl, name) ? NULL : "no certificate can have this name";
}

const char *ferrohsm_tls_version(void)
{
    return OpenSSL_version(OPENSSL_VERSION);
}

struct tls *ferrohsm_tls_open(int fd, const char *pem, const char *name, char reason[TLS_REASON_SIZE])
{
    struct tls *tls = calloc(1, sizeof *tls);
    const char *problem = "there is not enough memory";
    if (tls != NULL) {
        tls->fd = fd;
        enter();
        problem = prepare(tls, pem, name);
        leave();
    }
    if (problem != NULL) {
        snprintf(reason, TLS_REASON_SIZE, "%s", problem);
        ferrohsm_tls_close(tls);
        return NULL;
    }
    return tls;
}

static void explain_certificate(const struct tls *tls, long result, char reason[TLS_REASON_SIZE])
{
    const char *name = SSL_get_servername(tls->ssl, TLSEXT_NAMETYPE_host_name);
    switch (result) {
    case X509_V_ERR_HOSTNAME_MISMATCH:
    case X509_V_ERR_IP_ADDRESS_MISMATCH:
        snprintf(reason, TLS_REASON_SIZE, "its certificate is not for %.150s: set `name` in the file to a name that it has", name == NULL ? "this address" : name);
        break;
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:
        snprintf(reason, TLS_REASON_SIZE, "its certificate was not issued by the CA in the file");
        break;
    case X509_V_ERR_CERT_HAS_EXPIRED:
        snprintf(reason, TLS_REASON_SIZE, "its certificate or the CA's has expired, by this machine's clock");
        break;
    case X509_V_ERR_CERT_NOT_YET_VALID:
        snprintf(reason, TLS_REASON_SIZE, "its certificate or the CA's is not valid yet, by this machine's clock");
        break;
    default:
        snprintf(reason, TLS_REASON_SIZE, "its certificate is not accepted: %s", X509_verify_cert_error_string(result));
        break;
    }
}

static ssize_t failure(const struct tls *tls, char reason[TLS_REASON_SIZE])
{
    int error = SSL_get_error(tls->ssl, 0);
    if (error == SSL_ERROR_WANT_READ || error == SSL_ERROR_WANT_WRITE) {
        return error == SSL_ERROR_WANT_READ ? TLS_WANTS_INPUT : TLS_WANTS_OUTPUT;
    }
    if (SSL_get_verify_result(tls->ssl) != X509_V_OK) {
        explain_certificate(tls, SSL_get_verify_result(tls->ssl), reason);
        return TLS_UNTRUSTED;
    }
    int cause = ERR_GET_REASON(ERR_peek_error());
    if (cause == SSL_R_WRONG_VERSION_NUMBER || cause == SSL_R_UNSUPPORTED_PROTOCOL || cause == SSL_R_TLSV1_ALERT_PROTOCOL_VERSION) {
        snprintf(reason, TLS_REASON_SIZE, "it does not speak TLS 1.3: check that the port is that of serve.listen-remote");
        return TLS_UNTRUSTED;
    }
    const char *text = error == SSL_ERROR_SSL ? ERR_reason_error_string(ERR_peek_error()) : NULL;
    snprintf(reason, TLS_REASON_SIZE, "%s", tls->socket_error != 0 ? os_socket_error(tls->socket_error) : text != NULL ? text : "it closed the connection");
    return TLS_BROKEN;
}

ssize_t ferrohsm_tls_write(struct tls *tls, const void *bytes, size_t length, char reason[TLS_REASON_SIZE])
{
    size_t count;
    enter();
    ssize_t result = SSL_write_ex(tls->ssl, bytes, length, &count) == 1 ? (ssize_t) count : failure(tls, reason);
    leave();
    return result;
}

ssize_t ferrohsm_tls_read(struct tls *tls, void *bytes, size_t room, char reason[TLS_REASON_SIZE])
{
    size_t count;
    enter();
    ssize_t result = SSL_read_ex(tls->ssl, bytes, room, &count) == 1 ? (ssize_t) count : failure(tls, reason);
    leave();
    return result;
}

void ferrohsm_tls_close(struct tls *tls)
{
    if (tls != NULL) {
        enter();
        SSL_free(tls->ssl);
        leave();
        free(tls);
    }
}
