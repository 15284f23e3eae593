import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.security.KeyStore;
import java.util.Properties;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerExtensionsValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler;
import org.apache.kafka.common.utils.Utils;

/** Logs in with each file, read as Kafka's tools read it, and prints the result. */
public class ClientFiles {
    public static void main(String[] files) throws Exception {
        writeStoreWithKeyPassword();
        for (String file : files) {
            Properties properties = Utils.loadProps(file);
            properties.put("request.timeout.ms", "10000");
            properties.put("default.api.timeout.ms", "10000");
            try (Admin admin = Admin.create(properties)) {
                admin.describeCluster().clusterId().get();
                System.out.println("accepted " + file);
            } catch (Exception error) {
                System.out.println("rejected " + file + ": " + error + ", " + error.getCause());
            }
        }
    }

    /** keytool cannot give a key in a PKCS#12 store its own password. */
    static void writeStoreWithKeyPassword() throws Exception {
        char[] password = "s3cret".toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (var in = new FileInputStream("admin.p12"); var out = new FileOutputStream("split.p12")) {
            store.load(in, password);
            store.setKeyEntry("admin", store.getKey("admin", password), "s3cret2".toCharArray(),
                store.getCertificateChain("admin"));
            store.store(out, password);
        }
    }

    /** Makes the broker require a SASL extension. */
    public static class Validator extends OAuthBearerUnsecuredValidatorCallbackHandler {
        @Override
        public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
            if (callbacks[0] instanceof OAuthBearerExtensionsValidatorCallback given
                    && !"lkc-1".equals(given.inputExtensions().map().get("logicalCluster"))) {
                given.error("logicalCluster", "is required");
            } else if (callbacks[0] instanceof OAuthBearerValidatorCallback signed) {
                // Kafka's client requires a signature, and this validator requires none.
                var bare = new OAuthBearerValidatorCallback(signed.tokenValue().replaceAll("[^.]+$", ""));
                super.handle(new Callback[] {bare});
                signed.token(bare.token());
            } else {
                super.handle(callbacks);
            }
        }
    }

    /** A class of the user's, which only Java can run. */
    public static class Handler
        extends org.apache.kafka.common.security.authenticator.SaslClientCallbackHandler {}
}
