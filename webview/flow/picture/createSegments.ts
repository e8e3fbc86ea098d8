/** Splits the edges into one segment for each gap between columns, and computes their vertical positions. */
import type { ArrangedEdge } from './arrangeColumns.ts';
import { labelSize } from './flowLayout.ts';

/** The place of the labels within a gap. At the left or right, the lines are horizontal below them. */
export type LabelSide = 'left' | 'centre' | 'right';

/** The part of an edge in one gap. `gap` is the index of the column to its left. */
export interface Segment {
  readonly edge: ArrangedEdge;
  readonly gap: number;
  readonly hasLabel: boolean;
  labelSide: LabelSide;
  startY: number;
  /** The y at which the segment passes the labels of its gap. */
  middleY: number;
  endY: number;
}

const maxPortDistance = 12;
const maxPortSpan = 36;
/** The vertical space of a line that passes between labels. */
const lineClearance = 8;
/** On a steeper line, it is unclear to which line a label belongs. */
const maxCentredRise = 80;

/** Returns the segments of all edges. Those of one edge are in order from left to right. */
export function createSegments(edges: readonly ArrangedEdge[]): Segment[] {
  const segments = edges.flatMap(splitEdge);
  for (const gap of groupBy(segments, (segment) => segment.gap)) {
    const starts = groupBy(gap, ({ startY }) => startY);
    const ends = groupBy(gap, ({ endY }) => endY);
    for (const side of starts) spreadPorts(side, 'startY', 'endY');
    for (const side of ends) spreadPorts(side, 'endY', 'startY');
    const hasLabels = gap.some(({ hasLabel }) => hasLabel);
    const isSteep = gap.some(({ startY, endY }) => Math.abs(endY - startY) > maxCentredRise);
    const roomierSide = starts.length > ends.length ? 'left' : 'right';
    for (const segment of gap) {
      const { startY, endY } = segment;
      segment.labelSide = hasLabels && isSteep ? roomierSide : 'centre';
      segment.middleY = { left: startY, centre: (startY + endY) / 2, right: endY }[segment.labelSide];
    }
    if (hasLabels) separateLabels(gap);
  }
  return segments;
}

/** The label is in the gap next to the target, because it describes the consumer. */
function splitEdge(edge: ArrangedEdge): Segment[] {
  const { left, right, lanes } = edge;
  const labelIndex = edge.to === left.id ? 0 : lanes.length;
  return [left.y, ...lanes].map((startY, index) => ({
    edge,
    gap: left.column + index,
    hasLabel: edge.hasLabel && index === labelIndex,
    labelSide: 'centre',
    startY,
    middleY: startY,
    endY: lanes[index] ?? right.y,
  }));
}

/** Distributes the segments along one side of a node, in the order of their other ends. */
function spreadPorts(side: readonly Segment[], port: 'startY' | 'endY', otherEnd: 'startY' | 'endY'): void {
  const distance = Math.min(maxPortDistance, maxPortSpan / Math.max(1, side.length - 1));
  for (const [index, segment] of side.toSorted((a, b) => a[otherEnd] - b[otherEnd]).entries()) {
    segment[port] += (index - (side.length - 1) / 2) * distance;
  }
}

/**
 * Moves the middles in one gap apart by the smallest total distance. Segments that are too close form a
 * block, which is centred on their preferred positions (the "pool adjacent violators" algorithm).
 */
function separateLabels(gap: readonly Segment[]): void {
  const blocks: { top: number; height: number; segments: Segment[] }[] = [];
  for (const segment of gap.toSorted((a, b) => a.middleY - b.middleY)) {
    const height = getClearance(segment);
    let block = { top: segment.middleY - height / 2, height, segments: [segment] };
    for (let above = blocks.at(-1); above && above.top + above.height > block.top; above = blocks.at(-1)) {
      const segments = [...above.segments, ...block.segments];
      const sum = above.top * above.segments.length + (block.top - above.height) * block.segments.length;
      block = { top: sum / segments.length, height: above.height + block.height, segments };
      blocks.pop();
    }
    blocks.push(block);
  }
  for (const { top, segments } of blocks) {
    let y = top;
    for (const segment of segments) {
      segment.middleY = y + getClearance(segment) / 2;
      y += getClearance(segment);
    }
  }
}

export function getClearance({ hasLabel }: Segment): number {
  return hasLabel ? labelSize.height : lineClearance;
}

export function groupBy<Item>(items: readonly Item[], getKey: (item: Item) => unknown): Item[][] {
  return [...Map.groupBy(items, getKey).values()];
}
