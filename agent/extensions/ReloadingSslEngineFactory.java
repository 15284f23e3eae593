package ballast;

import java.security.KeyStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.slf4j.LoggerFactory;

/**
 * Kafka's own factory, rebuilt when its keystore or truststore file has changed. Before Kafka 4.3
 * no request makes a dedicated controller of a dynamic quorum read them again (KAFKA-18928).
 */
public final class ReloadingSslEngineFactory implements SslEngineFactory {
    private static final long RETRY_NANOS = 10_000_000_000L;

    private Map<String, Object> configs;
    private DefaultSslEngineFactory kafka;
    private long nextAttempt;

    @Override
    public synchronized void configure(Map<String, ?> given) {
        configs = new HashMap<>(given);
        kafka = new DefaultSslEngineFactory();
        kafka.configure(given);
        nextAttempt = System.nanoTime();
    }

    // Files that cannot be loaded leave the previous certificate in use.
    private synchronized DefaultSslEngineFactory current() {
        if (System.nanoTime() - nextAttempt >= 0 && kafka.shouldBeRebuilt(configs)) {
            try {
                final DefaultSslEngineFactory next = new DefaultSslEngineFactory();
                next.configure(configs);
                kafka = next;
            } catch (RuntimeException error) {
                nextAttempt = System.nanoTime() + RETRY_NANOS;
                LoggerFactory.getLogger(getClass())
                        .warn("Cannot reload the keystore or truststore", error);
            }
        }
        return kafka;
    }

    @Override
    public SSLEngine createClientSslEngine(String host, int port, String identification) {
        return current().createClientSslEngine(host, port, identification);
    }

    @Override
    public SSLEngine createServerSslEngine(String host, int port) {
        return current().createServerSslEngine(host, port);
    }

    @Override
    public boolean shouldBeRebuilt(Map<String, Object> next) {
        return current().shouldBeRebuilt(next);
    }

    @Override
    public Set<String> reconfigurableConfigs() {
        return current().reconfigurableConfigs();
    }

    @Override
    public KeyStore keystore() {
        return current().keystore();
    }

    @Override
    public KeyStore truststore() {
        return current().truststore();
    }

    @Override
    public synchronized void close() {
        kafka.close();
    }
}
