/** Rules for PHP libraries: php-rdkafka, longlang/phpkafka, kafka-php, Laravel Kafka, Enqueue and others. */
import { startsWithNone } from '../../../patterns.ts';
import type { LibraryRule } from '../../rules.ts';

export const phpLibraries = /kafka/i;

/** Matches every namespace except those of messaging systems other than Kafka. */
export const phpNeutralModules = startsWithNone(
  {
    amqp: /PhpAmqpLib|AMQP\w*|Bunny|OldSound/,
    redis: /Predis|Redis\w*/,
    mqtt: /PhpMqtt|Mosquitto|Bluerhinos/,
    otherBrokers: /Pheanstalk|Stomp|Aws|Google|Pulsar|Nats|Basis/,
    queueInterop: /Interop\\Amqp|Enqueue\\(?!RdKafka)\w+/,
    laravel: /Illuminate\\Support\\Facades\\(?:Redis|Queue|Mail|Event|Broadcast)/,
  },
  /(?:\\|$)/,
);

const producer = /producer|kafka/i;
const consumer = /consumer|kafka/i;

/** php-rdkafka, and the SimpleKafkaClient extension. */
const rdkafka: readonly LibraryRule[] = [
  { form: 'call', name: /^(?:newTopic|getTopicHandle)$/, topicAt: ['0'] },
  { form: 'call', name: /^subscribe$/, on: consumer, topicAt: ['0+'] },
  { form: 'call', name: /^queryWatermarkOffsets$/, topicAt: ['0'] },
  { form: 'new', name: /^(?:TopicPartition|NewTopic)$/, topicAt: ['0'] },
];

/** longlang/phpkafka, which Hyperf also uses. */
const phpKafka: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:send|produce|publish)$/,
    on: producer,
    topicAt: ['0', 'topic'],
    arguments: [2, 8],
  },
  { form: 'call', name: /^setTopics?$/, on: /config|consumer|producer|kafka/i, topicAt: ['0'] },
  { form: 'new', name: /^ProduceMessage$/, topicAt: ['0', 'topic'] },
  { form: 'annotation', name: /^Consumer$/, topicAt: ['topic'] },
];

/** nmred/kafka-php, which takes lists of records. */
const kafkaPhp: readonly LibraryRule[] = [
  { form: 'call', name: /^send$/, on: producer, topicAt: ['topic'] },
  { form: 'new', name: /^Producer$/, topicAt: ['topic'] },
];

/** mateusjunges/laravel-kafka. */
const laravel: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:onTopic|publishOn|assertPublishedOn|assertPublishedOnTimes|assertPublishedTimesOn|withDlq)$/,
    topicAt: ['0', 'topic'],
  },
  { form: 'call', name: /^(?:consumer|createConsumer)$/, on: /^Kafka$/, topicAt: ['0', 'topics'] },
  { form: 'new', name: /^(?:Message|ConsumedMessage)$/, topicAt: ['topicName'] },
];

/** jobcloud/php-kafka-lib. */
const jobcloud: readonly LibraryRule[] = [
  { form: 'call', name: /^create$/, on: /^KafkaProducerMessage$/, topicAt: ['0'] },
  { form: 'call', name: /^with(?:Additional)?Subscription$/, topicAt: ['0'] },
  { form: 'new', name: /^TopicSubscription$/, topicAt: ['0'] },
];

/** Rules for Enqueue's Kafka transport, which calls a topic a queue, and for Ecotone's attributes. */
const frameworks: readonly LibraryRule[] = [
  { form: 'call', name: /^create(?:Topic|Queue)$/, topicAt: ['0'], library: /RdKafka/ },
  { form: 'annotation', name: /^KafkaConsumer$/, topicAt: ['1', 'topics'] },
  {
    form: 'call',
    name: /^createWithDefaults$/,
    on: /^KafkaPublisherConfiguration$/,
    topicAt: ['0', 'topicName'],
  },
  { form: 'call', name: /^createWithReferenceName$/, on: /^TopicConfiguration$/, topicAt: ['1'] },
];

export const phpRules: readonly LibraryRule[] = [
  ...rdkafka,
  ...phpKafka,
  ...kafkaPhp,
  ...laravel,
  ...jobcloud,
  ...frameworks,
];
