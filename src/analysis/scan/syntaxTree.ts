/**
 * A syntax tree without comments, as plain data. It does not depend on the parser, and can be sent between
 * threads.
 */
export interface SyntaxTree {
  readonly text: string;
  /** One row per node, in preorder. `nodeColumn` describes the columns. */
  readonly nodes: Int32Array;
  /**
   * Maps the IDs in the `kind` column to node kinds. Similarly, `fields` maps the IDs in the `field` column
   * to field names.
   */
  readonly kinds: Readonly<Record<number, NodeKind | undefined>>;
  readonly fields: readonly (string | null)[];
}

export interface NodeKind {
  readonly type: string;
  /** False for keywords and punctuation. */
  readonly isNamed: boolean;
}

/**
 * The columns of a row. `field` is the node's field in its parent, and `after` is the offset of the first row
 * after its descendants.
 */
export const nodeColumn = { kind: 0, field: 1, start: 2, end: 3, after: 4 } as const;
export const nodeRowLength = 5;

/** The grammars of the tree-sitter parsers that `workspace/analysis/grammars.ts` can load. */
export type GrammarName =
  'c-sharp' | 'go' | 'java' | 'kotlin' | 'php' | 'python' | 'ruby' | 'rust' | 'scala' | 'tsx' | 'typescript';
