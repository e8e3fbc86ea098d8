/**
 * Stores the schema registry's data in the topic `_schemas`. It accesses the partition leader in-process, as
 * a group coordinator does, so it needs no authentication. It reads only committed records.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { TaskQueue } from '../../base/async/taskQueue.ts';
import { codecs } from '../../formats/compression/codecs.ts';
import { errorByCode, errorCodes } from '../../formats/protocol/errors.ts';
import { batchPositions, batchView, isControl } from '../../formats/protocol/recordBatch.ts';
import { decodeRecords, encodeBatch } from '../../formats/protocol/records.ts';
import { describeSchemasTopic, schemasTopic } from '../../formats/schema/schemasTopic.ts';
import type { Broker } from '../broker/broker.ts';
import type { Cluster } from '../broker/cluster.ts';
import type { Partition } from '../broker/replica/partition.ts';
import { whenReplicated } from '../broker/whenReplicated.ts';
import type { HandlerResult } from '../registry/handlerContext.ts';
import type { RegistryRecord } from '../registry/records.ts';
import { RegistryApiError } from '../registry/registryApiError.ts';
import { RegistryStore } from '../registry/registryStore.ts';
import { createMissingTopics } from './createMissingTopics.ts';
import { findActiveController } from './events/clusterEventLog.ts';

/**
 * The timeout of a registry request. It is long enough for several leader elections, and shorter than the
 * timeouts of clients.
 */
const timeoutMs = 4_000;
const pollIntervalMs = 5;
const maxReadBytes = 1024 * 1024;

export interface RegistryLogHost {
  readonly cluster: Cluster;
  /** Runs an action on the cluster after advancing its clock. Does nothing after the cluster is closed. */
  run(action: () => void): void;
  /** Resolves once all changes so far are written to disk. */
  written(): Promise<void> | undefined;
  log(message: string): void;
}

interface PartitionLeader {
  readonly broker: Broker;
  readonly partition: Partition;
}

export class RegistryLog {
  readonly #host: RegistryLogHost;
  #topicId: string | undefined;
  /** Undefined if the topic exists but could not be read yet, because it has had no leader. */
  #store: RegistryStore | undefined;
  /** The leader epoch in which the store was loaded, and the next offset to read. */
  #position = { leaderEpoch: -1, offset: 0 };
  /** Serializes changes, so that each one sees the records of the previous one. */
  readonly #changeQueue = new TaskQueue();

  constructor(host: RegistryLogHost) {
    this.#host = host;
    this.#store = new RegistryStore();
    this.#catchUp();
  }

  /**
   * Returns the response of `handleRequest` once its records are on all in-sync replicas. A read-only request
   * also works while the brokers are down.
   * @param handleRequest must have no side effects, because it may be called several times
   * @throws a registry error if the request is invalid or cannot be stored
   */
  async respond(handleRequest: (store: RegistryStore) => HandlerResult): Promise<unknown> {
    const deadline = performance.now() + timeoutMs;
    const { response, records } = handleRequest(await this.#waitFor(deadline, () => this.#store));
    const result =
      records === undefined
        ? response
        : await this.#changeQueue.run(() => this.#applyChange(handleRequest, deadline));
    await this.#host.written();
    return result;
  }

  /** Returns whether the ID has been issued, or undefined if the registry is unused or not loaded. */
  hasSchema(id: number): boolean | undefined {
    this.#catchUp();
    return this.#store?.hasId(id);
  }

  async #applyChange(
    handleRequest: (store: RegistryStore) => HandlerResult,
    deadline: number,
  ): Promise<unknown> {
    // After lost records, the request is handled again, because the next leader's log can have other IDs.
    for (;;) {
      while (this.#topicId === undefined) await this.#createTopic(deadline);
      const { leader, store } = await this.#waitFor(deadline, () => {
        const leader = this.#getStableLeader();
        return leader && this.#store && { leader, store: this.#store };
      });
      const { response, records } = handleRequest(store);
      if (records === undefined || (await this.#append(leader, records, deadline))) return response;
    }
  }

  /**
   * Creates the topic with one replica per active broker, up to three. Returns early if the controller
   * changes.
   */
  async #createTopic(deadline: number): Promise<void> {
    const { cluster, run } = this.#host;
    const controller = await this.#waitFor(deadline, () => findActiveController(cluster));
    const activeNodeIds = cluster.nodeIds.filter((nodeId) => controller.image.isActive(nodeId));
    const request = describeSchemasTopic(activeNodeIds.length);
    let creationError: RegistryApiError | undefined;
    // Not awaited, because a broker that is killed in the meantime never responds.
    createMissingTopics(controller, [request], run).catch(({ message }: Error) => {
      creationError = new RegistryApiError('store', `Cannot create the topic for schemas. ${message}`);
    });
    await this.#waitFor(
      deadline,
      () => this.#topicId ?? creationError ?? findActiveController(cluster) !== controller,
    );
    if (creationError !== undefined) throw creationError;
  }

  /** Returns false if the records were lost in a leader change. */
  async #append(
    { broker, partition }: PartitionLeader,
    records: readonly RegistryRecord[],
    deadline: number,
  ): Promise<boolean> {
    if (partition.log.configs.cleanupPolicy.includes('delete'))
      throw new RegistryApiError(
        'store',
        `Retention would delete schemas from topic ${schemasTopic}. Set its cleanup.policy to compact.`,
      );
    const { leaderEpoch } = partition;
    let appendedOffset: number | undefined;
    let resultCode: number | undefined;
    const onResult = (errorCode: number): void => {
      resultCode = errorCode;
    };
    this.#host.run(() => {
      if (partition.role !== 'leader') return onResult(errorCodes.NOT_LEADER_OR_FOLLOWER);
      const { error, lastOffset } = partition.append(
        encodeRecords(records, broker.timers.now),
        'coordinator',
      );
      if (error !== errorCodes.NONE) return onResult(error);
      appendedOffset = lastOffset;
      whenReplicated(broker, partition, { leaderEpoch, lastOffset }, timeoutMs, onResult);
    });
    await this.#waitFor(
      deadline,
      () => resultCode !== undefined || this.#findLeader()?.partition !== partition,
    );
    if (resultCode === undefined || resultCode === errorCodes.NOT_LEADER_OR_FOLLOWER)
      return appendedOffset !== undefined && (await this.#isCommitted(appendedOffset, leaderEpoch, deadline));
    if (resultCode === errorCodes.NONE) return true;
    if (resultCode === errorCodes.MESSAGE_TOO_LARGE)
      throw new RegistryApiError(
        'schemaTooLarge',
        `The schema is larger than max.message.bytes of topic ${schemasTopic}.`,
      );
    throw new RegistryApiError(
      'store',
      `Cannot write to topic ${schemasTopic}: ${errorByCode(resultCode).name}.`,
    );
  }

  /**
   * Returns whether the next leader has committed a record of its predecessor. Such a request must not be
   * handled again: a deletion would report that its subject does not exist.
   */
  async #isCommitted(offset: number, leaderEpoch: number, deadline: number): Promise<boolean> {
    const { log } = (await this.#waitFor(deadline, () => this.#getStableLeader())).partition;
    return offset < log.logEndOffset && log.epochs.epochForOffset(offset) === leaderEpoch;
  }

  /** Keeps reading the topic until `check` returns a value. Throws a timeout error at the deadline. */
  async #waitFor<Value>(deadline: number, check: () => Value | undefined | false): Promise<Value> {
    for (;;) {
      // Deliver the pending messages between the brokers.
      this.#host.run(() => {});
      this.#catchUp();
      const value = check();
      if (value !== undefined && value !== false) return value;
      if (performance.now() > deadline)
        throw new RegistryApiError(
          'timeout',
          `Topic ${schemasTopic} has no leader, or too few in-sync replicas. Start the brokers, clear their faults, and try again.`,
        );
      await pause(pollIntervalMs, undefined, { ref: false });
    }
  }

  #catchUp(): void {
    const image = findActiveController(this.#host.cluster)?.image;
    const topicId = image === undefined ? this.#topicId : image.topicsByName.get(schemasTopic)?.id;
    if (topicId !== this.#topicId) {
      this.#topicId = topicId;
      this.#store = topicId === undefined ? new RegistryStore() : undefined;
      this.#position = { leaderEpoch: -1, offset: 0 };
    }
    const partition = this.#findLeader()?.partition;
    if (partition === undefined || partition.isHighWatermarkStale) return;
    const { leaderEpoch, log, highWatermark } = partition;
    // Reload the store when the leader epoch changes, because an unclean election can change the log.
    if (this.#store === undefined || leaderEpoch !== this.#position.leaderEpoch) {
      this.#store = new RegistryStore();
      this.#position = { leaderEpoch, offset: 0 };
    }
    for (let offset = Math.max(this.#position.offset, log.logStartOffset); offset < highWatermark;) {
      const { records, nextOffset } = log.read(offset, maxReadBytes, highWatermark, true);
      if (records.length === 0) break;
      for (const batches of records) this.#replay(batches, this.#store);
      offset = nextOffset;
      this.#position.offset = offset;
    }
  }

  #replay(batches: Buffer, store: RegistryStore): void {
    for (const position of batchPositions(batches)) {
      if (isControl(batches, position)) continue;
      for (const { offset, key, value } of decodeRecords(batchView(batches, position), codecs)) {
        const isValid = store.replay({ key: key?.toString() ?? '', value: value?.toString() ?? null });
        if (!isValid)
          this.#host.log(`the schema registry skipped offset ${offset} of ${schemasTopic}: unknown format`);
      }
    }
  }

  /**
   * Returns the leader with the highest leader epoch. An isolated broker may still act as the leader of an
   * older epoch.
   */
  #findLeader(): PartitionLeader | undefined {
    const { cluster } = this.#host;
    let leader: PartitionLeader | undefined;
    for (const broker of cluster.nodeIds.flatMap((nodeId) => cluster.broker(nodeId) ?? [])) {
      const partition = broker.replicas.find(this.#topicId ?? '', 0);
      const { leaderEpoch } = leader?.partition ?? this.#position;
      if (partition?.role === 'leader' && partition.leaderEpoch >= leaderEpoch)
        leader = { broker, partition };
    }
    return leader;
  }

  /**
   * Returns the leader only if all its records are committed. Otherwise, an earlier write that timed out
   * could still be committed and change the next schema ID.
   */
  #getStableLeader(): PartitionLeader | undefined {
    const leader = this.#findLeader();
    if (leader === undefined || leader.partition.underMinIsr) return undefined;
    return leader.partition.highWatermark === leader.partition.log.logEndOffset ? leader : undefined;
  }
}

function encodeRecords(records: readonly RegistryRecord[], timestamp: number): Buffer {
  const toBytes = (text: string | null): Buffer | null => (text === null ? null : Buffer.from(text));
  return encodeBatch({
    records: records.map(({ key, value }) => ({ key: toBytes(key), value: toBytes(value), timestamp })),
  });
}
