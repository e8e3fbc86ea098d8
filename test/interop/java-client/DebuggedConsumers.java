import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Runs one consumer per group protocol under {@link ScriptedDebugger}, and prints their memberships after each
 * pause. Arguments: the bootstrap servers, the topic, the session timeout in ms, and the number of pauses.
 */
public class DebuggedConsumers {
  public static void main(String[] args) throws Exception {
    var consumers = new ArrayList<KafkaConsumer<String, String>>();
    for (var protocol : List.of("classic", "consumer")) {
      var consumer = create(args[0], protocol, args[2]);
      consumer.subscribe(List.of(args[1]));
      while (consumer.assignment().isEmpty()) consumer.poll(Duration.ofMillis(100));
      consumer.assignment().forEach(consumer::position);
      consumers.add(consumer);
    }
    for (int pause = 0; pause < Integer.parseInt(args[3]); pause++) {
      for (var consumer : consumers) consumer.poll(Duration.ofMillis(20));
      process();
      for (var consumer : consumers) {
        // The commit throws if the coordinator has removed the member.
        consumer.commitSync();
        var member = consumer.groupMetadata();
        System.out.println(member.groupId() + " " + member.memberId() + " " + member.generationId());
      }
    }
  }

  /** Has the breakpoint. A step lasts long enough to close a connection, but not to replace it. */
  static void process() throws InterruptedException {
    Thread.sleep(20);
  }

  private static KafkaConsumer<String, String> create(String servers, String protocol, String sessionTimeoutMs) {
    var config = new Properties();
    config.put("bootstrap.servers", servers);
    config.put("group.id", protocol);
    config.put("group.protocol", protocol);
    config.put("enable.auto.commit", "false");
    if (protocol.equals("classic")) {
      config.put("session.timeout.ms", sessionTimeoutMs);
      config.put("heartbeat.interval.ms", "300");
    }
    return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
  }
}
