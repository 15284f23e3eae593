package ballast;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.Provider;
import java.security.Security;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.SaslServer;
import javax.security.sasl.SaslServerFactory;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;

/**
 * Looks up SCRAM credentials in the broker that runs this class. Kafka gives them only to its own
 * SCRAM callback handlers, and passes those to every SASL server factory. This factory remembers
 * them and creates no server, so Kafka's own factory is asked next.
 */
public final class ScramCredentials extends Provider implements SaslServerFactory {
    static final String[] MECHANISMS = {"SCRAM-SHA-512", "SCRAM-SHA-256"};

    private static final long serialVersionUID = 1;
    private static final int TIMEOUT_MS = 2000;
    private static final short SASL_HANDSHAKE = 17;
    private static final Map<String, CallbackHandler> HANDLERS = new ConcurrentHashMap<>();

    @SuppressWarnings("deprecation")
    public ScramCredentials() {
        super("Ballast", 1.0, "Looks up the broker's SCRAM credentials");
        for (String mechanism : MECHANISMS) {
            put("SaslServerFactory." + mechanism, ScramCredentials.class.getName());
        }
    }

    static void install() {
        Security.insertProviderAt(new ScramCredentials(), 1);
    }

    /** Returns null if the user has none. The listener must offer the mechanism in plaintext. */
    static ScramCredential find(String mechanism, String user, InetSocketAddress listener)
            throws IOException, UnsupportedCallbackException {
        if (!HANDLERS.containsKey(mechanism)) {
            beginLogin(mechanism, listener);
        }
        final CallbackHandler handler = HANDLERS.get(mechanism);
        if (handler == null) {
            throw new IOException("the broker does not offer " + mechanism + " on " + listener);
        }
        return lookUp(handler, user);
    }

    /** Returns null if the user has no credential, or nobody has used the mechanism yet. */
    static byte[] salt(String mechanism, String user) {
        final CallbackHandler handler = HANDLERS.get(mechanism);
        try {
            final ScramCredential credential = handler == null ? null : lookUp(handler, user);
            return credential == null ? null : credential.salt();
        } catch (IOException | UnsupportedCallbackException e) {
            return null;
        }
    }

    private static ScramCredential lookUp(CallbackHandler handler, String user)
            throws IOException, UnsupportedCallbackException {
        final ScramCredentialCallback answer = new ScramCredentialCallback();
        handler.handle(new Callback[] {new NameCallback("username", user), answer});
        return answer.scramCredential();
    }

    /** Kafka creates its SASL server after it has responded to a handshake. */
    private static void beginLogin(String mechanism, InetSocketAddress listener)
            throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(listener, TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            final DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(12 + mechanism.length());
            out.writeShort(SASL_HANDSHAKE);
            out.writeShort(1); // the API version
            out.writeInt(0); // the correlation ID
            out.writeUTF(""); // the client ID
            out.writeUTF(mechanism);
            // It closes the connection once it has handled the request and read the end of input.
            socket.shutdownOutput();
            final InputStream in = socket.getInputStream();
            while (in.read() >= 0) {
                continue;
            }
        }
    }

    @Override
    public SaslServer createSaslServer(String mechanism, String protocol, String serverName,
            Map<String, ?> properties, CallbackHandler handler) {
        if (handler.getClass().getName().startsWith("org.apache.kafka.common.security.scram.")) {
            HANDLERS.put(mechanism, handler);
        }
        return null;
    }

    @Override
    public String[] getMechanismNames(Map<String, ?> properties) {
        return MECHANISMS.clone();
    }
}
