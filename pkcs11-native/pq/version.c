// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include <openssl/base.h>

#include "arguments.h"

NATIVE(jstring, sources)
{
    return (*env)->NewStringUTF(env, "AWS-LC " AWSLC_VERSION_NUMBER_STRING ", OpenSSL " SLH_DSA_SOURCE);
}
