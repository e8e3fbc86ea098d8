/**
 * A syntax tree without its comments, as plain data: it needs no parser any more, and passes from thread to
 * thread.
 */
export interface SyntaxTree {
  readonly text: string;
  /** A row of `nodeColumn`s for each node, in the order of the text: a node's children follow it. */
  readonly nodes: Int32Array;
  /** By the numbers in the rows. */
  readonly kinds: Readonly<Record<number, NodeKind | undefined>>;
  readonly fields: readonly (string | null)[];
}

export interface NodeKind {
  readonly type: string;
  /** False for the words and signs of a language. */
  readonly isNamed: boolean;
}

/** `field` is what the node is to its parent, `after` where the row behind all its descendants begins. */
export const nodeColumn = { kind: 0, field: 1, start: 2, end: 3, after: 4 } as const;
export const nodeRowLength = 5;
