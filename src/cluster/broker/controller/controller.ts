/**
 * The active controller, which is the only node that appends to the metadata log. Each request produces
 * records and a response. The records are applied to the controller's own image immediately, and the response
 * is sent when they are committed. A controller that loses the quorum leadership is discarded, and its
 * successor starts from the log.
 */
import type { BrokerConfigs } from '../config/configs.ts';
import type { QuorumNode } from '../quorum/quorumNode.ts';
import type { ScramHashes } from '../sasl/scram.ts';
import type { Timer, Timers } from '../timers.ts';
import { fenceBroker } from './brokerChanges.ts';
import { BrokerSessions } from './brokerSessions.ts';
import { clearElrRecords, electPreferredLeaders, electUncleanLeaders, maxElections } from './elections.ts';
import { bootstrapFeatures, migrateFeatures } from './features.ts';
import { brokerResource, type MetadataImage } from './metadataImage.ts';
import { encodeMetadataRecord, type MetadataRecord } from './metadataRecord.ts';

/** The result of a request: the records to append, and the response to send when they are committed. */
export interface ControllerResult<Response> {
  readonly records: readonly MetadataRecord[];
  readonly response: Response;
}

/**
 * Like Kafka's `create.topic.policy.class.name`. Returns the reason for rejecting a topic name, or undefined
 * to allow it.
 */
export type CreateTopicPolicy = (name: string) => string | undefined;

/** The state that the controller's operations read. */
export interface ControllerState {
  readonly image: MetadataImage;
  readonly sessions: BrokerSessions;
  readonly configs: BrokerConfigs;
  /** The offset that the next record will have in the metadata log. */
  readonly nextOffset: number;
  readonly createTopicPolicy: CreateTopicPolicy;
  readonly scramHashes?: ScramHashes | undefined;
  random(): number;
  newUuid(): string;
  /**
   * The clock for broker sessions. It excludes clock jumps, such as while the machine slept (see
   * `Timers.activeMs`).
   */
  activeMs(): number;
}

export interface ControllerOptions extends Omit<ControllerState, 'sessions' | 'nextOffset' | 'activeMs'> {
  readonly quorum: QuorumNode;
  readonly timers: Timers;
}

/** Kafka's undocumented `unclean.leader.election.interval.ms`. */
const uncleanElectionIntervalMs = 300_000;
/** The delay before the next round of elections when a round has reached `maxElections`, as in Kafka. */
const electionRoundDelayMs = 10;

export class Controller {
  readonly state: ControllerState;
  readonly #options: ControllerOptions;
  /** The timers of the periodic tasks, by task name. */
  readonly #periodicTasks = new Map<string, Timer>();
  /**
   * The offset of the last record that this controller appended. When this record is committed, everything in
   * the controller's image is committed.
   */
  #lastOffset: number | undefined;

  constructor(options: ControllerOptions) {
    const { image, configs, timers, quorum } = options;
    this.#options = options;
    this.state = {
      image,
      configs,
      sessions: new BrokerSessions(configs.number('broker.session.timeout.ms')),
      get nextOffset() {
        return quorum.logEndOffset;
      },
      createTopicPolicy: options.createTopicPolicy,
      scramHashes: options.scramHashes,
      random: options.random,
      newUuid: options.newUuid,
      activeMs: () => timers.activeMs,
    };
    // A new controller has received no heartbeats yet, so give each unfenced broker a full session timeout.
    for (const broker of image.brokers.values()) {
      if (!broker.fenced) this.state.sessions.touch(broker.id, timers.activeMs);
    }
    this.#scheduleSessionCheck();
    if (configs.boolean('auto.leader.rebalance.enable')) {
      const intervalMs = 1000 * configs.number('leader.imbalance.check.interval.seconds');
      this.#scheduleElections('preferred leaders', intervalMs, electPreferredLeaders);
    }
    this.#scheduleElections('leaderless partitions', uncleanElectionIntervalMs, electUncleanLeaders);
  }

  /**
   * Writes the initial feature levels of a new cluster, which Kafka does when the storage is formatted.
   * Migrates those of a stored cluster.
   */
  bootstrap(): void {
    if (this.state.image.featureLevels.size > 0) {
      this.#append(migrateFeatures(this.state.image));
      return;
    }
    const features = [...bootstrapFeatures].map(
      ([name, featureLevel]): MetadataRecord => ({ type: 'FeatureLevel', value: { name, featureLevel } }),
    );
    // Eligible leader replicas depend on `min.insync.replicas`, so its value must be the same for all brokers
    // (KIP-966).
    const minIsr: MetadataRecord = {
      type: 'Config',
      value: {
        resourceType: brokerResource,
        resourceName: '',
        name: 'min.insync.replicas',
        value: this.state.configs.string('min.insync.replicas'),
      },
    };
    this.#append([...features, minIsr]);
  }

  /** Runs one round of the periodic leader rebalance immediately, unless the rebalance is disabled. */
  rebalanceLeaders(): void {
    if (this.state.configs.boolean('auto.leader.rebalance.enable'))
      this.#append(electPreferredLeaders(this.state));
  }

  /** Stops the periodic tasks when this node is no longer the active controller. */
  close(): void {
    for (const timer of this.#periodicTasks.values()) timer.cancel();
  }

  /**
   * Runs an operation and appends its records. Responds when these records and all earlier records are
   * committed.
   * @param respond receives undefined if this node stops being the active controller before the commit. The
   * caller should then retry with the next controller.
   */
  apply<Response>(
    operation: (state: ControllerState) => ControllerResult<Response>,
    respond: (response: Response | undefined) => void,
  ): void {
    const { records, response } = operation(this.state);
    const last = records.length === 0 ? this.#lastOffset : this.#append(records);
    if (last === undefined) {
      respond(records.length === 0 ? response : undefined);
      return;
    }
    this.#options.quorum.whenCommitted(last, (committed) => respond(committed ? response : undefined));
  }

  /**
   * @returns the offset of the last record, or undefined if there are no records or the leadership is lost
   */
  #append(changes: readonly MetadataRecord[]): number | undefined {
    if (changes.length === 0) return undefined;
    const records = [...changes, ...clearElrRecords(this.state, changes)];
    const { quorum } = this.#options;
    const first = quorum.logEndOffset;
    const last = quorum.append(records.map(encodeMetadataRecord));
    if (last === undefined) return undefined;
    records.forEach((record, index) => {
      this.state.image.replay(record, first + index);
    });
    this.#lastOffset = last;
    // Kafka checks for leaderless partitions only every five minutes. Eddy elects leaders immediately,
    // because a user who sets `unclean.leader.election.enable` is waiting for a leader.
    if (records.some(setsUncleanElection)) this.#append(electUncleanLeaders(this.state));
    return last;
  }

  /**
   * Schedules a check for the time when the next broker session expires. Usually a heartbeat renews the
   * session before then.
   */
  #scheduleSessionCheck(): void {
    const { timers } = this.#options;
    const next = timers.schedule(timers.now + this.state.sessions.msUntilNextExpiry(timers.activeMs), () => {
      this.#fenceExpiredBrokers();
      this.#scheduleSessionCheck();
    });
    this.#periodicTasks.set('sessions', next);
  }

  #fenceExpiredBrokers(): void {
    // Fence one broker at a time, so that each step sees the result of the previous one.
    for (const brokerId of this.state.sessions.removeExpired(this.state.activeMs())) {
      this.#append(fenceBroker(this.state, brokerId));
    }
  }

  /**
   * Runs `elect` periodically. As in Kafka, a round that reaches `maxElections` is followed by another one
   * after a short delay.
   */
  #scheduleElections(
    taskName: string,
    intervalMs: number,
    elect: (state: ControllerState) => readonly MetadataRecord[],
    delayMs = intervalMs,
  ): void {
    const { timers } = this.#options;
    const next = timers.schedule(timers.now + delayMs, () => {
      const elections = elect(this.state);
      this.#append(elections);
      this.#scheduleElections(
        taskName,
        intervalMs,
        elect,
        elections.length < maxElections ? intervalMs : electionRoundDelayMs,
      );
    });
    this.#periodicTasks.set(taskName, next);
  }
}

function setsUncleanElection(record: MetadataRecord): boolean {
  return record.type === 'Config' && record.value.name === 'unclean.leader.election.enable';
}
