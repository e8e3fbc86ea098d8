package orders;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.BackOff;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Two small Spring Boot applications that consume the same orders. They print their results as `name=value` lines, which
 * the test checks. Arguments: `--orders.topic`, `--orders.count`, `--orders.group`, `--orders.copies`, and Spring
 * properties.
 */
public class Application {
    public static void main(String[] arguments) throws Exception {
        System.out.println("version=" + SpringBootVersion.getVersion());
        run(new SpringApplicationBuilder(Listening.class), arguments);
        run(new SpringApplicationBuilder(Copying.class).properties("spring.kafka.producer.transaction-id-prefix=${orders.group}."), arguments);
    }

    private static void run(SpringApplicationBuilder application, String... arguments) throws InterruptedException {
        try (var context = application.run(arguments)) {
            context.getBean(Progress.class).print(context);
        }
    }

    interface Progress {
        void print(ApplicationContext context) throws InterruptedException;
    }

    /** A concurrent listener. Failed records go through retry topics and end in a dead-letter topic. */
    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Listening implements Progress {
        private final Set<String> received = ConcurrentHashMap.newKeySet();
        private final AtomicInteger attempts = new AtomicInteger();
        private final CountDownLatch buried = new CountDownLatch(1);
        @Value("${orders.count}") private int count;

        @RetryableTopic(attempts = "3", backOff = @BackOff(delay = 100), numPartitions = "1", replicationFactor = "3")
        @KafkaListener(id = "receiving", topics = "${orders.topic}", groupId = "${orders.group}", concurrency = "3")
        void receive(ConsumerRecord<String, String> order) {
            if (order.value().equals("broken")) {
                attempts.incrementAndGet();
                throw new IllegalArgumentException(order.value());
            }
            received.add(order.value());
        }

        @DltHandler
        void bury(ConsumerRecord<String, String> order) {
            System.out.println("dead=" + order.value());
            buried.countDown();
        }

        /** Schedules the backoff between attempts. */
        @Bean
        static TaskScheduler scheduler() {
            return new ThreadPoolTaskScheduler();
        }

        @Override
        public void print(ApplicationContext context) throws InterruptedException {
            buried.await(120, TimeUnit.SECONDS);
            waitFor(received::size, count - 1);
            System.out.println("received=" + received.size());
            var listener = context.getBean(KafkaListenerEndpointRegistry.class).getListenerContainer("receiving");
            System.out.println("members=" + waitFor(() -> membersOf(listener), 3));
            System.out.println("attempts=" + attempts);
        }
    }

    /** Returns the number of a listener's consumers that have partitions. */
    private static int membersOf(MessageListenerContainer listener) {
        return (int) listener.getAssignmentsByClientId().values().stream().filter(partitions -> !partitions.isEmpty()).count();
    }

    /** Copies each order in a KafkaTransactionManager transaction. Some succeed only on the second attempt. */
    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Copying implements Progress {
        private final Set<String> failed = ConcurrentHashMap.newKeySet();
        private final Set<String> copied = ConcurrentHashMap.newKeySet();
        private final KafkaTemplate<String, String> template;
        @Value("${orders.count}") private int count;
        @Value("${orders.copies}") private String copies;

        Copying(KafkaTemplate<String, String> template) {
            this.template = template;
        }

        @KafkaListener(topics = "${orders.topic}", groupId = "${orders.group}.copying", concurrency = "2")
        void copy(ConsumerRecord<String, String> order) {
            template.send(copies, order.key(), order.value());
            if (order.value().endsWith("7") && failed.add(order.value())) throw new IllegalStateException("its copy is rolled back");
            copied.add(order.value());
        }

        @Override
        public void print(ApplicationContext context) throws InterruptedException {
            waitFor(copied::size, count);
            System.out.println("copied=" + copied.size());
            System.out.println("rolledBack=" + failed.size());
        }
    }

    /** Waits up to two minutes for the expected count, and returns the actual count. */
    private static int waitFor(IntSupplier seen, int count) throws InterruptedException {
        long deadline = System.nanoTime() + Duration.ofSeconds(120).toNanos();
        while (seen.getAsInt() < count && System.nanoTime() < deadline) Thread.sleep(50);
        return seen.getAsInt();
    }
}
