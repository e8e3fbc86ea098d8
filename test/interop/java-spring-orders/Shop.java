package shop;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;

/**
 * A service with three kinds of topics: JSON with long keys and a type header, Avro with a schema ID, and plain text. It
 * publishes three messages to each, prints every message that it can read, and ends after one more message per topic.
 */
@SpringBootConfiguration
@EnableAutoConfiguration
public class Shop {
    private static final String STRING_KEYS = "key.deserializer=org.apache.kafka.common.serialization.StringDeserializer";
    private static final int OWN_MESSAGES = 3;

    public record Order(long id, long customerId, int price, String status) {}

    private final CountDownLatch remaining = new CountDownLatch(3 * (OWN_MESSAGES + 1));
    private final Schema paymentSchema;
    private final int schemaId;

    Shop(@Value("${shop.schema}") String schema, @Value("${shop.schema-id}") int schemaId) {
        this.paymentSchema = new Schema.Parser().parse(schema);
        this.schemaId = schemaId;
    }

    @SuppressWarnings("unchecked")
    public static void main(String[] arguments) throws Exception {
        try (var context = SpringApplication.run(Shop.class, arguments)) {
            var shop = context.getBean(Shop.class);
            shop.publish(context.getBean(ProducerFactory.class));
            shop.remaining.await(60, TimeUnit.SECONDS);
        }
    }

    private void publish(ProducerFactory<Object, Object> factory) throws Exception {
        var orders = new KafkaTemplate<>(factory);
        var others = new KafkaTemplate<>(
                factory, Map.of("key.serializer", StringSerializer.class, "value.serializer", ByteArraySerializer.class));
        for (long id = 1; id <= OWN_MESSAGES; id++) {
            orders.send("orders", id, new Order(id, 7, 100, "NEW")).get();
            others.send("payments", "payment-" + id, encodePayment("payment-" + id)).get();
            others.send("notes", "Ring once".getBytes()).get();
        }
        others.destroy();
    }

    private byte[] encodePayment(String id) throws IOException {
        var output = new ByteArrayOutputStream();
        output.write(ByteBuffer.allocate(5).put((byte) 0).putInt(schemaId).array());
        var payment = new GenericRecordBuilder(paymentSchema).set("paymentId", id).set("amount", 100L).build();
        new GenericDatumWriter<>(paymentSchema).write(payment, EncoderFactory.get().directBinaryEncoder(output, null));
        return output.toByteArray();
    }

    @KafkaListener(id = "orders", topics = "orders")
    void receiveOrder(ConsumerRecord<Long, Order> message) {
        Order order = message.value();
        print(message.key().longValue() + " " + order);
    }

    @KafkaListener(
            id = "payments",
            topics = "payments",
            properties = {STRING_KEYS, "value.deserializer=org.apache.kafka.common.serialization.ByteArrayDeserializer"})
    void receivePayment(ConsumerRecord<String, byte[]> message) throws IOException {
        var frame = ByteBuffer.wrap(message.value());
        if (frame.get() != 0 || frame.getInt() != schemaId) throw new IOException("Unknown schema ID");
        var decoder = DecoderFactory.get().binaryDecoder(frame.array(), frame.position(), frame.remaining(), null);
        print(message.key() + " " + new GenericDatumReader<GenericRecord>(paymentSchema).read(null, decoder));
    }

    @KafkaListener(
            id = "notes",
            topics = "notes",
            properties = {STRING_KEYS, "value.deserializer=org.apache.kafka.common.serialization.StringDeserializer"})
    void receiveNote(String note) {
        print(note);
    }

    private void print(String line) {
        System.out.println(line);
        remaining.countDown();
    }
}
