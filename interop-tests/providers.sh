#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# providers.sh FOLDER COMMAND...: puts pkcs11-provider and newer programs than Debian's into FOLDER. Then runs COMMAND, with the
# options that WebServersIT takes, for Debian's programs, for a current nginx and curl, and for OpenSSL 4.
set -eu
folder=$(realpath -m "$1")
shift

from_conda() {
    prefix=$folder/$1
    shift
    [ -x "$prefix/bin/openssl" ] || micromamba create --quiet --yes --prefix "$prefix" --override-channels -c conda-forge "$@"
}

if ! command -v micromamba >/dev/null; then
    echo "This check needs micromamba, to install OpenSSL 4, nginx and curl." >&2
    exit 1
fi
"$(dirname "$0")/backports.sh" "$folder/debian" pkcs11-provider
from_conda current openssl=3 nginx curl
from_conda openssl4 openssl=4

provider=$(echo "$folder"/debian/usr/lib/*/ossl-modules)
# conda-forge's bin/nginx is a script that sets the prefix itself.
for programs in /usr/bin "$folder/current/sbin:$folder/current/bin" "$folder/openssl4/bin"; do
    PATH=$programs openssl version
    "$@" "-Dferrohsm.provider=$provider" "-Dferrohsm.programs=$programs"
done
