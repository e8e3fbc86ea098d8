/** Computes the layout: connected nodes in columns from left to right, and the others in rows below. */
import { type ArrangedNode, arrangeColumns } from './arrangeColumns.ts';
import { createSegments, getClearance, type Segment } from './createSegments.ts';
import { type FlowLayout, type LayoutRequest, labelSize, type NodeBox, nodeHeight } from './flowLayout.ts';
import { layOutVertically } from './layOutVertically.ts';
import { placeInRows } from './placeInRows.ts';
import { type Column, labelGapWidth, routeEdges } from './routeEdges.ts';

const margin = { x: 12, y: 20 } as const;
const minGapWidth = 44;
const maxCurveWidth = 200;
const minRowWidth = 800;

export function layOutFlow(request: LayoutRequest): FlowLayout {
  if (request.isVertical) return layOutVertically(request);
  const arrangement = arrangeColumns(request);
  const segments = createSegments(arrangement.edges);
  const columns = placeColumns(arrangement.nodes, segments);
  const ys = [
    ...arrangement.nodes.flatMap(({ y }) => [y - nodeHeight / 2, y + nodeHeight / 2]),
    ...arrangement.edges.flatMap(({ lanes }) => lanes),
    ...segments.flatMap((segment) =>
      [-0.5, 0.5].map((side) => segment.middleY + side * getClearance(segment)),
    ),
  ];
  const offsetY = Math.round(margin.y - ys.reduce((a, b) => Math.min(a, b), ys[0] ?? 0));
  const bottom = ys.length === 0 ? 0 : Math.round(ys.reduce((a, b) => Math.max(a, b))) + offsetY + margin.y;

  const nodes = new Map<string, NodeBox>();
  for (const { id, column, y } of arrangement.nodes) {
    const { left = 0, right = 0 } = columns[column] ?? {};
    nodes.set(id, { x: (left + right) / 2, y: y + offsetY, width: right - left, height: nodeHeight });
  }
  const unconnected = request.nodes.filter(({ id }) => !nodes.has(id));
  const rowWidth = Math.max(minRowWidth, (columns.at(-1)?.right ?? 0) - margin.x);
  const firstRow = { x: margin.x, y: Math.max(bottom, margin.y), width: rowWidth, height: nodeHeight };
  for (const [id, box] of placeInRows(unconnected, firstRow)) nodes.set(id, box);

  const boxes = [...nodes.values()];
  return {
    width: Math.max(0, ...boxes.map(({ x, width }) => x + width / 2 + margin.x)),
    height: Math.max(bottom, ...boxes.map(({ y }) => y + nodeHeight / 2 + margin.y)),
    isVertical: false,
    labelSize,
    nodes,
    edges: routeEdges(segments, columns, offsetY),
  };
}

/** All nodes of a column have the same width. A gap is wider if it has labels or steep edges. */
function placeColumns(nodes: readonly ArrangedNode[], segments: readonly Segment[]): Column[] {
  const widths: number[] = [];
  for (const { column, minWidth } of nodes) widths[column] = Math.max(widths[column] ?? 0, minWidth);
  const gapWidths: number[] = [];
  for (const { gap, hasLabel, labelSide, startY, endY } of segments) {
    const curveWidth = Math.min(maxCurveWidth, minGapWidth + Math.round(Math.abs(endY - startY) / 4));
    const sideWidth = labelSide === 'centre' ? 0 : labelSize.width;
    gapWidths[gap] = Math.max(gapWidths[gap] ?? 0, curveWidth + sideWidth, hasLabel ? labelGapWidth : 0);
  }
  let left: number = margin.x;
  return widths.map((width, index) => {
    const column = { left, right: left + width };
    left = column.right + (gapWidths[index] ?? 0);
    return column;
  });
}
