"""round_trip.py CLIENT TOPIC TEXT: writes the text to partition 0, and reads it back."""

import sys

import confluent_kafka
import kafka
import kafka_config


def with_kafka_python(topic, text):
    producer = kafka.KafkaProducer(**kafka_config.kafka_python)
    offset = producer.send(topic, text, partition=0).get(30).offset
    producer.close()
    consumer = kafka.KafkaConsumer(**kafka_config.kafka_python, consumer_timeout_ms=30000)
    partition = kafka.TopicPartition(topic, 0)
    consumer.assign([partition])
    consumer.seek(partition, offset)
    read = next(consumer).value
    consumer.close()
    return read


def with_confluent_kafka(topic, text):
    producer = confluent_kafka.Producer(kafka_config.confluent_kafka)
    reports = []
    producer.produce(topic, text, partition=0, on_delivery=lambda *report: reports.append(report))
    producer.flush(30)
    error, written = reports[0]
    if error:
        sys.exit(str(error))
    consumer = confluent_kafka.Consumer(
        kafka_config.confluent_kafka | {"group.id": "unused", "enable.auto.commit": False}
    )
    consumer.assign([confluent_kafka.TopicPartition(topic, 0, written.offset())])
    # librdkafka looks for the group's coordinator anyway, which the user may not do.
    while (read := consumer.poll(30)).error():
        if read.error().code() != confluent_kafka.KafkaError.GROUP_AUTHORIZATION_FAILED:
            sys.exit(str(read.error()))
    return read.value()


if __name__ == "__main__":
    client, topic, text = sys.argv[1:]
    round_trip = {"kafka-python": with_kafka_python, "confluent-kafka": with_confluent_kafka}[client]
    if (read := round_trip(topic, text.encode())) != text.encode():
        sys.exit(f"read {read!r}")
