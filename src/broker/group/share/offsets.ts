/**
 * AlterShareGroupOffsets and DeleteShareGroupOffsets: an administrator moves a share group that has no
 * members, or makes it forget topics.
 */
import { errorByCode, errorCodes, errorMessageOf } from '../../../protocol/errors.ts';
import type { alterShareGroupOffsetsApi } from '../../../protocol/messages/alterShareGroupOffsets.ts';
import type { deleteShareGroupOffsetsApi } from '../../../protocol/messages/deleteShareGroupOffsets.ts';
import { type Decoded, type Encodable, zeroUuid } from '../../../protocol/schema.ts';
import { Refusal } from '../../controller/refusal.ts';
import { toCoordinatorError } from '../errorResponses.ts';
import type { Respond } from '../messageTypes.ts';
import type { ShardState } from '../shardState.ts';
import type { ShareGroup } from './shareGroup.ts';
import { deleteShareStates, initializeShareStates, type ShareStateResults } from './shareStates.ts';
import { findShareGroup } from './subscribe.ts';

export type AlterShareOffsets = Decoded<typeof alterShareGroupOffsetsApi.request>;
export type AlterShareOffsetsResponse = Encodable<typeof alterShareGroupOffsetsApi.response>;
export type DeleteShareOffsets = Decoded<typeof deleteShareGroupOffsetsApi.request>;
export type DeleteShareOffsetsResponse = Encodable<typeof deleteShareGroupOffsetsApi.response>;

/** @throws Refusal with GROUP_ID_NOT_FOUND or NON_EMPTY_GROUP */
function emptyGroup(shard: ShardState, groupId: string, opens: boolean): ShareGroup {
  const group = findShareGroup(shard, groupId, opens);
  if (group.state === 'Empty') return group;
  throw new Refusal(errorCodes.NON_EMPTY_GROUP, errorByCode(errorCodes.NON_EMPTY_GROUP).message);
}

export function alterShareOffsets(
  shard: ShardState,
  { groupId, topics }: AlterShareOffsets,
  respond: Respond<AlterShareOffsetsResponse>,
): void {
  try {
    const group = emptyGroup(shard, groupId, true);
    const starts = topics.flatMap(({ topicName, partitions }) =>
      partitions
        .filter(({ partitionIndex }) => shard.topics.hasPartition(topicName, partitionIndex))
        .map(({ partitionIndex: partition, startOffset }) => {
          const topicId = shard.topics.topicId(topicName) ?? zeroUuid;
          return { groupId, topicId, partition, startOffset };
        }),
    );
    initializeShareStates(shard, group, starts, (outcomes, logError) => {
      const responses = topics.map(({ topicName, partitions }) => {
        const topicId = shard.topics.topicId(topicName) ?? zeroUuid;
        return {
          topicName,
          topicId,
          partitions: partitions.map(({ partitionIndex }) => ({
            partitionIndex,
            ...withMessage(outcomeOf(outcomes, topicId, partitionIndex) || toCoordinatorError(logError)),
          })),
        };
      });
      respond({ errorCode: errorCodes.NONE, responses });
    });
  } catch (error) {
    const { code: errorCode, message: errorMessage } = Refusal.from(error);
    respond({ errorCode, errorMessage, responses: [] });
  }
}

export function deleteShareOffsets(
  shard: ShardState,
  { groupId, topics }: DeleteShareOffsets,
  respond: Respond<DeleteShareOffsetsResponse>,
): void {
  try {
    const group = emptyGroup(shard, groupId, false);
    const { initialized, deleting } = group.states;
    const asked = topics.map(({ topicName }) => ({ topicName, topicId: shard.topics.topicId(topicName) }));
    const known = asked.flatMap(({ topicId }) =>
      topicId !== undefined && (initialized.has(topicId) || deleting.has(topicId)) ? [topicId] : [],
    );
    const answer = (outcomes: ShareStateResults, logError: number): void => {
      const responses = asked.map(({ topicName, topicId = zeroUuid }) => {
        if (topicId !== zeroUuid && !known.includes(topicId)) {
          const errorMessage = 'There is no offset information to delete.';
          return {
            topicName,
            topicId: zeroUuid,
            errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
            errorMessage,
          };
        }
        const failure = outcomes.find(({ id, errorCode }) => id.topicId === topicId && errorCode !== 0);
        const unknown = topicId === zeroUuid ? errorCodes.UNKNOWN_TOPIC_OR_PARTITION : errorCodes.NONE;
        return {
          topicName,
          topicId,
          ...withMessage(unknown || failure?.errorCode || toCoordinatorError(logError)),
        };
      });
      respond({ errorCode: errorCodes.NONE, responses });
    };
    if (known.length === 0) answer([], errorCodes.NONE);
    else deleteShareStates(shard, group, new Set(known), answer);
  } catch (error) {
    const { code: errorCode, message: errorMessage } = Refusal.from(error);
    respond({ errorCode, errorMessage, responses: [] });
  }
}

/**
 * Before a share group without members is deleted, all that is known of how far it was.
 * @param done gets NONE, or why the group stays
 */
export function forgetShareGroup(
  shard: ShardState,
  groupId: string,
  done: (errorCode: number) => void,
): void {
  const group = shard.shareGroups.get(groupId);
  const topicIds = new Set([
    ...(group?.states.initialized.keys() ?? []),
    ...(group?.states.deleting.keys() ?? []),
  ]);
  if (group === undefined || group.state !== 'Empty' || topicIds.size === 0) {
    done(errorCodes.NONE);
    return;
  }
  deleteShareStates(shard, group, topicIds, (outcomes, logError) => {
    const failure = outcomes.find(({ errorCode }) => errorCode !== errorCodes.NONE);
    done(failure?.errorCode ?? toCoordinatorError(logError));
  });
}

function outcomeOf(outcomes: ShareStateResults, topicId: string, partition: number): number {
  const found = outcomes.find(({ id }) => id.topicId === topicId && id.partition === partition);
  return found?.errorCode ?? errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
}

function withMessage(errorCode: number): {
  readonly errorCode: number;
  readonly errorMessage: string | null;
} {
  return { errorCode, errorMessage: errorMessageOf(errorCode) };
}
