/** Finds the restarts of applications in the embedded cluster's events, for the chart and the timeline. */
import { addTo } from '../../../base/collections/multimap.ts';
import { toClientId } from '../../../base/kafka/toClientId.ts';
import { shortClientId } from '../../../client/groups/members.ts';
import type { ClusterEvent, GroupEvent } from '../../../cluster/server/control.ts';
import type { ProgramNames } from '../../../services/flow/programNames.ts';
import type { TimelineRestart } from '../dashboardProtocol.ts';
import { findRestarts, type MembershipStep, type StepMember } from './findRestarts.ts';

/** Fast rejoin removes a member at most this long after its successor has joined. */
const maxOverlapMs = 6_000;
/** The reasons with which a Java consumer leaves when it stops (KIP-800). Spring unsubscribes first. */
const closeReason = /consumer is being closed|consumer unsubscribed from all topics/;

type Programs = Pick<ProgramNames, 'findMember' | 'findProcess'>;

/** @param entries sorted oldest first */
export function listGroupRestarts(
  entries: readonly ClusterEvent[],
  programs: Programs | undefined,
): readonly TimelineRestart[] {
  const eventsByGroup = new Map<string, GroupEvent[]>();
  for (const entry of entries) {
    if (entry.type === 'group') addTo(eventsByGroup, entry.event.groupId, entry.event);
  }
  return [...eventsByGroup].flatMap(([groupId, events]) =>
    findRestarts(listSteps(events, programs)).map((restart) => ({ ...restart, groupId })),
  );
}

/** Returns one step for each generation whose previous members are known. */
function listSteps(events: readonly GroupEvent[], programs: Programs | undefined): readonly MembershipStep[] {
  const steps: MembershipStep[] = [];
  let causes: GroupEvent[] = [];
  let previousIds: readonly string[] | undefined;
  for (const event of events) {
    if (event.type === 'rebalance' && event.generation === 0) previousIds = [];
    if (event.type === 'rebalance' || event.type === 'fastRejoin') causes.push(event);
    if (event.type !== 'generation') continue;
    if (previousIds !== undefined) {
      const from = causes[0]?.at ?? event.at;
      const left = listMembersNotIn(previousIds, event.memberIds, programs);
      const removals = causes.filter((cause) => cause.type === 'fastRejoin');
      steps.push({
        from,
        to: causes.at(-1)?.at ?? event.at,
        completedAt: event.at,
        left,
        joined: listMembersNotIn(event.memberIds, previousIds, programs),
        exit: left.length === 0 ? undefined : classifyExit(causes),
        followsSuccessor: removals.length > 0 && from - (steps.at(-1)?.completedAt ?? from) <= maxOverlapMs,
        savedMs: Math.max(0, ...removals.map(({ savedMs }) => savedMs)),
      });
    }
    previousIds = event.memberIds;
    causes = [];
  }
  return steps;
}

function classifyExit(causes: readonly GroupEvent[]): MembershipStep['exit'] {
  if (causes.some(({ type }) => type === 'fastRejoin')) return 'closed';
  const reasons = causes.filter((cause) => cause.type === 'rebalance').map(({ reason }) => reason);
  if (reasons.some(({ type }) => type.endsWith('Timeout'))) return 'timedOut';
  const leave = reasons.find((reason) => reason.type === 'memberLeft');
  return closeReason.test(leave?.clientReason ?? '') ? 'closed' : undefined;
}

function listMembersNotIn(
  memberIds: readonly string[],
  others: readonly string[],
  programs: Programs | undefined,
): readonly StepMember[] {
  const otherIds = new Set(others);
  return memberIds
    .filter((memberId) => !otherIds.has(memberId))
    .map((memberId) => ({
      memberId,
      clientId: shortClientId(toClientId(memberId)),
      program: programs?.findMember(memberId),
      process: programs?.findProcess(memberId),
    }));
}
