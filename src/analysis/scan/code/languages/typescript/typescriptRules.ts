/**
 * Rules for TypeScript and JavaScript libraries: the Kafka clients on npm, NestJS, and infrastructure as
 * code.
 */

import { containsAny, equalsAny } from '../../../patterns.ts';
import type { LibraryRule } from '../../rules.ts';
import { fromOpaqueRecord } from '../../topicExtractors.ts';
import { containerRules } from '../containerRules.ts';

/**
 * `import { x } from "y"` is recorded as the module `y/x`, so an imported name with "Kafka" in it also
 * matches.
 */
export const typescriptLibraries = /kafka|^sinek(?:\/|$)/i;

/**
 * Matches the project's own modules, assertion libraries, and the NestJS modules that are not specific to one
 * messaging system.
 */
export const typescriptNeutralModules =
  /^[.~#/]|^@\/|^(?:src|app|lib)\/|^@(?:app|apps|src|lib|libs|shared|common|core)\/|^@nestjs\/|^(?:vitest|@jest\/globals|chai|sinon|(?:node:)?assert)(?:\/|$)/;

const producer = /producer|transaction|^txn?$|kafka/i;
const consumer = /consumer|kafka/i;
const admin = /admin|kafka/i;
const anyClient = /producer|consumer|admin|client|kafka/i;

/** Matches any call except those that log, store or render their arguments. */
const forwardingCall =
  /^(?!(?:stringify|parse|log|info|debug|warn|error|trace|dispatch|save|insert\w*|update\w*|set[A-Z]\w*State|setState|use[A-Z]\w*|json|render|assign)$)./;

const recordType = containsAny({
  records: /^(?:Producer|Consumer)Record$|^TopicMessages$/,
  topics: /^I?(?:TopicConfig|TopicPartition\w*|TopicMetadata)$/,
  requests: /^ConsumerSubscribeTopic$|^EachMessagePayload$|^NewTopic$|^ProduceRequest$/,
  messages: /^MessageToProduce$|^ProducerBatch$|^KafkaMessage$/,
});

/**
 * Objects that look like Kafka records or partitions, for any client library. They may be passed to a client,
 * a wrapper or a test assertion.
 */
const records: readonly LibraryRule[] = [
  { form: 'call', name: forwardingCall, topicAt: ['topic', 'topicMessages.topic'], siblingKey: /^messages$/ },
  {
    form: 'call',
    name: forwardingCall,
    topicAt: ['topic'],
    siblingKey: /^(?:partition|numPartitions|replicationFactor)$/,
  },
  {
    form: 'struct',
    name: recordType,
    topicAt: ['topic', 'topicMessages.topic'],
  },
  { form: 'struct', name: /^ConsumerSubscribeTopics?$/, topicAt: ['topics', 'topic'] },
];

const consumerPartitionMethod = equalsAny({
  flowControl: /seek|pause|resume|paused/,
  assignmentAndOffsets:
    /commitOffsets|assign|incrementalAssign|incrementalUnassign|committed|position|offsetsStore/,
  commits: /commit|commitSync|commitMessage/,
});

/** KafkaJS, whose API @confluentinc/kafka-javascript also implements. */
const kafkaJs: readonly LibraryRule[] = [
  { form: 'call', name: /^(?:send|sendBatch)$/, on: producer, topicAt: ['topic', 'topicMessages.topic'] },
  {
    form: 'call',
    name: /^send$/,
    on: /^producer$/i,
    topicAt: ['0'],
    arguments: [1, 1],
    library: /^kafkajs/,
    extract: fromOpaqueRecord,
  },
  { form: 'call', name: /^sendOffsets$/, on: producer, topicAt: ['topics.topic'] },
  { form: 'call', name: /^subscribe$/, on: consumer, topicAt: ['topic', 'topics'] },
  {
    form: 'call',
    name: consumerPartitionMethod,
    on: consumer,
    topicAt: ['topic'],
  },
  { form: 'call', name: /^createTopics$/, on: anyClient, topicAt: ['topics.topic'] },
  { form: 'call', name: /^createPartitions$/, on: admin, topicAt: ['topicPartitions.topic'] },
  {
    form: 'call',
    name: /^(?:deleteTopics|fetchTopicMetadata|fetchOffsets)$/,
    on: admin,
    topicAt: ['topics', 'topics.topic', 'topic'],
  },
  {
    form: 'call',
    name: /^(?:fetchTopicOffsets|fetchTopicOffsetsByTimestamp|fetchTopicOffsetsByTime)$/,
    on: admin,
    topicAt: ['0'],
  },
  { form: 'call', name: /^(?:resetOffsets|setOffsets|deleteTopicRecords)$/, on: admin, topicAt: ['topic'] },
  { form: 'call', name: /^alterPartitionReassignments$/, on: admin, topicAt: ['topics.topic'] },
  { form: 'call', name: /^(?:describeConfigs|alterConfigs)$/, on: admin, topicAt: ['resources.name'] },
];

/** Custom wrappers that are named after a client: `kafkaProducer.send("orders", event)`. */
const wrappers: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:send|sendMessage|produce|publish)$/,
    on: producer,
    topicAt: ['0', 'topic'],
    arguments: [2, 6],
  },
  { form: 'call', name: /^(?:produce|publish|sendMessage)$/, on: producer, topicAt: ['topic'] },
  { form: 'call', name: /^(?:subscribe|consume)$/, on: consumer, topicAt: ['0'] },
];

/** @platformatic/kafka. */
const platformatic: readonly LibraryRule[] = [
  { form: 'call', name: /^send$/, on: producer, topicAt: ['messages.topic'] },
  {
    form: 'call',
    name: /^(?:consume|listOffsets\w*|startLagMonitoring|getLag)$/,
    on: consumer,
    topicAt: ['topics'],
  },
  { form: 'call', name: /^(?:commit)$/, on: consumer, topicAt: ['offsets.topic'] },
  {
    form: 'call',
    name: /^(?:createTopics|metadata|listOffsets)$/,
    on: anyClient,
    topicAt: ['topics', 'topics.name'],
  },
];

/** node-rdkafka, and the callback interface of @confluentinc/kafka-javascript. */
const rdkafka: readonly LibraryRule[] = [
  { form: 'call', name: /^(?:createReadStream)$/, topicAt: ['topics', '2'] },
  { form: 'call', name: /^createWriteStream$/, topicAt: ['topic'] },
  { form: 'call', name: /^createTopic$/, on: anyClient, topicAt: ['topic'] },
  { form: 'call', name: /^(?:deleteTopic|createPartitions|deleteTopicRecords)$/, on: admin, topicAt: ['0'] },
  { form: 'call', name: /^getMetadata$/, on: anyClient, topicAt: ['topic'] },
  { form: 'call', name: /^(?:queryWatermarkOffsets|getWatermarkOffsets)$/, on: anyClient, topicAt: ['0'] },
  { form: 'call', name: /^Topic$/, on: producer, topicAt: ['0'] },
];

/** kafka-node. */
const kafkaNode: readonly LibraryRule[] = [
  { form: 'new', name: /^(?:Consumer|HighLevelConsumer)$/, topicAt: ['1.topic'] },
  { form: 'new', name: /^(?:ConsumerGroup|ConsumerGroupStream)$/, topicAt: ['1'] },
  { form: 'call', name: /^(?:addTopics)$/, on: consumer, topicAt: ['0', '0.topic'] },
  { form: 'call', name: /^(?:removeTopics|pauseTopics|resumeTopics)$/, on: consumer, topicAt: ['0'] },
  { form: 'call', name: /^setOffset$/, on: consumer, topicAt: ['0'] },
  { form: 'call', name: /^createTopics$/, on: anyClient, topicAt: ['0', '0.topic'] },
  {
    form: 'call',
    name: /^(?:loadMetadataForTopics|topicExists|refreshMetadata)$/,
    on: anyClient,
    topicAt: ['0'],
  },
  {
    form: 'call',
    name: /^(?:fetch|fetchLatestOffsets|fetchEarliestOffsets)$/,
    on: /offset/i,
    topicAt: ['0', '0.topic'],
  },
  { form: 'call', name: /^(?:commit|fetchCommits|fetchCommitsV1)$/, on: /offset/i, topicAt: ['1.topic'] },
];

/** Fastify's plugin, and k6's extension. */
const plugins: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^push$/,
    on: /^kafka$/,
    hint: /\bkafka\.push/,
    topicAt: ['topic'],
    siblingKey: /^payload$/,
    impliesKafka: true,
  },
  { form: 'new', name: /^(?:Writer|Reader)$/, topicAt: ['topic', 'groupTopics'], library: /^k6\/x\/kafka/ },
];

/** NestJS. */
const nest: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:EventPattern|MessagePattern)$/,
    topicAt: ['0'],
    unless: /Transport\.(?!KAFKA\b)/,
  },
  { form: 'call', name: /^(?:SubscribeTo|KafkaSubscribe|KafkaListener)$/, topicAt: ['0', 'topic', 'topics'] },
  {
    form: 'call',
    name: /^(?:emit|send)$/,
    on: /ClientKafka|kafka_?(?:client|proxy)|^kafka$/i,
    topicAt: ['0'],
  },
  { form: 'call', name: /^subscribeToResponseOf$/, topicAt: ['0'] },
];

/** Confluent's serializers, which derive the subject from the topic. */
const schemaRegistry: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:serialize|deserialize)$/,
    on: /serializer|serde/i,
    topicAt: ['0'],
    arguments: [2, 3],
    library: /confluentinc/,
  },
];

/** kafka-streams, and the clients of sinek, which take their topics in the constructor. */
const streams: readonly LibraryRule[] = [
  { form: 'call', name: /^(?:getKStream|getKTable|getGKTable)$/, topicAt: ['0'] },
  { form: 'call', name: /^to$/, on: /stream|table/i, topicAt: ['0'], library: /kafka-streams/ },
  { form: 'new', name: /^NConsumer$/, topicAt: ['0'] },
  { form: 'new', name: /^NProducer$/, topicAt: ['1'] },
];

/** Infrastructure as code: AWS CDK's event sources, Pulumi's topics. */
const infrastructure: readonly LibraryRule[] = [
  { form: 'new', name: /^(?:ManagedKafkaEventSource|SelfManagedKafkaEventSource)$/, topicAt: ['topic'] },
  { form: 'new', name: /^Topic$/, topicAt: ['1.name'], library: /^@pulumi\/kafka/ },
  { form: 'new', name: /^KafkaTopic$/, topicAt: ['1.topicName', '2.topicName'] },
];

export const typescriptRules: readonly LibraryRule[] = [
  ...records,
  ...kafkaJs,
  ...wrappers,
  ...platformatic,
  ...rdkafka,
  ...kafkaNode,
  ...plugins,
  ...nest,
  ...schemaRegistry,
  ...streams,
  ...infrastructure,
  ...containerRules,
];
