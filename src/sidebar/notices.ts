/** Rows that say something about the rows around them, and rows that are old. Pure. */
import { joined } from './labels.ts';
import type { ItemView, TreeNode } from './tree.ts';

export function notice(id: string, view: Pick<ItemView, 'label' | 'icon'> & Partial<ItemView>): TreeNode {
  const spoken = joined([view.label, view.description]);
  return {
    id: `notice ${id}`,
    target: {},
    view: { context: 'notice', collapsible: 'none', spoken, ...view },
    children: [],
  };
}

/** What is old says so, and is grey all through. */
export function muted(node: TreeNode, age?: string): TreeNode {
  const { view } = node;
  const aged =
    age === undefined
      ? {}
      : { description: joined([age, view.description]), spoken: joined([view.spoken, age]) };
  return {
    ...node,
    view: { ...view, ...aged, color: 'disabledForeground' },
    children: node.children.map((child) => muted(child)),
  };
}
