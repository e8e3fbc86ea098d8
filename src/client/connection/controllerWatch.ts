/**
 * Which node leads the metadata quorum. Kafka's Metadata does not tell: without ZooKeeper it names any broker
 * as controller, another one each time. Asking may take long during an election, so nobody waits for it long.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { describeQuorumApi } from '../../protocol/messages/describeQuorum.ts';
import { toKafkaError } from '../errors.ts';
import type { BrokerAddress } from './brokerConnection.ts';
import { addressOf, type Wire } from './wire.ts';

/** Milliseconds; at first longer, since without any answer there is no controller to show. */
const patience = 300;
const firstPatience = 2_000;
/** Milliseconds until a server that refuses is asked again: rights seldom change. */
const refusalAge = 30_000;
/** Milliseconds without an answer after which there is no leader: an election takes less. */
const longestElection = 5_000;
const metadataTopic = '__cluster_metadata';

interface Answer {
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
  readonly #answers = new Map<string, Answer | 'unsupported'>();
  readonly #asking = new Map<string, Promise<void>>();
  readonly #unreachable = new Set<string>();
  #firstAsked: number | undefined;
  #refusedAt = Number.NEGATIVE_INFINITY;
  /** Since when questions have been in vain. */
  #inVainSince: number | undefined;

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
    if (!this.#isRefused) {
      const before = this.#within(brokers);
      await this.#hear(before);
      // They may have turned out to be gone just now.
      const after = this.#within(brokers);
      if (after.length > before.length) await this.#hear(after);
    }
    const answers = this.#within(brokers).flatMap((server) => this.#answers.get(server) ?? []);
    const newest = newestOf(answers.filter((answer) => answer !== 'unsupported'));
    if (newest === undefined && answers.length > 0) return undefined;
    return newest?.leader ?? (this.#isRefused ? 'refused' : -1);
  }

  /**
   * Nobody has told for longer than an election takes: most likely there is no majority to elect a leader.
   */
  get isSilent(): boolean {
    return this.#inVainSince !== undefined && Date.now() - this.#inVainSince > longestElection;
  }

  get #isRefused(): boolean {
    return Date.now() - this.#refusedAt < refusalAge;
  }

  /** Whom to ask. */
  #within(brokers: readonly BrokerAddress[]): readonly string[] {
    if (this.#servers.some((server) => !this.#unreachable.has(server))) return this.#servers;
    return [...new Set([...this.#servers, ...brokers.map(({ host, port }) => `${host}:${port}`)])];
  }

  /** Returns with the first answer: a server that is cut off keeps silent until its request times out. */
  async #hear(servers: readonly string[]): Promise<void> {
    const asking = servers.map((server) => this.#askOnce(server));
    this.#firstAsked ??= Date.now();
    const left = this.#answers.size === 0 ? this.#firstAsked + firstPatience - Date.now() : 0;
    await Promise.race([
      Promise.any(asking),
      sleep(Math.max(patience, left), undefined, { ref: false }),
    ]).catch(() => {});
  }

  #askOnce(server: string): Promise<void> {
    const asking =
      this.#asking.get(server) ??
      this.#ask(server).finally(() => {
        this.#asking.delete(server);
      });
    this.#asking.set(server, asking);
    return asking;
  }

  /** @throws {KafkaError} when the server says nothing of use */
  async #ask(server: string): Promise<void> {
    const topics = [{ topicName: metadataTopic, partitions: [{ partitionIndex: 0 }] }];
    this.#inVainSince ??= Date.now();
    try {
      const response = await this.#wire.request(describeQuorumApi, addressOf(server), { topics });
      this.#unreachable.delete(server);
      const partition = response.topics[0]?.partitions[0];
      this.#wire.check(response.errorCode || (partition?.errorCode ?? -1));
      if (partition !== undefined) {
        this.#answers.set(server, { leader: partition.leaderId, epoch: partition.leaderEpoch });
        if (partition.leaderId >= 0) this.#inVainSince = undefined;
      }
    } catch (error) {
      // An election is over soon: what was known last stands until then.
      const { name } = toKafkaError(error);
      const isRefusal = name === 'CLUSTER_AUTHORIZATION_FAILED';
      if (isRefusal) this.#refusedAt = Date.now();
      if (isRefusal || name === 'UNSUPPORTED') this.#inVainSince = undefined;
      if (isRefusal || name === 'NETWORK') this.#answers.delete(server);
      if (name === 'NETWORK') this.#unreachable.add(server);
      else this.#unreachable.delete(server);
      if (name !== 'UNSUPPORTED') throw error;
      // Costs no request, and another version may start there.
      this.#answers.set(server, 'unsupported');
    }
  }
}

/** Epochs only grow: of two that call themselves the leader, the one elected later is. */
function newestOf(answers: readonly Answer[]): Answer | undefined {
  return answers.toSorted((a, b) => b.epoch - a.epoch)[0];
}
