/** Rules for Rust libraries: rdkafka, kafka, rskafka, samsa and related crates. */
import { startsWithNone } from '../../../patterns.ts';
import type { RecogniserResult } from '../../../recogniserResult.ts';
import type { StringLiteral } from '../../program.ts';
import type { LibraryRule } from '../../rules.ts';

export const rustLibraries = /kafka|^samsa(?:::|$)|^schema_registry_converter(?:::|$)/i;

/** Matches every module except those of messaging systems other than Kafka. */
export const rustNeutralModules = startsWithNone(
  {
    amqp: /lapin|amqprs|amqp\w*/,
    mqtt: /rumqtt\w*|paho_mqtt|mqtt\w*/,
    nats: /async_nats|nats/,
    redis: /redis|fred|deadpool_redis/,
    pulsar: /pulsar/,
    cloud: /google_cloud_\w+|gcloud_\w+|aws_sdk_\w+|rusoto_\w+|azure_\w+/,
    otherBrokers: /zmq|zeromq|fluvio|stomp\w*|iggy|rabbitmq_stream_client/,
    channels: /tokio::sync|std::sync/,
  },
  /(?:::|$)/,
);

const rdkafka = /kafka/i;
const samsa = /^samsa/;

/**
 * Matches the name or type of a consumer. rdkafka's `ClientConfig` also matches, because the type of the
 * client that it creates is declared elsewhere.
 */
const consumer = /consumer|kafka|^ClientConfig$/i;
const admin = /admin|controller|kafka|^client$/i;

/** rdkafka, and wrappers that use the same names. */
const rdkafkaRules: readonly LibraryRule[] = [
  { form: 'call', name: /^to$/, on: /^(?:Future|Base)Record$/, topicAt: ['0'] },
  { form: 'struct', name: /^(?:Future|Base)Record$/, topicAt: ['topic'] },
  { form: 'call', name: /^subscribe$/, on: consumer, topicAt: ['0'] },
  {
    form: 'call',
    name: /^(?:add_partition|add_partition_offset|add_partition_range|add_topic_unassigned|set_partition_offset|find_partition|elements_for_topic)$/,
    on: /partition|assignment|^(?:tpl|list|offsets)$/i,
    topicAt: ['0'],
  },
  { form: 'call', name: /^new$/, on: /^New(?:Topic|Partitions)$/, topicAt: ['0'] },
  { form: 'struct', name: /^New(?:Topic|Partitions)$/, topicAt: ['name', 'topic_name'] },
  { form: 'call', name: /^Topic$/, on: /^(?:Owned)?ResourceSpecifier$/, topicAt: ['0'] },
  { form: 'call', name: /^delete_topics$/, on: admin, topicAt: ['0'] },
  {
    form: 'call',
    name: /^(?:fetch_metadata|fetch_watermarks|fetch_group_offsets|split_partition_queue|seek|store_offset)$/,
    on: /consumer|producer|client|kafka/i,
    topicAt: ['0'],
    library: rdkafka,
  },
  { form: 'call', name: /^create_topic$/, on: /mock|cluster/i, topicAt: ['0'] },
  { form: 'call', name: /^new$/, on: /^OwnedMessage$/, topicAt: ['2'] },
];

/** The kafka crate, which does not use librdkafka. */
const kafkaRust: readonly LibraryRule[] = [
  { form: 'call', name: /^from_(?:key_)?value$/, on: /^Record$/, topicAt: ['0'] },
  { form: 'struct', name: /^Record$/, topicAt: ['topic'] },
  { form: 'call', name: /^with_topic(?:_partitions)?$/, topicAt: ['0'] },
  {
    form: 'call',
    name: /^new$/,
    on: /^(?:ProduceMessage|FetchPartition|PartitionOffset|CommitOffset)$/,
    topicAt: ['0'],
  },
  {
    form: 'call',
    name: /^(?:fetch_offsets|fetch_topic_offsets|load_metadata|consume_message|commit_offset)$/,
    on: /client|consumer|kafka/i,
    topicAt: ['0', '1'],
  },
];

/** rskafka. */
const rskafka: readonly LibraryRule[] = [
  { form: 'call', name: /^partition_client$/, topicAt: ['0'] },
  { form: 'call', name: /^(?:create_topic|delete_topic)$/, on: admin, topicAt: ['0'] },
];

/** samsa. */
const samsaRules: readonly LibraryRule[] = [
  { form: 'call', name: /^assign$/, on: /^TopicPartitionsBuilder$|^new$/, topicAt: ['0'], library: samsa },
  { form: 'struct', name: /^ProduceMessage$/, topicAt: ['topic'], library: samsa },
  { form: 'call', name: /^(?:create|delete)_topics?$/, topicAt: ['1', '2'], library: samsa },
];

/**
 * The topic names of kafka-protocol, the subjects of schema_registry_converter, and the streams of
 * sea-streamer.
 */
const otherLibraries: readonly LibraryRule[] = [
  { form: 'call', name: /^TopicName$/, topicAt: ['0'], library: /^kafka_protocol/ },
  { form: 'call', name: /^TopicNameStrategy(?:WithSchema)?$/, topicAt: ['0'] },
  { form: 'call', name: /^new$/, on: /^StreamKey$/, topicAt: ['0'], library: /^sea_streamer.*kafka/i },
];

/** Custom wrappers around a client, recognised by common names. */
const wrappers: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:publish|produce|send|send_message|send_event)$/,
    on: /kafka/i,
    topicAt: ['0'],
    arguments: [2, 5],
  },
];

export const rustRules: readonly LibraryRule[] = [
  ...rdkafkaRules,
  ...kafkaRust,
  ...rskafka,
  ...samsaRules,
  ...otherLibraries,
  ...wrappers,
];

/** Returns the name in a literal, or none if it has a format placeholder such as `{:?}`. */
export function expandRustLiteral({ value, start, end }: StringLiteral): RecogniserResult {
  return { names: /[{}]/.test(value) ? [] : [{ name: value, start, end }] };
}
