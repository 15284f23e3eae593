import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;

/**
 * A Streams application with a repartition topic and a state store. For each last two digits of the
 * numbers in "clicks", it writes "DIGITS=COUNT/SUM" to the topic "ID-sums".
 * Arguments: BOOTSTRAP ID STATE_DIR LIMIT. It ends after LIMIT records, or with its standard input.
 */
public class Summing {
  static String add(String number, String total) {
    var parts = total.split("/");
    return (Long.parseLong(parts[0]) + 1) + "/" + (Long.parseLong(parts[1]) + Long.parseLong(number) % 1000);
  }

  public static void main(String[] arguments) throws Exception {
    var settings = new Properties();
    settings.put("bootstrap.servers", arguments[0]);
    settings.put("application.id", arguments[1]);
    settings.put("state.dir", arguments[2]);
    settings.put("default.key.serde", Serdes.StringSerde.class);
    settings.put("default.value.serde", Serdes.StringSerde.class);
    settings.put("statestore.cache.max.bytes", 0);
    settings.put("commit.interval.ms", 200);
    settings.put("repartition.purge.interval.ms", 200);
    settings.put("session.timeout.ms", 6000);
    settings.put("heartbeat.interval.ms", 1000);
    var left = new CountDownLatch(Integer.parseInt(arguments[3]));
    var builder = new StreamsBuilder();
    builder.<String, String>stream("clicks")
        .groupBy((key, number) -> "" + Long.parseLong(number) % 100, Grouped.as("digits"))
        .aggregate(() -> "0/0", (key, number, total) -> add(number, total), Materialized.as("digits"))
        .toStream()
        .peek((key, total) -> left.countDown())
        .mapValues((key, total) -> key + "=" + total)
        .to(arguments[1] + "-sums");
    var streams = new KafkaStreams(builder.build(), settings);
    streams.start();
    var input = new Thread(() -> {
      new java.util.Scanner(System.in).hasNext();
      while (left.getCount() > 0) left.countDown();
    });
    input.start();
    left.await();
    System.exit(streams.close(Duration.ofSeconds(60)) ? 0 : 1);
  }
}
