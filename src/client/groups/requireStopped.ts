/** Checks that a group's consumers have stopped, for the front ends that do not wait for the user. */

import { pollUntil } from '../../base/async/retry.ts';
import { maxReconnectMs } from '../../base/kafka/closureIndex.ts';
import type { StoppedMembers } from '../../cluster/diagnosis/connections/judgeConsumer.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';
import { brokerError } from '../errors.ts';
import type { GroupDetail } from '../model.ts';
import type { EmptyGroupService } from './changeEmptyGroup.ts';
import { evictMembers } from './removeMembers.ts';
import { declareStopped, readStoppedMembers, rejectAbsentConsumers } from './stoppedMembers.ts';

export interface StopRequirement {
  readonly groupId: string;
  /** The change, as in "before you reset offsets". */
  readonly action: string;
  /** If set, the consumers of other topics can keep running. */
  readonly topic?: string | undefined;
  /** True if the user has declared the absent consumers stopped. */
  readonly assumesStopped: boolean | undefined;
  /** The name of the option for that declaration. */
  readonly option: string;
}

interface JudgedGroup {
  readonly group: GroupDetail;
  readonly judgement: StoppedMembers | undefined;
}

const pollIntervalMs = 100;

/**
 * Changes nothing, so it can precede a preview.
 * @throws {KafkaError} `NON_EMPTY_GROUP` or `MEMBER_MAY_REJOIN` if a consumer is running
 */
export async function requireStopped(
  service: EmptyGroupService,
  { groupId, action, topic, assumesStopped, option }: StopRequirement,
): Promise<JudgedGroup> {
  await awaitClosingConsumers(service, groupId);
  const group = await service.describeGroup(groupId);
  const judgement = await readStoppedMembers(service, groupId, topic);
  const { memberIds = [], absent = [] } = judgement ?? {};
  const inactiveIds = new Set([...memberIds, ...absent.map(({ memberId }) => memberId)]);
  const { length } = group.members.filter(({ memberId, assignment }) => {
    const isAffected = topic === undefined || assignment.some((item) => item.topic === topic);
    return isAffected && !inactiveIds.has(memberId);
  });
  if (length > 0) {
    const count = length === 1 ? '1 active member' : `${length} active members`;
    let message = `${groupId} has ${count}. Stop its consumers before you ${action}.`;
    if (assumesStopped)
      message += ` ${option} applies only on an Eddy cluster, after 30 s without a heartbeat.`;
    throw brokerError(errorCodes.NON_EMPTY_GROUP, message);
  }
  if (!assumesStopped)
    rejectAbsentConsumers(groupId, judgement, `Stop it, or use ${option} if it will not continue.`);
  return { group, judgement };
}

/**
 * Removes the members that have stopped without leaving. Call it immediately before the change.
 * @throws {KafkaError} the errors of `requireStopped`
 */
export async function removeStoppedMembers(
  service: EmptyGroupService,
  requirement: StopRequirement,
): Promise<void> {
  const { group, judgement } = await requireStopped(service, requirement);
  if (judgement === undefined) return;
  await declareStopped(service, group.groupId, judgement.absent);
  // A declared consumer may have sent a heartbeat in the meantime, so only a new judgement counts.
  const stoppedIds = new Set((await readStoppedMembers(service, group.groupId))?.memberIds);
  const stopped = group.members.filter(({ memberId }) => stoppedIds.has(memberId));
  await evictMembers(service, group, stopped);
}

/** It is unknown for a few seconds whether a consumer that has closed its connection opens another one. */
async function awaitClosingConsumers(service: EmptyGroupService, groupId: string): Promise<void> {
  const isSettled = async (): Promise<boolean> => {
    const { absent = [] } = (await readStoppedMembers(service, groupId)) ?? {};
    return absent.every(({ state }) => state !== 'closing');
  };
  const { signal } = new AbortController();
  await pollUntil(isSettled, { signal, timeoutMs: maxReconnectMs, delayMs: pollIntervalMs });
}
