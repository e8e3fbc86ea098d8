/**
 * Rules for Java and Kotlin libraries: Kafka's own clients, Kafka Streams, and the frameworks that are built
 * on them.
 */
import { containerRules } from './containerRules.ts';
import type { LibraryRule } from './rules.ts';
import {
  afterTopicOption,
  fromCamelConstant,
  fromCamelUri,
  fromSparkAssignment,
  fromTestProperties,
} from './topicExtractors.ts';

/**
 * The packages of Kafka libraries. `org.springframework.messaging` is not included, because RabbitMQ uses it
 * too.
 */
export const jvmLibraries =
  /kafka|^io\.smallrye\.reactive\.messaging|^org\.eclipse\.microprofile\.reactive\.messaging|^io\.confluent|^org\.springframework\.cloud\.stream|^io\.cloudevents\.kafka|^akka\.|^org\.apache\.pekko|^org\.apache\.spark|^io\.ktor\.|redpanda/i;

/**
 * Matches every package except those of other brokers and network libraries. See
 * `LanguageRules.neutralModules`.
 */
export const jvmNeutralModules =
  /^(?!(?:org\.springframework\.(?:amqp|jms|pulsar|data|integration\.(?!kafka)|mail|web|http|ws|jdbc)|com\.rabbitmq|org\.apache\.(?:pulsar|activemq|camel|qpid|rocketmq|http)|(?:jakarta|javax)\.(?:jms|mail|websocket|ws)|org\.eclipse\.paho|com\.hivemq|io\.nats|redis|io\.lettuce|org\.redisson|com\.amazonaws|software\.amazon|io\.awspring|com\.google\.(?:cloud|api|pubsub|firebase)|com\.azure|com\.solace|com\.hazelcast|org\.zeromq|io\.moquette|io\.vertx\.(?!kafka)|io\.smallrye\.reactive\.messaging\.(?:amqp|mqtt|rabbitmq|pulsar|jms)|io\.micronaut\.(?:rabbitmq|mqtt|nats|jms|pulsar|http|websocket)|com\.intuit|okhttp3|retrofit2|io\.ktor\.(?:websocket|client)|io\.netty|org\.java_websocket)(?:\.|$))/;

const spring = /^org\.springframework(\.|$)/;
const streams = /kafka\.streams|kafkastreams/i;
const flink = /^org\.apache\.flink/;
const micronaut = /^io\.micronaut/;
const kafkaCdi = /^(?:org\.aerogear|net\.wessendorf)\.kafka/;
const spark = /^org\.apache\.spark/;
const beam = /^org\.apache\.beam/;

/** In `addSource(AutoOffsetReset.EARLIEST, "source", "orders")`, the topics start one argument later. */
const offsetReset = /\b(?:AutoOffsetReset|EARLIEST|LATEST)\b|Reset$/;
const notOffsetReset = /^(?!.*(?:\b(?:AutoOffsetReset|EARLIEST|LATEST)\b|Reset$))/;

const template =
  /^(?!.*(?:stream|mail|sms|cache|rest|jdbc|jms|rabbit|amqp|redis|mongo|simp|sqs|sns|pulsar)).*(?:template|operations)|^ops$/i;
const consumer = /consumer$|^consumer|receiver|streamprocessor$/i;
const builder = /builder|topology|^streams?$|^sb$/i;

const annotations: readonly LibraryRule[] = [
  { form: 'annotation', name: /^(?:KafkaListener|KafkaListeners|BatchKafkaListener)$/, places: ['topics'] },
  { form: 'annotation', name: /^(?:TopicPartition)$/, places: ['topic'], role: 'reads' },
  { form: 'annotation', name: /^(?:EmbeddedKafka|KafkaTest)$/, places: ['topics', 'value', '0'] },
  { form: 'annotation', name: /^Consumer$/, places: ['topics'], library: kafkaCdi },
  { form: 'annotation', name: /^KafkaStream$/, places: ['input'], library: kafkaCdi, role: 'reads' },
  { form: 'annotation', name: /^KafkaStream$/, places: ['output'], library: kafkaCdi, role: 'writes' },
  { form: 'annotation', name: /^Topic$/, places: ['0+', 'value'], library: micronaut },
  {
    form: 'annotation',
    name: /^(?:ConsumesFrom|KafkaTopic|InjectKafkaTopic|SendTo)$/,
    places: ['0', 'value', 'topic', 'name'],
  },
  { form: 'annotation', name: /^(?:InputTopic|OutputTopic)$/, places: ['0', 'value', 'topic'] },
];

const clients: readonly LibraryRule[] = [
  { form: 'new', name: /^ProducerRecord$/, places: ['0', 'topic'] },
  { form: 'new', name: /^(?:ConsumerRecord|MockConsumerRecord)$/, places: ['0', 'topic'] },
  {
    form: 'new',
    name: /^(?:TopicPartition|TopicPartitionOffset|TopicIdPartition|TopicAndPartition)$/,
    places: ['0', 'topic'],
  },
  { form: 'new', name: /^(?:NewTopic|TopicDescription|TopicListing)$/, places: ['0', 'name'] },
  { form: 'new', name: /^SourceRecord$/, places: ['2', 'topic'], arguments: [4, 10] },
  { form: 'new', name: /^SinkRecord$/, places: ['0', 'topic'], arguments: [4, 12] },
  { form: 'call', name: /^named$/, on: /^TopicName$/, places: ['0'] },
  { form: 'new', name: /^(?:KafkaMessage|Record|KafkaProducerRecord)$/, places: ['topic'] },
  { form: 'call', name: /^subscribe$/, on: consumer, places: ['0'] },
  { form: 'call', name: /^(?:partitionsFor)$/, on: /consumer|producer|template/i, places: ['0'] },
  {
    form: 'call',
    name: /^(?:describeTopics|deleteTopics|createTopics|listOffsets|topicNameValues|ofTopicNames)$/,
    on: /admin|client|TopicCollection/i,
    places: ['0'],
  },
  { form: 'call', name: /^ofTopicNames$/, places: ['0'] },
  { form: 'call', name: /^createPartitions$/, places: ['0.@keys'] },
  { form: 'call', name: /^subscription$/, places: ['0'], library: /^reactor\.kafka/, role: 'reads' },
  { form: 'call', name: /^create$/, on: /^SenderRecord$/, places: ['0'], arguments: [6, 6], role: 'writes' },
  { form: 'new', name: /^ConfigResource$/, first: /\bTOPIC$/, places: ['1'] },
];

const springRules: readonly LibraryRule[] = [
  {
    form: 'annotation',
    name: /^(?:SpringBootTest|TestPropertySource)$/,
    places: ['properties'],
    pick: fromTestProperties,
    hint: /topic|destination/i,
    saysKafka: true,
  },
  {
    form: 'call',
    name: /^send$/,
    on: /^Stream(?:Bridge|Operations)$/i,
    places: ['0'],
    library: /^org\.springframework\.cloud\.stream/,
    tentative: 'binding',
  },
  { form: 'call', name: /^(?:name)$/, on: /^TopicBuilder$/, places: ['0'], library: spring },
  {
    form: 'call',
    name: /^(?:send|sendAndReceive|sendMessage)$/,
    on: template,
    places: ['0'],
    arguments: [2, 6],
    library: spring,
  },
  { form: 'call', name: /^(?:setDefaultTopic)$/, places: ['0'], library: spring },
  {
    form: 'call',
    name: /^(?:receive)$/,
    on: template,
    places: ['0'],
    arguments: [3, 4],
    library: spring,
    role: 'reads',
  },
  {
    form: 'new',
    name: /^(?:ContainerProperties|TopicPartitionOffset|TopicPartitionInitialOffset)$/,
    places: ['0', '1+'],
    library: spring,
    role: 'reads',
  },
  // The destination resolver of a recoverer returns the partition that failed records are sent to.
  {
    form: 'new',
    name: /^TopicPartition$/,
    places: ['0'],
    library: /\.DeadLetterPublishingRecoverer$/,
    role: 'writes',
  },
  {
    form: 'call',
    name: /^topic$/,
    chain: /^KafkaItemReaderBuilder\(/,
    hint: /KafkaItemReaderBuilder/,
    places: ['0'],
    role: 'reads',
  },
  { form: 'new', name: /^EmbeddedKafkaBroker$/, places: ['2+'], library: spring },
  {
    form: 'new',
    name: /^(?:EmbeddedKafkaZKBroker|EmbeddedKafkaKraftBroker)$/,
    places: ['2+'],
    library: spring,
  },
  { form: 'call', name: /^(?:in|ex)cludeTopics?$/, places: ['0'], library: spring },
  { form: 'call', name: /^createContainer$/, places: ['0+'], library: spring, role: 'reads' },
  {
    form: 'call',
    name: /^(?:getSingleRecord|getRecords)$/,
    on: /KafkaTestUtils/,
    places: ['1'],
    library: spring,
  },
  { form: 'call', name: /^(?:consumeFromAnEmbeddedTopic)$/, places: ['1'], library: spring },
  { form: 'call', name: /^(?:consumeFromEmbeddedTopics|addTopics)$/, places: ['1+', '0'], library: spring },
];

/**
 * Spark, whose options are strings. `subscribePattern` is skipped, because it is a regular expression. Scala
 * constructs a consumer strategy, and Java calls a factory.
 */
const sparkRules: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^option$/,
    first: /^assign$/,
    places: ['1'],
    pick: fromSparkAssignment,
    library: spark,
    role: 'reads',
  },
  {
    form: 'call',
    name: /^Subscribe$/,
    on: /^ConsumerStrategies$/,
    bare: true,
    places: ['0'],
    library: spark,
  },
  { form: 'new', name: /^(?:Subscribe|OffsetRange)$/, places: ['0', 'topics'], library: spark },
  { form: 'call', name: /^create$/, on: /^OffsetRange$/, places: ['0'], library: spark },
  {
    form: 'call',
    name: /^option$/,
    first: /^subscribe$/,
    places: ['1'],
    separator: ',',
    library: spark,
    role: 'reads',
  },
  {
    form: 'call',
    name: /^option$/,
    first: /^topic$/,
    places: ['1'],
    separator: ',',
    library: spark,
    role: 'writes',
  },
];

const replyTopic = {
  first: /^(?:KafkaHeaders\.)?REPLY_TOPIC$/,
  hint: /REPLY_TOPIC/,
  places: ['1'],
  arguments: [2, 2],
  library: spring,
} as const;

/** Messages that have their topic in a header. */
const headers: readonly LibraryRule[] = [
  { form: 'call', name: /^(?:add|setHeader)$/, ...replyTopic },
  { form: 'new', name: /^RecordHeader$/, ...replyTopic },
  {
    form: 'call',
    name: /^setHeader$|^setHeaderIfAbsent$/,
    first: /\bTOPIC$|^kafka_topic$/,
    places: ['1'],
    library: spring,
    role: 'writes',
  },
];

const streamsRules: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:stream|table|globalTable)$/,
    on: builder,
    bare: true,
    places: ['0'],
    library: streams,
  },
  { form: 'call', name: /^(?:to|through)$/, places: ['0'], library: streams, arguments: [1, 2] },
  { form: 'call', name: /^addSource$/, first: notOffsetReset, places: ['1+'], library: streams },
  { form: 'call', name: /^addSource$/, first: offsetReset, places: ['2+'], library: streams },
  { form: 'call', name: /^addSink$/, places: ['1'], library: streams },
  // The method of `Topology` takes seven arguments, or eight with a timestamp extractor. That of
  // `StreamsBuilder` takes fewer.
  { form: 'call', name: /^addGlobalStore$/, places: ['1'], arguments: [4, 6], library: streams },
  { form: 'call', name: /^addGlobalStore$/, places: ['4'], arguments: [7, 7], library: streams },
  { form: 'call', name: /^addGlobalStore$/, places: ['5'], arguments: [8, 8], library: streams },
  { form: 'call', name: /^(?:createInputTopic|createOutputTopic)$/, places: ['0'], library: streams },
  { form: 'new', name: /^(?:TestInputTopic|TestOutputTopic)$/, places: ['1'], library: streams },
  { form: 'call', name: /^(?:readOutput|pipeInput)$/, on: /driver/i, places: ['0'], library: streams },
];

const flinkBuilder = {
  form: 'call',
  places: ['0+'],
  library: flink,
  on: /kafka|source|sink|builder|serializ/i,
} as const;

const frameworks: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^send$/,
    on: /^(?:Simple|Extended)KafkaProducer$/,
    places: ['0'],
    arguments: [2, 4],
    library: kafkaCdi,
  },
  {
    form: 'call',
    name: /^option$/,
    first: /^topic$/,
    chain: /\.forConnector\((?:upsert-)?kafka\)/,
    places: ['1'],
    separator: ';',
    saysKafka: true,
  },
  {
    form: 'call',
    name: /^execInContainer$/,
    first: /\bkafka-[\w.-]+$/,
    places: ['1+'],
    pick: afterTopicOption,
    saysKafka: true,
  },
  // The builder of a source has `setTopics`, and the builder of a sink's serialization schema has `setTopic`.
  { ...flinkBuilder, name: /^setTopics$/, role: 'reads' },
  { ...flinkBuilder, name: /^setTopic$/, role: 'writes' },
  { ...flinkBuilder, name: /^topics?$/ },
  { form: 'new', name: /^(?:FlinkKafkaConsumer|FlinkKafkaProducer)\w*$/, places: ['0'], library: flink },
  { form: 'call', name: /^(?:withTopic|withTopics)$/, places: ['0'], library: beam },
  {
    form: 'call',
    name: /^(?:topics|topic|plainTopic)$/,
    on: /Subscriptions|ConsumerSettings/,
    places: ['0+'],
    role: 'reads',
  },
  { form: 'call', name: /^(?:topics|topic|plainTopic)$/, on: /ProducerSettings/, places: ['0+'] },
  { form: 'call', name: /^create$/, on: /^KafkaProducerRecord$/, places: ['0'], role: 'writes' },
  { form: 'call', name: /^of$/, on: /^KafkaRecord$/, places: ['0'], arguments: [3, 3], role: 'writes' },
  {
    form: 'call',
    name: /^(?:withTopic|setTopic)$/,
    on: /kafka|record|producer|consumer|message|sink|source|serial|builder|config/i,
    places: ['0'],
  },
  {
    form: 'call',
    name: /^(?:fromTopics?|consume(?:Strings|Integers|Doubles)?|produce(?:Strings|Integers)?|usingGenerator)$/,
    on: /companion|consume|produce|task/i,
    places: ['0'],
    library: /smallrye/,
  },
];

const springIntegration: readonly LibraryRule[] = [
  { form: 'call', name: /^messageDrivenChannelAdapter$/, on: /^Kafka$/, places: ['1+'], role: 'reads' },
  {
    form: 'call',
    name: /^topic$/,
    chain: /^Kafka\.outbound(?:ChannelAdapter|Gateway)\(/,
    hint: /Kafka\s*\.outbound/,
    places: ['0'],
    role: 'writes',
  },
  {
    form: 'new',
    name: /^ConsumerProperties$/,
    places: ['0+'],
    library: /^org\.springframework\.kafka\.listener/,
  },
];

const camel = {
  form: 'call',
  library: /^org\.apache\.camel/,
  hint: /org\.apache\.camel/,
  separator: ',',
  saysKafka: true,
} as const;

const camelRules: readonly LibraryRule[] = [
  { ...camel, name: /^(?:from|pollEnrich)$/, places: ['0'], pick: fromCamelUri, role: 'reads' },
  {
    ...camel,
    name: /^(?:toD?|wireTap|deadLetterChannel|sendBody\w*)$/,
    places: ['0'],
    pick: fromCamelUri,
    role: 'writes',
  },
  {
    ...camel,
    name: /^kafka$/,
    places: ['0'],
    arguments: [1, 1],
    library: /^org\.apache\.camel\.builder\.endpoint/,
  },
  {
    ...camel,
    name: /^setHeader$/,
    first: /^KafkaConstants\.OVERRIDE_TOPIC$/,
    places: ['1'],
    pick: fromCamelConstant,
    role: 'writes',
  },
];

/** Calls that other rules match without a role, but whose call chain determines one. */
const directions: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^withTopics?$/,
    chain: /^KafkaIO\.read/,
    places: ['0'],
    library: beam,
    role: 'reads',
  },
  {
    form: 'call',
    name: /^withTopic$/,
    chain: /^KafkaIO\.write|^OutgoingKafkaRecordMetadata\./,
    places: ['0'],
    role: 'writes',
  },
  {
    form: 'call',
    name: /^setTopic$/,
    chain: /^KafkaRecordSerializationSchema\./,
    places: ['0'],
    role: 'writes',
  },
];

export const jvmRules: readonly LibraryRule[] = [
  ...annotations,
  ...clients,
  ...springRules,
  ...headers,
  ...streamsRules,
  ...sparkRules,
  ...frameworks,
  ...springIntegration,
  ...camelRules,
  ...directions,
  ...containerRules,
];
