import assert from 'node:assert/strict';
import { chooseFittingLayout } from '../../../../../webview/flow/picture/chooseFittingLayout.ts';
import { graphOf, layOut } from './graphs.ts';

describe('chooseFittingLayout', () => {
  function countColumns(width: number, height: number): number {
    const { nodes } = chooseFittingLayout(layOut(graphOf('A>a>B>b>C>c>D>d>E')), { width, height });
    return new Set([...nodes.values()].map(({ x }) => x)).size;
  }

  it('folds a chain only as far as the width requires', () => {
    assert.deepEqual(
      [1800, 1070, 850].map((width) => countColumns(width, 500)),
      [9, 5, 4],
    );
  });

  it('does not fold a picture that scrolls in any case', () => {
    assert.equal(countColumns(950, 60), 9);
  });
});
