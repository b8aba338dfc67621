#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# install.sh PACKAGE: installs it in a new project outside the checkout, checks the types of all the README's examples
# against it, and runs the first. It needs a service.
set -eu
package=$(realpath "$1") sdk=$(realpath "$(dirname "$0")/..")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
echo '{"type": "module"}' >package.json
npm install --offline --no-audit --no-fund --loglevel=error "$package" >/dev/null
ln -s "$sdk/node_modules/jose" node_modules/
awk '/^```ts/ { inside = 1; next } inside && /^```/ { exit } inside' "$sdk/README.md" >first.ts
awk '/^```/ { inside = $0 == "```ts"; next } inside' "$sdk/README.md" >all.ts
"$sdk/node_modules/.bin/tsc" --strict --module nodenext --lib es2024,dom --types node --typeRoots "$sdk/node_modules/@types" first.ts all.ts
node first.js | grep -x 'verified: true'
