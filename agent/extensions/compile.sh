#!/bin/sh
# compile.sh KAFKA_HOME [OUTPUT]: compiles the Java sources beside this script into OUTPUT.
# The results are kept in the repository, so that building Ballast needs neither a JDK nor Kafka.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
output=${2:-$here/classes}
java -XX:TieredStopAtLevel=1 -m jdk.compiler/com.sun.tools.javac.Main -source 8 -target 8 \
  -Xlint:-options -proc:none -g:source -implicit:none -cp "$(printf '%s:' "$1"/libs/kafka-clients-*.jar "$1"/libs/slf4j-api-*.jar)" \
  -d "$output" "$here"/*.java

# A Java agent must be a jar. Its fixed date and its own manifest make it reproducible.
cd "$output"
mkdir -p META-INF
echo 'Agent-Class: ballast.ShutdownWithoutQuorum' >META-INF/MANIFEST.MF
java -m jdk.jartool/sun.tools.jar.Main --create --file shutdown-without-quorum.jar --no-manifest \
  --no-compress --date 2000-01-01T00:00:00Z META-INF/MANIFEST.MF ballast/ShutdownWithoutQuorum.class
rm -r META-INF ballast/ShutdownWithoutQuorum.class
