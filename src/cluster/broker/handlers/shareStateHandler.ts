/**
 * Creates handlers for the requests that brokers send to share coordinators (KIP-932). Each partition of a
 * request can belong to a different shard.
 */
import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import type { deleteShareGroupStateApi } from '../../../formats/protocol/messages/deleteShareGroupState.ts';
import type { initializeShareGroupStateApi } from '../../../formats/protocol/messages/initializeShareGroupState.ts';
import type { readShareGroupStateApi } from '../../../formats/protocol/messages/readShareGroupState.ts';
import type { readShareGroupStateSummaryApi } from '../../../formats/protocol/messages/readShareGroupStateSummary.ts';
import type { writeShareGroupStateApi } from '../../../formats/protocol/messages/writeShareGroupState.ts';
import type { Api, Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import { gather } from '../gather.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { type SharePartitionId, shareCoordinatorKey } from '../share/state/records.ts';
import type { ShareCoordinatorShard, ShareStateCallback } from '../share/state/shard.ts';
import { type Handler, handler } from './handler.ts';

type StateApi =
  | typeof initializeShareGroupStateApi
  | typeof readShareGroupStateApi
  | typeof writeShareGroupStateApi
  | typeof deleteShareGroupStateApi
  | typeof readShareGroupStateSummaryApi;
type PartitionRequest<A extends StateApi> = Decoded<A['request']>['topics'][number]['partitions'][number];
type PartitionState<A extends StateApi> = Omit<
  Encodable<A['response']>['results'][number]['partitions'][number],
  'partition' | 'errorCode' | 'errorMessage'
>;

interface ShareStateDefinition<A extends StateApi> {
  readonly api: A;
  /**
   * The placeholder values for a partition's state fields in the response. They are used when there is no
   * state to return.
   */
  readonly emptyState: PartitionState<A>;
  /** Processes one partition. Calls either `done` or `onState`, exactly once. */
  handle(
    shard: ShareCoordinatorShard,
    id: SharePartitionId,
    partitionRequest: PartitionRequest<A>,
    done: ShareStateCallback,
    onState: (state: PartitionState<A>) => void,
  ): void;
}

interface AnyRequest {
  readonly groupId: string;
  readonly topics: readonly {
    readonly topicId: string;
    readonly partitions: readonly { readonly partition: number }[];
  }[];
}

export function shareStateHandler<A extends StateApi>({
  api,
  emptyState,
  handle,
}: ShareStateDefinition<A>): Handler {
  const failed = (request: unknown, errorCode: number): Encodable<Api['response']> => {
    const errorMessage = errorByCode(errorCode).message;
    return {
      results: (request as AnyRequest).topics.map(({ topicId, partitions }) => ({
        topicId,
        partitions: partitions.map(({ partition }) => ({
          partition,
          errorCode,
          errorMessage,
          ...emptyState,
        })),
      })),
    };
  };
  return handler<Api>({
    api,
    acls: { request: () => [clusterAcl('clusterAction')] },
    handle(broker, request, _context, respond) {
      const { groupId, topics } = request as unknown as AnyRequest;
      const requested = topics.flatMap(({ topicId, partitions }) =>
        partitions.map((partitionRequest) => ({ topicId, partitionRequest })),
      );
      gather<(typeof requested)[number], object>(
        requested,
        ({ topicId, partitionRequest }, onResult) => {
          const { partition } = partitionRequest;
          const id = { groupId, topicId, partition };
          const done: ShareStateCallback = (errorCode, errorMessage) =>
            onResult({ partition, errorCode, errorMessage, ...emptyState });
          const { shard, error } = broker.shareGroups.coordinator.find(shareCoordinatorKey(id));
          if (shard === undefined) done(error, errorByCode(error).message);
          else {
            handle(shard, id, partitionRequest as PartitionRequest<A>, done, (state) =>
              onResult({ partition, errorCode: errorCodes.NONE, errorMessage: null, ...state }),
            );
          }
        },
        (partitionResults) => {
          const remaining = partitionResults.values();
          const results = topics.map(({ topicId, partitions }) => ({
            topicId,
            partitions: partitions.map(() => remaining.next().value),
          }));
          respond({ results });
        },
      );
    },
    failed,
  });
}
