/** Create ACL and Delete ACL, on any cluster that looks at rights. */
import * as vscode from 'vscode';
import type { AclHolding } from '../../client/adminService.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { toKafkaError } from '../../client/errors.ts';
import type { Clusters } from '../clusters/clusters.ts';
import { mayWrite } from '../clusters/mayWrite.ts';
import { askAcl } from './askAcl.ts';

/** @param changed whoever shows rights reads them again */
export function registerAcls(clusters: Clusters, changed: () => Promise<unknown>): vscode.Disposable {
  const on = (
    name: string,
    act: (service: ClusterService, row: unknown) => Promise<void>,
  ): vscode.Disposable =>
    vscode.commands.registerCommand(name, async (row?: unknown) => {
      const service = (await clusters.ensure())?.service;
      if (service === undefined || !mayWrite(service)) return;
      try {
        await act(service, row);
      } catch (error) {
        const { name: code, message } = toKafkaError(error);
        void vscode.window.showErrorMessage(`${code}: ${message}`);
      }
      await changed();
    });
  const isOwn = (): boolean => clusters.remote === undefined;
  return vscode.Disposable.from(
    on('eddy.acl.create', async ({ admin }) => {
      if ((await admin.describeAcls()) === undefined) return await sayDisabled(isOwn());
      const [user = ''] = isOwn() ? clusters.local.security.settings.users : [];
      const acl = await askAcl(user);
      if (acl !== undefined) await admin.createAcls(acl, acl.operations);
    }),
    on('eddy.acl.delete', async ({ admin }, row) => {
      const holding = holdingOf(row);
      if (holding !== undefined && (await isSure(holding))) await admin.deleteAcls(holding);
    }),
  );
}

async function sayDisabled(isOwn: boolean): Promise<void> {
  const message = vscode.l10n.t('This cluster does not check ACLs.');
  if (!isOwn) return void vscode.window.showInformationMessage(message);
  const open = vscode.l10n.t('Open Settings');
  if ((await vscode.window.showInformationMessage(message, open)) === open)
    await vscode.commands.executeCommand('workbench.action.openSettings', 'eddy.cluster.authorizer');
}

async function isSure({ principal, name, isPrefix }: AclHolding): Promise<boolean> {
  const action = vscode.l10n.t('Delete');
  const question = vscode.l10n.t('Delete the ACL of {0} on {1}?', principal, `${name}${isPrefix ? '*' : ''}`);
  return (await vscode.window.showWarningMessage(question, { modal: true }, action)) === action;
}

/** Commands can be called by anybody. */
function holdingOf(row: unknown): AclHolding | undefined {
  const { acl } = (row ?? {}) as { readonly acl?: AclHolding };
  return typeof acl?.principal === 'string' && typeof acl.name === 'string' ? acl : undefined;
}
