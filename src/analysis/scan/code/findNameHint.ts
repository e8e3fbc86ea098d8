/** Describes a topic whose name is only partly known, such as `record.topic() + ".DLT"`. */
import { hasDeadLetterWord, type NameHint } from '../../../formats/naming/nameHint.ts';
import { type Expression, simpleName } from './program.ts';
import type { ValueLookup } from './resolve/openFile.ts';

const maxDepth = 6;
/** Matches from the first placeholder to the last, because placeholders can be nested. */
const placeholders = /\\?[$#]\{.*\}|\\?[$#]\{.*/s;

export function findNameHint(topic: Expression, values: ValueLookup): NameHint | undefined {
  const origins = traceOrigins(topic, values);
  const origin = origins.at(-1) ?? topic;
  if (isReceivedTopic(origin, values)) return { kind: 'received' };
  const parts = origin.kind === 'concatenation' ? origin.parts : [origin];
  if ([...origins, ...parts].some((part) => mentionsDeadLetters(part, values))) return { kind: 'deadLetter' };
  // A plain literal stays unknown only if it names a binding, which may have any destination.
  if (origin.kind === 'text' && !placeholders.test(origin.value)) return undefined;
  const text = parts
    .map((part) => traceOrigins(part, values).at(-1))
    .map((part) => (part?.kind === 'text' ? part.value : '\n'))
    .join('');
  const knownParts = text.replace(placeholders, '\n').match(/[^\n]+/g);
  return knownParts === null || text.includes(',') ? undefined : { kind: 'partial', parts: [...knownParts] };
}

/** Follows variables and functions that have only one value. The result begins with the expression. */
export function traceOrigins(expression: Expression, values: ValueLookup): readonly Expression[] {
  const origins = [expression];
  for (const origin of origins) {
    const sources = listSources(origin, values);
    if (sources.length === 1 && origins.length <= maxDepth) origins.push(...sources);
  }
  return origins;
}

function listSources(expression: Expression, { scopes }: ValueLookup): readonly Expression[] {
  if (expression.kind === 'choice') return expression.options;
  if (expression.kind === 'call')
    return scopes.getFunctions(expression.callee).flatMap(({ value }) => value ?? []);
  if (expression.kind !== 'reference') return [];
  return scopes
    .resolveReference(expression)
    .flatMap((declaration) => [declaration.value ?? [], scopes.getArguments(declaration)].flat());
}

/** Returns true for the `topic()` of a `ConsumerRecord`, which may be an element of a batch. */
function isReceivedTopic(expression: Expression, values: ValueLookup): boolean {
  if (expression.kind !== 'call' || expression.callee.kind !== 'member') return false;
  const { name, object } = expression.callee;
  const isRecord = (value: Expression): boolean =>
    value.kind === 'parameter' &&
    value.access.every(({ isCall }) => !isCall) &&
    /\bConsumerRecords?\b/.test(value.declaration.type ?? '');
  return name === 'topic' && values.resolve(object).some(isRecord);
}

function mentionsDeadLetters(expression: Expression, values: ValueLookup): boolean {
  const texts = values.resolveStrings(expression).map(({ value }) => value);
  if (texts.length > 0 && texts.every(hasDeadLetterWord)) return true;
  if (expression.kind !== 'call') return hasDeadLetterWord(simpleName(expression) ?? '');
  const literals = expression.arguments.map(({ value }) => value).filter(({ kind }) => kind === 'text');
  return [expression.callee, ...literals].some((part) => mentionsDeadLetters(part, values));
}
