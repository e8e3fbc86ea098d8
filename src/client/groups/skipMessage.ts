/**
 * Moves a group past one message. Kafka accepts a commit from a non-member only while the group is empty, so
 * the skip waits for the consumers to stop.
 */
import { isSamePartition } from '../../cluster/diagnosis/clusterState.ts';
import type { AdminService } from '../adminService.ts';
import type { ClusterService } from '../clusterService.ts';
import { localError } from '../errors.ts';
import type { GroupDetail, PartitionOffset } from '../model.ts';
import { queryEddy } from '../queryEddy.ts';
import {
  changeEmptyGroup,
  type EmptyGroupService,
  type GroupChange,
  type GroupWaitOptions,
} from './changeEmptyGroup.ts';
import type { GroupPlan } from './groupPlan.ts';
import { findNextMessage, type MessageLookup } from './nextMessage.ts';

type SkipService = MessageLookup &
  EmptyGroupService &
  Pick<ClusterService, 'profile'> & {
    readonly admin: Pick<AdminService, 'alterGroupOffsets'>;
  };

export interface SkipPlan extends GroupPlan {
  /** The message that the group will never process. It stays in the topic. */
  readonly message: PartitionOffset;
}

/**
 * Only `skipped` changes the group. `behind` means that the commit would also skip an earlier message.
 * `moved` means that the message is not the group's next one for another reason.
 */
export type SkipOutcome = 'skipped' | 'moved' | 'behind' | 'cancelled' | 'timedOut';

/**
 * Waits until the group is empty, then commits the offset after the message. It skips no other message.
 * @throws {KafkaError} `READ_ONLY` on a read-only cluster, `UNSUPPORTED` for a share group, or an error that
 * is not retriable
 */
export async function skipMessage(
  service: SkipService,
  { groupId, message }: SkipPlan,
  options: GroupWaitOptions,
): Promise<SkipOutcome> {
  if (service.profile.readOnly === true) {
    throw localError('READ_ONLY', `Cannot skip the message, because "${service.profile.name}" is read-only.`);
  }
  const change: GroupChange<SkipOutcome> = {
    check: (group) => checkPosition(group, message),
    apply: (group) => trySkip(service, group, message, options.signal),
  };
  return await changeEmptyGroup(service, groupId, change, options);
}

function checkPosition(group: GroupDetail, message: PartitionOffset): 'moved' | undefined {
  if (group.type === 'share') {
    throw localError(
      'UNSUPPORTED',
      'A share group skips a message itself when it reaches the delivery limit.',
    );
  }
  const position = getPosition(group, message) ?? 0;
  return group.state === 'Dead' || position > message.offset ? 'moved' : undefined;
}

/** Returns undefined if the group has changed in the meantime. */
async function trySkip(
  service: SkipService,
  group: GroupDetail,
  message: PartitionOffset,
  signal: AbortSignal,
): Promise<SkipOutcome | undefined> {
  const { groupId } = group;
  const position = getPosition(group, message);
  const after = message.offset + 1;
  const offset = position ?? (await findConsumerStart(service, groupId, message));
  if (offset < message.offset) {
    const next = await findNextMessage(service, { ...message, offset, until: after });
    if (typeof next === 'string') return 'moved';
    if (next.offset < message.offset) return 'behind';
  }
  // A consumer may have joined, committed and left during these requests. Kafka has no conditional commit.
  if (getPosition(await service.describeGroup(groupId), message) !== position) return undefined;
  if (signal.aborted) return 'cancelled';
  const [failure] = (await service.admin.alterGroupOffsets(groupId, [{ ...message, offset: after }]))
    .failures;
  if (failure === undefined) return 'skipped';
  throw failure.error;
}

/** Returns undefined if the group has no committed offset in the message's partition. */
function getPosition({ partitions }: GroupDetail, message: PartitionOffset): number | undefined {
  const item = partitions.find((other) => isSamePartition(other, message));
  return item?.committed === undefined ? undefined : Math.max(item.committed, item.start ?? 0);
}

/** Only an Eddy cluster reports where a consumer has started. Elsewhere, every message counts as unread. */
async function findConsumerStart(
  service: SkipService,
  groupId: string,
  message: PartitionOffset,
): Promise<number> {
  const response = await queryEddy(service, { type: 'readProgress', groupId }, 'progress');
  return response?.groups[0]?.partitions.find((other) => isSamePartition(other, message))?.from ?? 0;
}
