/** Checks that stored messages fit a cluster. */
import { isInternalTopic } from '../../broker/internalTopics.ts';
import { metadataDirectory } from '../../broker/storage/nodeDirectory.ts';
import { fileSize, RecoveryError, type StoredFiles } from '../../broker/storage/storage.ts';

const mebibyte = 1024 * 1024;

/**
 * @param maxRatio the accepted size, relative to the limit
 * @throws RecoveryError if the user topics exceed the limit; only the largest replica of a partition counts
 */
export function requireWithinLimit(
  nodes: ReadonlyMap<number, StoredFiles>,
  limitBytes: number,
  maxRatio = 1,
): void {
  const largestSizes = new Map<string, number>();
  for (const files of nodes.values()) {
    for (const [directory, sizeBytes] of measureUserPartitions(files))
      largestSizes.set(directory, Math.max(largestSizes.get(directory) ?? 0, sizeBytes));
  }
  const totalBytes = [...largestSizes.values()].reduce((sum, sizeBytes) => sum + sizeBytes, 0);
  if (totalBytes <= limitBytes * maxRatio) return;
  throw new RecoveryError(
    `The ${Math.ceil(totalBytes / mebibyte)} MiB of messages exceed the cluster's limit of ${Math.floor(limitBytes / mebibyte)} MiB. Start the cluster with a higher limit.`,
  );
}

function measureUserPartitions(files: StoredFiles): ReadonlyMap<string, number> {
  const sizes = new Map<string, number>();
  for (const [path, file] of files) {
    const [, directory, topic = ''] = /^((.+)-\d+)\/\d+\.log$/.exec(path) ?? [];
    if (directory === undefined || directory === metadataDirectory || isInternalTopic(topic)) continue;
    sizes.set(directory, (sizes.get(directory) ?? 0) + fileSize(file));
  }
  return sizes;
}
