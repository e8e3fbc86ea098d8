/**
 * How a template names a value: `{{region}}`, `{{env.HOME}}`, `{{row.id}}`, `{{created.value.items[0].id}}`.
 * The spelling alone tells these from calls like `{{string.uuid}}`, so a block is read without the rest of
 * its file.
 */
import type { Span } from '../syntax.ts';

/** The span includes the braces. */
export interface VariableReference extends Span {
  readonly kind: 'reference';
  /** Between the braces. */
  readonly source: string;
  /** A variable, `env`, `row`, or the name of a block. */
  readonly name: string;
  readonly path: readonly string[];
}

/** What can follow the name of a PRODUCER block. */
export const resultParts: readonly string[] = ['key', 'value', 'headers', 'topic', 'partition', 'offset'];

const name = String.raw`[\p{L}_][\p{L}\p{N}_-]{0,99}`;
const wholeName = new RegExp(`^${name}$`, 'u');
const pathSegment =
  /\.([\p{L}\p{N}_-]{1,100})|\[(\d{1,9})\]|\["([^"\r\n]{0,200})"\]|\['([^'\r\n]{0,200})'\]/gu;
const reference = new RegExp(String.raw`\{\{(${name})((?:${pathSegment.source}){0,30})\}\}`, 'uy');

const variableHint = new RegExp(
  String.raw`@var|\{\{(?:(?:env|row)\b|${name}(?:\}\}|\[|\.(?:${resultParts.join('|')})\b))`,
  'u',
);

/** False for a text that neither defines nor names any, without parsing it. */
export function mayHaveVariables(text: string): boolean {
  return variableHint.test(text);
}

export function isVariableName(text: string): boolean {
  return wholeName.test(text) && text !== 'env' && text !== 'row';
}

/** The reference that begins at these `{{`; undefined when none does. */
export function referenceAt(text: string, open: number): VariableReference | undefined {
  reference.lastIndex = open;
  const [whole, name = '', segments = ''] = reference.exec(text) ?? [];
  if (whole === undefined) return undefined;
  const path = Array.from(segments.matchAll(pathSegment), (match) => match.slice(1).join(''));
  const [first] = path;
  if (first !== undefined && isVariableName(name) && !resultParts.includes(first)) return undefined;
  return { kind: 'reference', source: name + segments, name, path, start: open, end: open + whole.length };
}

/** All in a text, but for those that a literal quotes. */
export function referencesIn(text: string): readonly VariableReference[] {
  return [...text.matchAll(/(?<!\{\{')\{\{(?!\{)/g)].flatMap(({ index }) => referenceAt(text, index) ?? []);
}

/** `{{Name}}` is plain text in "Tools for Apache Kafka". It is here, too, unless something has that name. */
export function mayBeText({ name }: Pick<VariableReference, 'name'>): boolean {
  return !/^[a-z]/.test(name);
}
