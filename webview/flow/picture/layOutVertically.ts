/**
 * Computes the layout of a narrow window, from top to bottom. Nodes and labels have their own rows. An edge
 * is vertical within a row and curves only between rows, so it never crosses a node or another label.
 */
import { Graph, layout } from '@dagrejs/dagre';
import { findBackEdges, sortConnectedNodes } from './arrangeColumns.ts';
import { groupBy } from './createSegments.ts';
import type { EdgeRoute, FlowLayout, LayoutEdge, LayoutNode, LayoutRequest, Point } from './flowLayout.ts';
import { placeInRows } from './placeInRows.ts';
import { splitIntoComponents } from './splitIntoComponents.ts';

/** A node, a label, or the place where an edge passes a row. `x` and `y` are its centre. */
interface Cell {
  x: number;
  y: number;
  width: number;
  height: number;
  /** Set only for a node. */
  readonly oneLineWidth?: number;
}

interface Path {
  readonly edge: LayoutEdge;
  /** From the source to the target. */
  readonly cells: readonly Cell[];
  readonly label: Cell | undefined;
}

const labelSize = { width: 136, height: 38 } as const;
const nodeHeights = { oneLine: 42, twoLines: 56 } as const;
const margin = { x: 12, y: 20 } as const;
const gapHeights = { min: 8, max: 80, perSidewaysPixel: 0.1 } as const;
const cellGap = 12;
/** The tags of a node extend this far below it. */
const tagHeight = 15;
/** A row of this width fits beside an editor on a laptop. */
const preferredRowWidth = 456;
const arrowheadLength = 7;

/** Components are stacked, so the picture scrolls sideways only if a single row is too wide. */
export function layOutVertically(request: LayoutRequest): FlowLayout {
  const nodes = new Map<string, Cell>();
  const edges = new Map<string, EdgeRoute>();
  let width = preferredRowWidth;
  for (const componentEdges of splitIntoComponents(request.edges)) {
    const component = arrangeRows({ nodes: request.nodes, edges: componentEdges });
    const cells = [...new Set(component.paths.flatMap((path) => path.cells))];
    cells.sort((a, b) => a.y - b.y || a.x - b.x);
    const rows = groupBy(cells, ({ y }) => y);
    for (const row of rows) joinNameLines(row);
    width = Math.max(width, compactRows(rows));
    const rowHeights = placeRows(rows, component.paths, measureHeight(nodes) + margin.y);
    for (const [id, cell] of component.nodes) nodes.set(id, cell);
    for (const path of component.paths) edges.set(path.edge.id, routePath(path, rowHeights));
  }
  const unconnected = request.nodes.filter(({ id }) => !nodes.has(id));
  const firstRow = {
    x: margin.x,
    y: measureHeight(nodes) + margin.y,
    width: preferredRowWidth,
    height: Math.max(0, ...unconnected.map(getHeight)),
  };
  for (const [id, box] of placeInRows(unconnected, firstRow)) nodes.set(id, box);
  return {
    width: width + 2 * margin.x,
    height: measureHeight(nodes),
    isVertical: true,
    labelSize,
    nodes,
    edges,
  };
}

function getHeight({ minWidth, oneLineWidth }: LayoutNode): number {
  return minWidth < oneLineWidth ? nodeHeights.twoLines : nodeHeights.oneLine;
}

function measureHeight(nodes: ReadonlyMap<string, Cell>): number {
  return Math.max(0, ...[...nodes.values()].map(({ y, height }) => y + height / 2 + margin.y));
}

function measureRow(widths: readonly number[]): number {
  return widths.reduce((sum, width) => sum + cellGap + width);
}

/** Gives each name a single line if the row has room for that. */
function joinNameLines(row: readonly Cell[]): void {
  if (measureRow(row.map((cell) => cell.oneLineWidth ?? cell.width)) > preferredRowWidth) return;
  for (const cell of row) {
    if (cell.oneLineWidth === undefined) continue;
    cell.width = cell.oneLineWidth;
    cell.height = nodeHeights.oneLine;
  }
}

/**
 * Dagre spends width on straight edges. This moves the cells into the width that the fullest row needs,
 * without changing their order, and returns that width.
 */
function compactRows(rows: readonly (readonly Cell[])[]): number {
  const width = Math.max(preferredRowWidth, ...rows.map((row) => measureRow(row.map((cell) => cell.width))));
  const xs = rows.flat().map(({ x }) => x);
  const [minX, maxX] = [Math.min(...xs), Math.max(...xs)];
  const scale = Math.min(1, (width - labelSize.width) / (maxX - minX));
  for (const row of rows) {
    let left: number = margin.x;
    for (const cell of row) {
      const preferredX = Math.round(margin.x + width / 2 + (cell.x - (minX + maxX) / 2) * scale);
      cell.x = Math.max(preferredX, left + cell.width / 2);
      left = cell.x + cell.width / 2 + cellGap;
    }
    let right = margin.x + width;
    for (const cell of row.toReversed()) {
      cell.x = Math.min(cell.x, right - cell.width / 2);
      right = cell.x - cell.width / 2 - cellGap;
    }
  }
  return width;
}

function arrangeRows(request: LayoutRequest): { nodes: Map<string, Cell>; paths: Path[] } {
  const connected = sortConnectedNodes(request);
  const backEdges = findBackEdges(connected, request.edges);
  // Dagre uses IDs as object keys, so a name such as `constructor` needs a prefix.
  const getKey = (id: string): string => `n:${id}`;
  const getEnds = (edge: LayoutEdge): [string, string] =>
    backEdges.has(edge) ? [getKey(edge.to), getKey(edge.from)] : [getKey(edge.from), getKey(edge.to)];
  const graph = new Graph({ multigraph: true });
  graph.setGraph({ nodesep: 16, edgesep: 8 });
  for (const node of connected)
    graph.setNode(getKey(node.id), { width: node.minWidth, height: getHeight(node) });
  for (const edge of request.edges) {
    graph.setEdge(...getEnds(edge), edge.hasLabel ? { ...labelSize, labelpos: 'c' } : {}, edge.id);
  }
  layout(graph);

  const getRoute = (edge: LayoutEdge): { points: Point[]; y?: number } =>
    graph.edge(...getEnds(edge), edge.id);
  const nodes = new Map<string, Cell>();
  for (const { id, oneLineWidth } of connected) {
    const { x, y, width, height }: Cell = graph.node(getKey(id));
    nodes.set(id, { x, y, width, height, oneLineWidth });
  }
  const paths = request.edges.map((edge): Path => {
    const route = getRoute(edge);
    const between = route.points.slice(1, -1).map(({ x, y }): Cell => {
      const size = y === route.y ? labelSize : { width: 0, height: 0 };
      return { x, y, ...size };
    });
    if (backEdges.has(edge)) between.reverse();
    const cells = [nodes.get(edge.from), ...between, nodes.get(edge.to)].filter((cell) => cell !== undefined);
    return { edge, cells, label: between.find(({ height }) => height > 0) };
  });
  return { nodes, paths };
}

/** Moves the rows together, and returns their heights by `y`. A wide curve gets a higher gap. */
function placeRows(
  rows: readonly (readonly Cell[])[],
  paths: readonly Path[],
  firstTop: number,
): ReadonlyMap<number, number> {
  const sideways = new Map<Cell, number>();
  for (const [from, to] of paths.flatMap((path) => listSteps(path.cells))) {
    const upper = from.y < to.y ? from : to;
    sideways.set(upper, Math.max(sideways.get(upper) ?? 0, Math.abs(to.x - from.x)));
  }
  const heights = new Map<number, number>();
  let top = firstTop;
  for (const row of rows) {
    const height = Math.max(...row.map((cell) => cell.height));
    const distance = Math.max(...row.map((cell) => sideways.get(cell) ?? 0));
    const y = top + height / 2;
    for (const cell of row) cell.y = y;
    heights.set(y, height);
    const curveHeight = gapHeights.min + Math.round(distance * gapHeights.perSidewaysPixel);
    const hasNodes = height > labelSize.height;
    top += height + Math.min(gapHeights.max, Math.max(curveHeight, hasNodes ? tagHeight : 0));
  }
  return heights;
}

function listSteps<Item>(items: readonly Item[]): (readonly [Item, Item])[] {
  return items.slice(1).map((item, index) => [items[index] ?? item, item]);
}

function routePath({ edge, cells, label }: Path, rowHeights: ReadonlyMap<number, number>): EdgeRoute {
  const getHalfRow = ({ y }: Cell): number => (rowHeights.get(y) ?? 0) / 2;
  // An empty row only adds room for the curve.
  const steps = listSteps(cells.filter((cell) => getHalfRow(cell) > 0));
  let line = '';
  let arrowhead = '';
  for (const [index, [from, to]] of steps.entries()) {
    const direction = Math.sign(to.y - from.y);
    const isLast = index === steps.length - 1;
    const startX = index === 0 ? getPortX(from, to) : from.x;
    const endX = isLast ? getPortX(to, from) : to.x;
    const startY = from.y + direction * getHalfRow(from);
    const endY = to.y - direction * (getHalfRow(to) + (isLast ? arrowheadLength : 0));
    const middleY = (startY + endY) / 2;
    if (index === 0) line = `M${startX},${from.y + (direction * from.height) / 2}`;
    line += `V${startY}C${startX},${middleY} ${endX},${middleY} ${endX},${endY}`;
    if (!isLast) continue;
    const tipY = to.y - (direction * to.height) / 2;
    line += `V${tipY}`;
    arrowhead = `M${endX},${tipY}l-4.5,${-direction * arrowheadLength}h9z`;
  }
  const isLong = cells.slice(1, -1).some((cell) => 2 * getHalfRow(cell) >= nodeHeights.oneLine);
  return { line, arrowhead: edge.hasArrowhead ? arrowhead : '', label, isLong };
}

/** An edge meets the straight part of a node's outline, on the side of its next cell. */
function getPortX(node: Cell, next: Cell): number {
  const maxOffset = (node.width - node.height) / 2;
  return node.x + Math.max(-maxOffset, Math.min(maxOffset, (next.x - node.x) / 3));
}
