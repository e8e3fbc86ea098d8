/** Holds the connections to a cluster and a short-lived metadata cache, which all client calls share. */

import { pollUntil, retry } from '../base/async/retry.ts';
import { monotonicNow } from '../base/time/clock.ts';
import { describeQuorumApi } from '../formats/protocol/messages/describeQuorum.ts';
import { metadataApi } from '../formats/protocol/messages/metadata.ts';
import { assessPermissions } from './assessLists.ts';
import type { BrokerAddress } from './connection/brokerConnection.ts';
import { ConnectionPool } from './connection/connectionPool.ts';
import { ControllerWatch } from './connection/controllerWatch.ts';
import { MajorityWatch } from './connection/majorityWatch.ts';
import { describeCluster, isEddyCluster } from './connection/metadata.ts';
import { KafkaError, toKafkaError } from './errors.ts';
import { type ListedGroup, listGroups } from './groups/groups.ts';
import type { ClusterInfo, ClusterProfile } from './model.ts';
import { RecordSender } from './produce/send/recordSender.ts';

/** Lets consecutive calls from a view share one metadata snapshot. */
const metadataMaxAgeMs = 500;
/** More topics are read with the complete list. */
const maxNamedTopics = 1_000;
/** A refresh of single topics reuses the controller, which costs one request per bootstrap server. */
const controllerMaxAgeMs = 90_000;
const propagationTimeoutMs = 5_000;

export interface OpenClusterOptions {
  /**
   * Returns false if the caller knows that the controller quorum has lost its majority. A send then fails
   * early with `NO_MAJORITY`. By default, `MajorityWatch` detects that.
   */
  readonly hasMajority?: () => boolean;
  /**
   * True if the client serves one command. Except on an Eddy cluster, a call that names its topics then
   * neither lists the others nor queries the KRaft controller, which requires a permission on the cluster.
   */
  readonly isSingleCommand?: boolean;
}

export class OpenCluster {
  readonly pool: ConnectionPool;
  /** Separate connections for DescribeQuorum, which blocks its connection while the quorum has no leader. */
  readonly quorumPool: ConnectionPool;
  readonly sender: RecordSender;
  readonly #producePool: ConnectionPool;
  readonly #controllerWatch: ControllerWatch;
  readonly #isSingleCommand: boolean;
  #isGroupListPartial = false;
  /** `at` is the time of the last complete metadata, if any. */
  #cached: { readonly at: number | undefined; readonly cluster: ClusterInfo } | undefined;

  /** Connections are opened on first use. */
  constructor(
    profile: ClusterProfile,
    clientId: string,
    { hasMajority, isSingleCommand = false }: OpenClusterOptions = {},
  ) {
    this.#isSingleCommand = isSingleCommand;
    this.pool = new ConnectionPool(profile, { clientId });
    this.#producePool = new ConnectionPool(profile, { clientId, requestTimeoutMs: 20_000 });
    this.quorumPool = new ConnectionPool(profile, { clientId });
    const majorityWatch = new MajorityWatch(this.pool, this.quorumPool);
    this.sender = new RecordSender(this.#producePool, hasMajority ?? (() => majorityWatch.hasMajority()));
    this.#controllerWatch = new ControllerWatch(this.quorumPool, profile.bootstrapServers);
  }

  /** @param topics if set, the other topics may be from the cache */
  async metadata(topics?: readonly string[]): Promise<ClusterInfo> {
    const isEddy = this.#cached !== undefined && isEddyCluster(this.#cached.cluster);
    const isMinimal = this.#isSingleCommand && !isEddy;
    const maxAgeMs = this.#isPartial(topics) ? controllerMaxAgeMs : 0;
    // The first request has no preferred broker, so its connection can open during the quorum query.
    const connecting = this.#cached === undefined ? this.pool.supports(metadataApi) : undefined;
    const namesTopics = topics !== undefined && topics.length > 0;
    const querying =
      isMinimal && namesTopics
        ? this.#skipQuorumQuery()
        : this.#controllerWatch.leader(this.pool.brokers, maxAgeMs);
    const [quorumLeader] = await Promise.all([querying, connecting]);
    const leader = quorumLeader === 'denied' ? undefined : quorumLeader;
    // Requests go to the controller first, because it has the newest metadata. A broker in a network
    // partition would keep returning stale metadata.
    const address = this.#cached?.cluster.brokers.find(({ id }) => id === leader);
    this.pool.preferred = address;
    this.#producePool.preferred = address;
    const isPartial = this.#isPartial(topics, this.#isSingleCommand);
    const described = await this.#describeAtAnyBroker(isPartial ? topics : undefined);
    const brokers = described.brokers.map((broker) =>
      this.pool.isUnreachable(broker) ? { ...broker, unreachable: true } : broker,
    );
    const controller =
      quorumLeader === undefined ? { hasQuorum: false as const } : toControllerFields(quorumLeader);
    const silentQuorumFields = this.#controllerWatch.isSilent ? { controllerId: -1 } : {};
    const merged = { ...described, brokers, ...controller, ...silentQuorumFields };
    const cluster = { ...merged, completeness: assessPermissions(merged) };
    this.#store(cluster, isPartial);
    return cluster;
  }

  /**
   * Returns the cached metadata, or fetches it if it is older than `metadataMaxAgeMs`.
   * @param topics if set, only the brokers and these topics must be current
   */
  async cachedMetadata(topics?: readonly string[]): Promise<ClusterInfo> {
    const cached = this.#cached;
    if (cached === undefined) return await this.metadata(topics);
    if (cached.at !== undefined && monotonicNow() - cached.at < metadataMaxAgeMs) return cached.cluster;
    if (!this.#isPartial(topics)) return await this.metadata();
    try {
      const { clusterId, brokers, topics: merged } = await this.#describe(topics);
      const cluster = { ...(this.#cached ?? cached).cluster, clusterId, brokers, topics: merged };
      this.#store(cluster, true);
      return cluster;
    } catch (error) {
      if (toKafkaError(error).name !== 'NETWORK') throw error;
      // This call also replaces a preferred broker that went down.
      return await this.metadata(topics);
    }
  }

  get isGroupListPartial(): boolean {
    return this.#isGroupListPartial;
  }

  /** @throws {KafkaError} only if no broker responds */
  async listGroups(
    { brokers }: ClusterInfo,
    states: readonly string[] = [],
  ): Promise<readonly ListedGroup[]> {
    const { groups, isPartial } = await listGroups(this.pool, brokers, states);
    // A list of some states does not contain all groups that an earlier list has missed.
    if (isPartial || states.length === 0) this.#isGroupListPartial = isPartial;
    return groups;
  }

  /** Returns the cached metadata, regardless of its age. */
  async lastMetadata(): Promise<ClusterInfo> {
    return this.#cached?.at === undefined ? await this.metadata() : this.#cached.cluster;
  }

  /**
   * Sends a request to the controller. If the controller has moved, it refreshes the metadata and retries.
   * @param send sends the request. `mayHaveSucceeded` is true if the response to an earlier attempt was lost,
   * so the change may already be applied.
   * @param isReadOnly if true, the first attempt may use the last known controller
   */
  async withController<Result>(
    send: (controller: BrokerAddress, mayHaveSucceeded: boolean) => Promise<Result>,
    isReadOnly = false,
  ): Promise<Result> {
    let mayHaveSucceeded = false;
    let isSent = false;
    const sendOnce = async (attempt: number): Promise<Result> => {
      isSent = false;
      const cached = isReadOnly && attempt === 1 ? this.#cached?.cluster : undefined;
      const { brokers, controllerId } = cached ?? (await this.metadata());
      const controller = brokers.find((broker) => broker.id === controllerId) ?? brokers[0];
      isSent = true;
      return await send(controller ?? { host: '', port: 0 }, mayHaveSucceeded);
    };
    const isRetriable = (error: unknown): boolean => {
      // If `isSent` is false, the metadata request failed. It is not retried, because it has already tried
      // every broker.
      if (!isSent || !(error instanceof KafkaError)) return false;
      mayHaveSucceeded ||= error.name === 'NETWORK';
      return error.name === 'NOT_CONTROLLER' || error.name === 'NETWORK';
    };
    return await retry(sendOnce, { maxAttempts: 5, delayMs: 300, signal: this.pool.signal, isRetriable });
  }

  /**
   * Polls the metadata until `isDone` returns true or the timeout expires. Use it after a change, because a
   * change does not reach all brokers at the same time. Errors are ignored, because the change itself has
   * already succeeded.
   */
  async waitForMetadata(isDone: (cluster: ClusterInfo) => boolean): Promise<void> {
    const isSettled = () => this.metadata().then(isDone, () => false);
    await pollUntil(isSettled, { timeoutMs: propagationTimeoutMs, delayMs: 50, signal: this.pool.signal });
  }

  async close(): Promise<void> {
    await Promise.all([this.pool, this.#producePool, this.quorumPool].map((pool) => pool.close()));
  }

  /** Returns -1 for the unknown leader, or undefined if the Metadata response names the real controller. */
  async #skipQuorumQuery(): Promise<number | undefined> {
    return (await this.pool.supports(describeQuorumApi)) ? -1 : undefined;
  }

  async #describeAtAnyBroker(topics: readonly string[] | undefined): Promise<ClusterInfo> {
    try {
      return await this.#describe(topics);
    } catch (error) {
      this.#controllerWatch.resetSilence();
      // The preferred broker went down, so another broker is tried.
      if (this.#cached === undefined || toKafkaError(error).name !== 'NETWORK') throw error;
      this.pool.preferred = undefined;
      return await this.#describe(topics);
    }
  }

  async #describe(topics: readonly string[] | undefined): Promise<ClusterInfo> {
    if (topics === undefined) return (await describeCluster(this.pool, null)).cluster;
    const requested = new Set(topics);
    const { cluster } = await describeCluster(this.pool, [...requested]);
    if (this.#cached === undefined) return cluster;
    // Another cluster now has this address.
    if (cluster.clusterId !== this.#cached.cluster.clusterId) return await this.#describe(undefined);
    const others = this.#cached.cluster.topics.filter(({ name }) => !requested.has(name));
    return { ...cluster, topics: [...others, ...cluster.topics].sort((a, b) => (a.name < b.name ? -1 : 1)) };
  }

  /**
   * An Eddy cluster is read completely, because its faults require the controller's current view.
   * @param isMinimal true for a request of a single command, which has found the controller if it needs it
   */
  #isPartial(topics: readonly string[] | undefined, isMinimal = false): boolean {
    if (topics === undefined || new Set(topics).size > maxNamedTopics) return false;
    return isMinimal || (this.#cached !== undefined && !isEddyCluster(this.#cached.cluster));
  }

  #store(cluster: ClusterInfo, isPartial: boolean): void {
    this.#cached = { at: isPartial ? this.#cached?.at : monotonicNow(), cluster };
  }
}

/**
 * If the user lacks permission to describe the quorum, the controller is reported as unknown. The controller
 * ID in the Metadata response cannot be used instead, because KRaft clusters return a random broker there.
 */
function toControllerFields(
  leader: number | 'denied',
): Pick<ClusterInfo, 'controllerId' | 'isControllerAccessDenied'> {
  return leader === 'denied'
    ? { controllerId: -1, isControllerAccessDenied: true }
    : { controllerId: leader };
}
