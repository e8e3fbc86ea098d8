/**
 * The clients of a simulated cluster. They use two regular topics and a compacted one. There are idempotent
 * producers that sometimes crash, acks=1 producers, standalone consumers, replayers and a group with changing
 * members. Admin clients create and delete topics, delete records and reassign partitions.
 */
import type { ClusterInspector } from '../checkers/clusterInspector.ts';
import { check } from '../checkers/safetyViolation.ts';
import type { FaultProfile } from '../faultProfiles.ts';
import { Admin, type NewTopic } from './admin.ts';
import { ClassicMember } from './classicMember.ts';
import { type ClientHost, randomInt, schedule } from './clientHost.ts';
import { Consumer } from './consumer.ts';
import { ConsumerGroup } from './consumerGroup.ts';
import { countedContent } from './countedContent.ts';
import { keyedContent } from './keyedContent.ts';
import { NoiseProducer } from './noiseProducer.ts';
import { Producer } from './producer.ts';
import { Reassigner } from './reassigner.ts';
import { RecordsDeleter } from './recordsDeleter.ts';
import { Replayer } from './replayer.ts';
import { ShareGroup } from './shareGroup.ts';
import { TransactionWorkload } from './transactionWorkload.ts';

const groupName = 'billing';
const maxMembers = 4;
/** The maximum time between two client starts or stops. */
const maxChurnIntervalMs = 4_000;

/** Returns the topics of a fault profile. Replica counts are capped at the number of nodes. */
function createTopicSpecs({
  nodes,
  replicas: requestedReplicas,
  minInsyncReplicas,
  powerCuts,
}: FaultProfile) {
  const replicas = Math.min(requestedReplicas, nodes);
  const orders: NewTopic = {
    name: 'orders',
    partitions: 3,
    replicas,
    minInsyncReplicas: Math.min(replicas, minInsyncReplicas),
  };
  const paymentsMinIsr = powerCuts ? 2 : 1;
  const payments: NewTopic = { name: 'payments', partitions: 2, replicas, minInsyncReplicas: paymentsMinIsr };
  const accounts: NewTopic = {
    name: 'accounts',
    partitions: 2,
    replicas,
    minInsyncReplicas: Math.min(2, replicas),
    configs: { 'cleanup.policy': 'compact', 'segment.ms': '300' },
  };
  return { orders, payments, accounts };
}

/** Optional clients that only some histories include. */
export interface WorkloadExtras {
  /** Adds transactional producers and exactly-once pipelines. */
  readonly transactions?: boolean;
  /** Adds a group that uses the consumer protocol (KIP-848). */
  readonly consumerGroup?: boolean;
  /** Adds a share group. */
  readonly shareGroup?: boolean;
  /** Adds a share group whose failed records go to a dead-letter topic. */
  readonly deadLetters?: boolean;
  /** Adds a Kafka Streams application. With `transactions`, a second one processes messages exactly once. */
  readonly streamsGroup?: boolean;
  /** Turns on `eddy.fast.rejoin`. */
  readonly fastRejoin?: boolean;
}

/** Returns the default extras of a seed: transactions, one kind of group, and sometimes fast rejoin. */
export function defaultExtras(seed: number): WorkloadExtras {
  const kind = seed % 3;
  return {
    transactions: true,
    consumerGroup: kind === 0,
    shareGroup: kind === 1,
    streamsGroup: kind === 2,
    fastRejoin: seed % 4 === 0,
  };
}

export class Workload {
  readonly #host: ClientHost;
  readonly #inspector: ClusterInspector;
  readonly #admin: Admin;
  readonly #reassigner: Reassigner;
  readonly #noiseProducers: readonly NoiseProducer[];
  readonly #deleter: RecordsDeleter;
  readonly #replayers: readonly Replayer[];
  readonly #consumers: readonly { readonly topic: string; readonly consumer: Consumer }[];
  readonly #orders: NewTopic;
  readonly #payments: NewTopic;
  readonly #accounts: NewTopic;
  readonly #topics: readonly NewTopic[];
  readonly #maxBatchRecords: number;
  /** Slows the other producers down in histories that focus on transactions. */
  readonly #intervalFactor: number;
  #producers: { readonly producer: Producer; readonly topic: NewTopic }[] = [];
  #members: ClassicMember[] = [];
  readonly #transactions: TransactionWorkload | undefined;
  /** The groups in addition to the classic one. */
  readonly #groups: readonly ConsumerGroup[];
  readonly #shareGroup: ShareGroup | undefined;
  #createdTopics = 0;
  #nextClientNumber = 0;
  #finishing = false;

  constructor(host: ClientHost, inspector: ClusterInspector, profile: FaultProfile, extras: WorkloadExtras) {
    this.#transactions = extras.transactions
      ? new TransactionWorkload(host, inspector, profile, extras.streamsGroup)
      : undefined;
    this.#host = host;
    this.#inspector = inspector;
    this.#maxBatchRecords = profile.maxBatchRecords;
    this.#intervalFactor = extras.transactions ? 8 : 1;
    const { orders, payments, accounts } = createTopicSpecs(profile);
    this.#orders = orders;
    this.#payments = payments;
    this.#accounts = accounts;
    const { name: topic, partitions } = orders;
    const groups = [
      { isEnabled: extras.consumerGroup, group: 'shipping', protocols: ['classic', 'consumer'] },
      { isEnabled: extras.streamsGroup, group: 'counting', protocols: ['streams'] },
    ] as const;
    this.#groups = groups
      .filter(({ isEnabled }) => isEnabled)
      .map(({ group, protocols }) => new ConsumerGroup(host, { group, topic, partitions, protocols }));
    const deadLetterTopic = extras.deadLetters ? 'dlq.orders' : undefined;
    const topics = [orders, payments, accounts];
    if (deadLetterTopic !== undefined) {
      const configs = { 'errors.deadletterqueue.group.enable': 'true' };
      topics.push({ ...orders, name: deadLetterTopic, partitions: 2, configs });
    }
    this.#topics = topics;
    this.#shareGroup =
      extras.shareGroup || extras.deadLetters
        ? new ShareGroup(host, inspector, { group: 'packing', topic: orders.name, deadLetterTopic })
        : undefined;
    this.#admin = new Admin(host, Math.min(2, profile.nodes));
    this.#reassigner = new Reassigner(host, this.#topics);
    this.#noiseProducers = [orders, payments].map(
      ({ name, partitions }) =>
        new NoiseProducer(host, { topic: name, partitions, intervalMs: 120 * this.#intervalFactor }),
    );
    this.#deleter = new RecordsDeleter(host, {
      topic: payments.name,
      partitions: payments.partitions,
      intervalMs: 2_500,
    });
    this.#replayers = Array.from(
      { length: accounts.partitions },
      (_, partition) => new Replayer(host, host.compaction, accounts.name, partition),
    );
    this.#consumers = [orders, payments].map(({ name, partitions }) => ({
      topic: name,
      consumer: new Consumer(host, `reader of ${name}`, name, partitions),
    }));
  }

  minInsyncReplicas(topic: string): number {
    return this.#topics.find(({ name }) => name === topic)?.minInsyncReplicas ?? 1;
  }

  start(): void {
    this.#transactions?.start(this.#admin);
    for (const topic of this.#topics) {
      this.#admin.ensureTopic(topic, () => {
        this.#createdTopics += 1;
        if (this.#createdTopics < this.#topics.length) return;
        if (this.#shareGroup === undefined) this.#startClients();
        else this.#shareGroup.prepare(() => this.#startClients());
      });
    }
  }

  get isReady(): boolean {
    return this.#producers.length > 0 && this.#shareGroup?.isReady !== false;
  }

  /** Stops generating load and membership changes. Pending records are still delivered and read. */
  finish(): void {
    this.#finishing = true;
    this.#transactions?.finish();
    for (const group of this.#groups) group.finish();
    this.#shareGroup?.finish();
    this.#admin.finish();
    this.#reassigner.finish();
    for (const noise of this.#noiseProducers) noise.finish();
    this.#deleter.finish();
    for (const { producer } of this.#producers) producer.finish();
  }

  get isDelivered(): boolean {
    const isSettled = this.#transactions?.isSettled !== false;
    return isSettled && this.#producers.every(({ producer }) => producer.isIdle);
  }

  /** True if all consumers have read to the end and the groups have committed their offsets. */
  get isConsumed(): boolean {
    const isFullyRead = this.#consumers.every(({ topic, consumer }) =>
      consumer.positions.every((position, partition) => position === this.#highWatermark(topic, partition)),
    );
    const { name: topic } = this.#orders;
    const getEndOffset = (partition: number): number => this.#highWatermark(topic, partition);
    if (!this.#groups.every((group) => group.isConsumed(getEndOffset))) return false;
    if (this.#shareGroup?.isConsumed === false) return false;
    const owned = this.#members.flatMap(({ partitions }) => partitions).sort();
    return (
      isFullyRead &&
      owned.join() === Array.from({ length: this.#orders.partitions }, (_, partition) => partition).join() &&
      owned.every((partition) => {
        const end = this.#highWatermark(this.#orders.name, partition);
        return (
          end <= 0 ||
          this.#host.offsets.committedSoFar(groupName, `${this.#orders.name}-${partition}`) === end
        );
      })
    );
  }

  /** Closes all clients. */
  close(): void {
    this.#transactions?.close();
    for (const group of this.#groups) group.close();
    this.#shareGroup?.close();
    for (const { producer } of this.#producers) producer.crash();
    for (const member of this.#members) member.crash();
    for (const { consumer } of this.#consumers) consumer.close();
    for (const replayer of this.#replayers) replayer.close();
    for (const noise of this.#noiseProducers) noise.close();
    this.#deleter.close();
    this.#reassigner.close();
    this.#admin.close();
  }

  /** Checks that every record was processed and every admin change persisted. */
  checkFinalState(): void {
    this.#transactions?.checkFinalState();
    for (const group of this.#groups) group.checkFinalState();
    this.#shareGroup?.checkFinalState();
    for (const value of this.#host.records.observedValues(this.#orders.name)) {
      check(this.#host.offsets.hasProcessed(groupName, value), `${groupName} never processed ${value}`);
    }
    this.#admin.checkFinalState(this.#inspector);
  }

  #startClients(): void {
    for (const topic of [this.#orders, this.#orders, this.#payments, this.#accounts])
      this.#addProducer(topic);
    for (let count = 0; count < 2; count += 1) this.#addMember();
    for (const { consumer } of this.#consumers) consumer.start();
    for (const replayer of this.#replayers) replayer.start();
    for (const noise of this.#noiseProducers) noise.start();
    for (const group of this.#groups) group.start();
    this.#shareGroup?.start();
    this.#deleter.start();
    this.#admin.startRandomChanges(3_000);
    this.#reassigner.startRandomChanges(1_500);
    this.#churn();
  }

  #churn(): void {
    schedule(this.#host, 1 + randomInt(this.#host, maxChurnIntervalMs), () => {
      if (this.#finishing) return;
      const kind = randomInt(this.#host, 4);
      if (kind === 0) this.#replaceProducer();
      else if (kind === 1 && this.#members.length < maxMembers) this.#addMember();
      else if (this.#members.length > 1) this.#removeMember(kind === 2);
      this.#churn();
    });
  }

  #addProducer(topic: NewTopic): void {
    const name = `producer${this.#nextClientNumber++}`;
    const { partitions } = topic;
    const content =
      topic === this.#accounts
        ? keyedContent(this.#host, this.#host.compaction)
        : countedContent(this.#host.records);
    const producer = new Producer(this.#host, {
      name,
      content,
      topic: topic.name,
      partitions,
      intervalMs: 40 * this.#intervalFactor,
      maxBatchRecords: this.#maxBatchRecords,
    });
    this.#producers.push({ producer, topic });
    producer.start();
  }

  #replaceProducer(): void {
    const [oldest] = this.#producers.splice(0, 1);
    if (oldest === undefined) return;
    this.#host.note('a producer dies');
    oldest.producer.crash();
    this.#addProducer(oldest.topic);
  }

  #addMember(): void {
    const name = `member${this.#nextClientNumber++}`;
    this.#host.note(`${name} starts`);
    const { name: topic, partitions } = this.#orders;
    const member = new ClassicMember(this.#host, {
      group: groupName,
      name,
      topic,
      partitions,
      sessionTimeoutMs: 900,
    });
    this.#members.push(member);
    member.start();
  }

  #removeMember(isGraceful: boolean): void {
    const [member] = this.#members.splice(randomInt(this.#host, this.#members.length), 1);
    this.#host.note(`a member ${isGraceful ? 'leaves' : 'dies'}`);
    if (isGraceful) member?.leave();
    else member?.crash();
  }

  #highWatermark(topic: string, partition: number): number {
    return this.#inspector.leaderReplica(topic, partition)?.highWatermark ?? -1;
  }
}
