/**
 * Handles AlterShareGroupOffsets and DeleteShareGroupOffsets, which reset or delete the offsets of an empty
 * share group.
 */
import { errorByCode, errorCodes, getErrorMessage } from '../../../../formats/protocol/errors.ts';
import type { alterShareGroupOffsetsApi } from '../../../../formats/protocol/messages/alterShareGroupOffsets.ts';
import type { deleteShareGroupOffsetsApi } from '../../../../formats/protocol/messages/deleteShareGroupOffsets.ts';
import { type Decoded, type Encodable, zeroUuid } from '../../../../formats/protocol/schema.ts';
import { ApiError } from '../../controller/apiError.ts';
import { toCoordinatorError } from '../errorResponses.ts';
import type { Respond } from '../messageTypes.ts';
import type { ShardState } from '../shardState.ts';
import { findShareGroup } from './membership.ts';
import type { ShareGroup } from './shareGroup.ts';
import { deleteShareStates, initializeShareStates, type ShareStateResults } from './shareStates.ts';

export type AlterShareOffsetsRequest = Decoded<typeof alterShareGroupOffsetsApi.request>;
export type AlterShareOffsetsResponse = Encodable<typeof alterShareGroupOffsetsApi.response>;
export type DeleteShareOffsetsRequest = Decoded<typeof deleteShareGroupOffsetsApi.request>;
export type DeleteShareOffsetsResponse = Encodable<typeof deleteShareGroupOffsetsApi.response>;

/** @throws GROUP_ID_NOT_FOUND or NON_EMPTY_GROUP */
function requireEmptyGroup(shard: ShardState, groupId: string, createIfMissing: boolean): ShareGroup {
  const group = findShareGroup(shard, groupId, createIfMissing);
  if (group.state === 'Empty') return group;
  throw new ApiError(errorCodes.NON_EMPTY_GROUP, errorByCode(errorCodes.NON_EMPTY_GROUP).message);
}

export function alterShareOffsets(
  shard: ShardState,
  { groupId, topics }: AlterShareOffsetsRequest,
  respond: Respond<AlterShareOffsetsResponse>,
): void {
  try {
    const group = requireEmptyGroup(shard, groupId, true);
    const partitionStarts = topics.flatMap(({ topicName, partitions }) =>
      partitions
        .filter(({ partitionIndex }) => shard.topics.hasPartition(topicName, partitionIndex))
        .map(({ partitionIndex: partition, startOffset }) => {
          const topicId = shard.topics.topicId(topicName) ?? zeroUuid;
          return { groupId, topicId, partition, startOffset };
        }),
    );
    initializeShareStates(shard, group, partitionStarts, (results, logError) => {
      const responses = topics.map(({ topicName, partitions }) => {
        const topicId = shard.topics.topicId(topicName) ?? zeroUuid;
        return {
          topicName,
          topicId,
          partitions: partitions.map(({ partitionIndex }) => ({
            partitionIndex,
            ...toErrorFields(findErrorCode(results, topicId, partitionIndex) || toCoordinatorError(logError)),
          })),
        };
      });
      respond({ errorCode: errorCodes.NONE, responses });
    });
  } catch (error) {
    const { code: errorCode, message: errorMessage } = ApiError.from(error);
    respond({ errorCode, errorMessage, responses: [] });
  }
}

export function deleteShareOffsets(
  shard: ShardState,
  { groupId, topics }: DeleteShareOffsetsRequest,
  respond: Respond<DeleteShareOffsetsResponse>,
): void {
  try {
    const group = requireEmptyGroup(shard, groupId, false);
    const { initialized, deleting } = group.states;
    const requested = topics.map(({ topicName }) => ({
      topicName,
      topicId: shard.topics.topicId(topicName),
    }));
    const idsWithState = requested.flatMap(({ topicId }) =>
      topicId !== undefined && (initialized.has(topicId) || deleting.has(topicId)) ? [topicId] : [],
    );
    const sendResponse = (results: ShareStateResults, logError: number): void => {
      const responses = requested.map(({ topicName, topicId = zeroUuid }) => {
        if (topicId !== zeroUuid && !idsWithState.includes(topicId)) {
          const errorMessage = 'There is no offset information to delete.';
          return {
            topicName,
            topicId: zeroUuid,
            errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
            errorMessage,
          };
        }
        const failure = results.find(({ id, errorCode }) => id.topicId === topicId && errorCode !== 0);
        const unknownTopicError =
          topicId === zeroUuid ? errorCodes.UNKNOWN_TOPIC_OR_PARTITION : errorCodes.NONE;
        return {
          topicName,
          topicId,
          ...toErrorFields(unknownTopicError || failure?.errorCode || toCoordinatorError(logError)),
        };
      });
      respond({ errorCode: errorCodes.NONE, responses });
    };
    if (idsWithState.length === 0) sendResponse([], errorCodes.NONE);
    else deleteShareStates(shard, group, new Set(idsWithState), sendResponse);
  } catch (error) {
    const { code: errorCode, message: errorMessage } = ApiError.from(error);
    respond({ errorCode, errorMessage, responses: [] });
  }
}

/**
 * Deletes all share state of an empty share group before the group is deleted.
 * @param done receives NONE, or the error that prevents the group's deletion
 */
export function deleteAllShareStates(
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
  deleteShareStates(shard, group, topicIds, (results, logError) => {
    const failure = results.find(({ errorCode }) => errorCode !== errorCodes.NONE);
    done(failure?.errorCode ?? toCoordinatorError(logError));
  });
}

function findErrorCode(results: ShareStateResults, topicId: string, partition: number): number {
  const result = results.find(({ id }) => id.topicId === topicId && id.partition === partition);
  return result?.errorCode ?? errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
}

function toErrorFields(errorCode: number): {
  readonly errorCode: number;
  readonly errorMessage: string | null;
} {
  return { errorCode, errorMessage: getErrorMessage(errorCode) };
}
