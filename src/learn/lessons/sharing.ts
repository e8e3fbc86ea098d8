/** Lesson 4: the members of a group share the partitions, and one partition has one reader. */

import type { Localizer } from '../../base/localizer.ts';
import { defaultSessionTimeoutMs } from '../../client/consume/groupReader.ts';
import { groupOf, killedSince, type Member, memberOf, partitionsOf, stableMembers } from '../facts.ts';
import { type Act, type Check, type Facts, type Lesson, learnTopic, type Run, type Step } from '../lesson.ts';

export function sharing(l10n: Localizer): Lesson {
  return {
    id: 'sharing',
    title: l10n.t('Sharing partitions'),
    minutes: 3,
    usesTopic: true,
    hasTraffic: true,
    steps: [
      runConsumers(l10n, 1, ([one]) =>
        l10n.t('{0} reads all {1} partitions.', one?.name ?? '', one?.partitions.length ?? 0),
      ),
      runConsumers(l10n, 3, () => l10n.t('Each consumer reads one partition.')),
      runConsumers(l10n, 5, (members) => {
        const idle = members.filter((member) => member.partitions.length === 0);
        return l10n.t('Idle, because no partition is left: {0}.', idle.map(({ name }) => name).join(', '));
      }),
      killOne(l10n),
    ],
    why: {
      question: l10n.t('Why does only one consumer of a group read a partition?'),
      answer: l10n.t('The partition has an order, and two readers would lose it.'),
      act: {
        label: l10n.t('Show messages'),
        run: (tools) => tools.show({ view: 'messages', topic: learnTopic }),
      },
    },
  };
}

function runConsumers(l10n: Localizer, count: number, seen: (members: readonly Member[]) => string): Step {
  return {
    task: () => (count === 1 ? l10n.t('Run 1 consumer.') : l10n.t('Run {0} consumers.', count)),
    act: () => ({
      label: count === 1 ? l10n.t('Run 1 consumer') : l10n.t('Run {0} consumers', count),
      run: (tools) => tools.practise(count),
    }),
    check: ({ now }): Check => {
      const members = stableMembers(now);
      if (members === undefined) {
        return { kind: 'waiting', missing: l10n.t('The group is not stable yet.') };
      }
      const assigned = members.flatMap(({ partitions }) => partitions).length;
      return members.length === count && assigned === partitionsOf(now).length
        ? { kind: 'completed', text: seen(members) }
        : { kind: 'waiting', missing: l10n.t('Members of the group: {0} of {1}.', members.length, count) };
    },
  };
}

function killOne(l10n: Localizer): Step {
  return {
    task: ({ before }) => {
      const { name, partitions } = busiest(before);
      return l10n.t('Kill {0}. Which consumer gets partition {1}?', name, partitions[0] ?? 0);
    },
    act: (run) => {
      const { name } = busiest(run.before);
      if (killedSince(run) !== undefined) return undefined;
      return { label: l10n.t('Kill {0}', name), run: (tools) => tools.killConsumer(name) };
    },
    check: (run) => checkHandOver(run, l10n),
  };
}

/** Who held a partition when the step was opened; the first by name. */
function busiest(facts: Facts): Member {
  const members = groupOf(facts)?.members.map(memberOf) ?? [];
  const busy = members.filter(({ partitions }) => partitions.length > 0);
  const [first] = busy.toSorted((one, other) => (one.name < other.name ? -1 : 1));
  return first ?? { name: 'practice-1', partitions: [0] };
}

function checkHandOver(run: Run, l10n: Localizer): Check {
  const { before, now } = run;
  const killed = killedSince(run);
  if (killed === undefined) {
    const left = (groupOf(now)?.members.length ?? 0) < (groupOf(before)?.members.length ?? 0);
    if (!left) return rejoined(run, l10n);
    const text = l10n.t('A consumer was stopped, not killed: it left the group, so nobody had to wait.');
    return { kind: 'offTrack', text, undo: runFive(l10n) };
  }
  const [partition] = assignedTo(killed.name, before);
  if (partition === undefined) {
    const text = l10n.t(
      '{0} was idle, so nothing changes. Kill a consumer that has a partition.',
      killed.name,
    );
    return { kind: 'offTrack', text, undo: runFive(l10n) };
  }
  const seconds = Math.round((now.at - killed.at) / 1_000);
  const heir = stableMembers(now)?.find(
    ({ name, partitions }) => name !== killed.name && partitions.includes(partition),
  );
  if (heir !== undefined) {
    const text = l10n.t(
      '{0} got partition {1} after {2} s. The group assigned all partitions again.',
      heir.name,
      partition,
      seconds,
    );
    return { kind: 'completed', text };
  }
  const text = l10n.t('{0} sends no heartbeats.', killed.name);
  const of = defaultSessionTimeoutMs / 1_000;
  return { kind: 'waiting', meter: { text, passed: Math.min(seconds, of), of } };
}

/** A member that was removed from the group comes back by itself while its process runs. */
function rejoined({ before, now }: Run, l10n: Localizer): Check {
  const ids = new Set(groupOf(before)?.members.map(({ memberId }) => memberId));
  const back = groupOf(now)?.members.find(({ memberId }) => !ids.has(memberId));
  if (back === undefined) return { kind: 'waiting' };
  const missing = l10n.t('{0} joined the group again, because it still runs. Kill it.', back.clientId);
  return { kind: 'waiting', missing };
}

function runFive(l10n: Localizer): Act {
  return { label: l10n.t('Run {0} consumers', 5), run: (tools) => tools.practise(5) };
}

function assignedTo(name: string, facts: Facts): readonly number[] {
  const members = groupOf(facts)?.members.map(memberOf) ?? [];
  return members.find((member) => member.name === name)?.partitions ?? [];
}
