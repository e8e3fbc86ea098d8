/** Reports a transaction that has been open for long, if a group is waiting for its end. */

import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import type { Localizer } from '../../../base/localizer.ts';
import {
  type ClusterState,
  formatPartition,
  type GroupState,
  isSamePartition,
  type TransactionState,
} from '../clusterState.ts';
import type { ClientProcess } from '../connections/clientProcess.ts';
import type { Consumers } from '../consumers/stalls.ts';
import type { ObservedClient } from '../events.ts';
import type { Problem, Rule } from '../rule.ts';

interface Evidence {
  readonly transactionalId: string;
  readonly openSeconds: number;
  readonly lastStableOffset: number;
  /** Set if the brokers hold the producer's process, because it may have a debugger. */
  readonly isHeld?: true;
}

const minOpenMs = 20_000;
const maxProducers = 1_000;

export const openTransaction: Rule<Evidence> = {
  id: 'open-transaction',
  description: 'An open transaction blocks the consumers that read committed messages.',
  severity: 'warning',
  needsActivity: false,
  createCheck() {
    const producers = new BoundedMap<string, ObservedClient>(maxProducers);
    return {
      observe(activity) {
        if (activity.type === 'batchSent' && activity.transactionalId)
          producers.set(activity.transactionalId, activity.client);
      },
      evaluate: (state, consumers) => evaluate(state, consumers, producers),
    };
  },
  explain: ({ subject: { groupId = '', topic = '', partition = 0 }, evidence }, l10n) => ({
    label: l10n.t('blocked by a transaction'),
    message: l10n.t(
      'The transaction of {0} has been open for {1} s. With read_committed, group {2} cannot read {3}, partition {4}, from offset {5} until it ends.',
      evidence.transactionalId,
      evidence.openSeconds,
      groupId,
      topic,
      partition,
      evidence.lastStableOffset,
    ),
    fix: describeFix(evidence, l10n),
  }),
};

/** A producer sends no heartbeats, so a pause looks the same as a missing commit. */
function describeFix({ isHeld }: Evidence, l10n: Localizer): string {
  const fix = l10n.t(
    'Commit or abort the transaction on every path in the producer, also after an error. If the producer has crashed, restart it with the same transactional ID.',
  );
  if (!isHeld) return fix;
  const hint = l10n.t(
    'A debugger may be attached to the producer. If it is at a breakpoint, you can ignore this warning.',
  );
  return `${hint} ${fix}`;
}

/** A later transaction in the same partition is not the cause, so each partition counts once. */
function evaluate(
  state: ClusterState,
  { members }: Consumers,
  producers: ReadonlyMap<string, ObservedClient>,
): readonly Problem<Evidence>[] {
  function findHeldProcess(transactionalId: string): ClientProcess | undefined {
    const producer = producers.get(transactionalId);
    return producer && members.findHeldProcess(producer, state.now);
  }
  const seen = new Set<string>();
  return state.openTransactions
    .filter(({ startedAt, transactionalId }) => {
      const process = findHeldProcess(transactionalId);
      const runningMs = process && members.holds.findRunningMs(process, state.now);
      if (runningMs !== undefined && runningMs < minOpenMs) return false;
      return members.pauses.getRunningMs({ from: startedAt, until: state.now }) >= minOpenMs;
    })
    .toSorted((a, b) => a.startedAt - b.startedAt)
    .flatMap((transaction) => {
      const partitions = transaction.partitions.filter((partition) => !seen.has(formatPartition(partition)));
      for (const partition of partitions) seen.add(formatPartition(partition));
      return partitions.flatMap((partition) => findProblem(state, transaction, partition) ?? []).slice(0, 1);
    })
    .map((problem): Problem<Evidence> => {
      if (findHeldProcess(problem.evidence.transactionalId) === undefined) return problem;
      return { ...problem, evidence: { ...problem.evidence, isHeld: true } };
    });
}

function findProblem(
  state: ClusterState,
  { transactionalId, startedAt }: TransactionState,
  partition: TopicPartition,
): Problem<Evidence> | undefined {
  const range = state.getRange(partition);
  if (range === undefined || range.lastStable >= range.end) return undefined;
  const group = state.groups.find((candidate) =>
    isWaitingAt(candidate, partition, range.lastStable, range.start),
  );
  if (group === undefined) return undefined;
  const openSeconds = Math.floor((state.now - startedAt) / 1_000);
  return {
    key: transactionalId,
    subject: { role: 'producer', groupId: group.groupId, ...partition },
    evidence: { transactionalId, openSeconds, lastStableOffset: range.lastStable },
  };
}

/**
 * A group that reads uncommitted messages has moved past the last stable offset. One that stops at it can
 * have committed one offset less, if a transaction marker precedes it.
 */
function isWaitingAt(
  { members, offsets }: GroupState,
  partition: TopicPartition,
  lastStable: number,
  start: number,
): boolean {
  const isSame = (other: TopicPartition): boolean => isSamePartition(other, partition);
  const position = offsets.find(isSame)?.offset ?? start;
  return (
    members.some(({ assignment }) => assignment.some(isSame)) &&
    position <= lastStable &&
    position >= lastStable - 1
  );
}
