/**
 * Which node leads the metadata quorum. Kafka's Metadata does not tell: without ZooKeeper it names any broker
 * as controller, another one each time. Asking may take long during an election, so nobody waits for it long.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { describeQuorumApi } from '../../protocol/messages/describeQuorum.ts';
import { toKafkaError } from '../errors.ts';
import type { BrokerAddress } from './brokerConnection.ts';
import { parseBrokerAddress, type Wire } from './wire.ts';

/** Milliseconds; at first longer, since without any answer there is no controller to show. */
const waitMs = 300;
const firstWaitMs = 2_000;
/** Milliseconds until a server that refuses is asked again: rights seldom change. */
const deniedRetryMs = 30_000;
/** Milliseconds without an answer after which there is no leader: an election takes less. */
const maxElectionMs = 5_000;
const metadataTopic = '__cluster_metadata';

interface QuorumLeader {
  readonly leader: number;
  readonly epoch: number;
}

export class ControllerWatch {
  readonly #wire: Wire;
  readonly #servers: readonly string[];
  /**
   * What each server said last. One that is cut off from the others may go on to believe in a controller long
   * gone.
   */
  readonly #leaderByServer = new Map<string, QuorumLeader | 'unsupported'>();
  readonly #pendingQueries = new Map<string, Promise<void>>();
  readonly #unreachable = new Set<string>();
  #firstQueryAtMs: number | undefined;
  #deniedAtMs = Number.NEGATIVE_INFINITY;
  /** Since when questions have been in vain. */
  #noLeaderSinceMs: number | undefined;

  /** @param servers `host:port`, each of which is asked as long as one of them can be reached */
  constructor(wire: Wire, servers: readonly string[]) {
    this.#wire = wire;
    this.#servers = servers;
  }

  /**
   * The leader's node id as far as it is known now; -1 while no server has answered. Undefined where clusters
   * do not tell (before Kafka 3.3): there Metadata does.
   * @param brokers those of the cluster: it goes on when every server is gone
   */
  async leader(brokers: readonly BrokerAddress[]): Promise<number | 'refused' | undefined> {
    if (!this.#isDenied) {
      const before = this.#serversToQuery(brokers);
      await this.#awaitFirstResponse(before);
      // They may have turned out to be gone just now.
      const after = this.#serversToQuery(brokers);
      if (after.length > before.length) await this.#awaitFirstResponse(after);
    }
    const leaders = this.#serversToQuery(brokers).flatMap((server) => this.#leaderByServer.get(server) ?? []);
    const newest = latestLeader(leaders.filter((leader) => leader !== 'unsupported'));
    if (newest === undefined && leaders.length > 0) return undefined;
    return newest?.leader ?? (this.#isDenied ? 'refused' : -1);
  }

  /**
   * Nobody has told for longer than an election takes: most likely there is no majority to elect a leader.
   */
  get isSilent(): boolean {
    return this.#noLeaderSinceMs !== undefined && Date.now() - this.#noLeaderSinceMs > maxElectionMs;
  }

  get #isDenied(): boolean {
    return Date.now() - this.#deniedAtMs < deniedRetryMs;
  }

  /** Whom to ask. */
  #serversToQuery(brokers: readonly BrokerAddress[]): readonly string[] {
    if (this.#servers.some((server) => !this.#unreachable.has(server))) return this.#servers;
    return [...new Set([...this.#servers, ...brokers.map(({ host, port }) => `${host}:${port}`)])];
  }

  /** Returns with the first answer: a server that is cut off keeps silent until its request times out. */
  async #awaitFirstResponse(servers: readonly string[]): Promise<void> {
    const pending = servers.map((server) => this.#queryOnce(server));
    this.#firstQueryAtMs ??= Date.now();
    const remainingMs = this.#leaderByServer.size === 0 ? this.#firstQueryAtMs + firstWaitMs - Date.now() : 0;
    await Promise.race([
      Promise.any(pending),
      sleep(Math.max(waitMs, remainingMs), undefined, { ref: false }),
    ]).catch(() => {});
  }

  #queryOnce(server: string): Promise<void> {
    const pending =
      this.#pendingQueries.get(server) ??
      this.#query(server).finally(() => {
        this.#pendingQueries.delete(server);
      });
    this.#pendingQueries.set(server, pending);
    return pending;
  }

  /** @throws {KafkaError} when the server says nothing of use */
  async #query(server: string): Promise<void> {
    const topics = [{ topicName: metadataTopic, partitions: [{ partitionIndex: 0 }] }];
    this.#noLeaderSinceMs ??= Date.now();
    try {
      const response = await this.#wire.request(describeQuorumApi, parseBrokerAddress(server), { topics });
      this.#unreachable.delete(server);
      const partition = response.topics[0]?.partitions[0];
      this.#wire.check(response.errorCode || (partition?.errorCode ?? -1));
      if (partition !== undefined) {
        this.#leaderByServer.set(server, { leader: partition.leaderId, epoch: partition.leaderEpoch });
        if (partition.leaderId >= 0) this.#noLeaderSinceMs = undefined;
      }
    } catch (error) {
      // An election is over soon: what was known last stands until then.
      const { name } = toKafkaError(error);
      const isDenied = name === 'CLUSTER_AUTHORIZATION_FAILED';
      if (isDenied) this.#deniedAtMs = Date.now();
      if (isDenied || name === 'UNSUPPORTED') this.#noLeaderSinceMs = undefined;
      if (isDenied || name === 'NETWORK') this.#leaderByServer.delete(server);
      if (name === 'NETWORK') this.#unreachable.add(server);
      else this.#unreachable.delete(server);
      if (name !== 'UNSUPPORTED') throw error;
      // Costs no request, and another version may start there.
      this.#leaderByServer.set(server, 'unsupported');
    }
  }
}

/** Epochs only grow: of two that call themselves the leader, the one elected later is. */
function latestLeader(leaders: readonly QuorumLeader[]): QuorumLeader | undefined {
  return leaders.toSorted((a, b) => b.epoch - a.epoch)[0];
}
