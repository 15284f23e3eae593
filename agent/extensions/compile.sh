#!/bin/sh
# compile.sh KAFKA_HOME [OUTPUT]: compiles the Java sources beside this script into OUTPUT/ballast/.
# The class files are kept in the repository, so that building Ballast needs neither a JDK nor Kafka.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
exec java -XX:TieredStopAtLevel=1 -m jdk.compiler/com.sun.tools.javac.Main -source 8 -target 8 \
  -Xlint:-options -proc:none -g:source -implicit:none -cp "$(printf '%s:' "$1"/libs/kafka-clients-*.jar "$1"/libs/slf4j-api-*.jar)" \
  -d "${2:-$here/classes}" "$here"/*.java
