// Tenants BOOTSTRAP: creates 200 topics and 60 groups of all four protocols, and prints "ready".
// Half of the groups keep their member until standard input ends. No offset changes after "ready".
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.CloseOptions;

public class Tenants {
    static final int TOPICS = 200;
    static final int GROUPS = 60;
    static final Duration POLL = Duration.ofMillis(200);
    static final String[] PROTOCOLS = {"classic", "consumer", "share", "classic", "consumer", "streams"};
    static String bootstrap;

    static String topic(int i) { return String.format("team%d.topic-%03d", i % 7, i); }
    static int partitions(int i) { return 1 + i % 3; }
    static int records(int i) { return 5 + i % 11; }
    static String protocol(int i) { return PROTOCOLS[i % PROTOCOLS.length]; }
    static String group(int i) { return protocol(i) + "-" + i; }

    static Map<String, Object> settings(Object... pairs) {
        var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", bootstrap));
        for (int i = 0; i < pairs.length; i += 2) settings.put((String) pairs[i], pairs[i + 1]);
        return settings;
    }

    static void createTopics(Admin admin) throws Exception {
        var topics = new ArrayList<NewTopic>();
        for (int i = 0; i < TOPICS; i++) {
            var config = i % 4 == 0 ? Map.of("retention.ms", "" + (86_400_000 + i)) : Map.<String, String>of();
            topics.add(new NewTopic(topic(i), partitions(i), (short) (i % 5 == 0 ? 3 : 2)).configs(config));
        }
        admin.createTopics(topics).all().get();
        var earliest = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        for (int i = 0; i < GROUPS; i++) {
            if (!protocol(i).equals("share")) continue;
            var resource = new ConfigResource(ConfigResource.Type.GROUP, group(i));
            admin.incrementalAlterConfigs(Map.of(resource, List.of(earliest))).all().get();
        }
    }

    static void produce() throws Exception {
        var sent = new ArrayList<Future<RecordMetadata>>();
        // A broker that is still creating a partition can reject its first batch and accept the second.
        // The first is then out of order on every retry.
        var settings = settings("linger.ms", 200, "max.in.flight.requests.per.connection", 1);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < GROUPS; i++)
                for (int n = 0; n < records(i) * partitions(i); n++)
                    sent.add(producer.send(new ProducerRecord<>(topic(i), n % partitions(i), "key", "value")));
        }
        for (var one : sent) one.get();
    }

    // Group i reads all of topic i, commits, and stops reading. Its member stays until it is closed.
    static AutoCloseable consume(int i) throws Exception {
        int all = records(i) * partitions(i);
        var settings = settings("group.id", group(i), "max.poll.interval.ms", 3_600_000);
        if (protocol(i).equals("streams")) return stream(i, all);
        if (protocol(i).equals("share")) {
            var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
            consumer.subscribe(List.of(topic(i)));
            for (int read = 0; read < all; ) read += consumer.poll(POLL).count();
            consumer.commitSync();
            return consumer;
        }
        settings.putAll(Map.of("group.protocol", protocol(i), "auto.offset.reset", "earliest", "enable.auto.commit", false));
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic(i)));
        for (int read = 0; read < all; ) read += consumer.poll(POLL).count();
        consumer.commitSync();
        return consumer;
    }

    static AutoCloseable stream(int i, int all) throws Exception {
        var builder = new StreamsBuilder();
        var read = new CountDownLatch(all);
        builder.stream(topic(i), org.apache.kafka.streams.kstream.Consumed.with(Serdes.String(), Serdes.String()))
            .foreach((key, value) -> read.countDown());
        var streams = new KafkaStreams(builder.build(), new StreamsConfig(
            settings("application.id", group(i), "group.protocol", "streams", "commit.interval.ms", 100)));
        streams.start();
        read.await();
        try (var admin = Admin.create(settings())) {
            while (admin.listConsumerGroupOffsets(group(i)).partitionsToOffsetAndMetadata().get().values().stream()
                       .mapToLong(OffsetAndMetadata::offset).sum() < all) Thread.sleep(POLL.toMillis());
        }
        streams.pause();
        return () -> streams.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
    }

    public static void main(String[] arguments) throws Exception {
        bootstrap = arguments[0];
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        try (var admin = Admin.create(settings())) {
            createTopics(admin);
        }
        produce();
        var pool = Executors.newFixedThreadPool(GROUPS / 2);
        var members = new ArrayList<Future<AutoCloseable>>();
        for (int i : IntStream.range(0, GROUPS).toArray()) {
            members.add(pool.submit(() -> {
                var member = consume(i);
                if (i / PROTOCOLS.length % 2 == 1) member.close();
                return member;
            }));
        }
        for (var member : members) member.get(5, TimeUnit.MINUTES);
        produce();
        System.out.println("ready");
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0);
    }
}
