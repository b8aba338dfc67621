#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# toolchains.sh FOLDER: installs GCC and Maven for a system whose own are too old. Put FOLDER/bin first on the PATH afterwards.
# It needs micromamba, which fetches GCC and an earlier Maven from conda-forge. That Maven then fetches the required one.
set -eu
GCC=16
MAVEN=3.10.3

[ $# = 1 ] || { echo "usage: toolchains.sh FOLDER" >&2; exit 2; }
command -v micromamba >/dev/null || { echo "Install micromamba, which fetches GCC from conda-forge." >&2; exit 1; }
# The machine's own JDK, if it has one, trusts the certificates of the machine's proxies and mirrors.
jdk=$("$(dirname "$0")/../scripts/build-java.sh" 2>/dev/null || true)
mkdir -p "$1/bin"
cd "$1"
folder=$PWD
case $folder in
    *[!A-Za-z0-9/._-]*) echo "GCC cannot run from \"$folder\": choose a path with only letters, digits and / . _ -" >&2; exit 2 ;;
esac

conda() {
    prefix=$folder/$1
    shift
    micromamba create --quiet --yes --prefix "$prefix" --override-channels -c conda-forge "$@"
}

machine=$(uname -m)
conda gcc "gcc_impl_linux-$(echo "$machine" | sed s/x86_64/64/)=$GCC"
# conda-forge's GCC makes every program search its folder for libraries. Only programs with sanitizers need that.
sed -i 's/%{!static:-rpath /%{fsanitize=*:-rpath /' gcc/lib/gcc/*/*/specs
for name in cc gcc; do
    # The sysroot selects the system's headers and libraries instead of conda-forge's.
    printf '#!/bin/sh\nexec %s --sysroot=/ "$@"\n' "$folder/gcc/bin/$machine-conda-linux-gnu-gcc" >"bin/$name"
    chmod 755 "bin/$name"
done

conda earlier-maven maven
JAVA_HOME=${jdk:-$folder/earlier-maven/lib/jvm} earlier-maven/bin/mvn -q -B -ntp -U \
    org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy "-Dartifact=org.apache.maven:apache-maven:$MAVEN:tar.gz:bin" "-DoutputDirectory=$folder"
tar -xf "apache-maven-$MAVEN-bin.tar.gz"
ln -sf "../apache-maven-$MAVEN/bin/mvn" bin/mvn
rm -rf earlier-maven "apache-maven-$MAVEN-bin.tar.gz"
echo "Installed GCC $GCC and Maven $MAVEN. Now run: export PATH=$folder/bin:\$PATH"
