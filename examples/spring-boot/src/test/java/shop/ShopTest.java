package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;

/** Run it with `eddy exec -- mvn test`, which passes the cluster's address to Spring Boot. */
@SpringBootTest
class ShopTest {
  @Value("${spring.kafka.bootstrap-servers}")
  String bootstrapServers;

  @Autowired KafkaTemplate<String, String> kafka;
  @Autowired Shop shop;

  @BeforeEach
  void resetCluster() throws Exception {
    Eddy.run("wait", "shop", "--caught-up");
    Eddy.run("reset");
    shop.orders.clear();
  }

  @Test
  void takesAnOrder() throws Exception {
    kafka.send("orders", "customer-1", "three apples").get(30, TimeUnit.SECONDS);
    assertEquals("three apples", shop.orders.poll(30, TimeUnit.SECONDS));
  }

  @Test
  void takesAnOrderFromAnotherProducer() throws Exception {
    Map<String, Object> configs = Map.of("bootstrap.servers", bootstrapServers);
    try (var producer = new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>("orders", "one melon")).get(30, TimeUnit.SECONDS);
    }
    assertEquals("one melon", shop.orders.poll(30, TimeUnit.SECONDS));
  }

  @Test
  void takesAnOrderWhileABrokerIsDown() throws Exception {
    Eddy.run("fault", "kill", "2");
    try {
      kafka.send("orders", "customer-2", "two pears").get(30, TimeUnit.SECONDS);
      assertEquals("two pears", shop.orders.poll(30, TimeUnit.SECONDS));
    } finally {
      Eddy.run("fault", "start", "2");
    }
  }
}
