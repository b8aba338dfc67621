// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* All that OpenSSL's packet.c uses of this header. */
#define ossl_assert(condition) ((condition) != 0)
