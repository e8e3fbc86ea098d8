/** Builds all rows of a tree, including those below collapsed rows. */
import type { TreeNode } from '../../../../src/views/sidebar/tree.ts';

/** Returns all nodes by ID. */
export function indexTree(roots: readonly TreeNode[]): ReadonlyMap<string, TreeNode> {
  const index = new Map<string, TreeNode>();
  const visit = (node: TreeNode): void => {
    index.set(node.id, node);
    node.children.forEach(visit);
  };
  roots.forEach(visit);
  return index;
}
