/**
 * Reports a consumer that commits, but loses messages because it starts at the end after a restart. This is
 * the default of `@platformatic/kafka`. In other libraries it takes a deliberate seek, so there it is only a
 * fact of the group's progress.
 */
import { isSamePartition } from '../clusterState.ts';
import { keepOnePerGroup } from '../consumers/stalls.ts';
import type { Rule } from '../rule.ts';

interface Evidence {
  readonly committed: number;
  readonly startOffset: number;
  readonly skippedCount: number;
}

/** Within this time, another group with the same client ID starts to fetch too, which ends the fact. */
const minAgeMs = 5_000;

export const ignoredCommits: Rule<Evidence> = {
  id: 'ignored-commits',
  description: 'A restarted consumer ignores its committed offsets, and skips messages.',
  severity: 'error',
  needsActivity: true,
  createCheck: () => ({
    evaluate: (state, consumers) =>
      keepOnePerGroup(
        consumers.groups.flatMap(({ groupId, partitions }) =>
          partitions.flatMap(({ topic, partition, fact }) => {
            if (fact?.type !== 'skippedAhead' || state.now - fact.at < minAgeMs) return [];
            const owner = state.groups
              .find((group) => group.groupId === groupId)
              ?.members.find(({ assignment }) =>
                assignment.some((item) => isSamePartition(item, { topic, partition })),
              );
            if (owner?.family !== 'platformatic') return [];
            const { clientId, family } = owner;
            const subject = { role: 'consumer', groupId, topic, partition, clientId, family } as const;
            const evidence = {
              committed: fact.committed,
              startOffset: fact.offset,
              skippedCount: fact.count,
            };
            return { key: groupId, subject, evidence };
          }),
        ),
      ),
  }),
  explain: ({ subject: { groupId = '', topic = '', partition = 0 }, evidence }, l10n) => ({
    label: l10n.t('ignores its commits'),
    message: l10n.t(
      'Group {0} had committed offset {1} of {2}, partition {3}, but its consumer started at offset {4}. Messages that the group has never received: {5}.',
      groupId,
      evidence.committed,
      topic,
      partition,
      evidence.startOffset,
      evidence.skippedCount,
    ),
    fix: l10n.t(
      "Pass mode: 'committed' to consume(). The default, 'latest', starts at the end. To receive the skipped messages, reset the group's offsets.",
    ),
  }),
};
