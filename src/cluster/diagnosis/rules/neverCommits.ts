/**
 * Reports a group that has never committed, and reads the same messages again after a restart. A consumer
 * that stores its offsets elsewhere continues at a later offset, so it is not reported.
 */

import type { Localizer } from '../../../base/localizer.ts';
import { type Consumers, keepOnePerGroup, type Stall } from '../consumers/stalls.ts';
import type { Reader } from '../history/reader.ts';
import { findLibraryTerm } from '../libraryTerms.ts';
import { isConnectSink } from '../progress/judgePartition.ts';
import type { Rule, Subject } from '../rule.ts';
import { findSymptom, isReplaying } from './stuckConsumer.ts';

interface Evidence {
  /** The offset from which the consumer read again. */
  readonly restartOffset: number;
}

export const neverCommits: Rule<Evidence> = {
  id: 'never-commits',
  description: 'A consumer never commits, so it reads the same messages again after a restart.',
  severity: 'warning',
  needsActivity: true,
  createCheck() {
    return {
      evaluate(state, consumers) {
        const { stalls } = consumers;
        const stuck = new Set(
          stalls.filter((stall) => findSymptom(stall, consumers, state.now)).map(({ group }) => group),
        );
        return keepOnePerGroup(
          stalls.flatMap((stall) => {
            const { groupId, topic, partition, readers, client, group } = stall;
            // A worker commits for its sinks, and can restart before the first commit is due.
            if (isConnectSink(group)) return [];
            const current = readers.at(-1);
            if (current === undefined || stuck.has(group) || !isReplaying(stall, state.now)) return [];
            if (!repeatsPredecessor(stall, current, consumers)) return [];
            const { clientId, family } = client;
            const subject = { role: 'consumer', groupId, topic, partition, clientId, family } as const;
            const evidence = { restartOffset: current.firstOffset };
            return [{ key: groupId, subject, evidence }];
          }),
        );
      },
    };
  },
  explain({ subject, evidence }, l10n) {
    const { groupId = '', topic = '', partition = 0 } = subject;
    const message = l10n.t(
      'Group {0} has never committed an offset. After a restart, it has read {1}, partition {2}, again from offset {3}.',
      groupId,
      topic,
      partition,
      evidence.restartOffset,
    );
    const exception = l10n.t(
      'To read the whole topic at every start, assign the partitions without a group.',
    );
    return { label: l10n.t('never commits'), message, fix: `${describeFix(subject, l10n)} ${exception}` };
  },
};

/**
 * Returns true if the group's previous member started at the same offset. Its last position proves nothing,
 * because clients fetch ahead.
 */
function repeatsPredecessor(stall: Stall, current: Reader, consumers: Consumers): boolean {
  if (stall.previousClient === undefined) return false;
  return consumers.readers
    .list(stall, stall.previousClient.clientId, stall.groupId)
    .some(
      ({ connection, delivery, firstOffset }) =>
        connection.isClosed && delivery !== undefined && firstOffset === current.firstOffset,
    );
}

function describeFix(subject: Subject, l10n: Localizer): string {
  const commit = findLibraryTerm('commit', subject);
  const autoCommit = findLibraryTerm('autoCommit', subject);
  if (commit !== undefined && autoCommit !== undefined)
    return l10n.t('Call {0} after processing, or set {1}.', commit, autoCommit);
  if (commit !== undefined) return l10n.t('Call {0} after processing.', commit);
  switch (subject.family) {
    case 'java':
      return l10n.t(
        'Call commitSync() after processing, or set enable.auto.commit to true. With a manual AckMode in Spring, call acknowledge().',
      );
    case 'librdkafka':
      return l10n.t(
        'Commit after processing, or set enable.auto.commit and enable.auto.offset.store to true.',
      );
    default:
      return l10n.t('Commit after processing, or enable automatic commits.');
  }
}
