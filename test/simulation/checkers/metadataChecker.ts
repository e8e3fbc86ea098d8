/**
 * Checks the metadata. Nodes that have replayed the log to the same offset have the same image, partition
 * epochs never decrease, and each partition's leader, ISR and eligible leader replicas are consistent
 * (KIP-966).
 */
import type {
  MetadataImage,
  PartitionRegistration,
  ResourceConfigs,
} from '../../../src/cluster/broker/controller/metadataImage.ts';
import type { ClusterInspector } from './clusterInspector.ts';
import { check } from './safetyViolation.ts';

export class MetadataChecker {
  readonly #inspector: ClusterInspector;
  readonly #imagesByOffset = new Map<number, string>();
  readonly #comparedOffsets = new Map<MetadataImage, number>();
  readonly #epochs = new Map<string, { readonly leaderEpoch: number; readonly partitionEpoch: number }>();
  #latestOffset = -1;

  constructor(inspector: ClusterInspector) {
    this.#inspector = inspector;
  }

  poll(): void {
    for (const nodeId of this.#inspector.cluster.nodeIds) {
      const broker = this.#inspector.cluster.broker(nodeId);
      if (broker === undefined) continue;
      this.#compare(`node ${nodeId}`, broker.image);
      const { controller } = broker;
      // The controller's image includes uncommitted records, so compare it only when all of them are
      // committed.
      if (controller === undefined || controller.state.image.offset !== broker.image.offset) continue;
      this.#compare(`controller ${nodeId}`, controller.state.image);
    }
    const image = this.#inspector.image;
    if (image === undefined || image.offset === this.#latestOffset) return;
    this.#latestOffset = image.offset;
    this.#checkPartitions(image);
  }

  #compare(source: string, image: MetadataImage): void {
    if (image.offset < 0 || this.#comparedOffsets.get(image) === image.offset) return;
    this.#comparedOffsets.set(image, image.offset);
    const actual = serializeImage(image);
    const expected = this.#imagesByOffset.get(image.offset);
    check(
      expected === undefined || expected === actual,
      `${source} at offset ${image.offset}: ${actual}, others ${expected}`,
    );
    this.#imagesByOffset.set(image.offset, actual);
  }

  #checkPartitions(image: MetadataImage): void {
    for (const topic of image.topicsById.values()) {
      topic.partitions.forEach((partition, index) => {
        checkPartitionInvariants(`${topic.name}-${index}`, partition, image);
        const { leaderEpoch, partitionEpoch } = partition;
        const key = `${topic.id}:${index}`;
        const before = this.#epochs.get(key);
        const isMonotonic =
          before === undefined ||
          (leaderEpoch >= before.leaderEpoch && partitionEpoch >= before.partitionEpoch);
        check(
          isMonotonic,
          `${topic.name}-${index}: epochs ${leaderEpoch}/${partitionEpoch} after ${formatEpochs(before)}`,
        );
        this.#epochs.set(key, { leaderEpoch, partitionEpoch });
      });
    }
  }
}

function checkPartitionInvariants(
  name: string,
  partition: PartitionRegistration,
  image: MetadataImage,
): void {
  const { leader, isr, elr, lastKnownElr, replicas } = partition;
  const rules: readonly (readonly [string, boolean])[] = [
    ['has its leader in the ISR', leader === -1 || isr.includes(leader)],
    ['has a leader if the ISR is not empty', leader !== -1 || isr.length === 0],
    ['has only assigned replicas in the ISR and ELR', [...isr, ...elr].every((id) => replicas.includes(id))],
    ['has no replica in both the ISR and the ELR', !isr.some((id) => elr.includes(id))],
    ['has no fenced broker in the ISR', isr.every((id) => image.isActive(id))],
    ['has a last known leader exactly while it is leaderless', lastKnownElr.length > 0 === (leader === -1)],
  ];
  for (const [rule, holds] of rules) {
    if (!holds) check(false, `violated: ${name} ${rule}: ${JSON.stringify(partition)}`);
  }
}

function serializeImage(image: MetadataImage): string {
  const topics = [...image.topicsById.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  return JSON.stringify({
    brokers: [...image.brokers.values()].sort((a, b) => a.id - b.id),
    topics,
    configs: [...image.allConfigs()].map(serializeConfigs).sort(),
    features: [...image.featureLevels],
    producers: image.nextProducerId,
  });
}

/** Sorts the configs, because the order in which they were set does not matter. */
function serializeConfigs({ resourceType, resourceName, values }: ResourceConfigs): string {
  return JSON.stringify([resourceType, resourceName, [...values].sort()]);
}

function formatEpochs(
  epochs: { readonly leaderEpoch: number; readonly partitionEpoch: number } | undefined,
): string {
  return `${epochs?.leaderEpoch}/${epochs?.partitionEpoch}`;
}
