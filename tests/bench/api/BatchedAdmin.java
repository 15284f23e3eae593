import java.util.*;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.*;
import org.apache.kafka.common.resource.*;

/** BatchedAdmin BOOTSTRAP SCALE JOB... works on the objects of objects.py, and prints the seconds of each job. */
public class BatchedAdmin {
    static void importAll(Admin admin, int scale) throws Exception {
        admin.createTopics(IntStream.range(0, 200 * scale)
                .mapToObj(i -> new NewTopic("topic-" + i, 1, (short) 1)).toList()).all().get();
        admin.alterClientQuotas(IntStream.range(0, 100 * scale).mapToObj(i -> new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of("user", "user-" + i)),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e6)))).toList()).all().get();
        admin.createAcls(IntStream.range(0, 1000 * scale).mapToObj(i -> new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "topic-" + i / 5, PatternType.LITERAL),
                new AccessControlEntry("User:user-" + i % (100 * scale), "*", AclOperation.READ,
                        AclPermissionType.ALLOW))).toList()).all().get();
    }

    // It uses as many iterations as Ballast.
    static void createUsers(Admin admin, int scale) throws Exception {
        var info = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 8192);
        admin.alterUserScramCredentials(IntStream.range(0, 100 * scale).<UserScramCredentialAlteration>mapToObj(
                i -> new UserScramCredentialUpsertion("user-" + i, info, UUID.randomUUID().toString())).toList())
                .all().get();
    }

    static void createGroups(Admin admin, int scale) throws Exception {
        for (int i = 0; i < 100 * scale; i++) {
            admin.alterConsumerGroupOffsets("group-" + i,
                    Map.of(new TopicPartition("topic-" + i, 0), new OffsetAndMetadata(0))).all().get();
        }
    }

    static List<String> names(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    }

    static List<ConfigResource> resources(Collection<String> topics) {
        return topics.stream().map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name)).toList();
    }

    static void alterTopics(Admin admin, int scale) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry("segment.ms", "9000000"), AlterConfigOp.OpType.SET);
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        resources(names("topic-", 200 * scale)).forEach(topic -> changes.put(topic, List.of(change)));
        admin.incrementalAlterConfigs(changes).all().get();
    }

    static void deleteUsers(Admin admin, int scale) throws Exception {
        admin.alterUserScramCredentials(names("user-", 10 * scale).stream().<UserScramCredentialAlteration>map(
                name -> new UserScramCredentialDeletion(name, ScramMechanism.SCRAM_SHA_512)).toList()).all().get();
    }

    // The group reads the topic of the same name from its start.
    static void createWideGroup(Admin admin, int scale) throws Exception {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (int i = 0; i < 100 * scale; i++) {
            offsets.put(new TopicPartition("wide", i), new OffsetAndMetadata(0));
        }
        for (String group : List.of("wide", "wide-0", "wide-1", "wide-2", "wide-tool")) {
            admin.alterConsumerGroupOffsets(group, offsets).all().get();
        }
    }

    static void readLag(Admin admin) throws Exception {
        Map<String, ListConsumerGroupOffsetsSpec> groups = new HashMap<>();
        admin.listGroups().all().get().forEach(one -> groups.put(one.groupId(), new ListConsumerGroupOffsetsSpec()));
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        admin.listConsumerGroupOffsets(groups).all().get().values()
                .forEach(offsets -> offsets.keySet().forEach(one -> ends.put(one, OffsetSpec.latest())));
        admin.listOffsets(ends).all().get();
    }

    static void export(Admin admin) throws Exception {
        var topics = admin.listTopics().names().get();
        KafkaFuture.allOf(admin.describeTopics(topics).allTopicNames(), admin.describeConfigs(resources(topics)).all(),
                admin.describeAcls(AclBindingFilter.ANY).values(),
                admin.describeClientQuotas(ClientQuotaFilter.all()).entities()).get();
    }

    static void run(Admin admin, String job, int scale) throws Exception {
        switch (job) {
            case "import" -> importAll(admin, scale);
            case "users" -> createUsers(admin, scale);
            case "groups" -> createGroups(admin, scale);
            case "wide-group" -> createWideGroup(admin, scale);
            case "alter-topics" -> alterTopics(admin, scale);
            case "create-topics" -> admin.createTopics(names("copy-", 200 * scale).stream()
                    .map(name -> new NewTopic(name, 1, (short) 1)).toList()).all().get();
            case "delete-topics" -> admin.deleteTopics(names("topic-", 20 * scale)).all().get();
            case "delete-users" -> deleteUsers(admin, scale);
            case "read-acls" -> admin.describeAcls(AclBindingFilter.ANY).values().get();
            case "read-quotas" -> admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get();
            case "read-users" -> admin.describeUserScramCredentials().all().get();
            case "read-topics" -> admin.describeTopics(admin.listTopics().names().get()).allTopicNames().get();
            case "read-lag" -> readLag(admin);
            case "read-all" -> export(admin);
            default -> throw new IllegalArgumentException(job);
        }
    }

    public static void main(String[] arguments) throws Exception {
        int scale = Integer.parseInt(arguments[1]);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", arguments[0]))) {
            admin.describeCluster().nodes().get();
            for (String job : Arrays.copyOfRange(arguments, 2, arguments.length)) {
                long began = System.nanoTime();
                run(admin, job, scale);
                System.out.println((System.nanoTime() - began) / 1e9);
            }
        }
    }
}
