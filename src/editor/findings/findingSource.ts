/** Connects the diagnosis to the selected cluster. */
import * as vscode from 'vscode';
import { openFindingSource } from '../../services/clusters/live/findingSource.ts';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import type { FindingSource } from '../../services/clusters/live/liveFindings.ts';
import type { ProgramNames } from '../../services/flow/programNames.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import type { WorkspaceNames } from '../naming/workspaceNames.ts';
import { listProjectFolders } from '../project/projectFolders.ts';
import type { DisabledRules } from './disabledRules.ts';

/** Returns undefined while no cluster is connected. */
export function createFindingSource(
  { current, remote }: ClusterAccess,
  live: LiveCluster,
  disabledRules: DisabledRules,
  names: WorkspaceNames,
  programs: ProgramNames,
): FindingSource | undefined {
  if (current === undefined) return undefined;
  return openFindingSource({
    service: current.service,
    isRemote: remote !== undefined,
    live,
    programs,
    l10n: vscode.l10n,
    hasProject: () => listProjectFolders().length > 0,
    readDisabledRules: () => disabledRules.read(),
    checkTypeId: names.index.checkTypeId,
    readCode: async () => {
      names.startScan();
      return names.index.model;
    },
  });
}
