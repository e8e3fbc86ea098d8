import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Runs the Java client 4.4 with its defaults: idempotence and acks=all. Prints its results as `name=value` lines, which
 * the test checks. Arguments: action, bootstrap servers, topic, and the arguments of the action.
 */
public class JavaClient {
    public static void main(String[] arguments) throws Exception {
        if (arguments[0].equals("version")) {
            System.out.println("version=" + ClientVersion.read());
            return;
        }
        String bootstrap = arguments[1];
        String topic = arguments[2];
        switch (arguments[0]) {
            case "produce" -> {
                for (String codec : arguments[3].split(",")) produce(bootstrap, topic, codec, Integer.parseInt(arguments[4]));
            }
            case "consume" -> consume(bootstrap, topic, arguments[3], Integer.parseInt(arguments[4]), arguments[5]);
            case "admin" -> admin(bootstrap, topic);
            case "transactions" -> transactions(bootstrap, topic, arguments[3]);
            case "consumerGroup" -> consumerGroup(bootstrap, topic, arguments[3], Integer.parseInt(arguments[4]), arguments[5]);
            case "shareHalf" -> shareHalf(bootstrap, topic, arguments[3]);
            case "share" -> share(bootstrap, topic, arguments[3]);
            case "groups" -> groups(bootstrap, topic, arguments[3]);
            default -> throw new IllegalArgumentException(arguments[0]);
        }
    }

    /** Creates a share group member that reads from the earliest offset. */
    static KafkaShareConsumer<String, String> shareConsumer(String bootstrap, String topic, String group, String mode)
            throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            var earliest = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            var resource = new ConfigResource(ConfigResource.Type.GROUP, group);
            admin.incrementalAlterConfigs(Map.of(resource, List.of(earliest))).all().get();
        }
        Map<String, Object> settings =
                Map.of("bootstrap.servers", bootstrap, "group.id", group, "share.acknowledgement.mode", mode);
        var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    /** Reads `count` records, and acknowledges each with the type that `word` returns. */
    static List<ConsumerRecord<String, String>> take(
            KafkaShareConsumer<String, String> consumer, int count, java.util.function.Function<Long, AcknowledgeType> word) {
        var taken = new ArrayList<ConsumerRecord<String, String>>();
        long deadline = System.currentTimeMillis() + 60_000;
        while (taken.size() < count && System.currentTimeMillis() < deadline) {
            for (var record : consumer.poll(Duration.ofMillis(500))) {
                taken.add(record);
                if (word != null) consumer.acknowledge(record, word.apply(record.offset()));
            }
            if (word != null) consumer.commitSync();
        }
        return taken;
    }

    /** Accepts the first five of ten records, and exits without acknowledging the others. */
    static void shareHalf(String bootstrap, String topic, String group) throws Exception {
        var consumer = shareConsumer(bootstrap, topic, group, "explicit");
        var records = new ArrayList<ConsumerRecord<String, String>>();
        while (records.size() < 10) consumer.poll(Duration.ofMillis(500)).forEach(records::add);
        for (var record : records.subList(0, 5)) consumer.acknowledge(record, AcknowledgeType.ACCEPT);
        consumer.commitSync();
        System.out.println("taken=" + records.size());
        System.out.flush();
        Runtime.getRuntime().halt(0);
    }

    /** Prints the records that the previous member left, with their delivery counts. Then describes and resets offsets. */
    static void share(String bootstrap, String topic, String group) throws Exception {
        try (var consumer = shareConsumer(bootstrap, topic, group, "explicit")) {
            var seen = take(consumer, 5, offset -> offset == 9 ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
            System.out.println("again=" + seen.stream().map(record -> record.offset() + "x" + record.deliveryCount().get()).toList());
            System.out.println("released=" + take(consumer, 1, offset -> AcknowledgeType.REJECT).get(0).offset());
            try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
                var described = admin.describeShareGroups(List.of(group)).all().get().get(group);
                System.out.println("described=" + described.groupState() + " " + described.members().size());
            }
        }
        // The previous member stays in the group until its session expires, so another group is reset and deleted.
        String moved = group + ".moved";
        try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            var partition = new TopicPartition(topic, 0);
            var spec = Map.of(group, new ListShareGroupOffsetsSpec());
            var offset = admin.listShareGroupOffsets(spec).partitionsToOffsetInfo(group).get().get(partition);
            System.out.println("lag=" + offset.lag().orElse(null));
            admin.alterShareGroupOffsets(moved, Map.of(partition, 7L)).all().get();
            try (var consumer = shareConsumer(bootstrap, topic, moved, "implicit")) {
                System.out.println("moved=" + take(consumer, 3, null).stream().map(ConsumerRecord::offset).toList());
            }
            admin.deleteShareGroupOffsets(moved, Set.of(topic)).all().get();
            admin.deleteShareGroups(List.of(moved)).all().get();
            var groups = admin.listGroups().all().get();
            System.out.println("listed=" + groups.stream().filter(listing -> listing.groupId().equals(moved)).count());
        }
    }

    /** Produces `count` records with a header, cycling through ten keys. Prints the sum of the end offsets. */
    static void produce(String bootstrap, String topic, String codec, int count) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap, "compression.type", codec, "linger.ms", 5);
        var last = new TreeMap<Integer, Long>();
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (int index = 0; index < count; index++) {
                var record = new ProducerRecord<>(topic, "key" + index % 10, "value" + index);
                record.headers().add("index", String.valueOf(index).getBytes(StandardCharsets.UTF_8));
                sent.add(producer.send(record));
            }
            for (var future : sent) last.merge(future.get().partition(), future.get().offset(), Math::max);
        }
        System.out.println("ends=" + last.values().stream().mapToLong(offset -> offset + 1).sum());
    }

    /** Commits, aborts, and is fenced. Prints the committed records, the group's offset and the fencing error. */
    static void transactions(String bootstrap, String topic, String group) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap, "transactional.id", topic);
        var partition = new TopicPartition(topic, 0);
        var serializer = new StringSerializer();
        try (var producer = new KafkaProducer<>(settings, serializer, serializer);
            var admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            producer.initTransactions();
            for (int number = 1; number <= 6; number++) {
                producer.beginTransaction();
                for (int copy = 0; copy < 3; copy++) producer.send(new ProducerRecord<>(topic, "key" + copy, "value" + number));
                var offsets = Map.of(partition, new OffsetAndMetadata(number));
                producer.sendOffsetsToTransaction(offsets, new ConsumerGroupMetadata(group));
                if (number % 3 == 0) producer.abortTransaction();
                else producer.commitTransaction();
            }
            // The outcome is decided before the markers are written to every partition.
            String state = "PrepareAbort";
            for (int asked = 0; asked < 100 && state.equals("PrepareAbort"); asked++) {
                if (asked > 0) Thread.sleep(100);
                state = admin.describeTransactions(Set.of(topic)).description(topic).get().state().toString();
            }
            System.out.println("state=" + state);
            System.out.println("listed=" + admin.listTransactions().all().get().stream().filter(one -> one.transactionalId().equals(topic)).count());
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "lost")).get();
            admin.fenceProducers(Set.of(topic)).all().get();
            try {
                producer.commitTransaction();
                System.out.println("fenced=no");
            } catch (KafkaException error) {
                System.out.println("fenced=" + error.getClass().getSimpleName());
            }
            var committed = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().get(partition);
            System.out.println("offset=" + committed.offset());
        }
        Map<String, Object> reading = Map.of("bootstrap.servers", bootstrap, "isolation.level", "read_committed");
        try (var consumer = new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer())) {
            var partitions = consumer.partitionsFor(topic).stream().map(one -> new TopicPartition(topic, one.partition())).toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            var seen = new TreeMap<String, Integer>();
            long deadline = System.currentTimeMillis() + 20_000;
            while (seen.values().stream().mapToInt(count -> count).sum() < 12 && System.currentTimeMillis() < deadline)
                for (var record : consumer.poll(Duration.ofMillis(200))) seen.merge(record.value(), 1, Integer::sum);
            for (var record : consumer.poll(Duration.ofMillis(500))) seen.merge(record.value(), 1, Integer::sum);
            System.out.println("seen=" + String.valueOf(seen).replace('=', ':'));
        }
    }

    /** Consumes and commits `count` records in a group. Prints the count, and whether each key was in order. */
    static void consume(String bootstrap, String topic, String group, int count, String instance) throws Exception {
        var settings = new TreeMap<String, Object>(Map.of(
            "bootstrap.servers", bootstrap, "group.id", group, "auto.offset.reset", "earliest",
            "enable.auto.commit", false, "session.timeout.ms", 10000));
        if (!instance.equals("-")) settings.put("group.instance.id", instance);
        var lastOfKey = new TreeMap<String, Integer>();
        boolean ordered = true;
        int read = 0;
        int first = Integer.MAX_VALUE;
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(Set.of(topic));
            long deadline = System.currentTimeMillis() + 40_000;
            while (read < count && System.currentTimeMillis() < deadline) {
                for (var record : consumer.poll(Duration.ofMillis(500))) {
                    int value = Integer.parseInt(record.value().substring("value".length()));
                    String header = new String(record.headers().lastHeader("index").value(), StandardCharsets.UTF_8);
                    ordered &= value > lastOfKey.getOrDefault(record.key(), -1) && header.equals(String.valueOf(value));
                    lastOfKey.put(record.key(), value);
                    first = Math.min(first, value);
                    read++;
                }
            }
            consumer.commitSync();
            System.out.println("generation=" + consumer.groupMetadata().generationId());
            System.out.println("partitions=" + consumer.assignment().size());
        }
        System.out.println("read=" + read);
        System.out.println("first=" + first);
        System.out.println("ordered=" + ordered);
    }

    /**
     * Reads `count` records with a member of the given protocol and then a member of the consumer protocol. Prints their
     * assignments, and the assignment of the second after the first has left.
     */
    static void consumerGroup(String bootstrap, String topic, String group, int count, String protocol) throws Exception {
        Map<String, Object> settings = Map.of(
            "bootstrap.servers", bootstrap, "group.id", group, "group.protocol", "consumer", "auto.offset.reset", "earliest");
        var firstSettings = new TreeMap<String, Object>(settings);
        firstSettings.put("group.protocol", protocol);
        var seen = new TreeMap<String, Integer>();
        var deserializer = new StringDeserializer();
        try (var first = new KafkaConsumer<>(firstSettings, deserializer, deserializer);
            var second = new KafkaConsumer<>(settings, deserializer, deserializer);
            var admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            first.subscribe(Set.of(topic));
            long deadline = System.currentTimeMillis() + 60_000;
            while (seen.size() < count / 2 && System.currentTimeMillis() < deadline)
                for (var record : first.poll(Duration.ofMillis(200))) seen.merge(record.value(), 1, Integer::sum);
            System.out.println("alone=" + first.assignment().size());
            first.commitSync();
            second.subscribe(new SubscriptionPattern(topic + ".*"));
            while ((second.assignment().isEmpty() || seen.size() < count) && System.currentTimeMillis() < deadline)
                for (var consumer : List.of(first, second))
                    for (var record : consumer.poll(Duration.ofMillis(100))) seen.merge(record.value(), 1, Integer::sum);
            System.out.println("together=" + (first.assignment().size() + second.assignment().size()));
            System.out.println("second=" + (second.assignment().size() > 0));
            var described = admin.describeConsumerGroups(Set.of(group)).describedGroups().get(group).get();
            System.out.println("described=" + described.type() + " " + described.members().size());
            first.commitSync();
            second.commitSync();
            var offsets = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
            System.out.println("committed=" + offsets.values().stream().mapToLong(OffsetAndMetadata::offset).sum());
            int all = first.assignment().size() + second.assignment().size();
            first.close();
            while (second.assignment().size() < all && System.currentTimeMillis() < deadline)
                for (var record : second.poll(Duration.ofMillis(100))) seen.merge(record.value(), 1, Integer::sum);
            System.out.println("left=" + second.assignment().size());
        }
        System.out.println("read=" + seen.size());
        System.out.println("twice=" + seen.values().stream().filter(times -> times > 1).count());
    }

    static void admin(String bootstrap, String topic) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            var cluster = admin.describeCluster();
            System.out.println("nodes=" + cluster.nodes().get().size());
            var created = admin.createTopics(Set.of(new NewTopic(topic, 2, (short) 3).configs(Map.of("retention.ms", "60000"))));
            System.out.println("created=" + created.numPartitions(topic).get() + "x" + created.replicationFactor(topic).get());
            boolean sameId = false;
            for (int attempt = 0; attempt < 50 && !sameId; attempt++) {
                Thread.sleep(100);
                sameId = admin.listTopics().names().get().contains(topic)
                    && admin.describeTopics(Set.of(topic)).topicNameValues().get(topic).get().topicId().equals(created.topicId(topic).get());
            }
            System.out.println("sameId=" + sameId);
            var described = admin.describeTopics(Set.of(topic)).topicNameValues().get(topic).get();
            System.out.println("inSync=" + described.partitions().stream().map(one -> String.valueOf(one.isr().size())).collect(Collectors.joining(",")));
            var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            var config = admin.describeConfigs(Set.of(resource)).values().get(resource).get();
            System.out.println("retention=" + config.get("retention.ms").value() + " " + config.get("retention.ms").source());
            System.out.println("policy=" + config.get("cleanup.policy").value() + " " + config.get("cleanup.policy").source());
            admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(3))).all().get();
            var partition = new TopicPartition(topic, 0);
            for (var spec : List.of(OffsetSpec.earliest(), OffsetSpec.latest(), OffsetSpec.maxTimestamp())) {
                var offsets = admin.listOffsets(Map.of(partition, spec)).partitionResult(partition).get();
                System.out.println(spec.getClass().getSimpleName() + "=" + offsets.offset());
            }
            admin.deleteTopics(Set.of(topic)).all().get();
            System.out.println("deleted=true");
        }
    }

    /** Administers a group that has consumed the topic and is now empty. */
    static void groups(String bootstrap, String topic, String group) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            var listed = admin.listGroups().all().get().stream().filter(one -> one.groupId().equals(group)).findFirst().orElseThrow();
            System.out.println("listed=" + listed.type().orElseThrow() + " " + listed.groupState().orElseThrow());
            var described = admin.describeConsumerGroups(Set.of(group)).describedGroups().get(group).get();
            System.out.println("described=" + described.groupState() + " " + described.members().size());
            var offsets = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
            System.out.println("committed=" + offsets.values().stream().mapToLong(OffsetAndMetadata::offset).sum());
            var partition = new TopicPartition(topic, 0);
            admin.alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(1))).all().get();
            System.out.println("altered=" + admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().get(partition).offset());
            admin.deleteConsumerGroupOffsets(group, Set.of(partition)).all().get();
            System.out.println("left=" + admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().size());
            admin.deleteConsumerGroups(Set.of(group)).all().get();
            System.out.println("deleted=" + admin.listGroups().all().get().stream().noneMatch(one -> one.groupId().equals(group)));
        }
    }
}
