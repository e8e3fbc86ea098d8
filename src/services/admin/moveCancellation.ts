/** The action that cancels partition reassignments. Its plan is a selection from `listReassignments`. */

import { type ActionResult, formatNameList, fromPartitionResults } from '../../client/actionResult.ts';
import type { AdminService, PartitionReassignmentInfo } from '../../client/adminService.ts';
import { formatPartition } from '../../cluster/diagnosis/clusterState.ts';

/**
 * The plan is out of date if a partition now moves to other brokers. A reassignment that has finished fails
 * by itself, and does not prevent the cancellation of the others.
 */
export async function executeMoveCancellation(
  admin: AdminService,
  plan: readonly PartitionReassignmentInfo[],
): Promise<ActionResult> {
  const planned = new Map(plan.map((move) => [formatPartition(move), toBrokersKey(move)]));
  const replaced = (await admin.listReassignments()).find((move) => {
    const brokers = planned.get(formatPartition(move));
    return brokers !== undefined && brokers !== toBrokersKey(move);
  });
  if (replaced !== undefined) {
    return {
      status: 'outdated',
      reason: (l10n) => l10n.t('{0} has a new reassignment. Try again.', formatPartition(replaced)),
    };
  }
  return fromPartitionResults(await admin.cancelReassignments(plan), (l10n) =>
    l10n.t('Cancelled the reassignment of {0}.', formatNameList([...planned.keys()], l10n)),
  );
}

function toBrokersKey({ from, to }: PartitionReassignmentInfo): string {
  return JSON.stringify([from.toSorted(), to.toSorted()]);
}
