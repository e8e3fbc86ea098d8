/** Places the nodes that have no edge. */
import type { LayoutNode, NodeBox, Point, Size } from './flowLayout.ts';

const gap = { x: 12, y: 22 } as const;

/** `firstRow` has the top left corner and the size of the first row. */
export function placeInRows(nodes: readonly LayoutNode[], firstRow: Point & Size): [string, NodeBox][] {
  const { height } = firstRow;
  let left = 0;
  let y = firstRow.y + height / 2;
  return nodes.map(({ id, minWidth: width }) => {
    if (left + width > firstRow.width) {
      left = 0;
      y += height + gap.y;
    }
    const box = { x: firstRow.x + left + width / 2, y, width, height };
    left += width + gap.x;
    return [id, box];
  });
}
