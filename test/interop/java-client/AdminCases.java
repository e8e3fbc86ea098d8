import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListStreamsGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The arguments for each method of `Admin`, with both existing and missing resources. Arguments are created lazily, so
 * that each call changes its own resources, and classes that an old client lacks are never loaded.
 */
class AdminCases {
    interface Arguments {
        Object[] make() throws Exception;
    }

    /** `call` is a method's name and parameter types, without options. `about` distinguishes the cases of one method. */
    record Case(String call, String about, Arguments arguments) {}

    private static final int TOPICS = 16;
    private static final String MISSING = "missing";

    private final Admin admin;
    private final Map<String, Object> settings;
    private final String prefix;
    private final List<Case> cases = new ArrayList<>();
    private int names = 0;
    private int topics = 0;

    AdminCases(Admin admin, Map<String, Object> settings, String prefix) {
        this.admin = admin;
        this.settings = settings;
        this.prefix = prefix;
    }

    List<Case> all() throws Exception {
        createFixtures();
        topics();
        configs();
        replicas();
        groups();
        groupsOfOtherKinds();
        transactions();
        security();
        cluster();
        client();
        return cases;
    }

    private void topics() {
        add("createTopics(Collection)", () -> with(List.of(new NewTopic(name(), 2, (short) 3))));
        add("createTopics(Collection)", "that exists", () -> with(List.of(new NewTopic(shared(), 2, (short) 3))));
        add("createTopics(Collection)", "with too many replicas", () -> with(List.of(new NewTopic(name(), 1, (short) 9))));
        add("listTopics()", () -> with());
        add("describeTopics(Collection)", () -> with(List.of(shared())));
        add("describeTopics(Collection)", MISSING, () -> with(List.of(name())));
        add("describeTopics(TopicCollection)", () -> with(TopicCollection.ofTopicNames(List.of(shared()))));
        add("describeTopics(TopicCollection)", "by id", () -> with(TopicCollection.ofTopicIds(List.of(idOf(shared())))));
        add("describeTopics(TopicCollection)", MISSING, () -> with(TopicCollection.ofTopicIds(List.of(Uuid.randomUuid()))));
        add("createPartitions(Map)", () -> with(Map.of(topic(), NewPartitions.increaseTo(3))));
        add("createPartitions(Map)", "fewer", () -> with(Map.of(shared(), NewPartitions.increaseTo(1))));
        add("createPartitions(Map)", MISSING, () -> with(Map.of(name(), NewPartitions.increaseTo(3))));
        add("deleteRecords(Map)", () -> with(Map.of(partition(), RecordsToDelete.beforeOffset(1))));
        add("deleteRecords(Map)", "beyond the end", () -> with(Map.of(partition(), RecordsToDelete.beforeOffset(1_000_000))));
        add("listOffsets(Map)", "forTimestamp", () -> with(Map.of(partition(), OffsetSpec.forTimestamp(1))));
        for (var spec : OffsetSpec.class.getMethods()) {
            if (Modifier.isStatic(spec.getModifiers()) && spec.getParameterCount() == 0) {
                add("listOffsets(Map)", spec.getName(), () -> with(Map.of(partition(), spec.invoke(null))));
            }
        }
        add("deleteTopics(Collection)", () -> with(List.of(topic())));
        add("deleteTopics(Collection)", MISSING, () -> with(List.of(name())));
        add("deleteTopics(TopicCollection)", () -> with(TopicCollection.ofTopicNames(List.of(topic()))));
        add("deleteTopics(TopicCollection)", "by id", () -> with(TopicCollection.ofTopicIds(List.of(idOf(topic())))));
        add("deleteTopics(TopicCollection)", MISSING, () -> with(TopicCollection.ofTopicIds(List.of(Uuid.randomUuid()))));
    }

    private void configs() {
        for (var type : ConfigResource.Type.values()) {
            String name = switch (type.name()) {
                case "BROKER", "BROKER_LOGGER" -> "1";
                case "TOPIC" -> shared();
                default -> prefix;
            };
            var resource = new ConfigResource(type, name);
            add("describeConfigs(Collection)", "of " + type, () -> with(List.of(resource)));
            add("incrementalAlterConfigs(Map)", "of " + type, () -> with(Map.of(resource, List.of(new AlterConfigOp(entryFor(type), AlterConfigOp.OpType.SET)))));
        }
        var missing = new ConfigResource(ConfigResource.Type.TOPIC, name());
        var entry = new ConfigEntry("retention.ms", "60000");
        add("describeConfigs(Collection)", MISSING, () -> with(List.of(missing)));
        add("incrementalAlterConfigs(Map)", MISSING, () -> with(Map.of(missing, List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET)))));
        add("alterConfigs(Map)", () -> with(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, shared()), new Config(List.of(entry)))));
        add("alterConfigs(Map)", MISSING, () -> with(Map.of(missing, new Config(List.of(entry)))));
        add("listConfigResources()", () -> with());
        add("listConfigResources(Set)", () -> with(Set.of(ConfigResource.Type.TOPIC, ConfigResource.Type.GROUP)));
        add("listClientMetricsResources()", () -> with());
    }

    private static ConfigEntry entryFor(ConfigResource.Type type) {
        return switch (type.name()) {
            case "BROKER" -> new ConfigEntry("log.cleaner.threads", "1");
            case "BROKER_LOGGER" -> new ConfigEntry("root", "INFO");
            case "CLIENT_METRICS" -> new ConfigEntry("interval.ms", "60000");
            case "GROUP" -> new ConfigEntry("consumer.session.timeout.ms", "50000");
            default -> new ConfigEntry("retention.ms", "60000");
        };
    }

    private void replicas() {
        add("describeLogDirs(Collection)", () -> with(List.of(1, 2, 3)));
        add("describeReplicaLogDirs(Collection)", () -> with(List.of(replica())));
        add("alterReplicaLogDirs(Map)", () -> with(Map.of(replica(), admin.describeLogDirs(List.of(1)).allDescriptions().get().get(1).keySet().iterator().next())));
        add("alterReplicaLogDirs(Map)", MISSING, () -> with(Map.of(replica(), "/" + MISSING)));
        add("alterPartitionReassignments(Map)", () -> with(Map.of(new TopicPartition(topic(), 0), Optional.of(new NewPartitionReassignment(List.of(2, 1))))));
        add("alterPartitionReassignments(Map)", "of nothing to cancel", () -> with(Map.of(partition(), Optional.empty())));
        add("alterPartitionReassignments(Map)", "to a broker that is missing", () -> with(Map.of(partition(), Optional.of(new NewPartitionReassignment(List.of(99))))));
        add("listPartitionReassignments()", () -> with());
        add("listPartitionReassignments(Set)", () -> with(Set.of(partition())));
        add("listPartitionReassignments(Optional)", () -> with(Optional.of(Set.of(partition()))));
        add("electLeaders(ElectionType, Set)", () -> with(ElectionType.PREFERRED, Set.of(partition())));
        add("electLeaders(ElectionType, Set)", "unclean", () -> with(ElectionType.UNCLEAN, Set.of(partition())));
        add("electLeaders(ElectionType, Set)", MISSING, () -> with(ElectionType.PREFERRED, Set.of(new TopicPartition(name(), 0))));
        add("electPreferredLeaders(Collection)", () -> with(List.of(partition())));
    }

    private void groups() {
        add("listConsumerGroups()", () -> with());
        add("listGroups()", () -> with());
        add("describeConsumerGroups(Collection)", () -> with(List.of(group())));
        add("describeConsumerGroups(Collection)", MISSING, () -> with(List.of(name())));
        add("describeClassicGroups(Collection)", () -> with(List.of(group())));
        add("describeClassicGroups(Collection)", MISSING, () -> with(List.of(name())));
        add("alterConsumerGroupOffsets(String, Map)", () -> with(name(), Map.of(partition(), new OffsetAndMetadata(0))));
        add("alterConsumerGroupOffsets(String, Map)", MISSING, () -> with(name(), Map.of(new TopicPartition(name(), 0), new OffsetAndMetadata(0))));
        add("listConsumerGroupOffsets(String)", () -> with(group()));
        add("listConsumerGroupOffsets(String)", MISSING, () -> with(name()));
        add("listConsumerGroupOffsets(Map)", () -> with(Map.of(group(), new ListConsumerGroupOffsetsSpec())));
        add("deleteConsumerGroupOffsets(String, Set)", () -> with(group(), Set.of(partition())));
        add("deleteConsumerGroupOffsets(String, Set)", MISSING, () -> with(name(), Set.of(partition())));
        add("removeMembersFromConsumerGroup(String)", () -> with(groupWithMember()));
        add("removeMembersFromConsumerGroup(String)", MISSING, () -> with(name()));
        add("deleteConsumerGroups(Collection)", () -> with(List.of(group())));
        add("deleteConsumerGroups(Collection)", MISSING, () -> with(List.of(name())));
    }

    private void groupsOfOtherKinds() {
        add("alterShareGroupOffsets(String, Map)", () -> with(name(), Map.of(partition(), 0L)));
        add("describeShareGroups(Collection)", () -> with(List.of(shareGroup())));
        add("describeShareGroups(Collection)", MISSING, () -> with(List.of(name())));
        add("listShareGroupOffsets(Map)", () -> with(Map.of(shareGroup(), new ListShareGroupOffsetsSpec())));
        add("listShareGroupOffsets(Map)", MISSING, () -> with(Map.of(name(), new ListShareGroupOffsetsSpec())));
        add("deleteShareGroupOffsets(String, Set)", () -> with(shareGroup(), Set.of(shared())));
        add("deleteShareGroupOffsets(String, Set)", MISSING, () -> with(name(), Set.of(shared())));
        add("deleteShareGroups(Collection)", () -> with(List.of(shareGroup())));
        add("deleteShareGroups(Collection)", MISSING, () -> with(List.of(name())));
        add("describeStreamsGroups(Collection)", MISSING, () -> with(List.of(name())));
        add("alterStreamsGroupOffsets(String, Map)", () -> with(name(), Map.of(partition(), new OffsetAndMetadata(0))));
        add("listStreamsGroupOffsets(Map)", MISSING, () -> with(Map.of(name(), new ListStreamsGroupOffsetsSpec())));
        add("deleteStreamsGroupOffsets(String, Set)", MISSING, () -> with(name(), Set.of(partition())));
        add("deleteStreamsGroups(Collection)", MISSING, () -> with(List.of(name())));
    }

    private void transactions() {
        add("describeProducers(Collection)", () -> with(List.of(partition())));
        add("listTransactions()", () -> with());
        add("describeTransactions(Collection)", () -> with(List.of(openTransaction(shared()))));
        add("describeTransactions(Collection)", MISSING, () -> with(List.of(name())));
        add("abortTransaction(AbortTransactionSpec)", () -> with(abortion()));
        add("abortTransaction(AbortTransactionSpec)", MISSING, () -> with(new AbortTransactionSpec(partition(), 987_654, (short) 0, 0)));
        add("fenceProducers(Collection)", () -> with(List.of(openTransaction(shared()))));
        add("fenceProducers(Collection)", "that are new", () -> with(List.of(name())));
        add("forceTerminateTransaction(String)", () -> with(openTransaction(shared())));
        add("forceTerminateTransaction(String)", MISSING, () -> with(name()));
    }

    private void security() {
        var entry = new AccessControlEntry("User:" + prefix, "*", AclOperation.READ, AclPermissionType.ALLOW);
        var binding = new AclBinding(new ResourcePattern(ResourceType.TOPIC, shared(), PatternType.LITERAL), entry);
        add("createAcls(Collection)", () -> with(List.of(binding)));
        add("describeAcls(AclBindingFilter)", () -> with(AclBindingFilter.ANY));
        add("deleteAcls(Collection)", () -> with(List.of(binding.toFilter())));
        var password = new UserScramCredentialUpsertion(prefix, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret");
        add("alterUserScramCredentials(List)", () -> with(List.of(password)));
        add("alterUserScramCredentials(List)", "with too few iterations", () -> with(List.of(
            new UserScramCredentialUpsertion(prefix, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 1), "secret"))));
        add("describeUserScramCredentials()", () -> with());
        add("describeUserScramCredentials(List)", () -> with(List.of(prefix)));
        add("describeUserScramCredentials(List)", MISSING, () -> with(List.of(name())));
        var entity = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, prefix));
        add("alterClientQuotas(Collection)", () -> with(List.of(quota(entity, "consumer_byte_rate"))));
        add("alterClientQuotas(Collection)", MISSING, () -> with(List.of(quota(entity, MISSING))));
        add("describeClientQuotas(ClientQuotaFilter)", () -> with(ClientQuotaFilter.all()));
        add("createDelegationToken()", () -> with());
        add("renewDelegationToken(byte[])", () -> with(new byte[] {1}));
        add("expireDelegationToken(byte[])", () -> with(new byte[] {1}));
        add("describeDelegationToken()", () -> with());
    }

    private void cluster() {
        add("describeCluster()", () -> with());
        add("describeFeatures()", () -> with());
        add("updateFeatures(Map)", () -> with(Map.of("transaction.version", upgradeTo(2))));
        add("updateFeatures(Map)", "to a version that is missing", () -> with(Map.of("transaction.version", upgradeTo(99))));
        add("updateFeatures(Map)", MISSING, () -> with(Map.of(MISSING, upgradeTo(1))));
        add("describeMetadataQuorum()", () -> with());
        add("unregisterBroker(int)", MISSING, () -> with(99));
        add("unregisterController(int)", MISSING, () -> with(99));
        add("addRaftVoter(int, Uuid, Set)", () -> with(99, Uuid.randomUuid(), Set.of(new RaftVoterEndpoint("CONTROLLER", "127.0.0.1", 9))));
        add("removeRaftVoter(int, Uuid)", MISSING, () -> with(99, Uuid.randomUuid()));
    }

    /** Methods that need no broker, except the one for the client instance ID. */
    private void client() {
        var properties = new Properties();
        properties.putAll(settings);
        add("create(Properties)", () -> with(properties));
        add("create(Map)", () -> with(settings));
        add("metrics()", () -> with());
        add("registerMetricForSubscription(KafkaMetric)", () -> with(admin.metrics().values().iterator().next()));
        add("unregisterMetricFromSubscription(KafkaMetric)", () -> with(admin.metrics().values().iterator().next()));
        add("clientInstanceId(Duration)", () -> with(Duration.ofSeconds(5)));
        add("close(long, TimeUnit)", () -> with(20L, TimeUnit.SECONDS));
        add("close(Duration)", () -> with(Duration.ofSeconds(20)));
        add("close()", () -> with());
    }

    private void add(String call, Arguments arguments) {
        add(call, "", arguments);
    }

    private void add(String call, String about, Arguments arguments) {
        cases.add(new Case(call, about.isEmpty() ? "" : " " + about, arguments));
    }

    private static Object[] with(Object... arguments) {
        return arguments;
    }

    private void createFixtures() throws Exception {
        var fixtures = IntStream.range(0, TOPICS).mapToObj(number -> new NewTopic(topicName(number), 1, (short) 3)).toList();
        admin.createTopics(fixtures).all().get();
        // A broker that has the topic's log also has its metadata. Until then, responses differ between brokers.
        Collection<Integer> brokers = List.of(1, 2, 3);
        for (int asked = 0, logs = 0; logs < brokers.size() * TOPICS; asked++) {
            if (asked == 300) throw new IllegalStateException("only " + logs + " logs of new topics");
            Thread.sleep(asked == 0 ? 0 : 100);
            logs = 0;
            for (var directories : admin.describeLogDirs(brokers).allDescriptions().get().values()) {
                for (var directory : directories.values()) {
                    logs += (int) directory.replicaInfos().keySet().stream().filter(log -> log.topic().startsWith(topicName(-1))).count();
                }
            }
        }
        try (var producer = new KafkaProducer<>(settings(Map.of()), new StringSerializer(), new StringSerializer())) {
            for (int count = 0; count < 10; count++) producer.send(new ProducerRecord<>(shared(), "value")).get();
        }
    }

    /** Returns the name of a fixture, or the common prefix of all names for -1. */
    private String topicName(int number) {
        return prefix + ".topic." + (number < 0 ? "" : number);
    }

    /** Returns the topic for read-only calls. */
    private String shared() {
        return topicName(0);
    }

    private TopicPartition partition() {
        return new TopicPartition(shared(), 0);
    }

    private TopicPartitionReplica replica() {
        return new TopicPartitionReplica(shared(), 0, 1);
    }

    /** Returns an unused fixture topic on each call. */
    private String topic() {
        if (++topics == TOPICS) throw new IllegalStateException("more topics are needed");
        return topicName(topics);
    }

    /** Returns the name of a resource that does not exist. */
    private String name() {
        return prefix + ".name." + ++names;
    }

    private Uuid idOf(String topic) throws Exception {
        return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).topicId();
    }

    private String group() throws Exception {
        String group = name();
        admin.alterConsumerGroupOffsets(group, Map.of(partition(), new OffsetAndMetadata(0))).all().get();
        return group;
    }

    /** The member stays open and keeps sending heartbeats. */
    private String groupWithMember() throws Exception {
        String group = name();
        var consumer = new KafkaConsumer<>(settings(Map.of("group.id", group)), new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(shared()));
        for (int asked = 0; asked < 200 && consumer.assignment().isEmpty(); asked++) consumer.poll(Duration.ofMillis(100));
        return group;
    }

    private String shareGroup() throws Exception {
        String group = name();
        admin.alterShareGroupOffsets(group, Map.of(partition(), 0L)).all().get();
        return group;
    }

    private Map<String, Object> settings(Map<String, Object> more) {
        var all = new HashMap<>(settings);
        all.putAll(more);
        all.remove("default.api.timeout.ms");
        return all;
    }

    /** The producer stays open. */
    private String openTransaction(String topic) throws Exception {
        String id = name();
        var producer = new KafkaProducer<>(settings(Map.of("transactional.id", id)), new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, "value")).get();
        return id;
    }

    private AbortTransactionSpec abortion() throws Exception {
        var partition = new TopicPartition(topic(), 0);
        openTransaction(partition.topic());
        var producer = admin.describeProducers(List.of(partition)).partitionResult(partition).get().activeProducers().get(0);
        return new AbortTransactionSpec(partition, producer.producerId(), (short) producer.producerEpoch(), producer.coordinatorEpoch().orElse(0));
    }

    private static ClientQuotaAlteration quota(ClientQuotaEntity entity, String key) {
        return new ClientQuotaAlteration(entity, List.of(new ClientQuotaAlteration.Op(key, 1e9)));
    }

    /** The constructor differs between client versions. */
    private static Object upgradeTo(int version) throws Exception {
        var constructor = FeatureUpdate.class.getConstructors()[0];
        var kind = constructor.getParameterTypes()[1];
        return constructor.newInstance((short) version, kind == boolean.class ? false : kind.getEnumConstants()[1]);
    }
}
