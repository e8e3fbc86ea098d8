/** The row with the size of a cluster's files. The cluster's own row has only room for its address. */

import type { Localizer } from '../../base/localizer.ts';
import { formatSize } from '../../base/text/formatSize.ts';
import type { UsageStatus } from '../../cluster/server/control.ts';
import { formatMemoryUsage } from '../../services/clusters/embedded/describeUsage.ts';
import { joinLabels } from './labels.ts';
import type { ItemView, TreeNode } from './tree.ts';

/** The cluster does not report smaller changes. */
const minShownBytes = 1024 * 1024;

export function diskSizeNodes(memory: UsageStatus | undefined, l10n: Localizer): readonly TreeNode[] {
  if (memory?.diskBytes === undefined || memory.diskBytes < minShownBytes) return [];
  const label = l10n.t('{0} on disk', formatSize(memory.diskBytes));
  const tooltip = formatMemoryUsage(memory, l10n);
  let view: ItemView = {
    label,
    tooltip,
    icon: 'save',
    context: 'diskSize',
    collapsible: 'none',
    accessibilityLabel: label,
  };
  if (memory.lowFreeBytes !== undefined) {
    const description = l10n.t('low disk space');
    const accessibilityLabel = joinLabels([label, description]);
    view = { ...view, description, accessibilityLabel, icon: 'warning', color: 'list.warningForeground' };
  }
  return [{ id: 'diskSize', target: {}, view, children: [] }];
}
