// Listeners with two handlers, an envelope, Jackson 3 names and a quoted text. It exits after four messages.
package depot;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

@SpringBootApplication
public class Depot {
  private static final CountDownLatch pending = new CountDownLatch(4);

  public static void main(String[] args) throws InterruptedException {
    SpringApplication.run(Depot.class, args);
    pending.await(90, TimeUnit.SECONDS);
    Runtime.getRuntime().halt(0);
  }

  @Bean
  JsonMapperBuilderCustomizer useKebabCase() {
    return builder -> builder.propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE);
  }

  /** Prints the handler's name and its number of values. List.of throws if a value is null. */
  static void accept(String handler, Object... values) {
    System.out.println(handler + " " + List.of(values).size());
    pending.countDown();
  }
}

@Component
@KafkaListener(topics = "spring-crates", groupId = "crates")
class Crates {
  @KafkaHandler
  void pack(CratePacked crate) {
    Depot.accept("packed", crate.getRFID(), crate.getXRay(), crate.material);
  }

  @KafkaHandler
  void ship(CrateShipped crate) {
    Depot.accept("shipped", Long.parseLong(crate.truck()), Instant.parse(crate.departure()));
  }
}

@Component
class Returns {
  private final JsonMapper mapper;

  Returns(JsonMapper mapper) {
    this.mapper = mapper;
  }

  @KafkaListener(topics = "spring-returns", groupId = "returns")
  void unwrap(Envelope envelope) {
    CrateReturned crate = mapper.treeToValue(envelope.content(), CrateReturned.class);
    Depot.accept("unwrapped", envelope.source(), UUID.fromString(crate.returnTicket()));
  }

  @KafkaListener(topics = "spring-return-texts", groupId = "return-texts")
  void parse(String text) {
    CrateReturned crate = mapper.readValue(text, CrateReturned.class);
    Depot.accept("parsed", UUID.fromString(crate.returnTicket()));
  }
}

class CratePacked {
  public Material material;
  private String rfid;
  private String xRay;

  public String getRFID() {
    return rfid;
  }

  public void setRFID(String value) {
    rfid = value;
  }

  public String getXRay() {
    return xRay;
  }

  public void setXRay(String value) {
    xRay = value;
  }
}

enum Material {
  WOOD("pine wood");

  private final String label;

  Material(String label) {
    this.label = label;
  }

  @Override
  public String toString() {
    return label;
  }
}

record CrateShipped(String truck, String departure) {}

record CrateReturned(String returnTicket) {}

record Envelope(String source, JsonNode content) {}
