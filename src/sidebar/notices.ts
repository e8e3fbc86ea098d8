/** Rows that say something about the rows around them, and rows that are old. Pure. */
import { joinLabels } from './labels.ts';
import type { ItemView, TreeNode } from './tree.ts';

export function noticeNode(id: string, view: Pick<ItemView, 'label' | 'icon'> & Partial<ItemView>): TreeNode {
  const accessibilityLabel = joinLabels([view.label, view.description]);
  return {
    id: `notice ${id}`,
    target: {},
    view: { context: 'notice', collapsible: 'none', accessibilityLabel, ...view },
    children: [],
  };
}

/** What is old says so, and is grey all through. */
export function dimNode(node: TreeNode, age?: string): TreeNode {
  const { view } = node;
  const ageLabels =
    age === undefined
      ? {}
      : {
          description: joinLabels([age, view.description]),
          spoken: joinLabels([view.accessibilityLabel, age]),
        };
  return {
    ...node,
    view: { ...view, ...ageLabels, color: 'disabledForeground' },
    children: node.children.map((child) => dimNode(child)),
  };
}
