/** The action that deletes the ACLs of one principal on one resource. */

import type { ActionResult } from '../../client/actionResult.ts';
import { listAclOperations } from '../../client/admin/acls.ts';
import type { AclTarget, AdminService } from '../../client/adminService.ts';

export interface AclDeletionPlan {
  readonly acl: AclTarget;
  readonly operations: readonly string[];
}

export async function planAclDeletion(admin: AdminService, acl: AclTarget): Promise<AclDeletionPlan> {
  const resources = (await admin.describeAcls()) ?? [];
  return { acl, operations: listAclOperations(resources, acl).toSorted() };
}

export async function executeAclDeletion(admin: AdminService, plan: AclDeletionPlan): Promise<ActionResult> {
  const { principal } = plan.acl;
  const { operations } = await planAclDeletion(admin, plan.acl);
  if (operations.length === 0 || operations.join() !== plan.operations.join()) {
    return {
      status: 'outdated',
      reason: (l10n) => l10n.t('The ACL of {0} was changed or deleted in the meantime.', principal),
    };
  }
  await admin.deleteAcls(plan.acl);
  return { status: 'done', summary: (l10n) => l10n.t('Deleted the ACL of {0}.', principal) };
}
