/** Waits until a group has no members, because Kafka rejects most changes to a group before that. */

import { pollUntil } from '../../base/async/retry.ts';
import { rejoinTimeoutMs } from '../../base/kafka/closureIndex.ts';
import type { StoppedMembers } from '../../cluster/diagnosis/connections/judgeConsumer.ts';
import type { AdminService } from '../adminService.ts';
import type { ClusterService } from '../clusterService.ts';
import { toKafkaError } from '../errors.ts';
import type { GroupDetail } from '../model.ts';
import { evictMembers } from './removeMembers.ts';
import { readStoppedMembers } from './stoppedMembers.ts';

export type EmptyGroupService = Pick<ClusterService, 'describeGroup' | 'eddy'> & {
  readonly admin: Pick<AdminService, 'removeMembers'>;
};

export interface GroupWaitOptions {
  readonly signal: AbortSignal;
  readonly pollIntervalMs: number;
  /** The maximum time to wait for the consumers to stop. */
  readonly timeoutMs: number;
  onWaiting?(wait: GroupWait): void;
}

/** The reason for a wait. If both numbers are 0, a consumer has just closed its connection. */
export interface GroupWait {
  /** The number of consumers that the user must stop. */
  readonly runningCount: number;
  /** The time in which a consumer that has lost contact may still rejoin. */
  readonly rejoinSeconds: number;
}

export interface GroupChange<Outcome> {
  /** Runs first in each poll, even if the group has members. An outcome ends the wait. */
  check?(group: GroupDetail): Outcome | undefined;
  /** Changes the empty group. Returns undefined to try again. */
  apply(group: GroupDetail): Promise<Outcome | undefined>;
}

const membershipErrors: ReadonlySet<string> = new Set([
  'UNKNOWN_MEMBER_ID',
  'FENCED_INSTANCE_ID',
  'NON_EMPTY_GROUP',
  'GROUP_SUBSCRIBED_TO_TOPIC',
  'MEMBER_MAY_REJOIN',
]);

/**
 * Applies the change when the group is empty, and none of its former consumers is running. On an Eddy
 * cluster, it removes members that have stopped.
 * @throws {KafkaError} an error that is not retriable, or that lasts until the timeout
 */
export async function changeEmptyGroup<Outcome>(
  service: EmptyGroupService,
  groupId: string,
  change: GroupChange<Outcome>,
  options: GroupWaitOptions,
): Promise<Outcome | 'cancelled' | 'timedOut'> {
  const { signal, timeoutMs, pollIntervalMs } = options;
  const coordinator = new CoordinatorWatch();
  const tryChange = async (): Promise<Outcome | undefined> => {
    const group = await service.describeGroup(groupId);
    const checked = change.check?.(group);
    if (checked !== undefined || signal.aborted) return checked;
    const { members } = group;
    const evidence: StoppedMembers = (await readStoppedMembers(service, groupId)) ?? {
      memberIds: [],
      absent: [],
      rejoinWaitMs: coordinator.update(group),
    };
    const { memberIds, absent, rejoinWaitMs } = evidence;
    const expiring = absent.filter(({ waitMs }) => waitMs !== undefined);
    const runningIds = new Set([...members, ...absent].map(({ memberId }) => memberId));
    for (const memberId of [...memberIds, ...expiring.map((item) => item.memberId)])
      runningIds.delete(memberId);
    // No member is removed while another one must stay, because that would only cause a rebalance.
    if (runningIds.size === 0 && rejoinWaitMs === 0) {
      if (members.length === 0) return await change.apply(group);
      await evictMembers(service, group, members);
      return undefined;
    }
    const isOnlyClosing = absent.length > 0 && absent.every(({ state }) => state === 'closing');
    const rejoinSeconds = isOnlyClosing ? 0 : Math.ceil(rejoinWaitMs / 1_000);
    options.onWaiting?.({ runningCount: runningIds.size, rejoinSeconds });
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
        if (isGroupInUse(error)) return false;
        if (!toKafkaError(error).retriable) throw error;
        coordinator.markUnavailable();
        lastError = error;
      }
      return outcome !== undefined;
    },
    { signal, timeoutMs, delayMs: pollIntervalMs },
  );
  if (lastError !== undefined && !signal.aborted) throw lastError;
  return outcome ?? (signal.aborted ? 'cancelled' : 'timedOut');
}

/** Returns true if a change was rejected because of the group's consumers, so that waiting can help. */
export function isGroupInUse(error: unknown): boolean {
  return membershipErrors.has(toKafkaError(error).name);
}

/** Another Kafka does not report why a member has disappeared. A failed coordinator is the only sign. */
class CoordinatorWatch {
  #previous: GroupDetail | undefined;
  #wasUnavailable = false;
  #waitUntilMs = 0;

  /** A single broker is the coordinator again after its restart. */
  markUnavailable(): void {
    this.#wasUnavailable = true;
  }

  /** Returns the time in which the members of a previous coordinator may still rejoin. */
  update(group: GroupDetail): number {
    const { members, coordinator } = this.#previous ?? group;
    const hasFailed = this.#wasUnavailable || coordinator !== group.coordinator;
    if (hasFailed && members.length > 0) this.#waitUntilMs = Date.now() + rejoinTimeoutMs;
    this.#previous = group;
    this.#wasUnavailable = false;
    return Math.max(0, this.#waitUntilMs - Date.now());
  }
}
