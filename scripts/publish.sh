#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# publish.sh URL [MAVEN-OPTION...]: puts what Java programs depend on into a Maven repository: the BOM, and each jar with its
# sources, Javadoc and CycloneDX SBOM. JAVA_HOME is the JDK that builds. Before anything is uploaded, central.py completes, signs
# and checks the files in target/staging.
set -eu
cd "$(dirname "$0")/.."
url=$1
shift
# The times in modular jars depend on the time zone.
export TZ=UTC
staging=file://$(pwd | sed 's/%/%25/g; s/ /%20/g')/target/staging
# The published jars do not name the jars beside them, as those in dist/ must: the next `make dist` builds its own.
trap 'rm -f target/built ./*/target/*.jar' EXIT
stage() {
    mvn -q -B -ntp -Dmaven.test.skip -Dmaven.install.skip -Dmaven.jar.forceCreation \
        "-Dferrohsm.project.url=${PROJECT_URL:-}" "-Dferrohsm.source.url=${SOURCE_URL:-${PROJECT_URL:-}}" \
        "-DaltDeploymentRepository=staging::$staging" "$@" deploy
}
rm -rf target/staging target/central
stage -pl :ferrohsm,ferrohsm-bom "$@"
stage -Ppublish -pl hsm-values,pkcs11-wire,hsm-client,token-store,hsm-crypto,hsm-audit,hsm-sandbox,hsm-core,hsm-local,ferrohsm-embedded,jca-provider,ferrohsm-test,spring-starter,spring-starter-test "$@"
python3 -B scripts/central.py target/staging target/central
mvn -q -B -ntp -N "-Dwagon.source=$staging" "-Dwagon.target=$url" -Dwagon.targetId=ferrohsm "$@" \
    org.codehaus.mojo:wagon-maven-plugin:3.0.0:merge-maven-repos
