import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes to the topic "orders" in an aborted transaction, in a committed one, and with an idempotent producer.
 * It then prints the values that a read_committed consumer receives.
 */
public class DuplicateFault {
  public static void main(String[] args) throws Exception {
    var serializer = new StringSerializer();
    Map<String, Object> transactional = Map.of("bootstrap.servers", args[0], "transactional.id", "shop");
    try (var producer = new KafkaProducer<>(transactional, serializer, serializer)) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("orders", "aborted")).get();
      producer.abortTransaction();
      producer.beginTransaction();
      for (var value : List.of("a", "b")) producer.send(new ProducerRecord<>("orders", value)).get();
      producer.commitTransaction();
    }
    Map<String, Object> compressed = Map.of("bootstrap.servers", args[0], "compression.type", "gzip");
    try (var producer = new KafkaProducer<>(compressed, serializer, serializer)) {
      for (var value : List.of("c", "d")) producer.send(new ProducerRecord<>("orders", value)).get();
    }
    Map<String, Object> configs = Map.of("bootstrap.servers", args[0], "group.id", "java",
        "auto.offset.reset", "earliest", "isolation.level", "read_committed");
    try (var consumer = new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("orders"));
      long deadline = System.currentTimeMillis() + 60_000;
      for (int count = 0; count < 8 && System.currentTimeMillis() < deadline; ) {
        for (var record : consumer.poll(Duration.ofMillis(200))) {
          System.out.print(record.value());
          count++;
        }
      }
    }
  }
}
