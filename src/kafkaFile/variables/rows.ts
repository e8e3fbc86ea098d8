/** `-- @messages:` makes many messages of a block: of the lines or the array in its value, or of the rows of a file. */
import { parseJson } from '../../schema/exactJson.ts';
import { problem, type Read, type Text } from '../syntax.ts';
import { parseTemplate } from '../template.ts';

export type RowSource =
  | { readonly kind: 'lines' | 'array' }
  | { readonly kind: 'file'; readonly path: string };

export function readRowSource(text: string): Read<RowSource> {
  if (text === 'lines' || text === 'array') return { value: { kind: text } };
  const path = text.replace(/^"(.*)"$/, '$1');
  if (/\.(?:csv|tsv|jsonl|ndjson|json)$/i.test(path)) return { value: { kind: 'file', path } };
  const template =
    'Cannot read messages from "{0}". Write lines, array, or the path of a .csv, .tsv, .jsonl or .json file.';
  return { problem: problem('pragma', 'error', { start: 0, end: text.length }, template, text) };
}

/** The template of each message, with its place in the value. */
export function splitValue(value: string, kind: 'lines' | 'array'): Read<readonly Text[]> {
  if (kind === 'lines') {
    return {
      value: Array.from(value.matchAll(/\S(?:[^\r\n]*\S)?/g), ({ index, 0: text }) => ({
        text,
        start: index,
        end: index + text.length,
      })),
    };
  }
  const { node, problem: fault } = parseJson(withDigitsForCalls(value));
  if (node?.type === 'array' && node.items.length > 0) {
    return { value: node.items.map(({ start, end }) => ({ text: value.slice(start, end), start, end })) };
  }
  return {
    problem:
      fault === undefined
        ? problem(
            'messages',
            'error',
            node,
            'With "-- @messages: {0}", the value must be a JSON array with at least one item.',
            kind,
          )
        : problem('messages', 'error', fault, 'The value is not a JSON array: {0}', fault.message),
  };
}

/** Digits are JSON both inside a string and in place of a value. No offset changes. */
function withDigitsForCalls(text: string): string {
  let json = '';
  for (const { start, end } of parseTemplate(text, true).calls) {
    json += text.slice(json.length, start) + '1'.repeat(end - start);
  }
  return json + text.slice(json.length);
}
