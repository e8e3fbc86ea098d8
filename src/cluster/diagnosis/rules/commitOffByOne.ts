/**
 * Reports a consumer that commits the offset of the processed message instead of the next offset. It has
 * received the last message, committed promptly, and keeps fetching, but the message stays uncommitted.
 */

import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { keepOnePerGroup, type Stall, toKey } from '../consumers/stalls.ts';
import { minRetryAttempts } from '../history/deliveryLog.ts';
import { findLibraryTerm } from '../libraryTerms.ts';
import { isConnectSink } from '../progress/judgePartition.ts';
import { listSeeks } from '../progress/listRedeliveries.ts';
import type { Rule, Subject } from '../rule.ts';
import { findSymptom } from './stuckConsumer.ts';

interface Evidence {
  readonly committedOffset: number;
  /** The number of the group's partitions with the same symptom. */
  readonly partitionCount: number;
}

interface Commit {
  readonly at: number;
  readonly previousAt: number;
}

const maxPartitions = 10_000;
/** Just above the default commit interval. A slow consumer needs longer from one commit to the next. */
const maxCommitDelayMs = 6_000;

export const commitOffByOne: Rule<Evidence> = {
  id: 'commit-off-by-one',
  description: 'A consumer commits the offset of the last message instead of the next offset.',
  severity: 'warning',
  needsActivity: true,
  createCheck() {
    const commits = new BoundedMap<string, Commit>(maxPartitions);
    return {
      observe(activity) {
        if (activity.type !== 'commitSent') return;
        const key = toKey(activity.groupId, activity);
        commits.set(key, { at: activity.at, previousAt: commits.get(key)?.at ?? 0 });
      },
      evaluate(state, consumers) {
        const { stalls } = consumers;
        const stuck = new Set(
          stalls.filter((stall) => findSymptom(stall, consumers, state.now)).map(({ group }) => group),
        );
        const matches = stalls.filter(
          (stall) =>
            !stuck.has(stall.group) &&
            // A sink's periodic commit can fall between the delivery of a message and its processing.
            !isConnectSink(stall.group) &&
            isOneBehind(stall, commits.get(toKey(stall.groupId, stall)), state.now),
        );
        return keepOnePerGroup(matches.map((stall) => ({ key: stall.groupId, stall }))).map(
          ({ key, stall }) => {
            const { groupId, topic, partition, backlog, client } = stall;
            const partitionCount = matches.filter((other) => other.groupId === groupId).length;
            const { clientId, family } = client;
            return {
              key,
              subject: { role: 'consumer', groupId, topic, partition, clientId, family },
              evidence: { committedOffset: backlog.firstOffset, partitionCount },
            };
          },
        );
      },
    };
  },
  explain({ subject, evidence }, l10n) {
    const { groupId = '', topic = '', partition = 0 } = subject;
    const { committedOffset, partitionCount } = evidence;
    const sentences = [
      l10n.t(
        'Group {0} has received the last message of {1}, partition {2}, but committed its offset, {3}, instead of {4}.',
        groupId,
        topic,
        partition,
        committedOffset,
        committedOffset + 1,
      ),
      l10n.t('After a restart, it receives that message again.'),
      partitionCount > 1
        ? l10n.t('The group is exactly one message behind in {0} partitions.', partitionCount)
        : l10n.t('The consumer can also be stuck on that message, or still be processing it.'),
    ];
    return {
      label: l10n.t('commits one offset too low'),
      message: sentences.join(' '),
      fix: describeFix(subject, l10n),
    };
  },
};

function isOneBehind(
  { backlog, committed, readers, isOwned }: Stall,
  commit: Commit | undefined,
  now: number,
): boolean {
  if (!isOwned || commit === undefined || !backlog.hasOneMessage || committed !== backlog.firstOffset)
    return false;
  const open = readers.filter(({ connection }) => !connection.isClosed);
  // A consumer that retries the message is right to commit its offset.
  if (listSeeks(open).some(({ offset, count }) => offset === committed && count >= minRetryAttempts))
    return false;
  const hasPassed = open.every((reader) => reader.fetchOffset > committed && reader.isFetching(now));
  // A commit before the delivery is correct, and the next one may be due much later.
  return (
    hasPassed &&
    open.some(
      ({ delivery }) =>
        delivery !== undefined &&
        delivery.at <= commit.at &&
        commit.at - Math.max(delivery.at, commit.previousAt) <= maxCommitDelayMs,
    )
  );
}

function describeFix(subject: Subject, l10n: Localizer): string {
  switch (subject.family) {
    case 'java':
      return l10n.t(
        'Commit new OffsetAndMetadata(record.offset() + 1), or call commitSync() without offsets.',
      );
    case 'librdkafka':
      return l10n.t('Pass the message itself to the commit call, or add 1 to its offset.');
    case 'kafkajs':
      return l10n.t('Pass String(Number(message.offset) + 1) to commitOffsets().');
    case 'go':
    case 'platformatic':
      return l10n.t('Use {0}, or add 1 to the offset.', findLibraryTerm('commit', subject) ?? '');
    default:
      return l10n.t('Commit the offset of the processed message plus 1.');
  }
}
