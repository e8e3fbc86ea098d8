/** Variables as Compose resolves them: `.env` files, and `${NAME:-default}` in values. */
import { isCredentialName } from '../../../base/settings/credentialNames.ts';
import { ComposeError } from './projectFolder.ts';

/**
 * Replaces text that the importer cannot or must not know. It is invalid in every name and number, so a value
 * that contains it is reported instead of imported.
 */
export const unknownText = '\uFFFD';

export type Variables = ReadonlyMap<string, string>;

const maxValueLength = 256 * 1024;
const maxNesting = 16;

/** Hides secrets, because the imported files are meant to be checked in. */
export function hideSecret(name: string, value: string): string {
  return isCredentialName(name) && !/TOPIC/i.test(name) ? unknownText : value;
}

export function parseEnvFile(text: string, outer: Variables = new Map()): Map<string, string> {
  const variables = new Map<string, string>();
  const lookUp = (name: string) => variables.get(name) ?? outer.get(name);
  const entry = /^[ \t]*(?:export +)?([\w.-]+)[ \t]*=[ \t]*(?:'([^']*)'|"((?:\\.|[^"\\])*)"|(.*))/gm;
  let length = 0;
  for (const [, name = '', literal, quoted, plain = ''] of text.matchAll(entry)) {
    const value = literal ?? interpolate(quoted ?? plain.replace(/\s#.*/, '').trim(), lookUp);
    length += value.length;
    if (length > text.length + maxValueLength)
      throw new ComposeError((l10n) => l10n.t('The variables of an env file expand by more than 256 KiB.'));
    variables.set(name, hideSecret(name, value));
  }
  return variables;
}

/** Replaces the variables in a text. A variable that has neither a value nor a default becomes unknown. */
export function interpolate(text: string, lookUp: (name: string) => string | undefined, depth = 0): string {
  if (depth > maxNesting) return unknownText;
  const reference = /\$(?:\$|([A-Za-z_]\w*|[\d@*])|\{)/g;
  let result = '';
  let position = 0;
  for (let match = reference.exec(text); match !== null; match = reference.exec(text)) {
    result += text.slice(position, match.index);
    if (match[0] === '${') {
      const end = findClosing(text, reference.lastIndex - 1);
      result += evaluate(text.slice(reference.lastIndex, end), lookUp, depth);
      reference.lastIndex = end + 1;
      position = end + 1;
    } else {
      result += match[1] === undefined ? '$' : (lookUp(match[1]) ?? unknownText);
      position = reference.lastIndex;
    }
    if (result.length > maxValueLength)
      throw new ComposeError((l10n) => l10n.t('A value with variables is larger than 256 KiB.'));
  }
  return result + text.slice(position);
}

/** Returns the index of the bracket that closes the one at `start`, or the length of the text. */
export function findClosing(text: string, start: number): number {
  const opening = text[start];
  const closing = opening === '{' ? '}' : ')';
  let depth = 0;
  for (let index = start; index < text.length; index++) {
    if (text[index] === opening) depth++;
    else if (text[index] === closing && --depth === 0) return index;
  }
  return text.length;
}

function evaluate(expression: string, lookUp: (name: string) => string | undefined, depth: number): string {
  const [, name, colon, operator, operand = ''] = /^(\w+|[@*])(?:(:?)([-+?=])(.*))?$/s.exec(expression) ?? [];
  if (name === undefined) return unknownText;
  const value = lookUp(name);
  const isSet = value !== undefined && (colon !== ':' || value !== '');
  if (operator === '+') return isSet ? interpolate(operand, lookUp, depth + 1) : '';
  if (isSet) return value;
  return operator === '-' || operator === '=' ? interpolate(operand, lookUp, depth + 1) : unknownText;
}
