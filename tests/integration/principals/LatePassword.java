import ballast.ClientPrincipalBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.function.BooleanSupplier;
import javax.security.sasl.Sasl;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.authenticator.CredentialCache;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramServerCallbackHandler;

/**
 * LatePassword FOLDER: plays a broker that gets FOLDER/next, a list that revokes alice, before it
 * learns that her password has changed. FOLDER has the classes. It prints what each connection gets.
 */
public class LatePassword {
    private static final SaslAuthenticationContext ALICE = new SaslAuthenticationContext(
            new PlainSaslServer(null) {
                @Override
                public String getAuthorizationID() {
                    return "alice";
                }
            }, SecurityProtocol.SASL_PLAINTEXT, null, "CLIENTS");

    public static void main(String[] args) throws Exception {
        Path folder = Path.of(args[0]);
        var before = new ClientPrincipalBuilder();
        var passwords = new CredentialCache().createCache("SCRAM-SHA-512", ScramCredential.class);
        passwords.put("alice", new ScramCredential(new byte[] {1}, null, null, 4096));
        Sasl.createSaslServer("SCRAM-SHA-512", "kafka", "localhost", Map.of(),
                new ScramServerCallbackHandler(passwords, null));
        System.out.println("at first: " + isOpen(before));

        Files.move(folder.resolve("next"), folder.resolve("revocations"));
        await(() -> !proof(folder).endsWith("none"));
        var between = new ClientPrincipalBuilder();
        System.out.println("after the list: " + isOpen(before) + " " + isOpen(between));

        Files.writeString(folder.resolve("next"), "ballast-revocations 1\nsha256 " + "0".repeat(64) + "\n");
        Files.move(folder.resolve("next"), folder.resolve("revocations"), StandardCopyOption.ATOMIC_MOVE);
        // The second proof that is written again follows a whole poll with the damaged list.
        for (int i = 0; i < 2; i++) {
            Files.delete(folder.resolve("revocations-enforced"));
            await(() -> !proof(folder).isEmpty());
        }
        System.out.println("after damage: " + isOpen(before) + " " + isOpen(between));

        passwords.put("alice", new ScramCredential(new byte[] {2}, null, null, 4096));
        await(() -> !isOpen(between));
        System.out.println("after the password: " + isOpen(between) + " " + isOpen(new ClientPrincipalBuilder()));
        System.out.println(proof(folder).substring(proof(folder).indexOf(' ') + 1));
    }

    private static boolean isOpen(ClientPrincipalBuilder connection) {
        try {
            return connection.build(ALICE).getName().equals("alice");
        } catch (AuthenticationException refused) {
            return false;
        }
    }

    private static String proof(Path folder) {
        try {
            return Files.readString(folder.resolve("revocations-enforced"));
        } catch (java.io.IOException missing) {
            return "";
        }
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        long deadline = System.currentTimeMillis() + 20_000;
        while (!condition.getAsBoolean() && System.currentTimeMillis() < deadline) {
            Thread.sleep(20);
        }
    }
}
