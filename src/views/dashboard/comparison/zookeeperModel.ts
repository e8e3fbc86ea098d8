/**
 * Models how Kafka 3.9 with ZooKeeper handles the loss of a broker. The number and order of requests follow
 * Kafka's source code, and the timing follows the assumptions in `createModelSettings`. Nothing here was
 * measured. docs/internals/compatibility.md lists the Kafka classes that the model follows.
 */

/** The size of the cluster and the roles of the broker at the time it was lost. */
export interface BrokerLoss {
  readonly wasController: boolean;
  readonly otherBrokers: number;
  readonly topics: number;
  readonly partitions: number;
  /** The number of partitions with a replica on the broker. */
  readonly replicas: number;
  /** The number of partitions whose ISR contained the broker. */
  readonly inSync: number;
  readonly led: number;
  /** The number of partitions that the broker led and that have another in-sync replica to take over. */
  readonly movable: number;
}

export interface ZooKeeperSettings {
  /** `zookeeper.session.timeout.ms` */
  readonly sessionMs: number;
  /** ZooKeeper's `tickTime`, the interval at which it checks for expired sessions. */
  readonly tickMs: number;
  readonly requestMs: number;
  /** `zookeeper.max.in.flight.requests` */
  readonly maxInFlightRequests: number;
}

type StepType =
  | 'brokerLost'
  | 'sessionEnds'
  | 'controllerElected'
  | 'allRead'
  | 'leadersMoved'
  | 'isrWritten'
  | 'zookeeperDown'
  | 'zookeeperBack';

/**
 * A step of the model. The counts of ZooKeeper requests and of controller-to-broker requests are cumulative.
 */
export interface ModelStep {
  readonly at: number;
  readonly type: StepType;
  readonly reads: number;
  readonly writes: number;
  readonly brokerRequests: number;
}

/**
 * Returns the model's settings. ZooKeeper's tick time is a sixth of the session timeout, which is the ratio
 * of their default values. The request latency is an assumption.
 */
export function createModelSettings(sessionMs: number): ZooKeeperSettings {
  return { sessionMs, tickMs: sessionMs / 6, requestMs: 2, maxInFlightRequests: 10 };
}

/**
 * Estimates when the session of a lost broker expires. A broker sends a ping every third of the timeout, and
 * ZooKeeper rounds the expiry up to its next tick.
 */
export function estimateSessionExpiry({
  sessionMs,
  tickMs,
}: ZooKeeperSettings): Readonly<Record<'earliest' | 'middle' | 'latest', number>> {
  const earliest = sessionMs - sessionMs / 3;
  const latest = sessionMs + tickMs;
  return { earliest, middle: (earliest + latest) / 2, latest };
}

/** Simulates a broker that is killed or isolated at time 0. */
export function simulateBrokerLoss(loss: BrokerLoss, settings: ZooKeeperSettings): readonly ModelStep[] {
  const { otherBrokers, replicas, inSync, led, movable } = loss;
  const simulation = new Simulation(settings);
  simulation.addStep('brokerLost');
  simulation.at = Math.round(estimateSessionExpiry(settings).middle);
  simulation.addStep('sessionEnds');
  if (loss.wasController) {
    simulation.electController(otherBrokers);
    simulation.addStep('controllerElected');
    simulation.readAll(loss);
    simulation.addStep('allRead');
    simulation.notifyBrokers(otherBrokers, 1);
    simulation.notifyBrokers(otherBrokers, 2);
    // The lost broker is first removed from every ISR, which leaves its partitions without a leader.
    simulation.changePartitions(replicas, inSync);
    if (replicas > 0) simulation.notifyBrokers(otherBrokers, 2);
    simulation.changePartitions(led, movable);
    if (movable > 0) simulation.notifyBrokers(otherBrokers, 2);
    simulation.addStep('leadersMoved');
  } else {
    simulation.read(1);
    simulation.read(otherBrokers);
    simulation.changePartitions(led, movable);
    if (movable > 0) simulation.notifyBrokers(otherBrokers, 2);
    simulation.addStep('leadersMoved');
    simulation.changePartitions(replicas, inSync - movable);
    if (replicas > 0) simulation.notifyBrokers(otherBrokers, 2);
    simulation.addStep('isrWritten');
  }
  return simulation.steps;
}

/**
 * Simulates a period in which ZooKeeper has no quorum majority. No metadata can change in this period.
 * ZooKeeper sessions do not expire either, so no broker is removed from the cluster.
 */
export function simulateOutage(durationMs: number): readonly ModelStep[] {
  const simulation = new Simulation(createModelSettings(0));
  simulation.addStep('zookeeperDown');
  simulation.at = durationMs;
  simulation.addStep('zookeeperBack');
  return simulation.steps;
}

/** Returns the number and duration of the reads that a new controller makes before anything else. */
export function estimateInitialReads(
  cluster: Pick<BrokerLoss, 'otherBrokers' | 'topics' | 'partitions'>,
  settings: ZooKeeperSettings,
): { readonly reads: number; readonly ms: number } {
  const simulation = new Simulation(settings);
  simulation.readAll(cluster);
  return { reads: simulation.reads, ms: simulation.at };
}

class Simulation {
  readonly steps: ModelStep[] = [];
  at = 0;
  reads = 0;
  #writes = 0;
  #brokerRequests = 0;
  readonly #settings: ZooKeeperSettings;

  constructor(settings: ZooKeeperSettings) {
    this.#settings = settings;
  }

  addStep(type: StepType): void {
    const { at, reads } = this;
    this.steps.push({ at, type, reads, writes: this.#writes, brokerRequests: this.#brokerRequests });
  }

  read(count: number): void {
    this.reads += count;
    this.#wait(count);
  }

  /**
   * All brokers concurrently read /controller three times and /controller_epoch once. One of them creates
   * /controller.
   */
  electController(brokers: number): void {
    for (let request = 0; request < 4; request += 1) this.read(1);
    this.reads += 4 * (brokers - 1);
    this.#write(1);
  }

  /** Models `KafkaController.onControllerFailover`, up to the first request to a broker. */
  readAll({
    otherBrokers,
    topics,
    partitions,
  }: Pick<BrokerLoss, 'otherBrokers' | 'topics' | 'partitions'>): void {
    // The number of znodes that each step reads. The steps are: /feature, two flags, two notification lists,
    // brokers, topics, broker watches, partitions, and deletions.
    for (const count of [1, 1, 1, 1, 1, 1, otherBrokers, 1, topics, otherBrokers, partitions, 1])
      this.read(count);
  }

  /** Reads partition states, and writes those that change. */
  changePartitions(readCount: number, writeCount: number): void {
    this.read(readCount);
    this.#write(writeCount);
  }

  /** Sends each broker LeaderAndIsr and UpdateMetadata (two requests), or only UpdateMetadata (one). */
  notifyBrokers(brokers: number, requestsPerBroker: number): void {
    this.#brokerRequests += requestsPerBroker * brokers;
    this.at += this.#settings.requestMs;
  }

  #write(count: number): void {
    this.#writes += count;
    this.#wait(count);
  }

  #wait(requests: number): void {
    this.at += Math.ceil(requests / this.#settings.maxInFlightRequests) * this.#settings.requestMs;
  }
}
