/**
 * Tracks the leader of the metadata quorum. On KRaft clusters, the Metadata response names a random broker as
 * the controller, so DescribeQuorum is used. That request can be slow during an election, so callers wait
 * only briefly.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { monotonicNow } from '../../base/time/clock.ts';
import { describeQuorumApi } from '../../formats/protocol/messages/describeQuorum.ts';
import { toKafkaError } from '../errors.ts';
import type { BrokerAddress } from './brokerConnection.ts';
import { type ConnectionPool, parseBrokerAddress } from './connectionPool.ts';
import { inBackground } from './inBackground.ts';

/**
 * How long a caller waits for a response. The first wait is longer, because there is no controller to show
 * yet.
 */
const waitMs = 300;
const firstWaitMs = 2_000;
/** The maximum duration of an election. If no leader is reported for longer, the last one is outdated. */
const maxElectionMs = 5_000;
const metadataTopic = '__cluster_metadata';

interface QuorumLeader {
  readonly leader: number;
  readonly epoch: number;
}

export class ControllerWatch {
  readonly #pool: ConnectionPool;
  readonly #servers: readonly string[];
  /** The last response of each server. A server in a network partition may keep reporting a stale leader. */
  readonly #leaderByServer = new Map<string, QuorumLeader | 'unsupported'>();
  readonly #pendingQueries = new Map<string, Promise<void>>();
  readonly #unreachable = new Set<string>();
  #firstQueryAtMs: number | undefined;
  #queriedAtMs = Number.NEGATIVE_INFINITY;
  #isDenied = false;
  /** The time of the first query after the last response that named a leader. */
  #noLeaderSinceMs: number | undefined;

  /**
   * @param servers the bootstrap servers (`host:port`). Other brokers are queried only if none of these is
   * reachable.
   */
  constructor(pool: ConnectionPool, servers: readonly string[]) {
    this.#pool = pool;
    this.#servers = servers;
  }

  /**
   * Returns the node ID of the last known leader, or:
   * - -1 if no server has responded.
   * - `'denied'` if the user lacks the permission.
   * - undefined before Kafka 3.3. The caller then uses the controller from the Metadata response.
   * @param brokers the brokers to query if all bootstrap servers are down
   * @param maxAgeMs no query is sent if a leader was reported within this time
   */
  async leader(brokers: readonly BrokerAddress[], maxAgeMs = 0): Promise<number | 'denied' | undefined> {
    const isRecent = this.#noLeaderSinceMs === undefined && monotonicNow() - this.#queriedAtMs < maxAgeMs;
    if (!isRecent) {
      this.#queriedAtMs = monotonicNow();
      const initialServers = this.#serversToQuery(brokers);
      await this.#awaitFirstResponse(initialServers);
      // If the first queries found all bootstrap servers down, the list now includes the other brokers.
      const currentServers = this.#serversToQuery(brokers);
      if (currentServers.length > initialServers.length) await this.#awaitFirstResponse(currentServers);
    }
    const leaders = this.#serversToQuery(brokers).flatMap((server) => this.#leaderByServer.get(server) ?? []);
    const newest = latestLeader(leaders.filter((leader) => leader !== 'unsupported'));
    if (newest === undefined && leaders.length > 0) return undefined;
    return newest?.leader ?? (this.#isDenied ? 'denied' : -1);
  }

  /** True if no leader was reported for longer than an election takes. The network can be the cause. */
  get isSilent(): boolean {
    return this.#noLeaderSinceMs !== undefined && monotonicNow() - this.#noLeaderSinceMs > maxElectionMs;
  }

  /** Call it when no broker responds. The next query then waits as long as the first one. */
  resetSilence(): void {
    this.#firstQueryAtMs = undefined;
    this.#noLeaderSinceMs = undefined;
    // The broker may return with another version.
    for (const [server, leader] of this.#leaderByServer)
      if (leader === 'unsupported') this.#leaderByServer.delete(server);
  }

  /** Returns the bootstrap servers, plus all brokers if none of those servers is reachable. */
  #serversToQuery(brokers: readonly BrokerAddress[]): readonly string[] {
    if (this.#servers.some((server) => !this.#unreachable.has(server))) return this.#servers;
    return [...new Set([...this.#servers, ...brokers.map(({ host, port }) => `${host}:${port}`)])];
  }

  /**
   * Queries all servers and waits only for the first response. A server in a network partition would
   * otherwise delay the caller until the request times out.
   */
  async #awaitFirstResponse(servers: readonly string[]): Promise<void> {
    const pending = servers.map((server) => this.#queryOnce(server));
    this.#firstQueryAtMs ??= monotonicNow();
    const remainingMs =
      this.#leaderByServer.size === 0 ? this.#firstQueryAtMs + firstWaitMs - monotonicNow() : 0;
    await Promise.race([
      Promise.any(pending),
      sleep(Math.max(waitMs, remainingMs), undefined, { ref: false }),
    ]).catch(() => {});
  }

  #queryOnce(server: string): Promise<void> {
    const pending =
      this.#pendingQueries.get(server) ??
      inBackground(() => this.#query(server)).finally(() => {
        this.#pendingQueries.delete(server);
      });
    this.#pendingQueries.set(server, pending);
    return pending;
  }

  /** @throws {KafkaError} if the server returns no usable response */
  async #query(server: string): Promise<void> {
    const topics = [{ topicName: metadataTopic, partitions: [{ partitionIndex: 0 }] }];
    this.#noLeaderSinceMs ??= monotonicNow();
    try {
      const response = await this.#pool.request(describeQuorumApi, parseBrokerAddress(server), { topics });
      this.#unreachable.delete(server);
      const partition = response.topics[0]?.partitions[0];
      this.#pool.check(response.errorCode || (partition?.errorCode ?? -1));
      this.#isDenied = false;
      if (partition !== undefined) {
        this.#leaderByServer.set(server, { leader: partition.leaderId, epoch: partition.leaderEpoch });
        if (partition.leaderId >= 0) this.#noLeaderSinceMs = undefined;
      }
    } catch (error) {
      // Most errors do not delete the last known leader, because elections are short.
      const { name } = toKafkaError(error);
      const isDenied = name === 'CLUSTER_AUTHORIZATION_FAILED';
      if (isDenied) this.#isDenied = true;
      if (isDenied || name === 'UNSUPPORTED') this.#noLeaderSinceMs = undefined;
      if (isDenied || name === 'NETWORK') this.#leaderByServer.delete(server);
      if (name === 'NETWORK') this.#unreachable.add(server);
      else this.#unreachable.delete(server);
      if (name !== 'UNSUPPORTED') throw error;
      // The server is still queried later, so that a broker upgrade is detected. These queries send no
      // request, because the connection caches the supported API versions.
      this.#leaderByServer.set(server, 'unsupported');
    }
  }
}

/** Epochs only increase, so the leader with the highest epoch is the current one. */
function latestLeader(leaders: readonly QuorumLeader[]): QuorumLeader | undefined {
  return leaders.toSorted((a, b) => b.epoch - a.epoch)[0];
}
