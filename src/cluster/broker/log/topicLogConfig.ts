/** Converts a topic's configs to a `LogConfig`. */
import type { BrokerConfigs } from '../config/configs.ts';
import { splitList } from '../config/configValues.ts';
import { defaultLogConfig, type LogConfig } from './logConfig.ts';

/** @param overrides the configs that are set on the topic itself */
export function topicLogConfig(configs: BrokerConfigs, overrides: ReadonlyMap<string, string>): LogConfig {
  const getNumber = (name: string): number => configs.topicNumber(overrides, name);
  const policies = splitList(configs.topicString(overrides, 'cleanup.policy'));
  const timestampType = configs.topicString(overrides, 'message.timestamp.type');
  const segmentConfig = overrides.has('internal.segment.bytes') ? 'internal.segment.bytes' : 'segment.bytes';
  return {
    ...defaultLogConfig,
    cleanupPolicy: (['delete', 'compact'] as const).filter((policy) => policies.includes(policy)),
    segmentBytes: getNumber(segmentConfig),
    // Eddy lowers the brokers' segment size, which must not limit the size of a message.
    limitsBatchToSegment: overrides.has(segmentConfig),
    segmentMs: getNumber('segment.ms'),
    segmentJitterMs: getNumber('segment.jitter.ms'),
    retentionMs: getNumber('retention.ms'),
    retentionBytes: getNumber('retention.bytes'),
    maxMessageBytes: getNumber('max.message.bytes'),
    messageTimestampType: timestampType === 'LogAppendTime' ? 'LogAppendTime' : 'CreateTime',
    minInsyncReplicas: getNumber('min.insync.replicas'),
    messageTimestampBeforeMaxMs: getNumber('message.timestamp.before.max.ms'),
    messageTimestampAfterMaxMs: getNumber('message.timestamp.after.max.ms'),
    minCleanableDirtyRatio: getNumber('min.cleanable.dirty.ratio'),
    minCompactionLagMs: getNumber('min.compaction.lag.ms'),
    maxCompactionLagMs: getNumber('max.compaction.lag.ms'),
    deleteRetentionMs: getNumber('delete.retention.ms'),
    producerIdExpirationMs: configs.number('producer.id.expiration.ms'),
  };
}
