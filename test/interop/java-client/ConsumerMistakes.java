import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Runs consumers with and without common mistakes, each on its own thread. An input line is either
 * "start SERVERS MISTAKE IS_FAULTY PROTOCOL" or "stop SERVERS".
 */
public class ConsumerMistakes {
  public static void main(String[] args) throws Exception {
    var threads = new HashMap<String, Thread>();
    var input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      String[] words = line.split(" ");
      if (words[0].equals("stop")) {
        threads.remove(words[1]).interrupt();
        continue;
      }
      var thread = new Thread(() -> run(words[1], words[2], Boolean.parseBoolean(words[3]), words[4]));
      thread.setDaemon(true);
      threads.put(words[1], thread);
      thread.start();
    }
  }

  static void run(String servers, String mistake, boolean isFaulty, String protocol) {
    var config = new HashMap<String, Object>();
    config.put("bootstrap.servers", servers);
    config.put("client.id", "app");
    config.put("group.id", "payment");
    config.put("group.protocol", protocol);
    config.put("auto.offset.reset", "earliest");
    config.put("enable.auto.commit", false);
    if (protocol.equals("classic")) config.put("heartbeat.interval.ms", 1000);
    if (mistake.equals("poll-timeout")) {
      // With the consumer protocol, the client leaves only at a heartbeat, which is due every 5 s.
      config.put("max.poll.interval.ms", isFaulty ? 2000 : 20000);
      config.put("max.poll.records", isFaulty ? 12 : 1);
    }
    try {
      if (mistake.equals("never-commits")) consume(config, mistake, isFaulty, true);
      consume(config, mistake, isFaulty, false);
    } catch (InterruptedException | InterruptException stopped) {
      // The test has ended.
    }
  }

  static void consume(Map<String, Object> config, String mistake, boolean isFaulty, boolean stopsAtEnd)
      throws InterruptedException {
    try (var consumer = new KafkaConsumer<>(config, new LongDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("orders"));
      for (int count = 0; !stopsAtEnd || count < 6; ) {
        try {
          var records = consumer.poll(Duration.ofMillis(500));
          count += records.count();
          if (mistake.equals("poll-timeout")) Thread.sleep(600L * records.count());
          if (isFaulty && mistake.equals("never-commits")) continue;
          int increment = isFaulty && mistake.equals("commit-off-by-one") ? 0 : 1;
          for (var record : records) {
            var partition = new TopicPartition(record.topic(), record.partition());
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(record.offset() + increment)));
          }
        } catch (RecordDeserializationException error) {
          if (isFaulty) Thread.sleep(200);
          else consumer.seek(error.topicPartition(), error.offset() + 1);
        } catch (CommitFailedException error) {
          // The next poll joins the group again.
        }
      }
    }
  }
}
