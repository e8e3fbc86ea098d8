/**
 * The syntax tree of a `.kafka` file. As in VS Code, offsets are UTF-16 code units and `end` is exclusive.
 * Offsets inside a block are relative to its start, so an edit elsewhere does not change the block.
 */

export interface Span {
  readonly start: number;
  readonly end: number;
}

/** A trimmed piece of text with its position. An empty text has an empty span. */
export interface TextSpan extends Span {
  readonly text: string;
}

export interface BlockProperty extends Span {
  readonly name: TextSpan;
  /** The offset of the ":". Undefined for a consumer line that has none. */
  readonly colon: number | undefined;
  readonly value: TextSpan;
}

/** A directive in a comment, such as `-- @partition: 2`. Other tools ignore it. */
export interface Pragma extends Span {
  readonly name: TextSpan;
  readonly value: TextSpan;
}

interface Block {
  /** The word PRODUCER or CONSUMER. */
  readonly keyword: Span;
  /** The rest of the header line. */
  readonly label: TextSpan;
  readonly properties: readonly BlockProperty[];
  readonly pragmas: readonly Pragma[];
  /**
   * The cached result of `findBlockProblems`. It is stored here because a map of all blocks is slow for large
   * files.
   */
  diagnostics?: BlockDiagnostics;
}

export interface BlockDiagnostics {
  /** The template functions that were used for the check. */
  readonly functions: unknown;
  readonly problems: readonly KafkaFileProblem[];
}

export interface ProducerBlock extends Block {
  readonly kind: 'producer';
  readonly value: TextSpan | undefined;
  /** The offset at which the value's first line starts, including any leading whitespace. */
  readonly valueLineStart: number | undefined;
  readonly hasBlankLineAboveValue: boolean;
}

/** A CONSUMER block. Its `label` is the group ID, which may be empty. */
export interface ConsumerBlock extends Block {
  readonly kind: 'consumer';
}

export type KafkaFileBlock = ProducerBlock | ConsumerBlock;

/** A block with its position in the file. */
export interface PositionedBlock extends Span {
  readonly block: KafkaFileBlock;
}

export interface KafkaFile {
  readonly text: string;
  readonly blocks: readonly PositionedBlock[];
}

export type ProblemSeverity = 'error' | 'warning' | 'information';

/** An edit that fixes a problem. Its title has `{0}` placeholders, like the problem's template. */
export interface QuickFix extends Span {
  readonly title: string;
  readonly values: readonly string[];
  readonly newText: string;
}

/** A diagnostic. `template` is an English sentence with `{0}` placeholders for `values`. */
export interface KafkaFileProblem extends Span {
  readonly code: ProblemCode;
  readonly severity: ProblemSeverity;
  readonly template: string;
  readonly values: readonly string[];
  readonly fix?: QuickFix;
  /** An alternative edit that marks the text as intentional. */
  readonly keepFix?: QuickFix;
}

export type ProblemCode =
  | 'block-keyword'
  | 'block-not-separated'
  | 'comment-misplaced'
  | 'encoding'
  | 'format'
  | 'from'
  | 'header'
  | 'interval'
  | 'merge-conflict'
  | 'messages'
  | 'partitions'
  | 'pragma'
  | 'pragma-in-value'
  | 'pragma-unknown'
  | 'pragma-unused'
  | 'property-colon'
  | 'property-duplicate'
  | 'property-misplaced'
  | 'property-name'
  | 'property-unknown'
  | 'schema'
  | 'schema-value'
  | 'template'
  | 'tombstone-value'
  | 'topic-missing'
  | 'value-cut'
  | 'value-encoding'
  | 'value-missing'
  | 'value-quotes'
  | 'variable';

/** Creates a problem. The span may be relative to a fragment, and `shiftProblem` can move it later. */
export function createProblem(
  code: ProblemCode,
  severity: ProblemSeverity,
  span: Span,
  template: string,
  ...values: readonly string[]
): KafkaFileProblem {
  return { code, severity, start: span.start, end: span.end, template, values };
}

export function replacementFix({ start, end }: Span, newText: string): QuickFix {
  return { start, end, newText, title: 'Change to {0}', values: [newText] };
}

/** Moves a span by `offset`. */
export function shiftSpan<Part extends Span>(part: Part, offset: number): Part {
  return { ...part, start: part.start + offset, end: part.end + offset };
}

/** Moves a problem and its fixes by `offset`. */
export function shiftProblem(original: KafkaFileProblem, offset: number): KafkaFileProblem {
  const { fix, keepFix } = original;
  return {
    ...shiftSpan(original, offset),
    ...(fix === undefined ? {} : { fix: shiftSpan(fix, offset) }),
    ...(keepFix === undefined ? {} : { keepFix: shiftSpan(keepFix, offset) }),
  };
}

/**
 * Returns true if the text appears unchanged in the file. Returns false if it was decoded from a JSON string
 * in a pragma.
 */
export function isVerbatim({ text, start, end }: TextSpan): boolean {
  return text.length === end - start;
}

/** Shortens a text so that it can be quoted in a problem message. */
export function truncateText(text: string): string {
  return text.length > 40 ? `${text.slice(0, 40)}…` : text;
}

/** A parsed value, or the problem that prevented parsing it. */
export type ValueOrProblem<T> = { readonly value: T } | { readonly problem: KafkaFileProblem };

/** Returns the last property with this name. Lines without ":" are ignored. */
export function findProperty({ properties }: KafkaFileBlock, name: string): BlockProperty | undefined {
  for (let index = properties.length - 1; index >= 0; index -= 1) {
    const property = properties[index];
    if (property?.name.text === name && property.colon !== undefined) return property;
  }
  return undefined;
}

export function findPragma(block: KafkaFileBlock, name: string): Pragma | undefined {
  return block.pragmas.findLast((pragma) => pragma.name.text === name);
}
