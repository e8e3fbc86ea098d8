/**
 * The parts of the package that need the Kafka client, the cluster file or the rules. They are a separate
 * bundle, so that a test without them starts faster.
 */
import { checkFileConfigs } from '../project/checkFileConfigs.ts';
import { type LoadedClusterFile, loadClusterFile } from '../project/loadClusterFile.ts';
import { validateBrokerConfig, validateTopicConfig } from '../server/validateConfigs.ts';

export { toPlainFinding } from '../diagnosis/plainFinding.ts';
export { describeRelatedFindings } from '../diagnosis/relatedFindings.ts';
export { guardStoredCluster } from '../project/guardStoredCluster.ts';
export { addInternalUser } from '../project/internalUser.ts';
export { prepareCluster } from '../project/prepareCluster.ts';
export { resetCluster } from '../project/resetCluster.ts';
export { confirmStalls, openProjectIndex } from './confirmStalls.ts';

/** @throws {ClusterFileError} */
export async function loadCheckedFile(path: string): Promise<LoadedClusterFile> {
  const file = await loadClusterFile(path);
  await checkFileConfigs(file, { broker: validateBrokerConfig, topic: validateTopicConfig });
  return file;
}
