# Kafka, up to 3.9 with ZooKeeper, from Maven, each version in a folder of its own; source after lib.sh.
# shellcheck shell=bash

# shellcheck source=common/scripts/maven.sh
source "$(dirname "${BASH_SOURCE[0]}")/maven.sh"

# shellcheck disable=SC2034  # for those who source this
KAFKA_DEFAULT=4.4.0
# shellcheck disable=SC2034
KAFKA_WITH_ZOOKEEPER=3.9.2
ZOOKEEPER_WITH_TLS=3.8.6 # Kafka's own cannot reload its certificate.
MIRROR_MAKER=4.3.2

# full_kafka_version VERSION: prints the version that a value of --kafka stands for.
full_kafka_version() {
  case "$1" in
    3) echo "$KAFKA_WITH_ZOOKEEPER" ;;
    4) echo "$KAFKA_DEFAULT" ;;
    *)
      [[ $1 =~ ^[0-9]+\.[0-9]+\.[0-9]+$ ]] ||
        die 2 "'$1' is not a valid Kafka version: use a version like 3.9.2, or 3 or 4 for the newest"
      echo "$1"
      ;;
  esac
}

# fetch_kafka_jars ARTIFACT VERSION FOLDER: with what makes it log.
fetch_kafka_jars() {
  local MAVEN_HINT="known to work: --kafka 4.4.0, 4.3.2, 4.2.2, 4.1.2, 4.0.2, 3.9.2, 3.8.1, 3.7.2"
  local logs=(org.slf4j:slf4j-reload4j:1.7.36) log4j=org.apache.logging.log4j
  # Kafka 4 logs by log4j 2, whose 1.2-api takes Ballast's log4j.properties.
  [[ $2 == [23].* ]] ||
    logs=("$log4j:log4j-slf4j-impl:2.24.3" "$log4j:log4j-core:2.24.3" "$log4j:log4j-1.2-api:2.24.3")
  fetch_jars "$3" "org.apache.kafka:$1:$2" "${logs[@]}"
}

fetch_kafka() {
  fetch_kafka_jars kafka_2.13 "$1" "$BALLAST_CACHE/kafka/$1/libs"
}

# Kafka's command line tools, for `ballast kafka` and tests: never in a broker's class path.
fetch_kafka_tools() {
  fetch_kafka_jars kafka-tools "$1" "$BALLAST_CACHE/kafka/$1/tools-libs"
}

fetch_kafka_with_tools() {
  fetch_kafka "$1"
  fetch_kafka_tools "$1"
  [[ $1 != 3.* ]] || fetch_zookeeper "$ZOOKEEPER_WITH_TLS"
}

# One version serves every source and target of `ballast mirror`.
fetch_mirror_maker() {
  fetch_kafka_jars connect-mirror "$MIRROR_MAKER" "$BALLAST_CACHE/mirror-maker/libs"
}

# Another ZooKeeper than Kafka brings: its own two jars and, for TLS, its Netty, which take the place
# of Kafka's. A folder without Netty is an earlier Ballast's.
fetch_zookeeper() {
  local MAVEN_HINT="known to work: --zookeeper 3.8.6" folder=$BALLAST_CACHE/zookeeper/$1
  compgen -G "$folder/netty-handler-*.jar" >/dev/null || rm -f "$folder/zookeeper-$1.jar"
  fetch_jars "$folder" "org.apache.zookeeper:zookeeper:$1"
  find "$folder" -name '*.jar' ! -name "zookeeper-$1.jar" ! -name "zookeeper-jute-$1.jar" \
    ! -name 'netty-*.jar' -delete
}
