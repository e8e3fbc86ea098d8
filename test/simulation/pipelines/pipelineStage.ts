/** The only consumer of a group. It writes one message for each that it reads, and flushes before a commit. */
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import {
  consumerProtocolAssignment,
  consumerProtocolSubscription,
} from '../../../src/formats/protocol/messages/consumerProtocol.ts';
import { deleteRecordsApi } from '../../../src/formats/protocol/messages/deleteRecords.ts';
import { fetchApi } from '../../../src/formats/protocol/messages/fetch.ts';
import { joinGroupApi } from '../../../src/formats/protocol/messages/joinGroup.ts';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { syncGroupApi } from '../../../src/formats/protocol/messages/syncGroup.ts';
import { txnOffsetCommitApi } from '../../../src/formats/protocol/messages/txnOffsetCommit.ts';
import {
  batchPositions,
  isControl,
  readBaseOffset,
  readLastOffset,
} from '../../../src/formats/protocol/recordBatch.ts';
import { encodeMessage, zeroUuid } from '../../../src/formats/protocol/schema.ts';
import { PipelineClient, type PipelineCluster, type Program, partitionCount } from './pipelineCluster.ts';
import { isSuccess, messageBytes, type PipelineProducer } from './pipelineProducer.ts';

export interface StageOptions {
  readonly groupId: string;
  /** The topics that it reads, with their outputs. Kafka Streams has one route on each side of a repartition. */
  readonly routes: readonly { readonly input: string; readonly output?: PipelineProducer | undefined }[];
  readonly commitIntervalMs: number;
  readonly bytesPerSecond: number;
  /** The size of the writes that it can have to flush before a commit. */
  readonly bufferBytes: number;
  /** A short session expires while the stage is suspended, as at a breakpoint. */
  readonly sessionTimeoutMs: number;
}

interface Position {
  readonly topic: string;
  readonly partition: number;
  readonly output: PipelineProducer | undefined;
  offset: number;
  committedOffset: number;
}

/** As in Kafka Streams, it has unlimited retention, and its reader deletes what it has committed. */
export const repartitionTopic = 'streams-by-key-repartition';
const partitions = Array.from({ length: partitionCount }, (_, index) => index);

export class PipelineStage {
  readonly options: StageOptions;
  readonly positions: readonly Position[];
  isSuspended = false;
  hasJoined = false;
  /** The number of messages that it has read, by topic. */
  readonly readCounts = new Map<string, number>();
  readonly #cluster: PipelineCluster;
  readonly #client: PipelineClient;
  #member = { memberId: '', generationIdOrMemberEpoch: -1 };

  constructor(cluster: PipelineCluster, options: StageOptions) {
    this.#cluster = cluster;
    this.options = options;
    this.#client = new PipelineClient(cluster, options.groupId);
    this.positions = options.routes.flatMap(({ input: topic, output }) =>
      partitions.map((partition) => {
        const offset = cluster.findLeader(topic, partition)?.log.logStartOffset ?? 0;
        return { topic, partition, output, offset, committedOffset: offset };
      }),
    );
    cluster.start(this.#run());
  }

  get #coordinator(): { key: string; keyType: 0 } {
    return { key: this.options.groupId, keyType: 0 };
  }

  *#run(): Program {
    yield* this.#join();
    yield* this.#commit();
    this.hasJoined = true;
    for (let turn = 0; ;) {
      const commitAtMs = this.#cluster.now + this.options.commitIntervalMs;
      for (; this.#cluster.now < commitAtMs; turn++) {
        while (this.isSuspended) yield;
        yield* this.#process(this.positions[turn % this.positions.length] as Position);
      }
      yield* this.#commit();
      yield* this.#purge();
    }
  }

  *#purge(): Program {
    for (const { topic: name, partition: partitionIndex, offset } of this.positions) {
      if (name !== repartitionTopic) continue;
      const body = { topics: [{ name, partitions: [{ partitionIndex, offset }] }], timeoutMs: 5_000 };
      yield* this.#client.request(
        this.#cluster.findLeader(name, partitionIndex)?.leader,
        deleteRecordsApi,
        body,
        2,
      );
    }
  }

  *#join(): Program {
    const { groupId, routes, sessionTimeoutMs } = this.options;
    const topics = routes.map(({ input }) => input);
    const withVersion = (parts: readonly Buffer[]): Buffer => Buffer.concat([Buffer.alloc(2), ...parts]);
    const metadata = withVersion(encodeMessage(consumerProtocolSubscription, 0, { topics }));
    const terms = { sessionTimeoutMs, rebalanceTimeoutMs: 1_000, protocolType: 'consumer' };
    const join = { groupId, memberId: '', protocols: [{ name: 'range', metadata }], ...terms };
    const { memberId, generationId } = yield* this.#client.requestCoordinator(
      this.#coordinator,
      joinGroupApi,
      join,
      3,
      isSuccess,
    );
    const assignedPartitions = topics.map((topic) => ({ topic, partitions }));
    const assignment = withVersion(encodeMessage(consumerProtocolAssignment, 0, { assignedPartitions }));
    const sync = { groupId, memberId, generationId, assignments: [{ memberId, assignment }] };
    yield* this.#client.requestCoordinator(this.#coordinator, syncGroupApi, sync, 2, isSuccess);
    this.#member = { memberId, generationIdOrMemberEpoch: generationId };
  }

  *#process(position: Position): Program {
    const { topic, partition, offset: fetchOffset } = position;
    const request = {
      partition,
      fetchOffset,
      partitionMaxBytes: 100_000,
      currentLeaderEpoch: -1,
      logStartOffset: -1,
    };
    const topics = [{ topic, topicId: zeroUuid, partitions: [request] }];
    const body = {
      maxWaitMs: 0,
      minBytes: 1,
      isolationLevel: 1,
      replicaState: {},
      topics,
      forgottenTopicsData: [],
    };
    const response = yield* this.#client.request(
      this.#cluster.findLeader(topic, partition)?.leader,
      fetchApi,
      body,
      12,
    );
    const records = response?.responses[0]?.partitions[0]?.records ?? Buffer.alloc(0);
    let count = 0;
    for (const start of batchPositions(records)) {
      position.offset = readLastOffset(records, start) + 1;
      if (!isControl(records, start)) count += position.offset - readBaseOffset(records, start);
    }
    this.readCounts.set(topic, (this.readCounts.get(topic) ?? 0) + count);
    if (position.output !== undefined) yield* position.output.send(count, this.options.bufferBytes);
    yield* this.#cluster.sleep(
      count === 0 ? 100 : (1_000 * count * messageBytes) / this.options.bytesPerSecond,
    );
  }

  *#commit(): Program {
    const { groupId, routes } = this.options;
    for (const { output } of routes) if (output !== undefined) yield* output.flush();
    const topics = routes.map(({ input: name }) => ({
      name,
      topicId: zeroUuid,
      partitions: this.positions
        .filter(({ topic }) => topic === name)
        .map(({ partition, offset }) => ({
          partitionIndex: partition,
          committedOffset: offset,
          committedMetadata: null,
        })),
    }));
    // The checker of losses compares with this offset, so it must not be behind the broker's.
    const markCommitted = (): void => {
      for (const position of this.positions) position.committedOffset = position.offset;
    };
    const producer = routes[0]?.output;
    if (producer?.transactionalId == null || !this.hasJoined) {
      markCommitted();
      for (;;) {
        const body = { groupId, ...this.#member, topics };
        const isFinal = (response: CommitResponse): boolean => isCommitted(response) || isExpired(response);
        const response = yield* this.#client.requestCoordinator(
          this.#coordinator,
          offsetCommitApi,
          body,
          9,
          isFinal,
        );
        if (isCommitted(response)) return;
        yield* this.#join();
      }
    }
    const body = {
      transactionalId: producer.transactionalId,
      groupId,
      ...producer.identity,
      ...this.#member,
      topics,
    };
    yield* this.#client.requestCoordinator(this.#coordinator, txnOffsetCommitApi, body, 5, isCommitted);
    markCommitted();
    yield* producer.commitTransaction();
  }
}

interface CommitResponse {
  readonly topics: readonly { readonly partitions: readonly { readonly errorCode: number }[] }[];
}

function isCommitted({ topics }: CommitResponse): boolean {
  return topics.every((topic) => topic.partitions.every(isSuccess));
}

function isExpired({ topics }: CommitResponse): boolean {
  return topics[0]?.partitions[0]?.errorCode === errorCodes.UNKNOWN_MEMBER_ID;
}
