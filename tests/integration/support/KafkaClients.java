import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.*;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.acl.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.*;
import org.apache.kafka.common.serialization.*;

/**
 * Kafka's own clients in one JVM. A line of input is a JSON array with a method and its arguments, and
 * gets a line with "value" or "error". A "login" is the path of a client.properties.
 */
public class KafkaClients {
  static String administrator;
  static Admin admin;
  static KafkaProducer<String, String> transactional;
  static final Map<String, Load> loads = new HashMap<>();

  static Properties settings(String login, String... pairs) throws IOException {
    var all = new Properties();
    try (var file = new FileReader(login)) {
      all.load(file);
    }
    all.put("reconnect.backoff.max.ms", "200");
    for (int i = 0; i < pairs.length; i += 2) all.put(pairs[i], pairs[i + 1]);
    return all;
  }

  static KafkaProducer<String, String> producer(String login, String... pairs) throws IOException {
    return new KafkaProducer<>(settings(login, pairs), new StringSerializer(), new StringSerializer());
  }

  public static void connect(String login) throws IOException {
    if (admin != null) admin.close(Duration.ZERO);
    administrator = login;
    admin = Admin.create(settings(login, "default.api.timeout.ms", "20000", "request.timeout.ms", "10000"));
  }

  public static void write(String login, String topic, List<String> values) throws Exception {
    try (var producer = producer(login, "max.block.ms", "20000")) {
      var sent = new ArrayList<Future<RecordMetadata>>();
      for (var value : values) sent.add(producer.send(new ProducerRecord<>(topic, value)));
      for (var one : sent) one.get();
    }
  }

  /** Returns what the group would read next, or without a group every record. It commits nothing. */
  public static List<String> read(String login, String topic, String group) throws Exception {
    var all = settings(login, "enable.auto.commit", "false", "auto.offset.reset", "earliest",
        "allow.auto.create.topics", "false", "fetch.max.wait.ms", "20", "default.api.timeout.ms", "20000");
    if (group != null) all.put("group.id", group);
    try (var consumer = new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer())) {
      var partitions = consumer.partitionsFor(topic).stream()
          .map(one -> new TopicPartition(topic, one.partition())).toList();
      consumer.assign(partitions);
      var ends = consumer.endOffsets(partitions);
      var values = new ArrayList<String>();
      long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
      while (partitions.stream().anyMatch(one -> consumer.position(one) < ends.get(one))) {
        if (System.nanoTime() > deadline) throw new TimeoutException("the end of " + topic);
        consumer.poll(Duration.ofMillis(50)).forEach(record -> values.add(record.value()));
      }
      return values;
    }
  }

  /** Writes numbers, padded to 1,000 bytes, until it is stopped. */
  static class Load {
    final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
    final Queue<String> errors = new ConcurrentLinkedQueue<>();
    final KafkaProducer<String, String> producer;
    int next = 0;

    Load(String login, String topic, int rate) throws Exception {
      producer = producer(login);
      producer.partitionsFor(topic);
      timer.scheduleAtFixedRate(() -> send(topic), 0, 1000 / rate, TimeUnit.MILLISECONDS);
    }

    void send(String topic) {
      var number = String.valueOf(next++);
      try {
        producer.send(new ProducerRecord<>(topic, number, String.format("%-1000s", number)), (at, error) -> {
          if (error == null) acknowledged.add(number);
          else errors.add(error.toString());
        });
      } catch (RuntimeException error) {
        errors.add(error.toString());
      }
    }
  }

  public static void startLoad(String login, String topic, int rate) throws Exception {
    loads.put(topic, new Load(login, topic, rate));
  }

  public static Object stopLoad(String topic) throws Exception {
    var load = loads.remove(topic);
    load.timer.shutdown();
    load.timer.awaitTermination(90, TimeUnit.SECONDS);
    load.producer.close(Duration.ofSeconds(60));
    return Map.of("acknowledged", load.acknowledged, "errors", load.errors);
  }

  /** Returns the ID of the producer whose transaction stays open. */
  public static long openTransaction(String topic) throws Exception {
    transactional = producer(administrator, "transactional.id", topic);
    transactional.initTransactions();
    transactional.beginTransaction();
    transactional.send(new ProducerRecord<>(topic, "open")).get();
    return admin.describeTransactions(List.of(topic)).description(topic).get().producerId();
  }

  public static void abortTransaction() {
    transactional.abortTransaction();
    transactional.close();
  }

  public static Object topics() throws Exception {
    return admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
  }

  public static void createTopic(String topic, List<List<Integer>> replicas) throws Exception {
    var assignment = new HashMap<Integer, List<Integer>>();
    for (var one : replicas) assignment.put(assignment.size(), one);
    admin.createTopics(List.of(new NewTopic(topic, assignment))).all().get();
  }

  public static void deleteTopic(String topic) throws Exception {
    admin.deleteTopics(List.of(topic)).all().get();
  }

  static List<Integer> ids(Collection<Node> nodes) {
    return nodes.stream().map(Node::id).toList();
  }

  public static Object partitions(String topic) throws Exception {
    return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().stream()
        .map(one -> Map.of("leader", one.leader() == null ? -1 : one.leader().id(),
            "replicas", ids(one.replicas()), "isr", ids(one.isr())))
        .toList();
  }

  /** The type is TOPIC, BROKER, BROKER_LOGGER or GROUP. */
  public static Object configs(String type, String name) throws Exception {
    var resource = new ConfigResource(ConfigResource.Type.valueOf(type), name);
    var values = new TreeMap<String, String>();
    admin.describeConfigs(List.of(resource)).all().get().get(resource).entries()
        .forEach(entry -> values.put(entry.name(), entry.value()));
    return values;
  }

  public static void setConfig(String type, String name, String key, String value) throws Exception {
    admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.valueOf(type), name),
        List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)))).all().get();
  }

  public static Object groups() throws Exception {
    return admin.listGroups().all().get().stream().map(GroupListing::groupId).toList();
  }

  public static void commit(String group, String topic, int offset) throws Exception {
    admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
        .all().get();
  }

  /** Returns the quotas of each entity, which is written like "user=shop". */
  public static Object quotas() throws Exception {
    var all = new TreeMap<String, Object>();
    admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get()
        .forEach((entity, limits) -> all.put(entity.entries().toString().replaceAll("[{}]", ""), limits));
    return all;
  }

  public static void setQuota(String user, String key, Double value) throws Exception {
    admin.alterClientQuotas(List.of(new ClientQuotaAlteration(new ClientQuotaEntity(Map.of("user", user)),
        List.of(new ClientQuotaAlteration.Op(key, value))))).all().get();
  }

  public static Object acls() throws Exception {
    return admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
        .map(one -> String.join(" ", one.entry().principal(), one.entry().permissionType().name(),
            one.entry().operation().name(), one.pattern().name()))
        .toList();
  }

  public static void createUser(String user, String password) throws Exception {
    admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user,
        new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), password))).all().get();
  }

  /** Returns the address of each broker that is not fenced. */
  public static Object brokers() throws Exception {
    var all = new TreeMap<Integer, String>();
    admin.describeCluster().nodes().get().forEach(one -> all.put(one.id(), one.host() + ":" + one.port()));
    return all;
  }

  public static Object quorum() throws Exception {
    var quorum = admin.describeMetadataQuorum().quorumInfo().get();
    var voters = new TreeMap<Integer, String>();
    quorum.voters().forEach(one -> voters.put(one.replicaId(), one.replicaDirectoryId().toString()));
    return Map.of("leader", quorum.leaderId(), "voters", voters);
  }

  public static Object metadataVersion() throws Exception {
    var features = admin.describeFeatures().featureMetadata().get();
    return Map.of("supported", features.supportedFeatures().get("metadata.version").maxVersion(),
        "finalized", features.finalizedFeatures().get("metadata.version").maxVersionLevel());
  }

  public static Object reassignments() throws Exception {
    return admin.listPartitionReassignments().reassignments().get().keySet().stream()
        .map(TopicPartition::toString).toList();
  }

  static Object call(ObjectMapper json, String line) throws Exception {
    var words = json.readTree(line);
    for (Method method : KafkaClients.class.getMethods()) {
      if (method.getName().equals(words.get(0).asText())) {
        var types = method.getGenericParameterTypes();
        var arguments = new Object[types.length];
        for (int i = 0; i < types.length; i++) {
          arguments[i] = json.convertValue(words.get(i + 1), json.constructType(types[i]));
        }
        return method.invoke(null, arguments);
      }
    }
    throw new NoSuchMethodException(words.get(0).asText());
  }

  public static void main(String[] arguments) throws Exception {
    var json = new ObjectMapper();
    var input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      var answer = new HashMap<String, Object>();
      try {
        answer.put("value", call(json, line));
      } catch (Exception failure) {
        var causes = new StringJoiner(", because of ");
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
          if (cause != failure || cause.getCause() == null) causes.add(cause.toString());
        }
        answer.put("error", causes.toString());
      }
      System.out.println("=" + json.writeValueAsString(answer));
    }
    System.exit(0);
  }
}
