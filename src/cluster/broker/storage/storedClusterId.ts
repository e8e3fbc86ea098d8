/** Verifies that a broker's files belong to it and to a cluster with the same voters. */
import { metadataDirectory } from './nodeDirectory.ts';
import { metaPropertiesName, quorumStateName, readMetaProperties, readQuorumState } from './nodeFiles.ts';
import { BrokerCountError, RecoveryError, type StoredFiles } from './storage.ts';

/**
 * Returns the stored cluster ID, or undefined if the directory is new or has no readable ID.
 * @throws RecoveryError if the files belong to another broker, or to a cluster with other voters
 */
export function readStoredClusterId(
  nodeId: number,
  voters: readonly number[],
  files: StoredFiles,
): string | undefined {
  const properties = readMetaProperties(files.get(metaPropertiesName)?.bytes);
  const state = readQuorumState(files.get(`${metadataDirectory}/${quorumStateName}`)?.bytes);
  if (state !== undefined && state.voters.length !== voters.length) {
    throw new BrokerCountError(state.voters.length);
  }
  if (properties === undefined && state === undefined && files.size > 0) {
    throw new RecoveryError(`The directory of broker ${nodeId} has no readable ${metaPropertiesName}.`);
  }
  if (properties !== undefined && properties.nodeId !== nodeId) {
    throw new RecoveryError(`The directory of broker ${nodeId} belongs to broker ${properties.nodeId}.`);
  }
  return properties?.clusterId;
}
