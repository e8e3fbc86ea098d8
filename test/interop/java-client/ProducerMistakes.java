// Publishes 100 messages for the tests of the diagnosis rules, and prints a line after each one.
// Arguments: the bootstrap servers, and "correct", "new-producers" or "no-keys".
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

public class ProducerMistakes {
  public static void main(String[] args) throws Exception {
    KafkaProducer<String, String> producer = createProducer(args[0]);
    for (int index = 0; index < 100; index++) {
      String key = args[1].equals("no-keys") ? null : "customer-" + index;
      producer.send(new ProducerRecord<>("orders", key, "{}"));
      producer.flush();
      System.out.println(index);
      if (args[1].equals("new-producers")) {
        producer.close();
        producer = createProducer(args[0]);
      }
      Thread.sleep(150);
    }
    producer.close();
  }

  private static KafkaProducer<String, String> createProducer(String servers) {
    Map<String, Object> config = Map.of("bootstrap.servers", servers);
    return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }
}
