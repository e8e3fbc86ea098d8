/**
 * Supports `-- @messages:`, which makes a block publish one message for each line or array item of its value,
 * or for each row of a file.
 */
import { tryParseJson } from '../../../base/json/tryParseJson.ts';
import { parseJson } from '../../schema/exactJson.ts';
import {
  createProblem,
  findPragma,
  type KafkaFileBlock,
  shiftSpan,
  type TextSpan,
  type ValueOrProblem,
} from '../syntax.ts';
import { parseTemplate } from '../template.ts';

export type RowSource =
  { readonly kind: 'lines' | 'array' } | { readonly kind: 'file'; readonly path: string };

export function readRowSource(text: string): ValueOrProblem<RowSource> {
  if (text === 'lines' || text === 'array') return { value: { kind: text } };
  const path = text.replace(/^"(.*)"$/, '$1');
  if (/\.(?:csv|tsv|jsonl|ndjson|json)$/i.test(path)) return { value: { kind: 'file', path } };
  const template =
    'Cannot read messages from "{0}". Write lines, array, or the path of a .csv, .tsv, .jsonl or .json file.';
  return { problem: createProblem('pragma', 'error', { start: 0, end: text.length }, template, text) };
}

/** Returns the path of a block's data file, with the span of the pragma value. */
export function findRowFile(block: KafkaFileBlock): TextSpan | undefined {
  const pragmaValue = findPragma(block, 'messages')?.value;
  if (pragmaValue === undefined || block.kind !== 'producer') return undefined;
  const result = readRowSource(pragmaValue.text);
  return 'value' in result && result.value.kind === 'file'
    ? { ...pragmaValue, text: result.value.path }
    : undefined;
}

/**
 * Returns the lines or array items of a block's value, with offsets relative to the block. Returns undefined
 * if the value is a single message.
 */
export function inlineRows(block: KafkaFileBlock): readonly TextSpan[] | undefined {
  const kind = findPragma(block, 'messages')?.value.text;
  const value = block.kind === 'producer' ? block.value : undefined;
  if (value === undefined || (kind !== 'lines' && kind !== 'array')) return undefined;
  const result = splitValue(value.text, kind);
  return 'value' in result ? result.value.map((text) => shiftSpan(text, value.start)) : [];
}

/** Splits a value into one template per message. Offsets are relative to the value. */
export function splitValue(value: string, kind: 'lines' | 'array'): ValueOrProblem<readonly TextSpan[]> {
  if (kind === 'lines') {
    return {
      value: Array.from(value.matchAll(/\S(?:[^\r\n]*\S)?/g), ({ index, 0: text }) => ({
        text,
        start: index,
        end: index + text.length,
      })).filter(({ text }) => !text.startsWith('--')),
    };
  }
  const { node, problem: jsonError } = parseJson(maskCallsWithDigits(value));
  if (node?.type === 'array' && node.items.length > 0) {
    return { value: node.items.map(({ start, end }) => ({ text: value.slice(start, end), start, end })) };
  }
  return {
    problem:
      jsonError === undefined
        ? createProblem(
            'messages',
            'error',
            node,
            'With "-- @messages: {0}", the value must be a JSON array with at least one item.',
            kind,
          )
        : createProblem(
            'messages',
            'error',
            jsonError,
            'The value is not a JSON array: {0}',
            jsonError.message,
          ),
  };
}

/** Returns true if the text is JSON, provided that each template call yields a valid part. */
export function isJsonTemplate(text: string): boolean {
  return tryParseJson(maskCallsWithDigits(text)) !== undefined;
}

/**
 * Replaces template calls with digits, which are valid JSON both inside a string and as a value. Offsets do
 * not change.
 */
function maskCallsWithDigits(text: string): string {
  let json = '';
  for (const { start, end } of parseTemplate(text, true).calls) {
    json += text.slice(json.length, start) + '1'.repeat(end - start);
  }
  return json + text.slice(json.length);
}
