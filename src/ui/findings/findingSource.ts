/** Connects the diagnosis to the selected cluster. The rules are loaded on the first read. */
import * as vscode from 'vscode';
import type { FindingSource } from '../../clusters/live/liveFindings.ts';
import type { Clusters } from '../clusters/clusters.ts';
import { listProjectFolders } from '../project/projectFolders.ts';
import type { DisabledRules } from './disabledRules.ts';

/** Returns undefined while no cluster is connected. */
export function createFindingSource(
  { current, remote }: Clusters,
  disabledRules: DisabledRules,
): FindingSource | undefined {
  if (current === undefined) return undefined;
  const { service } = current;
  return {
    isRemote: remote !== undefined,
    canWrite: service.profile.readOnly !== true,
    get hasProject() {
      return listProjectFolders().length > 0;
    },
    async read() {
      const { explainFinding } = await import('../../diagnosis/ruleTable.ts');
      const disabledIds = await disabledRules.read();
      const response = await (await service.eddy())?.request({ type: 'diagnose' }, 'diagnosis');
      const report = response?.report ?? { findings: [], unavailableRules: [], isPaused: false };
      const findings = report.findings
        .filter(({ rule }) => !disabledIds.includes(rule))
        .map((finding) => ({
          ...finding,
          ...explainFinding(finding, vscode.l10n),
        }));
      return { ...report, findings };
    },
  };
}
