/** The input and the result of the layout. Lengths are CSS pixels before the picture is scaled. */

/** A node has room for two lines of its name, and one line below. */
export const nodeHeight = 56;
/** The space that is reserved for the label of an arrow, regardless of its current text. */
export const labelSize = { width: 104, height: 42 } as const;

/** The structure of a graph. It contains no live data, so only a structural change moves nodes. */
export interface LayoutRequest {
  readonly nodes: readonly LayoutNode[];
  readonly edges: readonly LayoutEdge[];
  /** True in a narrow window. The flow then runs from top to bottom. */
  readonly isVertical?: boolean;
}

export interface LayoutNode {
  readonly id: string;
  readonly minWidth: number;
  /** The width with the name in one line. At a smaller width, the name has two lines. */
  readonly oneLineWidth: number;
  /** True for a topic, whose ends are semicircles. */
  readonly isRound: boolean;
}

export interface LayoutEdge {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly hasLabel: boolean;
  readonly hasArrowhead: boolean;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** `x` and `y` are the centre of the node. */
export interface NodeBox extends Point, Size {}

export interface EdgeRoute {
  /** SVG path data. */
  readonly line: string;
  /** SVG path data. It is empty if the direction is unknown. */
  readonly arrowhead: string;
  /** The centre of the label. */
  readonly label: Point | undefined;
  /** True if the edge passes a row of other nodes. Only the vertical layout sets it. */
  readonly isLong?: boolean;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface FlowLayout extends Size {
  readonly isVertical: boolean;
  readonly labelSize: Size;
  readonly nodes: ReadonlyMap<string, NodeBox>;
  readonly edges: ReadonlyMap<string, EdgeRoute>;
}
