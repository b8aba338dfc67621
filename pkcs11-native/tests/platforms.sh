#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
# platforms.sh SOURCES: only os.h and the files in os test for a platform.
set -eu
cd "$1"
if grep -rnE --exclude=os.h --exclude-dir=os '\b_+(WIN(32|64)|MINGW|MSC_VER|CYGWIN|APPLE|MACH|linux|unix|GLIBC)|\bTARGET_OS_' .; then
    echo "these lines test for a platform: put what differs behind $1/os.h" >&2
    exit 1
fi
