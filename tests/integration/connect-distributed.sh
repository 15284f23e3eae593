#!/bin/sh
# Takes the place of the script in Kafka's download, because Maven has only Connect's jars.
exec java -Xmx384m -Dorg.apache.logging.log4j.level=INFO -cp "$KAFKA_HOME/libs/*" \
  org.apache.kafka.connect.cli.ConnectDistributed "$@"
