import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;

/**
 * One instance of a word count application. It repartitions by word, keeps the counts in a state store, and writes every
 * new count. It prints its tasks, and the owner of each word on standard input. It exits when the input ends.
 *
 * <p>Arguments: input topic, output topic, advertised host:port, then configs as name=value.
 */
public final class WordCount {
  private static String told = "";

  public static void main(String[] args) throws Exception {
    var configs = new Properties();
    configs.put("application.server", args[2]);
    configs.put("default.key.serde", Serdes.StringSerde.class.getName());
    configs.put("default.value.serde", Serdes.StringSerde.class.getName());
    configs.put("commit.interval.ms", "100");
    configs.put("statestore.cache.max.bytes", "0");
    for (int at = 3; at < args.length; at++) {
      var pair = args[at].split("=", 2);
      configs.put(pair[0], pair[1]);
    }
    var builder = new StreamsBuilder();
    builder
        .<String, String>stream(args[0])
        .groupBy((key, word) -> word)
        .count(Materialized.as("counts"))
        .toStream()
        .mapValues(count -> Long.toString(count))
        .to(args[1], Produced.with(Serdes.String(), Serdes.String()));

    try (var streams = new KafkaStreams(builder.build(), configs)) {
      streams.setUncaughtExceptionHandler(
          error -> {
            System.err.println(error);
            return org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler
                .StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
          });
      streams.start();
      var watch = Executors.newSingleThreadScheduledExecutor();
      watch.scheduleWithFixedDelay(() -> tell(streams), 100, 100, TimeUnit.MILLISECONDS);
      var input = new BufferedReader(new InputStreamReader(System.in));
      for (var word = input.readLine(); word != null; word = input.readLine()) {
        var owner = streams.queryMetadataForKey("counts", word, new StringSerializer());
        System.out.println(word + " at " + owner.activeHost().host() + ":" + owner.activeHost().port());
      }
      watch.shutdown();
      streams.close(Duration.ofSeconds(20));
    }
  }

  /** Prints the state and the numbers of active and standby tasks whenever they change. */
  private static void tell(KafkaStreams streams) {
    var threads = streams.metadataForLocalThreads();
    var active = threads.stream().mapToInt(thread -> thread.activeTasks().size()).sum();
    var standby = threads.stream().mapToInt(thread -> thread.standbyTasks().size()).sum();
    var now = streams.state() + " " + active + " " + standby;
    if (!now.equals(told)) System.out.println(now);
    told = now;
  }
}
