/**
 * The entry of `dist/project.cjs`, which the editor loads with `import()` when a workspace has a cluster file
 * or a Compose file. It is the editor's only access to the brokers' config definitions.
 *
 * Code that needs the Kafka client, such as `prepareCluster`, is not part of it, because the bundle would
 * contain a second copy of the client. Its errors are no instances of the main bundle's classes.
 */
import type { Localizer } from '../../base/localizer.ts';
import { validateBrokerConfig, validateTopicConfig } from '../../cluster/server/validateConfigs.ts';
import { checkFileConfigs } from '../project/checkFileConfigs.ts';
import { type LoadedClusterFile, loadClusterFile } from '../project/loadClusterFile.ts';

export { configRules } from '../../cluster/server/configRules.ts';
export { checkClusterFile } from '../project/checkClusterFile.ts';
export { compareEntries } from '../project/compareEntries.ts';
export { describeImport } from '../project/compose/describeImport.ts';
export { describeUnreadValues } from '../project/compose/describeUnreadValues.ts';
export { addTopics, findCodeTopics } from '../project/compose/findCodeTopics.ts';
export { describeComposeSearch, findComposeFiles } from '../project/compose/findComposeFiles.ts';
export { importCompose } from '../project/compose/importCompose.ts';
export { findExistingFiles, formatProjectFiles, writeProjectFiles } from '../project/compose/initProject.ts';
export { listServicePorts } from '../project/compose/listServicePorts.ts';
export { describeAsClusterFile } from '../project/describeAsClusterFile.ts';
export { formatClusterFile } from '../project/formatClusterFile.ts';
export { mergeCluster } from '../project/mergeCluster.ts';
export { parseDeclarations } from '../project/parseDeclarations.ts';
export { describeEntry, isRemoval } from '../project/resolveEntries.ts';

export const configChecks = { broker: validateBrokerConfig, topic: validateTopicConfig };

/** @throws {ClusterFileError} */
export async function loadCheckedFile(path: string, l10n: Localizer): Promise<LoadedClusterFile> {
  const file = await loadClusterFile(path, l10n);
  await checkFileConfigs(file, configChecks, l10n);
  return file;
}
