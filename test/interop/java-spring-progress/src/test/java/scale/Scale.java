package scale;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.utils.Utils;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.config.ContainerCustomizer;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties.AckMode;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * One listener for each usual way to handle errors. Each has a topic and a group with the name of its set-up.
 * A value that is not a number is invalid. The group `audit` reads every topic, and accepts every value.
 *
 * Each attempt prints "handled" or "failed", the group, the topic and the value. The arguments are a broker's
 * address and the topics. The program ends when its standard input closes.
 */
@SpringBootConfiguration
@EnableAutoConfiguration
@EnableScheduling
public class Scale {
    private final AtomicInteger flakyCalls = new AtomicInteger();

    public static class WeightDeserializer implements Deserializer<String> {
        @Override
        public String deserialize(String topic, byte[] data) {
            // Without an ErrorHandlingDeserializer, Spring repeats this call in a loop that would fill a core.
            Utils.sleep(100);
            var weight = new String(data, StandardCharsets.UTF_8);
            validate(topic, weight);
            return weight;
        }
    }

    public static void main(String[] arguments) throws Exception {
        var application = new SpringApplication(Scale.class);
        application.setDefaultProperties(Map.of(
            "spring.main.banner-mode", "off",
            "logging.level.root", "off",
            "logging.level.org.springframework.boot", "error",
            "spring.kafka.bootstrap-servers", arguments[0],
            "spring.kafka.consumer.auto-offset-reset", "earliest",
            "scale.topics", arguments[1]));
        application.run();
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0);
    }

    @Bean
    static ContainerCustomizer<Object, Object, ConcurrentMessageListenerContainer<Object, Object>> setups(
            KafkaTemplate<?, ?> template) {
        return container -> {
            var properties = container.getContainerProperties();
            switch (container.getGroupId()) {
                case "recoverer" ->
                    container.setCommonErrorHandler(new DefaultErrorHandler(new DeadLetterPublishingRecoverer(template)));
                case "forgotten-ack" -> properties.setAckMode(AckMode.MANUAL);
                case "transaction" -> {
                    var producers = new DefaultKafkaProducerFactory<>(template.getProducerFactory().getConfigurationProperties());
                    producers.setTransactionIdPrefix("scale-");
                    properties.setKafkaAwareTransactionManager(new KafkaTransactionManager<>(producers));
                }
                default -> {}
            }
        };
    }

    @KafkaListener(topics = "#{'${scale.topics}'.split(',')}", groupId = "audit")
    void audit(String weight, @Header(KafkaHeaders.RECEIVED_TOPIC) String topic) {
        log("handled", "audit", topic, weight);
    }

    @KafkaListener(topics = "default-handler", groupId = "default-handler")
    @KafkaListener(topics = "recoverer", groupId = "recoverer")
    @KafkaListener(topics = "transaction", groupId = "transaction")
    @KafkaListener(topics = "deserializer", groupId = "deserializer",
        properties = "value.deserializer=scale.Scale$WeightDeserializer")
    @KafkaListener(topics = "wrapped-deserializer", groupId = "wrapped-deserializer", properties = {
        "value.deserializer=org.springframework.kafka.support.serializer.ErrorHandlingDeserializer",
        "spring.deserializer.value.delegate.class=scale.Scale$WeightDeserializer"})
    void weigh(String weight, @Header(KafkaHeaders.RECEIVED_TOPIC) String setup) {
        validate(setup, weight);
        log("handled", setup, setup, weight);
    }

    @RetryableTopic
    @KafkaListener(topics = "retryable-failure", groupId = "retryable-failure")
    void failEveryAttempt(String weight) {
        weigh(weight, "retryable-failure");
    }

    @RetryableTopic
    @KafkaListener(topics = "retryable-success", groupId = "retryable-success")
    void failFirstAttempt(String weight) {
        if (!isValid(weight) && flakyCalls.getAndIncrement() == 0) validate("retryable-success", weight);
        log("handled", "retryable-success", "retryable-success", weight);
    }

    @KafkaListener(topics = "caught", groupId = "caught")
    void catchException(String weight) {
        try {
            weigh(weight, "caught");
        } catch (IllegalArgumentException alreadyLogged) {
            // The container commits the message like any other.
        }
    }

    @KafkaListener(topics = "forgotten-ack", groupId = "forgotten-ack")
    void forgetAck(String weight, Acknowledgment acknowledgment) {
        log("handled", "forgotten-ack", "forgotten-ack", weight);
        if (isValid(weight)) acknowledgment.acknowledge();
    }

    @KafkaListener(topics = "batch", groupId = "batch", batch = "true")
    void weighBatch(List<String> weights) {
        for (var weight : weights) weigh(weight, "batch");
    }

    @KafkaListener(topics = "slow", groupId = "slow")
    void weighSlowly(String weight) {
        if (!isValid(weight)) Utils.sleep(45_000);
        log("handled", "slow", "slow", weight);
    }

    private static boolean isValid(String weight) {
        return weight.matches("\\d+");
    }

    private static void validate(String setup, String weight) {
        if (isValid(weight)) return;
        log("failed", setup, setup, weight);
        throw new IllegalArgumentException("the weight is not a number");
    }

    private static void log(String result, String group, String topic, String weight) {
        System.out.println(String.join(" ", result, group, topic, weight));
    }
}
