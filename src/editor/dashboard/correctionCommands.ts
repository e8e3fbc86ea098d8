/** The commands that correct the analysis outside Flow. They use Flow's dialogs. */
import * as vscode from 'vscode';
import type { Claim } from '../../analysis/workspace/model/claim.ts';
import type { WorkspaceIndex } from '../../analysis/workspace/workspaceIndex.ts';
import { assignToService } from '../../views/dashboard/flow/assignToService.ts';
import { addDenials, denyClaims, restoreDenials } from '../../views/dashboard/flow/denialDialogs.ts';
import type { HostDialogs } from '../../views/dashboard/host/dashboardHost.ts';
import type { Target } from '../../views/sidebar/tree.ts';
import type { Handlers } from '../commands/register.ts';

export function createCorrectionCommands(createHost: () => HostDialogs, index: WorkspaceIndex) {
  const listRoots = (): readonly string[] => index.folders.map(({ root }) => root);
  return {
    async 'eddy.group.assignToService'({ group }) {
      if (group === undefined) return;
      await index.refresh();
      await assignToService(createHost(), index.model, [{ kind: 'group', id: group }], listRoots());
    },
    'eddy.workspaceTopics.markAsFalse': (row) => denyClaims(createHost(), index.model, listRowClaims(row)),
    'eddy.workspaceTopics.restore': () => restoreDenials(createHost(), index.model, listRoots()),
    'eddy.naming.markAsFalse'(topic, resource) {
      if (typeof topic !== 'string' || !(resource instanceof vscode.Uri)) return;
      const root = vscode.workspace.getWorkspaceFolder(resource)?.uri.fsPath;
      if (root !== undefined) addDenials(createHost(), [{ kind: 'topic', topic, root }]);
    },
  } satisfies Handlers;
}

function listRowClaims({ topic, serviceName: service, role }: Target): readonly Claim[] {
  if (service === undefined) return topic ? [{ kind: 'topic', topic }] : [];
  // An unknown topic has the name '', and no arrow.
  if (!topic || role === undefined) return [{ kind: 'service', service }];
  return [
    { kind: 'arrow', service, role, topic },
    { kind: 'service', service },
  ];
}
