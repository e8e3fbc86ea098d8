/**
 * Reports text that became part of a producer's value by accident: a malformed separator, the next block, or
 * trailing properties.
 */

import { isProducerProperty } from './parse.ts';
import { guessPragmaName } from './pragmaProblems.ts';
import {
  createProblem,
  findPragma,
  type KafkaFileProblem,
  type ProducerBlock,
  replacementFix,
  type TextSpan,
  truncateText,
} from './syntax.ts';
import { isJsonTemplate } from './variables/rows.ts';

export function valueProblems(block: ProducerBlock): readonly KafkaFileProblem[] {
  const { value, valueLineStart } = block;
  if (value === undefined || valueLineStart === undefined) {
    return [];
  }
  const pragmaProblems = checkPragmasInValue(value);
  const sendsComments = findPragma(block, 'messages')?.value.text !== 'lines' && pragmaProblems.length === 0;
  return [
    ...checkIgnoredValue(block, value),
    ...checkSmartQuotes(value),
    ...checkMalformedSeparators(value),
    ...checkBlocksInValue(value),
    ...pragmaProblems,
    ...(sendsComments ? checkCommentsInJson(value) : []),
    ...checkTrailingProperties(value, valueLineStart),
  ];
}

function checkIgnoredValue(block: ProducerBlock, value: TextSpan): readonly KafkaFileProblem[] {
  const template = 'This value is ignored because the block publishes a tombstone (null value).';
  return findPragma(block, 'tombstone') === undefined
    ? []
    : [createProblem('tombstone-value', 'information', value, template)];
}

/** Reports typographic quotes, which word processors insert and JSON does not allow. */
function checkSmartQuotes({ text, start }: TextSpan): readonly KafkaFileProblem[] {
  const match = /^[{[]\s*([\u201c-\u201f\uff02])/.exec(text);
  const [whole, quote] = match ?? [];
  if (whole === undefined || quote === undefined) return [];
  const at = start + whole.length - 1;
  const template = 'JSON does not allow the quote {0}. Use straight quotes.';
  const newText = text.replace(/[\u201c-\u201f\uff02]/g, '"');
  const fix = { start, end: start + text.length, newText, title: 'Change to straight quotes', values: [] };
  return [{ ...createProblem('value-quotes', 'warning', { start: at, end: at + 1 }, template, quote), fix }];
}

/** Reports separators that do not end the block: the full-width `＃＃＃`, and `###` with leading whitespace. */
function checkMalformedSeparators({ text, start }: TextSpan): readonly KafkaFileProblem[] {
  if (!/[#\uff03]{3}/.test(text)) return [];
  const lines = text.matchAll(/[\r\n]([^\S\r\n]*[#\uff03]{3,}[^\S\r\n]*)(?![^\r\n])/g);
  return Array.from(lines, ({ index, 1: line = '' }) => {
    const span = { start: start + index + 1, end: start + index + 1 + line.length };
    const template = 'The message includes "{0}". To end the message, write ### at the start of the line.';
    const fix = replacementFix(span, '###');
    return { ...createProblem('block-not-separated', 'warning', span, template, line.trim()), fix };
  });
}

/**
 * Matches PRODUCER or CONSUMER at the start of a line. Matching the keyword first and checking the line start
 * with a lookbehind is several times faster than the reverse order.
 */
const headerLine = /(?:PRODUCER|CONSUMER)(?<=[\r\n].{8})/g;

function checkBlocksInValue({ text, start: offset }: TextSpan): readonly KafkaFileProblem[] {
  if (!/PRODUCER|CONSUMER/.test(text)) return [];
  return Array.from(text.matchAll(headerLine), ({ index, 0: keyword }) => {
    const start = offset + index;
    const template =
      'This {0} is read as part of the value above. Add a ### line before it to start a new block.';
    const fix = { title: 'Insert ### above', values: [], newText: '###\n', start, end: start };
    const span = { start, end: start + keyword.length };
    return { ...createProblem('block-not-separated', 'warning', span, template, keyword), fix };
  });
}

function checkPragmasInValue({ text, start }: TextSpan): readonly KafkaFileProblem[] {
  if (!text.includes('@')) return [];
  const template = 'The message includes "{0}". Move it above the value, or end the message with a ### line.';
  return [...text.matchAll(/(?:^|(?<=[\r\n])--[ \t]*)@([\w-]+)/g)]
    .filter(({ 1: name = '' }) => guessPragmaName(name) !== undefined)
    .map(({ index, 0: matched }) =>
      createProblem(
        // A real message can start with text such as "@group". That case gets a problem code that still lets
        // the block run.
        /^(?:--|@cluster$)/.test(matched) ? 'pragma-in-value' : 'pragma-unknown',
        'warning',
        { start: start + index, end: start + index + matched.length },
        template,
        matched,
      ),
    );
}

const commentLine = /^[ \t]*--.*/gm;

/**
 * Reports the `--` lines in or below a value that is JSON without them. In other texts, such as SQL, these
 * lines can be intended.
 */
export function checkCommentsInJson({ text, start }: TextSpan): readonly KafkaFileProblem[] {
  // A template can yield any text, and `strayLines.ts` reports a comment above the value.
  if (!text.includes('--') || /^(?:\{\{|--)/.test(text)) return [];
  const comments = [...text.matchAll(commentLine)];
  if (comments.length === 0 || !isJsonTemplate(text.replace(commentLine, ''))) return [];
  const template = 'The message includes "{0}". Move it above the value, or end the message with a ### line.';
  return comments.map(({ index, 0: line }) => {
    const span = { start: start + index, end: start + index + line.length };
    return createProblem('comment-misplaced', 'warning', span, template, truncateText(line.trim()));
  });
}

/** Only this many characters at the end are searched, which keeps multi-megabyte values fast. */
const maxTailLength = 2000;

/** Reports properties such as `key: a` after the last brace of a JSON value. They make the JSON invalid. */
function checkTrailingProperties(
  { text, start, end }: TextSpan,
  valueLineStart: number,
): readonly KafkaFileProblem[] {
  const tail = text.slice(-maxTailLength);
  if (!/^[{[]/.test(text) || /[}\]]$/.test(tail)) return [];
  const lines = tail.split(/\r\n|\n|\r/);
  const lastValueLine = lines.findLastIndex((line) => !isProducerProperty(line));
  const properties = lines.slice(lastValueLine + 1);
  const first = properties[0];
  if (first === undefined || !/[}\]]\s*$/.test(lines[lastValueLine] ?? '')) return [];
  const at = text.lastIndexOf(first);
  const span = { start: start + at, end: start + at + first.length };
  const template = 'The message includes "{0}": properties must be above the value.';
  const newText = `${properties.join('\n')}\n${text.slice(0, at).trimEnd()}`;
  const fix = { start: valueLineStart, end, newText, title: 'Move above the value', values: [] };
  return [{ ...createProblem('property-misplaced', 'warning', span, template, truncateText(first)), fix }];
}
