/**
 * Reports a consumer that repeatedly loses its partitions because it processes messages for too long. One
 * eviction is not reported, because a breakpoint can cause it.
 */

import type { Localizer } from '../../../base/localizer.ts';
import { getClientLibrary } from '../clientFamily.ts';
import type { ClusterState, GroupState } from '../clusterState.ts';
import { keepOnePerGroup } from '../consumers/stalls.ts';
import { isElectionGroup } from '../isElectionGroup.ts';
import { getSettingName } from '../libraryTerms.ts';
import { type Evictions, MemberIndex } from '../progress/memberIndex.ts';
import type { WaitingPartition } from '../progress/progressModel.ts';
import type { Problem, Rule, Subject } from '../rule.ts';

interface Evidence extends Pick<Evictions, 'count' | 'cause'> {
  /** True if `count` different consumers have timed out at the same committed offset. */
  readonly isSameOffset?: true;
}

const minEvictions = 2;

export const pollTimeout: Rule<Evidence> = {
  id: 'poll-timeout',
  description: 'A consumer processes messages for longer than its poll interval or session timeout.',
  severity: 'error',
  needsActivity: true,
  createCheck() {
    const members = new MemberIndex();
    return {
      observe: (activity) => members.observe(activity),
      evaluate: (state, consumers) =>
        keepOnePerGroup<Problem<Evidence>>([
          ...members
            .listEvictions(state.now)
            .flatMap(({ groupId, client, count: observedCount, cause, topic }) => {
              // Only the shared index excludes the pauses of held clients, but a fault does not reset it.
              const count = Math.min(observedCount, consumers.members.countEvictions(client));
              const group = state.groups.find((candidate) => candidate.groupId === groupId);
              if (group === undefined || isElectionGroup(group)) return [];
              if (count < minEvictions || isCaughtUp(state, group)) return [];
              const { clientId, family } = client;
              const subject = { role: 'consumer', groupId, topic, clientId, family } as const;
              return [{ key: groupId, subject, evidence: { count, cause } }];
            }),
          ...consumers.waitingPartitions.flatMap(findRepeatedTimeout),
        ]),
    };
  },
  explain({ subject, evidence: { count, cause, isSameOffset } }, l10n) {
    const { groupId = '', clientId = '' } = subject;
    const label = l10n.t('processing takes too long');
    const fix = describeFix(subject, cause, l10n);
    if (isSameOffset) {
      const message = l10n.t(
        '{0} consumers of group {1} have timed out one after another at the same offset of {2}. The handler hangs on an uncommitted message, or needs too long for the batch.',
        count,
        groupId,
        subject.topic ?? '',
      );
      return { label, message, fix: `${l10n.t('Check whether the handler returns.')} ${fix}` };
    }
    const sentences = [
      cause === 'sessionTimeout'
        ? l10n.t(
            'Group {0} has removed {1} {2} times, because it sent no heartbeat within its session timeout. Slow processing causes this, and so does a breakpoint.',
            groupId,
            clientId,
            count,
          )
        : l10n.t(
            '{0} has left group {1} {2} times while it kept running. This happens when processing takes longer than the poll interval.',
            clientId,
            groupId,
            count,
          ),
      l10n.t('If its late commit fails, the group receives the same messages again.'),
    ];
    return { label, message: sentences.join(' '), fix };
  },
};

/** A hung consumer never rejoins, so it is evicted only once. The finding ends when it disconnects. */
function findRepeatedTimeout({ history: { groupId, topic, wait } }: WaitingPartition): Problem<Evidence>[] {
  if (wait?.timeout === undefined) return [];
  const { count, cause, client, connection } = wait.timeout;
  if (count < minEvictions || connection?.isClosed) return [];
  const subject = {
    role: 'consumer',
    groupId,
    topic,
    clientId: client.clientId,
    family: client.family,
  } as const;
  return [{ key: groupId, subject, evidence: { count, cause, isSameOffset: true } }];
}

/** An evicted member has no assignment, so only a group with assigned partitions can be caught up. */
function isCaughtUp(state: ClusterState, { members, offsets }: GroupState): boolean {
  const assigned = members.flatMap(({ assignment }) => assignment);
  return (
    assigned.length > 0 &&
    assigned.every(({ topic, partition }) => {
      const { start = 0, lastStable = 0 } = state.getRange({ topic, partition }) ?? {};
      const committed = offsets.find((item) => item.topic === topic && item.partition === partition);
      return (committed?.offset ?? start) >= lastStable;
    })
  );
}

function describeFix(subject: Subject, cause: Evidence['cause'], l10n: Localizer): string {
  const { family } = subject;
  const sessionTimeout = getSettingName('sessionTimeout', subject);
  const pollInterval = getSettingName('pollInterval', subject);
  if (family === 'platformatic' || (family === 'python' && cause === 'sessionTimeout'))
    return l10n.t(
      'Do not block the event loop or thread that sends heartbeats, or raise {0}.',
      sessionTimeout,
    );
  switch (family) {
    case 'java':
    case 'python':
      return l10n.t('Lower {0}, or raise {1}.', getSettingName('pollRecords', subject), pollInterval);
    case 'librdkafka':
      return l10n.t(
        'Raise max.poll.interval.ms, or pause the partitions and keep polling while you process.',
      );
    case 'kafkajs': {
      const heartbeat = getClientLibrary(subject) === 'nestjs' ? 'context.getHeartbeat()()' : 'heartbeat()';
      return l10n.t('Call {0} while the handler runs, or raise {1}.', heartbeat, sessionTimeout);
    }
    case 'go':
      return l10n.t('Process fewer messages at a time, or raise {0}.', pollInterval);
    default:
      return l10n.t('Process fewer messages per poll, or raise the poll interval and the session timeout.');
  }
}
