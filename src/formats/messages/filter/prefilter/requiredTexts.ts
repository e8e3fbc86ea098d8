/** Derives from a filter the texts that every matching message contains after decoding. */

import { parseExpression } from '../expression.ts';
import { type CelNode, childNodes, rootVariable } from '../expressionTree.ts';
import type { MessageFilter } from '../filter.ts';
import { parseJsonFragment } from '../jsonFragment.ts';
import { listUnicodeForms } from '../searchedForms.ts';
import { mayBeEscaped } from './jsonEscapes.ts';
import { findRegexLiterals } from './regexLiterals.ts';
import type { SearchedText } from './textSearcher.ts';

export type SearchedPart = 'key' | 'value' | 'headers';

export interface RequiredText extends SearchedText {
  /** Undefined if the text can be in any part. */
  readonly part?: SearchedPart;
  /** True if the filter resolves JSON escapes. */
  readonly isJson?: boolean;
  /** True if the filter reads a field, which fails unless the part is an object. */
  readonly readsField?: boolean;
}

/** A matching message contains at least one of these texts. */
export type TextAlternatives = readonly RequiredText[];

/** The part of the message that each variable comes from. */
type Variables = ReadonlyMap<unknown, SearchedPart | undefined>;

const messageVariables: Variables = new Map(
  (['key', 'value', 'headers'] as const).map((part) => [part, part]),
);
const maxConditions = 4;
const maxAlternatives = 200;
/** A double has 15 exact digits, so at least 7 more follow these in a number that is rounded to it. */
const maxDigits = 8;
/** 4699.99999999999999999 parses as 4700, so a search for a number also looks for these digits. */
const roundedDigits = '9999';

/**
 * Returns conditions that all hold for a matching message. The list is empty if nothing is known.
 * @param filter a valid filter
 */
export function findRequiredTexts({ text, mode, matchCase }: MessageFilter): readonly TextAlternatives[] {
  if (text.trim() === '') return [];
  if (mode === 'expression') return analyze(parseExpression(text), messageVariables);
  if (mode === 'regex') {
    const literals = findRegexLiterals(text, !matchCase);
    return toConditions(literals.flatMap((literal) => inAnyUnicodeForm({ ...literal, isJson: true })));
  }
  const searched = matchCase ? text : text.toLowerCase();
  const literals = parseJsonFragment(searched)?.literals ?? [searched];
  const options = { ignoresCase: !matchCase, isJson: mayBeEscaped(text) };
  // A value rejects more messages than the name before it, so it is tested first.
  const lastLiterals = literals.slice(-maxConditions).reverse();
  return lastLiterals.map((literal) => inAnyUnicodeForm({ text: literal, ...options }));
}

export function inAnyUnicodeForm(required: RequiredText): TextAlternatives {
  return listUnicodeForms(required.text).map((text) => ({ ...required, text }));
}

function analyze(node: CelNode, variables: Variables): readonly TextAlternatives[] {
  const [left, right] = childNodes(node.args);
  if (left === undefined || right === undefined) return [];
  const compare = (path: CelNode, literals: readonly CelNode[]): readonly TextAlternatives[] =>
    requireIn(path, literals.flatMap(listSpellings).map(withExactCase), variables);
  switch (node.op) {
    case '&&':
      return [...analyze(left, variables), ...analyze(right, variables)].slice(0, maxConditions);
    case '||': {
      const others = analyze(right, variables);
      const pairs = analyze(left, variables).flatMap((texts) => others.map((other) => [...texts, ...other]));
      return pairs.flatMap(toConditions).slice(0, maxConditions);
    }
    case '==':
      return [...compare(left, [right]), ...compare(right, [left])];
    case 'in':
      return right.op === 'list' ? compare(left, childNodes(right.args)) : compare(right, [left]);
    case 'rcall':
      return analyzeMethodCall(node, variables);
    default:
      return [];
  }
}

function analyzeMethodCall({ args }: CelNode, variables: Variables): readonly TextAlternatives[] {
  const [name, receiver, [first, body]] = args as readonly [string, CelNode, readonly [CelNode, CelNode?]];
  if (name === 'exists' && body !== undefined)
    return analyze(body, new Map(variables).set(first.args, variables.get(rootVariable(receiver))));
  if (first.op !== 'value' || typeof first.args !== 'string') return [];
  if (name === 'matches') return requireIn(receiver, findRegexLiterals(first.args, false), variables);
  if (!['contains', 'startsWith', 'endsWith'].includes(name)) return [];
  return requireIn(receiver, [withExactCase(first.args)], variables);
}

function requireIn(
  path: CelNode,
  texts: readonly SearchedText[],
  variables: Variables,
): readonly TextAlternatives[] {
  const part = variables.get(rootVariable(path));
  if (part === undefined) return [];
  return toConditions(texts.map((text) => ({ ...text, part, isJson: true, readsField: path.args !== part })));
}

function toConditions(texts: TextAlternatives): readonly TextAlternatives[] {
  const isUsable =
    texts.length > 0 && texts.length <= maxAlternatives && texts.every(({ text }) => text !== '');
  return isUsable ? [texts] : [];
}

function withExactCase(text: string): SearchedText {
  return { text, ignoresCase: false };
}

/** Returns texts of which every equal JSON value contains one. An empty text means that nothing is known. */
function listSpellings({ op, args }: CelNode): readonly string[] {
  if (op === '-_') return childNodes(args).flatMap(listSpellings);
  if (op !== 'value') return [''];
  if (typeof args === 'number' || typeof args === 'bigint') return listNumberSpellings(Number(args));
  return [typeof args === 'string' ? args : ''];
}

/** 4700 can also be written as `47e2`, `4.7e3` or `4699.99999999999999999`. */
function listNumberSpellings(value: number): readonly string[] {
  // The smallest doubles have fewer exact digits.
  if (!Number.isFinite(value) || Math.abs(value) < 1e-300) return [''];
  const allDigits = value.toExponential().replace(/e.*|\D/g, '');
  if (allDigits.startsWith(roundedDigits, maxDigits)) return [''];
  const digits = allDigits.slice(0, maxDigits).replace(/0+$/, '');
  const withPoint = Array.from(digits, (_, index) => `${digits.slice(0, index)}.${digits.slice(index)}`);
  return [digits, ...withPoint.slice(1), roundedDigits];
}
