/**
 * Runs a whole cluster in simulated time, with persistent disks, an unreliable network, wire protocol
 * clients, faults and checkers. One run is called a history. The same seed always produces the same history.
 */
import { createHash } from 'node:crypto';
import { Cluster } from '../../src/cluster/broker/cluster.ts';
import { BrokerConfigs } from '../../src/cluster/broker/config/configs.ts';
import {
  coordinatorPartition,
  offsetsTopicName,
} from '../../src/cluster/broker/group/coordinatorPartition.ts';
import type { GroupEvent } from '../../src/cluster/broker/group/groupEvents.ts';
import type { ProduceRequest } from '../../src/cluster/broker/handlers/00-produce.ts';
import type { MessageSerializer } from '../../src/cluster/broker/peers.ts';
import { Timers } from '../../src/cluster/broker/timers.ts';
import { fetchSnapshotApi } from '../../src/formats/protocol/messages/fetchSnapshot.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { ClusterInspector, dataRecords, decodeText } from './checkers/clusterInspector.ts';
import { CompactionChecker } from './checkers/compactionChecker.ts';
import { DeletionTracker } from './checkers/deletionTracker.ts';
import { FastRejoinChecker } from './checkers/fastRejoinChecker.ts';
import { LeadershipChecker } from './checkers/leadershipChecker.ts';
import { MetadataChecker } from './checkers/metadataChecker.ts';
import { OffsetsChecker } from './checkers/offsetsChecker.ts';
import { OwnerChecker } from './checkers/ownerChecker.ts';
import { RecordsChecker } from './checkers/recordsChecker.ts';
import { ReplicaChecker } from './checkers/replicaChecker.ts';
import { ReplicaWatcher } from './checkers/replicaWatcher.ts';
import { check } from './checkers/safetyViolation.ts';
import { TransactionLedger } from './checkers/transactionLedger.ts';
import type { ClientHost } from './clients/clientHost.ts';
import { ClientNetwork } from './clients/clientNetwork.ts';
import { Workload, type WorkloadExtras } from './clients/workload.ts';
import { FaultInjector } from './faultInjector.ts';
import { type FaultProfile, selectFaultProfile, selectMilderFaultProfile } from './faultProfiles.ts';
import { seededRandom } from './seededRandom.ts';
import { serializingCarrier } from './serializingCarrier.ts';
import { SimulatedDisks } from './simulatedDisks.ts';
import { SimulatedNetwork } from './simulatedNetwork.ts';
import { SimulatedOverflow } from './simulatedOverflow.ts';

export interface SimulationOptions extends WorkloadExtras {
  readonly seed: number;
  /** The simulated time with faults. The recovery time is additional. */
  readonly durationMs: number;
  /** If set, the cluster is temporary, and the logs that exceed this limit go to files. */
  readonly memoryLimitBytes?: number | undefined;
  /** The default `retention.bytes`, which is checked often. Unlimited if omitted. */
  readonly retentionBytes?: number | undefined;
  /** If set, the brokers read the batches that exceed this cache from their files. */
  readonly cacheBytes?: number | undefined;
}

export interface SimulationResult {
  /** The hash of the trace. */
  readonly hash: string;
  /** One event per line. */
  readonly trace: readonly string[];
  readonly acknowledgedRecords: number;
  /** The number of partitions with an acknowledged DeleteRecords request. */
  readonly deletions: number;
  /** How often a node lost power. */
  readonly powerCuts: number;
  readonly fileReads: number;
  /** The number of segments that were repaired after a faulty read. */
  readonly readRepairs: number;
  readonly elections: number;
  readonly controllers: number;
  readonly generations: number;
  /**
   * The number of FetchSnapshot requests, which nodes send when the metadata log no longer has the records
   * they need.
   */
  readonly snapshotFetches: number;
  /** How often a compacted partition was read from start to end. */
  readonly replays: number;
  /** The number of records that compaction removed. */
  readonly removedRecords: number;
  /** The total simulated time, including the recovery. */
  readonly simulatedMs: number;
  /** The time from the end of the faults until the cluster had fully recovered. */
  readonly recoveryMs: number;
}

/** The error of a failed history, with the trace up to the failure. */
export class SimulationFailure extends Error {
  override readonly name = 'SimulationFailure';
  readonly trace: readonly string[];

  constructor(cause: unknown, trace: readonly string[]) {
    super(cause instanceof Error ? cause.message : String(cause), { cause });
    this.trace = trace;
  }
}

const startMs = 1_700_000_000_000;
/** The time limit for each step of the startup and the recovery. */
const recoveryTimeoutMs = 60_000;
/** Longer than any request may wait. */
const drainMs = 3_000;
const maxOverflowDelayMs = 20;
/** Small enough that most reads use the files. */
const overflowCacheBytes = 20_000;

/** Timeouts are far shorter than in production, so that a simulated minute contains many elections. */
const configs = {
  'broker.heartbeat.interval.ms': '100',
  'broker.session.timeout.ms': '700',
  'controller.quorum.election.timeout.ms': '200',
  'controller.quorum.fetch.timeout.ms': '400',
  'replica.fetch.wait.max.ms': '150',
  'replica.lag.time.max.ms': '600',
  'group.consumer.heartbeat.interval.ms': '150',
  'group.consumer.session.timeout.ms': '900',
  'group.consumer.assignment.interval.ms': '0',
  'group.streams.heartbeat.interval.ms': '150',
  'group.streams.session.timeout.ms': '900',
  'group.streams.assignment.interval.ms': '0',
  'group.streams.initial.rebalance.delay.ms': '50',
  'group.streams.num.standby.replicas': '1',
  'group.initial.rebalance.delay.ms': '50',
  'group.min.session.timeout.ms': '100',
  'offsets.topic.num.partitions': '3',
  'transaction.state.log.num.partitions': '2',
  'group.share.heartbeat.interval.ms': '150',
  'group.share.session.timeout.ms': '900',
  'group.share.min.record.lock.duration.ms': '1000',
  'group.share.record.lock.duration.ms': '1000',
  // High enough that no record reaches the delivery limit.
  'group.share.max.delivery.count.limit': '25',
  'group.share.delivery.count.limit': '25',
  'share.coordinator.state.topic.num.partitions': '2',
  // Low enough that a node needs a snapshot after it was down or isolated for a while.
  'metadata.log.max.record.bytes.between.snapshots': '500',
  'metadata.log.segment.bytes': '300',
  'metadata.max.retention.bytes': '1',
  'log.cleaner.backoff.ms': '200',
  'log.cleaner.min.cleanable.ratio': '0.1',
  // Roll often, so that the cleaner has closed segments to compact.
  'log.roll.ms': '700',
};

/**
 * Runs one history.
 * @throws SimulationFailure
 */
export function simulate(options: SimulationOptions): SimulationResult {
  const simulator = new ClusterSimulator(options);
  try {
    return simulator.run();
  } catch (error) {
    throw new SimulationFailure(error, simulator.trace);
  }
}

class ClusterSimulator {
  readonly trace: string[] = [];
  readonly #options: SimulationOptions;
  readonly #profile: FaultProfile;
  readonly #timers = new Timers(startMs);
  readonly #network: SimulatedNetwork;
  readonly #clients: ClientNetwork;
  readonly #disks: SimulatedDisks | undefined;
  readonly #overflow: SimulatedOverflow | undefined;
  readonly #cluster: Cluster;
  readonly #inspector: ClusterInspector;
  readonly #records: RecordsChecker;
  readonly #owners = new OwnerChecker();
  readonly #fastRejoin = new FastRejoinChecker();
  readonly #offsets: OffsetsChecker;
  readonly #compaction: CompactionChecker;
  readonly #leadership: LeadershipChecker;
  readonly #metadata: MetadataChecker;
  readonly #replicas: ReplicaWatcher;
  readonly #faults: FaultInjector;
  readonly #workload: Workload;
  #clockJumpMs = 0;
  #haveFaultsEnded = false;
  #stepsAtCurrentTime = 0;
  #snapshotFetches = 0;

  constructor(options: SimulationOptions) {
    this.#options = options;
    const { seed, memoryLimitBytes, retentionBytes } = options;
    const needsMilderFaults = options.transactions || options.deadLetters;
    const profile = needsMilderFaults ? selectMilderFaultProfile(seed) : selectFaultProfile(seed);
    // A temporary cluster does not survive a power cut.
    this.#profile = memoryLimitBytes === undefined ? profile : { ...profile, powerCuts: false };
    // Each component has its own random stream, so that adding a client does not change the draws of the
    // others.
    const stream = (salt: number): (() => number) => seededRandom(seed * 7919 + salt);
    this.#network = new SimulatedNetwork(startMs, stream(1));
    const hasFiles = this.#profile.powerCuts || options.cacheBytes !== undefined;
    this.#disks = hasFiles ? this.#createDisks(stream(6)) : undefined;
    const disks = this.#disks;
    if (memoryLimitBytes !== undefined) this.#overflow = this.#createOverflow(memoryLimitBytes, stream(7));
    this.#cluster = new Cluster({
      endpoints: Array.from({ length: this.#profile.nodes }, (_, index) => ({
        host: '127.0.0.1',
        port: 9092 + index,
      })),
      configs: new BrokerConfigs({
        ...configs,
        'offsets.topic.replication.factor': String(Math.min(3, this.#profile.nodes)),
        'share.coordinator.state.topic.replication.factor': String(Math.min(3, this.#profile.nodes)),
        'share.coordinator.state.topic.min.isr': String(Math.min(2, this.#profile.nodes)),
        ...(options.fastRejoin ? { 'eddy.fast.rejoin': 'true' } : {}),
        ...(retentionBytes !== undefined && {
          'log.retention.bytes': String(retentionBytes),
          'log.retention.check.interval.ms': '300',
        }),
        ...(this.#profile.powerCuts ? { 'min.insync.replicas': '2' } : {}),
      }),
      now: startMs,
      random: stream(2),
      network: this.#network,
      messageSerializer: this.#createCountingCarrier(),
      observer: { groupEvent: (event) => this.#onGroupEvent(event) },
      ...this.#overflow?.clusterOptions,
      ...(disks === undefined ? {} : { memory: disks.memory, openDisk: (nodeId) => disks.open(nodeId) }),
    });
    this.#clients = new ClientNetwork({ cluster: this.#cluster, timers: this.#timers, random: stream(3) });
    this.#clients.onGroupClientClosed = (groupId, clientId, cause) =>
      this.#fastRejoin.onClientClosed(groupId, clientId, cause, this.#timers.now);
    this.#inspector = new ClusterInspector(this.#cluster);
    this.#records = new RecordsChecker(
      this.#inspector,
      new DeletionTracker(this.#inspector, retentionBytes !== undefined),
      (topic) => this.#workload.minInsyncReplicas(topic),
    );
    this.#offsets = new OffsetsChecker(this.#inspector);
    this.#compaction = new CompactionChecker(this.#inspector);
    this.#metadata = new MetadataChecker(this.#inspector);
    this.#leadership = this.#createLeadershipChecker();
    const observers = [this.#leadership, new ReplicaChecker(this.#inspector), this.#compaction];
    this.#replicas = new ReplicaWatcher(this.#inspector, observers);
    this.#faults = this.#createFaultInjector(stream(4));
    const host = this.#createClientHost(stream(5));
    this.#workload = new Workload(host, this.#inspector, this.#profile, options);
    this.#cluster.onNodeStopped = (nodeId) => this.#faults.onNodeStopped(nodeId);
  }

  run(): SimulationResult {
    this.#note(this.#profile.name);
    this.#cluster.start();
    this.#waitFor('the cluster starts', () => this.#cluster.isReady);
    this.#workload.start();
    this.#waitFor('the topics are created', () => this.#workload.isReady);
    this.#faults.start();
    this.#runUntil(this.#timers.now + this.#options.durationMs, () => false);
    const recoveryMs = this.#recover();
    return {
      hash: createHash('sha256').update(this.trace.join('\n')).digest('hex'),
      trace: this.trace,
      acknowledgedRecords: this.#records.acknowledgedRecords,
      deletions: this.#records.removals.acknowledgedDeletions,
      powerCuts: this.#inspector.powerCuts.count,
      fileReads: (this.#overflow ?? this.#disks?.reads)?.readCount ?? 0,
      readRepairs: this.#disks?.reads?.repairCount ?? 0,
      elections: this.#leadership.elections,
      controllers: this.#leadership.controllerEpochs,
      generations: this.#owners.generations,
      snapshotFetches: this.#snapshotFetches,
      replays: this.#compaction.replays,
      removedRecords: this.#compaction.removedRecords,
      simulatedMs: this.#timers.now - startMs,
      recoveryMs,
    };
  }

  /**
   * Stops the faults, waits for the cluster to recover, and runs the final checks. Returns the recovery time.
   */
  #recover(): number {
    const from = this.#timers.now;
    this.#note('the faults end');
    this.#faults.end();
    this.#haveFaultsEnded = true;
    // Wait longer than any message delay, because a delayed message from before still counts as a fault.
    this.#runUntil(from + 2_000, () => false);
    const stableSinceMs = this.#timers.now;
    this.#clients.onRequestTimeout = (description, since) =>
      check(since < stableSinceMs, `${description} has waited since ${since - startMs}`);
    this.#workload.finish();
    this.#waitFor('all replicas are in sync', () => this.#cluster.isReady && this.#allInSync());
    this.#waitFor('every record is acknowledged', () => this.#workload.isDelivered);
    this.#waitFor('everything is consumed', () => this.#workload.isConsumed);
    this.#checkSurvivesOneCrash();
    // A delayed request can still start a reassignment, and a transaction can time out. The final checks
    // compare whole logs, so all conditions must hold at the same time.
    this.#waitFor(
      'everything is replicated, committed and consumed',
      () => this.#allInSync() && this.#allCommitted() && this.#workload.isConsumed,
    );
    this.#records.checkFinalState();
    this.#offsets.checkFinalState();
    this.#compaction.checkFinalState();
    this.#workload.checkFinalState();
    const recoveryMs = this.#timers.now - from;
    this.#checkNoPendingRequests();
    return recoveryMs;
  }

  /**
   * Kills one node of the healthy cluster. The others must take over, and the node must rejoin the ISR after
   * its restart.
   */
  #checkSurvivesOneCrash(): void {
    const { nodeIds } = this.#cluster;
    const nodeId = nodeIds[this.#options.seed % nodeIds.length];
    if (nodeId === undefined || nodeIds.length < 3) return;
    this.#note(`kill ${nodeId} in the healthy cluster`);
    this.#cluster.killNode(nodeId);
    this.#clients.disconnectNode(nodeId);
    this.#waitFor(`the cluster fails over from ${nodeId}`, () => !this.#isFailoverPending(nodeId));
    this.#cluster.startNode(nodeId);
    this.#waitFor('all replicas are in sync again', () => this.#cluster.isReady && this.#allInSync());
  }

  #isFailoverPending(nodeId: number): boolean {
    const topics = [...(this.#inspector.image?.topicsByName.values() ?? [])];
    const hasController = this.#cluster.nodeIds.some(
      (other) => this.#cluster.broker(other)?.controller !== undefined,
    );
    return (
      !hasController || topics.some(({ partitions }) => partitions.some(({ leader }) => leader === nodeId))
    );
  }

  /** Closes all clients, then checks that only one fetch per follower still waits in the purgatory. */
  #checkNoPendingRequests(): void {
    this.#workload.close();
    this.#runUntil(this.#timers.now + drainMs, () => false);
    const followers = this.#cluster.nodeIds.length - 1;
    for (const nodeId of this.#cluster.nodeIds) {
      const watched = this.#cluster.broker(nodeId)?.purgatory.watchedKeys ?? 0;
      check(
        watched <= followers,
        `${nodeId} has ${followers} followers, but ${watched} watched purgatory keys`,
      );
    }
  }

  #waitFor(description: string, done: () => boolean): void {
    this.#runUntil(this.#timers.now + recoveryTimeoutMs, done);
    check(done(), `${description}: not within ${recoveryTimeoutMs / 1000} s`);
    this.#note(description);
  }

  #runUntil(end: number, done: () => boolean): void {
    while (!done()) {
      const next = Math.min(this.#cluster.nextDeadline() ?? end, this.#timers.nextDeadline() ?? end);
      if (next > end) return;
      // Clocks have a resolution of one millisecond.
      this.#step(Math.max(this.#timers.now, Math.ceil(next)) + this.#clockJumpMs);
      if (this.#timers.now >= end) return;
    }
  }

  #step(now: number): void {
    this.#clockJumpMs = 0;
    this.#stepsAtCurrentTime = now === this.#timers.now ? this.#stepsAtCurrentTime + 1 : 0;
    check(this.#stepsAtCurrentTime < 10_000, 'simulated time does not advance');
    this.#cluster.advanceTo(now);
    this.#timers.advanceTo(now);
    this.#leadership.poll();
    this.#replicas.poll();
    this.#metadata.poll();
  }

  #allInSync(): boolean {
    const topics = [...(this.#inspector.image?.topicsByName.values() ?? [])];
    return topics.every(({ partitions }) =>
      partitions.every(({ leader, isr, replicas }) => leader !== -1 && isr.length === replicas.length),
    );
  }

  #allCommitted(): boolean {
    const brokers = this.#cluster.nodeIds.map((nodeId) => this.#cluster.broker(nodeId));
    return brokers.every(
      (broker) =>
        broker !== undefined &&
        broker.image.offset === this.#inspector.image?.offset &&
        [...broker.replicas.all()].every(
          (partition) =>
            partition.highWatermark === partition.log.logEndOffset &&
            partition.leaderEpoch ===
              this.#inspector.image?.partition(partition.topic.id, partition.index)?.leaderEpoch,
        ),
    );
  }

  #onGroupEvent(event: GroupEvent): void {
    if (event.type !== 'fastRejoin') return;
    this.#note(`fast rejoin removes ${event.clientId} of ${event.groupId}`);
    this.#fastRejoin.onRemoved(event.groupId, event.clientId, this.#timers.now);
  }

  #createCountingCarrier(): MessageSerializer {
    return {
      ...serializingCarrier,
      request: (api, version, body) => {
        if (api.key === fetchSnapshotApi.key) {
          this.#snapshotFetches += 1;
          this.#note('a node fetches a metadata snapshot');
        }
        if (api.key === produceApi.key) this.#onDeadLettersSent(body as ProduceRequest);
        return serializingCarrier.request(api, version, body);
      },
    };
  }

  /** Nodes send Produce requests only for dead letters. */
  #onDeadLettersSent({ topicData: [topic] }: ProduceRequest): void {
    const [data] = topic?.partitionData ?? [];
    if (topic === undefined || !data?.records) return;
    const [record] = dataRecords([data.records].flat());
    const [sourceTopic = '', sourcePartition] = record?.headers.map(({ value }) => decodeText(value)) ?? [];
    const sender = this.#inspector.registration(sourceTopic, Number(sourcePartition))?.leader ?? -1;
    const receiver = this.#inspector.image?.partition(topic.topicId, data.index)?.leader ?? -1;
    if (sender !== -1 && receiver !== -1) this.#faults.onDeadLetterSent(sender, receiver);
  }

  #createLeadershipChecker(): LeadershipChecker {
    return new LeadershipChecker(this.#inspector, {
      elected: (topic, partition, nodeId, leaderEpoch) => {
        this.#note(`${nodeId} leads ${topic}-${partition} in epoch ${leaderEpoch}`);
        this.#faults.onElected(nodeId);
      },
      committed: (nodeId) => this.#faults.onCommitted(nodeId),
      truncated: (leaderId) => this.#faults.onTruncated(leaderId),
      controller: (nodeId, quorumEpoch) => {
        this.#note(`${nodeId} is the controller of epoch ${quorumEpoch}`);
        this.#faults.onElected(nodeId);
      },
    });
  }

  #createDisks(random: () => number): SimulatedDisks {
    const { cacheBytes } = this.#options;
    const schedule = (delayMs: number, run: () => void): void => {
      this.#timers.schedule(this.#timers.now + delayMs, run);
    };
    const pause = (ms: number): void => {
      if (!this.#haveFaultsEnded) this.#clockJumpMs = Math.max(this.#clockJumpMs, ms);
    };
    return new SimulatedDisks({
      reads: cacheBytes === undefined ? undefined : { cacheBytes, random, schedule, pause },
      nodes: this.#profile.nodes,
      now: () => this.#timers.now,
      random,
      reopened: (nodeId, before, after) => {
        const { powerCuts } = this.#inspector;
        if (powerCuts.isDamaged(nodeId)) this.#leadership.markDamaged(nodeId);
        powerCuts.onReopened(nodeId, before, after);
      },
    });
  }

  #createOverflow(memoryLimitBytes: number, random: () => number): SimulatedOverflow {
    const schedule = (write: () => void): void => {
      this.#timers.schedule(this.#timers.now + Math.ceil(random() * maxOverflowDelayMs), write);
    };
    return new SimulatedOverflow({ memoryLimitBytes, cacheBytes: overflowCacheBytes, schedule });
  }

  #createFaultInjector(random: () => number): FaultInjector {
    const inspector = this.#inspector;
    return new FaultInjector(
      {
        cluster: this.#cluster,
        timers: this.#timers,
        network: this.#network,
        clients: this.#clients,
        disks: this.#profile.powerCuts ? this.#disks : undefined,
        powerCuts: this.#inspector.powerCuts,
        get image() {
          return inspector.image;
        },
        random,
        note: (event) => this.#note(event),
        pickPartitionLeader: () => this.#pickPartitionLeader(random),
        jumpClock: (ms) => {
          this.#clockJumpMs += ms;
        },
      },
      this.#profile,
    );
  }

  #pickPartitionLeader(random: () => number): (() => number) | undefined {
    const topics = [...(this.#inspector.image?.topicsByName.values() ?? [])];
    const topic = topics[Math.floor(random() * topics.length)];
    if (topic === undefined) return undefined;
    const partition = Math.floor(random() * topic.partitions.length);
    return () => this.#inspector.registration(topic.name, partition)?.leader ?? -1;
  }

  #createClientHost(random: () => number): ClientHost {
    return {
      timers: this.#timers,
      network: this.#clients,
      nodeIds: this.#cluster.nodeIds,
      records: this.#records,
      owners: this.#owners,
      offsets: this.#offsets,
      compaction: this.#compaction,
      transactions: new TransactionLedger(),
      random,
      note: (event) => this.#note(event),
      leaderEpoch: (nodeId, topic, partition) => this.#leaderEpoch(nodeId, topic, partition),
      isCompactedAway: (replica, producerId, baseSequence) => {
        const sequences = this.#inspector.baseSequences(replica, producerId);
        const isMissing =
          !sequences.includes(baseSequence) && sequences.some((other) => other > baseSequence);
        return isMissing && this.#inspector.isCompacted(replica.topic);
      },
      coordinatorEpoch: (nodeId, groupId) => {
        const partitions = this.#inspector.image?.topicsByName.get(offsetsTopicName)?.partitions.length;
        if (partitions === undefined) return undefined;
        return this.#leaderEpoch(nodeId, offsetsTopicName, coordinatorPartition(groupId, partitions));
      },
    };
  }

  #leaderEpoch(nodeId: number, topic: string, partition: number): number | undefined {
    const registration = this.#inspector.registration(topic, partition);
    return registration?.leader === nodeId ? registration.leaderEpoch : undefined;
  }

  #note(event: string): void {
    this.trace.push(`${this.#timers.now - startMs} ${event}`);
  }
}
