import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;

/** Bootstraps from one broker with each USER=PASSWORD, and prints the users that get through. */
public final class Logins {
    public static void main(String[] args) throws Exception {
        final StringBuilder accepted = new StringBuilder();
        for (int i = 1; i < args.length; i++) {
            final String[] login = args[i].split("=", 2);
            try (Admin admin = Admin.create(Map.of(
                    "bootstrap.servers", args[0],
                    "security.protocol", "SASL_PLAINTEXT",
                    "sasl.mechanism", "SCRAM-SHA-512",
                    "sasl.jaas.config", String.format(
                        "org.apache.kafka.common.security.scram.ScramLoginModule required "
                            + "username=\"%s\" password=\"%s\";", login[0], login[1])))) {
                admin.describeCluster().clusterId().get();
                accepted.append(login[0]).append(" ");
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof SaslAuthenticationException)) {
                    throw e;
                }
            }
        }
        System.out.print("\n" + accepted);  // Kafka logs to standard output too.
    }
}
