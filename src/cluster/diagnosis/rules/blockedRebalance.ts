/**
 * Reports a member that keeps sending heartbeats, but does not take part in a rebalance. Its application has
 * stopped polling. A member without heartbeats is not reported, because its session timeout removes it.
 */
import type { Localizer } from '../../../base/localizer.ts';
import type { ClientFamily } from '../clientFamily.ts';
import { type ClusterState, formatMember } from '../clusterState.ts';
import { type Consumers, keepOnePerGroup } from '../consumers/stalls.ts';
import type { Check, Problem, Rule } from '../rule.ts';

interface Evidence {
  readonly member: string;
  readonly waitedSeconds: number;
}

/** A healthy member finishes its current batch first. */
const minWaitMs = 20_000;

export const blockedRebalance: Rule<Evidence> = {
  id: 'blocked-rebalance',
  description: 'A member that no longer polls blocks the rebalance of its group.',
  severity: 'warning',
  needsActivity: true,
  createCheck: () => new BlockedRebalanceCheck(),
  explain: ({ subject: { groupId = '', family }, evidence }, l10n) => ({
    label: l10n.t('a member blocks the rebalance'),
    message: l10n.t(
      'The rebalance of group {0} has waited {1} s for member {2}, which sends heartbeats but has not released its partitions. Its consumer was not closed, or is still processing a message.',
      groupId,
      evidence.waitedSeconds,
      evidence.member,
    ),
    fix: `${l10n.t('Close each consumer that no longer polls, for example at the end of a test.')} ${describeLimit(family, l10n)}`,
  }),
};

class BlockedRebalanceCheck implements Check<Evidence> {
  /** The time since which a rebalance has waited, by member ID. */
  #awaitedSince = new Map<string, number>();

  evaluate({ now, groups }: ClusterState, { members }: Consumers): readonly Problem<Evidence>[] {
    const awaitedSince = new Map<string, number>();
    const problems: Problem<Evidence>[] = [];
    for (const group of groups) {
      for (const member of group.members) {
        const { memberId, clientId, family, subscription, isAwaited } = member;
        // The workers of Kafka Connect have no subscription.
        if (!isAwaited || (subscription.length === 0 && group.kind === 'classic')) continue;
        const since = this.#awaitedSince.get(memberId) ?? now;
        awaitedSince.set(memberId, since);
        const pausedMs = members.getPausedMs(memberId, { from: since, until: now });
        if (now - since - pausedMs < minWaitMs || !members.isRunning(memberId, now)) continue;
        const { groupId } = group;
        problems.push({
          key: groupId,
          subject: { role: 'consumer', groupId, clientId, family },
          evidence: { member: formatMember(member), waitedSeconds: Math.floor((now - since) / 1_000) },
        });
      }
    }
    this.#awaitedSince = awaitedSince;
    return keepOnePerGroup(problems);
  }
}

function describeLimit(family: ClientFamily | undefined, l10n: Localizer): string {
  const setting = family && rebalanceTimeoutSettings[family];
  return setting === undefined
    ? l10n.t('Otherwise the group waits until the rebalance timeout.')
    : l10n.t('Otherwise the group waits for up to {0}.', setting);
}

const rebalanceTimeoutSettings: Partial<Record<ClientFamily, string>> = {
  java: 'max.poll.interval.ms',
  librdkafka: 'max.poll.interval.ms',
  kafkajs: 'rebalanceTimeout',
  platformatic: 'rebalanceTimeout',
};
