package sorter;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafkaStreams;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/**
 * A correct record listener, batch listener and Streams topology. diagnosis/sorters.ts describes their
 * input and output. The arguments are the state folder, the groups to run, and a broker's address.
 */
@SpringBootConfiguration
@EnableAutoConfiguration
@EnableKafkaStreams
public class Sorter {
    private static final boolean PUBLISHES = Boolean.parseBoolean(System.getenv("SORTER_LABELS"));

    @Autowired KafkaTemplate<String, String> template;

    public static void main(String[] arguments) throws Exception {
        var application = new SpringApplication(Sorter.class);
        application.setDefaultProperties(Map.of(
            "spring.main.banner-mode", "off",
            "logging.level.root", "error",
            "spring.kafka.bootstrap-servers", arguments[2],
            "spring.kafka.consumer.auto-offset-reset", System.getenv("SORTER_START"),
            "spring.kafka.streams.application-id", "streams",
            "spring.kafka.streams.auto-startup", arguments[1].contains("streams"),
            "sorter.records", arguments[1].contains("records"),
            "sorter.batches", arguments[1].contains("batches"),
            "spring.kafka.streams.state-dir", arguments[0] + "/" + ProcessHandle.current().pid()));
        try (var context = application.run()) {
            System.in.readAllBytes();
        }
    }

    private static void handle(String groupId, String key, String workMs) {
        Utils.sleep(Long.parseLong(workMs));
        System.out.println(groupId + " " + key);
    }

    @KafkaListener(topics = "parcels", groupId = "records", autoStartup = "${sorter.records}")
    void onParcel(ConsumerRecord<String, String> parcel) {
        handle("records", parcel.key(), parcel.value());
        if (PUBLISHES) template.send("labels", parcel.key());
    }

    @KafkaListener(topics = "parcels", groupId = "batches", batch = "true", autoStartup = "${sorter.batches}")
    void onParcels(List<ConsumerRecord<String, String>> parcels) {
        for (var parcel : parcels) {
            handle("batches", parcel.key(), parcel.value());
            if (PUBLISHES) template.send("labels", parcel.key());
        }
    }

    @Bean
    KStream<String, String> parcels(StreamsBuilder builder) {
        var parcels = builder.stream("parcels", Consumed.with(Serdes.String(), Serdes.String()));
        parcels.peek((key, workMs) -> handle("streams", key, workMs)).to("labels");
        return parcels;
    }
}
