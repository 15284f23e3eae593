import java.io.FileInputStream;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** RoundTrip PROPERTIES TOPIC TEXT: writes the text to partition 0, and reads it back. */
public class RoundTrip {
    public static void main(String[] words) throws Exception {
        var settings = new Properties();
        settings.load(new FileInputStream(words[0]));
        var partition = new TopicPartition(words[1], 0);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                var consumer =
                        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            long offset = producer.send(new ProducerRecord<>(words[1], 0, null, words[2])).get().offset();
            consumer.assign(List.of(partition));
            consumer.seek(partition, offset);
            var read = consumer.poll(Duration.ofSeconds(30)).iterator().next().value();
            if (!read.equals(words[2])) {
                throw new AssertionError("read " + read);
            }
        }
    }
}
