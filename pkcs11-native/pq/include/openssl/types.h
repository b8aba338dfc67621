// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/*
 * What OpenSSL's SLH-DSA needs beyond AWS-LC's headers, against which it is compiled. OpenSSL's own headers exist only after its
 * whole build has been configured.
 */
#ifndef FERROHSM_PQ_TYPES_H
#define FERROHSM_PQ_TYPES_H

#include <openssl/base.h>
#include <openssl/mem.h>

#define ossl_inline inline
#define ossl_unused __attribute__((unused))
#define __owur __attribute__((warn_unused_result))

typedef struct ossl_lib_ctx_st OSSL_LIB_CTX;
typedef struct ossl_param_st OSSL_PARAM;
typedef struct evp_mac_st EVP_MAC;
typedef struct evp_mac_ctx_st EVP_MAC_CTX;

/* Sets are found by name, so these numbers are never read. */
enum {
    NID_SLH_DSA_SHA2_128s,
    NID_SLH_DSA_SHA2_128f,
    NID_SLH_DSA_SHA2_192s,
    NID_SLH_DSA_SHA2_192f,
    NID_SLH_DSA_SHA2_256s,
    NID_SLH_DSA_SHA2_256f,
    NID_SLH_DSA_SHAKE_128s,
    NID_SLH_DSA_SHAKE_128f,
    NID_SLH_DSA_SHAKE_192s,
    NID_SLH_DSA_SHAKE_192f,
    NID_SLH_DSA_SHAKE_256s,
    NID_SLH_DSA_SHAKE_256f,
};

#endif
