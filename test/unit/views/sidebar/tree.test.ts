/** Tests that a tree diff covers every changed node and nothing else. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { diffTrees, type TreeNode } from '../../../../src/views/sidebar/tree.ts';
import { indexTree } from './indexTree.ts';

function node(id: string, children: readonly TreeNode[] = [], label = id): TreeNode {
  const view = { label, icon: 'x', context: 'x', collapsible: 'none', accessibilityLabel: label } as const;
  return { id, target: {}, view, children };
}

describe('diffTrees', () => {
  it('finds no changes between equal trees', () => {
    const buildTree = (): readonly TreeNode[] => [node('a', [node('b'), node('c')])];
    assert.deepEqual(diffTrees(buildTree(), buildTree()), { root: false, ids: [] });
  });

  it('returns the changed node, not its parents', () => {
    const before = [node('a', [node('b', [node('c')]), node('d')])];
    const after = [node('a', [node('b', [node('c', [], 'new')]), node('d')])];
    assert.deepEqual(diffTrees(before, after), { root: false, ids: ['c'] });
  });

  it('returns the parent when children are added, removed or reordered', () => {
    const before = [node('a', [node('b'), node('c')])];
    for (const children of [[node('b')], [node('b'), node('c'), node('d')], [node('c'), node('b')]]) {
      assert.deepEqual(diffTrees(before, [node('a', children)]), { root: false, ids: ['a'] });
    }
  });

  it('omits the descendants of a changed node', () => {
    const before = [node('a', [node('b')])];
    const after = [node('a', [node('b', [], 'new')], 'new')];
    assert.deepEqual(diffTrees(before, after), { root: false, ids: ['a'] });
  });

  it('reports the root when the top level differs', () => {
    assert.deepEqual(diffTrees([node('a')], [node('b')]), { root: true, ids: [] });
  });

  it('yields the new tree when the returned nodes are refreshed, for any change', async () => {
    const tree = level(level(level(fc.constant(undefined), 0), 3), 3);
    await fc.assert(
      fc.property(tree, tree, (oldShape, newShape) => {
        const [before, after] = [[build(oldShape, '')], [build(newShape, '')]];
        const { root, ids } = diffTrees(before, after);
        const currentNodes = indexTree(after);
        const redrawn = root ? after : before.map((item) => redraw(item, ids, currentNodes));
        assert.deepEqual(redrawn, after);
      }),
    );
  });
});

interface Shape {
  readonly name: number;
  readonly label: number;
  readonly children: readonly unknown[];
}

function level(child: fc.Arbitrary<unknown>, maxLength: number): fc.Arbitrary<Shape> {
  return fc.record({
    name: fc.integer({ min: 0, max: 3 }),
    label: fc.integer({ min: 0, max: 1 }),
    children: fc.array(child, { maxLength }),
  });
}

function build(value: unknown, path: string): TreeNode {
  const { name, label, children } = value as Shape;
  const id = `${path}/${name}`;
  const built = new Map(children.map((child) => [String((child as Shape).name), build(child, id)]));
  return node(id, [...built.values()], String(label));
}

/** Simulates VS Code, which reloads each listed node and its descendants. */
function redraw(
  item: TreeNode,
  ids: readonly string[],
  currentNodes: ReadonlyMap<string, TreeNode>,
): TreeNode {
  const fresh = currentNodes.get(item.id);
  return ids.includes(item.id) && fresh !== undefined
    ? fresh
    : { ...item, children: item.children.map((child) => redraw(child, ids, currentNodes)) };
}
