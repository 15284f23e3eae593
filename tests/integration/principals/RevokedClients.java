import java.io.FileReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * RevokedClients probe FILE...: prints whether the bootstrap broker of each file answers its client.
 *
 * <p>RevokedClients watch FILE... -- COMMAND...: each client writes and reads the topic "orders" while
 * the command runs. It prints who still does so five seconds after the command, and whether
 * such a client has lost a record.
 */
public class RevokedClients {
    private static final long GRACE_MS = 5000;
    private static final long OBSERVED_MS = 3000;
    private static final List<TopicPartition> PARTITIONS =
            List.of(new TopicPartition("orders", 0), new TopicPartition("orders", 1));
    private static volatile boolean isWriting = true;

    private final String name;
    private final Properties settings = new Properties();
    private final Set<String> sent = ConcurrentHashMap.newKeySet();
    private final Set<String> received = ConcurrentHashMap.newKeySet();
    private final Set<Integer> writtenPartitions = ConcurrentHashMap.newKeySet();
    private final Set<Integer> readPartitions = ConcurrentHashMap.newKeySet();
    private volatile long lastWrite;
    private volatile long lastRead;

    RevokedClients(String file) throws Exception {
        name = Path.of(file).getFileName().toString();
        try (FileReader reader = new FileReader(file)) {
            settings.load(reader);
        }
        settings.put("max.block.ms", "8000");
    }

    public static void main(String[] args) throws Exception {
        List<String> words = List.of(args);
        int end = words.contains("--") ? words.indexOf("--") : args.length;
        List<RevokedClients> clients = new ArrayList<>();
        for (String file : words.subList(1, end)) {
            clients.add(new RevokedClients(file));
        }
        if (args[0].equals("probe")) {
            List<Thread> probes = clients.stream().map(client -> start(client::probe)).toList();
            for (Thread probe : probes) {
                probe.join();
            }
        } else {
            watch(clients, words.subList(end + 1, args.length));
        }
        System.exit(0);
    }

    private static void watch(List<RevokedClients> clients, List<String> command) throws Exception {
        for (RevokedClients client : clients) {
            start(client::write);
            start(client::read);
        }
        if (!await(() -> clients.stream().allMatch(
                client -> client.writtenPartitions.size() + client.readPartitions.size() == 4))) {
            throw new IllegalStateException("not all clients could write and read before the command");
        }
        long began = System.currentTimeMillis();
        System.out.println("exit code " + new ProcessBuilder(command).inheritIO().start().waitFor());
        long limit = System.currentTimeMillis() + GRACE_MS;
        System.out.printf("the command took %d ms%n", limit - GRACE_MS - began);
        Thread.sleep(GRACE_MS + OBSERVED_MS);
        isWriting = false;
        for (RevokedClients client : clients) {
            // The log shows a write that was stored but never acknowledged.
            long lastStored = clients.stream().flatMap(reader -> reader.received.stream())
                    .filter(value -> value.startsWith(client.name + " "))
                    .mapToLong(value -> Long.parseLong(value.split(" ")[1])).max().orElse(0);
            long last = Math.max(Math.max(client.lastWrite, lastStored), client.lastRead);
            if (last <= limit) {
                System.out.printf("%s is out after %d ms%n", client.name, last - began);
            } else if (await(() -> client.received.containsAll(client.sent))) {
                System.out.printf("%s has lost none of %d records%n", client.name, client.sent.size());
            } else {
                System.out.printf("%s has lost records, and had access after %d ms%n", client.name, last - began);
            }
        }
    }

    private static Thread start(Runnable work) {
        Thread thread = new Thread(work);
        thread.start();
        return thread;
    }

    private static boolean await(BooleanSupplier condition) throws InterruptedException {
        long deadline = System.currentTimeMillis() + 60_000;
        while (!condition.getAsBoolean() && System.currentTimeMillis() < deadline) {
            Thread.sleep(50);
        }
        return condition.getAsBoolean();
    }

    private static void pace() {
        try {
            Thread.sleep(20);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private void probe() {
        try {
            producer().partitionsFor("orders");
            System.out.println(name + " is in");
        } catch (KafkaException e) {
            System.out.println(name + " is out: " + e);
        }
    }

    // Both loops go on after an error, as a client that wants to keep its access would.
    private void write() {
        var producer = producer();
        for (int i = 0; isWriting; i++, pace()) {
            String value = name + " " + System.currentTimeMillis() + " " + i;
            sent.add(value);
            try {
                producer.send(new ProducerRecord<>("orders", i % 2, null, value), (stored, error) -> {
                    if (error == null) {
                        lastWrite = System.currentTimeMillis();
                        writtenPartitions.add(stored.partition());
                    }
                });
            } catch (KafkaException refused) {
                continue;
            }
        }
    }

    private void read() {
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.assign(PARTITIONS);
        PARTITIONS.forEach(partition -> consumer.seek(partition, 0));
        for (;; pace()) {
            try {
                for (var record : consumer.poll(Duration.ofMillis(100))) {
                    lastRead = System.currentTimeMillis();
                    received.add(record.value());
                    readPartitions.add(record.partition());
                }
            } catch (KafkaException refused) {
                continue;
            }
        }
    }
}
