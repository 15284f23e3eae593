import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** SmallBatches BOOTSTRAP: for each number on standard input, sends so many requests of one record. */
public class SmallBatches {
    public static void main(String[] args) throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", args[0], "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "SCRAM-SHA-512", "batch.size", 0, "linger.ms", 0,
                "sasl.jaas.config", "org.apache.kafka.common.security.scram.ScramLoginModule required "
                        + "username=\"bench\" password=\"bench\";");
        var input = new BufferedReader(new InputStreamReader(System.in));
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                var sent = new Future<?>[Integer.parseInt(line)];
                for (int i = 0; i < sent.length; i++) {
                    sent[i] = producer.send(new ProducerRecord<>("small", new byte[100]));
                }
                for (Future<?> record : sent) {
                    record.get();
                }
                System.out.println("sent");
            }
        }
    }
}
