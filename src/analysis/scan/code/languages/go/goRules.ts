/** Rules for Go libraries: sarama, kafka-go, franz-go, confluent-kafka-go, goka and Watermill. */
import { equalsAny } from '../../../patterns.ts';
import type { LibraryRule } from '../../rules.ts';
import { containerRules } from '../containerRules.ts';

export const goLibraries = /kafka|sarama|franz-go|goka|redpanda/i;

/** Matches every module except the clients of messaging systems other than Kafka. */
export const goNeutralModules =
  /^(?!.*(?:nats|mqtt|amqp|rabbitmq|redis|pulsar|pubsub|nsq|\bsqs\b|\bsns\b|kinesis|stomp|aws-sdk|cloud\.google|azure|zeromq|websocket|watermill-(?!kafka)))/i;

const confluent = /confluent-kafka-go/;
const franz = /franz-go/;
const goka = /goka/;
const kafkaGo = /segmentio\/kafka-go/;
const sarama = /sarama/;
const watermill = /watermill/;

/** A program creates a library's message only to write it. */
const outgoingMessage = { form: 'struct', isLibraryType: true, role: 'writes' } as const;

const saramaTopicMethod = equalsAny({
  consumer: /ConsumePartition|ExpectConsumePartition|YieldMessage/,
  metadata: /Partitions|WritablePartitions|Leader/,
  offsets: /GetOffset|ManagePartition|MarkOffset|ResetOffset/,
  admin: /CreateTopic|DeleteTopic|CreatePartitions|DeleteRecords/,
  reassignments: /AlterPartitionReassignments|ListPartitionReassignments/,
  replicas: /Replicas|InSyncReplicas/,
  others: /RefreshMetadata|CreatePartition/,
});

const saramaRules: readonly LibraryRule[] = [
  {
    form: 'struct',
    name: /^(?:Producer|Consumer)Message$|^AbortedTransaction$/,
    topicAt: ['Topic'],
    library: sarama,
  },
  { form: 'struct', name: /^ConfigResource$/, topicAt: ['Name'], library: sarama },
  {
    form: 'call',
    name: saramaTopicMethod,
    on: /consumer|client|admin|offset|session|sarama|broker|mock|^(?:c|m|s|sess|ca|pom)$/i,
    topicAt: ['0'],
    library: sarama,
  },
  {
    form: 'call',
    name: /^(?:DescribeTopics|RefreshMetadata)$/,
    on: /client|admin|^c$/i,
    topicAt: ['0+'],
    library: sarama,
  },
  { form: 'call', name: /^Consume$/, topicAt: ['1'], arguments: [3, 3], library: sarama },
  {
    form: 'call',
    name: /^SetTopicMetadata$|^SetLeader$|^SetMessage$|^SetOffset$/,
    topicAt: ['0', '0.@keys'],
    library: sarama,
  },
  { form: 'call', name: /^ListConsumerGroupOffsets$/, topicAt: ['1.@keys'], library: sarama },
  { form: 'call', name: /^NewConsumer$/, topicAt: ['2'], arguments: [4, 4], library: sarama },
];

const kafkaGoRules: readonly LibraryRule[] = [
  {
    form: 'struct',
    name: /^(?:Writer|WriterConfig|ReaderConfig|TopicConfig|TopicPartition|TopicPartitionsConfig|OffsetFetchRequest|FetchRequest|ProduceRequest|Partition)$/,
    topicAt: ['Topic', 'GroupTopics', 'Name'],
    library: kafkaGo,
  },
  { ...outgoingMessage, name: /^Message$/, topicAt: ['Topic'], library: kafkaGo },
  { form: 'struct', name: /^ConsumerGroupConfig$/, topicAt: ['Topics'], library: kafkaGo },
  {
    form: 'struct',
    name: /^(?:DeleteTopicsRequest|MetadataRequest|ListOffsetsRequest|OffsetCommitRequest|OffsetFetchRequest)$/,
    topicAt: ['Topics', 'Topics.@keys'],
    library: kafkaGo,
  },
  {
    form: 'call',
    name: /^(?:DialLeader|DialPartition|LookupPartition|LookupLeader)$/,
    topicAt: ['3'],
    library: kafkaGo,
  },
  { form: 'call', name: /^(?:DeleteTopics|ReadPartitions)$/, topicAt: ['0+'], library: kafkaGo },
  { form: 'call', name: /^LookupPartitions$/, topicAt: ['3'], library: kafkaGo },
];

const franzTopicMethod = equalsAny({
  consume: /ConsumeTopics|AddConsumeTopics/,
  produce: /DefaultProduceTopic|DefaultProduceTopicAlways/,
  pause: /PauseFetchTopics|ResumeFetchTopics/,
  purge: /PurgeTopicsFromClient|PurgeTopicsFromConsuming|PurgeTopicsFromProducing/,
  fakeCluster: /SeedTopics/,
});

const kadmTopicMethod = equalsAny({
  topics: /DeleteTopics|DeleteTopic|ListTopics|ListTopicsWithInternal/,
  offsets: /ListStartOffsets|ListEndOffsets|ListCommittedOffsets/,
  others: /DescribeTopicConfigs|Metadata|ListOffsetsAfterMilli/,
});

const franzRules: readonly LibraryRule[] = [
  { ...outgoingMessage, name: /^Record$/, topicAt: ['Topic'], library: franz },
  { form: 'struct', name: /^FetchTopic$/, topicAt: ['Topic'], library: franz },
  {
    form: 'call',
    name: franzTopicMethod,
    topicAt: ['0+'],
    library: franz,
  },
  {
    form: 'call',
    name: /^(?:ConsumePartitions|AddConsumePartitions|PauseFetchPartitions|SetOffsets|RemoveConsumePartitions)$/,
    topicAt: ['0.@keys'],
    library: franz,
  },
  // franz-go's admin client, kadm.
  {
    form: 'call',
    name: /^(?:CreateTopic|CreateTopics|ValidateCreateTopics)$/,
    topicAt: ['4+'],
    library: franz,
  },
  {
    form: 'call',
    name: kadmTopicMethod,
    on: /adm|client|^(?:cl|c|a)$/i,
    topicAt: ['1+'],
    library: franz,
  },
  { form: 'call', name: /^(?:UpdatePartitions|CreatePartitions)$/, topicAt: ['2+'], library: franz },
];

const confluentRules: readonly LibraryRule[] = [
  { ...outgoingMessage, name: /^Message$/, topicAt: ['TopicPartition.Topic'], library: confluent },
  {
    form: 'struct',
    name: /^(?:TopicPartition|TopicSpecification|PartitionsSpecification)$/,
    topicAt: ['Topic'],
    library: confluent,
  },
  { form: 'struct', name: /^ConfigResource$/, topicAt: ['Name'], library: confluent },
  {
    form: 'call',
    name: /^(?:Subscribe|SubscribeTopics)$/,
    topicAt: ['0'],
    arguments: [2, 2],
    library: confluent,
  },
  {
    form: 'call',
    name: /^(?:GetMetadata|QueryWatermarkOffsets|GetWatermarkOffsets|CreateTopic)$/,
    topicAt: ['0'],
    library: confluent,
  },
  { form: 'call', name: /^DeleteTopics$/, topicAt: ['1'], library: confluent },
  { form: 'call', name: /^NewTopicCollectionOfTopicNames$/, topicAt: ['0'], library: confluent },
];

const gokaRules: readonly LibraryRule[] = [
  // `Stream` and `Table` are the types of topic names, so these calls are conversions.
  { form: 'call', name: /^(?:Stream|Table)$/, on: goka, topicAt: ['0'], library: goka, role: 'none' },
  { form: 'call', name: /^(?:Input|Output|Join|Lookup|Visitor)$/, on: goka, topicAt: ['0'], library: goka },
  { form: 'call', name: /^Inputs$/, on: goka, topicAt: ['0'], library: goka },
  { form: 'call', name: /^(?:NewEmitter|NewView)$/, on: goka, topicAt: ['1'], library: goka },
  {
    form: 'call',
    name: /^(?:EnsureStreamExists|EnsureTableExists|EnsureTopicExists|Consume|ConsumeString|NewQueueTracker)$/,
    on: /tester|manager|topic|^(?:gkt|tm|tt|tmgr|mgr)$/i,
    topicAt: ['0'],
    library: goka,
  },
  { form: 'call', name: /^Emit$/, on: /ctx|context/i, topicAt: ['0'], library: goka },
];

const watermillRules: readonly LibraryRule[] = [
  { form: 'call', name: /^Publish$/, on: /pub/i, topicAt: ['0'], library: watermill },
  { form: 'call', name: /^Subscribe$/, on: /sub/i, topicAt: ['1'], library: watermill },
  {
    form: 'call',
    name: /^(?:AddNoPublisherHandler|AddConsumerHandler)$/,
    topicAt: ['1'],
    library: watermill,
    role: 'reads',
  },
  { form: 'call', name: /^AddHandler$/, topicAt: ['1'], library: watermill, role: 'reads' },
  { form: 'call', name: /^AddHandler$/, topicAt: ['3'], library: watermill, role: 'writes' },
];

/** CloudEvents over Kafka. */
const cloudEventsRules: readonly LibraryRule[] = [
  {
    form: 'call',
    name: /^NewSender(?:FromClient|FromSyncProducer)?$/,
    topicAt: ['2'],
    library: /cloudevents/,
    arguments: [3, 5],
  },
  {
    form: 'call',
    name: /^NewConsumer(?:FromClient)?$/,
    topicAt: ['3'],
    library: /cloudevents/,
    arguments: [4, 5],
  },
  { form: 'call', name: /^NewProtocol$/, topicAt: ['2', '3'], library: /cloudevents/ },
  { form: 'call', name: /^(?:WithSenderTopic|WithReceiverTopics)$/, topicAt: ['0'], library: /cloudevents/ },
];

const goCdkRules: readonly LibraryRule[] = [
  { form: 'call', name: /^OpenTopic$/, on: /^kafkapubsub$/, topicAt: ['2'], role: 'writes' },
  { form: 'call', name: /^OpenSubscription$/, on: /^kafkapubsub$/, topicAt: ['3'], role: 'reads' },
];

/** Message and configuration structs with these common names, from any other library or wrapper. */
const genericRules: readonly LibraryRule[] = [
  {
    form: 'struct',
    name: /^(?:ProducerMessage|ConsumerMessage|ReaderConfig|WriterConfig|TopicPartition|TopicSpecification)$/,
    topicAt: ['Topic', 'GroupTopics'],
  },
];

/** Assignments to individual struct fields. */
const setter = { form: 'call', name: /^(?:Topic|GroupTopics|Topics)=$/, topicAt: ['0'] } as const;
const fieldAssignmentRules: readonly LibraryRule[] = [
  { ...setter, on: /Message$|Config$|^TopicPartition$|Writer$|Reader$|Record$|^TopicSpecification$/ },
  { ...setter, on: /^(?:ProducerMessage|Writer|WriterConfig)$/, role: 'writes' },
  { ...setter, on: /^(?:ReaderConfig|ConsumerGroupConfig)$/, role: 'reads' },
];

export const goRules: readonly LibraryRule[] = [
  ...saramaRules,
  ...kafkaGoRules,
  ...franzRules,
  ...confluentRules,
  ...gokaRules,
  ...watermillRules,
  ...cloudEventsRules,
  ...goCdkRules,
  ...genericRules,
  ...fieldAssignmentRules,
  ...containerRules,
];
