package ballast;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.security.auth.kerberos.KerberosPrincipal;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.KafkaPrincipalSerde;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;

/**
 * Names clients as Kafka does. Kafka creates a builder for each new connection, on a network thread
 * that serves only that listener, so this is where a connection waits for the gate.
 */
public class GatedPrincipalBuilder
        implements KafkaPrincipalBuilder, KafkaPrincipalSerde, Configurable {
    // Kafka creates a builder for each connection, so parsed rules are shared.
    private static final Map<Object, DefaultKafkaPrincipalBuilder> BY_RULES =
            new ConcurrentHashMap<>();

    private DefaultKafkaPrincipalBuilder kafka = new DefaultKafkaPrincipalBuilder(null, null);

    @Override
    @SuppressWarnings("unchecked")
    public void configure(Map<String, ?> configs) {
        ClientGate.await();
        final String sslRules = (String) configs.get("ssl.principal.mapping.rules");
        final List<String> kerberosRules =
                (List<String>) configs.get("sasl.kerberos.principal.to.local.rules");
        final boolean hasKerberos =
                String.valueOf(configs.get("sasl.enabled.mechanisms")).contains("GSSAPI");
        final Object key = Arrays.asList(sslRules, kerberosRules, hasKerberos);
        kafka = BY_RULES.get(key);
        if (kafka == null) {
            kafka = new DefaultKafkaPrincipalBuilder(
                    hasKerberos ? shortNamer(kerberosRules) : null,
                    SslPrincipalMapper.fromRules(sslRules));
            BY_RULES.put(key, kafka);
        }
    }

    private static KerberosShortNamer shortNamer(List<String> rules) {
        String realm;
        try {
            realm = new KerberosPrincipal("any").getRealm();
        } catch (IllegalArgumentException noDefaultRealm) {
            realm = "";
        }
        return KerberosShortNamer.fromUnparsedRules(realm, rules);
    }

    @Override
    public KafkaPrincipal build(AuthenticationContext context) {
        return kafka.build(context);
    }

    @Override
    public byte[] serialize(KafkaPrincipal principal) {
        return kafka.serialize(principal);
    }

    @Override
    public KafkaPrincipal deserialize(byte[] bytes) {
        return kafka.deserialize(bytes);
    }
}
