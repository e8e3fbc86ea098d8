/** Tests where a picture opens that is too large to fit. */
import assert from 'node:assert/strict';
import { findDensestArea } from '../../../../../webview/flow/picture/findDensestArea.ts';

describe('findDensestArea', () => {
  const box = (x: number, y: number) => ({ x, y, width: 100, height: 50 });
  const view = { width: 400, height: 200 };

  it('prefers several nodes to a first node that stands alone', () => {
    const boxes = [box(0, 900), box(600, 100), box(800, 0), box(800, 100), box(800, 180)];
    assert.deepEqual(findDensestArea(boxes, view), { x: 750, y: 75 });
  });

  it('includes the required node', () => {
    const boxes = [box(0, 0), box(100, 0), box(200, 0), box(0, 900), box(200, 900)];
    assert.deepEqual(findDensestArea(boxes, view, boxes[3]), { x: 150, y: 925 });
  });

  it('falls back to the first node if none fits', () => {
    assert.deepEqual(findDensestArea([box(0, 900)], { width: 10, height: 10 }), { x: 50, y: 925 });
    assert.equal(findDensestArea([], view), undefined);
  });
});
