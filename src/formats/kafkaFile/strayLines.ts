/**
 * Reports lines that look like a property or a comment but are sent as part of the message. Real messages can
 * contain such lines, so an empty line above the value suppresses the warnings.
 */

import { findSimilarName } from '../../base/text/findSimilarName.ts';
import { isProducerProperty } from './parse.ts';
import {
  createProblem,
  findProperty,
  type KafkaFileProblem,
  type ProducerBlock,
  type QuickFix,
  replacementFix,
  type TextSpan,
  truncateText,
} from './syntax.ts';
import { type NamedLine, normalizeLookalikes, readNamedLine } from './typos.ts';
import { readAcks, readPartition, readTimestamp } from './values.ts';
import { producerProperties } from './vocabulary.ts';

/** A line that was probably intended as a property or a comment. */
interface StrayLine {
  readonly problem: KafkaFileProblem;
  /** False if the line could also be real message content, such as a line of YAML. */
  readonly isCertain: boolean;
}

/** No real block has this many property lines. The limit keeps the check fast for multi-megabyte values. */
const maxLines = 50;

/**
 * Returns the problems in text order. They are also shown above the block, so that the user sees them before
 * running it.
 */
export function strayLineProblems(block: ProducerBlock): readonly KafkaFileProblem[] {
  const { value, valueLineStart } = block;
  const hasTopic = findProperty(block, 'topic') !== undefined;
  if (value === undefined || valueLineStart === undefined || (block.hasBlankLineAboveValue && hasTopic)) {
    return [];
  }
  if (/^[{[<\d]/.test(value.text)) {
    return [];
  }
  const strayLines: StrayLine[] = [];
  const lines = firstLines(value);
  let next = 0;
  for (; next < lines.length; next += 1) {
    const line = lines[next];
    const start = next === 0 ? valueLineStart : (line?.start ?? 0);
    const isValidSyntax =
      next > 0 && line !== undefined && (isProducerProperty(line.text) || line.text.startsWith('--'));
    const stray =
      line === undefined || isValidSyntax ? undefined : checkLine(line, start, lines.slice(next + 1));
    if (stray === undefined && !isValidSyntax) break;
    if (stray !== undefined) strayLines.push(stray);
  }
  // The message itself may consist of `name: value` lines, as in YAML. In that case, report only the lines
  // that are certainly mistakes.
  const looksLikeYaml = /^\s*(?:- |["\w.-]+\s*:(?:\s|$))/.test(lines[next]?.text ?? '');
  return strayLines
    .filter(({ isCertain }) => isCertain || !looksLikeYaml)
    .map((stray) =>
      block.hasBlankLineAboveValue
        ? stray.problem
        : { ...stray.problem, keepFix: keepInMessageFix(stray.problem.fix) },
    );
}

function firstLines({ text, start }: TextSpan): readonly TextSpan[] {
  const lines: TextSpan[] = [];
  const lineEnd = /\r\n|\n|\r|$/g;
  let at = 0;
  while (lines.length < maxLines && at < text.length) {
    lineEnd.lastIndex = at;
    const end = lineEnd.exec(text);
    if (end === null) break;
    lines.push({ text: text.slice(at, end.index), start: start + at, end: start + end.index });
    at = end.index + end[0].length;
  }
  return lines;
}

/**
 * Checks whether a line is a mistyped property or comment.
 * @param start The start of the line, including leading whitespace.
 */
function checkLine(line: TextSpan, start: number, linesBelow: readonly TextSpan[]): StrayLine | undefined {
  return (
    checkStrayProperty(line, start, readNamedLine(line.text) ?? readPropertyWithoutColon(line, linesBelow)) ??
    checkStrayComment(line, start, linesBelow)
  );
}

/**
 * Recognizes a line such as `topic orders`, but only above JSON or a property. Anywhere else it could be
 * prose.
 */
function readPropertyWithoutColon(
  { text }: TextSpan,
  linesBelow: readonly TextSpan[],
): NamedLine | undefined {
  const name = producerProperties.find((property) => text.startsWith(`${property} `));
  return name !== undefined && startsWithJsonOrProperty(linesBelow)
    ? { name, value: text.slice(name.length).trim(), end: name.length }
    : undefined;
}

function startsWithJsonOrProperty(lines: readonly TextSpan[]): boolean {
  const first = lines.find(({ text }) => text.trim() !== '');
  return first !== undefined && (/^\s*[{[]/.test(first.text) || isProducerProperty(first.text));
}

function checkStrayProperty(
  line: TextSpan,
  start: number,
  namedLine: NamedLine | undefined,
): StrayLine | undefined {
  if (namedLine === undefined) return undefined;
  const span = { start: line.start, end: line.start + namedLine.end };
  const text = line.text.slice(0, namedLine.end);
  if (namedLine.name.toLowerCase() === 'value') {
    const template =
      'The message includes "{0}": the value needs no name. If it belongs to the message, leave an empty line above it.';
    const end = line.end - namedLine.value.length;
    const fix = { start, end, newText: '', title: 'Remove "{0}"', values: [text] };
    return {
      problem: { ...createProblem('property-misplaced', 'warning', span, template, text), fix },
      isCertain: false,
    };
  }
  const property = findSimilarName(namedLine.name, producerProperties);
  const intended =
    property === undefined ? guessPragma(namedLine.name, namedLine.value) : `${property.name}:`;
  if (intended === undefined) return undefined;
  const template =
    'The message includes "{0}": to set it, write "{1}" at the start of the line. If it belongs to the message, leave an empty line above it.';
  const fix = replacementFix({ start, end: span.end }, intended);
  return {
    problem: { ...createProblem('property-misplaced', 'warning', span, template, text, intended), fix },
    isCertain: property?.isCertain === true,
  };
}

/**
 * Returns the pragma for a setting that the user wrote as a property, as in other tools. For example,
 * `partition: 2` gives `-- @partition:`.
 */
function guessPragma(name: string, value: string): string | undefined {
  const readers = { partition: readPartition, timestamp: readTimestamp, acks: readAcks };
  const pragma = findSimilarName(name, ['partition', 'timestamp', 'acks'])?.name;
  return pragma !== undefined && 'value' in readers[pragma](value) ? `-- @${pragma}:` : undefined;
}

const foreignCommentMarker = /^\s*(?:#+|\/\/+|--?)(?=\s)/;

/**
 * Reports comments in the syntax of other languages, such as `# comment`. If an empty line follows, the line
 * may be a Markdown heading instead.
 */
function checkStrayComment(
  line: TextSpan,
  start: number,
  linesBelow: readonly TextSpan[],
): StrayLine | undefined {
  const marker = foreignCommentMarker.exec(normalizeLookalikes(line.text.slice(0, 100)))?.[0];
  const isPlainDash = marker?.trim() === '-' && /^\s*-/.test(line.text);
  const isBeforeCode = startsWithJsonOrProperty(linesBelow);
  const isHeading = linesBelow[0]?.text.trim() === '' && !isBeforeCode;
  if (marker === undefined || isPlainDash || isHeading) return undefined;
  const span = { start: line.start, end: line.end };
  const template =
    'The message includes "{0}": a comment starts with "--". If it belongs to the message, leave an empty line above it.';
  const fix = replacementFix({ start, end: line.start + marker.length }, '--');
  return {
    problem: {
      ...createProblem('comment-misplaced', 'warning', span, template, truncateText(line.text.trim())),
      fix,
    },
    isCertain: isBeforeCode,
  };
}

/** Returns a fix that marks the line as an intended part of the message. */
function keepInMessageFix(fix: QuickFix | undefined): QuickFix {
  const start = fix?.start ?? 0;
  return {
    start,
    end: start,
    newText: '\n',
    title: 'Keep in the message: insert an empty line above',
    values: [],
  };
}
