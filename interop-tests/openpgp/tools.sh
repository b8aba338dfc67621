#!/bin/bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# tools.sh [TOOL...]: each release tool signs through ferrohsm-gpg after two votes, on a machine that has a key with the same user ID.
# Gradle and GoReleaser come from conda-forge, into FERROHSM_TOOLS.
tools=${FERROHSM_TOOLS:-$(cd "$(dirname "$0")/../.." && pwd)/target/openpgp}
[ -x "$tools/bin/goreleaser" ] || micromamba create -q -y -p "$tools" -c conda-forge gradle goreleaser || exit
maven_home=$HOME
# shellcheck source=interop-tests/openpgp/project.sh
. "$(dirname "$0")/project.sh"
[ $# -gt 0 ] || set -- name cancel git rpmsign debsign aptly reprepro makepkg goreleaser maven gradle

user='Acme <release@example.org>'
operator key generate --type rsa:3072 --label release --pin env:PIN >/dev/null
operator key export release --format openpgp --user-id "$user" --out release.asc --pin env:PIN
key=$(fingerprint release.asc)
ring user --import release.asc
ring job --quick-generate-key "$user" ed25519 sign never 2>/dev/null
mkdir links
ln -s "$dist/bin/ferrohsm-gpg" links/gpg
as_gpg=(env "PATH=$work/links:$PATH")
printf '%s\n' '[user]' 'name = Acme' 'email = release@example.org' >.gitconfig

mkdir -p hello/DEBIAN
printf '%s\n' 'Package: hello' 'Version: 1' "Architecture: $(dpkg --print-architecture)" "Maintainer: $user" 'Section: misc' 'Priority: optional' \
    'Description: hello' >hello/DEBIAN/control
dpkg-deb -b hello hello.deb >/dev/null

verify() {
    ring user --verify "$@" 2>verify.log || { cat verify.log; return 1; }
}

with_name() {
    echo text >text
    job 1 "${as_gpg[@]}" gpg -u release@example.org --armo --detach-sig text
    GNUPGHOME=$work/ring-user "${as_gpg[@]}" gpg --status-fd 3 --verify text.asc text 3>status 2>/dev/null
    grep -q "VALIDSIG $key" status
    "${as_gpg[@]}" gpg --armor --export "$key" | cmp - "$work/release.asc"
    "${as_gpg[@]}" gpg --list-secret-keys --keyid-format long | grep -q "^sec   rsa3072/${key:24} "
    if "${as_gpg[@]}" gpg --sign --encrypt -r "$user" text 2>/dev/null; then return 1; fi
}

with_cancel() {
    for signal in TERM KILL; do
        echo "$signal" >text
        ferrohsm-gpg -bu release text 2>job.log &
        until grep -qs Waiting job.log; do kill -0 $! && sleep 1; done
        kill -s "$signal" $!
        if wait $! 2>/dev/null; then return 1; fi
        timeout 120 sh -c 'until grep -q Withdrew job.log; do sleep 1; done'
        [ -z "$(pending)" ]
        rm job.log
    done
}

with_git() {
    git init -q .
    job 1 git -c gpg.program=ferrohsm-gpg commit -S --allow-empty -m Begin
    job 1 git -c gpg.program=ferrohsm-gpg tag -u "${key:24}!" -m Release v1
    GNUPGHOME=$work/ring-user git -c gpg.program=ferrohsm-gpg verify-commit HEAD 2>/dev/null
    GNUPGHOME=$work/ring-user git verify-tag v1 2>/dev/null
}

with_rpmsign() {
    (cd "$work" && build_rpm)
    job 1 rpmsign --addsign --define "__gpg $dist/bin/ferrohsm-gpg" --define "_gpg_name $user" "$work/hello.rpm"
    rpm --dbpath "$PWD/db" --import "$work/release.asc"
    rpm --dbpath "$PWD/db" -K "$work/hello.rpm" | grep -q 'digests signatures OK'
}

with_debsign() {
    printf '%s\n' 'Format: 3.0 (native)' 'Source: hello' 'Version: 1' "Maintainer: $user" >hello_1.dsc
    job 1 debsign -pferrohsm-gpg hello_1.dsc
    verify hello_1.dsc
}

with_aptly() {
    aptly repo create -distribution=stable ours >/dev/null 2>&1
    aptly repo add ours "$work/hello.deb" >/dev/null
    job 2 "${as_gpg[@]}" aptly publish repo -batch "-gpg-key=$key" ours
    apt_accepts release.asc '.aptly/public stable main'
    verify "$work"/.aptly/public/dists/stable/Release{.gpg,}
}

with_reprepro() {
    mkdir conf
    printf '%s\n' 'Codename: stable' "Architectures: $(dpkg --print-architecture)" 'Components: main' 'SignWith: ! sign' >conf/distributions
    # The hook is the manual's.
    # shellcheck disable=SC2016 # the backticks are Markdown's
    sed -n '/^```sh needs=reprepro/,/^```$/{/^```/!p}' "$dist/../docs/use/gpg.md" | sed s/release-openpgp/release/ >conf/sign
    chmod +x conf/sign
    job 2 reprepro includedeb stable "$work/hello.deb"
    apt_accepts release.asc 'with-reprepro stable main'
    verify dists/stable/Release{.gpg,}
}

with_makepkg() {
    local as_user=()
    printf '%s\n' pkgname=hello pkgver=1 pkgrel=1 'arch=(any)' 'package() { :; }' >PKGBUILD
    # makepkg refuses to run as root. It wants pacman, but only for dependencies.
    if [ "$(id -u)" = 0 ]; then
        chmod a+x "$work"
        chown nobody .
        as_user=(setpriv --reuid=nobody --clear-groups --regid=nogroup)
    fi
    job 1 "${as_user[@]}" "${as_gpg[@]}" PACMAN=true PKGEXT=.pkg.tar.gz makepkg --nodeps --sign --key "$key"
    verify hello-1-1-any.pkg.tar.gz{.sig,}
}

with_goreleaser() {
    cat >.goreleaser.yaml <<END
version: 2
project_name: hello
builds: [{skip: true}]
source: {enabled: true}
signs:
  - cmd: ferrohsm-gpg
    artifacts: checksum
    args: [--batch, --local-user, "$key", --output, "\${signature}", --detach-sign, "\${artifact}"]
END
    git init -q .
    git add .
    git commit -qm Begin
    git remote add origin "$PWD"
    job 1 "$tools/bin/goreleaser" release --snapshot
    verify dist/*checksums.txt{.sig,}
}

with_maven() {
    echo '<project><modelVersion>4.0.0</modelVersion><groupId>org.example</groupId><artifactId>hello</artifactId><version>1</version>
        <packaging>pom</packaging></project>' >pom.xml
    job 1 env "HOME=$maven_home" mvn -B org.apache.maven.plugins:maven-gpg-plugin:3.2.7:sign -Dgpg.executable=ferrohsm-gpg "-Dgpg.keyname=$key"
    verify target/hello-1.pom{.asc,}
}

with_gradle() {
    echo text >text
    touch settings.gradle
    printf '%s\n' "plugins { id 'signing' }" 'signing { useGpgCmd() }' "tasks.register('signText', Sign) { sign file('text') }" >build.gradle
    printf 'signing.gnupg.%s\n' executable=ferrohsm-gpg "keyName=${key:32}" passphrase=unused >gradle.properties
    job 1 env "JAVA_HOME=$tools/lib/jvm" "$tools/bin/gradle" --offline --no-daemon --gradle-user-home "$work/gradle" signText
    verify text.asc text
}

for tool; do
    mkdir "$work/with-$tool"
    cd "$work/with-$tool"
    "with_$tool"
    echo "$tool: ok"
done
