import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;

/**
 * Counts the records of a topic exactly once, with a repartition topic and a changelog, and prints
 * each count. The arguments are BOOTSTRAP TOPIC STATE_DIRECTORY. Any error ends the program.
 */
public final class WordCount {
    public static void main(String[] arguments) {
        var builder = new StreamsBuilder();
        builder.stream(arguments[1], Consumed.with(Serdes.ByteArray(), Serdes.ByteArray()))
                .groupBy((key, value) -> "all", Grouped.with(Serdes.String(), Serdes.ByteArray()))
                .count(Materialized.as(Stores.inMemoryKeyValueStore("counts")))
                .toStream()
                .foreach((key, count) -> System.out.println(count));
        var streams = new KafkaStreams(builder.build(), new StreamsConfig(Map.of(
                "bootstrap.servers", arguments[0], "application.id", "counter", "state.dir", arguments[2],
                "processing.guarantee", "exactly_once_v2", "commit.interval.ms", 1000)));
        streams.setStateListener((state, before) -> {
            if (state == KafkaStreams.State.ERROR) {
                Runtime.getRuntime().halt(1);
            }
        });
        streams.start();
    }
}
