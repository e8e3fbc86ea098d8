/**
 * Rules for Ruby libraries: ruby-kafka, rdkafka, WaterDrop, Karafka, Racecar, DeliveryBoy, Phobos and Deimos.
 */
import { equalsAny, startsWithNone } from '../../../patterns.ts';
import type { LibraryRule } from '../../rules.ts';

/** In Ruby, a reference to a constant such as `Karafka` counts as an import. */
export const rubyLibraries =
  /ka(?:ra)?fka|WaterDrop|Racecar|DeliveryBoy|Phobos|Deimos|Poseidon|^ApplicationConsumer$/i;

/** Matches every constant except those of messaging systems other than Kafka. */
export const rubyNeutralModules = startsWithNone(
  {
    amqp: /Bunny|MarchHare|AMQP|Hutch|Sneakers|Advanced/,
    mqtt: /MQTT|PahoMqtt/,
    redis: /Redis|Sidekiq|Resque/,
    otherBrokers: /NATS|STOMP|Stomp|Aws|Shoryuken|Google|Pulsar/,
    webSockets: /ActionCable|Faye|Pusher/,
  },
  /\b/,
);

/**
 * A pattern that never matches. It restricts a rule to calls without a receiver, such as the calls in
 * Karafka's routes and consumers.
 */
const noReceiver = /(?!)/;
const producer = /producer|ka(?:ra)?fka|waterdrop|delivery_?boy|phobos|client/i;
const consumer = /consumer|ka(?:ra)?fka/i;
const admin = /admin|ka(?:ra)?fka|client|cluster/i;

/** The producers of ruby-kafka, rdkafka, WaterDrop, DeliveryBoy and Phobos. */
const producers: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:produce|produce_a?sync|produce_many_a?sync|buffer|buffer_many|deliver|deliver_message|deliver_async!?|publish|async_publish)$/,
    on: producer,
    allowsNoReceiver: true,
    topicAt: ['topic'],
  },
  { form: 'call', name: /^(?:publish_list|async_publish_list)$/, on: producer, topicAt: ['topic'] },
  { form: 'call', name: /^call$/, on: /^(?:Sync|Async)Producer$/, topicAt: ['topic'] },
  { form: 'new', name: /^MessageToSend$/, topicAt: ['0'], library: /^Poseidon$/ },
];

/** The consumers and partition lists of ruby-kafka and rdkafka. */
const consumers: readonly LibraryRule[] = [
  { form: 'call', name: /^subscribe$/, on: consumer, topicAt: ['0+'] },
  { form: 'call', name: /^(?:each_message|fetch_messages)$/, on: consumer, topicAt: ['topic'] },
  {
    form: 'call',
    name: /^(?:pause|resume|paused\?|seek|query_watermark_offsets)$/,
    on: consumer,
    topicAt: ['0'],
  },
  { form: 'call', name: /^(?:add_topic|add_topic_and_partitions_with_offsets)$/, topicAt: ['0'] },
];

const adminMethod = equalsAny({
  topics: /create_topic|delete_topic|describe_topic|alter_topic/,
  partitions: /create_partitions|create_partitions_for|partitions_for/,
  others: /last_offset_for|read_topic|watermark_offsets|topic_info/,
});

const admins: readonly LibraryRule[] = [
  {
    form: 'call',
    name: adminMethod,
    on: admin,
    topicAt: ['0'],
  },
  { form: 'call', name: /^partition_count$/, on: producer, topicAt: ['0'] },
];

/** Karafka's routes and consumer tests. */
const karafka: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:topic|active_job_topic)$/,
    on: noReceiver,
    allowsNoReceiver: true,
    topicAt: ['0'],
  },
  { form: 'call', name: /^dead_letter_queue$/, topicAt: ['topic'], role: 'writes' },
  { form: 'call', name: /^consumer_for$/, on: /^karafka$/, topicAt: ['0'], impliesKafka: true },
  { form: 'call', name: /^produce$/, on: /^karafka$/, topicAt: ['topic'], impliesKafka: true },
  { form: 'new', name: /^Iterator$/, topicAt: ['0'], library: /^Karafka$/ },
];

/** Racecar consumers declare their topics in the class body. */
const racecar: readonly LibraryRule[] = [
  { form: 'call', name: /^subscribes_to$/, on: noReceiver, allowsNoReceiver: true, topicAt: ['0+'] },
];

export const rubyRules: readonly LibraryRule[] = [
  ...producers,
  ...consumers,
  ...admins,
  ...karafka,
  ...racecar,
];
