/**
 * The open connections to a cluster, and what it looked like a moment ago. Everything the client does builds
 * on this; it must not know what it is asked for.
 */
import { pollUntil, retry } from '../base/retry.ts';
import type { BrokerAddress } from './connection/brokerConnection.ts';
import { ControllerWatch } from './connection/controllerWatch.ts';
import { describeAllTopics } from './connection/describeAllTopics.ts';
import { MajorityWatch } from './connection/majorityWatch.ts';
import { Wire } from './connection/wire.ts';
import { KafkaError, toKafkaError } from './errors.ts';
import type { ClusterInfo, ClusterProfile } from './model.ts';
import { RecordSender } from './produce/recordSender.ts';

/** Milliseconds. A view that asks several things in a row gets them about one moment. */
const metadataMaxAgeMs = 500;
const propagationTimeoutMs = 5_000;

export class OpenCluster {
  readonly wire: Wire;
  /**
   * For questions to the quorum: they wait while there is none, and so does what follows them on their
   * connection.
   */
  readonly quorumWire: Wire;
  readonly sender: RecordSender;
  readonly #produceWire: Wire;
  readonly #controller: ControllerWatch;
  #cached: { readonly at: number; readonly cluster: ClusterInfo } | undefined;

  /** Connects nowhere yet. @param hasMajority when somebody knows better than what the cluster tells */
  constructor(profile: ClusterProfile, clientId: string, hasMajority?: () => boolean) {
    this.wire = new Wire(profile, { clientId });
    this.#produceWire = new Wire(profile, { clientId, requestTimeoutMs: 20_000 });
    this.quorumWire = new Wire(profile, { clientId });
    const majority = new MajorityWatch(this.wire, this.quorumWire);
    this.sender = new RecordSender(this.#produceWire, hasMajority ?? (() => majority.hasMajority()));
    this.#controller = new ControllerWatch(this.quorumWire, profile.bootstrapServers);
  }

  async metadata(): Promise<ClusterInfo> {
    const quorumLeader = await this.#controller.leader(this.wire.brokers);
    const leader = quorumLeader === 'refused' ? undefined : quorumLeader;
    // Nobody knows sooner what has changed; a broker that is cut off from the others would never know.
    const address = this.#cached?.cluster.brokers.find(({ id }) => id === leader);
    this.wire.preferred = address;
    this.#produceWire.preferred = address;
    const described = await describeAllTopics(this.wire).catch((error: unknown) => {
      // It has died since: the others know what becomes of the cluster.
      if (this.#cached === undefined || toKafkaError(error).name !== 'NETWORK') throw error;
      this.wire.preferred = undefined;
      return describeAllTopics(this.wire);
    });
    const brokers = described.brokers.map((broker) =>
      this.wire.isUnreachable(broker) ? { ...broker, unreachable: true } : broker,
    );
    const controller =
      quorumLeader === undefined ? { hasQuorum: false as const } : toControllerFields(quorumLeader);
    const silence = this.#controller.isSilent ? { controllerId: -1, isQuorumSilent: true } : {};
    const cluster = { ...described, brokers, ...controller, ...silence };
    this.#cached = { at: Date.now(), cluster };
    return cluster;
  }

  /** The cluster as it was at most a moment ago. */
  async cachedMetadata(): Promise<ClusterInfo> {
    const cached = this.#cached;
    return cached !== undefined && Date.now() - cached.at < metadataMaxAgeMs
      ? cached.cluster
      : await this.metadata();
  }

  /**
   * Topics are the controller's; when it moved, the next Metadata says where to.
   * @param send is told whether it has been sent before and only its answer may have been lost
   * @param isReadOnly it changes nothing: who was the controller last may be asked
   */
  async withController<Result>(
    send: (controller: BrokerAddress, mayBeDone: boolean) => Promise<Result>,
    isReadOnly = false,
  ): Promise<Result> {
    let mayBeDone = false;
    let isSent = false;
    const sendOnce = async (attempt: number): Promise<Result> => {
      isSent = false;
      const cached = isReadOnly && attempt === 1 ? this.#cached?.cluster : undefined;
      const { brokers, controllerId } = cached ?? (await this.metadata());
      const controller = brokers.find((broker) => broker.id === controllerId) ?? brokers[0];
      isSent = true;
      return await send(controller ?? { host: '', port: 0 }, mayBeDone);
    };
    const isRetriable = (error: unknown): boolean => {
      // A failed metadata request has already tried every broker.
      if (!isSent || !(error instanceof KafkaError)) return false;
      mayBeDone ||= error.name === 'NETWORK';
      return error.name === 'NOT_CONTROLLER' || error.name === 'NETWORK';
    };
    return await retry(sendOnce, { maxAttempts: 5, delayMs: 300, signal: this.wire.signal, isRetriable });
  }

  /**
   * A change reaches the brokers one by one; waits until the one we ask has it, but not for ever. It is made,
   * even if nobody answers now.
   */
  async waitForMetadata(done: (cluster: ClusterInfo) => boolean): Promise<void> {
    const isSettled = () => this.metadata().then(done, () => false);
    await pollUntil(isSettled, { timeoutMs: propagationTimeoutMs, delayMs: 50, signal: this.wire.signal });
  }

  async close(): Promise<void> {
    await Promise.all([this.wire, this.#produceWire, this.quorumWire].map((wire) => wire.close()));
  }
}

/** Without ZooKeeper, Metadata names any broker: that is worse than none. */
function toControllerFields(
  leader: number | 'refused',
): Pick<ClusterInfo, 'controllerId' | 'controllerRefused'> {
  return leader === 'refused' ? { controllerId: -1, controllerRefused: true } : { controllerId: leader };
}
