/**
 * Rules for C# libraries: Confluent's client, Streamiz, KafkaFlow, MassTransit, Azure Functions and others.
 */
import type { RecogniserResult } from '../recogniser.ts';
import { containerRules } from './containerRules.ts';
import type { StringLiteral } from './program.ts';
import type { LibraryRule } from './rules.ts';

/**
 * C# imports whole namespaces, so an import identifies the libraries of a file but not the library of a
 * symbol.
 */
export const csharpLibraries = /kafka|^Streamiz\./i;

const flow = /^KafkaFlow(?:\.|$)/;
/** With a global `using`, only the call of `UsingKafka` identifies the library. */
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
  { form: 'call', name: /^Produce(?:Async)?$/, on: producer, places: ['0', 'topic'], arguments: [2, 4] },
  { form: 'call', name: /^Subscribe$/, on: consumer, places: ['0', 'topic', 'topics'] },
  {
    form: 'new',
    name: /^TopicPartition(?:Offset|Timestamp|OffsetError|Error|OffsetLeaderEpoch)?$/,
    places: ['0', 'topic'],
  },
  { form: 'new', name: /^TopicSpecification$/, places: ['Name'] },
  { form: 'call', name: /^CreateTopicsAsync$/, places: ['Name'] },
  { form: 'new', name: /^PartitionsSpecification$/, places: ['Topic'] },
  {
    form: 'new',
    name: /^(?:ConsumeResult|DeliveryResult|DeliveryReport|TopicMetadata)$/,
    places: ['Topic', 'topic'],
  },
  { form: 'call', name: /^DeleteTopicsAsync$/, places: ['0', 'topics'] },
  { form: 'call', name: /^GetMetadata$/, on: admin, places: ['0', 'topic'], arguments: [2, 2] },
  { form: 'call', name: /^OfTopicNames$/, on: /^TopicCollection$/, places: ['0'] },
  { form: 'new', name: /^SerializationContext$/, places: ['1', 'topic'] },
];

/**
 * Moq, as in `producer.Verify(p => p.ProduceAsync(…))`. The lambda's parameter has no declared type. An
 * expression tree cannot omit optional arguments, so a call of Confluent's producer always has three.
 */
const mocks: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^Produce(?:Async)?$/,
    on: /^(?:[a-z_]{1,2}|mock)$/,
    hint: /\bMock<IProducer</,
    places: ['0'],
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
    places: ['0', 'topic'],
    arguments: [2, 6],
  },
  { form: 'annotation', name: /^Kafka(?:Topic|Consumer|Listener|Message)$/, places: ['0', 'topic', 'Topic'] },
];

const streams: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:Stream|Table|GlobalTable)$/,
    on: /builder/i,
    places: ['0', 'topic'],
    library: streamiz,
  },
  { form: 'call', name: /^(?:To|Through|Repartition)$/, places: ['0', 'topicName'], library: streamiz },
  {
    form: 'call',
    name: /^Create(?:Input|Output|MultiInput)Topic$/,
    places: ['0', 'topicName'],
    library: streamiz,
  },
];

const kafkaFlow: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:Topics?|ManualAssignPartitions)$/,
    places: ['0+'],
    library: flow,
    role: 'reads',
  },
  { form: 'call', name: /^DefaultTopic$/, places: ['0+'], library: flow, role: 'writes' },
  { form: 'call', name: /^CreateTopicIfNotExists$/, places: ['0'], library: flow },
  // In the overloads without a topic, the first argument is the key.
  {
    form: 'call',
    name: /^Produce(?:Async)?$/,
    on: /^IMessageProducer$|^GetProducer$/,
    places: ['0', 'topic'],
    arguments: [3, 6],
    unless: /header/i,
    library: flow,
  },
];

const massTransitRules: readonly LibraryRule[] = [
  { form: 'call', name: /^AddProducer$/, places: ['0', 'topicName'], library: massTransit },
  { form: 'call', name: /^TopicEndpoint$/, places: ['0', 'topicName'], library: massTransit, role: 'reads' },
  // `topicProducerProvider.GetProducer<OrderPlaced>(new Uri("topic:orders"))`
  { form: 'new', name: /^Uri$/, places: ['0'], separator: 'topic:', library: massTransit, role: 'writes' },
];

/** Azure Functions. The first argument is the broker address. */
const azure: readonly LibraryRule[] = [
  { form: 'annotation', name: /^KafkaTrigger$/, places: ['1', 'topic', 'Topic'] },
  { form: 'annotation', name: /^Kafka(?:Output)?$/, places: ['1', 'topic', 'Topic'], role: 'writes' },
];

const wolverine: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^(?:ListenToKafkaTopics?|ToKafkaTopic|UseKafkaTopic)$/,
    places: ['0+', 'topicName'],
  },
];

/** Silverback, Akka.NET, Orleans, Brighter, CAP, SlimMessageBus, Rebus, KafkaNet. */
const otherLibraries: readonly LibraryRule[] = [
  { form: 'new', name: /^Kafka(?:Producer|Consumer)Endpoint$/, places: ['0+'], library: /^Silverback/ },
  {
    form: 'call',
    name: /^(?:ConsumeFrom|ProduceTo)$/,
    places: ['0+'],
    library: /^Silverback.*Kafka|^AddKafka(?:Clients|Endpoints)$/,
  },
  {
    form: 'call',
    name: /^(?:Topics|Assignment)$/,
    on: /^Subscriptions$/,
    places: ['0+'],
    library: /^Akka\./,
    role: 'reads',
  },
  { form: 'new', name: /^ProducerRecord$/, places: ['0', 'topic'], library: /^Akka\./ },
  { form: 'call', name: /^AddTopic$/, places: ['0'], library: /^Orleans\..*Kafka/ },
  { form: 'new', name: /^RoutingKey$/, places: ['0'], library: /Brighter.*Kafka/ },
  { form: 'annotation', name: /^CapSubscribe$/, places: ['0'], library: /^DotNetCore\.CAP/ },
  { form: 'call', name: /^(?:Default)?Topic$/, places: ['0'], library: /^SlimMessageBus\.Host\.Kafka/ },
  { form: 'call', name: /^UseKafka$/, places: ['1'], library: /^Rebus\./, role: 'reads' },
  { form: 'call', name: /^SendMessageAsync$/, on: producer, places: ['0'], library: /^KafkaNet/ },
  { form: 'new', name: /^ConsumerOptions$/, places: ['0'], library: /^KafkaNet/ },
];

/**
 * `services.AddKafkaConsumer(options => options.Topic = "orders")`, where the project or a library defines
 * that method.
 */
const optionSetter: LibraryRule = {
  form: 'call',
  name: /^Topic(?:s|Names?)?=$/,
  on: /^(?:[a-z]|opts?|options|cfg|config)$/,
  hint: /AddKafka/,
  library: /^AddKafka(?:Consumer|Producer)$/,
  places: ['0'],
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
 * Returns the name in a literal, or none if it has a placeholder such as `%Orders%`, which Azure reads from
 * the settings.
 */
export function expandCsharpLiteral({ value, start, end }: StringLiteral): RecogniserResult {
  return { names: value.includes('%') ? [] : [{ name: value, start, end }] };
}
