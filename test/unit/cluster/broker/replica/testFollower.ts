/** A test fixture for a follower. Node 2 follows a partition on node 1, and the test acts as the leader. */
import assert from 'node:assert/strict';
import { BrokerConfigs } from '../../../../../src/cluster/broker/config/configs.ts';
import type {
  PartitionRegistration,
  TopicImage,
} from '../../../../../src/cluster/broker/controller/metadataImage.ts';
import { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { defaultLogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { ReplicaFetcher } from '../../../../../src/cluster/broker/replica/fetcher.ts';
import { Partition } from '../../../../../src/cluster/broker/replica/partition.ts';
import { Timers } from '../../../../../src/cluster/broker/timers.ts';
import type { fetchApi } from '../../../../../src/formats/protocol/messages/fetch.ts';
import type { Decoded, Encodable } from '../../../../../src/formats/protocol/schema.ts';
import { dataRecords, decodeText } from '../../../../simulation/checkers/clusterInspector.ts';
import { createBatch } from '../testCluster.ts';

type Response = Encodable<typeof fetchApi.response>;
type PartitionResponse = Response['responses'][number]['partitions'][number];

export interface CapturedFetch {
  readonly request: Decoded<typeof fetchApi.request>;
  reply(response: Response | undefined): void;
}

export const topic: TopicImage = { name: 'orders', id: 'AAAAAAAAAAAAAAAAAAAABA', partitions: [] };

/** Creates one batch per value, with the epoch and offsets that a leader would assign. */
export function leaderBatches(values: readonly string[], epoch: number, baseOffset: number): Buffer[] {
  const log = new Log({ configs: defaultLogConfig, startOffset: baseOffset });
  for (const value of values) log.appendAsLeader(createBatch([value], 0), epoch, 0, 'client');
  return log.read(baseOffset, 2 ** 20, log.logEndOffset, true).records.map((bytes) => Buffer.from(bytes));
}

/** Like `leaderBatches`, but puts all values in one batch. */
export function singleLeaderBatch(values: readonly string[], epoch: number, baseOffset: number): Buffer[] {
  const log = new Log({ configs: defaultLogConfig, startOffset: baseOffset });
  log.appendAsLeader(createBatch(values, 0), epoch, 0, 'client');
  return log.read(baseOffset, 2 ** 20, log.logEndOffset, true).records.map((bytes) => Buffer.from(bytes));
}

export class TestFollower {
  readonly timers = new Timers(0);
  readonly fetches: CapturedFetch[] = [];
  readonly log = new Log({ configs: defaultLogConfig });
  readonly partition: Partition;
  readonly fetcher: ReplicaFetcher;
  changeCount = 0;
  /** The current broker epoch of node 2. */
  brokerEpoch = 7;

  /** @param history The initial values in the log, by leader epoch. */
  constructor(history: Readonly<Record<number, readonly string[]>> = {}, leaderEpoch = 5) {
    for (const [epoch, values] of Object.entries(history)) {
      this.log.appendAsFollower(leaderBatches(values, Number(epoch), this.log.logEndOffset));
    }
    this.partition = this.createPartition(0, this.log);
    this.fetcher = new ReplicaFetcher(
      {
        nodeId: 2,
        configs: new BrokerConfigs({}),
        timers: this.timers,
        peers: {
          send: (_to, _api, _version, request, _timeoutMs, reply) => {
            this.fetches.push({ request: request as never, reply: (response) => reply(response as never) });
          },
        },
        brokerEpoch: () => this.brokerEpoch,
        clusterId: () => 'c',
      },
      1,
    );
    this.follow(leaderEpoch);
  }

  /** Creates a replica on node 2 that is not yet added to the fetcher. */
  createPartition(index: number, log = new Log({ configs: defaultLogConfig })): Partition {
    return new Partition(
      {
        nodeId: 2,
        now: () => this.timers.now,
        activeMs: () => this.timers.activeMs,
        replicaLagTimeMaxMs: 1_000,
        isEligible: () => true,
        getBrokerEpoch: () => 0,
        getLastFetchMs: () => 0,
        isAlive: () => true,
        admit: () => undefined,
        onChange: () => {
          this.changeCount += 1;
        },
        onHighWatermarkChange: () => {},
        alterIsr: () => {},
      },
      topic,
      index,
      log,
      0,
    );
  }

  /** Applies a metadata change that makes node 1 the leader in the given epoch, and starts fetching. */
  follow(leaderEpoch: number, partition = this.partition): void {
    partition.applyRegistration(createRegistration(leaderEpoch));
    this.fetcher.add(partition);
    this.fetcher.restart();
  }

  /** The most recent fetch request. */
  get latestFetch(): CapturedFetch {
    const fetch = this.fetches.at(-1);
    assert.ok(fetch !== undefined);
    return fetch;
  }

  get values(): readonly string[] {
    const { records } = this.log.read(this.log.logStartOffset, 2 ** 20, this.log.logEndOffset, true);
    return [...dataRecords(records)].map(({ value }) => decodeText(value));
  }
}

/** Returns the first partition in a fetch request. */
export function requestedPartition({ request }: CapturedFetch) {
  const partition = request.topics[0]?.partitions[0];
  assert.ok(partition !== undefined);
  return partition;
}

/** Returns the indexes of the partitions in a fetch request. */
export function requestedPartitionIds({ request }: CapturedFetch): readonly number[] {
  return request.topics.flatMap(({ partitions }) => partitions.map(({ partition }) => partition));
}

/** Responds with one partition. A `sessionId` of 0 means no session, so every fetch lists all partitions. */
export function respond(fetch: CapturedFetch, partition: Partial<PartitionResponse>, sessionId = 0): void {
  respondWithPartitions(fetch, [partition], sessionId);
}

export function respondWithPartitions(
  fetch: CapturedFetch,
  partitions: readonly Partial<PartitionResponse>[],
  sessionId: number,
): void {
  const defaults = {
    partitionIndex: 0,
    errorCode: 0,
    highWatermark: 0,
    abortedTransactions: null,
    records: [],
  };
  const partitionResponses = partitions.map((partition) => ({ ...defaults, ...partition }));
  fetch.reply({
    errorCode: 0,
    sessionId,
    responses:
      partitionResponses.length === 0
        ? []
        : [{ topic: '', topicId: topic.id, partitions: partitionResponses }],
  });
}

function createRegistration(leaderEpoch: number): PartitionRegistration {
  return {
    replicas: [1, 2],
    isr: [1, 2],
    elr: [],
    lastKnownElr: [],
    removingReplicas: [],
    addingReplicas: [],
    leader: 1,
    leaderRecoveryState: 0,
    leaderEpoch,
    partitionEpoch: leaderEpoch,
  };
}
