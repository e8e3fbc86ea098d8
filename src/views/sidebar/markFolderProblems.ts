/** Shows the worst problem of a folder's topics on the folder, so that a collapsed row does not hide it. */
import { joinLabels } from './labels.ts';
import { type ItemView, type TreeNode, withChildren } from './tree.ts';

const folderContexts = new Set(['folder', 'streamsApplication']);

/** Marks the folders among a node and its descendants. The topics must already have their findings. */
export function markFolderProblems(node: TreeNode): TreeNode {
  if (node.target.topic !== undefined) return node;
  const view = folderContexts.has(node.view.context) ? markFolder(node) : node.view;
  return withChildren({ id: node.id, target: node.target, view }, () =>
    node.children.map(markFolderProblems),
  );
}

function markFolder(folder: TreeNode): ItemView {
  const { view } = folder;
  const [worst] = listProblemRows(folder).sort((a, b) => getSeverity(b.view) - getSeverity(a.view));
  const { problem, icon, color } = worst?.view ?? {};
  if (worst === undefined || icon === undefined || color === undefined) return view;
  return {
    ...view,
    icon,
    color,
    description: joinLabels([problem, view.description]),
    tooltip: `${view.tooltip}\n${worst.target.topic}: ${problem}`,
    accessibilityLabel: joinLabels([view.accessibilityLabel, problem]),
  };
}

function listProblemRows(node: TreeNode): TreeNode[] {
  if (node.target.topic === undefined) return node.children.flatMap(listProblemRows);
  return node.view.problem === undefined ? [] : [node];
}

/** The order is that of a topic's own icon: an outage, a finding, another warning, and a replica move. */
function getSeverity({ icon, color }: ItemView): number {
  if (icon === 'error') return 3;
  if (icon === 'warning') return 2;
  return color === 'list.warningForeground' ? 1 : 0;
}
