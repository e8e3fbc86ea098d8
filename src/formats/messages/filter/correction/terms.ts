/** Builds the CEL for single operations that are written as in SQL or JavaScript. */

/** A translated part of an expression. */
export interface Term {
  readonly cel: string;
  /** `bareField` is a path that was written without `value.`. Only an `operation` can need parentheses. */
  readonly kind: 'literal' | 'list' | 'field' | 'bareField' | 'call' | 'group' | 'operation';
  /** The source of a `bareField` with one name, which can also be a text without quotes. */
  readonly word?: string;
}

/** Thrown if the text is invalid or ambiguous. */
export class UntranslatableError extends Error {}

/** `between` and `includes` repeat their operands, so nested ones grow exponentially. */
const maxTermLength = 10_000;
const typeNames = /^(?:string|int|uint|double|bool|bytes|list|map|null_type)$/;
const methodNames: ReadonlyMap<string, string> = new Map([
  ['some', 'exists'],
  ['every', 'all'],
  ['tolowercase', 'lowerAscii'],
  ['lower', 'lowerAscii'],
  ['touppercase', 'upperAscii'],
  ['upper', 'upperAscii'],
  ['startswith', 'startsWith'],
  ['endswith', 'endsWith'],
  ['trim', 'trim'],
  ['length', 'size'],
  ['len', 'size'],
]);

export function toOperation(cel: string): Term {
  return { cel, kind: 'operation' };
}

export function negate(term: Term): Term {
  return toOperation(`!${enclose(term)}`);
}

/** Returns the CEL of a term that cannot be a text without quotes. */
export function formatTerm({ cel, word }: Term): string {
  if (cel.length > maxTermLength) throw new UntranslatableError();
  // `total-fee` is either one name or a subtraction.
  if (word?.includes('-')) throw new UntranslatableError();
  return cel;
}

export function translateComparison(left: Term, operator: string, right: Term): Term {
  // In SQL, `"state" = 'PAID'` names a column.
  if (left.kind === 'literal' && right.kind === 'literal') throw new UntranslatableError();
  if (operator !== '==' && operator !== '!=') {
    // In `grade >= B`, the last word is a text or a constant rather than a field.
    if (isUpperCaseWord(right) && !isUpperCaseWord(left)) throw new UntranslatableError();
    return toOperation(`${formatTerm(left)} ${operator} ${formatTerm(right)}`);
  }
  if (isUpperCaseWord(left) && right.kind === 'field') throw new UntranslatableError();
  return toOperation(`${formatTerm(left)} ${operator} ${formatComparedTerm(left, right)}`);
}

/** Decides whether a bare name that is compared with `subject` is a text or a field. */
export function formatComparedTerm(subject: Term, term: Term): string {
  if (term.kind !== 'bareField' || subject.kind === 'literal') return formatTerm(term);
  const { word } = term;
  if (word === undefined) throw new UntranslatableError();
  if (subject.cel.startsWith('type(') && typeNames.test(word)) return word;
  // A user who writes `value.` before one field also writes it before the other.
  if (subject.kind === 'field') return JSON.stringify(word);
  if (isUpperCaseWord(term) && !isUpperCaseWord(subject)) return JSON.stringify(word);
  throw new UntranslatableError();
}

export function translateLike(subject: Term, literal: Term, ignoresCase: boolean): Term {
  // The meaning of a backslash depends on the database.
  const pattern = /^["']([^\\]*)["']$/.exec(literal.cel)?.[1];
  if (literal.kind !== 'literal' || pattern === undefined) throw new UntranslatableError();
  const call = (name: string, text: string): Term =>
    translateMethod(subject, name, [{ cel: JSON.stringify(text), kind: 'literal' }]);
  const [, anyStart, text, anyEnd] = /^(%?)([^%_]*)(%?)$/.exec(pattern) ?? [];
  if (text === undefined || ignoresCase) {
    const escaped = pattern.replace(/[$()*+.?[\]^{|}]/g, '\\$&');
    const flags = ignoresCase ? '(?is)' : '(?s)';
    return call('matches', `${flags}^${escaped.replaceAll('%', '.*').replaceAll('_', '.')}$`);
  }
  if (anyStart) return call(anyEnd ? 'contains' : 'endsWith', text);
  return anyEnd ? call('startsWith', text) : translateComparison(subject, '==', literal);
}

export function translateFunction(name: string, parameters: readonly Term[]): Term {
  const [first, ...others] = parameters;
  if (first !== undefined && methodNames.has(name.toLowerCase())) return translateMethod(first, name, others);
  return { cel: `${name}(${parameters.map(formatTerm).join(', ')})`, kind: 'call' };
}

export function translateMethod(receiver: Term, name: string, parameters: readonly Term[]): Term {
  const [first, second] = parameters;
  if (name === 'includes' && first !== undefined && second === undefined)
    return translateIncludes(receiver, first);
  const method = methodNames.get(name.toLowerCase()) ?? name;
  const list = parameters.map((parameter) => formatComparedTerm(receiver, parameter)).join(', ');
  return { cel: `${enclose(receiver)}.${method}(${list})`, kind: 'call' };
}

/** JavaScript has `includes` for both lists and strings, and the type of a field is unknown. */
function translateIncludes(receiver: Term, item: Term): Term {
  const container = enclose(receiver);
  if (receiver.kind === 'list') return { cel: `(${enclose(item)} in ${container})`, kind: 'group' };
  const contains = translateMethod(receiver, 'contains', [item]);
  if (/^key$|^headers(?!\.all\()|Ascii\(\)$/.test(container)) return contains;
  const member = item.kind === 'bareField' ? formatComparedTerm(receiver, item) : enclose(item);
  if (/^\d/.test(member)) return { cel: `(${member} in ${container})`, kind: 'group' };
  return { cel: `(type(${container}) == list ? ${member} in ${container} : ${contains.cel})`, kind: 'group' };
}

function enclose(term: Term): string {
  return term.kind === 'operation' ? `(${formatTerm(term)})` : formatTerm(term);
}

export function isUpperCaseWord({ word = '' }: Term): boolean {
  return /^[A-Z][A-Z\d_-]*$/.test(word);
}
