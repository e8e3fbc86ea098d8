/**
 * The client that a broker uses to send requests to the share coordinator. Kafka calls this client the
 * persister. It finds the coordinator and retries during leader changes. Coordinator errors are passed to the
 * caller.
 */
import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import { deleteShareGroupStateApi } from '../../../formats/protocol/messages/deleteShareGroupState.ts';
import { initializeShareGroupStateApi } from '../../../formats/protocol/messages/initializeShareGroupState.ts';
import { readShareGroupStateApi } from '../../../formats/protocol/messages/readShareGroupState.ts';
import { readShareGroupStateSummaryApi } from '../../../formats/protocol/messages/readShareGroupStateSummary.ts';
import { writeShareGroupStateApi } from '../../../formats/protocol/messages/writeShareGroupState.ts';
import type { Api, Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { AutoTopicCreation } from '../autoTopicCreation.ts';
import type { MetadataImage } from '../controller/metadataImage.ts';
import { coordinatorPartition } from '../group/coordinatorPartition.ts';
import { shareStateTopicName } from '../internalTopics.ts';
import type { Peers } from '../peers.ts';
import type { Timers } from '../timers.ts';
import { type SharePartitionId, shareCoordinatorKey } from './state/records.ts';

export interface ShareStateClientHost {
  readonly image: MetadataImage;
  readonly timers: Timers;
  readonly autoTopics: AutoTopicCreation;
}

/** The share state APIs. Each request covers a single partition. */
type StateApi =
  | typeof initializeShareGroupStateApi
  | typeof readShareGroupStateApi
  | typeof writeShareGroupStateApi
  | typeof deleteShareGroupStateApi
  | typeof readShareGroupStateSummaryApi;
type PartitionRequest<A extends StateApi> = Omit<
  Decoded<A['request']>['topics'][number]['partitions'][number],
  'partition'
>;
type PartitionResult<A extends StateApi> = Encodable<A['response']>['results'][number]['partitions'][number];

/** Receives the partition's result, or only an error. */
export type StateCallback<A extends StateApi> = (result: PartitionResult<A> | StateError) => void;
export interface StateError {
  readonly errorCode: number;
  readonly errorMessage?: string | null | undefined;
}

const requestTimeoutMs = 2_000;
const retryDelayMs = 20;
/** How long a request is retried. It is long enough for a coordinator write plus a leader change. */
const retryTimeoutMs = 15_000;
const retriableErrors: ReadonlySet<number> = new Set([
  errorCodes.NOT_COORDINATOR,
  errorCodes.COORDINATOR_NOT_AVAILABLE,
  errorCodes.COORDINATOR_LOAD_IN_PROGRESS,
]);

/** The operations that the group coordinator uses. Partition leaders use the others. */
export type ShareStateLifecycle = Pick<ShareStateClient, 'initialize' | 'delete'>;

export class ShareStateClient {
  readonly #host: ShareStateClientHost;
  readonly #peers: Peers;

  constructor(host: ShareStateClientHost, peers: Peers) {
    this.#host = host;
    this.#peers = peers;
  }

  initialize(
    id: SharePartitionId,
    start: PartitionRequest<typeof initializeShareGroupStateApi>,
    callback: StateCallback<typeof initializeShareGroupStateApi>,
  ): void {
    this.#send(initializeShareGroupStateApi, id, start, callback);
  }

  read(
    id: SharePartitionId,
    leaderEpoch: number,
    callback: StateCallback<typeof readShareGroupStateApi>,
  ): void {
    this.#send(readShareGroupStateApi, id, { leaderEpoch }, callback);
  }

  write(
    id: SharePartitionId,
    state: PartitionRequest<typeof writeShareGroupStateApi>,
    callback: StateCallback<typeof writeShareGroupStateApi>,
  ): void {
    this.#send(writeShareGroupStateApi, id, state, callback);
  }

  delete(id: SharePartitionId, callback: StateCallback<typeof deleteShareGroupStateApi>): void {
    this.#send(deleteShareGroupStateApi, id, {}, callback);
  }

  summary(id: SharePartitionId, callback: StateCallback<typeof readShareGroupStateSummaryApi>): void {
    this.#send(readShareGroupStateSummaryApi, id, { leaderEpoch: -1 }, callback);
  }

  #send<A extends StateApi>(
    api: A,
    id: SharePartitionId,
    fields: PartitionRequest<A>,
    callback: StateCallback<A>,
  ): void {
    const { timers } = this.#host;
    const { groupId, topicId, partition } = id;
    const body = { groupId, topics: [{ topicId, partitions: [{ partition, ...fields }] }] };
    const deadline = timers.now + retryTimeoutMs;
    const attempt = (): void => {
      const leader = this.#findCoordinator(id);
      if (leader === -1) {
        retryOrFinish({ errorCode: errorCodes.COORDINATOR_NOT_AVAILABLE });
        return;
      }
      const request = body as unknown as Decoded<Api['request']>;
      this.#peers.send(leader, api as Api, api.maxVersion, request, requestTimeoutMs, (response) => {
        const result = (response as Encodable<A['response']> | undefined)?.results[0]?.partitions[0];
        retryOrFinish(
          (result as PartitionResult<A> | undefined) ?? { errorCode: errorCodes.COORDINATOR_NOT_AVAILABLE },
        );
      });
    };
    const retryOrFinish = (result: PartitionResult<A> | StateError): void => {
      const isFinal = !retriableErrors.has(result.errorCode) || timers.now >= deadline;
      if (isFinal) callback({ errorMessage: errorByCode(result.errorCode).message, ...result });
      else timers.schedule(timers.now + retryDelayMs, attempt);
    };
    attempt();
  }

  /** Returns the coordinator's broker ID, or -1. The first call creates the share state topic. */
  #findCoordinator(id: SharePartitionId): number {
    const { image, autoTopics } = this.#host;
    const topic = image.topicsByName.get(shareStateTopicName);
    if (topic === undefined) autoTopics.create(shareStateTopicName, '');
    const index = coordinatorPartition(shareCoordinatorKey(id), topic?.partitions.length ?? 1);
    return topic?.partitions[index]?.leader ?? -1;
  }
}
