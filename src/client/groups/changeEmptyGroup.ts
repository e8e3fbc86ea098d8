/** Waits until a group has no members, because Kafka rejects most changes to a group before that. */
import { pollUntil } from '../../base/retry.ts';
import type { AdminService } from '../adminService.ts';
import type { ClusterService } from '../clusterService.ts';
import { toKafkaError } from '../errors.ts';
import type { GroupDetail } from '../model.ts';
import { queryEddy } from '../queryEddy.ts';
import { isRemovable } from './members.ts';
import { evictMembers } from './removeMembers.ts';

export type EmptyGroupService = Pick<ClusterService, 'describeGroup' | 'eddy'> & {
  readonly admin: Pick<AdminService, 'removeMembers'>;
};

export interface GroupWaitOptions {
  readonly signal: AbortSignal;
  readonly pollIntervalMs: number;
  /** The maximum time to wait for the consumers to stop. */
  readonly timeoutMs: number;
  /** Called after each poll that finds members. `stoppedCount` of them are known to have stopped. */
  onWaiting?(memberCount: number, stoppedCount: number): void;
}

export interface GroupChange<Outcome> {
  /** Runs first in each poll, even if the group has members. An outcome ends the wait. */
  check?(group: GroupDetail): Outcome | undefined;
  /** Changes the empty group. Returns undefined to try again. */
  apply(group: GroupDetail): Promise<Outcome | undefined>;
}

/** These errors mean that the members have changed since the group was described. */
const membershipErrors: ReadonlySet<string> = new Set([
  'UNKNOWN_MEMBER_ID',
  'FENCED_INSTANCE_ID',
  'NON_EMPTY_GROUP',
  'GROUP_SUBSCRIBED_TO_TOPIC',
]);

/**
 * Applies the change when the group is empty. On an Eddy cluster, it removes members that have stopped.
 * @throws {KafkaError} an error that is not retriable, or that lasts until the timeout
 */
export async function changeEmptyGroup<Outcome>(
  service: EmptyGroupService,
  groupId: string,
  change: GroupChange<Outcome>,
  options: GroupWaitOptions,
): Promise<Outcome | 'cancelled' | 'timedOut'> {
  const { signal, timeoutMs, pollIntervalMs } = options;
  const tryChange = async (): Promise<Outcome | undefined> => {
    const group = await service.describeGroup(groupId);
    const checked = change.check?.(group);
    if (checked !== undefined || signal.aborted) return checked;
    if (group.members.length === 0) return await change.apply(group);
    await removeStoppedMembers(service, group, options);
    return undefined;
  };
  let outcome: Outcome | undefined;
  let lastError: unknown;
  await pollUntil(
    async () => {
      lastError = undefined;
      try {
        outcome = await tryChange();
      } catch (error) {
        const { name, retriable } = toKafkaError(error);
        if (membershipErrors.has(name)) return false;
        if (!retriable) throw error;
        lastError = error;
      }
      return outcome !== undefined;
    },
    { signal, timeoutMs, delayMs: pollIntervalMs },
  );
  if (lastError !== undefined && !signal.aborted) throw lastError;
  return outcome ?? (signal.aborted ? 'cancelled' : 'timedOut');
}

/** Removes no member while another one must stay, because that would only cause a rebalance. */
async function removeStoppedMembers(
  service: EmptyGroupService,
  group: GroupDetail,
  { onWaiting }: GroupWaitOptions,
): Promise<void> {
  const { groupId, members } = group;
  const response = await queryEddy(service, { type: 'listStoppedMembers', groupId }, 'stoppedMembers');
  const stopped = members.filter(({ memberId }) => response?.memberIds.includes(memberId));
  const canRemove = group.type === 'consumer' || stopped.every((member) => isRemovable(group, member));
  if (stopped.length < members.length || !canRemove) {
    onWaiting?.(members.length, stopped.length);
    return;
  }
  await evictMembers(service, group, stopped);
}
