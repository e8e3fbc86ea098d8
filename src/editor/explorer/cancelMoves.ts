/** Lists the partitions that are being moved to other brokers, and cancels the selected moves. */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { PartitionReassignmentInfo } from '../../client/adminService.ts';
import { appendClusterName, describeClusterResult } from '../../client/clusterName.ts';
import { executeMoveCancellation } from '../../services/admin/moveCancellation.ts';
import { commaList } from '../../views/sidebar/labels.ts';
import { readOnlyReason } from '../commands/checkWritable.ts';
import type { TargetOf } from '../commands/targets.ts';
import { loadForPrompt, pick, pickMany } from '../common/quickInputs.ts';
import { showNotice } from '../common/showNotice.ts';

export async function cancelMoves(target: TargetOf<'cluster'>): Promise<void> {
  const { admin } = target.service;
  const moves = await loadForPrompt(admin.listReassignments());
  const selected = moves === undefined ? [] : await pickMoves(moves, target);
  if (selected.length === 0) return;
  const result = await executeMoveCancellation(admin, selected);
  void showNotice(...describeClusterResult(result, target.service.profile, target.l10n));
}

/**
 * The move of the clicked partition comes first and is preselected. For a read-only cluster, the moves are
 * only listed.
 */
async function pickMoves(
  moves: readonly PartitionReassignmentInfo[],
  { service, topic, partition, l10n }: TargetOf<'cluster'>,
): Promise<readonly PartitionReassignmentInfo[]> {
  if (moves.length === 0) {
    void showNotice('info', l10n.t('No partition reassignments are in progress.'));
    return [];
  }
  const items = moves.map((move) => ({
    label: `${move.topic} · ${l10n.t('Partition {0}', move.partition)}`,
    description: describeMove(move, l10n),
    isSelected: move.topic === topic && move.partition === partition,
    value: move,
  }));
  items.sort((a, b) => Number(b.isSelected) - Number(a.isSelected));
  const title = appendClusterName(l10n.t('Partition Reassignments'), service.profile, l10n);
  const { readOnly, name } = service.profile;
  if (readOnly === true) {
    await pick(items, { title, placeholder: readOnlyReason(name) });
    return [];
  }
  const placeholder = l10n.t('Select the reassignments to cancel');
  return (await pickMany(items, { title, placeholder })) ?? [];
}

/** A reassignment that changes the replication factor may only add replicas, or only remove them. */
function describeMove({ from, to }: PartitionReassignmentInfo, l10n: FormattingLocalizer): string {
  if (from.length === 0) return l10n.t('new replica on broker {0}', commaList(to));
  return to.length === 0
    ? l10n.t('no longer on broker {0}', commaList(from))
    : l10n.t('from broker {0} to {1}', commaList(from), commaList(to));
}
