import java.io.BufferedReader;
import java.io.FileReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.*;
import java.util.function.Function;
import javax.management.ObjectName;
import javax.management.remote.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.*;

/** Kafka's own clients for one cluster. Each line of input is a command, and gets one line back. */
public class Applications {
  static final Properties settings = new Properties();
  static Admin admin;
  static KafkaProducer<String, String> producer;
  static KafkaProducer<String, String> transactional;
  static KafkaConsumer<String, String> member;
  static long number = 0;

  static Properties with(String... pairs) {
    var all = new Properties();
    all.putAll(settings);
    for (int i = 0; i < pairs.length; i += 2) all.put(pairs[i], pairs[i + 1]);
    return all;
  }

  static KafkaProducer<String, String> newProducer(String... pairs) {
    var all = with(pairs);
    all.put("max.request.size", "4000000");
    return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
  }

  static KafkaConsumer<String, String> newConsumer(String group) {
    var all = with("group.id", group, "enable.auto.commit", "false", "isolation.level", "read_committed",
        "auto.offset.reset", "earliest", "allow.auto.create.topics", "false", "fetch.max.wait.ms", "20");
    return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
  }

  static List<TopicPartition> partitions(String topic) throws Exception {
    return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().stream()
        .map(one -> new TopicPartition(topic, one.partition())).toList();
  }

  static Map<TopicPartition, Long> offsets(List<TopicPartition> all, OffsetSpec which) throws Exception {
    var request = new HashMap<TopicPartition, OffsetSpec>();
    all.forEach(one -> request.put(one, which));
    var found = new HashMap<TopicPartition, Long>();
    admin.listOffsets(request).all().get().forEach((one, info) -> found.put(one, info.offset()));
    return found;
  }

  static long total(String topic) throws Exception {
    return offsets(partitions(topic), OffsetSpec.latest()).values().stream().mapToLong(end -> end).sum();
  }

  /** Values are numbered. Half of the keys repeat, so that compaction has something to remove. */
  static void send(KafkaProducer<String, String> through, String topic, int count, int padding) throws Exception {
    int size = partitions(topic).size();
    var random = new Random(number);
    var bytes = new byte[padding * 3 / 4];
    for (int i = 0; i < count; i++, number++) {
      random.nextBytes(bytes);
      through.send(new ProducerRecord<>(topic, i % size, "key" + (i / size % 2 == 0 ? number % 7 : number),
          number + (padding == 0 ? "" : "/" + Base64.getEncoder().encodeToString(bytes))));
    }
    through.flush();
  }

  /** Returns what the group would read next, without committing it. */
  static String read(String group, List<TopicPartition> all, Function<ConsumerRecord<String, String>, String> text) {
    var found = new StringJoiner(" ");
    try (var consumer = newConsumer(group)) {
      consumer.assign(all);
      var ends = consumer.endOffsets(all);
      while (all.stream().anyMatch(one -> consumer.position(one) < ends.get(one))) {
        for (var record : consumer.poll(Duration.ofMillis(50))) {
          found.add(text.apply(record));
        }
      }
    }
    return found.toString();
  }

  static String snapshot() throws Exception {
    var lines = new TreeSet<String>();
    for (var topic : admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get()) {
      var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
      for (var entry : admin.describeConfigs(List.of(resource)).all().get().get(resource).entries()) {
        lines.add(topic + " " + entry.name() + "=" + entry.value());
      }
      lines.add(topic + " " + partitions(topic).size() + " " + (topic.startsWith("__") ? 0 : total(topic)));
    }
    for (var group : admin.listConsumerGroups().all().get()) {
      admin.listConsumerGroupOffsets(group.groupId()).partitionsToOffsetAndMetadata().get()
          .forEach((one, at) -> lines.add(group.groupId() + " " + one + " " + at.offset()));
    }
    return String.join(";", lines);
  }

  /** Returns how many requests of each type the broker with this process ID has received. */
  static String requests(String pid) throws Exception {
    var broker = com.sun.tools.attach.VirtualMachine.attach(pid);
    var address = new JMXServiceURL(broker.startLocalManagementAgent());
    broker.detach();
    var counts = new TreeMap<String, Long>();
    try (var connector = JMXConnectorFactory.connect(address)) {
      var beans = connector.getMBeanServerConnection();
      for (var name : beans.queryNames(new ObjectName("kafka.network:name=RequestsPerSec,*"), null)) {
        counts.merge(name.getKeyProperty("request"), (Long) beans.getAttribute(name, "Count"), Long::sum);
      }
    }
    return counts.toString().replaceAll("[{},]", "");
  }

  static Object obey(String[] words) throws Exception {
    switch (words[0]) {
      case "create" -> {
        var configs = new HashMap<String, String>();
        for (int i = 3; i < words.length; i++) configs.put(words[i].split("=")[0], words[i].split("=", 2)[1]);
        admin.createTopics(List.of(new NewTopic(words[1], Integer.parseInt(words[2]), (short) 1).configs(configs))).all().get();
        producer.partitionsFor(words[1]);
      }
      case "delete" -> admin.deleteTopics(List.of(words[1])).all().get();
      case "exists" -> { return admin.listTopics().names().get().contains(words[1]); }
      case "grow" -> admin.createPartitions(Map.of(words[1], NewPartitions.increaseTo(Integer.parseInt(words[2])))).all().get();
      case "send" -> send(producer, words[1], Integer.parseInt(words[2]), words.length > 3 ? Integer.parseInt(words[3]) : 0);
      case "begin" -> {
        if (transactional == null) (transactional = newProducer("transactional.id", "one")).initTransactions();
        transactional.beginTransaction();
        send(transactional, words[1], Integer.parseInt(words[2]), 0);
      }
      case "commit" -> transactional.commitTransaction();
      case "abort" -> transactional.abortTransaction();
      case "trim" -> admin.deleteRecords(Map.of(new TopicPartition(words[1], 0),
          RecordsToDelete.beforeOffset(Long.parseLong(words[2])))).all().get();
      case "position" -> { // GROUP PERCENT TOPIC...
        var wanted = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (int i = 3; i < words.length; i++) {
          var all = partitions(words[i]);
          var starts = offsets(all, OffsetSpec.earliest());
          offsets(all, OffsetSpec.latest()).forEach((one, end) -> wanted.put(one,
              new OffsetAndMetadata(starts.get(one) + (end - starts.get(one)) * Integer.parseInt(words[2]) / 100)));
        }
        admin.alterConsumerGroupOffsets(words[1], wanted).all().get();
      }
      case "join" -> {
        (member = newConsumer(words[1])).subscribe(List.of(words[2]));
        while (member.assignment().isEmpty()) member.poll(Duration.ofMillis(100));
      }
      case "leave" -> member.close();
      case "unread" -> {
        var all = new ArrayList<TopicPartition>();
        for (int i = 2; i < words.length; i++) all.addAll(partitions(words[i]));
        return read(words[1], all,
            record -> record.topic() + ":" + record.partition() + ":" + record.timestamp() + ":" + record.value().split("/")[0]);
      }
      case "dump" -> { return read("nobody", partitions(words[1]), record -> record.value()); }
      case "total" -> { return total(words[1]); }
      case "requests" -> { return requests(words[1]); }
      case "snapshot" -> { return snapshot(); }
      default -> throw new IllegalArgumentException(words[0]);
    }
    return "";
  }

  public static void main(String[] arguments) throws Exception {
    settings.load(new FileReader(arguments[0]));
    admin = Admin.create(settings);
    producer = newProducer();
    var input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      try {
        System.out.println("=" + obey(line.split(" ")));
      } catch (Exception error) {
        System.out.println("!" + error);
      }
    }
    System.exit(0);
  }
}
