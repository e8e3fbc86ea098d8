/** The Create ACL and Delete ACL commands, for any cluster that has an authorizer. */

import * as vscode from 'vscode';
import { describeClusterResult, getClusterName, prefixClusterName } from '../../client/clusterName.ts';
import {
  type AclDeletionPlan,
  executeAclDeletion,
  planAclDeletion,
} from '../../services/admin/aclDeletion.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';
import type { Handlers } from '../commands/register.ts';
import { showDialog, showNotice, showStatus } from '../common/showNotice.ts';
import { promptForAcl } from './aclWizard.ts';

export function aclActions(local: LocalCluster) {
  return {
    async 'eddy.acl.create'({ service: { admin, profile } }) {
      const isEmbedded = !profile.isRemote;
      if ((await admin.describeAcls()) === undefined) return void notifyAclsDisabled(isEmbedded);
      const [user = ''] = isEmbedded ? local.security.settings.users : [];
      const acl = await promptForAcl(user, profile);
      if (acl === undefined) return;
      await admin.createAcls(acl, acl.operations);
      showStatus(prefixClusterName(vscode.l10n.t('Created the ACL of {0}.', acl.principal), profile));
    },
    async 'eddy.acl.delete'({ service: { admin, profile }, acl, l10n }) {
      if (acl === undefined) return;
      const plan = await planAclDeletion(admin, acl);
      if (!(await confirmDelete(plan, getClusterName(profile)))) return;
      void showNotice(...describeClusterResult(await executeAclDeletion(admin, plan), profile, l10n));
    },
  } satisfies Handlers;
}

async function notifyAclsDisabled(isEmbedded: boolean): Promise<void> {
  const message = vscode.l10n.t('This cluster does not check ACLs.');
  if (!isEmbedded) return void showNotice('info', message);
  const open = vscode.l10n.t('Open Settings');
  if ((await showNotice('info', message, open)) === open)
    await vscode.commands.executeCommand('workbench.action.openSettings', 'eddy.cluster.authorizer');
}

async function confirmDelete({ acl, operations }: AclDeletionPlan, clusterName: string): Promise<boolean> {
  const { principal, name, isPrefix } = acl;
  const detail = `${operations.join(', ')}\n${vscode.l10n.t('Cluster: {0}', clusterName)}`;
  const action = vscode.l10n.t('Delete');
  const question = vscode.l10n.t('Delete the ACL of {0} on {1}?', principal, `${name}${isPrefix ? '*' : ''}`);
  return (await showDialog('warning', question, detail, action)) === action;
}
