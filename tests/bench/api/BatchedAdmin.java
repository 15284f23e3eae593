import java.util.*;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.*;
import org.apache.kafka.common.quota.*;
import org.apache.kafka.common.resource.*;

/** BatchedAdmin BOOTSTRAP JOB SCALE creates the objects of objects.py, and prints the seconds of its requests. */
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

    public static void main(String[] arguments) throws Exception {
        int scale = Integer.parseInt(arguments[2]);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", arguments[0]))) {
            admin.describeCluster().nodes().get();
            long began = System.nanoTime();
            switch (arguments[1]) {
                case "import" -> importAll(admin, scale);
                case "users" -> createUsers(admin, scale);
                default -> createGroups(admin, scale);
            }
            System.out.println((System.nanoTime() - began) / 1e9);
        }
    }
}
