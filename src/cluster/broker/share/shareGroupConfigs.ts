/**
 * The share group configs that partition leaders use for each request. Group overrides take precedence over
 * the broker's values.
 */

import type { BrokerConfigs } from '../config/configs.ts';
import { resolveGroupConfig } from '../config/resolveGroupConfig.ts';
import type { MetadataImage } from '../controller/metadataImage.ts';
import type { DeliveryLimits } from './inFlightRun.ts';

export interface ShareGroupConfigs extends DeliveryLimits {
  readonly readsCommitted: boolean;
}

export function shareGroupConfigs(
  host: { readonly configs: BrokerConfigs; readonly image: MetadataImage },
  groupId: string,
): ShareGroupConfigs {
  const value = (name: string): string => resolveGroupConfig(host, groupId, name) ?? '';
  return {
    maxDeliveryCount: Number(value('share.delivery.count.limit')),
    lockDurationMs: Number(value('share.record.lock.duration.ms')),
    maxRecordLocks: Number(value('share.partition.max.record.locks')),
    canRenew: value('share.renew.acknowledge.enable') === 'true',
    hasDeadLetterTopic: value('errors.deadletterqueue.topic.name') !== '',
    readsCommitted: value('share.isolation.level') === 'read_committed',
  };
}
