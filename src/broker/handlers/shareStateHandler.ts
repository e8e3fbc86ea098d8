/**
 * Handlers of what brokers ask of the coordinators of share groups' states (KIP-932): each partition that is
 * named has its own.
 */
import { errorByCode, errorCodes } from '../../protocol/errors.ts';
import type { deleteShareGroupStateApi } from '../../protocol/messages/deleteShareGroupState.ts';
import type { initializeShareGroupStateApi } from '../../protocol/messages/initializeShareGroupState.ts';
import type { readShareGroupStateApi } from '../../protocol/messages/readShareGroupState.ts';
import type { readShareGroupStateSummaryApi } from '../../protocol/messages/readShareGroupStateSummary.ts';
import type { writeShareGroupStateApi } from '../../protocol/messages/writeShareGroupState.ts';
import type { Api, Decoded, Encodable } from '../../protocol/schema.ts';
import { gather } from '../gather.ts';
import { onCluster } from '../security/needs.ts';
import { coordinatorKey, type SharePartitionId } from '../share/state/records.ts';
import type { Outcome, ShareStateShard } from '../share/state/shard.ts';
import { type Handler, handler } from './handler.ts';

type StateApi =
  | typeof initializeShareGroupStateApi
  | typeof readShareGroupStateApi
  | typeof writeShareGroupStateApi
  | typeof deleteShareGroupStateApi
  | typeof readShareGroupStateSummaryApi;
type Asked<A extends StateApi> = Decoded<A['request']>['topics'][number]['partitions'][number];
type Found<A extends StateApi> = Omit<
  Encodable<A['response']>['results'][number]['partitions'][number],
  'partition' | 'errorCode' | 'errorMessage'
>;

interface StateRequest<A extends StateApi> {
  readonly api: A;
  /** What an answer has beside an error. */
  readonly nothing: Found<A>;
  /** Calls back once, with an outcome or with what was found. */
  ask(
    shard: ShareStateShard,
    id: SharePartitionId,
    asked: Asked<A>,
    done: Outcome,
    found: (state: Found<A>) => void,
  ): void;
}

interface AnyRequest {
  readonly groupId: string;
  readonly topics: readonly {
    readonly topicId: string;
    readonly partitions: readonly { readonly partition: number }[];
  }[];
}

export function shareStateHandler<A extends StateApi>({ api, nothing, ask }: StateRequest<A>): Handler {
  const failed = (request: unknown, errorCode: number): Encodable<Api['response']> => {
    const errorMessage = errorByCode(errorCode).message;
    return {
      results: (request as AnyRequest).topics.map(({ topicId, partitions }) => ({
        topicId,
        partitions: partitions.map(({ partition }) => ({ partition, errorCode, errorMessage, ...nothing })),
      })),
    };
  };
  return handler<Api>({
    api,
    needs: { whole: () => [onCluster('clusterAction')] },
    handle(broker, request, _context, respond) {
      const { groupId, topics } = request as unknown as AnyRequest;
      const all = topics.flatMap(({ topicId, partitions }) =>
        partitions.map((asked) => ({ topicId, asked })),
      );
      gather<(typeof all)[number], object>(
        all,
        ({ topicId, asked }, answer) => {
          const { partition } = asked;
          const id = { groupId, topicId, partition };
          const done: Outcome = (errorCode, errorMessage) =>
            answer({ partition, errorCode, errorMessage, ...nothing });
          const { shard, error } = broker.shareGroups.coordinator.find(coordinatorKey(id));
          if (shard === undefined) done(error, errorByCode(error).message);
          else {
            ask(shard, id, asked as Asked<A>, done, (found) =>
              answer({ partition, errorCode: errorCodes.NONE, errorMessage: null, ...found }),
            );
          }
        },
        (answers) => {
          const left = answers.values();
          const results = topics.map(({ topicId, partitions }) => ({
            topicId,
            partitions: partitions.map(() => left.next().value),
          }));
          respond({ results });
        },
      );
    },
    failed,
  });
}
