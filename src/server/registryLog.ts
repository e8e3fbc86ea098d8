/**
 * The topic `_schemas` as the registry's storage. Like a group coordinator it reads and appends at the
 * partition's leader, inside the process, so it needs no login; like any client it sees only what is
 * committed.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { Broker } from '../broker/broker.ts';
import type { Cluster } from '../broker/cluster.ts';
import type { Partition } from '../broker/replica/partition.ts';
import { whenReplicated } from '../broker/whenReplicated.ts';
import { codecs } from '../compression/codecs.ts';
import { errorByCode, errorCodes } from '../protocol/errors.ts';
import { batchPositions, batchView, isControl } from '../protocol/recordBatch.ts';
import { decodeRecords, encodeBatch } from '../protocol/records.ts';
import type { Outcome } from '../registry/call.ts';
import type { RegistryRecord } from '../registry/records.ts';
import { Refusal } from '../registry/refusal.ts';
import { Store } from '../registry/store.ts';
import { activeController } from './clusterLog.ts';
import { makeTopics } from './firstTopics.ts';

const topic = '_schemas';
/** Several elections fit in, and clients still wait. */
const patienceMs = 4_000;
const lookEveryMs = 5;
const readBytes = 1024 * 1024;

export interface RegistryLogHost {
  readonly cluster: Cluster;
  /** Does something with the cluster in its own time; nothing once it is closed. */
  run(act: () => void): void;
  /** Resolves when the files hold all that has happened. */
  written(): Promise<void> | undefined;
  log(message: string): void;
}

interface Leader {
  readonly broker: Broker;
  readonly partition: Partition;
}

export class RegistryLog {
  readonly #host: RegistryLogHost;
  #topicId: string | undefined;
  /** Undefined while the topic exists and has never had a leader to read from. */
  #store: Store | undefined = new Store();
  /** In which leader epoch the store was read, and how far. */
  #position = { leaderEpoch: -1, offset: 0 };
  /** Changes are made one after the other: each is decided with the records of the one before. */
  #lastChange: Promise<unknown> = Promise.resolve();

  constructor(host: RegistryLogHost) {
    this.#host = host;
    this.#catchUp();
  }

  /**
   * What `decide` responds, once its records are on all in-sync replicas. Without records it works without
   * brokers, too.
   * @param decide has no effects, and may be called twice
   * @throws {Refusal}
   */
  async respond(decide: (store: Store) => Outcome): Promise<unknown> {
    const deadline = performance.now() + patienceMs;
    const { response, records } = decide(await this.#until(deadline, () => this.#store));
    const result =
      records === undefined ? response : await this.#inTurn(() => this.#change(decide, deadline));
    await this.#host.written();
    return result;
  }

  #inTurn(change: () => Promise<unknown>): Promise<unknown> {
    const result = this.#lastChange.then(change);
    this.#lastChange = result.catch(() => {});
    return result;
  }

  async #change(decide: (store: Store) => Outcome, deadline: number): Promise<unknown> {
    while (this.#topicId === undefined) await this.#createTopic(deadline);
    const store = await this.#until(deadline, () => this.#settledLeader() && this.#store);
    const { response, records } = decide(store);
    let isStored = records === undefined;
    while (!isStored) {
      const leader = await this.#until(deadline, () => this.#settledLeader());
      isStored = await this.#append(leader, records ?? [], deadline);
    }
    return response;
  }

  /**
   * With as many replicas as brokers run, up to three. It also returns when another broker becomes the
   * controller.
   */
  async #createTopic(deadline: number): Promise<void> {
    const { cluster, run } = this.#host;
    const controller = await this.#until(deadline, () => activeController(cluster));
    const active = cluster.nodeIds.filter((nodeId) => controller.image.isActive(nodeId));
    const replicationFactor = Math.min(3, active.length);
    const wanted = {
      name: topic,
      partitions: 1,
      replicationFactor,
      configs: { 'cleanup.policy': 'compact' },
    };
    let refusal: Refusal | undefined;
    // Not awaited: a broker that is killed meanwhile never responds.
    makeTopics(controller, [wanted], run).catch(({ message }: Error) => {
      refusal = new Refusal('store', `Cannot create the topic for schemas. ${message}`);
    });
    await this.#until(deadline, () => this.#topicId ?? refusal ?? activeController(cluster) !== controller);
    if (refusal !== undefined) throw refusal;
  }

  /** @returns false when the leader was lost before the records were committed */
  async #append(
    { broker, partition }: Leader,
    records: readonly RegistryRecord[],
    deadline: number,
  ): Promise<boolean> {
    if (partition.log.configs.cleanupPolicy.includes('delete'))
      throw new Refusal(
        'store',
        `Retention would delete schemas from topic ${topic}. Set its cleanup.policy to compact.`,
      );
    const { leaderEpoch } = partition;
    let outcome: number | undefined;
    const done = (errorCode: number): void => {
      outcome = errorCode;
    };
    this.#host.run(() => {
      if (partition.role !== 'leader') return done(errorCodes.NOT_LEADER_OR_FOLLOWER);
      const { error, lastOffset } = partition.append(batchOf(records, broker.timers.now), 'coordinator');
      if (error === errorCodes.NONE)
        whenReplicated(broker, partition, { leaderEpoch, lastOffset }, patienceMs, done);
      else done(error);
    });
    await this.#until(deadline, () => outcome !== undefined || this.#leader()?.partition !== partition);
    if (outcome === undefined || outcome === errorCodes.NOT_LEADER_OR_FOLLOWER) return false;
    if (outcome === errorCodes.NONE) return true;
    if (outcome === errorCodes.MESSAGE_TOO_LARGE)
      throw new Refusal('schemaTooLarge', `The schema is larger than max.message.bytes of topic ${topic}.`);
    throw new Refusal('store', `Cannot write to topic ${topic}: ${errorByCode(outcome).name}.`);
  }

  /** Follows the topic until `look` finds something. @throws {Refusal} at the deadline */
  async #until<Found>(deadline: number, look: () => Found | undefined | false): Promise<Found> {
    for (;;) {
      // Delivers what the brokers have just sent each other.
      this.#host.run(() => {});
      this.#catchUp();
      const found = look();
      if (found !== undefined && found !== false) return found;
      if (performance.now() > deadline)
        throw new Refusal(
          'timeout',
          `Topic ${topic} has no leader, or too few in-sync replicas. Start the brokers, clear their faults, and try again.`,
        );
      await pause(lookEveryMs, undefined, { ref: false });
    }
  }

  #catchUp(): void {
    const image = activeController(this.#host.cluster)?.image;
    const topicId = image === undefined ? this.#topicId : image.topicsByName.get(topic)?.id;
    if (topicId !== this.#topicId) {
      this.#topicId = topicId;
      this.#store = topicId === undefined ? new Store() : undefined;
      this.#position = { leaderEpoch: -1, offset: 0 };
    }
    const partition = this.#leader()?.partition;
    if (partition === undefined || partition.isHighWatermarkStale) return;
    const { leaderEpoch, log, highWatermark } = partition;
    // After an unclean election the log is another one.
    if (this.#store === undefined || leaderEpoch !== this.#position.leaderEpoch) {
      this.#store = new Store();
      this.#position = { leaderEpoch, offset: 0 };
    }
    for (let offset = Math.max(this.#position.offset, log.logStartOffset); offset < highWatermark; ) {
      const { records, nextOffset } = log.read(offset, readBytes, highWatermark, true);
      if (records.length === 0) break;
      for (const batches of records) this.#replay(batches, this.#store);
      offset = nextOffset;
      this.#position.offset = offset;
    }
  }

  #replay(batches: Buffer, store: Store): void {
    for (const at of batchPositions(batches)) {
      if (isControl(batches, at)) continue;
      for (const { offset, key, value } of decodeRecords(batchView(batches, at), codecs)) {
        const isUsed = store.replay({ key: key?.toString() ?? '', value: value?.toString() ?? null });
        if (!isUsed)
          this.#host.log(`the schema registry skipped offset ${offset} of ${topic}: unknown format`);
      }
    }
  }

  /** An isolated broker may still act as the leader of an older epoch. */
  #leader(): Leader | undefined {
    const { cluster } = this.#host;
    let leader: Leader | undefined;
    for (const broker of cluster.nodeIds.flatMap((nodeId) => cluster.broker(nodeId) ?? [])) {
      const partition = broker.replicas.find(this.#topicId ?? '', 0);
      const { leaderEpoch } = leader?.partition ?? this.#position;
      if (partition?.role === 'leader' && partition.leaderEpoch >= leaderEpoch)
        leader = { broker, partition };
    }
    return leader;
  }

  /** A write that has timed out may still be committed. Until that is decided, the next id is unknown. */
  #settledLeader(): Leader | undefined {
    const leader = this.#leader();
    if (leader === undefined || leader.partition.underMinIsr) return undefined;
    return leader.partition.highWatermark === leader.partition.log.logEndOffset ? leader : undefined;
  }
}

function batchOf(records: readonly RegistryRecord[], timestamp: number): Buffer {
  const bytesOf = (text: string | null): Buffer | null => (text === null ? null : Buffer.from(text));
  return encodeBatch({
    records: records.map(({ key, value }) => ({ key: bytesOf(key), value: bytesOf(value), timestamp })),
  });
}
