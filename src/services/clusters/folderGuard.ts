/** Applies the nearest cluster file of a folder to a cluster that may or may not be the project's own. */
import {
  ClusterFileGuard,
  type DeclaringFile,
  describeRegistryRestart,
  type GuardedProject,
} from '../project/clusterFileGuard.ts';
import { findClusterFile } from '../project/loadClusterFile.ts';
import { readDeclarations } from '../project/readDeclarations.ts';
import { hasLoopbackAddress, isProjectCluster } from './isProjectCluster.ts';

export interface FolderGuardOptions
  extends Pick<GuardedProject, 'awaitsRecovery' | 'getCluster' | 'describeApply'> {
  readonly folder: string;
  /** Replaces the nearest file. */
  readonly path?: string | undefined;
  /** Returns true if the cluster is known to follow the file, such as that of its editor window. */
  readonly isOwn?: (file: DeclaringFile) => boolean;
  /** Replaces the advice to restart a cluster that has no registry. */
  readonly registryAdvice?: string | undefined;
}

export function createFolderGuard({
  folder,
  path,
  isOwn,
  registryAdvice,
  ...project
}: FolderGuardOptions): ClusterFileGuard {
  return new ClusterFileGuard({
    ...project,
    async readFile(l10n) {
      if (!hasLoopbackAddress(project.getCluster().service)) return undefined;
      return await readDeclarations(path ?? (await findClusterFile(folder, () => {})), l10n);
    },
    isProjectCluster: async (file) =>
      isOwn?.(file) || (await isProjectCluster(project.getCluster().service, file)),
    describeNoRegistry: (_file, l10n) => registryAdvice ?? describeRegistryRestart(l10n),
  });
}
