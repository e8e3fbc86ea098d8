/**
 * What may be typed at a place of a `.kafka` file, the most useful first. The editor filters it by what is
 * typed.
 */
import { encodings } from '../formats.ts';
import { propertyOf, type Span } from '../syntax.ts';
import { readHeaders } from '../values.ts';
import { keywords, pragmas, properties, type Word, wordsAt } from '../vocabulary.ts';
import { completeFilter, completeJson } from './completeFields.ts';
import { completeTemplate } from './completeTemplate.ts';
import { around, type Context, sliceOf, textBefore, wordOf } from './context.ts';
import type { Facts } from './facts.ts';
import { shapeSentence } from './hover.ts';
import type { Suggestion } from './suggestion.ts';

export function complete(context: Context, facts: Facts): readonly Suggestion[] {
  const labels = new Set<string>();
  return suggestionsAt(context, facts).filter(({ label }) => !labels.has(label) && labels.add(label));
}

export const triggerCharacters = ['@', '{', '.', '"', '(', '=', ' '] as const;

/**
 * Whether the character just typed opens the list. It stays closed where Enter usually follows, which would
 * accept an entry.
 */
export function opensList({ kind, owner, part }: Context, character: string): boolean {
  if (kind === 'template' || kind === 'pragma') return true;
  if (kind === 'value' || owner === 'key') return character === '"';
  return (
    kind === 'setting' && character !== '{' && (character !== ' ' || /^$|(?:,|&&|\|\|) $/.test(part.text))
  );
}

function suggestionsAt(context: Context, facts: Facts): readonly Suggestion[] {
  const { kind, part, place, line } = context;
  switch (kind) {
    case 'name':
      return lineStarts(context);
    case 'pragma':
      return wordsAt(pragmas, place).map((word) => nameOf(word, '', context));
    case 'label':
      return place === 'consumer' ? named(facts.groups, 'name', part) : [];
    case 'setting': {
      const found = settings(context, facts);
      if (!textBefore(line, context.offset).endsWith(':') || part.text !== '') return found;
      return found.map((one) => ({ ...one, insert: ` ${one.insert ?? one.label}` }));
    }
    case 'template':
      return completeTemplate(context, facts);
    case 'value':
      return completeJson(context, facts, 'value');
    case 'keyword':
    case 'comment':
      return [];
  }
}

function lineStarts(context: Context): readonly Suggestion[] {
  const { block, part, place, line } = context;
  const names = wordsAt(properties, place)
    .filter(({ name }) => name === part.text || block === undefined || propertyOf(block, name) === undefined)
    .map((word) => nameOf(word, '', context));
  if (line.text !== part.text) return names;
  return [
    ...names,
    ...wordsAt(keywords, place).map(
      ({ name, meaning }): Suggestion => ({ label: name, kind: 'keyword', span: part, meaning: [meaning] }),
    ),
    ...wordsAt(pragmas, place).map((word) => nameOf(word, '-- @', context)),
  ];
}

/** With what follows the name in its example, unless the line goes on. */
function nameOf({ name, example, meaning }: Word, prefix: string, { part, line }: Context): Suggestion {
  const [, separator = '', detail] =
    /^(:? ?)(.*)/.exec(example.slice(example.indexOf(name) + name.length)) ?? [];
  const ending = sliceOf(line, part.end).text.trim() === '' ? separator : '';
  const label = prefix + name;
  const continues =
    ending !== '' &&
    (hasList.has(name) || wordOf(example.startsWith('--') ? `@${name}` : name)?.choices !== undefined);
  return {
    label,
    kind: 'property',
    span: part,
    insert: label + ending,
    detail,
    meaning: [meaning],
    continues,
  };
}

/** Their values are not in the table. */
const hasList = new Set(['topic', 'key-schema', 'value-schema', 'cluster', 'group', 'expect']);

function settings(context: Context, facts: Facts): readonly Suggestion[] {
  const { owner, part, block } = context;
  switch (owner) {
    case 'topic':
      return topics(context, facts);
    case 'key':
      return completeJson(context, facts, 'key');
    case 'headers':
      return headers(context, facts);
    case 'key-format':
    case 'value-format':
      return formatArguments(context, facts) ?? choices(context);
    case 'key-schema':
    case 'value-schema': {
      const format = block && propertyOf(block, owner.replace('schema', 'format'))?.value.text.split('(')[0];
      const ending = schemaEndings.get(format) ?? /\.(avsc|proto)$/i;
      return [...files(facts, ending, part), ...named(facts.subjects, 'name', part)];
    }
    case '@cluster':
      return named(facts.clusters, 'name', part);
    case '@group':
      return named(facts.groups, 'name', part);
    case '@messages':
      return [...choices(context), ...files(facts, /\.(csv|tsv|jsonl|ndjson)$/i, part)];
    case '@expect':
      return completeFilter(context, facts);
    default:
      return choices(context);
  }
}

function choices({ owner, part, place }: Context): readonly Suggestion[] {
  return (wordOf(owner)?.choices ?? [])
    .filter(({ only = place }) => only === place)
    .map(({ text, meaning }) => ({
      label: text,
      kind: 'value',
      span: part,
      meaning: meaning ? [meaning] : undefined,
    }));
}

const schemaEndings = new Map<string | undefined, RegExp>([
  ['avro', /\.avsc$/i],
  ['protobuf', /\.proto$/i],
  ['json-schema', /\.json$/i],
]);

/** undefined before the parenthesis. */
function formatArguments({ part, offset }: Context, facts: Facts): readonly Suggestion[] | undefined {
  const [, format, argument = ''] = /^([\w-]+)\s*\((.*)/.exec(textBefore(part, offset)) ?? [];
  if (format === undefined) return undefined;
  if (/[,)]/.test(argument)) return [];
  const span = around(part, offset, /[^(),]/);
  const ending = schemaEndings.get(format);
  const found = ending
    ? files(facts, ending, span)
    : named(format === 'string' ? encodings : [], 'value', span);
  return span.end < part.end ? found : found.map((one) => ({ ...one, insert: `${one.label})` }));
}

/** Those of the cluster, then those that only the file has. */
function topics(context: Context, { topics = [] }: Facts): readonly Suggestion[] {
  const span = context.part;
  return [
    ...topics.map(
      (topic): Suggestion => ({ label: topic.name, kind: 'name', span, meaning: shapeSentence(topic) }),
    ),
    ...named(inOtherBlocks(context, 'topic'), 'value', span),
  ];
}

function headers(context: Context, { messages = [] }: Facts): readonly Suggestion[] {
  const { part, offset } = context;
  const pairs = (text: string) =>
    readHeaders(text).headers.map(({ key, value }) => [key.text, value.text] as const);
  const used = [
    ...inOtherBlocks(context, 'headers').flatMap(pairs),
    // The line has no way to write the others.
    ...messages
      .flatMap(({ headers }) => headers)
      .filter((pair) => !/[,\p{Cc}\uFFFD]|\{\{/u.test(pair.join(''))),
  ];
  const item = around(part, offset, /[^,]/);
  const equals = textBefore(item, offset).indexOf('=');
  if (equals !== -1) {
    const values = used.filter(([name]) => name === item.text.slice(0, equals).trim());
    return named(
      values.map(([, value]) => value),
      'value',
      sliceOf(item, item.start + equals + 1),
    );
  }
  const span = around(item, offset, /[^\s=]/);
  const present = new Map(pairs(part.text));
  const continues = !item.text.includes('=');
  return used
    .filter(([name]) => name === span.text || !present.has(name))
    .map(([label, detail]) => ({
      label,
      kind: 'field',
      span,
      insert: continues ? `${label}=` : label,
      detail,
      continues,
    }));
}

function inOtherBlocks({ file, block: own }: Context, name: string): readonly string[] {
  return [
    ...new Set(
      file.blocks.flatMap(({ block }) => (block === own ? [] : (propertyOf(block, name)?.value.text ?? []))),
    ),
  ];
}

function files({ files = [] }: Facts, ending: RegExp, span: Span): readonly Suggestion[] {
  return named(
    files.filter((path) => ending.test(path)),
    'file',
    span,
  );
}

function named(
  labels: readonly string[] | undefined,
  kind: Suggestion['kind'],
  span: Span,
): readonly Suggestion[] {
  return (labels ?? []).filter((label) => label !== '').map((label) => ({ label, kind, span }));
}
