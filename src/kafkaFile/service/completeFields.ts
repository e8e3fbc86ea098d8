/**
 * Field names and their values, in JSON and in the filter of `@expect`: from the schema, else from messages
 * of the topic.
 */
import type { SchemaField } from '../../schema/schema.ts';
import type { Side } from '../../schema/wire.ts';
import { placed, propertyOf, type Span, shortened } from '../syntax.ts';
import { around, type Context, textBefore } from './context.ts';
import type { Facts } from './facts.ts';
import { fieldsSeen, jsonWords, unquoted } from './looseJson.ts';
import type { Suggestion } from './suggestion.ts';

export function completeJson(context: Context, facts: Facts, side: Side): readonly Suggestion[] {
  const { part, offset } = context;
  const at = offset - part.start;
  // With a letter at the cursor there is a word, even where nothing is typed yet.
  const json = `${part.text.slice(0, at)}x${part.text.slice(at)}`;
  const words = jsonWords(json);
  const word = words.find(({ start, end }) => start <= at && at < end);
  if (word === undefined || word.text.includes('{{') || json[word.start - 1] === '"') return [];
  // A quote that is not closed yet has taken what follows it.
  const isOpen = /^"(?:.*[^"]|.*,\s*")$/.test(word.text);
  const span = placed({ start: word.start, end: isOpen ? at : word.end - 1 }, part.start);
  const fields = (path: readonly string[]) => fieldsAt(context, facts, side, path);
  if (!word.isName) return symbols(fields, word.path, span);
  const siblings = words.filter((one) => one !== word && one.isName && one.parent === word.parent);
  const present = new Set(siblings.map(({ text }) => unquoted(text)));
  const ending = /^\s*:/.test(json.slice(word.end)) ? '' : ': ';
  return fields(word.path)
    .filter(({ name }) => !present.has(name))
    .map(({ name, type, symbols }) => {
      const label = JSON.stringify(name);
      const continues = ending !== '' && facts.schema !== undefined && symbols.length > 0;
      return { label, kind: 'field', span, insert: label + ending, detail: shortened(type), continues };
    });
}

const filterRoots = ['value', 'key', 'headers', 'partition', 'offset', 'timestamp', 'size'];

export function completeFilter(context: Context, facts: Facts): readonly Suggestion[] {
  const { part, offset } = context;
  const before = textBefore(part, offset);
  const fields = ([root, ...path]: readonly string[]): readonly SchemaField[] => {
    if (root === undefined) return filterRoots.map((name) => ({ name, type: '', symbols: [] }));
    if (root === 'value') return fieldsAt(context, facts, root, path);
    if (root === 'key') return fieldsAt(context, { messages: facts.messages }, root, path);
    const headers = (facts.messages ?? []).map(({ headers }) => JSON.stringify(Object.fromEntries(headers)));
    return root === 'headers' ? fieldsSeen(headers, path) : [];
  };
  const [, compared, typed = ''] = /(?<![\w.])([\w.]+)\s*[=!]=\s*("[^"]*)?$/.exec(before) ?? [];
  if (compared !== undefined) {
    const rest = typed === '' ? '' : (/^[^"\s]*"/.exec(part.text.slice(before.length))?.[0] ?? '');
    return symbols(fields, compared.split('.'), { start: offset - typed.length, end: offset + rest.length });
  }
  const path = around(part, offset, /[\w.[\]]/);
  const isInQuotes = before.split('"').length % 2 === 0;
  if (isInQuotes || /["'=)]$/.test(textBefore(part, path.start))) return [];
  const above = textBefore(path, offset)
    .replace(/\[\d+\]/g, '')
    .split('.')
    .slice(0, -1);
  const span = around(part, offset, /\w/);
  return fields(above).map(({ name, type }) => ({
    label: name,
    kind: 'field',
    span,
    detail: shortened(type),
    ...(!/^[a-z_]\w*$/i.test(name) && {
      insert: `[${JSON.stringify(name)}]`,
      span: { start: span.start - 1, end: span.end },
      filter: `.${name}`,
    }),
  }));
}

function symbols(
  fields: (path: readonly string[]) => readonly SchemaField[],
  path: readonly string[],
  span: Span,
): readonly Suggestion[] {
  return fields(path.slice(0, -1))
    .filter(({ name }) => name === path.at(-1))
    .flatMap(({ symbols }) => symbols)
    .map((symbol) => ({ label: JSON.stringify(symbol), kind: 'value', span }));
}

/** So many producers of the file count as messages of their topic. */
const mostProducers = 20;

function fieldsAt(
  { file, block: own }: Context,
  { schema, messages = [] }: Facts,
  side: Side,
  path: readonly string[],
): readonly SchemaField[] {
  if (schema !== undefined) return schema.fieldsAt(path);
  const topic = own && propertyOf(own, 'topic')?.value.text;
  const written = file.blocks.flatMap(({ block }) => {
    if (block === own || block.kind !== 'producer' || propertyOf(block, 'topic')?.value.text !== topic)
      return [];
    return (side === 'key' ? propertyOf(block, 'key')?.value : block.value)?.text ?? [];
  });
  return fieldsSeen([...messages.map((message) => message[side]), ...written.slice(-mostProducers)], path);
}
