import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Runs a producer, a consumer group and a transactional producer with Kafka's defaults until the
 * standard input ends. Each output line is "CLIENT PARTITION START_MS DURATION_MS". Any error ends
 * the program. The arguments are BOOTSTRAP TOPIC PARTITIONS RECORDS_PER_SECOND.
 */
public final class ClientLoad {
    private static final byte[] VALUE = new byte[100];
    private static final int CONSUMERS = 2;
    private static final long COMMIT_INTERVAL_MS = 500;

    private final String bootstrap;
    private final String topic;
    private final int partitions;
    private final AtomicLongArray lastDelivery;

    private ClientLoad(String bootstrap, String topic, int partitions) {
        this.bootstrap = bootstrap;
        this.topic = topic;
        this.partitions = partitions;
        lastDelivery = new AtomicLongArray(partitions);
    }

    public static void main(String[] arguments) throws IOException {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> fail(error));
        var load = new ClientLoad(arguments[0], arguments[1], Integer.parseInt(arguments[2]));
        load.startProducer(Integer.parseInt(arguments[3]));
        load.startTransactions();
        for (int i = 0; i < CONSUMERS; i++) {
            new Thread(load::consume).start();
        }
        System.in.readAllBytes();
        System.exit(0);
    }

    private static void fail(Throwable error) {
        error.printStackTrace();
        Runtime.getRuntime().halt(1);
    }

    private static void report(String client, int partition, long start) {
        System.out.println(client + " " + partition + " " + start + " " + (System.currentTimeMillis() - start));
    }

    private static void repeat(long microseconds, Runnable work) {
        Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(() -> {
            try {
                work.run();
            } catch (RuntimeException error) {
                fail(error);
            }
        }, 0, microseconds, TimeUnit.MICROSECONDS);
    }

    private KafkaProducer<byte[], byte[]> makeProducer(Map<String, Object> extra) {
        var settings = new HashMap<>(extra);
        settings.put("bootstrap.servers", bootstrap);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private ProducerRecord<byte[], byte[]> recordFor(int number) {
        return new ProducerRecord<>(topic, number % partitions, null, VALUE);
    }

    // One record goes to every partition at once. Evenly spaced records would need four times as
    // many requests, which saturate two cores.
    private void startProducer(int rate) {
        var producer = makeProducer(Map.of());
        repeat(1_000_000L * partitions / rate, () -> {
            long start = System.currentTimeMillis();
            for (int partition = 0; partition < partitions; partition++) {
                producer.send(recordFor(partition), (metadata, error) -> {
                    if (error != null) {
                        fail(error);
                    }
                    report("producer", metadata.partition(), start);
                });
            }
        });
    }

    private void startTransactions() {
        var producer = makeProducer(Map.of("transactional.id", "bench"));
        producer.initTransactions();
        var sent = new AtomicInteger();
        repeat(COMMIT_INTERVAL_MS * 1000, () -> {
            long start = System.currentTimeMillis();
            producer.beginTransaction();
            producer.send(recordFor(sent.getAndIncrement()));
            producer.send(recordFor(sent.getAndIncrement()));
            producer.commitTransaction();
            report("transactions", -1, start);
        });
    }

    // A pause is the time between two deliveries from one partition. The commits are synchronous,
    // so a move of the group coordinator counts too.
    private void consume() {
        var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "group.id", "bench", "enable.auto.commit", "false"),
                new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of(topic));
        long committed = 0;
        while (true) {
            for (var partition : consumer.poll(Duration.ofMillis(100)).partitions()) {
                long previous = lastDelivery.getAndSet(partition.partition(), System.currentTimeMillis());
                if (previous != 0) {
                    report("consumers", partition.partition(), previous);
                }
            }
            if (System.currentTimeMillis() - committed >= COMMIT_INTERVAL_MS) {
                try {
                    consumer.commitSync();
                } catch (RebalanceInProgressException rebalance) {
                    continue;
                }
                committed = System.currentTimeMillis();
            }
        }
    }
}
