/**
 * Consumes a member's partitions during one generation: reads from the committed offsets and commits its
 * progress.
 */
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { offsetFetchApi } from '../../../src/formats/protocol/messages/offsetFetch.ts';
import { type Decoded, zeroUuid } from '../../../src/formats/protocol/schema.ts';
import { backoffMs, type ClientHost, requestTimeoutMs, schedule } from './clientHost.ts';
import { MetadataCache } from './metadataCache.ts';
import { PartitionReader } from './partitionReader.ts';
import { WireClient } from './wireClient.ts';

export interface AssignedPartitionsOptions {
  readonly group: string;
  readonly name: string;
  readonly topic: string;
  readonly partitions: readonly number[];
  readonly memberId: string;
  readonly generation: number;
  /** Fixed API versions, by API key. */
  readonly versions?: ReadonlyMap<number, number>;
  /** Returns the coordinator's node ID, or undefined while it is unknown. */
  coordinator(): number | undefined;
  /** Pauses the whole process, including the member's heartbeats. */
  pause(ms: number): void;
  /** Called when the coordinator rejects a request, or with undefined when it does not respond. */
  onError(error: number | undefined): void;
}

/** The processing of one assignment, which runs until the partitions are revoked. */
export interface AssignedWork {
  readonly partitions: readonly number[];
  start(): void;
  close(): void;
}

export type WorkFactory = (host: ClientHost, options: AssignedPartitionsOptions) => AssignedWork;

/** The default processing, as in a typical consumer. */
export const readAndCommit: WorkFactory = (host, options) => new AssignedPartitions(host, options);

type FetchedPartition = Decoded<typeof offsetFetchApi.response>['topics'][number]['partitions'][number];

const commitIntervalMs = 120;

/**
 * Transient errors: a transactional commit is pending, or the coordinator's metadata is older than the
 * client's.
 */
const retriableErrors: ReadonlySet<number> = new Set([
  errorCodes.UNSTABLE_OFFSET_COMMIT,
  errorCodes.UNKNOWN_TOPIC_ID,
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
]);

export class AssignedPartitions implements AssignedWork {
  readonly #host: ClientHost;
  readonly #options: AssignedPartitionsOptions;
  readonly #clients: WireClient[] = [];
  /** A separate connection, so that heartbeats do not wait behind commits. */
  readonly #offsetsClient: WireClient;
  readonly #metadata: MetadataCache;
  readonly #readers = new Map<number, PartitionReader>();
  readonly #committed = new Map<number, number>();
  #closed = false;

  constructor(host: ClientHost, options: AssignedPartitionsOptions) {
    this.#host = host;
    this.#options = options;
    this.#offsetsClient = this.#createClient('offsets');
    this.#metadata = new MetadataCache(host, this.#offsetsClient, [options.topic]);
  }

  get partitions(): readonly number[] {
    return this.#options.partitions;
  }

  start(): void {
    // Newer API versions need the topic ID.
    this.#metadata.refresh(() => this.#fetchOffsets());
  }

  close(): void {
    this.#closed = true;
    for (const reader of this.#readers.values()) reader.close();
    for (const client of this.#clients) client.close();
  }

  #fetchOffsets(): void {
    if (this.#closed || this.partitions.length === 0) return;
    const { group, topic, coordinator } = this.#options;
    const node = coordinator();
    const needsId = this.#needsIds && this.#metadata.topicId(topic) === zeroUuid;
    if (node === undefined || needsId) {
      schedule(this.#host, backoffMs, () => this.#metadata.refresh(() => this.#fetchOffsets()));
      return;
    }
    const usesGroupList = this.#offsetsClient.version(offsetFetchApi) >= 8;
    const topics = [
      { name: topic, topicId: this.#metadata.topicId(topic), partitionIndexes: this.partitions },
    ];
    const requireStable = this.#offsetsClient.version(offsetFetchApi) >= 7;
    const body = usesGroupList
      ? { groups: [{ groupId: group, topics }], requireStable }
      : { groupId: group, topics, requireStable };
    const minOffsets = this.partitions.map((item) =>
      this.#host.offsets.committedSoFar(group, this.#partitionName(item)),
    );
    const epoch = this.#host.coordinatorEpoch(node, group);
    this.#offsetsClient.request(node, offsetFetchApi, body, requestTimeoutMs, (response) => {
      const groupResponse = usesGroupList ? response?.groups[0] : response;
      const fetched = groupResponse?.topics[0]?.partitions ?? [];
      const error = groupResponse?.errorCode || fetched.find(({ errorCode }) => errorCode !== 0)?.errorCode;
      if (groupResponse === undefined || error !== undefined || fetched.length === 0) {
        if (error === undefined || !retriableErrors.has(error)) this.#options.onError(error);
        schedule(this.#host, backoffMs, () => this.#metadata.refresh(() => this.#fetchOffsets()));
        return;
      }
      const isCurrent = epoch !== undefined && epoch === this.#host.coordinatorEpoch(node, group);
      for (const item of fetched) this.#startReading(item, isCurrent ? minOffsets : []);
      this.#scheduleCommit();
    });
  }

  #startReading(
    { partitionIndex: partition, committedOffset }: FetchedPartition,
    minOffsets: readonly number[],
  ): void {
    const { group, name, topic } = this.#options;
    const minOffset = minOffsets[this.partitions.indexOf(partition)] ?? -1;
    this.#host.offsets.onFetched(group, this.#partitionName(partition), committedOffset, minOffset);
    const client = this.#createClient(`${partition}`);
    const metadata = new MetadataCache(this.#host, client, [topic]);
    const from = Math.max(0, committedOffset);
    this.#host.note(`${name} of ${group} reads ${this.#partitionName(partition)} from ${from}`);
    const received = (value: string): void => this.#host.offsets.onProcessed(group, value);
    const reader = new PartitionReader(this.#host, { topic, partition, from, client, metadata, received });
    this.#readers.set(partition, reader);
    this.#committed.set(partition, from);
    reader.start();
  }

  #scheduleCommit(): void {
    schedule(this.#host, commitIntervalMs, () => {
      if (!this.#closed) this.#commit();
    });
  }

  #commit(): void {
    const { group, topic, memberId, generation, coordinator } = this.#options;
    const node = coordinator();
    const positions = [...this.#readers]
      .map(([partition, { position }]) => ({ partition, position }))
      .filter(({ partition, position }) => position > (this.#committed.get(partition) ?? 0));
    if (node === undefined || positions.length === 0) {
      this.#scheduleCommit();
      return;
    }
    const partitions = positions.map(({ partition, position }) => ({
      partitionIndex: partition,
      committedOffset: position,
      committedMetadata: null,
    }));
    const topicId = this.#metadata.topicId(topic);
    const body = {
      groupId: group,
      generationIdOrMemberEpoch: generation,
      memberId,
      topics: [{ name: topic, topicId, partitions }],
    };
    const sentAtMs = this.#host.timers.now;
    this.#offsetsClient.request(node, offsetCommitApi, body, requestTimeoutMs, (response) => {
      const results = response?.topics[0]?.partitions ?? [];
      const failed = results.find(({ errorCode }) => errorCode !== errorCodes.NONE);
      if (results.length === 0 || failed !== undefined) {
        if (failed === undefined || !retriableErrors.has(failed.errorCode))
          this.#options.onError(failed?.errorCode);
      } else {
        for (const { partition, position } of positions) {
          this.#committed.set(partition, position);
          this.#host.owners.onCommitAccepted(group, memberId, this.#partitionName(partition), sentAtMs);
          this.#host.offsets.onCommitted(group, this.#partitionName(partition), position);
          this.#host.note(`${group} commits ${this.#partitionName(partition)}@${position}`);
        }
      }
      this.#scheduleCommit();
    });
  }

  get #needsIds(): boolean {
    return (
      this.#offsetsClient.version(offsetFetchApi) >= 10 || this.#offsetsClient.version(offsetCommitApi) >= 10
    );
  }

  #createClient(purpose: string): WireClient {
    const client = new WireClient(
      this.#host.network,
      `${this.#options.name}/${purpose}`,
      this.#options.versions,
    );
    this.#clients.push(client);
    return client;
  }

  #partitionName(partition: number): string {
    return `${this.#options.topic}-${partition}`;
  }
}
