#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# copyright.sh PACKAGE OPENSSL: the copyright file of a Debian package, with the licenses of the libraries in it. OPENSSL is a version.
lib=$(dirname "$0")/../../admin-cli/src/dist/lib

# notices FILE: the notices of the library in that row of native-libraries.tsv, as the text of a field
notices() {
    sed 's/[[:space:]]*$//; s/^$/./; s/^/ /' "$lib/$(awk -F '\t' -v file="$1" '$1 == file { print $7 }' "$lib/native-libraries.tsv")"
}

cat <<END
Format: https://www.debian.org/doc/packaging-manuals/copyright-format/1.0/
Upstream-Name: FerroHSM
END
awk -F '\t' -v package="$1" -v openssl="$2" '!/^#/ && package == ($1 == "ferrohsm-tls" ? "libferrohsm-tls" : "libferrohsm-java") {
    if (!rows++) print "Comment: This package contains native code of these projects."
    print " - " $3 " " ($4 == "-" ? openssl : $4) " (" $5 ") " $8
}' "$lib/native-libraries.tsv"
cat <<END

Files: *
Copyright: 2026 The FerroHSM authors
License: Apache-2.0
 On Debian systems the full text of the Apache License, version 2.0, is in /usr/share/common-licenses/Apache-2.0.
END
case $1 in
    ferrohsm-runtime)
        cat <<END

Files: usr/lib/jvm/ferrohsm-runtime/*
Copyright: 1993-2026 Oracle and/or its affiliates, and others
License: GPL-2 with Classpath exception
 On Debian systems the full text of the GNU General Public License, version 2, is in /usr/share/common-licenses/GPL-2. As a
 special exception, linking this library with other modules does not put them under that license; the exact words, and the
 licenses of all parts, are in usr/lib/jvm/ferrohsm-runtime/legal.
END
        ;;
    libferrohsm-tls)
        cat <<END

Files: usr/lib/ferrohsm/lib/native/libferrohsm-tls.so
Copyright: 2026 The FerroHSM authors
 1998-2026 The OpenSSL Project Authors
 1995-1998 Eric A. Young, Tim J. Hudson
License: Apache-2.0
 On Debian systems the full text of the Apache License, version 2.0, is in /usr/share/common-licenses/Apache-2.0.
Comment: It contains OpenSSL, from version $2 of the source package openssl.
END
        ;;
    libferrohsm-java)
        cat <<END

Files: usr/lib/ferrohsm/lib/java/bc*.jar
Copyright: 2000-2026 The Legion of the Bouncy Castle Inc.
License: MIT
 Permission is hereby granted, free of charge, to any person obtaining a copy of this software and associated documentation
 files (the "Software"), to deal in the Software without restriction, including without limitation the rights to use, copy,
 modify, merge, publish, distribute, sublicense, and/or sell copies of the Software, and to permit persons to whom the
 Software is furnished to do so, subject to the following conditions: The above copyright notice and this permission notice
 shall be included in all copies or substantial portions of the Software. THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY
 OF ANY KIND, EXPRESS OR IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY, FITNESS FOR A PARTICULAR
 PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
 LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM, OUT OF OR IN CONNECTION WITH THE SOFTWARE OR
 THE USE OR OTHER DEALINGS IN THE SOFTWARE.
Comment: The other libraries there (SQLite JDBC, Jackson, JNR, Endive) are under the Apache License 2.0,
 SLF4J, jnr-x86asm and the SLIP-39 word list in hsm-core (by SatoshiLabs) under the license above; SQLite itself is in the public domain.

Files: usr/lib/ferrohsm/lib/java/AmazonCorrettoCryptoProvider-*.jar usr/lib/ferrohsm/lib/native/libamazonCorrettoCryptoProvider.so
Copyright: Amazon.com, Inc. or its affiliates
 The OpenSSL Project, Eric Young, Google Inc. and the fiat-crypto authors
License: Apache-2.0 and ISC and OpenSSL and MIT
 The provider is under the Apache License, version 2.0, which Debian systems have in /usr/share/common-licenses/Apache-2.0.
 The GCC Runtime Library Exception puts no conditions on its copy of libstdc++ and libgcc. These are the notices of its AWS-LC:
 .
$(notices amazonCorrettoCryptoProvider | sed '/^ Licenses for support code/,/^ ISC license for AWS-LC content/{/^ ISC license for/!d;}')

Files: usr/lib/ferrohsm/lib/native/libjffi-*.so
Copyright: The jffi authors
 Anthony Green, Red Hat, Inc. and others
License: Apache-2.0 and MIT
 jffi is under the Apache License, version 2.0, which Debian systems have in /usr/share/common-licenses/Apache-2.0.
 This is the notice of its libffi:
 .
$(notices jffi)

Files: usr/lib/ferrohsm/lib/native/libferrohsm-pq.*
Copyright: 2026 The FerroHSM authors
 Amazon.com, Inc. or its affiliates
 The mlkem-native and mldsa-native project authors
 1998-2026 The OpenSSL Project Authors
 1995-1998 Eric A. Young
 2014-2026 Google Inc.
License: Apache-2.0 and ISC
 On Debian systems the full text of the Apache License, version 2.0, is in /usr/share/common-licenses/Apache-2.0.
 .
 Permission to use, copy, modify, and/or distribute this software for any purpose with or without fee is hereby granted, provided
 that the above copyright notice and this permission notice appear in all copies. THE SOFTWARE IS PROVIDED "AS IS" AND THE AUTHOR
 DISCLAIMS ALL WARRANTIES WITH REGARD TO THIS SOFTWARE INCLUDING ALL IMPLIED WARRANTIES OF MERCHANTABILITY AND FITNESS. IN NO EVENT
 SHALL THE AUTHOR BE LIABLE FOR ANY SPECIAL, DIRECT, INDIRECT, OR CONSEQUENTIAL DAMAGES OR ANY DAMAGES WHATSOEVER RESULTING FROM
 LOSS OF USE, DATA OR PROFITS, WHETHER IN AN ACTION OF CONTRACT, NEGLIGENCE OR OTHER TORTIOUS ACTION, ARISING OUT OF OR IN
 CONNECTION WITH THE USE OR PERFORMANCE OF THIS SOFTWARE.
Comment: It contains parts of AWS-LC and OpenSSL. libferrohsm-pq.licence has AWS-LC's notices.

Files: usr/lib/ferrohsm/lib/java/asm-*.jar
Copyright: 2000-2011 INRIA, France Telecom
License: BSD-3-Clause
 The conditions and the disclaimer of BSD-2-Clause below, and this condition:
 .
 3. Neither the name of the copyright holders nor the names of its
    contributors may be used to endorse or promote products derived from
    this software without specific prior written permission.

Files: usr/lib/ferrohsm/lib/java/postgresql-*.jar
Copyright: 1997 PostgreSQL Global Development Group
 2017-2019 OnGres, Inc.
License: BSD-2-Clause
 Redistribution and use in source and binary forms, with or without
 modification, are permitted provided that the following conditions are met:
 .
 1. Redistributions of source code must retain the above copyright notice,
    this list of conditions and the following disclaimer.
 2. Redistributions in binary form must reproduce the above copyright notice,
    this list of conditions and the following disclaimer in the documentation
    and/or other materials provided with the distribution.
 .
 THIS SOFTWARE IS PROVIDED BY THE COPYRIGHT HOLDERS AND CONTRIBUTORS "AS IS"
 AND ANY EXPRESS OR IMPLIED WARRANTIES, INCLUDING, BUT NOT LIMITED TO, THE
 IMPLIED WARRANTIES OF MERCHANTABILITY AND FITNESS FOR A PARTICULAR PURPOSE
 ARE DISCLAIMED. IN NO EVENT SHALL THE COPYRIGHT OWNER OR CONTRIBUTORS BE
 LIABLE FOR ANY DIRECT, INDIRECT, INCIDENTAL, SPECIAL, EXEMPLARY, OR
 CONSEQUENTIAL DAMAGES (INCLUDING, BUT NOT LIMITED TO, PROCUREMENT OF
 SUBSTITUTE GOODS OR SERVICES; LOSS OF USE, DATA, OR PROFITS; OR BUSINESS
 INTERRUPTION) HOWEVER CAUSED AND ON ANY THEORY OF LIABILITY, WHETHER IN
 CONTRACT, STRICT LIABILITY, OR TORT (INCLUDING NEGLIGENCE OR OTHERWISE)
 ARISING IN ANY WAY OUT OF THE USE OF THIS SOFTWARE, EVEN IF ADVISED OF THE
 POSSIBILITY OF SUCH DAMAGE.
END
        ;;
esac
