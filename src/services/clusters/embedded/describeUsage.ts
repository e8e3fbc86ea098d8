/** The texts about the size of the local cluster and its limit. Pure. */

import type { LimitStatus } from '../../../base/kafka/limitStatus.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { formatSize } from '../../../base/text/formatSize.ts';
import { describeLosses, listFullReasons } from '../../../cluster/diagnosis/describeLimitStatus.ts';
import type { MemoryStatus } from '../../../cluster/server/control.ts';

type TrimCause = NonNullable<MemoryStatus['trimmedTopics']>[number]['cause'];

const mebibyte = 1024 * 1024;

/** Describes the usage of the limit, and whether messages are being deleted or rejected. */
export function formatMemoryUsage(memory: MemoryStatus, l10n: Localizer): string {
  const used = Math.round(memory.heldBytes / mebibyte);
  const limit = Math.round(memory.limitBytes / mebibyte);
  if (memory.diskBytes !== undefined) {
    const usage = l10n.t('Messages on disk: {0} of {1} MiB, counting replicas once.', used, limit);
    return [usage, ...describeDiskState(memory, l10n)].join(' ');
  }
  if (isFull(memory))
    return l10n.t(
      'Memory: {0} of {1} MiB. Memory is full, and producers get errors. Delete topics or messages to free space.',
      used,
      limit,
    );
  if (memory.droppedBytes > 0)
    return l10n.t('Memory: {0} of {1} MiB. The oldest messages were deleted to free space.', used, limit);
  return l10n.t('Memory: {0} of {1} MiB', used, limit);
}

function* describeDiskState(memory: MemoryStatus, l10n: Localizer): Generator<string> {
  const warning = describeLowSpace(memory, l10n);
  if (warning !== undefined) yield warning;
  if (isFull(memory)) yield l10n.t('Producers get errors. Delete topics or messages to free space.');
  else if (memory.droppedBytes > 0) yield l10n.t('The oldest messages were deleted to free space.');
}

/** Returns true while producers are rejected for another reason than the backlog of their topic. */
export function isFull(status: LimitStatus): boolean {
  return listFullReasons(status).length > 0;
}

/** Returns undefined if the disk has enough free space. */
function describeLowSpace(memory: MemoryStatus, l10n: Localizer): string | undefined {
  if (memory.lowFreeBytes === undefined) return undefined;
  if (memory.limitCause === 'freeSpace') return describeLimit('freeSpace', memory, l10n);
  return l10n.t('The disk has less than 5 GiB free. When it is almost full, large topics stop growing.');
}

/** Returns undefined if no limit has deleted messages of the topic. */
export function describeTrimmedTopic(
  topic: string | undefined,
  memory: LimitStatus,
  l10n: Localizer,
): string | undefined {
  const trimmed = memory.trimmedTopics?.find(({ name }) => name === topic);
  if (trimmed === undefined) return undefined;
  const effect = l10n.t('Eddy deleted the oldest messages of the topic "{0}".', trimmed.name);
  return [effect, describeLimit(trimmed.cause, memory, l10n), ...describeLosses(trimmed, l10n)].join(' ');
}

function describeLimit(cause: TrimCause, { limitBytes }: LimitStatus, l10n: Localizer): string {
  if (cause === 'freeSpace') return l10n.t('Large topics stop growing while the disk is almost full.');
  if (cause === 'diskLimit')
    return l10n.t('The cluster was near its disk limit of {0}.', formatSize(limitBytes));
  return l10n.t('The cluster was near its memory limit of {0}.', formatSize(limitBytes));
}
