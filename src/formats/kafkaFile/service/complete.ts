/**
 * Computes the completions at a position in a `.kafka` file, with the most useful first. The editor filters
 * them by the typed text.
 */
import { encodings } from '../formats.ts';
import { findProperty, type Span } from '../syntax.ts';
import { readHeaders } from '../values.ts';
import { keywordTerms, type LanguageTerm, pragmaTerms, propertyTerms, termsAt } from '../vocabulary.ts';
import { completeFilter, completeJson } from './completeFields.ts';
import { completeTemplate } from './completeTemplate.ts';
import { type CursorContext, expandSpan, findTerm, sliceSpan, textBefore } from './cursorContext.ts';
import { describeTopicLayout } from './hover.ts';
import type { ServiceData } from './serviceData.ts';
import type { CompletionSuggestion } from './suggestion.ts';

export function getCompletions(context: CursorContext, data: ServiceData): readonly CompletionSuggestion[] {
  const labels = new Set<string>();
  return suggestionsAt(context, data).filter(({ label }) => !labels.has(label) && labels.add(label));
}

export const triggerCharacters = ['@', '{', '.', '"', '(', '=', ' '] as const;

/**
 * Returns true if the typed character should open the completion list. The list stays closed where the user
 * is likely to press Enter next, because Enter would accept a suggestion instead of starting a new line.
 */
export function shouldTriggerCompletion({ kind, owner, part }: CursorContext, character: string): boolean {
  if (kind === 'template' || kind === 'pragma') return true;
  if (kind === 'value' || owner === 'key') return character === '"';
  return (
    kind === 'setting' && character !== '{' && (character !== ' ' || /^$|(?:,|&&|\|\|) $/.test(part.text))
  );
}

function suggestionsAt(context: CursorContext, data: ServiceData): readonly CompletionSuggestion[] {
  const { kind, part, location, line } = context;
  switch (kind) {
    case 'name':
      return completeLineStart(context);
    case 'pragma':
      return termsAt(pragmaTerms, location).map((term) => termSuggestion(term, '', context));
    case 'label':
      return location === 'consumer' ? toSuggestions(data.groups, 'name', part) : [];
    case 'setting': {
      const suggestions = completeSetting(context, data);
      if (!textBefore(line, context.offset).endsWith(':') || part.text !== '') return suggestions;
      return suggestions.map((suggestion) => ({
        ...suggestion,
        insertText: ` ${suggestion.insertText ?? suggestion.label}`,
      }));
    }
    case 'template':
      return completeTemplate(context, data);
    case 'value':
      return completeJson(context, data, 'value');
    case 'keyword':
    case 'comment':
      return [];
  }
}

function completeLineStart(context: CursorContext): readonly CompletionSuggestion[] {
  const { block, part, location, line } = context;
  const names = termsAt(propertyTerms, location)
    .filter(
      ({ name }) => name === part.text || block === undefined || findProperty(block, name) === undefined,
    )
    .map((term) => termSuggestion(term, '', context));
  if (line.text !== part.text) return names;
  return [
    ...names,
    ...termsAt(keywordTerms, location).map(
      ({ name, description }): CompletionSuggestion => ({
        label: name,
        kind: 'keyword',
        span: part,
        documentation: [description],
      }),
    ),
    ...termsAt(pragmaTerms, location).map((term) => termSuggestion(term, '-- @', context)),
  ];
}

/**
 * Suggests a property or pragma name. At the end of a line, the suggestion also inserts the separator that
 * follows the name, such as ": ". The separator is taken from `example`.
 */
function termSuggestion(
  { name, example, description }: LanguageTerm,
  prefix: string,
  { part, line }: CursorContext,
): CompletionSuggestion {
  const [, separator = '', detail] =
    /^(:? ?)(.*)/.exec(example.slice(example.indexOf(name) + name.length)) ?? [];
  const suffix = sliceSpan(line, part.end).text.trim() === '' ? separator : '';
  const label = prefix + name;
  const retriggers =
    suffix !== '' &&
    (dynamicValueNames.has(name) ||
      findTerm(example.startsWith('--') ? `@${name}` : name)?.choices !== undefined);
  return {
    label,
    kind: 'property',
    span: part,
    insertText: label + suffix,
    detail,
    documentation: [description],
    retriggers,
  };
}

/**
 * The properties and pragmas whose suggested values are computed, instead of being listed in `vocabulary.ts`.
 */
const dynamicValueNames = new Set(['topic', 'key-schema', 'value-schema', 'cluster', 'group', 'expect']);

function completeSetting(context: CursorContext, data: ServiceData): readonly CompletionSuggestion[] {
  const { owner, part } = context;
  switch (owner) {
    case 'topic':
      return completeTopics(context, data);
    case 'key':
      return completeJson(context, data, 'key');
    case 'headers':
      return completeHeaders(context, data);
    case 'key-format':
    case 'value-format':
      return completeFormatArgument(context, data) ?? completeChoices(context);
    case 'key-schema':
    case 'value-schema':
      return completeSchema(context, data);
    case '@cluster':
      return toSuggestions(data.clusters, 'name', part);
    case '@group':
      return toSuggestions(data.groups, 'name', part);
    case '@messages':
      return [...completeChoices(context), ...completeFiles(data, /\.(csv|tsv|jsonl|ndjson)$/i, part)];
    case '@expect':
      return completeFilter(context, data);
    default:
      return completeChoices(context);
  }
}

function completeChoices({ owner, part, location }: CursorContext): readonly CompletionSuggestion[] {
  return (findTerm(owner)?.choices ?? [])
    .filter(({ onlyIn = location }) => onlyIn === location)
    .map(({ text, description }) => ({
      label: text,
      kind: 'value',
      span: part,
      documentation: description ? [description] : undefined,
    }));
}

const schemaExtensions = new Map<string | undefined, RegExp>([
  ['avro', /\.avsc$/i],
  ['protobuf', /\.proto$/i],
  ['json-schema', /\.json$/i],
]);

/** The format `json` accepts a file only as `file(…)`. The other formats get that form once it is typed. */
function completeSchema(
  { owner = '', part, block }: CursorContext,
  data: ServiceData,
): readonly CompletionSuggestion[] {
  const format = block && findProperty(block, owner.replace('schema', 'format'))?.value.text.split('(')[0];
  const extension = schemaExtensions.get(format === 'json' ? 'json-schema' : format) ?? /\.(avsc|proto)$/i;
  const files = completeFiles(data, extension, part);
  if (format !== 'json' && !part.text.startsWith('file('))
    return [...files, ...toSuggestions(data.subjects, 'name', part)];
  // The editor filters by the typed text, which must therefore match the start of the path.
  const prefix = part.text.startsWith('file(./') ? './' : '';
  return files.map((file) => ({ ...file, label: `file(${prefix}${file.label})` }));
}

/** Completes the argument of a format. Returns undefined if the cursor is before the parenthesis. */
function completeFormatArgument(
  { part, offset }: CursorContext,
  data: ServiceData,
): readonly CompletionSuggestion[] | undefined {
  const [, format, argument = ''] = /^([\w-]+)\s*\((.*)/.exec(textBefore(part, offset)) ?? [];
  if (format === undefined) return undefined;
  if (/[,)]/.test(argument)) return [];
  const span = expandSpan(part, offset, /[^(),]/);
  const extension = schemaExtensions.get(format);
  const suggestions = extension
    ? completeFiles(data, extension, span)
    : toSuggestions(format === 'string' ? encodings : [], 'value', span);
  return span.end < part.end
    ? suggestions
    : suggestions.map((suggestion) => ({ ...suggestion, insertText: `${suggestion.label})` }));
}

/** Suggests the topics of the cluster, followed by the topics that only appear in the file. */
function completeTopics(
  context: CursorContext,
  { topics = [] }: ServiceData,
): readonly CompletionSuggestion[] {
  const span = context.part;
  return [
    ...topics.map(
      (topic): CompletionSuggestion => ({
        label: topic.name,
        kind: 'name',
        span,
        documentation: describeTopicLayout(topic),
      }),
    ),
    ...toSuggestions(valuesInOtherBlocks(context, 'topic'), 'value', span),
  ];
}

function completeHeaders(
  context: CursorContext,
  { messages = [] }: ServiceData,
): readonly CompletionSuggestion[] {
  const { part, offset } = context;
  const parseHeaderPairs = (text: string) =>
    readHeaders(text).headers.map(({ key, value }) => [key.text, value.text] as const);
  const knownHeaders = [
    ...valuesInOtherBlocks(context, 'headers').flatMap(parseHeaderPairs),
    // Skip headers that the `headers:` syntax cannot express.
    ...messages
      .flatMap(({ headers }) => headers)
      .filter((pair) => !/[,\p{Cc}\uFFFD]|\{\{/u.test(pair.join(''))),
  ];
  const item = expandSpan(part, offset, /[^,]/);
  const equalsIndex = textBefore(item, offset).indexOf('=');
  if (equalsIndex !== -1) {
    const values = knownHeaders.filter(([name]) => name === item.text.slice(0, equalsIndex).trim());
    return toSuggestions(
      values.map(([, value]) => value),
      'value',
      sliceSpan(item, item.start + equalsIndex + 1),
    );
  }
  const span = expandSpan(item, offset, /[^\s=]/);
  const existingHeaders = new Map(parseHeaderPairs(part.text));
  const retriggers = !item.text.includes('=');
  return knownHeaders
    .filter(([name]) => name === span.text || !existingHeaders.has(name))
    .map(([label, detail]) => ({
      label,
      kind: 'field',
      span,
      insertText: retriggers ? `${label}=` : label,
      detail,
      retriggers,
    }));
}

function valuesInOtherBlocks({ file, block: currentBlock }: CursorContext, name: string): readonly string[] {
  return [
    ...new Set(
      file.blocks.flatMap(({ block }) =>
        block === currentBlock ? [] : (findProperty(block, name)?.value.text ?? []),
      ),
    ),
  ];
}

function completeFiles(
  { files = [] }: ServiceData,
  extension: RegExp,
  span: Span,
): readonly CompletionSuggestion[] {
  return toSuggestions(
    files.filter((path) => extension.test(path)),
    'file',
    span,
  );
}

function toSuggestions(
  labels: readonly string[] | undefined,
  kind: CompletionSuggestion['kind'],
  span: Span,
): readonly CompletionSuggestion[] {
  return (labels ?? []).filter((label) => label !== '').map((label) => ({ label, kind, span }));
}
