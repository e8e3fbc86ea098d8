/** Splits a shell script into statements, and expands their words. Only common syntax is supported. */
import { findClosing, interpolate, unknownText } from './variables.ts';

/**
 * The words of a simple command, still with their quotes. A keyword such as `do` and an operator such as `&&`
 * are statements of their own. An array assignment starts with the word `NAME=(`, a function definition is
 * `function NAME`, and `((…))` is `let …`.
 */
export type Statement = readonly string[];

const maxWordLength = 64 * 1024;
const keywords = new Set('if then elif else fi while until do done esac ! { }'.split(' '));

export function splitStatements(script: string): readonly Statement[] {
  const text = removeHereDocuments(script).replaceAll('\\\n', '');
  const separator =
    /[ \t]+|#.*|\d?[<>]+&?[ \t]*[^\s;&|()]*|&>+[ \t]*[^\s;&|()]*|\(\s*\)|\(\([^()]*\)\)|\|\||&&|;;|[\n;&|()]/y;
  const statements: Statement[] = [];
  let words: string[] = [];
  const finish = () => {
    if (words.length > 0) statements.push(words);
    words = [];
  };
  const addOperator = (token: string) => {
    const isArrayEnd = words[0]?.endsWith('=(');
    const isDefinition = /^\(\s*\)$/.test(token);
    if (isDefinition && words.length === 1) words.unshift('function');
    finish();
    if (token.startsWith('((')) statements.push(['let', token.slice(2, -2)]);
    else if (!isArrayEnd && !isDefinition && !/^[\n;]$/.test(token)) statements.push([token]);
  };
  for (let index = 0; index < text.length;) {
    separator.lastIndex = index;
    const token = separator.exec(text)?.[0] ?? text.slice(index, findWordEnd(text, index));
    index += token.length;
    if (/^[ \t#]|^[\d&]?[<>]/.test(token) || (token === '\n' && words[0]?.endsWith('=('))) continue;
    if (token.endsWith('=') && text[index] === '(') {
      // `local NAME=(…)` becomes a declaration and an assignment.
      if (words[0] === 'local') statements.push(['local', token]);
      words = [`${token}(`];
      index++;
    } else if (/^[\n;&|()]/.test(token)) addOperator(token);
    else {
      if (token === '{' && words[0] === 'function') finish();
      words.push(token);
      if (isComplete(words)) finish();
    }
  }
  finish();
  return statements;
}

/** Returns true for a keyword and for `case WORD in`, which need no separator. */
function isComplete(words: Statement): boolean {
  return words[0] === 'case' ? words.length === 3 : keywords.has(words[0] ?? '');
}

function removeHereDocuments(script: string): string {
  let delimiter: string | undefined;
  const lines = script.split('\n').filter((line) => {
    const isCode = delimiter === undefined;
    if (isCode) delimiter = /^[^#<]*<<-? ?['"]?([A-Za-z_]\w*)/.exec(line)?.[1];
    else if (line.trim() === delimiter) delimiter = undefined;
    return isCode;
  });
  return lines.join('\n');
}

function findWordEnd(text: string, start: number): number {
  let index = start;
  while (index < text.length && !/[ \t\n;&|()<>]/.test(text.charAt(index))) index = findPartEnd(text, index);
  return index;
}

/** Returns the end of the quoted text, substitution or single character at `start`. */
function findPartEnd(text: string, start: number, isQuoted = false): number {
  const character = text[start];
  if (character === '\\') return start + 2;
  if (character === '$' && /[({]/.test(text.charAt(start + 1))) return findClosing(text, start + 1) + 1;
  if (character === '`' || (character === "'" && !isQuoted))
    return text.indexOf(character, start + 1) + 1 || text.length;
  if (character !== '"' || isQuoted) return start + 1;
  let index = start + 1;
  while (index < text.length && text[index] !== '"') index = findPartEnd(text, index, true);
  return index + 1;
}

/** Shell variables. A scalar is an array with one item, and `@` holds the arguments. */
export type ShellVariables = ReadonlyMap<string, readonly string[]>;
type VariableLookup = Pick<ShellVariables, 'get'>;

/** Separates fields during expansion. */
const fieldBreak = '\0';

/** Removes the quotes from a word, replaces its variables, and splits it into fields. */
export function expandWord(word: string, variables: VariableLookup): readonly string[] {
  const text = expandParts(word, variables, false);
  // An empty array has no field, even in quotes.
  return text === '' && /^["'][^@]*$/.test(word)
    ? ['']
    : text.split(fieldBreak).filter((field) => field !== '');
}

function expandParts(text: string, variables: VariableLookup, isQuoted: boolean): string {
  const simpleReference = /\$(?:[A-Za-z_]\w*|[\d@*?#])/y;
  let result = '';
  for (let index = 0; index < text.length;) {
    simpleReference.lastIndex = index;
    const part = simpleReference.exec(text)?.[0] ?? text.slice(index, findPartEnd(text, index, isQuoted));
    index += part.length;
    if (part.length === 1) result += part;
    else if (part.startsWith('\\')) result += isQuoted && !/["$\\`]/.test(part.charAt(1)) ? part : part[1];
    else if (part.startsWith("'")) result += part.slice(1, -1);
    else if (part.startsWith('"')) result += expandParts(part.slice(1, -1), variables, true);
    else if (isQuoted) result += substitute(part, variables);
    else result += substitute(part, variables).replace(/\s+/g, fieldBreak);
    if (result.length > maxWordLength) return unknownText;
  }
  return result;
}

function substitute(reference: string, variables: VariableLookup): string {
  if (/^`|^\$\(/.test(reference)) return unknownText;
  const arrayName = /^\$\{(\w+)\[[@*]\]\}$/.exec(reference)?.[1] ?? /^\$\{?(@)\}?$/.exec(reference)?.[1];
  if (arrayName !== undefined) return variables.get(arrayName)?.join(fieldBreak) ?? unknownText;
  if (reference === '$?' || reference === '$#') return unknownText;
  const position = /^\$\{?([1-9])\}?$/.exec(reference)?.[1];
  const args = variables.get('@');
  // An unknown argument can consist of several.
  if (position !== undefined && args?.at(-1) !== unknownText) return args?.[Number(position) - 1] ?? '';
  return interpolate(reference, (name) => {
    if (name === '*') return variables.get('@')?.join(' ');
    return /^\d+$/.test(name) ? variables.get('@')?.[Number(name) - 1] : variables.get(name)?.[0];
  });
}
