/**
 * Rules for C# libraries: Confluent's client, Streamiz, KafkaFlow, MassTransit, Azure Functions and others.
 */
import type { RecogniserResult } from '../../../recogniserResult.ts';
import type { StringLiteral } from '../../program.ts';
import type { LibraryRule } from '../../rules.ts';
import { containerRules } from '../containerRules.ts';

/**
 * The namespaces of Kafka libraries. C# imports whole namespaces, so the imports show which libraries a file
 * uses, but not which library a symbol comes from.
 */
export const csharpLibraries = /kafka|^Streamiz\./i;

const kafkaFlowLibrary = /^KafkaFlow(?:\.|$)/;
/**
 * If the `using` directive is global and in another file, only a call of `UsingKafka` shows that this file
 * uses MassTransit.
 */
const massTransit = /^MassTransit(?:\.|$)|^UsingKafka$/;
const streamiz = /^Streamiz\./;

/**
 * Confluent's producer and its wrappers. KafkaFlow's producer is excluded, because its arguments are in a
 * different order.
 */
const producer = /^(?!IMessageProducer$|ITopicProducer$).*(?:producer|kafka)/i;
const consumer = /consumer|kafka/i;
const admin = /admin|kafka/i;

/** Confluent.Kafka, and other code that uses its types. */
const confluent: readonly LibraryRule[] = [
  { form: 'call', name: /^Produce(?:Async)?$/, on: producer, topicAt: ['0', 'topic'], arguments: [2, 4] },
  { form: 'call', name: /^Subscribe$/, on: consumer, topicAt: ['0', 'topic', 'topics'] },
  {
    form: 'new',
    name: /^TopicPartition(?:Offset|Timestamp|OffsetError|Error|OffsetLeaderEpoch)?$/,
    topicAt: ['0', 'topic'],
  },
  { form: 'new', name: /^TopicSpecification$/, topicAt: ['Name'] },
  { form: 'call', name: /^CreateTopicsAsync$/, topicAt: ['Name'] },
  { form: 'new', name: /^PartitionsSpecification$/, topicAt: ['Topic'] },
  {
    form: 'new',
    name: /^(?:ConsumeResult|DeliveryResult|DeliveryReport|TopicMetadata)$/,
    topicAt: ['Topic', 'topic'],
  },
  { form: 'call', name: /^DeleteTopicsAsync$/, topicAt: ['0', 'topics'] },
  { form: 'call', name: /^GetMetadata$/, on: admin, topicAt: ['0', 'topic'], arguments: [2, 2] },
  { form: 'call', name: /^OfTopicNames$/, on: /^TopicCollection$/, topicAt: ['0'] },
  { form: 'new', name: /^SerializationContext$/, topicAt: ['1', 'topic'] },
];

/**
 * Calls on Moq mocks, as in `producer.Verify(p => p.ProduceAsync(…))`. The parameter `p` has no declared
 * type. C# requires all optional arguments in such a lambda (an expression tree), so a call of Confluent's
 * producer always has three arguments.
 */
const mocks: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^Produce(?:Async)?$/,
    on: /^(?:[a-z_]{1,2}|mock)$/,
    hint: /\bMock<IProducer</,
    topicAt: ['0'],
    arguments: [3, 3],
    library: /^Confluent\.Kafka/,
  },
];

/** Custom wrappers around a client, recognised by common names. */
const wrappers: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:Publish|Send|SendMessage|PublishMessage)(?:Async)?$/,
    on: /kafka/i,
    topicAt: ['0', 'topic'],
    arguments: [2, 6],
  },
  {
    form: 'annotation',
    name: /^Kafka(?:Topic|Consumer|Listener|Message)$/,
    topicAt: ['0', 'topic', 'Topic'],
  },
];

const streams: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:Stream|Table|GlobalTable)$/,
    on: /builder/i,
    topicAt: ['0', 'topic'],
    library: streamiz,
  },
  { form: 'call', name: /^(?:To|Through|Repartition)$/, topicAt: ['0', 'topicName'], library: streamiz },
  {
    form: 'call',
    name: /^Create(?:Input|Output|MultiInput)Topic$/,
    topicAt: ['0', 'topicName'],
    library: streamiz,
  },
];

const kafkaFlow: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:Topics?|ManualAssignPartitions)$/,
    topicAt: ['0+'],
    library: kafkaFlowLibrary,
    role: 'reads',
  },
  { form: 'call', name: /^DefaultTopic$/, topicAt: ['0+'], library: kafkaFlowLibrary, role: 'writes' },
  { form: 'call', name: /^CreateTopicIfNotExists$/, topicAt: ['0'], library: kafkaFlowLibrary },
  // In the overloads without a topic, the first argument is the key.
  {
    form: 'call',
    name: /^Produce(?:Async)?$/,
    on: /^IMessageProducer$|^GetProducer$/,
    topicAt: ['0', 'topic'],
    arguments: [3, 6],
    unless: /header/i,
    library: kafkaFlowLibrary,
  },
];

const massTransitRules: readonly LibraryRule[] = [
  { form: 'call', name: /^AddProducer$/, topicAt: ['0', 'topicName'], library: massTransit },
  { form: 'call', name: /^TopicEndpoint$/, topicAt: ['0', 'topicName'], library: massTransit, role: 'reads' },
  // `topicProducerProvider.GetProducer<OrderPlaced>(new Uri("topic:orders"))`
  { form: 'new', name: /^Uri$/, topicAt: ['0'], separator: 'topic:', library: massTransit, role: 'writes' },
];

/** Azure Functions. The first argument is the broker address. */
const azure: readonly LibraryRule[] = [
  { form: 'annotation', name: /^KafkaTrigger$/, topicAt: ['1', 'topic', 'Topic'] },
  { form: 'annotation', name: /^Kafka(?:Output)?$/, topicAt: ['1', 'topic', 'Topic'], role: 'writes' },
];

const wolverine: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:ListenToKafkaTopics?|ToKafkaTopic|UseKafkaTopic)$/,
    topicAt: ['0+', 'topicName'],
  },
];

/** Silverback, Akka.NET, Orleans, Brighter, CAP, SlimMessageBus, Rebus, KafkaNet. */
const otherLibraries: readonly LibraryRule[] = [
  { form: 'new', name: /^Kafka(?:Producer|Consumer)Endpoint$/, topicAt: ['0+'], library: /^Silverback/ },
  {
    form: 'call',
    name: /^(?:ConsumeFrom|ProduceTo)$/,
    topicAt: ['0+'],
    library: /^Silverback.*Kafka|^AddKafka(?:Clients|Endpoints)$/,
  },
  {
    form: 'call',
    name: /^(?:Topics|Assignment)$/,
    on: /^Subscriptions$/,
    topicAt: ['0+'],
    library: /^Akka\./,
    role: 'reads',
  },
  { form: 'new', name: /^ProducerRecord$/, topicAt: ['0', 'topic'], library: /^Akka\./ },
  { form: 'call', name: /^AddTopic$/, topicAt: ['0'], library: /^Orleans\..*Kafka/ },
  { form: 'new', name: /^RoutingKey$/, topicAt: ['0'], library: /Brighter.*Kafka/ },
  { form: 'annotation', name: /^CapSubscribe$/, topicAt: ['0'], library: /^DotNetCore\.CAP/ },
  { form: 'call', name: /^(?:Default)?Topic$/, topicAt: ['0'], library: /^SlimMessageBus\.Host\.Kafka/ },
  { form: 'call', name: /^UseKafka$/, topicAt: ['1'], library: /^Rebus\./, role: 'reads' },
  { form: 'call', name: /^SendMessageAsync$/, on: producer, topicAt: ['0'], library: /^KafkaNet/ },
  { form: 'new', name: /^ConsumerOptions$/, topicAt: ['0'], library: /^KafkaNet/ },
];

/**
 * Matches `services.AddKafkaConsumer(options => options.Topic = "orders")`. The project or a library may
 * define `AddKafkaConsumer`.
 */
const optionSetter: LibraryRule = {
  form: 'call',
  name: /^Topic(?:s|Names?)?=$/,
  on: /^(?:[a-z]|opts?|options|cfg|config)$/,
  hint: /AddKafka/,
  library: /^AddKafka(?:Consumer|Producer)$/,
  topicAt: ['0'],
};

export const csharpRules: readonly LibraryRule[] = [
  ...confluent,
  ...mocks,
  ...wrappers,
  ...streams,
  ...kafkaFlow,
  ...massTransitRules,
  ...azure,
  ...wolverine,
  ...otherLibraries,
  optionSetter,
  ...containerRules,
];

/**
 * Returns the topic name in a literal. Returns no name if the literal has a placeholder such as `%Orders%`,
 * which Azure replaces with a setting.
 */
export function expandCsharpLiteral({ value, start, end }: StringLiteral): RecogniserResult {
  return { names: value.includes('%') ? [] : [{ name: value, start, end }] };
}
