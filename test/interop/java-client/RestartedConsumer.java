import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Runs one consumer for each group protocol until the process is killed. Each group is named after its protocol. A consumer
 * prints its group when it has received partitions.
 *
 * <p>Arguments: bootstrap servers, topic.
 */
public final class RestartedConsumer {
  public static void main(String[] args) {
    for (var protocol : List.of("classic", "consumer")) new Thread(() -> consume(args[0], args[1], protocol)).start();
  }

  private static void consume(String servers, String topic, String protocol) {
    Map<String, Object> configs = Map.of("bootstrap.servers", servers, "group.id", protocol, "group.protocol", protocol);
    try (var consumer = new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(topic));
      while (consumer.assignment().isEmpty()) consumer.poll(Duration.ofMillis(20));
      System.out.println(protocol);
      while (true) consumer.poll(Duration.ofSeconds(1));
    }
  }
}
