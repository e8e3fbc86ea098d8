/**
 * Parses references such as `{{region}}`, `{{env.HOME}}`, `{{row.id}}` and `{{created.value.items[0].id}}`. A
 * reference can be distinguished from a call such as `{{string.uuid}}` by its syntax alone. A block can
 * therefore be parsed without the rest of its file.
 */
import { lazy } from '../../../base/lazy.ts';
import type { Span } from '../syntax.ts';

/** A reference in a template. The span includes the braces. */
export interface VariableReference extends Span {
  readonly kind: 'reference';
  /** The text between the braces. */
  readonly source: string;
  /** A variable name, `env`, `row` or a block name. */
  readonly name: string;
  readonly path: readonly string[];
}

/** The fields that can follow the name of a PRODUCER block. */
export const resultParts: readonly string[] = ['key', 'value', 'headers', 'topic', 'partition', 'offset'];

const name = String.raw`[\p{L}_][\p{L}\p{N}_-]{0,99}`;
export const variableNamePattern = new RegExp(`^(?!(?:env|row)$)${name}$`, 'u');
const pathSegment =
  /\.([\p{L}\p{N}_-]{1,100})|\[(\d{1,9})\]|\["([^"\r\n]{0,200})"\]|\['([^'\r\n]{0,200})'\]/gu;
// V8 needs about a millisecond to create a pattern with several Unicode classes.
const getReferencePattern = lazy(
  () => new RegExp(String.raw`\{\{(${name})((?:${pathSegment.source}){0,30})\}\}`, 'uy'),
);

const getMayHaveVariablesPattern = lazy(
  () =>
    new RegExp(
      String.raw`@var|\{\{(?:(?:env|row)\b|${name}(?:\}\}|\[|\.(?:${resultParts.join('|')})\b))`,
      'u',
    ),
);

/** A fast check. Returns false only if the text neither defines nor uses a variable. */
export function mayHaveVariables(text: string): boolean {
  return getMayHaveVariablesPattern().test(text);
}

export function isVariableName(text: string): boolean {
  return variableNamePattern.test(text);
}

/** Returns the reference that starts at the `{{` at offset `open`, if there is one. */
export function referenceAt(text: string, open: number): VariableReference | undefined {
  const reference = getReferencePattern();
  reference.lastIndex = open;
  const [whole, name = '', segments = ''] = reference.exec(text) ?? [];
  if (whole === undefined) return undefined;
  const path = Array.from(segments.matchAll(pathSegment), (match) => match.slice(1).join(''));
  const [first] = path;
  if (first !== undefined && isVariableName(name) && !resultParts.includes(first)) return undefined;
  return { kind: 'reference', source: name + segments, name, path, start: open, end: open + whole.length };
}

/** Returns all references in a text, except for escaped ones. */
export function referencesIn(text: string): readonly VariableReference[] {
  return [...text.matchAll(/(?<!\{\{')\{\{(?!\{)/g)].flatMap(({ index }) => referenceAt(text, index) ?? []);
}

/**
 * Returns true if the reference is sent as plain text when its name is not defined. "Tools for Apache Kafka"
 * sends `{{Name}}` unchanged. Eddy does the same, unless a variable has that name. A name in capitals, such
 * as `ORDER_ID`, is meant as a variable.
 */
export function mayBeText({ name }: Pick<VariableReference, 'name'>): boolean {
  return !/^[a-z]|^[\d_-]*[A-Z][A-Z\d_-]*$/.test(name);
}
