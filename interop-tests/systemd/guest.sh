#!/bin/bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# The parts of run.sh that run in a machine. PART names one. Commands that root would type begin with `typed`; the rest stands in for
# people and for other machines: the git server, the backups' disk, the safe and PostgreSQL.
set -Eeuo pipefail
[ -e /trial/guest.sh ] || { echo "This installs packages and creates accounts: start it through run.sh." >&2; exit 2; }
trap 'echo "FAILED in line $LINENO: $BASH_COMMAND"; journalctl --no-pager -n 30 -u "ferrohsm*"' ERR
export PIN=24681357 SO_PIN=97531864 PASSPHRASE=correct-horse DEBIAN_FRONTEND=noninteractive
shared=/mnt/shared
people=$shared/people
url=https://hsm.example.org
ca=$shared/ca.crt
anchor=git@localhost:$shared/anchor.git
count=0

typed() {
    count=$((count + 1))
    echo "# $*"
    "$@"
}

# ends CODE COMMAND...
ends() {
    local status=0
    "${@:2}" || status=$?
    [ "$status" = "$1" ] || { echo "It ended with $status, not with $1: ${*:2}"; return 1; }
}

# says TEXT COMMAND...
says() {
    "${@:2}" >/tmp/said 2>&1 || true
    cat /tmp/said
    grep -q -- "$1" /tmp/said
}

person() { runuser -u nobody -- env HOME=$people FERROHSM_CONF=/dev/null FERROHSM_CA_FILE=$ca "$@"; }

# Recording the classes that the command loads would take longer under emulation than any part, so the lists stay empty.
install_from() {
    local name
    for name in ferrohsm ferrohsm-cli; do
        install -D -m 644 /dev/null /usr/lib/ferrohsm/lib/java/$name.classlist
    done
    dpkg -i "$shared/$1"/*.deb </dev/null >/tmp/dpkg.log 2>&1 || { cat /tmp/dpkg.log; return 1; }
}

# await TEXT FILE: while the job runs
await() {
    until grep -qs -- "$1" "$2"; do
        kill -0 "$job" 2>/dev/null || grep -qs -- "$1" "$2" || { cat "$2"; return 1; }
        sleep 1
    done
}

# approve LOG [OPTION...]: Ann and Bob approve the request of the waiting job, from their own machines
approve() {
    await "$url/#/requests/" "$1"
    for name in ann bob; do
        person ferrohsm approval approve "$(grep -o -m 1 "$url/#/requests/[0-9a-f-]*" "$1")" --key "$people/$name.key" \
            --passphrase env:PASSPHRASE --yes "${@:2}" >/tmp/vote 2>&1 || { cat /tmp/vote; return 1; }
    done
    wait "$job" || { cat "$1"; return 1; }
}

# The release job signs, and two people approve.
sign() {
    cd $people
    echo "$PART" >SHA256SUMS
    rm -f SHA256SUMS.sig
    person env FERROHSM_CREDENTIAL_FILE=ci.token ferrohsm key sign release --in SHA256SUMS --out SHA256SUMS.sig --server $url \
        --public release.pem --wait 2>/tmp/job.log &
    job=$!
    approve /tmp/job.log --file SHA256SUMS
    openssl dgst -sha256 -verify release.pem -signature SHA256SUMS.sig SHA256SUMS
}

git_server() {
    useradd --system --uid 900 --create-home --home-dir /var/lib/git --shell /usr/bin/git-shell git
    [ -e $shared/anchor.git ] || { git init -q --bare $shared/anchor.git && chown -R git $shared/anchor.git; }
    touch $shared/authorized_keys
    mkdir /var/lib/git/.ssh
    cp $shared/authorized_keys /var/lib/git/.ssh/
}

await_service() {
    until (: </dev/tcp/127.0.0.1/443) 2>/dev/null; do
        systemctl --quiet is-active ferrohsm-serve
        sleep 1
    done
}

# Has the timer run now instead of at night.
run_timer() {
    systemctl --quiet is-active ferrohsm-maintain.timer
    mkdir -p /run/systemd/system/ferrohsm-maintain.timer.d
    printf '[Timer]\nOnActiveSec=1\nAccuracySec=1\nRandomizedDelaySec=0\n' >/run/systemd/system/ferrohsm-maintain.timer.d/now.conf
    systemctl daemon-reload
    systemctl restart ferrohsm-maintain.timer
    until [ "$(systemctl show -P ExecMainExitTimestampMonotonic ferrohsm-maintain.service)" != 0 ]; do sleep 1; done
    journalctl --no-pager -b -o cat -u ferrohsm-maintain.service
    [ "$(systemctl show -P ExecMainStatus ferrohsm-maintain.service)" = 0 ]
}

# docs/start/production.md, at a terminal
part_install() {
    install_from packages
    git_server
    useradd olga
    install -d -o nobody $people
    for name in ann bob eve; do person ferrohsm approver keygen $people/$name.key --passphrase env:PASSPHRASE >/dev/null; done

    cd /root
    mkfifo keyboard
    typed script -qefc 'ferrohsm server init --operators olga' /tmp/screen <keyboard &
    job=$!
    count=$((count + 1))
    exec 3>keyboard
    printf '%s\n' $url 'ann, bob, eve' $shared/backups "git:$anchor" yes >&3
    await 'type taken' /tmp/screen
    grep -o 'ssh-ed25519 [A-Za-z0-9+/=]*' /tmp/screen | tee $shared/authorized_keys >/var/lib/git/.ssh/authorized_keys
    cp -a ferrohsm-handover $shared/handover
    install -m 644 ferrohsm-handover/ca.crt $ca
    echo taken >&3
    wait $job
    exec 3>&-
    [ ! -e ferrohsm-handover ]
    [ -z "$(find /etc /var/lib /run -name 'audit-*.key')" ]

    typed ferrohsm setup --name acme --approvers ann,bob,eve --public-keys $people --signs files --ci token --ci-owner dev
    count=$((count + 2))
    ferrohsm apply ferrohsm.json --so-pin env:SO_PIN --pin env:PIN --wait >/tmp/apply.log 2>&1 &
    job=$!
    approve /tmp/apply.log
    cat /tmp/apply.log
    grep -Eq '^release.*: protected' /tmp/apply.log
    ferrohsm client token ci --so-pin env:SO_PIN --wait >$people/ci.token 2>/tmp/token.log &
    job=$!
    approve /tmp/token.log
    runuser -u olga -- env HOME=/nonexistent ferrohsm key export release >$people/release.pem
    sign
    [ $count -le 4 ]
}

part_reboot() {
    await_service
    sign
    run_timer
    local before
    before=$(systemctl show -P MainPID ferrohsm ferrohsm-serve)
    ferrohsm server init | tee /tmp/said
    grep -q 'nothing has to change' /tmp/said
    [ "$(systemctl show -P MainPID ferrohsm ferrohsm-serve)" = "$before" ]
    says 'release.*: protected' ferrohsm doctor --keys --pin env:PIN
    says 'nothing was restored' ferrohsm server init --restore $shared/backups --yes
    ferrohsm audit verify --key $shared/handover/auditor/audit-*.key --checkpoint-keys $shared/handover/auditor/checkpoint.keys

    # systemd discards this key on a machine with a new id.
    rm /var/lib/systemd/credential.secret
    systemctl restart ferrohsm
    says 'could not read or decrypt the credential' ferrohsm seal status
    ferrohsm seal unseal --secret file:$shared/handover/shares/ann.txt --secret file:$shared/handover/shares/bob.txt
    says 'aside, which systemd cannot decrypt' ferrohsm server init --safe $shared/handover/safe --yes
    ferrohsm seal status

    # Neither account leads root into a folder of root's.
    install -d -m 700 /srv/closed
    runuser -u ferrohsm-serve -- sh -c 'cd /var/lib/ferrohsm-serve && mv clients clients.old && ln -s /srv/closed clients'
    says 'is a link of ferrohsm-serve' ferrohsm client reissue --so-pin env:SO_PIN
    runuser -u ferrohsm -- ln -s /srv/closed /var/lib/ferrohsm/link
    says 'ferrohsm cannot change' ferrohsm server init --backup-to /var/lib/ferrohsm/link --yes
    [ -z "$(ls -A /srv/closed)" ]
}

# Without the safe, and from a copy of the backups that only root can read.
part_shares() {
    install_from packages
    cd /root
    cp -r $shared/backups copy
    says 'Restored ' ferrohsm server init --restore copy --url $url --backup-to none --anchor none --yes \
        --secret file:$shared/handover/shares/ann.txt --secret file:$shared/handover/shares/bob.txt
    [ ! -e /var/lib/ferrohsm-restore ]
    [ ! -e /run/ferrohsm-init ]
    says acme ferrohsm token list
    says 'cli ferrohsm\[' ferrohsm audit show --json
}

# The first machine is lost. Accounts have other numbers here, and Olga has none.
part_restore() {
    for number in 1 2 3; do adduser --quiet --system --group "other$number" && useradd --system "another$number"; done
    install_from packages
    git_server
    # No key is protected until the new log's verification key has left.
    ends 15 typed ferrohsm server init --safe $shared/handover/safe --restore $shared/backups --yes | tee /tmp/said
    grep -q 'The anchor git-.* shows no later audit record' /tmp/said
    cmp $ca /var/lib/ferrohsm-serve/ca.crt
    typed ferrohsm server init --taken
    typed ferrohsm client reissue --so-pin env:SO_PIN
    sign
    ferrohsm doctor --keys --pin env:PIN | tee /tmp/said
    grep -q 'release.*: protected' /tmp/said
}

# The checklist of release 1.0.0, with the earlier packages.
part_upgrade() {
    install_from earlier
    install -d -o ferrohsm -g ferrohsm -m 700 /var/lib/ferrohsm
    install -d -o ferrohsm $shared/old-anchor
    printf '%s\n' "audit.anchors = file:$shared/old-anchor/checkpoints" 'serve.folder = /var/lib/ferrohsm-serve' \
        'serve.listen = https://0.0.0.0:8443' "serve.url = $url:8443" >>/etc/ferrohsm/ferrohsm.conf
    mkdir /etc/systemd/system/ferrohsm.service.d
    printf '[Service]\nReadWritePaths=%s\n' $shared/old-anchor >/etc/systemd/system/ferrohsm.service.d/override.conf
    useradd --system --groups ferrohsm --home-dir /var/lib/ferrohsm-serve --shell /usr/sbin/nologin ferrohsm-serve
    systemctl daemon-reload
    systemctl enable --now ferrohsm.socket ferrohsm-serve
    cd /root
    ferrohsm token init --label acme --so-pin env:SO_PIN --pin env:PIN
    ferrohsm key generate --type ec:P-256 --label old --pin env:PIN
    ferrohsm key export old --out old.pem
    until [ -s /var/lib/ferrohsm-serve/tls.crt ]; do sleep 1; done
    files() { find /etc/ferrohsm /etc/systemd/system /var/lib/ferrohsm/.config /var/lib/ferrohsm-serve -type f -exec sha256sum {} + | sort; }
    files >before

    install_from packages
    ends 15 ferrohsm server init --yes --url "$url:8443" --holders ann,bob,eve | tee /tmp/said
    grep -q 'set up by hand' /tmp/said
    grep -q 'Add recovery shares' /tmp/said
    ends 1 grep 'ReadWritePaths\|Create the account' /tmp/said
    files | diff before -
    ferrohsm key sign old --in /etc/os-release --out old.sig --pin env:PIN
    openssl dgst -sha256 -verify old.pem -signature old.sig /etc/os-release
    systemctl --quiet is-active ferrohsm-serve
    systemctl enable --now ferrohsm-maintain.timer
    run_timer
}

# Each run is killed in a later step than the one before, or later in the same step.
part_kills() {
    install_from packages
    local options=(--url "$url:8443" --holders 'ann,bob,eve' --backup-to "$shared/killed" --anchor "file:$shared/killed.anchor" --yes)
    local secrets=(/root/ferrohsm-handover/shares/* /etc/ferrohsm/seal.cred) pause=0 status=137
    while [ $status = 137 ]; do
        rm -f /tmp/run.log
        ferrohsm server init "${options[@]}" >/tmp/run.log 2>&1 &
        job=$!
        until grep -qs 'Step 1 \|nothing has to change' /tmp/run.log || ! kill -0 $job 2>/dev/null; do sleep 0.01; done
        sleep "$((pause / 1000)).$(printf %03d $((pause % 1000)))"
        kill -KILL $job 2>/dev/null || true
        status=0
        wait $job 2>/dev/null || status=$?
        echo "After $pause ms, it was at: $(sed -n '/^Step/p' /tmp/run.log | tail -n 1)"
        # shellcheck disable=SC2068 # a pattern
        sha256sum ${secrets[@]} >>/tmp/seen 2>/dev/null || true
        pause=$((pause * 3 / 2 + 20))
    done
    cat /tmp/run.log
    [ $status = 0 ]
    [ "$(sort -u /tmp/seen | wc -l)" = 4 ]
    ferrohsm backup verify $shared/killed --secret file:/root/ferrohsm-handover/shares/ann.txt --secret file:/root/ferrohsm-handover/shares/eve.txt
}

# The command is killed just after it has started the process that creates the store. That process must end too.
part_orphan() {
    install_from packages
    local options=(--url "$url:8443" --holders 'ann,bob,eve' --backup-to none --anchor none --yes)
    creates() { grep -qsa 'store-work=do=creat[e]' /proc/[0-9]*/cmdline; }
    ferrohsm server init "${options[@]}" &
    job=$!
    until creates; do kill -0 $job; sleep 0.01; done
    kill -KILL $job
    for _ in $(seq 600); do creates || break; sleep 0.1; done
    ends 1 creates
    [ ! -e /var/lib/ferrohsm/.local/share/ferrohsm/store.db ]
    ferrohsm server init "${options[@]}"
}

database() {
    local programs=(/usr/lib/postgresql/*/bin)
    if [ ! -e $shared/database ]; then
        install -d -o postgres $shared/database
        runuser -u postgres -- "${programs[0]}/initdb" --no-sync --auth-host=scram-sha-256 --auth-local=trust $shared/database >/dev/null
    fi
    install -d -o postgres /run/postgresql
    runuser -u postgres -- "${programs[0]}/pg_ctl" --silent --wait -D $shared/database -l $shared/database/log "$1"
}

part_cluster() {
    install_from packages
    database start
    runuser -u postgres -- psql -q -c "CREATE ROLE ferrohsm LOGIN PASSWORD 'secret'" -c 'CREATE DATABASE hsm OWNER ferrohsm'
    (umask 077 && echo secret >/etc/ferrohsm/db.password)
    typed ferrohsm server init --store 'postgres://ferrohsm@127.0.0.1/hsm?standby=none&password-file=/etc/ferrohsm/db.password' \
        --url "$url:8443" --seal file --holders ann,bob,eve --backup-to none --anchor none --out $shared/cluster --yes
    ferrohsm token init --label acme --so-pin env:SO_PIN --pin env:PIN
    ferrohsm key generate --type ec:P-256 --label both --pin env:PIN
    ferrohsm key export both --out $shared/both.pem
    systemctl stop ferrohsm-serve ferrohsm.socket ferrohsm
    database stop
}

part_join() {
    install_from packages
    database start
    typed ferrohsm server init --safe $shared/cluster/safe --yes
    ferrohsm key sign both --in /etc/os-release --out /tmp/both.sig --pin env:PIN
    openssl dgst -sha256 -verify $shared/both.pem -signature /tmp/both.sig /etc/os-release
}

# Only shows that the machine works.
part_version() {
    install_from packages
    ferrohsm --version
    ferrohsm server init --dry-run --url $url --holders ann,bob,eve --backup-to $shared/backups --anchor none
}

"part_$PART"
echo "The part $PART has passed."
