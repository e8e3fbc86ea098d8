/** The names of settings and calls in each client library, for the fixes of findings. */
import { type ClientLibrary, getClientLibrary, type LibraryEvidence } from './clientFamily.ts';

/** Java and librdkafka share these names. */
const defaultSettingNames = {
  assignor: 'partition.assignment.strategy',
  compression: 'compression.type',
  groupId: 'group.id',
  pollInterval: 'max.poll.interval.ms',
  pollRecords: 'max.poll.records',
  sessionTimeout: 'session.timeout.ms',
  transactionalId: 'transactional.id',
};

type Setting = keyof typeof defaultSettingNames;

/**
 * - `producer`, `consumer`: the places that name a topic
 * - `commit`: the call that commits a processed message
 * - `autoCommit`, `earliest`, `murmur2`: a setting with the value that selects this behaviour
 */
type Term = Setting | 'producer' | 'consumer' | 'commit' | 'autoCommit' | 'earliest' | 'murmur2';

const terms: Partial<Record<ClientLibrary, Partial<Record<Term, string>>>> = {
  java: { producer: 'ProducerRecord / KafkaTemplate.send()', consumer: 'subscribe() / @KafkaListener' },
  librdkafka: { producer: 'produce()', consumer: 'subscribe()' },
  kafkajs: {
    assignor: 'partitionAssigners',
    compression: 'compression',
    groupId: 'groupId',
    sessionTimeout: 'sessionTimeout',
    transactionalId: 'transactionalId',
    producer: 'producer.send()',
    consumer: 'consumer.subscribe()',
    commit: 'commitOffsets()',
    autoCommit: 'autoCommit: true',
    murmur2: 'createPartitioner: Partitioners.DefaultPartitioner',
  },
  nestjs: {
    assignor: 'options.consumer.partitionAssigners',
    compression: 'options.send.compression',
    groupId: 'options.consumer.groupId',
    sessionTimeout: 'options.consumer.sessionTimeout',
    transactionalId: 'options.producer.transactionalId',
    producer: 'emit() / send()',
    consumer: '@EventPattern / @MessagePattern / subscribeToResponseOf()',
    commit: 'context.getConsumer().commitOffsets()',
    autoCommit: 'options.run.autoCommit: true',
    earliest: 'options.subscribe.fromBeginning: true',
    murmur2: 'options.producer.createPartitioner: Partitioners.DefaultPartitioner',
  },
  platformatic: {
    assignor: 'protocols',
    compression: 'compression',
    groupId: 'groupId',
    sessionTimeout: 'sessionTimeout',
    transactionalId: 'transactionalId',
    producer: 'producer.send()',
    consumer: 'consumer.consume()',
    commit: 'message.commit()',
    autoCommit: 'autocommit: true',
    earliest: "mode: 'committed', fallbackMode: 'earliest'",
    murmur2: 'partitioner: compatibilityPartitioner',
  },
  python: {
    assignor: 'partition_assignment_strategy',
    compression: 'compression_type',
    groupId: 'group_id',
    pollInterval: 'max_poll_interval_ms',
    pollRecords: 'max_poll_records',
    sessionTimeout: 'session_timeout_ms',
    transactionalId: 'transactional_id',
    producer: 'send()',
    consumer: 'KafkaConsumer() / AIOKafkaConsumer() / subscribe()',
    commit: 'commit()',
    autoCommit: 'enable_auto_commit=True',
    earliest: "auto_offset_reset='earliest'",
  },
  faust: {
    compression: 'producer_compression_type',
    groupId: 'faust.App(id)',
    pollInterval: 'broker_max_poll_interval',
    pollRecords: 'broker_max_poll_records',
    sessionTimeout: 'broker_session_timeout',
    producer: 'app.topic()',
    consumer: 'app.topic()',
    earliest: "consumer_auto_offset_reset='earliest'",
  },
  'franz-go': {
    assignor: 'kgo.Balancers',
    compression: 'kgo.ProducerBatchCompression',
    groupId: 'kgo.ConsumerGroup',
    pollInterval: 'kgo.RebalanceTimeout',
    sessionTimeout: 'kgo.SessionTimeout',
    transactionalId: 'kgo.TransactionalID',
    producer: 'Record.Topic / kgo.DefaultProduceTopic',
    consumer: 'kgo.ConsumeTopics',
    commit: 'CommitRecords()',
    earliest: 'kgo.ConsumeStartOffset(kgo.NewOffset().AtStart())',
    murmur2: 'kgo.RecordPartitioner(kgo.StickyKeyPartitioner(nil))',
  },
  sarama: {
    assignor: 'Consumer.Group.Rebalance.GroupStrategies',
    compression: 'Producer.Compression',
    groupId: 'NewConsumerGroup(groupID)',
    pollInterval: 'Consumer.Group.Rebalance.Timeout',
    sessionTimeout: 'Consumer.Group.Session.Timeout',
    transactionalId: 'Producer.Transaction.ID',
    producer: 'ProducerMessage.Topic',
    consumer: 'Consume()',
    commit: 'MarkMessage()',
    earliest: 'Consumer.Offsets.Initial = sarama.OffsetOldest',
    murmur2: 'Producer.Partitioner = sarama.NewMurmur2Partitioner',
  },
  'kafka-go': {
    assignor: 'GroupBalancers',
    compression: 'Compression',
    groupId: 'GroupID',
    pollInterval: 'RebalanceTimeout',
    sessionTimeout: 'SessionTimeout',
    transactionalId: 'TransactionalID',
    producer: 'Writer.Topic / Message.Topic',
    consumer: 'ReaderConfig',
    commit: 'CommitMessages()',
    earliest: 'StartOffset: kafka.FirstOffset',
    murmur2: 'Balancer: kafka.Murmur2Balancer{}',
  },
};

const goLibraries = ['franz-go', 'sarama', 'kafka-go'] as const;

/** Returns undefined if the library has no such term. For an unidentified Go library, it lists all three. */
export function findLibraryTerm(term: Term, client: LibraryEvidence): string | undefined {
  const library = getClientLibrary(client);
  if (library !== 'go') return terms[library]?.[term];
  const known = goLibraries.filter((name) => terms[name]?.[term] !== undefined);
  return known.map((name) => `${terms[name]?.[term]} (${name})`).join(' / ') || undefined;
}

/** Falls back to Kafka's own name. */
export function getSettingName(setting: Setting, client: LibraryEvidence): string {
  return findLibraryTerm(setting, client) ?? defaultSettingNames[setting];
}
