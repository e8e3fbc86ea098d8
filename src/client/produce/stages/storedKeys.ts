/** Remembers which key a topic has at an offset, so that an export in any order reads each part only once. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { ClusterService } from '../../clusterService.ts';
import { type BoundedRange, readRanges } from '../../consume/readRanges.ts';
import { brokerError } from '../../errors.ts';
import type { PartitionOffsets } from '../../model.ts';
import { hashKey } from '../send/partitioner.ts';

interface KeyPosition {
  readonly key: Uint8Array;
  readonly partition: number;
  readonly offset: number;
}

/** The keys of `blockOffsets` consecutive offsets. Compaction leaves gaps, so the offsets are stored too. */
interface KeyBlock {
  readonly offsets: number[];
  readonly hashes: number[];
}

const blockOffsets = 1_024;
const fetchLimits = { partitionBytes: 1024 * 1024, responseBytes: 1024 * 1024 };

export class StoredKeys {
  readonly #service: ClusterService;
  readonly #topic: string;
  /** By partition, and then by the number of the block. */
  readonly #blocks = new Map<number, Map<number, KeyBlock>>();
  #bounds: readonly PartitionOffsets[] | undefined;

  constructor(service: ClusterService, topic: string) {
    this.#service = service;
    this.#topic = topic;
  }

  /** @throws {KafkaError} */
  async load(positions: readonly KeyPosition[]): Promise<void> {
    this.#bounds ??= await this.#service.offsets([this.#topic], { isolation: 'read_committed' });
    for (const partition of new Set(positions.map((position) => position.partition))) {
      const bounds = this.#bounds.find((candidate) => candidate.partition === partition);
      if (bounds === undefined) throw brokerError(errorCodes.LEADER_NOT_AVAILABLE);
      const offsets = positions
        .filter((position) => position.partition === partition)
        .map(({ offset }) => offset);
      await this.#loadPartition(bounds, offsets);
    }
  }

  /** The position must be loaded. */
  has({ key, partition, offset }: KeyPosition): boolean {
    const block = this.#blocks.get(partition)?.get(toBlockNumber(offset));
    return block?.hashes[block.offsets.indexOf(offset)] === hashKey(key);
  }

  async #loadPartition(
    { partition, low, high }: PartitionOffsets,
    offsets: readonly number[],
  ): Promise<void> {
    const blocks = this.#blocks.get(partition) ?? new Map<number, KeyBlock>();
    this.#blocks.set(partition, blocks);
    const numbers = offsets.filter((offset) => low <= offset && offset < high).map(toBlockNumber);
    const ranges: BoundedRange[] = [];
    for (const number of numbers.sort((left, right) => left - right)) {
      if (blocks.has(number)) continue;
      blocks.set(number, { offsets: [], hashes: [] });
      const start = Math.max(low, number * blockOffsets);
      const previous = ranges.at(-1)?.until === start ? ranges.pop() : undefined;
      const until = Math.min(high, (number + 1) * blockOffsets);
      ranges.push({ topic: this.#topic, partition, offset: previous?.offset ?? start, until });
    }
    for (const range of ranges)
      await readRanges(this.#service, [range], {
        ...fetchLimits,
        take(records) {
          for (const { offset, key } of records) {
            const block = blocks.get(toBlockNumber(offset));
            if (block === undefined || key === null) continue;
            block.offsets.push(offset);
            block.hashes.push(hashKey(key));
          }
          return true;
        },
      });
  }
}

function toBlockNumber(offset: number): number {
  return Math.floor(offset / blockOffsets);
}
