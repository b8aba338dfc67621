#!/bin/bash
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# run.sh URL [APPLICATION...]: builds these applications against the Maven repository at URL, and restarts each ten times
# after two starts that warm the JVM up. JAVA_HOME is the JDK. The logs stay in target/frameworks.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd -P)
root=$here/../..
url=$1
shift
[ $# -gt 0 ] || set -- libraries spring-boot tomcat vertx wss4j
work=$root/target/frameworks
downloads=${LOCAL:-$root/target/downloads}
rm -rf "$work" "$downloads/org/ferrohsm"
cp -R "$here" "$work"
cd "$work"

version=$(sed -n '0,/<version>/s/.*<version>\(.*\)<.version>.*/\1/p' "$root/ferrohsm-bom/pom.xml")
mvn -q -B -ntp "-Dmaven.repo.local=$downloads" "-Dferrohsm.repository=$url" "-Dferrohsm.version=$version" \
    -am -pl "$(IFS=,; echo "$*")" package

unset FERROHSM_STORE XDG_CONFIG_HOME XDG_DATA_HOME
export HOME=$PWD FERROHSM_CONF=$PWD/ferrohsm.conf FERROHSM_MODE=embedded PIN=24681357 SO_PIN=97531864 STARTS=12
export PATH=$JAVA_HOME/bin:$PATH
# Soft references and dead objects that the collector leaves in place would look like leaks.
export JAVA_TOOL_OPTIONS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:SoftRefLRUPolicyMSPerMB=0 -XX:MarkSweepDeadRatio=0"
printf 'pin.argon2.memory-kib = 19456\npin.argon2.passes = 2\npin.argon2.lanes = 1\n' >ferrohsm.conf
installed=$root/dist/lib/java

make_token() {
    "$root/dist/bin/ferrohsm" token init --label frameworks --so-pin env:SO_PIN --pin env:PIN
    for key in web:EC office:RSA; do
        keytool -J--add-modules=java.sql -J-cp "-J$installed/ferrohsm-jca.jar" -keystore NONE -storetype FERROHSM \
            -providerClass org.ferrohsm.jca.FerroHsmProvider -providerName FerroHSM -storepass:env PIN -keypass:env PIN \
            -genkeypair -alias "${key%:*}" -keyalg "${key#*:}" -dname "CN=${key%:*}" -ext san=ip:127.0.0.1
    done
}

java() { timeout 900 "$JAVA_HOME/bin/java" "$@"; }

run_libraries() {
    cd libraries/target
    for jar in others/*.jar; do
        provider=org.bouncycastle.jce.provider.BouncyCastleProvider
        [[ $jar != *fips* ]] || provider=org.bouncycastle.jcajce.provider.BouncyCastleFipsProvider
        java -cp "$jar:classes:dependency/*" example.libraries.Main $provider
        java -cp "$installed/ferrohsm-jca.jar:classes:dependency/*:$jar" example.libraries.Main $provider
        java -p "$jar:libraries-1.jar:dependency" --add-modules ALL-MODULE-PATH -m libraries/example.libraries.Main $provider
    done
}

run_spring-boot() { java -jar spring-boot/target/spring-boot-1.jar; }
run_vertx() { java -cp "vertx/target/classes:vertx/target/dependency/*" example.vertx.Main; }
run_wss4j() { java -cp "wss4j/target/classes:wss4j/target/dependency/*" example.wss4j.Main; }

run_tomcat() {
    mkdir tomcat/server
    cd tomcat/server
    tar xf ../target/others/tomcat-*.tar.gz --strip-components 1
    rm -r webapps/{ROOT,docs,examples,host-manager}
    cp ../target/others/bcprov-*.jar lib
    cp ../target/tomcat-1.war webapps/app.war
    cp ../server.xml conf
    # Scanning the signed jar for annotations would take many seconds at each start.
    sed -i 's/jarsToSkip=/&bcprov*.jar,/' conf/catalina.properties
    password=$(cat /proc/sys/kernel/random/uuid)
    echo "<tomcat-users><user username='admin' password='$password' roles='manager-script'/></tomcat-users>" >conf/tomcat-users.xml
    bin/catalina.sh run >console 2>&1 &
    server=$!
    trap 'kill $server; wait $server || true; cat console' EXIT
    timeout 300 sh -c 'until grep -q "Server startup" console; do sleep 1; done'
    port=$(sed -n 's/.*Starting ProtocolHandler.*-\([0-9]*\)"].*/\1/p' console)
    get() { curl -sS --fail-with-body --noproxy '*' -m 300 -u "admin:$password" "http://127.0.0.1:$port/$1"; }
    for _ in $(seq $STARTS); do
        get app/
        get 'manager/text/stop?path=/app' | grep OK
        get 'manager/text/start?path=/app' | grep OK
    done
    get app/ >/dev/null
    get 'manager/text/findleaks?statusLine=true' | tee leaks
    grep -q 'No memory leaks found' leaks
    if grep 'memory leak' console; then return 1; fi
}

# A deployment that stays in memory has about 1,000 classes and 5 MB. The margins are for the JVM's own caches, and for
# the connections that an open store makes on demand.
compare() {
    awk -v name="$1" -v starts=$STARTS '
        /^usage/ { if (++n == 2) split($0, a); split($0, z) }
        END {
            printf "%s: heap %d -> %d KiB, classes %d -> %d, threads %d -> %d, descriptors %d -> %d\n",
                name, a[2], z[2], a[3], z[3], a[4], z[4], a[5], z[5]
            exit !(n == starts && z[2] < a[2] + 2048 && z[3] < a[3] + 300 && z[4] <= a[4] && z[5] <= a[5] + 4)
        }' "$1.log"
}

# In the background, because a condition would switch set -e off inside the function.
logged() {
    "$2" >>"$1.log" 2>&1 &
    wait $! || { tail -n 40 "$1.log"; echo "$1 failed: see target/frameworks/$1.log"; status=1; }
}

status=0
logged token make_token
for application in "$@"; do
    logged "$application" "run_$application"
    if [ "$application" = libraries ]; then
        grep '^works' libraries.log | uniq -c
    else
        compare "$application" || status=1
    fi
done
exit $status
