/**
 * How a broker asks the coordinators of share groups' states (Kafka's persister): it finds who keeps one, and
 * waits out a change of leader. An answer that is an error is the coordinator's.
 */
import { errorByCode, errorCodes } from '../../protocol/errors.ts';
import { deleteShareGroupStateApi } from '../../protocol/messages/deleteShareGroupState.ts';
import { initializeShareGroupStateApi } from '../../protocol/messages/initializeShareGroupState.ts';
import { readShareGroupStateApi } from '../../protocol/messages/readShareGroupState.ts';
import { readShareGroupStateSummaryApi } from '../../protocol/messages/readShareGroupStateSummary.ts';
import { writeShareGroupStateApi } from '../../protocol/messages/writeShareGroupState.ts';
import type { Api, Decoded, Encodable } from '../../protocol/schema.ts';
import type { AutoTopicCreation } from '../autoTopicCreation.ts';
import type { MetadataImage } from '../controller/metadataImage.ts';
import { coordinatorPartition } from '../group/coordinatorPartition.ts';
import { shareStateTopicName } from '../internalTopics.ts';
import type { Peers } from '../peers.ts';
import type { Timers } from '../timers.ts';
import { coordinatorKey, type SharePartitionId } from './state/records.ts';

export interface ShareStateClientHost {
  readonly image: MetadataImage;
  readonly timers: Timers;
  readonly autoTopics: AutoTopicCreation;
}

/** Any of the requests: one partition of one topic is asked for at a time. */
type StateApi =
  | typeof initializeShareGroupStateApi
  | typeof readShareGroupStateApi
  | typeof writeShareGroupStateApi
  | typeof deleteShareGroupStateApi
  | typeof readShareGroupStateSummaryApi;
type Asked<A extends StateApi> = Omit<
  Decoded<A['request']>['topics'][number]['partitions'][number],
  'partition'
>;
type Answer<A extends StateApi> = Encodable<A['response']>['results'][number]['partitions'][number];

/** `errorCode` NONE, or why there is nothing else in it. */
export type StateReply<A extends StateApi> = (answer: Answer<A> | StateError) => void;
export interface StateError {
  readonly errorCode: number;
  readonly errorMessage?: string | null | undefined;
}

const requestTimeoutMs = 2_000;
const retryMs = 20;
/** As long as a coordinator's own write may take, and a change of leader beside it. */
const patienceMs = 15_000;
const elsewhere: ReadonlySet<number> = new Set([
  errorCodes.NOT_COORDINATOR,
  errorCodes.COORDINATOR_NOT_AVAILABLE,
  errorCodes.COORDINATOR_LOAD_IN_PROGRESS,
]);

/** What the coordinator of a group asks; the leaders of its partitions ask for the rest. */
export type ShareStateStarts = Pick<ShareStateClient, 'initialize' | 'delete'>;

export class ShareStateClient {
  readonly #host: ShareStateClientHost;
  readonly #peers: Peers;

  constructor(host: ShareStateClientHost, peers: Peers) {
    this.#host = host;
    this.#peers = peers;
  }

  initialize(
    id: SharePartitionId,
    start: Asked<typeof initializeShareGroupStateApi>,
    reply: StateReply<typeof initializeShareGroupStateApi>,
  ): void {
    this.#ask(initializeShareGroupStateApi, id, start, reply);
  }

  read(id: SharePartitionId, leaderEpoch: number, reply: StateReply<typeof readShareGroupStateApi>): void {
    this.#ask(readShareGroupStateApi, id, { leaderEpoch }, reply);
  }

  write(
    id: SharePartitionId,
    state: Asked<typeof writeShareGroupStateApi>,
    reply: StateReply<typeof writeShareGroupStateApi>,
  ): void {
    this.#ask(writeShareGroupStateApi, id, state, reply);
  }

  delete(id: SharePartitionId, reply: StateReply<typeof deleteShareGroupStateApi>): void {
    this.#ask(deleteShareGroupStateApi, id, {}, reply);
  }

  summary(id: SharePartitionId, reply: StateReply<typeof readShareGroupStateSummaryApi>): void {
    this.#ask(readShareGroupStateSummaryApi, id, { leaderEpoch: -1 }, reply);
  }

  #ask<A extends StateApi>(api: A, id: SharePartitionId, asked: Asked<A>, reply: StateReply<A>): void {
    const { timers } = this.#host;
    const { groupId, topicId, partition } = id;
    const body = { groupId, topics: [{ topicId, partitions: [{ partition, ...asked }] }] };
    const deadline = timers.now + patienceMs;
    const attempt = (): void => {
      const leader = this.#leaderOf(id);
      if (leader === -1) {
        retry({ errorCode: errorCodes.COORDINATOR_NOT_AVAILABLE });
        return;
      }
      const request = body as unknown as Decoded<Api['request']>;
      this.#peers.send(leader, api as Api, api.maxVersion, request, requestTimeoutMs, (response) => {
        const answer = (response as Encodable<A['response']> | undefined)?.results[0]?.partitions[0];
        retry((answer as Answer<A> | undefined) ?? { errorCode: errorCodes.COORDINATOR_NOT_AVAILABLE });
      });
    };
    const retry = (answer: Answer<A> | StateError): void => {
      const isOver = !elsewhere.has(answer.errorCode) || timers.now >= deadline;
      if (isOver) reply({ errorMessage: errorByCode(answer.errorCode).message, ...answer });
      else timers.schedule(timers.now + retryMs, attempt);
    };
    attempt();
  }

  /** The first who asks brings the topic into being. */
  #leaderOf(id: SharePartitionId): number {
    const { image, autoTopics } = this.#host;
    const topic = image.topicsByName.get(shareStateTopicName);
    if (topic === undefined) autoTopics.create(shareStateTopicName, '');
    const index = coordinatorPartition(coordinatorKey(id), topic?.partitions.length ?? 1);
    return topic?.partitions[index]?.leader ?? -1;
  }
}
