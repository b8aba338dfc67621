#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# install-test.sh FEED: installs the package into a new project outside the checkout, and runs the README's first example.
set -eu
here=$(cd "$(dirname "$0")" && pwd -P)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# An empty cache, or NuGet would take the package of an earlier run.
export NUGET_PACKAGES="$work/packages"
first() {
    awk -v start="\`\`\`$1" 'inside && /^```/ { exit } inside { print } $0 == start { inside = 1 }' "$here/README.md"
}

# This folder stands for nuget.org, where somebody else has published a package of the same name and version.
mkdir "$work/example" "$work/public"
echo 'not our package' >"$work/public/FerroHsm.1.2.0.nupkg"
sed "s|<clear />|&<add key=\"nuget.org\" value=\"$work/public\" />|" "$here/nuget.config" >"$work/nuget.config"
cd "$work/example"
first xml | sed "s|/path/to/[^\"]*|$1|" >nuget.config
"$here/dotnet.sh" new console --no-restore --no-update-check >/dev/null
first csharp >Program.cs
first sh | sed 's/^dotnet //' | xargs "$here/dotnet.sh" >&2
"$here/dotnet.sh" run --property:UseAppHost=false | tee output
grep -qx 'verified: True' output
