import assert from 'node:assert/strict';
import {
  chooseFittingLayout,
  getFittingScale,
  minFittingScale,
} from '../../../../../webview/flow/picture/chooseFittingLayout.ts';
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

  describe('beside an editor', () => {
    const space = { width: 487, height: 570 };

    it('fits a saga whose topics are too many for a row', () => {
      const chains = ['Billing', 'Inventory', 'Shipping'].flatMap((name) => {
        const prefix = name.toLowerCase();
        return [
          `Orders>${prefix}.commands.start>${name}>${prefix}.events.finished>Orders`,
          `${name}>${prefix}.events.rejected>Orders`,
        ];
      });
      const layout = chooseFittingLayout(layOut(graphOf(...chains), true), space);
      assert.ok(getFittingScale(layout, space) >= minFittingScale, `${layout.width} × ${layout.height}`);
    });

    it('keeps a long chain from top to bottom', () => {
      const layout = layOut(graphOf('A>a>B>b>C>c>D>d>E>e>F>f>G'), true);
      assert.equal(chooseFittingLayout(layout, space).isVertical, true);
    });
  });
});
