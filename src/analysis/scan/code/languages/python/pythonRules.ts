/**
 * Rules for Python libraries: the Kafka clients on PyPI, Faust, FastStream, Quix and data processing
 * frameworks.
 */
import { startsWithNone } from '../../../patterns.ts';
import type { LibraryRule } from '../../rules.ts';
import { fromSparkAssignment, ifHelpMentionsKafka } from '../../topicExtractors.ts';
import { containerRules } from '../containerRules.ts';

/** The modules of Kafka libraries. `from x import y` is recorded as the module `x.y`. */
export const pythonLibraries = /kafka|^faust\b|^quixstreams\b|^faststream\.confluent\b|^redpanda/i;

/**
 * Matches every module except those of network libraries and of messaging systems other than Kafka. The
 * pattern lists exclusions, because a project's own modules cannot be recognised by name.
 */
export const pythonNeutralModules = startsWithNone(
  {
    amqp: /pika|aio_pika|aiormq|amqp|aioamqp|kombu|celery/,
    mqtt: /paho|aiomqtt|asyncio_mqtt|gmqtt|amqtt|hbmqtt/,
    pulsarAndNats: /pulsar|nats|stan/,
    redis: /redis|aioredis/,
    cloud: /google|boto3|botocore|aioboto3|aiobotocore|azure/,
    otherQueues: /stomp|proton|zmq|gnsq|nsq|rq|dramatiq/,
    network: /requests|httpx|aiohttp|websockets?|socketio|socket|smtplib/,
    fastStream: /faststream\.(?:rabbit|nats|redis|mqtt)/,
  },
  /\b/,
);

/**
 * Matches the name of a producer. Excludes FastStream's broker objects, whose first argument is the message
 * and not the topic.
 */
const producer = /producer|kafka(?!\w*(?:broker|publisher))|^p$/i;
const consumer = /consumer|kafka|^c$/i;
const admin = /admin|kafka|^a$/i;

/** The constructors of kafka-python, confluent-kafka and aiokafka. */
const constructors: readonly LibraryRule[] = [
  { form: 'call', name: /^(?:KafkaConsumer|AIOKafkaConsumer)$/, topicAt: ['0+'] },
  { form: 'call', name: /^(?:TopicPartition|NewTopic|ClusterMetadata)$/, topicAt: ['0', 'topic', 'name'] },
  { form: 'call', name: /^NewPartitions$/, topicAt: ['0', 'topic'], arguments: [2, 3] },
  { form: 'call', name: /^(?:ConsumerRecord|ProducerRecord)$/, topicAt: ['topic', '0'] },
  { form: 'call', name: /^ConfigResource$/, topicAt: ['1', 'name'], first: /TOPIC|^topic$/ },
  { form: 'call', name: /^TopicCollection$/, topicAt: ['0', 'topic_names'] },
  { form: 'call', name: /^SerializationContext$/, topicAt: ['0', 'topic'] },
];

/** The methods of the same libraries. */
const clients: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:produce|send|send_and_wait|asend|publish)$/,
    on: producer,
    topicAt: ['0', 'topic'],
  },
  { form: 'call', name: /^send_batch$/, on: producer, topicAt: ['1', 'topic'] },
  { form: 'call', name: /^subscribe$/, on: consumer, topicAt: ['0', 'topics'] },
  {
    form: 'call',
    name: /^(?:partitions_for|partitions_for_topic|list_topics)$/,
    on: /producer|consumer|admin|kafka|client/i,
    topicAt: ['0', 'topic'],
  },
  {
    form: 'call',
    name: /^(?:create_topics|delete_topics|describe_topics)$/,
    on: /admin|kafka|client/i,
    topicAt: ['0', 'topics', 'new_topics'],
  },
  { form: 'call', name: /^create_partitions$/, on: admin, topicAt: ['0.@keys'] },
  { form: 'call', name: /^delete_topic$/, on: admin, topicAt: ['0'] },
  {
    form: 'call',
    name: /^topics$/,
    on: /client|kafka/i,
    hint: /pykafka/,
    topicAt: ['0'],
    library: /^pykafka/,
  },
];

/** Faust and Quix Streams, in which the application object creates the topics. */
const streams: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^topic$/,
    on: /^_?app|application|faust/i,
    topicAt: ['0+', 'name'],
    library: /^faust|^quix/,
  },
  { form: 'call', name: /^agent$/, on: /^_?app|faust/i, topicAt: ['0'], library: /^faust/, role: 'reads' },
  { form: 'call', name: /^send$/, on: /^_?app|faust/i, topicAt: ['0'], library: /^faust/ },
];

/** FastStream and FastKafka. */
const fastStream: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:subscriber|publisher)$/,
    on: /broker|router|kafka/i,
    topicAt: ['0+', 'topic'],
    library: /^faststream/,
  },
  {
    form: 'call',
    name: /^(?:publish|request)$/,
    on: /broker|kafka|^br$/i,
    topicAt: ['1', 'topic'],
    library: /^faststream/,
  },
  {
    form: 'call',
    name: /^publish_batch$/,
    on: /broker|kafka|^br$/i,
    topicAt: ['topic'],
    library: /^faststream/,
  },
  { form: 'call', name: /^(?:consumes|produces)$/, topicAt: ['topic'], library: /^fastkafka/ },
];

/** Spark, whose options are strings. `subscribePattern` is skipped, because it is a regular expression. */
const sparkOption = { form: 'call', name: /^option$/, topicAt: ['1'], library: /^spark\.kafka$/ } as const;
const sparkOptions = { ...sparkOption, name: /^options$/, separator: ',' } as const;
const spark: readonly LibraryRule[] = [
  { ...sparkOption, first: /^assign$/, extract: fromSparkAssignment, role: 'reads' },
  { ...sparkOption, first: /^subscribe$/, separator: ',', role: 'reads' },
  { ...sparkOption, first: /^topic$/, separator: ',', role: 'writes' },
  { ...sparkOptions, topicAt: ['subscribe'], role: 'reads' },
  { ...sparkOptions, topicAt: ['topic'], role: 'writes' },
];

/** Flink, Beam, Bytewax, Airflow, Pathway. */
const pipelines: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^option$/,
    first: /^topic$/,
    chain: /\.for_connector\((?:upsert-)?kafka\)/,
    topicAt: ['1'],
    separator: ';',
    impliesKafka: true,
  },
  {
    form: 'call',
    name: /^(?:read|write)$/,
    on: /^kafka$/,
    hint: /pathway/,
    topicAt: ['topic', 'topic_name'],
    library: /^pathway/,
    impliesKafka: true,
  },
  { form: 'call', name: /^set_topics$/, topicAt: ['0+'], library: /^pyflink/, role: 'reads' },
  { form: 'call', name: /^set_topic$/, topicAt: ['0+'], library: /^pyflink/, role: 'writes' },
  { form: 'call', name: /^FlinkKafka(?:Consumer|Producer)\w*$/, topicAt: ['0', 'topics', 'topic'] },
  { form: 'call', name: /^(?:ReadFromKafka|WriteToKafka)$/, topicAt: ['topics', 'topic', '1'] },
  {
    form: 'call',
    name: /^(?:KafkaSource|KafkaSink)$/,
    topicAt: ['1', 'topics', 'topic'],
    library: /^bytewax/,
  },
  { form: 'call', name: /^(?:input|output)$/, topicAt: ['topics', 'topic'], library: /^bytewax/ },
  {
    form: 'call',
    name: /^(?:ProduceToTopicOperator|ConsumeFromTopicOperator|AwaitMessage\w*)$/,
    topicAt: ['topic', 'topics'],
  },
];

/** Infrastructure as code: AWS CDK's event sources, Pulumi's topics. */
const infrastructure: readonly LibraryRule[] = [
  { form: 'call', name: /^(?:ManagedKafkaEventSource|SelfManagedKafkaEventSource)$/, topicAt: ['topic'] },
  { form: 'call', name: /^Topic$/, topicAt: ['name'], library: /^pulumi_kafka/ },
];

/** The default value of a command-line option that is declared with argparse or Click. */
const topicOption = {
  form: 'call',
  name: /^(?:add_argument|option)$/,
  first: /^--(?:(?:kafka|in|out|input|output|source|target|dest|dlq)[-_])?topics?(?:[-_]name)?$/,
  hint: /["']--[\w-]{0,8}topic/,
} as const;

const commandLine: readonly LibraryRule[] = [
  { ...topicOption, topicAt: ['default'], separator: ',' },
  {
    ...topicOption,
    topicAt: ['default', 'help'],
    separator: ',',
    extract: ifHelpMentionsKafka,
    impliesKafka: true,
  },
];

export const pythonRules: readonly LibraryRule[] = [
  ...constructors,
  ...clients,
  ...streams,
  ...fastStream,
  ...spark,
  ...pipelines,
  ...infrastructure,
  ...commandLine,
  ...containerRules,
];
