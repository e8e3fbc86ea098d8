/** What becomes of a group when a member says what it is and what it works on. */
import { assert } from '../../assert.ts';
import type { RequestContext, ShardState } from '../shardState.ts';
import { type ConfiguredTopology, configureTopology } from './configuredTopology.ts';
import type { GroupChange } from './groupChange.ts';
import type { StreamsHeartbeat } from './heartbeat.ts';
import { checkTasks } from './heartbeatChecks.ts';
import { memberOf } from './join.ts';
import type { MemberMetadata, StreamsMember } from './member.ts';
import { reconcile } from './reconcile.ts';
import { assignLater, delayOf, makeTargets } from './targets.ts';
import { noTaskOffsets, updateTaskOffsets } from './taskOffsets.ts';
import { type Tasks, taskSet } from './tasks.ts';
import { noteTopics, takeTopology } from './topology.ts';

export interface Step {
  readonly before: StreamsMember;
  readonly member: StreamsMember;
  readonly topology: ConfiguredTopology;
  /** Why targets that are due are not made yet. */
  readonly delay: string | undefined;
  /** What the member says it has; null when it did not say. */
  readonly owned: Tasks | null;
}

/**
 * Takes down what a member says, makes new targets when they are due, and brings the member nearer to its
 * own.
 * @throws Refusal
 */
export function takeStep(
  shard: ShardState,
  change: GroupChange,
  request: StreamsHeartbeat,
  context: RequestContext,
): Step {
  const { memberId, groupId } = request;
  const owned = ownedBy(request);
  const before = memberOf(change, request, owned);
  const hasOtherWishes = takeMetadata(change, before, metadataOf(before, request, context));
  const topology = configureTopology(takeTopology(change, request.topology), shard.topics);
  checkTasks(topology, request);
  takeOffsets(change, request);
  if (request.shutdownApplication) change.group.live.shutdownAskedBy ??= memberId;
  noteTopics(shard, change, topology, hasOtherWishes);
  if (change.before.members.size === 0) assignLater(shard, groupId);
  const isDue = change.group.epoch > change.group.targetEpoch;
  const delay = isDue ? delayOf(shard, change) : undefined;
  if (isDue && delay === undefined) makeTargets(shard, change, topology);
  const { group } = change;
  const member = group.members.get(memberId);
  assert(member !== undefined, `member ${memberId} is in its group`);
  const others = [...group.members.values()].filter((other) => other !== member);
  const target = { epoch: group.targetEpoch, tasks: group.target(memberId), others };
  const next = reconcile(member, target, owned);
  if (next !== member) change.write({ type: 'assignment', memberId, assignment: next });
  return { before, member: next, topology, delay, owned };
}

function ownedBy({ activeTasks, standbyTasks }: StreamsHeartbeat): Tasks | null {
  return activeTasks && standbyTasks && { active: taskSet(activeTasks), standby: taskSet(standbyTasks) };
}

/** What the heartbeat leaves out is as it was; but one that joins says whether it has an endpoint. */
function metadataOf(
  { metadata }: StreamsMember,
  request: StreamsHeartbeat,
  { clientId, clientHost }: RequestContext,
): MemberMetadata {
  const { rebalanceTimeoutMs, userEndpoint, memberEpoch } = request;
  return {
    instanceId: request.instanceId ?? metadata.instanceId,
    rackId: request.rackId ?? metadata.rackId,
    clientId,
    clientHost,
    rebalanceTimeoutMs: rebalanceTimeoutMs === -1 ? metadata.rebalanceTimeoutMs : rebalanceTimeoutMs,
    topologyEpoch: request.topology?.epoch ?? metadata.topologyEpoch,
    processId: request.processId ?? metadata.processId,
    userEndpoint: userEndpoint ?? (memberEpoch === 0 ? null : metadata.userEndpoint),
    clientTags: request.clientTags ?? metadata.clientTags,
  };
}

/** @returns whether it calls for another assignment: a static member that comes back as it was does not */
function takeMetadata(change: GroupChange, before: StreamsMember, metadata: MemberMetadata): boolean {
  const { memberId } = before;
  const isNew = !change.group.members.has(memberId);
  if (!isNew && JSON.stringify(metadata) === JSON.stringify(before.metadata)) return false;
  change.write({ type: 'member', memberId, metadata });
  return isNew || metadata.instanceId === null || wishOf(metadata) !== wishOf(before.metadata);
}

function wishOf({ topologyEpoch, rackId, clientTags, processId }: MemberMetadata): string {
  return JSON.stringify([topologyEpoch, rackId, clientTags, processId]);
}

function takeOffsets(
  { group }: GroupChange,
  { memberId, taskOffsets, taskEndOffsets }: StreamsHeartbeat,
): void {
  if (taskOffsets === null && taskEndOffsets === null) return;
  const before = group.live.taskOffsets.get(memberId) ?? noTaskOffsets;
  group.live.taskOffsets.set(memberId, updateTaskOffsets(before, taskOffsets, taskEndOffsets));
}
