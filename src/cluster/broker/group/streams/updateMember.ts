/** Updates a streams group from the metadata and tasks that a member reports. */
import { assert } from '../../assert.ts';
import type { RequestContext, ShardState } from '../shardState.ts';
import { type ConfiguredTopology, configureTopology } from './configuredTopology.ts';
import type { StreamsHeartbeatRequest } from './heartbeat.ts';
import { checkTasks } from './heartbeatChecks.ts';
import type { StreamsMember, StreamsMemberMetadata } from './member.ts';
import { getOrCreateStreamsMember } from './membership.ts';
import { reconcileStreamsMember } from './reconcile.ts';
import type { StreamsGroupChange } from './streamsGroupChange.ts';
import {
  assignmentDelayReason,
  scheduleInitialAssignment,
  updateTargetAssignment,
} from './targetAssignment.ts';
import { noTaskOffsets, updateTaskOffsets } from './taskOffsets.ts';
import { type Tasks, taskSet } from './tasks.ts';
import { bumpEpochIfChanged, storeTopology } from './topology.ts';

export interface StreamsMemberUpdate {
  readonly before: StreamsMember;
  readonly member: StreamsMember;
  readonly topology: ConfiguredTopology;
  /** Set if the group needs a new target assignment but must wait for it. Contains the reason. */
  readonly delayReason: string | undefined;
  /** The tasks that the member reports, or null if the request omits them. */
  readonly owned: Tasks | null;
}

/**
 * Stores the member's metadata, computes a new target assignment if one is due, and reconciles the member
 * with its target. Throws if the heartbeat is rejected.
 */
export function updateStreamsMember(
  shard: ShardState,
  change: StreamsGroupChange,
  request: StreamsHeartbeatRequest,
  context: RequestContext,
): StreamsMemberUpdate {
  const { memberId, groupId } = request;
  const owned = reportedTasks(request);
  const before = getOrCreateStreamsMember(change, request, owned);
  const hasMemberChanged = storeMetadata(change, before, mergeMetadata(before, request, context));
  const topology = configureTopology(storeTopology(change, request.topology), shard.topics);
  checkTasks(topology, request);
  storeTaskOffsets(change, request);
  if (request.shutdownApplication) change.group.inMemoryState.shutdownRequestedBy ??= memberId;
  bumpEpochIfChanged(shard, change, topology, hasMemberChanged);
  if (change.before.members.size === 0) scheduleInitialAssignment(shard, groupId);
  const isDue = change.group.epoch > change.group.targetEpoch;
  const delayReason = isDue ? assignmentDelayReason(shard, change) : undefined;
  if (isDue && delayReason === undefined) updateTargetAssignment(shard, change, topology);
  const { group } = change;
  const member = group.members.get(memberId);
  assert(member !== undefined, `member ${memberId} is in its group`);
  const others = [...group.members.values()].filter((other) => other !== member);
  const target = { epoch: group.targetEpoch, tasks: group.target(memberId), others };
  const next = reconcileStreamsMember(member, target, owned);
  if (next !== member) change.write({ type: 'assignment', memberId, assignment: next });
  return { before, member: next, topology, delayReason, owned };
}

function reportedTasks({ activeTasks, standbyTasks }: StreamsHeartbeatRequest): Tasks | null {
  return activeTasks && standbyTasks && { active: taskSet(activeTasks), standby: taskSet(standbyTasks) };
}

/**
 * Returns the member's updated metadata. Omitted fields keep their values, except that a join without an
 * endpoint clears the endpoint.
 */
function mergeMetadata(
  { metadata }: StreamsMember,
  request: StreamsHeartbeatRequest,
  { clientId, clientHost }: RequestContext,
): StreamsMemberMetadata {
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

/**
 * Stores the member's metadata and returns true if the group needs a new assignment. No new assignment is
 * needed when a static member rejoins with the same topology epoch, rack, client tags and process ID.
 */
function storeMetadata(
  change: StreamsGroupChange,
  before: StreamsMember,
  metadata: StreamsMemberMetadata,
): boolean {
  const { memberId } = before;
  const isNew = !change.group.members.has(memberId);
  if (!isNew && JSON.stringify(metadata) === JSON.stringify(before.metadata)) return false;
  change.write({ type: 'member', memberId, metadata });
  return (
    isNew ||
    metadata.instanceId === null ||
    assignmentInputsKey(metadata) !== assignmentInputsKey(before.metadata)
  );
}

function assignmentInputsKey({
  topologyEpoch,
  rackId,
  clientTags,
  processId,
}: StreamsMemberMetadata): string {
  return JSON.stringify([topologyEpoch, rackId, clientTags, processId]);
}

function storeTaskOffsets(
  { group }: StreamsGroupChange,
  { memberId, taskOffsets, taskEndOffsets }: StreamsHeartbeatRequest,
): void {
  if (taskOffsets === null && taskEndOffsets === null) return;
  const before = group.inMemoryState.taskOffsets.get(memberId) ?? noTaskOffsets;
  group.inMemoryState.taskOffsets.set(memberId, updateTaskOffsets(before, taskOffsets, taskEndOffsets));
}
