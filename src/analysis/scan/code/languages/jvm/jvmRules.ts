/**
 * Rules for Java and Kotlin libraries: Kafka's own clients, Kafka Streams, and the frameworks that are built
 * on them.
 */

import { unknownValue } from '../../program.ts';
import type { LibraryRule } from '../../rules.ts';
import {
  afterTopicOption,
  fromCamelConstant,
  fromCamelUri,
  fromSparkAssignment,
  fromTestProperties,
} from '../../topicExtractors.ts';
import { containerRules } from '../containerRules.ts';
import { jvmAnnotationRules, kafkaCdi } from './jvmAnnotationRules.ts';

const spring = /^org\.springframework(\.|$)/;
const streams = /kafka\.streams|kafkastreams/i;
const flink = /^org\.apache\.flink/;
const spark = /^org\.apache\.spark/;
const beam = /^org\.apache\.beam/;

/**
 * Matches an optional first argument that shifts the topics by one position:
 * `addSource(AutoOffsetReset.EARLIEST, "source", "orders")`.
 */
const offsetReset = /\b(?:AutoOffsetReset|EARLIEST|LATEST)\b|Reset$/;
const notOffsetReset = /^(?!.*(?:\b(?:AutoOffsetReset|EARLIEST|LATEST)\b|Reset$))/;

const template =
  /^(?!.*(?:stream|mail|sms|cache|rest|jdbc|jms|rabbit|amqp|redis|mongo|simp|sqs|sns|pulsar)).*(?:template|operations)|^ops$/i;
const consumer = /consumer$|^consumer|receiver|streamprocessor$/i;
const builder = /builder|topology|^streams?$|^sb$/i;

const clients: readonly LibraryRule[] = [
  { form: 'new', name: /^ProducerRecord$/, topicAt: ['0', 'topic'], record: 'created' },
  { form: 'new', name: /^(?:ConsumerRecord|MockConsumerRecord)$/, topicAt: ['0', 'topic'] },
  {
    form: 'new',
    name: /^(?:TopicPartition|TopicPartitionOffset|TopicIdPartition|TopicAndPartition)$/,
    topicAt: ['0', 'topic'],
  },
  { form: 'new', name: /^(?:NewTopic|TopicDescription|TopicListing)$/, topicAt: ['0', 'name'] },
  { form: 'new', name: /^SourceRecord$/, topicAt: ['2', 'topic'], arguments: [4, 10] },
  { form: 'new', name: /^SinkRecord$/, topicAt: ['0', 'topic'], arguments: [4, 12] },
  { form: 'call', name: /^named$/, on: /^TopicName$/, topicAt: ['0'] },
  { form: 'new', name: /^(?:KafkaMessage|Record|KafkaProducerRecord)$/, topicAt: ['topic'] },
  { form: 'call', name: /^subscribe$/, on: consumer, topicAt: ['0'] },
  { form: 'call', name: /^(?:partitionsFor)$/, on: /consumer|producer|template/i, topicAt: ['0'] },
  {
    form: 'call',
    name: /^(?:describeTopics|deleteTopics|createTopics|listOffsets|topicNameValues|ofTopicNames)$/,
    on: /admin|client|TopicCollection/i,
    topicAt: ['0'],
  },
  { form: 'call', name: /^ofTopicNames$/, topicAt: ['0'] },
  { form: 'call', name: /^createPartitions$/, topicAt: ['0.@keys'] },
  { form: 'call', name: /^subscription$/, topicAt: ['0'], library: /^reactor\.kafka/, role: 'reads' },
  { form: 'call', name: /^create$/, on: /^SenderRecord$/, topicAt: ['0'], arguments: [6, 6], role: 'writes' },
  { form: 'new', name: /^ConfigResource$/, first: /\bTOPIC$/, topicAt: ['1'] },
];

const sendWithoutTopic = {
  form: 'call',
  on: /^(?:Replying|Routing)?Kafka(?:Template|Operations)$/i,
  topicAt: [],
  extract: () => [unknownValue],
  library: spring,
} as const;

const springRules: readonly LibraryRule[] = [
  { ...sendWithoutTopic, name: /^send(?:AndReceive)?$/, arguments: [1, 1], record: 'sent' },
  { ...sendWithoutTopic, name: /^sendDefault$/, record: 'sentToDefault' },
  {
    form: 'annotation',
    name: /^(?:SpringBootTest|TestPropertySource)$/,
    topicAt: ['properties'],
    extract: fromTestProperties,
    hint: /topic|destination/i,
    impliesKafka: true,
  },
  {
    form: 'call',
    name: /^send$/,
    on: /^Stream(?:Bridge|Operations)$/i,
    topicAt: ['0'],
    library: /^org\.springframework\.cloud\.stream/,
    tentative: 'binding',
  },
  { form: 'call', name: /^(?:name)$/, on: /^TopicBuilder$/, topicAt: ['0'], library: spring },
  {
    form: 'call',
    name: /^(?:send|sendAndReceive|sendMessage)$/,
    on: template,
    topicAt: ['0'],
    arguments: [2, 6],
    library: spring,
  },
  { form: 'call', name: /^setDefaultTopic$/, topicAt: ['0'], library: spring, isDefaultTopic: true },
  {
    form: 'call',
    name: /^(?:receive)$/,
    on: template,
    topicAt: ['0'],
    arguments: [3, 4],
    library: spring,
    role: 'reads',
  },
  {
    form: 'new',
    name: /^(?:ContainerProperties|TopicPartitionOffset|TopicPartitionInitialOffset)$/,
    topicAt: ['0', '1+'],
    library: spring,
    role: 'reads',
  },
  // The destination resolver of a `DeadLetterPublishingRecoverer` returns the partition that receives the
  // failed records.
  {
    form: 'new',
    name: /^TopicPartition$/,
    topicAt: ['0'],
    library: /\.DeadLetterPublishingRecoverer$/,
    role: 'writes',
  },
  {
    form: 'call',
    name: /^topic$/,
    chain: /^KafkaItemReaderBuilder\(/,
    hint: /KafkaItemReaderBuilder/,
    topicAt: ['0'],
    role: 'reads',
  },
  { form: 'new', name: /^EmbeddedKafkaBroker$/, topicAt: ['2+'], library: spring },
  {
    form: 'new',
    name: /^(?:EmbeddedKafkaZKBroker|EmbeddedKafkaKraftBroker)$/,
    topicAt: ['2+'],
    library: spring,
  },
  { form: 'call', name: /^(?:in|ex)cludeTopics?$/, topicAt: ['0'], library: spring },
  { form: 'call', name: /^createContainer$/, topicAt: ['0+'], library: spring, role: 'reads' },
  {
    form: 'call',
    name: /^(?:getSingleRecord|getRecords)$/,
    on: /KafkaTestUtils/,
    topicAt: ['1'],
    library: spring,
  },
  { form: 'call', name: /^(?:consumeFromAnEmbeddedTopic)$/, topicAt: ['1'], library: spring },
  { form: 'call', name: /^(?:consumeFromEmbeddedTopics|addTopics)$/, topicAt: ['1+', '0'], library: spring },
];

/**
 * Spark, whose options are strings. `subscribePattern` is skipped, because it is a regular expression. For a
 * consumer strategy, Scala code calls a constructor and Java code calls a factory method.
 */
const sparkRules: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^option$/,
    first: /^assign$/,
    topicAt: ['1'],
    extract: fromSparkAssignment,
    library: spark,
    role: 'reads',
  },
  {
    form: 'call',
    name: /^Subscribe$/,
    on: /^ConsumerStrategies$/,
    allowsNoReceiver: true,
    topicAt: ['0'],
    library: spark,
  },
  { form: 'new', name: /^(?:Subscribe|OffsetRange)$/, topicAt: ['0', 'topics'], library: spark },
  { form: 'call', name: /^create$/, on: /^OffsetRange$/, topicAt: ['0'], library: spark },
  {
    form: 'call',
    name: /^option$/,
    first: /^subscribe$/,
    topicAt: ['1'],
    separator: ',',
    library: spark,
    role: 'reads',
  },
  {
    form: 'call',
    name: /^option$/,
    first: /^topic$/,
    topicAt: ['1'],
    separator: ',',
    library: spark,
    role: 'writes',
  },
];

const replyTopic = {
  first: /^(?:KafkaHeaders\.)?REPLY_TOPIC$/,
  hint: /REPLY_TOPIC/,
  topicAt: ['1'],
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
    record: 'created',
    topicAt: ['1'],
    library: spring,
    role: 'writes',
  },
];

const streamsRules: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:stream|table|globalTable)$/,
    on: builder,
    allowsNoReceiver: true,
    topicAt: ['0'],
    library: streams,
  },
  { form: 'call', name: /^(?:to|through)$/, topicAt: ['0'], library: streams, arguments: [1, 2] },
  { form: 'call', name: /^addSource$/, first: notOffsetReset, topicAt: ['1+'], library: streams },
  { form: 'call', name: /^addSource$/, first: offsetReset, topicAt: ['2+'], library: streams },
  { form: 'call', name: /^addSink$/, topicAt: ['1'], library: streams },
  // `Topology.addGlobalStore` takes seven arguments, or eight with a timestamp extractor.
  // `StreamsBuilder.addGlobalStore` takes fewer.
  { form: 'call', name: /^addGlobalStore$/, topicAt: ['1'], arguments: [4, 6], library: streams },
  { form: 'call', name: /^addGlobalStore$/, topicAt: ['4'], arguments: [7, 7], library: streams },
  { form: 'call', name: /^addGlobalStore$/, topicAt: ['5'], arguments: [8, 8], library: streams },
  { form: 'call', name: /^(?:createInputTopic|createOutputTopic)$/, topicAt: ['0'], library: streams },
  { form: 'new', name: /^(?:TestInputTopic|TestOutputTopic)$/, topicAt: ['1'], library: streams },
  { form: 'call', name: /^(?:readOutput|pipeInput)$/, on: /driver/i, topicAt: ['0'], library: streams },
];

const flinkBuilder = {
  form: 'call',
  topicAt: ['0+'],
  library: flink,
  on: /kafka|source|sink|builder|serializ/i,
} as const;

const frameworks: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^send$/,
    on: /^(?:Simple|Extended)KafkaProducer$/,
    topicAt: ['0'],
    arguments: [2, 4],
    library: kafkaCdi,
  },
  {
    form: 'call',
    name: /^option$/,
    first: /^topic$/,
    chain: /\.forConnector\((?:upsert-)?kafka\)/,
    topicAt: ['1'],
    separator: ';',
    impliesKafka: true,
  },
  {
    form: 'call',
    name: /^execInContainer$/,
    first: /\bkafka-[\w.-]+$/,
    topicAt: ['1+'],
    extract: afterTopicOption,
    impliesKafka: true,
  },
  // The builder of a source has `setTopics`, and the builder of a sink's serialization schema has `setTopic`.
  { ...flinkBuilder, name: /^setTopics$/, role: 'reads' },
  { ...flinkBuilder, name: /^setTopic$/, role: 'writes' },
  { ...flinkBuilder, name: /^topics?$/ },
  { form: 'new', name: /^(?:FlinkKafkaConsumer|FlinkKafkaProducer)\w*$/, topicAt: ['0'], library: flink },
  { form: 'call', name: /^(?:withTopic|withTopics)$/, topicAt: ['0'], library: beam },
  {
    form: 'call',
    name: /^(?:topics|topic|plainTopic)$/,
    on: /Subscriptions|ConsumerSettings/,
    topicAt: ['0+'],
    role: 'reads',
  },
  { form: 'call', name: /^(?:topics|topic|plainTopic)$/, on: /ProducerSettings/, topicAt: ['0+'] },
  { form: 'call', name: /^create$/, on: /^KafkaProducerRecord$/, topicAt: ['0'], role: 'writes' },
  { form: 'call', name: /^of$/, on: /^KafkaRecord$/, topicAt: ['0'], arguments: [3, 3], role: 'writes' },
  {
    form: 'call',
    name: /^(?:withTopic|setTopic)$/,
    on: /kafka|record|producer|consumer|message|sink|source|serial|builder|config/i,
    topicAt: ['0'],
  },
  {
    form: 'call',
    name: /^(?:fromTopics?|consume(?:Strings|Integers|Doubles)?|produce(?:Strings|Integers)?|usingGenerator)$/,
    on: /companion|consume|produce|task/i,
    topicAt: ['0'],
    library: /smallrye/,
  },
];

const springIntegration: readonly LibraryRule[] = [
  { form: 'call', name: /^messageDrivenChannelAdapter$/, on: /^Kafka$/, topicAt: ['1+'], role: 'reads' },
  {
    form: 'call',
    name: /^topic$/,
    chain: /^Kafka\.outbound(?:ChannelAdapter|Gateway)\(/,
    hint: /Kafka\s*\.outbound/,
    topicAt: ['0'],
    role: 'writes',
  },
  {
    form: 'new',
    name: /^ConsumerProperties$/,
    topicAt: ['0+'],
    library: /^org\.springframework\.kafka\.listener/,
  },
];

const camel = {
  form: 'call',
  library: /^org\.apache\.camel/,
  hint: /org\.apache\.camel/,
  separator: ',',
  impliesKafka: true,
} as const;

const camelRules: readonly LibraryRule[] = [
  { ...camel, name: /^(?:from|pollEnrich)$/, topicAt: ['0'], extract: fromCamelUri, role: 'reads' },
  {
    ...camel,
    name: /^(?:toD?|wireTap|deadLetterChannel|sendBody\w*)$/,
    topicAt: ['0'],
    extract: fromCamelUri,
    role: 'writes',
  },
  {
    ...camel,
    name: /^kafka$/,
    topicAt: ['0'],
    arguments: [1, 1],
    library: /^org\.apache\.camel\.builder\.endpoint/,
  },
  {
    ...camel,
    name: /^setHeader$/,
    first: /^KafkaConstants\.OVERRIDE_TOPIC$/,
    topicAt: ['1'],
    extract: fromCamelConstant,
    role: 'writes',
  },
];

/**
 * Adds a role (reads or writes) to calls that other rules also match. The start of the call chain, such as
 * `KafkaIO.read`, determines the role.
 */
const directions: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^withTopics?$/,
    chain: /^KafkaIO\.read/,
    topicAt: ['0'],
    library: beam,
    role: 'reads',
  },
  {
    form: 'call',
    name: /^withTopic$/,
    chain: /^KafkaIO\.write|^OutgoingKafkaRecordMetadata\./,
    topicAt: ['0'],
    role: 'writes',
  },
  {
    form: 'call',
    name: /^setTopic$/,
    chain: /^KafkaRecordSerializationSchema\./,
    topicAt: ['0'],
    role: 'writes',
  },
];

export const jvmRules: readonly LibraryRule[] = [
  ...jvmAnnotationRules,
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
