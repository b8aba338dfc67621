# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# private-daemon.sh DIST SCENARIO: see PrivateDaemonScenariosIT, which provides a home with a token and a mount namespace.
set -eux
dist=$1
module=$dist/lib/libferrohsm-pkcs11.so
sockets=/dev/shm/ferrohsm-0
mount -t tmpfs none /dev/shm
[ ! -d /run/user ] || mount -t tmpfs none /run/user

daemons() {
    for log in "$sockets"/*.log; do
        [ ! -e "$log" ] || sed -n "1s| sqlite:$HOME/.*||p" "$log"
    done
}

running() {
    [ "$(daemons | wc -l)" = "$1" ]
}

await() {
    for _ in $(seq 600); do
        "$@" && return
        sleep 0.1
    done 2>/dev/null
    return 1
}

trap 'daemons | xargs -r kill; await running 0' EXIT

# list [WRAPPER...]
list() {
    "$@" pkcs11-tool --module "$module" -L >listed
    grep -q scenario listed
}

# in_group PATH COMMAND...: the command sees itself in that control group.
in_group() {
    echo "0::$1" >cgroup
    shift
    sh -c 'mount --bind cgroup /proc/$$/cgroup && exec "$@"' sh "$@"
}

services_and_restricted_programs_get_their_own_daemon() {
    in_group / true || exit 77
    list in_group /system.slice/a.service
    first=$(daemons)
    list in_group /system.slice/a.service/worker
    running 1
    list in_group /system.slice/b.service
    second=$(daemons | grep -v -x "$first")
    kill "$first"
    await running 1
    list in_group /system.slice/b.service
    [ "$(daemons)" = "$second" ]

    list in_group /user.slice/session-1.scope
    list in_group /user.slice/user@0.service/app.slice/terminal.scope
    running 2
    list in_group / "$LIMITED" --exec no-ptrace 0
    running 3
    list in_group / "$LIMITED" --exec files 200
    running 4
    # Like a container on the host's network.
    list in_group / unshare --mount
    running 5
}

# In place and with a fixed width, so that the daemon never reads half of it.
set_uptime() {
    echo "$1.00 0.00" 1<>uptime
}

exits_at() {
    [ "$(head -n 1 "$sockets"/*.state)" = "$1" ]
}

short_programs_keep_it_running_and_time_in_suspend_counts() {
    set_uptime 1000
    mount --bind uptime /proc/uptime || exit 77
    list
    first=$(daemons)
    await exits_at 1120
    set_uptime 1100
    list
    await exits_at 1220
    "$dist/bin/ferrohsm" daemon --status >status
    grep "Configuration: $FERROHSM_CONF; clients: .*; idle, exits in 120 s" status
    [ "$(daemons)" = "$first" ]
    await suspended_until_gone
}

# Several times if need be: the daemon may only just have noticed the last call.
suspended_until_gone() {
    set_uptime $(($(cut -d . -f 1 uptime) + 200))
    [ ! -e "$sockets" ]
}

it_avoids_a_folder_of_another_user_and_leaves_volumes_free() {
    install -d -o 65534 -m 700 "$sockets"
    sockets=/tmp/ferrohsm-0
    mkdir volume
    mount -t tmpfs none volume
    (cd volume && list 5>open-file)
    umount volume
    running 1
    [ -z "$(ls /dev/shm/ferrohsm-0)" ]
}

root_keeps_no_daemon_in_a_folder_that_others_can_change() {
    install -d -o 65534 -m 700 "$sockets" taken
    [ -d /tmp/ferrohsm-0 ] || mkdir -m 700 /tmp/ferrohsm-0
    mount --bind taken /tmp/ferrohsm-0
    sockets=$HOME/.ferrohsm
    chmod g+w "$HOME"
    list
    [ ! -e "$sockets" ]
    chmod g-w "$HOME"
    list
    running 1
}

as_user() {
    pkcs11-tool --module "$module" --login --pin "$PIN" "$@"
}

a_replaced_product_and_a_restored_store_get_a_new_daemon() {
    cp -a "$dist" product
    module=$HOME/product/lib/libferrohsm-pkcs11.so
    list
    first=$(daemons)
    cp "$dist/lib/java/ferrohsm-pkcs11-bridge.jar" new.jar
    mv new.jar product/lib/java/ferrohsm-pkcs11-bridge.jar
    list
    second=$(daemons)
    [ "$second" != "$first" ]

    sqlite3 -cmd '.timeout 60000' store.db '.backup copy.db'
    rm -f store.db store.db-wal store.db-shm
    mv copy.db store.db
    as_user --keygen --key-type AES:32 --label acknowledged
    [ "$(daemons)" != "$second" ]
    module=$dist/lib/libferrohsm-pkcs11.so
    FERROHSM_MODE=embedded as_user -O | grep acknowledged
}

twenty_programs_try_a_broken_java_once() {
    mkdir -p java/bin java/lib/server
    touch java/lib/server/libjvm.so
    # It closes the socket well before it exits, which a real one does by chance.
    printf '#!/bin/sh\necho >>"%s/starts"; exec 3>&-; sleep 0.2; echo broken Java; exit 1\n' "$HOME" >java/bin/java
    chmod +x java/bin/java
    for i in $(seq 20); do
        FERROHSM_DEBUG=1 FERROHSM_JAVA_HOME=$HOME/java pkcs11-tool --module "$module" -L >"said-$i" 2>&1 &
    done
    wait
    [ "$(grep -l 'cannot start a private daemon: broken Java' said-* | wc -l)" = 20 ]
    [ "$(wc -l <starts)" = 1 ]
}

the_socket_unit_of_a_user_replaces_it() {
    command -v systemd-socket-activate || exit 77
    socket=$(sed -n "s|^ListenStream=%t|$XDG_RUNTIME_DIR|p" "$dist/share/doc/ferrohsm/deploy/systemd/user/ferrohsm.socket")
    mkdir -m 700 "${socket%/*}"
    systemd-socket-activate -l "$socket" -E FERROHSM_CONF -E FERROHSM_STORE -E FERROHSM_JAVA_HOME "$dist/bin/ferrohsm" daemon &
    trap "kill $!; wait" EXIT
    await test -S "$socket"
    list env -u FERROHSM_STORE
    running 0
}

"$2"
