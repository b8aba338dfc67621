#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# Makes a Maven project outside the checkout from the README's dependency and first example, and runs it with the packaged
# SDK: on the class path, and as a module. JAVA_HOME is the JDK.
set -eu
here=$(cd "$(dirname "$0")" && pwd -P)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
first() {
    awk -v start="\`\`\`$1" 'inside && /^```/ { exit } inside { print } $0 == start { inside = 1 }' "$here/README.md"
}

cd "$work"
cp -R "$here/target/repository" repository
first java >Example.java
cat >pom.xml <<END
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId><artifactId>example</artifactId><version>1</version>
  $(first xml | sed 's|file:///path/to/[^<]*|file:repository|')
</project>
END
# Maven never downloads a release again once it is in the cache.
downloads=$here/../../target/downloads
rm -rf "$downloads/org/ferrohsm"
mvn -q -B -ntp "-Dmaven.repo.local=$downloads" org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory=lib
test "$(find lib -type f | wc -l)" -eq 1
cmp lib/*.jar repository/org/ferrohsm/ferrohsm-sdk/*/*.jar
"$JAVA_HOME/bin/javac" -cp 'lib/*' Example.java
"$JAVA_HOME/bin/java" -cp '.:lib/*' Example | grep -x 'verified: true'
"$JAVA_HOME/bin/java" -p lib --add-modules org.ferrohsm.sdk -cp . Example | grep -x 'verified: true'
