/**
 * Completes field names and values in JSON and in `@expect` filters. It uses the schema if there is one, or
 * else messages from the topic.
 */
import type { SchemaField } from '../../schema/schema.ts';
import type { RecordSide } from '../../schema/wire.ts';
import { findProperty, type Span, shiftSpan, truncateText } from '../syntax.ts';
import { type CursorContext, expandSpan, textBefore } from './cursorContext.ts';
import { inferFields, tokenizeJson, unquote } from './looseJson.ts';
import type { ServiceData } from './serviceData.ts';
import type { CompletionSuggestion } from './suggestion.ts';

export function completeJson(
  context: CursorContext,
  data: ServiceData,
  side: RecordSide,
): readonly CompletionSuggestion[] {
  return completeJsonText(context, (path) => fieldsAt(context, data, side, path), data.schema !== undefined);
}

/** Completes the JSON in `part`, which does not have to be in a .kafka file. */
export function completeJsonText(
  { part, offset }: Pick<CursorContext, 'part' | 'offset'>,
  fields: (path: readonly string[]) => readonly SchemaField[],
  hasSchema: boolean,
): readonly CompletionSuggestion[] {
  const at = offset - part.start;
  // Insert a letter at the cursor, so that there is a token even if nothing is typed yet.
  const json = `${part.text.slice(0, at)}x${part.text.slice(at)}`;
  const tokens = tokenizeJson(json);
  const token = tokens.find(({ start, end }) => start <= at && at < end);
  if (token === undefined || token.text.includes('{{') || json[token.start - 1] === '"') return [];
  // An unterminated string token also includes the text that follows it.
  const isUnterminated = /^"(?:.*[^"]|.*,\s*")$/.test(token.text);
  const span = shiftSpan({ start: token.start, end: isUnterminated ? at : token.end - 1 }, part.start);
  if (!token.isName) return completeSymbols(fields, token.path, span);
  const siblings = tokens.filter((other) => other !== token && other.isName && other.parent === token.parent);
  const existingNames = new Set(siblings.map(({ text }) => unquote(text)));
  const suffix = /^\s*:/.test(json.slice(token.end)) ? '' : ': ';
  return fields(token.path)
    .filter(({ name }) => !existingNames.has(name))
    .map(({ name, type, symbols }) => {
      const label = JSON.stringify(name);
      const retriggers = suffix !== '' && hasSchema && symbols.length > 0;
      return {
        label,
        kind: 'field',
        span,
        insertText: label + suffix,
        detail: truncateText(type),
        retriggers,
      };
    });
}

const filterRoots = ['value', 'key', 'headers', 'partition', 'offset', 'timestamp', 'size'];

export function completeFilter(context: CursorContext, data: ServiceData): readonly CompletionSuggestion[] {
  const { part, offset } = context;
  const before = textBefore(part, offset);
  const fields = ([root, ...path]: readonly string[]): readonly SchemaField[] => {
    if (root === undefined) return filterRoots.map((name) => ({ name, type: '', symbols: [] }));
    if (root === 'value') return fieldsAt(context, data, root, path);
    if (root === 'key') return fieldsAt(context, { messages: data.messages }, root, path);
    const headers = (data.messages ?? []).map(({ headers }) => JSON.stringify(Object.fromEntries(headers)));
    return root === 'headers' ? inferFields(headers, path) : [];
  };
  const [, comparedPath, typedValue = ''] = /(?<![\w.])([\w.]+)\s*[=!]=\s*("[^"]*)?$/.exec(before) ?? [];
  if (comparedPath !== undefined) {
    const rest = typedValue === '' ? '' : (/^[^"\s]*"/.exec(part.text.slice(before.length))?.[0] ?? '');
    return completeSymbols(fields, comparedPath.split('.'), {
      start: offset - typedValue.length,
      end: offset + rest.length,
    });
  }
  const path = expandSpan(part, offset, /[\w.[\]]/);
  const isInQuotes = before.split('"').length % 2 === 0;
  if (isInQuotes || /["'=)]$/.test(textBefore(part, path.start))) return [];
  const parentPath = textBefore(path, offset)
    .replace(/\[\d+\]/g, '')
    .split('.')
    .slice(0, -1);
  const span = expandSpan(part, offset, /\w/);
  return fields(parentPath).map(({ name, type }) => ({
    label: name,
    kind: 'field',
    span,
    detail: truncateText(type),
    ...(!/^[a-z_]\w*$/i.test(name) && {
      insertText: `[${JSON.stringify(name)}]`,
      span: { start: span.start - 1, end: span.end },
      filterText: `.${name}`,
    }),
  }));
}

function completeSymbols(
  fields: (path: readonly string[]) => readonly SchemaField[],
  path: readonly string[],
  span: Span,
): readonly CompletionSuggestion[] {
  return fields(path.slice(0, -1))
    .filter(({ name }) => name === path.at(-1))
    .flatMap(({ symbols }) => symbols)
    .map((symbol) => ({ label: JSON.stringify(symbol), kind: 'value', span }));
}

/** The maximum number of PRODUCER blocks that are used as sample messages to infer the fields of a topic. */
const maxProducerSamples = 20;

function fieldsAt(
  { file, block: currentBlock }: CursorContext,
  { schema, messages = [] }: ServiceData,
  side: RecordSide,
  path: readonly string[],
): readonly SchemaField[] {
  if (schema !== undefined) return schema.fieldsAt(path);
  const topic = currentBlock && findProperty(currentBlock, 'topic')?.value.text;
  const samples = file.blocks.flatMap(({ block }) => {
    if (
      block === currentBlock ||
      block.kind !== 'producer' ||
      findProperty(block, 'topic')?.value.text !== topic
    )
      return [];
    return (side === 'key' ? findProperty(block, 'key')?.value : block.value)?.text ?? [];
  });
  return inferFields(
    [...messages.map((message) => message[side]), ...samples.slice(-maxProducerSamples)],
    path,
  );
}
