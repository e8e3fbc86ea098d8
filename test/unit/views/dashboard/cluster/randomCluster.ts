/** A cluster in simulated time that takes seeded random steps: faults, topic changes and rebalances. */
import type { Broker } from '../../../../../src/cluster/broker/broker.ts';
import { MetadataImage } from '../../../../../src/cluster/broker/controller/metadataImage.ts';
import { decodeMetadataRecord } from '../../../../../src/cluster/broker/controller/metadataRecord.ts';
import type { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { alterPartitionReassignmentsApi } from '../../../../../src/formats/protocol/messages/alterPartitionReassignments.ts';
import { consumerGroupHeartbeatApi } from '../../../../../src/formats/protocol/messages/consumerGroupHeartbeat.ts';
import { createTopicsApi } from '../../../../../src/formats/protocol/messages/createTopics.ts';
import { deleteTopicsApi } from '../../../../../src/formats/protocol/messages/deleteTopics.ts';
import { findCoordinatorApi } from '../../../../../src/formats/protocol/messages/findCoordinator.ts';
import { produceApi } from '../../../../../src/formats/protocol/messages/produce.ts';
import type { DecodedRecord } from '../../../../../src/formats/protocol/records.ts';
import { type Api, type Encodable, zeroUuid } from '../../../../../src/formats/protocol/schema.ts';
import { dataRecords } from '../../../../simulation/checkers/clusterInspector.ts';
import { seededRandom } from '../../../../simulation/seededRandom.ts';
import { SimulatedDisks } from '../../../../simulation/simulatedDisks.ts';
import { createBatch, TestCluster } from '../../../cluster/broker/testCluster.ts';

export const partitionIds = [0, 1, 2];

export class RandomCluster {
  readonly test: TestCluster;
  /** Replayed from the committed part of the metadata logs, independently of the brokers' images. */
  readonly metadata = new MetadataImage();
  readonly #random: () => number;
  readonly #members = new Map<string, { readonly epoch: number; readonly partitions: readonly number[] }>();

  constructor(seed: number, nodes: number, isOnDisk: boolean) {
    const random = seededRandom(seed);
    this.#random = seededRandom(seed);
    // Recovery recognizes the checkpoint of a deleted topic by the times of the files.
    let fileTimeMs = 0;
    const disks = new SimulatedDisks({ nodes, random, now: () => ++fileTimeMs, reopened: () => {} });
    const storage = isOnDisk ? { memory: disks.memory, openDisk: (id: number) => disks.open(id) } : {};
    const configs = { 'offsets.topic.replication.factor': String(Math.min(nodes, 3)) };
    this.test = TestCluster.started({ seed, nodes, configs, ...storage });
    this.test.createTopic(
      'orders',
      partitionIds.map(() => this.#pickReplicas()),
    );
    this.test.request(1, findCoordinatorApi, { coordinatorKeys: ['billing'] });
  }

  get coordinator(): number {
    return this.metadata.topicsByName.get('__consumer_offsets')?.partitions[0]?.leader ?? -1;
  }

  /** Returns the name of the action. */
  step(): string {
    const { cluster, network } = this.test;
    const nodeId = this.#pick(cluster.nodeIds);
    const brokersBefore = this.test.running;
    const actions = {
      kill: () => cluster.killNode(nodeId),
      stop: () => cluster.stopNode(nodeId),
      start: () => cluster.startNode(nodeId),
      isolate: () => network.injectFault(nodeId, { kind: 'isolated' }),
      slow: () => network.injectFault(nodeId, { kind: 'slow', delayMs: 80 }),
      healAll: () => {
        for (const id of cluster.nodeIds) network.clearFault(id);
      },
      startAll: () => {
        for (const id of cluster.nodeIds) cluster.startNode(id);
      },
      recreate: () =>
        this.#send(this.test.controllerId, deleteTopicsApi, {
          topics: [{ name: null, topicId: this.#topicId }],
          timeoutMs: 0,
        }),
      reassign: () => this.#reassign(),
      rebalance: () => this.#resizeGroup(),
    };
    const [name, run] = this.#pick(Object.entries(actions));
    run();
    this.#createMissingTopic();
    for (const [memberId, { epoch }] of this.#members) this.#heartbeat(memberId, epoch);
    this.test.advance(this.#pick([0, 50, 300, 1_200]));
    // A broker can commit records in the step in which it stops.
    for (const broker of [...brokersBefore, ...this.test.running]) this.#replayCommitted(broker);
    return name;
  }

  /** Publishes with acks=1. Returns true if the broker accepts the messages, as only a leader does. */
  publish(nodeId: number, index: number): boolean {
    const records = createBatch(this.#pick([['a'], ['b', 'c']]), this.test.now);
    const topicData = [{ name: '', topicId: this.#topicId, partitionData: [{ index, records }] }];
    const response = this.#send(nodeId, produceApi, { acks: 1, timeoutMs: 0, topicData });
    return response?.responses[0]?.partitionResponses[0]?.errorCode === 0;
  }

  /** Finds the end offset by decoding the messages on a disk. Returns null if it has no such log. */
  countEndOffset(nodeId: number, index: number): number | null {
    for (const { topicId, partition, log } of this.test.cluster.disk(nodeId).partitions)
      if (topicId === this.#topicId && partition === index)
        return log.logStartOffset + readRecords(log, log.logStartOffset, log.logEndOffset).length;
    return null;
  }

  get #topicId(): string {
    return this.metadata.topicsByName.get('orders')?.id ?? zeroUuid;
  }

  #replayCommitted({ nodeId, quorum }: Broker): void {
    const log = this.test.cluster.disk(nodeId).metadataLog;
    for (const { value, offset } of readRecords(log, this.metadata.offset + 1, quorum.highWatermark))
      if (value !== null) this.metadata.replay(decodeMetadataRecord(value), offset);
  }

  #createMissingTopic(): void {
    const assignments = partitionIds.map((partitionIndex) => ({
      partitionIndex,
      brokerIds: this.#pickReplicas(),
    }));
    const topics = [{ name: 'orders', numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
    this.#send(this.test.controllerId, createTopicsApi, { topics });
  }

  #reassign(): void {
    const partitions = [{ partitionIndex: this.#pick(partitionIds), replicas: this.#pickReplicas() }];
    this.#send(this.test.controllerId, alterPartitionReassignmentsApi, {
      topics: [{ name: 'orders', partitions }],
    });
  }

  #resizeGroup(): void {
    for (const memberId of ['a', 'b', 'c', 'd', 'e']) {
      if (this.#random() < 0.3) {
        this.#heartbeat(memberId, -1);
        this.#members.delete(memberId);
      } else if (!this.#members.has(memberId)) this.#heartbeat(memberId, 0);
    }
  }

  /** A member without an immediate and successful response joins again in the next step. */
  #heartbeat(memberId: string, memberEpoch: number): void {
    const partitions = this.#members.get(memberId)?.partitions ?? [];
    const response = this.#send(this.coordinator, consumerGroupHeartbeatApi, {
      groupId: 'billing',
      memberId,
      memberEpoch,
      rebalanceTimeoutMs: 5_000,
      subscribedTopicNames: ['orders'],
      topicPartitions: partitions.length === 0 ? [] : [{ topicId: this.#topicId, partitions }],
    });
    const assigned = response?.assignment?.topicPartitions.flatMap((topic) => topic.partitions);
    if (response?.errorCode === 0)
      this.#members.set(memberId, { epoch: response.memberEpoch, partitions: assigned ?? partitions });
    else this.#members.set(memberId, { epoch: 0, partitions: [] });
  }

  /** Returns the response only if it takes no time. */
  #send<A extends Api>(nodeId: number, api: A, body: Encodable<A['request']>) {
    if (!this.test.running.some((broker) => broker.nodeId === nodeId)) return undefined;
    return this.test.client(nodeId).sendRequest(api, body).response;
  }

  #pickReplicas(): readonly number[] {
    const { nodeIds } = this.test.cluster;
    const first = this.#pick(nodeIds) - 1;
    return [...nodeIds.slice(first), ...nodeIds.slice(0, first)].slice(0, 3);
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.#random() * items.length)] as Item;
  }
}

function readRecords(log: Log, start: number, end: number): readonly DecodedRecord[] {
  if (start >= end) return [];
  const { records, nextOffset } = log.read(start, 2 ** 30, end, true);
  if (nextOffset <= start) throw new Error(`The log has no records from ${start} to ${end}.`);
  return [...dataRecords(records), ...readRecords(log, nextOffset, end)];
}
