/** Tests lookups in nested and disjoint scopes. */
import assert from 'node:assert/strict';
import { type Scope, ScopeTree } from '../../../../../../src/analysis/scan/code/resolve/scopeTree.ts';

interface ScopedItem {
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

const items: readonly ScopedItem[] = [
  { name: 'late in the file', from: 0, to: 100 },
  { name: 'function', from: 10, to: 40 },
  { name: 'file', from: 0, to: 100 },
  { name: 'block', from: 20, to: 30 },
  { name: 'other function', from: 40, to: 60 },
];

function names(scope: Scope<ScopedItem> | undefined): readonly string[] {
  return scope === undefined ? [] : [...scope.items.map(({ name }) => name), ...names(scope.outer)];
}

describe('ScopeTree', () => {
  const tree = new ScopeTree(items);
  const file = ['late in the file', 'file'];

  const positions: readonly (readonly [at: number, names: readonly string[]])[] = [
    [5, file],
    [10, ['function', ...file]],
    [25, ['block', 'function', ...file]],
    [30, ['function', ...file]],
    [40, ['other function', ...file]],
    [60, file],
    [100, []],
  ];
  for (const [offset, expected] of positions) {
    it(`finds at offset ${offset}: ${expected.length === 0 ? 'none' : expected.join(', ')}`, () => {
      assert.deepEqual(names(tree.findInnermost(offset)), expected);
    });
  }

  it('finds the innermost scope that contains a whole range', () => {
    assert.deepEqual(names(tree.findInnermost(25, 40)), ['function', ...file]);
    assert.deepEqual(names(tree.findInnermost(25, 41)), file);
  });

  it('reports whether a range contains a scope', () => {
    const ranges: readonly (readonly [number, number, boolean])[] = [
      [10, 40, true],
      [15, 35, true],
      [21, 35, false],
      [41, 60, false],
      [60, 100, false],
    ];
    for (const [from, to, expected] of ranges) assert.equal(tree.hasWithin({ from, to }), expected);
  });

  it('finds nothing in an empty tree', () => {
    assert.equal(new ScopeTree([]).findInnermost(1), undefined);
  });
});
