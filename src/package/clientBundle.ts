/**
 * The parts of the package that need the Kafka client, the cluster file or the rules. They are a separate
 * bundle, so that a test without them starts faster.
 */

import { validateBrokerConfig, validateTopicConfig } from '../cluster/server/validateConfigs.ts';
import { checkFileConfigs } from '../services/project/checkFileConfigs.ts';
import { type LoadedClusterFile, loadClusterFile } from '../services/project/loadClusterFile.ts';

export { toPlainFinding } from '../cluster/diagnosis/plainFinding.ts';
export { describeRelatedFindings } from '../cluster/diagnosis/relatedFindings.ts';
export { guardStoredCluster } from '../services/project/guardStoredCluster.ts';
export { addInternalUser } from '../services/project/internalUser.ts';
export { prepareCluster } from '../services/project/prepareCluster.ts';
export { resetCluster } from '../services/project/resetCluster.ts';
export { confirmStalls, openProjectIndex } from './confirmStalls.ts';

/** @throws {ClusterFileError} */
export async function loadCheckedFile(path: string): Promise<LoadedClusterFile> {
  const file = await loadClusterFile(path);
  await checkFileConfigs(file, { broker: validateBrokerConfig, topic: validateTopicConfig });
  return file;
}
