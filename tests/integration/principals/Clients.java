import java.io.FileReader;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.SaslAuthenticationException;

/**
 * Clients BOOTSTRAP FOLDER NAME...: creates the SCRAM user ballast-broker as any admin tool could.
 * Then each client connects with FOLDER/NAME.properties, describes the topic NAME and prints the
 * error that it gets.
 */
public class Clients {
    public static void main(String[] args) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", args[0]))) {
            var info = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
            admin.alterUserScramCredentials(
                    List.of(new UserScramCredentialUpsertion("ballast-broker", info, "secret")))
                    .all().get();
        }
        for (String name : List.of(args).subList(2, args.length)) {
            Properties settings = new Properties();
            try (FileReader file = new FileReader(args[1] + "/" + name + ".properties")) {
                settings.load(file);
            }
            // New SCRAM credentials reach the broker's cache a moment later.
            long deadline = System.nanoTime() + 30_000_000_000L;
            Throwable error;
            do {
                error = describe(settings, name);
            } while (error instanceof SaslAuthenticationException && System.nanoTime() < deadline);
            System.out.println(name + ": " + error);
        }
    }

    private static Throwable describe(Properties settings, String topic) throws Exception {
        try (Admin admin = Admin.create(settings)) {
            admin.describeTopics(List.of(topic)).allTopicNames().get();
            return null;
        } catch (ExecutionException error) {
            return error.getCause();
        }
    }
}
