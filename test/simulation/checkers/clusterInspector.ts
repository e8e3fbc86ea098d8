/**
 * Gives the checkers a read-only view of a cluster: the logs on each node's disk, and the latest metadata
 * that any node has replayed. It does not rely on any decision of the cluster.
 */
import type { Cluster } from '../../../src/cluster/broker/cluster.ts';
import {
  type MetadataImage,
  type PartitionRegistration,
  topicResource,
} from '../../../src/cluster/broker/controller/metadataImage.ts';
import type { Log } from '../../../src/cluster/broker/log/log.ts';
import type { Partition } from '../../../src/cluster/broker/replica/partition.ts';
import { readEndTransactionMarker } from '../../../src/formats/protocol/controlRecords.ts';
import {
  batchPositions,
  batchView,
  isControl,
  isTransactional,
  readBaseSequence,
  readProducerId,
} from '../../../src/formats/protocol/recordBatch.ts';
import { type DecodedRecord, decodeRecords } from '../../../src/formats/protocol/records.ts';
import { PowerCutTracker } from './powerCutTracker.ts';

export interface ReplicaId {
  readonly nodeId: number;
  readonly topic: string;
  readonly partition: number;
}

export class ClusterInspector {
  readonly cluster: Cluster;
  readonly powerCuts: PowerCutTracker;
  #latestImage: MetadataImage | undefined;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.powerCuts = new PowerCutTracker(cluster, () => this.image);
  }

  /** The image with the highest offset seen so far, even if the node that replayed it is down. */
  get image(): MetadataImage | undefined {
    for (const nodeId of this.cluster.nodeIds) {
      const image = this.cluster.broker(nodeId)?.image;
      if (image !== undefined && image.offset > (this.#latestImage?.offset ?? -1)) this.#latestImage = image;
    }
    return this.#latestImage;
  }

  registration(topic: string, partition: number): PartitionRegistration | undefined {
    return this.image?.topicsByName.get(topic)?.partitions[partition];
  }

  /**
   * Returns the in-sync replicas that can become leader. A node that lost power is excluded: it must register
   * again, which removes it from the ISR.
   */
  electableIsr(registration: PartitionRegistration | undefined): readonly number[] {
    const { unregistered } = this.powerCuts;
    const isr = registration?.isr ?? [];
    return unregistered === undefined ? isr : isr.filter((nodeId) => nodeId !== unregistered);
  }

  /** Returns the leader's replica, or undefined if the leader is down. */
  leaderReplica(topic: string, partition: number): Partition | undefined {
    const topicImage = this.image?.topicsByName.get(topic);
    const leader = topicImage?.partitions[partition]?.leader ?? -1;
    return topicImage && this.cluster.broker(leader)?.replicas.find(topicImage.id, partition);
  }

  /**
   * Returns true for a compacted topic. Only the last record of each key is guaranteed there, and the bytes
   * of replicas may differ.
   */
  isCompacted(topic: string): boolean {
    const policy = this.image?.getConfigs(topicResource, topic).get('cleanup.policy');
    return policy?.includes('compact') === true;
  }

  /** Returns a node's log of a partition, even if the node is down. */
  log(nodeId: number, topic: string, partition: number): Log | undefined {
    const id = this.image?.topicsByName.get(topic)?.id;
    return id === undefined ? undefined : this.cluster.disk(nodeId).log(id, partition);
  }

  /** Returns the base sequences of a producer's batches on a node's disk. */
  baseSequences({ nodeId, topic, partition }: ReplicaId, producerId: number): readonly number[] {
    const sequences: number[] = [];
    for (const segment of this.log(nodeId, topic, partition)?.segments ?? []) {
      for (let cursor = segment.first(); !segment.isEnd(cursor); cursor = segment.next(cursor)) {
        const bytes = segment.bytes(cursor);
        if (readProducerId(bytes, cursor.position) === producerId)
          sequences.push(readBaseSequence(bytes, cursor.position));
      }
    }
    return sequences;
  }

  /** Returns record values from a node's disk as text, with undefined for each offset that has no record. */
  valuesAt(
    nodeId: number,
    topic: string,
    partition: number,
    baseOffset: number,
    count: number,
  ): readonly (string | undefined)[] {
    const values = new Array<string | undefined>(count).fill(undefined);
    const log = this.log(nodeId, topic, partition);
    const end = Math.min(baseOffset + count, log?.logEndOffset ?? 0);
    for (let offset = Math.max(baseOffset, log?.logStartOffset ?? 0); log !== undefined && offset < end;) {
      const { records, nextOffset } = log.read(offset, 1, log.logEndOffset, true);
      for (const record of dataRecords(records)) {
        if (record.offset >= baseOffset && record.offset < end) {
          values[record.offset - baseOffset] = decodeText(record.value);
        }
      }
      if (nextOffset <= offset) break;
      offset = nextOffset;
    }
    return values;
  }

  /** Returns the bytes of a log from the batch that contains `start` up to `end`, exclusive. */
  bytesBefore(log: Log, end: number, start = log.logStartOffset): Buffer {
    const parts: Buffer[] = [];
    for (let offset = start; offset < end;) {
      const read = log.read(offset, 2 ** 30, end, true);
      parts.push(...read.records);
      if (read.nextOffset <= offset) break;
      offset = read.nextOffset;
    }
    return Buffer.concat(parts);
  }
}

/** Yields the records of complete batches in order, and skips control batches. */
export function* dataRecords(buffers: readonly Buffer[]): Generator<DecodedRecord> {
  for (const buffer of buffers) {
    for (const position of batchPositions(buffer)) {
      if (!isControl(buffer, position)) yield* decodeRecords(batchView(buffer, position));
    }
  }
}

/**
 * Returns all records except aborted ones, in log order. A `read_committed` consumer sees these once no
 * transaction is open. Records without a marker count as committed, because compaction may have removed the
 * commit marker.
 */
export function committedRecords(bytes: Buffer): readonly DecodedRecord[] {
  const open = new Map<number, DecodedRecord[]>();
  const committed: DecodedRecord[] = [];
  for (const position of batchPositions(bytes)) {
    const records = isControl(bytes, position) ? [] : [...decodeRecords(batchView(bytes, position))];
    const producerId = readProducerId(bytes, position);
    const marker = readEndTransactionMarker(bytes, position);
    if (marker !== undefined) {
      if (marker.type === 'commit') committed.push(...(open.get(producerId) ?? []));
      open.delete(producerId);
    } else if (isTransactional(bytes, position)) {
      open.set(producerId, [...(open.get(producerId) ?? []), ...records]);
    } else committed.push(...records);
  }
  for (const records of open.values()) committed.push(...records);
  return committed.toSorted((a, b) => a.offset - b.offset);
}

export function decodeText(bytes: Buffer | null): string {
  return bytes === null ? '' : bytes.toString();
}
