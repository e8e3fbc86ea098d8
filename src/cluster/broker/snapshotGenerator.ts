/**
 * Writes a metadata snapshot when enough bytes were committed or enough time has passed since the last one
 * (Kafka's SnapshotGenerator, KIP-630). It checks only after a commit, because otherwise there is nothing new
 * to write.
 */
import { imageRecords } from './controller/imageRecords.ts';
import type { MetadataImage } from './controller/metadataImage.ts';
import { encodeMetadataRecord } from './controller/metadataRecord.ts';
import type { CommittedBatch, QuorumNode } from './quorum/quorumNode.ts';

export interface SnapshotGeneratorOptions {
  /** `metadata.log.max.record.bytes.between.snapshots` */
  readonly maxBytes: number;
  /** `metadata.log.max.snapshot.interval.ms`. 0 means no limit. */
  readonly maxIntervalMs: number;
  now(): number;
}

export class SnapshotGenerator {
  readonly #options: SnapshotGeneratorOptions;
  readonly #quorum: Pick<QuorumNode, 'createSnapshot'>;
  #bytesSinceSnapshot = 0;
  #lastSnapshotMs: number;

  constructor(quorum: Pick<QuorumNode, 'createSnapshot'>, options: SnapshotGeneratorOptions) {
    this.#quorum = quorum;
    this.#options = options;
    this.#lastSnapshotMs = options.now();
  }

  /** Restarts the byte count and the interval after a snapshot was loaded or written. */
  reset(): void {
    this.#bytesSinceSnapshot = 0;
    this.#lastSnapshotMs = this.#options.now();
  }

  /** @param image the image after all `batches` were replayed */
  handleCommit(batches: readonly CommittedBatch[], image: MetadataImage): void {
    const last = batches.at(-1);
    if (last === undefined) return;
    this.#bytesSinceSnapshot += batches.reduce((sum, { sizeInBytes }) => sum + sizeInBytes, 0);
    const { maxBytes, maxIntervalMs, now } = this.#options;
    const isDue =
      this.#bytesSinceSnapshot >= maxBytes ||
      (maxIntervalMs > 0 && now() - this.#lastSnapshotMs >= maxIntervalMs);
    if (!isDue) return;
    this.reset();
    const id = { offset: image.offset + 1, epoch: last.epoch };
    this.#quorum.createSnapshot(id, {
      lastContainedLogTimestamp: last.timestamp,
      records: [...imageRecords(image)].map(encodeMetadataRecord),
    });
  }
}
