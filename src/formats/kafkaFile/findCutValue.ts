/** Finds a value that a Markdown heading has cut short. Each line that starts with `###` ends a block. */
import {
  createProblem,
  findPragma,
  type KafkaFile,
  type KafkaFileProblem,
  type PositionedBlock,
  truncateText,
} from './syntax.ts';
import { isJsonTemplate } from './variables/rows.ts';

/** A separator with a title, directly below a line that is not blank. */
const heading = /(?<=\S[^\S\r\n]{0,100})(\r\n|\n|\r)(#{3,}[^\S\r\n]*[^\s#][^\r\n]*)/y;
/** A line that is neither a comment nor a separator. */
const textLine = /^(?!###|--)[^\S\r\n]*\S/m;

/** Offsets are relative to the file. */
export function findCutValue(file: KafkaFile, { end, block }: PositionedBlock): KafkaFileProblem | undefined {
  if (block.kind !== 'producer') return undefined;
  heading.lastIndex = end;
  const [matched, lineEnding = '', line = ''] = heading.exec(file.text) ?? [];
  if (matched === undefined) return undefined;
  const span = { start: end + lineEnding.length, end: end + matched.length };
  nextBlock.lastIndex = span.end;
  if (!textLine.test(file.text.slice(span.end, nextBlock.exec(file.text)?.index))) return undefined;
  if (block.value === undefined || findPragma(block, 'tombstone') !== undefined) return undefined;
  const { text } = block.value;
  const lastValue =
    findPragma(block, 'messages') === undefined ? text : text.slice(text.lastIndexOf('\n') + 1);
  if (isJsonTemplate(text) || isJsonTemplate(lastValue)) return undefined;
  const template =
    '"{0}" ends the value, so the text below it would not be sent. To send it, write the value as a JSON string after "-- @value:". Otherwise, add an empty line above.';
  return createProblem('value-cut', 'error', span, template, truncateText(line));
}

const nextBlock = /^(?:PRODUCER|CONSUMER)/gm;
