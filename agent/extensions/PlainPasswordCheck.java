package ballast;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.scram.ScramCredential;

/**
 * Checks a SASL/PLAIN password against the user's SCRAM credential, so that no broker stores a
 * password and a new user needs no restart.
 */
public final class PlainPasswordCheck implements AuthenticateCallbackHandler {
    private static final Pattern AGENT_LISTENER = Pattern.compile("\\bAGENT://([^,\\s]+):(\\d+)");
    // An unknown user takes as long to refuse as a wrong password.
    private static final ScramCredential NOBODY =
            new ScramCredential(new byte[16], new byte[0], new byte[0], 4096);

    private InetSocketAddress agentListener;

    @Override
    public void configure(Map<String, ?> configs, String mechanism,
            List<AppConfigurationEntry> jaas) {
        final Matcher found = AGENT_LISTENER.matcher(String.valueOf(configs.get("listeners")));
        if (!found.find()) {
            throw new IllegalArgumentException("the broker has no AGENT listener");
        }
        agentListener = new InetSocketAddress(found.group(1), Integer.parseInt(found.group(2)));
        ScramCredentials.install();
    }

    @Override
    public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
        String user = null;
        for (Callback callback : callbacks) {
            if (callback instanceof NameCallback) {
                user = ((NameCallback) callback).getDefaultName();
            } else if (callback instanceof PlainAuthenticateCallback) {
                final PlainAuthenticateCallback login = (PlainAuthenticateCallback) callback;
                login.authenticated(user != null && isValid(user, login.password()));
            } else {
                throw new UnsupportedCallbackException(callback);
            }
        }
    }

    private boolean isValid(String user, char[] password)
            throws IOException, UnsupportedCallbackException {
        for (String mechanism : ScramCredentials.MECHANISMS) {
            final ScramCredential credential =
                    ScramCredentials.find(mechanism, user, agentListener);
            if (credential != null) {
                return matches(mechanism, credential, password);
            }
        }
        matches(ScramCredentials.MECHANISMS[0], NOBODY, password);
        return false;
    }

    /** Derives the StoredKey of RFC 5802, section 3. */
    private static boolean matches(String mechanism, ScramCredential credential, char[] password)
            throws IOException {
        final int bits = Integer.parseInt(mechanism.substring("SCRAM-SHA-".length()));
        try {
            final byte[] salted = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA" + bits)
                    .generateSecret(new PBEKeySpec(
                            password, credential.salt(), credential.iterations(), bits))
                    .getEncoded();
            final Mac mac = Mac.getInstance("HmacSHA" + bits);
            mac.init(new SecretKeySpec(salted, mac.getAlgorithm()));
            final byte[] clientKey = mac.doFinal("Client Key".getBytes(StandardCharsets.UTF_8));
            return MessageDigest.isEqual(credential.storedKey(),
                    MessageDigest.getInstance("SHA-" + bits).digest(clientKey));
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void close() {
    }
}
