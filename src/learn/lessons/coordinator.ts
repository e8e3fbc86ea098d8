/** Lesson 7: a broker assigns the partitions of a group, and another can take its place. */
import type { Localizer } from '../../base/localizer.ts';
import { committedOf, doneTo, groupOf, stableMembers, toldAfter } from '../facts.ts';
import { type Check, type Facts, type Lesson, learnGroup, type Run, type Step } from '../lesson.ts';
import { downBrokers, killBroker, notKilled, openCluster, startDownBrokers } from './brokers.ts';

export function coordinator(l10n: Localizer): Lesson {
  return {
    id: 'coordinator',
    title: l10n.t('The group coordinator'),
    minutes: 2,
    usesTopic: true,
    hasTraffic: true,
    killsBrokers: true,
    steps: [leaveGroup(l10n), killCoordinator(l10n), startAgain(l10n)],
    why: {
      question: l10n.t('Why can another broker take over a group?'),
      answer: l10n.t(
        'Committed offsets are messages in the topic __consumer_offsets, and that has replicas.',
      ),
      act: openCluster(l10n),
    },
  };
}

function leaveGroup(l10n: Localizer): Step {
  return {
    task: () => l10n.t('Run 3 consumers, then stop one of them.'),
    act: ({ now }) => {
      const isFull = (stableMembers(now)?.length ?? 0) >= 3;
      return isFull
        ? { label: l10n.t('Stop 1 consumer'), run: (tools) => tools.practise(2) }
        : { label: l10n.t('Run 3 consumers'), run: (tools) => tools.practise(3) };
    },
    check: (run): Check => {
      const members = stableMembers(run.now);
      const left = toldAfter(run, 'group', run.before.at).findLast(
        ({ event }) =>
          event.type === 'rebalance' && event.groupId === learnGroup && event.reason.type === 'memberLeft',
      );
      if (left === undefined || members === undefined || members.length === 0) {
        const missing = l10n.t('Members of the group: {0}. None has left it.', members?.length ?? 0);
        return { kind: 'waiting', ...(left === undefined && { missing }) };
      }
      const text = l10n.t(
        'Broker {0}, the group coordinator, started a rebalance: the others have its partition now.',
        coordinatorIn(run.now),
      );
      return { kind: 'completed', text };
    },
  };
}

function killCoordinator(l10n: Localizer): Step {
  return {
    task: ({ before }) => l10n.t('Kill broker {0}, the group coordinator.', coordinatorIn(before)),
    act: ({ before, now }) => killBroker(l10n, now, coordinatorIn(before)),
    check: (run): Check => {
      const [old, next] = [coordinatorIn(run.before), coordinatorIn(run.now)];
      if (doneTo(run, 'killNode').some(({ nodeId }) => nodeId === old)) {
        return next >= 0 && next !== old && stableMembers(run.now) !== undefined && hasAllOffsets(run)
          ? { kind: 'completed', text: l10n.t('Broker {0} took over the group, with all its offsets.', next) }
          : { kind: 'waiting', missing: l10n.t('The group has no new coordinator yet.') };
      }
      return notKilled(run, old, l10n);
    },
  };
}

function startAgain(l10n: Localizer): Step {
  return {
    ...startDownBrokers(l10n),
    check: ({ now }): Check =>
      downBrokers(now).length === 0
        ? {
            kind: 'completed',
            text: l10n.t('All brokers run. The group stays with broker {0}.', coordinatorIn(now)),
          }
        : { kind: 'waiting', missing: l10n.t('Brokers that are down: {0}.', downBrokers(now).join(', ')) },
  };
}

function hasAllOffsets({ before, now }: Run): boolean {
  const committed = committedOf(now);
  return [...committedOf(before)].every(([partition, offset]) => (committed.get(partition) ?? -1) >= offset);
}

function coordinatorIn(facts: Facts): number {
  return groupOf(facts)?.coordinator ?? -1;
}
