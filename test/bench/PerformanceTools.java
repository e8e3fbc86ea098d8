import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.tools.ProducerPerformance;

/**
 * Runs Kafka's clients in one long-lived JVM, so that every measurement uses a warmed-up client. Each input line is `produce`
 * with the arguments of Kafka's performance tool, or `consume SERVERS TOPIC MESSAGES`. The output of each run ends with the
 * line `done`.
 */
class PerformanceTools {
    /** One pass over a topic takes a fraction of a second, which is too short for a repeatable rate. */
    static final Duration MIN_CONSUME_TIME = Duration.ofSeconds(3);
    static final Duration POLL_TIMEOUT = Duration.ofSeconds(30);

    public static void main(String[] none) throws Exception {
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            String[] words = line.split(" ");
            String[] arguments = Arrays.copyOfRange(words, 1, words.length);
            if (words[0].equals("produce")) ProducerPerformance.main(arguments);
            else consume(arguments[0], arguments[1], Long.parseLong(arguments[2]));
            System.out.println("done");
        }
    }

    /** Reads the topic repeatedly. The consumer has no group, so Kafka's delay before a group forms is not measured. */
    static void consume(String servers, String topic, long messages) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", servers,
                // These two values are those of Kafka's performance tool.
                "receive.buffer.bytes", 2 * 1024 * 1024,
                "check.crcs", false,
                // Otherwise, the fetch at the end of a partition would delay the next pass by 500 ms.
                "fetch.max.wait.ms", 0);
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            var partitions = consumer.partitionsFor(topic).stream().map(info -> new TopicPartition(topic, info.partition())).toList();
            consumer.assign(partitions);
            var endOffsets = consumer.endOffsets(partitions);
            long total = 0;
            long startNanos = System.nanoTime();
            while (System.nanoTime() - startNanos < MIN_CONSUME_TIME.toNanos()) {
                long count = readAll(consumer, endOffsets);
                if (count != messages) throw new IllegalStateException(servers + " returned " + count + " of " + messages + " messages");
                total += count;
            }
            System.out.println(total + " messages in " + (System.nanoTime() - startNanos) + " ns");
        }
    }

    /** Reads every partition once from its start, and returns the number of messages. */
    static long readAll(Consumer<byte[], byte[]> consumer, Map<TopicPartition, Long> endOffsets) {
        consumer.seekToBeginning(endOffsets.keySet());
        consumer.resume(endOffsets.keySet());
        long count = 0;
        while (consumer.paused().size() < endOffsets.size()) {
            var records = consumer.poll(POLL_TIMEOUT);
            if (records.isEmpty()) throw new IllegalStateException("No message arrived within " + POLL_TIMEOUT.toSeconds() + " s");
            count += records.count();
            for (var end : endOffsets.entrySet()) {
                if (consumer.position(end.getKey()) >= end.getValue()) consumer.pause(List.of(end.getKey()));
            }
        }
        return count;
    }
}
