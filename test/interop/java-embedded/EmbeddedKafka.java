import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

/** Runs Spring's embedded Kafka with one broker until standard input ends. */
public class EmbeddedKafka {
  public static void main(String[] args) throws Exception {
    var kafka = new EmbeddedKafkaKraftBroker(1, 1);
    kafka.afterPropertiesSet();
    System.out.println("ready " + kafka.getBrokersAsString());
    while (System.in.read() != -1) continue;
    kafka.destroy();
    System.exit(0);
  }
}
