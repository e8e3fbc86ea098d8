/** Finds the dead-letter topics of any Kafka, and reads the reason of the newest message. */

import type { FailureOverview, LatestDeadLetter } from '../../cluster/diagnosis/history/deadLetterLinks.ts';
import { withEnvelopeHeaders } from '../../formats/messages/deadLetters/failureEnvelope.ts';
import { readFailedGroup, readFailureReason } from '../../formats/messages/deadLetters/readFailure.ts';
import { findDerivedTopics, isDeadLetterName } from '../../formats/naming/derivedTopics.ts';
import { findDeadLetterOwner } from '../../formats/naming/findDeadLetterOwner.ts';
import type { ClusterService } from '../clusterService.ts';
import type { PartitionOffsets } from '../model.ts';
import type { AttributedDeadLetter } from './countDeadLettersByGroup.ts';

export interface DeadLetterTail extends LatestDeadLetter {
  /** The last messages of each partition, oldest first. */
  readonly recent: readonly AttributedDeadLetter[];
}

/** The number of topics whose newest message a caller reads together. */
export const maxDeadLetterTopics = 20;
/** The last offsets of a partition can be transaction markers and aborted messages. */
const tailOffsets = 10;
const timeoutMs = 5_000;

/** @param failures adds the topics in which an Eddy cluster has found dead letters, whatever their names */
export function listDeadLetterTopics(
  topics: readonly { readonly name: string }[],
  groups: readonly { readonly groupId: string }[],
  failures?: FailureOverview,
): readonly string[] {
  const names = topics.map(({ name }) => name);
  const derived = findDerivedTopics(new Set(names), new Set(groups.map(({ groupId }) => groupId)));
  const found = new Set(failures?.topics.filter((item) => item.hasDeadLetters).map(({ topic }) => topic));
  return names.filter((name) => {
    if (found.has(name)) return true;
    return derived.has(name) ? derived.get(name)?.kind === 'deadLetter' : isDeadLetterName(name);
  });
}

/**
 * Returns undefined if a partition cannot be read in time. Never rejects.
 * @param offsets the partitions of one topic
 */
export async function readLatestDeadLetter(
  service: Pick<ClusterService, 'read'>,
  offsets: readonly PartitionOffsets[],
): Promise<DeadLetterTail | undefined> {
  const ranges = offsets
    .filter(({ low, high }) => high > low)
    .map(({ topic, partition, low, high }) => ({
      topic,
      partition,
      offset: Math.max(low, high - tailOffsets),
      until: high,
    }));
  const lastByPartition = new Map<number, LatestDeadLetter>();
  const owners = new Set<string>();
  const recent: (AttributedDeadLetter & LatestDeadLetter)[] = [];
  let hasFailed = false;
  const reading = await service
    .read(
      { ranges, isolation: 'read_committed', maxPartitionBytes: 256 * 1024, maxBytes: 1024 * 1024 },
      {
        onRecords(records) {
          for (const { topic, partition, offset, timestamp, headers, value } of records) {
            const owner = findDeadLetterOwner({ topic, headers }, new Map());
            if (owner !== undefined) owners.add(owner.topic);
            const failureHeaders = withEnvelopeHeaders({ headers, value });
            const group = readFailedGroup(failureHeaders);
            const reason = readFailureReason(failureHeaders);
            recent.push({ topic, partition, offset, timestamp, group, reason });
            lastByPartition.set(partition, { topic, timestamp, reason });
          }
        },
        onError({ retriable }) {
          hasFailed ||= !retriable;
        },
      },
    )
    .catch(() => undefined);
  const timer = setTimeout(() => {
    hasFailed = true;
    void reading?.close();
  }, timeoutMs);
  await reading?.done;
  clearTimeout(timer);
  const [latest] = [...lastByPartition.values()].sort((a, b) => b.timestamp - a.timestamp);
  if (hasFailed || latest === undefined) return undefined;
  return { ...latest, owners: [...owners].sort(), recent: recent.sort((a, b) => a.timestamp - b.timestamp) };
}
