/**
 * Computes the layout of a narrow window, from top to bottom. Nodes and labels have their own rows. An edge
 * is vertical within a row and curves only between rows, so it never crosses a node or another label.
 */
import { Graph, layout } from '@dagrejs/dagre';
import { findBackEdges, sortConnectedNodes } from './arrangeColumns.ts';
import { groupBy } from './createSegments.ts';
import type { EdgeRoute, FlowLayout, LayoutEdge, LayoutNode, LayoutRequest, Point } from './flowLayout.ts';
import { placeInRows } from './placeInRows.ts';

/** A node, a label, or the place where an edge passes a row. `y` is its centre. */
interface Cell {
  readonly x: number;
  y: number;
  readonly width: number;
  readonly height: number;
}

interface Path {
  readonly edge: LayoutEdge;
  /** From the source to the target. */
  readonly cells: readonly Cell[];
  readonly label: Cell | undefined;
}

const labelSize = { width: 180, height: 28 } as const;
const nodeHeights = { oneLine: 38, twoLines: 52 } as const;
const margin = 12;
const gapHeights = { min: 10, max: 80, perSidewaysPixel: 0.12 } as const;
/** The tags of a node extend this far below it. */
const tagHeight = 15;
const minRowWidth = 440;
const arrowheadLength = 7;

export function layOutVertically(request: LayoutRequest): FlowLayout {
  const { nodes, paths } = arrangeRows(request);
  const cells = [...new Set(paths.flatMap((path) => path.cells))];
  const rowHeights = placeRows(cells, paths);
  const connected = measure(cells);
  const unconnected = request.nodes.filter(({ id }) => !nodes.has(id));
  const area = {
    x: margin,
    y: connected.height + margin,
    width: Math.max(minRowWidth, connected.width - 2 * margin),
    height: Math.max(0, ...unconnected.map(getHeight)),
  };
  for (const [id, box] of placeInRows(unconnected, area)) nodes.set(id, box);
  return {
    ...measure([...cells, ...nodes.values()]),
    isVertical: true,
    labelSize,
    nodes,
    edges: new Map(paths.map((path) => [path.edge.id, routePath(path, rowHeights)])),
  };
}

function getHeight({ hasTwoLines }: LayoutNode): number {
  return hasTwoLines ? nodeHeights.twoLines : nodeHeights.oneLine;
}

function measure(cells: readonly Cell[]): Pick<FlowLayout, 'width' | 'height'> {
  return {
    width: Math.max(0, ...cells.map(({ x, width }) => x + width / 2 + margin)),
    height: Math.max(0, ...cells.map(({ y, height }) => y + height / 2 + margin)),
  };
}

function arrangeRows(request: LayoutRequest): { nodes: Map<string, Cell>; paths: Path[] } {
  const connected = sortConnectedNodes(request);
  if (connected.length === 0) return { nodes: new Map(), paths: [] };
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
  // Dagre's own margin ignores an edge that passes to the left of all nodes.
  const xs = request.edges.flatMap((edge) => getRoute(edge).points.map(({ x }) => x));
  const offsetX = margin - Math.min(0, ...xs);
  const nodes = new Map<string, Cell>();
  for (const { id } of connected) {
    const { x, y, width, height }: Cell = graph.node(getKey(id));
    nodes.set(id, { x: x + offsetX, y, width, height });
  }
  const paths = request.edges.map((edge): Path => {
    const route = getRoute(edge);
    const between = route.points.slice(1, -1).map(({ x, y }): Cell => {
      const size = y === route.y ? labelSize : { width: 0, height: 0 };
      return { x: x + offsetX, y, ...size };
    });
    if (backEdges.has(edge)) between.reverse();
    const cells = [nodes.get(edge.from), ...between, nodes.get(edge.to)].filter((cell) => cell !== undefined);
    return { edge, cells, label: between.find(({ height }) => height > 0) };
  });
  return { nodes, paths };
}

/** Moves the rows together, and returns their heights by `y`. A wide curve gets a higher gap. */
function placeRows(cells: readonly Cell[], paths: readonly Path[]): ReadonlyMap<number, number> {
  const sideways = new Map<Cell, number>();
  for (const [from, to] of paths.flatMap((path) => listSteps(path.cells))) {
    const upper = from.y < to.y ? from : to;
    sideways.set(upper, Math.max(sideways.get(upper) ?? 0, Math.abs(to.x - from.x)));
  }
  const heights = new Map<number, number>();
  const sorted = cells.toSorted((a, b) => a.y - b.y);
  let top = margin;
  for (const row of groupBy(sorted, ({ y }) => y)) {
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
  return { line, arrowhead: edge.hasArrowhead ? arrowhead : '', label };
}

/** An edge meets the straight part of a node's outline, on the side of its next cell. */
function getPortX(node: Cell, next: Cell): number {
  const maxOffset = (node.width - node.height) / 2;
  return node.x + Math.max(-maxOffset, Math.min(maxOffset, (next.x - node.x) / 3));
}
