/**
 * Whose files these are: a node must not start from those of another one, nor with other voters than it had.
 */
import { metadataDirectory } from './nodeDirectory.ts';
import { metaPropertiesName, quorumStateName, readMetaProperties, readQuorumState } from './nodeFiles.ts';
import { RecoveryError, type StoredFiles } from './storage.ts';

/**
 * The cluster that a node's files belong to, undefined when it has none yet, or does not say.
 * @throws RecoveryError when they are another node's, or of a cluster with other voters
 */
export function readStoredClusterId(
  nodeId: number,
  voters: readonly number[],
  files: StoredFiles,
): string | undefined {
  const properties = readMetaProperties(files.get(metaPropertiesName)?.bytes);
  const state = readQuorumState(files.get(`${metadataDirectory}/${quorumStateName}`)?.bytes);
  if (state !== undefined && state.voters.length !== voters.length) {
    const storedCount = state.voters.length;
    throw new RecoveryError(
      `The stored cluster has ${storedCount} brokers: start it with ${storedCount}, or delete what is stored.`,
    );
  }
  if (properties === undefined && state === undefined && files.size > 0) {
    throw new RecoveryError(`The directory of broker ${nodeId} has no readable ${metaPropertiesName}.`);
  }
  if (properties !== undefined && properties.nodeId !== nodeId) {
    throw new RecoveryError(`The directory of broker ${nodeId} belongs to broker ${properties.nodeId}.`);
  }
  return properties?.clusterId;
}
