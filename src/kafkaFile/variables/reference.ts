/**
 * How a template names a value: `{{region}}`, `{{env.HOME}}`, `{{row.id}}`, `{{created.value.items[0].id}}`.
 * The spelling alone tells these from calls like `{{string.uuid}}`, so a block is read without the rest of
 * its file.
 */
import type { Span } from '../syntax.ts';

/** The span includes the braces. */
export interface Reference extends Span {
  readonly kind: 'reference';
  /** Between the braces. */
  readonly written: string;
  /** A variable, `env`, `row`, or the name of a block. */
  readonly name: string;
  readonly path: readonly string[];
}

/** What can follow the name of a PRODUCER block. */
export const resultParts: readonly string[] = ['key', 'value', 'headers', 'topic', 'partition', 'offset'];

const name = String.raw`[\p{L}_][\p{L}\p{N}_-]{0,99}`;
const wholeName = new RegExp(`^${name}$`, 'u');
const step = /\.([\p{L}\p{N}_-]{1,100})|\[(\d{1,9})\]|\["([^"\r\n]{0,200})"\]|\['([^'\r\n]{0,200})'\]/gu;
const reference = new RegExp(String.raw`\{\{(${name})((?:${step.source}){0,30})\}\}`, 'uy');

const sign = new RegExp(
  String.raw`@var|\{\{(?:(?:env|row)\b|${name}(?:\}\}|\[|\.(?:${resultParts.join('|')})\b))`,
  'u',
);

/** False for a text that neither defines nor names any, without parsing it. */
export function mayHaveVariables(text: string): boolean {
  return sign.test(text);
}

export function isVariableName(text: string): boolean {
  return wholeName.test(text) && text !== 'env' && text !== 'row';
}

/** The reference that begins at these `{{`; undefined when none does. */
export function referenceAt(text: string, open: number): Reference | undefined {
  reference.lastIndex = open;
  const [whole, name = '', steps = ''] = reference.exec(text) ?? [];
  if (whole === undefined) return undefined;
  const path = Array.from(steps.matchAll(step), (match) => match.slice(1).join(''));
  const [first] = path;
  if (first !== undefined && isVariableName(name) && !resultParts.includes(first)) return undefined;
  return { kind: 'reference', written: name + steps, name, path, start: open, end: open + whole.length };
}

/** All in a text, but for those that a literal quotes. */
export function referencesIn(text: string): readonly Reference[] {
  return [...text.matchAll(/(?<!\{\{')\{\{(?!\{)/g)].flatMap(({ index }) => referenceAt(text, index) ?? []);
}

/** `{{Name}}` is plain text in "Tools for Apache Kafka". It is here, too, unless something has that name. */
export function mayBeText({ name }: Pick<Reference, 'name'>): boolean {
  return !/^[a-z]/.test(name);
}
