/**
 * What a `.kafka` file consists of, every part with its place in the text. Offsets count UTF-16 units and
 * `end` is exclusive, as in VS Code. Those inside a block count from its start: an edit elsewhere leaves the
 * block as it is.
 */

export interface Span {
  readonly start: number;
  readonly end: number;
}

/** A trimmed part of a text; when it is empty its span is, too. */
export interface TextSpan extends Span {
  readonly text: string;
}

export interface BlockProperty extends Span {
  readonly name: TextSpan;
  /** Offset of the ":"; undefined when a consumer's line has none. */
  readonly colon: number | undefined;
  readonly value: TextSpan;
}

/** `-- @partition: 2`: an instruction to us inside a comment, which other tools pass over. */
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
   * Set by `examine`, which remembers here what it has found: a map of all blocks of a large file is slow.
   */
  diagnostics?: BlockDiagnostics;
}

export interface BlockDiagnostics {
  /** The template functions it was examined with. */
  readonly functions: unknown;
  readonly problems: readonly KafkaFileProblem[];
}

export interface ProducerBlock extends Block {
  readonly kind: 'producer';
  readonly value: TextSpan | undefined;
  /** Where the value's first line starts; the value itself is trimmed. */
  readonly valueLine: number | undefined;
  /** An empty line stands directly above the value. */
  readonly hasBlankLineAboveValue: boolean;
}

/** `label` is the group's id; it may be empty. */
export interface ConsumerBlock extends Block {
  readonly kind: 'consumer';
}

export type KafkaFileBlock = ProducerBlock | ConsumerBlock;

/** A block at its place in the file. */
export interface PositionedBlock extends Span {
  readonly block: KafkaFileBlock;
}

export interface KafkaFile {
  readonly text: string;
  readonly blocks: readonly PositionedBlock[];
}

export type ProblemSeverity = 'error' | 'warning' | 'information';

/** An edit that repairs a problem; its title has `{0}` placeholders like the problem's text. */
export interface QuickFix extends Span {
  readonly title: string;
  readonly values: readonly string[];
  readonly newText: string;
}

/** Something to tell the author. `template` is an English sentence with `{0}` placeholders for `values`. */
export interface KafkaFileProblem extends Span {
  readonly code: ProblemCode;
  readonly severity: ProblemSeverity;
  readonly template: string;
  readonly values: readonly string[];
  readonly fix?: QuickFix;
  /** An edit that says that all is meant as it is. */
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
  | 'messages'
  | 'partitions'
  | 'pragma'
  | 'pragma-in-value'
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
  | 'value-encoding'
  | 'value-missing'
  | 'value-quotes'
  | 'variable';

/** A problem of a piece of text that does not know its place in the file: offsets count within the piece. */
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

/** The same, for a piece of text that starts at `offset`. */
export function shiftSpan<Part extends Span>(part: Part, offset: number): Part {
  return { ...part, start: part.start + offset, end: part.end + offset };
}

/** The same problem, with its fix, for a piece of text that starts at `offset`. */
export function shiftProblem(original: KafkaFileProblem, offset: number): KafkaFileProblem {
  const { fix, keepFix } = original;
  return {
    ...shiftSpan(original, offset),
    ...(fix === undefined ? {} : { fix: shiftSpan(fix, offset) }),
    ...(keepFix === undefined ? {} : { keepFix: shiftSpan(keepFix, offset) }),
  };
}

/** Whether it stands in the file letter for letter, and not as JSON in a comment. */
export function isVerbatim({ text, start, end }: TextSpan): boolean {
  return text.length === end - start;
}

/** As much of a text as a sentence about it needs. */
export function truncateText(text: string): string {
  return text.length > 40 ? `${text.slice(0, 40)}…` : text;
}

/** A value read from text, or why it could not be. */
export type ValueOrProblem<T> = { readonly value: T } | { readonly problem: KafkaFileProblem };

/** The property that counts when one is given several times: the last; one without ":" does not count. */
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
