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
pack() { # JAR ATTRIBUTE CLASS
  mkdir -p META-INF
  echo "$2: ballast.$3" >META-INF/MANIFEST.MF
  java -m jdk.jartool/sun.tools.jar.Main --create --file "$1" --no-manifest \
    --no-compress --date 2000-01-01T00:00:00Z META-INF/MANIFEST.MF "ballast/$3.class"
  rm -r META-INF "ballast/$3.class"
}

cd "$output"
pack shutdown-without-quorum.jar Agent-Class ShutdownWithoutQuorum
pack kafka-corrections.jar Premain-Class KafkaCorrections
