/**
 * Determines the syntax element at an offset of a `.kafka` file, even on an incomplete line. Completion and
 * hover both use it.
 */
import { readPragma } from '../parse.ts';
import type { KafkaFile, KafkaFileBlock, PositionedBlock, TextSpan } from '../syntax.ts';
import { type LanguageTerm, pragmaTerms, propertyTerms, type SyntaxLocation } from '../vocabulary.ts';

/** The element at the cursor and its surroundings. Offsets are relative to the file. */
export interface CursorContext extends CursorTarget {
  readonly file: KafkaFile;
  readonly offset: number;
  readonly line: TextSpan;
  readonly location: SyntaxLocation;
  readonly block: KafkaFileBlock | undefined;
  /** The index of the block. Outside of blocks, it is the index of the next one. */
  readonly index: number;
}

interface CursorTarget {
  /**
   * `name` is a property name, `setting` is the value of a property or pragma, and `value` is the message
   * value.
   */
  readonly kind: 'keyword' | 'label' | 'name' | 'pragma' | 'setting' | 'template' | 'value' | 'comment';
  /** The full text of the element. For a template, it is the name inside the braces. */
  readonly part: TextSpan;
  /** The property or pragma that a setting belongs to, such as `topic` or `@expect`. */
  readonly owner?: string;
}

export function getCursorContext(file: KafkaFile, offset: number): CursorContext {
  const blockIndex = file.blocks.findIndex(({ end }) => offset <= end);
  const candidate = file.blocks[blockIndex];
  const positionedBlock = candidate !== undefined && candidate.start <= offset ? candidate : undefined;
  const line = expandSpan({ text: file.text, start: 0, end: file.text.length }, offset, /[^\r\n\uFEFF]/);
  const target = targetAt(file, positionedBlock, line, offset);
  const takesTemplates = target.kind === 'value' || target.kind === 'setting' || target.kind === 'label';
  return {
    file,
    offset,
    line,
    location: positionedBlock?.block.kind ?? 'outside',
    block: positionedBlock?.block,
    index: blockIndex === -1 ? file.blocks.length : blockIndex,
    ...target,
    ...(takesTemplates && templateAt(line, offset)),
  };
}

/** Returns the vocabulary entry for a name such as `topic` or `@expect`. */
export function findTerm(owner = ''): LanguageTerm | undefined {
  return (
    propertyTerms.find(({ name }) => name === owner) ?? pragmaTerms.find(({ name }) => `@${name}` === owner)
  );
}

/** Returns the longest run of matching characters around the offset. */
export function expandSpan(outer: TextSpan, offset: number, character: RegExp): TextSpan {
  const matches = (at: number): boolean => character.test(outer.text.charAt(at - outer.start));
  let [start, end] = [offset, offset];
  while (start > outer.start && matches(start - 1)) start -= 1;
  while (end < outer.end && matches(end)) end += 1;
  return sliceSpan(outer, start, end);
}

export function sliceSpan(outer: TextSpan, start: number, end = outer.end): TextSpan {
  return { text: outer.text.slice(start - outer.start, end - outer.start), start, end };
}

export function textBefore(outer: TextSpan, offset: number): string {
  return outer.text.slice(0, offset - outer.start);
}

function targetAt(
  file: KafkaFile,
  positionedBlock: PositionedBlock | undefined,
  line: TextSpan,
  offset: number,
): CursorTarget {
  if (positionedBlock?.start === line.start) {
    const end = positionedBlock.start + positionedBlock.block.keyword.end;
    return offset <= end
      ? { kind: 'keyword', part: sliceSpan(line, line.start, end) }
      : { kind: 'label', part: restOfLine(line, end, offset) };
  }
  const isWord = /^[a-z-]*$/i.test(line.text);
  if (positionedBlock?.block.kind === 'producer' && positionedBlock.block.valueLineStart !== undefined) {
    const start = positionedBlock.start + positionedBlock.block.valueLineStart;
    // The parser treats a property as the first line of the value until its ":" is typed.
    if (line.start > start || (line.start === start && !isWord)) {
      return {
        kind: 'value',
        part: { text: file.text.slice(start, positionedBlock.end), start, end: positionedBlock.end },
      };
    }
  }
  if (line.text.startsWith('--')) return commentTargetAt(file, line, offset);
  if (positionedBlock === undefined) return { kind: isWord ? 'name' : 'comment', part: line };
  const colon = line.text.indexOf(':');
  if (colon === -1 || offset <= line.start + colon)
    return { kind: 'name', part: expandSpan(line, offset, /[\w-]/) };
  const owner = line.text.slice(0, colon).trim();
  return { kind: 'setting', owner, part: restOfLine(line, line.start + colon + 1, offset) };
}

function commentTargetAt({ text }: KafkaFile, line: TextSpan, offset: number): CursorTarget {
  if (/^--\s*@[\w-]*$/.test(textBefore(line, offset))) {
    return { kind: 'pragma', part: expandSpan(line, offset, /[\w-]/) };
  }
  const pragma = readPragma(text, line.start, line.end);
  if (pragma === undefined || offset <= pragma.name.end) return { kind: 'comment', part: line };
  const part = restOfLine(line, Math.min(pragma.value.start, offset), offset);
  return { kind: 'setting', owner: `@${pragma.name.text}`, part };
}

/**
 * Returns the rest of the line without surrounding whitespace. Whitespace is kept where necessary, so that
 * the span still contains `offset`.
 */
function restOfLine(line: TextSpan, from: number, offset: number): TextSpan {
  const { text } = sliceSpan(line, from);
  const start = Math.min(line.end - text.trimStart().length, offset);
  return sliceSpan(line, start, Math.max(from + text.trimEnd().length, offset));
}

export function templateAt(line: TextSpan, offset: number): CursorTarget | undefined {
  const part = expandSpan(line, offset, /[\p{L}\p{N}_$.-]/u);
  return textBefore(line, part.start).endsWith('{{') ? { kind: 'template', part } : undefined;
}
