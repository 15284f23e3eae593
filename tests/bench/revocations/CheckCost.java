import ballast.ClientPrincipalBuilder;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.util.Optional;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;

/** Prints the CPU nanoseconds of what Kafka does for the check in each request of a SASL client. */
public class CheckCost {
    private static final int CALLS = 20_000_000;
    // They keep the compiler from removing the work.
    static volatile Object context;
    static volatile Object principal;

    public static void main(String[] args) {
        var server = new PlainSaslServer(null) {
            @Override
            public String getAuthorizationID() {
                return "bench";
            }
        };
        var builder = new ClientPrincipalBuilder();
        var threads = ManagementFactory.getThreadMXBean();
        long start = threads.getCurrentThreadCpuTime();
        for (int i = 0; i < CALLS; i++) {
            var each = new SaslAuthenticationContext(server, SecurityProtocol.SASL_PLAINTEXT,
                    InetAddress.getLoopbackAddress(), "CLIENTS", Optional.empty());
            context = each;
            principal = builder.build(each);
        }
        System.out.println((threads.getCurrentThreadCpuTime() - start) / (double) CALLS);
    }
}
