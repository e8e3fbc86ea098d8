/**
 * Builds the rows and the title description of the Consumer Groups view. Groups have their own view, so a
 * long topic list cannot push them out of sight.
 */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { isDeniedGroup } from '../../client/assessLists.ts';
import { describeNotableStatus } from '../../cluster/diagnosis/progress/describeProgress.ts';
import { compareProgress } from '../../cluster/diagnosis/progress/summarizeProgress.ts';
import type { PolledGroup } from '../../services/clusters/live/clusterSnapshot.ts';
import { sortLeftoversLast } from '../../services/clusters/live/sortLeftoversLast.ts';
import type { ExplorerState } from './clusterTree.ts';
import { markFindings } from './findingItems.ts';
import { groupNode } from './groupItems.ts';
import { asOfText, joinLabels } from './labels.ts';
import { dimNode, emptyListNodes, markGroupAge, noticeNode, pollFailureText, retryNode } from './notices.ts';
import { moreNodes, rowCountText } from './pagingItems.ts';
import { shortenRows } from './shortenRows.ts';
import { temporaryGroupNodes } from './temporaryGroupNodes.ts';
import type { TreeNode } from './tree.ts';
import { arrangeGroups, isFoldedRow } from './viewOptions.ts';

export interface GroupsTree {
  readonly rows: readonly TreeNode[];
  /**
   * Shown next to the view's title: the group count, the notable statuses, and the age of the data if it is
   * outdated.
   */
  readonly description: string;
}

/** Returns no rows if the cluster is known to have no groups, so that VS Code shows the welcome view. */
export function groupsTree(
  {
    snapshot,
    failure,
    viewOptions,
    diagnosis,
  }: Pick<ExplorerState, 'snapshot' | 'failure' | 'viewOptions' | 'diagnosis'>,
  l10n: FormattingLocalizer,
  listCodeGroups: () => readonly string[] = () => [],
): GroupsTree {
  if (snapshot === undefined) {
    const loadingRow = noticeNode('groups', { label: l10n.t('Loading the cluster…'), icon: 'loading~spin' });
    const errorRow =
      failure && noticeNode('groups', { label: pollFailureText(failure, l10n), icon: 'error' });
    return { rows: [errorRow ?? loadingRow], description: '' };
  }
  const { groups, at } = snapshot;
  const arranged = arrangeGroups(groups, viewOptions, (listed) =>
    sortLeftoversLast(listed, at, listCodeGroups),
  );
  const { visible, folded } = arranged;
  const createRows = (listed: readonly PolledGroup[]): readonly TreeNode[] => {
    const groupRows = listed.map((group) => markGroupAge(groupNode(group, l10n), snapshot, group, l10n));
    return shortenRows(markFindings(groupRows, diagnosis.findings, l10n), viewOptions.layout);
  };
  const rows = [
    ...createRows(visible),
    ...moreNodes('groups', arranged, l10n),
    ...temporaryGroupNodes({}, folded.length, () => createRows(folded), l10n),
  ];
  if (groups.length === 0) rows.push(...emptyListNodes('groups', snapshot, l10n));
  if (visible.some(isDeniedGroup)) rows.push(retryNode('groups', l10n));
  const { totalCount } = arranged;
  const totalText = totalCount === 1 ? l10n.t('1 group') : l10n.t('{0} groups', l10n.count(totalCount));
  const countText = rowCountText({ ...arranged, visible: [...visible, ...folded] }, l10n, totalText);
  const counted = arranged.focusCount === undefined ? groups : visible;
  if (failure !== undefined)
    return {
      rows: rows.map((row) => dimNode(row)),
      description: joinLabels([asOfText(at, l10n), countText]),
    };
  const statuses = countStatuses(
    counted.filter((group) => !isFoldedRow(group, viewOptions)),
    l10n,
  );
  // A narrow side bar cuts off the end. The count is first only if it reports a filter or a focus.
  const labels = countText === totalText ? [...statuses, countText] : [countText, ...statuses];
  return { rows, description: groups.length === 0 ? '' : joinLabels(labels) };
}

/** Returns, for example, `1 retrying` and `2 stopped`. */
function countStatuses(groups: readonly PolledGroup[], l10n: FormattingLocalizer): readonly string[] {
  const counts = new Map<string, number>();
  for (const progress of groups
    .flatMap(({ progress, lastWarning }) => progress ?? lastWarning ?? [])
    .sort(compareProgress)) {
    if (progress.isFine) continue;
    const status = describeNotableStatus(progress, l10n);
    if (status !== undefined) counts.set(status, (counts.get(status) ?? 0) + 1);
  }
  return [...counts].map(([status, count]) => formatStatusCount(status, l10n.count(count), l10n));
}

function formatStatusCount(status: string, count: string, l10n: FormattingLocalizer): string {
  // "2 skipped messages" would read as a number of messages.
  if (status === l10n.t('skipped messages')) return l10n.t('{0} with skipped messages', count);
  return l10n.t('{0} {1}', count, status);
}
