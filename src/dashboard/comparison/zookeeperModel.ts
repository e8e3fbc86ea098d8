/**
 * What Kafka 3.9 with ZooKeeper does when it loses a broker: how many requests, in which order, as its source
 * has it, and when, under the assumptions in `createModelSettings`. Nothing here was measured. docs/zookeeper.md says
 * which classes it follows. Pure.
 */

/** Who had a part in what when the broker was lost. */
export interface BrokerLoss {
  readonly wasController: boolean;
  readonly otherBrokers: number;
  readonly topics: number;
  readonly partitions: number;
  /** Partitions with a replica on the broker. */
  readonly replicas: number;
  /** Of these, the ones whose ISR it was in. */
  readonly inSync: number;
  readonly led: number;
  /** Of these, the ones with another replica in sync, which can lead now. */
  readonly movable: number;
}

export interface ZooKeeperSettings {
  /** `zookeeper.session.timeout.ms` */
  readonly sessionMs: number;
  /** How often ZooKeeper looks for sessions that have ended: `tickTime`. */
  readonly tickMs: number;
  readonly requestMs: number;
  /** `zookeeper.max.in.flight.requests` */
  readonly maxInFlightRequests: number;
}

type StepType =
  | 'silent'
  | 'sessionEnds'
  | 'controllerElected'
  | 'allRead'
  | 'leadersMoved'
  | 'isrWritten'
  | 'zookeeperGone'
  | 'zookeeperBack';

/** Requests are counted from the beginning: to ZooKeeper, and from the controller to brokers. */
export interface ModelStep {
  readonly at: number;
  readonly type: StepType;
  readonly reads: number;
  readonly writes: number;
  readonly brokerRequests: number;
}

/**
 * ZooKeeper's tick is a sixth of Kafka's session timeout by default, and stays so. How long a request takes
 * is assumed.
 */
export function createModelSettings(sessionMs: number): ZooKeeperSettings {
  return { sessionMs, tickMs: sessionMs / 6, requestMs: 2, maxInFlightRequests: 10 };
}

/**
 * When the session of a silent broker ends: it has sent a ping each third of the timeout, and ZooKeeper
 * rounds up to its next tick.
 */
export function estimateSessionExpiry({
  sessionMs,
  tickMs,
}: ZooKeeperSettings): Readonly<Record<'earliest' | 'middle' | 'latest', number>> {
  const earliest = sessionMs - sessionMs / 3;
  const latest = sessionMs + tickMs;
  return { earliest, middle: (earliest + latest) / 2, latest };
}

/** The broker is killed or isolated at 0. */
export function simulateBrokerLoss(loss: BrokerLoss, settings: ZooKeeperSettings): readonly ModelStep[] {
  const { otherBrokers, replicas, inSync, led, movable } = loss;
  const simulation = new Simulation(settings);
  simulation.addStep('silent');
  simulation.at = Math.round(estimateSessionExpiry(settings).middle);
  simulation.addStep('sessionEnds');
  if (loss.wasController) {
    simulation.electController(otherBrokers);
    simulation.addStep('controllerElected');
    simulation.readAll(loss);
    simulation.addStep('allRead');
    simulation.notifyBrokers(otherBrokers, 1);
    simulation.notifyBrokers(otherBrokers, 2);
    // The lost broker leaves every ISR first; what it led has no leader then.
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
 * ZooKeeper has no majority for so long. Sessions do not end meanwhile: no broker is lost, and nothing can be
 * changed.
 */
export function simulateOutage(durationMs: number): readonly ModelStep[] {
  const simulation = new Simulation(createModelSettings(0));
  simulation.addStep('zookeeperGone');
  simulation.at = durationMs;
  simulation.addStep('zookeeperBack');
  return simulation.steps;
}

/** What a new controller reads before it does anything else. */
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
   * Every broker asks for /controller three times and for /controller_epoch, at the same time; one creates
   * /controller.
   */
  electController(brokers: number): void {
    for (let request = 0; request < 4; request += 1) this.read(1);
    this.reads += 4 * (brokers - 1);
    this.#write(1);
  }

  /** `KafkaController.onControllerFailover`, up to the first request to a broker. */
  readAll({
    otherBrokers,
    topics,
    partitions,
  }: Pick<BrokerLoss, 'otherBrokers' | 'topics' | 'partitions'>): void {
    // /feature, two flags and two lists of notifications; brokers; topics; watches on brokers; partitions;
    // deletions.
    for (const count of [1, 1, 1, 1, 1, 1, otherBrokers, 1, topics, otherBrokers, partitions, 1])
      this.read(count);
  }

  /** Reads the state of partitions and writes that of those that change. */
  changePartitions(read: number, written: number): void {
    this.read(read);
    this.#write(written);
  }

  /** By LeaderAndIsr and UpdateMetadata, or by the latter alone. */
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
