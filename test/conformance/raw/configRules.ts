/**
 * The values that Apache Kafka 4.4 accepts for each topic and group config, if the broker has its default
 * limits. The rules generate values on both sides of each boundary.
 */

export interface ConfigRule {
  readonly valid: readonly string[];
  readonly invalid: readonly string[];
}

type Limit = number | bigint;

const noBreakSpace = '\u00a0';

const boolean: ConfigRule = {
  valid: ['true', 'false', 'FALSE', ' False '],
  invalid: ['', '0', 'no', `${noBreakSpace}false`],
};

const ratio: ConfigRule = {
  valid: ['0', '-0.0', '1', '1.', '.5', '+5e-1', '0.5f', '0.5D', ' 0.5 ', '1e-400', 'NaN'],
  invalid: ['', '.', '-0.0001', '1.0001', '0,5', '50%', '0x1', '0b1', '1e400', 'Infinity', 'nan'],
};

const throttledReplicas: ConfigRule = {
  valid: ['', '*', '*,', '0:1', '0:1, 1:2', '0:1,0:1', '0:1,,1:2'],
  invalid: ['0', '0:', '0:1:2', '-1:1', '*,*', '*,0:1', 'a:b'],
};

const validDurations = `PT0S -PT0S PT1H +PT1H pt1h P1D P1DT2H3M4.5S PT1,5S PT1.S PT0.123456789S -PT-1H PT1H-60M
  PT1M-0.5S PT9223372036854775807S P106751991167300D`;
const invalidDurations = `1h P PT P1DT P1H P1W P1M P1Y PT1.5H PT1S1H PT.5S PT0.1234567891S -PT1H PT-1H PT-0.5S
  PT1H-61M PT9223372036854775808S P106751991167301D`;

export const topicRules: Readonly<Record<string, ConfigRule>> = {
  'cleanup.policy': {
    valid: ['', 'delete', 'compact', ' delete , compact ', 'delete,delete'],
    invalid: ['Compact', 'none', ',', 'delete,', 'compact,,delete', '[compact]', `${noBreakSpace}compact`],
  },
  'compression.gzip.level': { valid: ['-1', '1', '9', '+09'], invalid: ['', '-2', '0', '10'] },
  'compression.lz4.level': int(1, 17),
  'compression.type': oneOf('uncompressed', 'zstd', 'lz4', 'snappy', 'gzip', 'producer'),
  'compression.zstd.level': int(-131_072, 22),
  'delete.retention.ms': long(0),
  'errors.deadletterqueue.group.enable': boolean,
  'file.delete.delay.ms': long(0),
  'flush.messages': long(1),
  'flush.ms': long(0),
  'follower.replication.throttled.replicas': throttledReplicas,
  'index.interval.bytes': int(0),
  'internal.segment.bytes': int(),
  'leader.replication.throttled.replicas': throttledReplicas,
  'local.retention.bytes': long(-2),
  'local.retention.ms': long(-2),
  'max.compaction.lag.ms': long(1),
  'max.decompressed.message.bytes': int(1, 2_147_483_639),
  'max.message.bytes': int(0),
  'message.timestamp.after.max.ms': long(0),
  'message.timestamp.before.max.ms': long(0),
  'message.timestamp.type': oneOf('CreateTime', 'LogAppendTime'),
  'min.cleanable.dirty.ratio': ratio,
  'min.compaction.lag.ms': long(0),
  'min.insync.replicas': int(1),
  preallocate: boolean,
  'remote.copy.lag.bytes': long(-1),
  'remote.copy.lag.ms': long(-1),
  'remote.log.copy.disable': boolean,
  'remote.log.delete.on.disable': boolean,
  'remote.storage.enable': { valid: ['false', 'FALSE'], invalid: ['true', ' TRUE ', 'no'] },
  'retention.bytes': long(),
  'retention.ms': long(-1),
  'segment.bytes': int(1024 * 1024),
  'segment.index.bytes': int(4),
  'segment.jitter.ms': long(0),
  'segment.ms': long(1),
  'unclean.leader.election.enable': boolean,
};

export const groupRules: Readonly<Record<string, ConfigRule>> = {
  'consumer.assignment.interval.ms': int(0, 15_000),
  'consumer.assignor.offload.enable': boolean,
  'consumer.heartbeat.interval.ms': int(5_000, 15_000),
  'consumer.session.timeout.ms': int(45_000, 60_000),
  'errors.deadletterqueue.copy.record.enable': boolean,
  'errors.deadletterqueue.topic.name': { valid: ['', 'dlq.a', '_a', 'a b'], invalid: ['__a', ' __a'] },
  'share.assignment.interval.ms': int(0, 15_000),
  'share.assignor.offload.enable': boolean,
  'share.auto.offset.reset': {
    valid: ['earliest', ' latest ', ...byDuration(validDurations)],
    invalid: ['', 'none', 'EARLIEST', 'by_duration', 'BY_DURATION:PT1H', ...byDuration(invalidDurations)],
  },
  'share.delivery.count.limit': int(2, 10),
  'share.heartbeat.interval.ms': int(5_000, 15_000),
  'share.isolation.level': oneOf('read_committed', 'read_uncommitted'),
  'share.partition.max.record.locks': int(100, 4_000),
  'share.record.lock.duration.ms': int(15_000, 60_000),
  'share.renew.acknowledge.enable': boolean,
  'share.session.timeout.ms': int(45_000, 60_000),
  'streams.acceptable.recovery.lag': long(0),
  'streams.assignment.interval.ms': int(0, 15_000),
  'streams.assignor.name': oneOf('sticky'),
  'streams.assignor.offload.enable': boolean,
  'streams.heartbeat.interval.ms': int(5_000, 15_000),
  'streams.initial.rebalance.delay.ms': int(0),
  'streams.num.standby.replicas': int(0, 2),
  'streams.num.warmup.replicas': int(0, 20),
  'streams.rack.aware.assignment.tags': {
    valid: ['', 'a', 'a, b', 'a,A'],
    invalid: ['a,a', 'a, a', 'a,', ','],
  },
  'streams.session.timeout.ms': int(45_000, 60_000),
  'streams.task.offset.interval.ms': int(15_000),
};

function int(min: Limit = -(2 ** 31), max: Limit = 2 ** 31 - 1): ConfigRule {
  const [low, high] = [BigInt(min), BigInt(max)];
  const isValid = (number: bigint): boolean => number >= low && number <= high;
  const boundaries = [low, high, 0n, -1n, 2n ** 31n, -(2n ** 31n), 2n ** 53n, 2n ** 63n, -(2n ** 63n)];
  const numbers = [...new Set(boundaries.flatMap((number) => [number - 1n, number, number + 1n]))];
  const misspelled = [
    '',
    'null',
    `${high}.0`,
    `${high}L`,
    `${high}e0`,
    `0x${high}`,
    `${high}${noBreakSpace}`,
  ];
  return {
    valid: [...numbers.filter(isValid).map(String), `+${high}`, `00${high}`, ` ${high}\t`],
    invalid: [...numbers.filter((number) => !isValid(number)).map(String), ...misspelled],
  };
}

function long(min: Limit = -(2n ** 63n)): ConfigRule {
  return int(min, 2n ** 63n - 1n);
}

function oneOf(...choices: readonly string[]): ConfigRule {
  return {
    valid: choices.flatMap((choice) => [choice, ` ${choice} `]),
    invalid: ['', 'none', ...choices.flatMap((choice) => [choice.toUpperCase(), `${choice},${choice}`])],
  };
}

function byDuration(durations: string): readonly string[] {
  return durations.split(/\s+/).map((duration) => `by_duration:${duration}`);
}
