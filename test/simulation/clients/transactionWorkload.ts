/**
 * The transactional workload. For each of two topics, a series of producers shares one transactional ID. A
 * pipeline processes each topic's committed messages: one with processors that take over a transactional ID,
 * the other with group members.
 */
import { zeroUuid } from '../../../src/formats/protocol/schema.ts';
import type { ClusterInspector } from '../checkers/clusterInspector.ts';
import { TransactionChecker } from '../checkers/transactionChecker.ts';
import type { FaultProfile } from '../faultProfiles.ts';
import type { Admin, NewTopic } from './admin.ts';
import { type ClientHost, randomInt, schedule } from './clientHost.ts';
import { ConsumerGroup, type GroupProtocol } from './consumerGroup.ts';
import { createExactlyOnceWork } from './memberProcessing.ts';
import { ProcessingPipeline, type Workers } from './processingPipeline.ts';
import { Takeovers } from './takeovers.ts';
import { Transactor, type TransactorOptions } from './transactor.ts';

const partitions = 2;
/** The maximum time until the next producer takes over a transactional ID. */
const maxTakeoverIntervalMs = 5_000;

/** The protocols of a consumer group: classic, KIP-848, or both as in a migration. */
const consumerProtocolSets: readonly (readonly GroupProtocol[])[] = [
  ['classic'],
  ['consumer'],
  ['classic', 'consumer'],
];
/** A Kafka Streams application with `exactly_once_v2`. */
const streamsProtocolSets: readonly (readonly GroupProtocol[])[] = [['streams']];

interface TransactorSlot {
  readonly options: TransactorOptions;
  current: Transactor | undefined;
  /** Producers that were replaced but are still running. */
  readonly zombies: Transactor[];
}

export class TransactionWorkload {
  readonly #host: ClientHost;
  readonly #inspector: ClusterInspector;
  readonly #topics: readonly NewTopic[];
  readonly #slots: readonly TransactorSlot[];
  readonly #pipelines: readonly ProcessingPipeline[];
  #nextTransactorNumber = 0;
  #finishing = false;

  /** @param withStreams Whether the processing group is a Kafka Streams application. */
  constructor(host: ClientHost, inspector: ClusterInspector, { nodes }: FaultProfile, withStreams = false) {
    this.#host = host;
    this.#inspector = inspector;
    const replicas = Math.min(3, nodes);
    const minInsyncReplicas = Math.min(2, replicas);
    const createTopicSpec = (name: string): NewTopic => ({ name, partitions, replicas, minInsyncReplicas });
    this.#topics = ['transfers', 'refunds'].map(createTopicSpec);
    const [receipts, repayments] = ['receipts', 'repayments'].map(createTopicSpec) as [NewTopic, NewTopic];
    const protocolSets = withStreams ? streamsProtocolSets : consumerProtocolSets;
    this.#pipelines = [
      new ProcessingPipeline(
        host,
        inspector,
        'transfers',
        receipts,
        createTakeoverWorkers(host, 'transfers', receipts),
      ),
      new ProcessingPipeline(
        host,
        inspector,
        'refunds',
        repayments,
        createGroupWorkers(host, 'refunds', repayments, protocolSets),
      ),
    ];
    this.#slots = this.#topics.map(({ name }) => ({
      options: {
        transactionalId: name,
        topic: name,
        partitions,
        group: `group of ${name}`,
        source: name,
        checker: new TransactionChecker(inspector, host.transactions, name, partitions),
      },
      current: undefined,
      zombies: [],
    }));
  }

  start(admin: Admin): void {
    this.#slots.forEach((slot, index) => {
      const topic = this.#topics[index];
      if (topic !== undefined) admin.ensureTopic(topic, () => this.#takeOver(slot));
    });
    for (const pipeline of this.#pipelines) pipeline.start(admin);
  }

  finish(): void {
    this.#finishing = true;
    for (const pipeline of this.#pipelines) pipeline.finish();
    for (const { current, zombies } of this.#slots)
      for (const transactor of [...zombies, current]) transactor?.finish();
  }

  get isSettled(): boolean {
    return (
      this.#slots.every(({ current }) => current?.isIdle !== false) &&
      this.#topics.every(({ name }) => this.#isStable(name)) &&
      this.#pipelines.every((pipeline) => pipeline.isSettled)
    );
  }

  checkFinalState(): void {
    for (const { options } of this.#slots) {
      options.checker.checkFinalState(this.#committedOffset(options));
      this.#host.note(`${options.checker.committed} transactions of ${options.topic} were committed`);
    }
    for (const pipeline of this.#pipelines) pipeline.checkFinalState();
  }

  close(): void {
    for (const pipeline of this.#pipelines) pipeline.close();
    for (const { current, zombies } of this.#slots)
      for (const transactor of [...zombies, current]) transactor?.crash();
  }

  /** Starts a new producer. The previous one either crashes or keeps running for a while. */
  #takeOver(slot: TransactorSlot): void {
    if (this.#finishing) return;
    const { current } = slot;
    if (current !== undefined && randomInt(this.#host, 2) === 0) current.crash();
    else if (current !== undefined) slot.zombies.push(current);
    for (const transactor of slot.zombies) transactor.finish();
    slot.current = new Transactor(this.#host, `transactor${this.#nextTransactorNumber++}`, slot.options);
    slot.current.start();
    schedule(this.#host, 1 + randomInt(this.#host, maxTakeoverIntervalMs), () => this.#takeOver(slot));
  }

  /** Returns true if the topic has no open transaction. */
  #isStable(topic: string): boolean {
    return Array.from({ length: partitions }, (_, index) =>
      this.#inspector.leaderReplica(topic, index),
    ).every((partition) => partition?.lastStableOffset === partition?.log.logEndOffset);
  }

  #committedOffset({ group, topic }: TransactorOptions): number {
    let offset = -1;
    for (const nodeId of this.#inspector.cluster.nodeIds) {
      const { shard } = this.#inspector.cluster.broker(nodeId)?.groups.find(group) ?? {};
      const request = {
        groupId: group,
        memberId: null,
        memberEpoch: -1,
        topics: [{ name: topic, topicId: zeroUuid, partitionIndexes: [0] }],
      };
      shard?.fetchOffsets(request, { apiVersion: 8, requireStable: false }, ({ topics }) => {
        offset = topics[0]?.partitions[0]?.committedOffset ?? -1;
      });
    }
    return offset;
  }
}

function createTakeoverWorkers(host: ClientHost, source: string, topic: NewTopic): Workers {
  const { name, partitions } = topic;
  const reads = Array.from({ length: partitions }, (_, index) => index);
  const group = `group of ${name}`;
  return new Takeovers(host, { transactionalId: name, topic: name, partitions, group, source, reads });
}

/** @param protocolSets The protocol combinations, of which one is chosen at random. */
function createGroupWorkers(
  host: ClientHost,
  source: string,
  topic: NewTopic,
  protocolSets: readonly (readonly GroupProtocol[])[],
): Workers {
  const protocols = protocolSets[randomInt(host, protocolSets.length)] ?? [];
  const group = `group of ${topic.name}`;
  return new ConsumerGroup(host, {
    group,
    topic: source,
    partitions,
    protocols,
    work: createExactlyOnceWork(topic),
  });
}
