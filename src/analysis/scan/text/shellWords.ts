/**
 * Splits a shell script into commands and words. It removes quotes and comments, and expands the variables
 * that the script sets.
 */
import { containsAny } from '../patterns.ts';

/** A word, or one possible value of a word with a variable. */
export interface ShellWord {
  readonly text: string;
  readonly start: number;
  /** True if the word contains a variable whose value is unknown. */
  readonly isUnknown: boolean;
}

/** All possible values of a word. */
export type WordValues = readonly ShellWord[];
export type ShellCommand = readonly WordValues[];

/** The maximum number of values per variable. */
const maxValues = 200;

/**
 * The possible values of a script's variables, regardless of control flow. A nested script inherits the outer
 * variables.
 */
export class ShellVariables {
  readonly #ownVariables = new Map<string, readonly ShellWord[]>();
  readonly #outerVariables: ShellVariables | undefined;

  constructor(outer?: ShellVariables) {
    this.#outerVariables = outer;
  }

  get(name: string): readonly ShellWord[] {
    return this.#ownVariables.get(name) ?? this.#outerVariables?.get(name) ?? [];
  }

  /** Returns the variables that this script sets itself. */
  ownEntries(): readonly (readonly [name: string, values: readonly ShellWord[]])[] {
    return [...this.#ownVariables];
  }

  /** Adds values without duplicates, because `X="${X:-3}"` assigns X its own values again. */
  add(name: string, values: readonly ShellWord[]): void {
    if (this.get(name).length >= maxValues) return;
    const merged = new Map(
      [...this.get(name), ...values].map((word) => [`${word.start} ${word.text}`, word]),
    );
    this.#ownVariables.set(name, [...merged.values()].slice(0, maxValues));
  }
}

/** Parses a script that starts at the offset `start`, and adds its assignments to `variables`. */
export function parseCommands(text: string, variables: ShellVariables, start = 0): readonly ShellCommand[] {
  const commands: ShellCommand[] = [];
  for (const rawWords of tokeniseCommands(text, start)) {
    const words = rawWords.filter((word) => !applyAssignment(word, variables));
    const statement = /^(?:do|then|else)$/.test(words[0]?.text ?? '') ? words.slice(1) : words;
    const [keyword, name, inKeyword, ...values] = statement;
    if (keyword?.text === 'for' && inKeyword?.text === 'in' && name !== undefined) {
      variables.add(name.text, values.flatMap((value) => expandWord(value, variables)).flatMap(splitWord));
    }
    if (keyword?.text === 'read') applyRead(statement.slice(1), variables);
    if (words.length > 0) commands.push(words.map((word) => expandWord(word, variables)));
  }
  return commands;
}

/**
 * Handles `read`. `read -ra TOPICS <<< "$LIST"` assigns all words. For
 * `IFS=: read name partitions <<< "$entry"`, only the first variable is tracked.
 */
function applyRead(words: readonly ShellWord[], variables: ShellVariables): void {
  const operatorIndex = words.findIndex((word) => word.text === '<<<');
  const input = words[operatorIndex + 1];
  const [first, second] = words
    .slice(0, Math.max(operatorIndex, 0))
    .filter(({ text }) => !text.startsWith('-'));
  if (first === undefined || input === undefined) return;
  const values = expandWord(input, variables);
  variables.add(
    first.text,
    second === undefined
      ? values.flatMap(splitWord)
      : values.flatMap((value) => splitWord(value).slice(0, 1)),
  );
}

/**
 * Handles `NAME=value`, `NAME=(a b)` and `NAME=([a]=3 [b]=6)`. Returns false if the word is not an
 * assignment.
 */
function applyAssignment(word: ShellWord, variables: ShellVariables): boolean {
  // `NAME["a"]=3`
  const [, array, key] = /^([A-Za-z_]\w*)\[([\w.-]+)\]=/.exec(word.text) ?? [];
  if (array !== undefined && key !== undefined) {
    variables.add(`!${array}`, [{ text: key, start: word.start + array.length + 1, isUnknown: false }]);
    return true;
  }
  const [matchedText, name, value] = /^([A-Za-z_]\w*)\+?=(.*)$/s.exec(word.text) ?? [];
  if (matchedText === undefined || name === undefined || value === undefined) return false;
  const start = word.start + matchedText.length - value.length;
  const list = /^\((.*)\)$/s.exec(value)?.[1];
  const words = list === undefined ? [unquoteValue(value, start)] : tokeniseCommands(list, start + 1).flat();
  variables.add(
    name,
    words.flatMap((item) => expandWord(item, variables)),
  );
  const keys = [...(list ?? '').matchAll(/\[(["']?)([^\]"'$]+)\1\]=/g)];
  if (keys.length > 0) {
    const key = ({ 1: quote = '', 2: text = '', index }: RegExpExecArray): ShellWord => {
      return { text, start: start + 2 + index + quote.length, isUnknown: false };
    };
    variables.add(`!${name}`, keys.map(key));
  }
  return true;
}

function unquoteValue(value: string, start: number): ShellWord {
  const isQuoted = /^(["']).*\1$/s.test(value);
  const text = isQuoted ? value.slice(1, -1) : value;
  return { text, start: start + (isQuoted ? 1 : 0), isUnknown: false };
}

/**
 * Matches `$NAME`, `${NAME[@]}`, `${NAME:-orders}`, `${!NAME[@]}` for the keys, and `${NAME%%:*}` for the
 * part before a colon.
 */
const expansion = /^\$?\$\{?(!?[A-Za-z_]\w*|\d|[@*])(?:\[[@*]\])?(?::[-=]([^{}]*)|%%?([^\w{}])\*)?\}?$/;

function expandWord(word: ShellWord, variables: ShellVariables): WordValues {
  if (!word.text.includes('$')) return [word];
  const [, name, fallback, delimiter] = expansion.exec(word.text) ?? [];
  if (name === undefined) return [{ ...word, isUnknown: true }];
  const variableValues = variables.get(name);
  const values =
    delimiter === undefined
      ? variableValues
      : variableValues.map((item) => ({ ...item, text: item.text.split(delimiter)[0] ?? '' }));
  if (fallback !== undefined && !fallback.includes('$')) {
    return [
      ...values,
      { text: fallback, start: word.start + word.text.lastIndexOf(fallback), isUnknown: false },
    ];
  }
  return values.length === 0 ? [{ ...word, isUnknown: true }] : values;
}

/** Splits a value at whitespace and commas, as for an unquoted variable. */
export function splitWord(word: ShellWord): readonly ShellWord[] {
  return [...word.text.matchAll(/[^\s,]+/g)].map((match) => ({
    text: match[0],
    start: word.start + match.index,
    isUnknown: word.isUnknown,
  }));
}

/**
 * Matches the tokens of a script. The length of `${…}` and `$(…)` is limited, so that the scan takes linear
 * time even if they are not closed.
 */
const tokenPattern = containsAny(
  {
    comment: /(?<comment>(?<=^|[\s;&|(])#[^\n]*|^[ \t]*(?:REM|::)[ \t][^\n]*)/,
    lineContinuation: /(?<join>[\\^`]\r?\n)/,
    commandEnd: /(?<end>\r?\n|;|&&?|\|\|?)/,
    array: /(?<array>[A-Za-z_]\w*\+?=\((?:(?<=\s)#[^\n]{0,200}\n|(?!(?<=\s)#)[^()])*\))/,
    word: /(?<word>(?:"(?:[^"\\]|\\[\s\S])*"|'[^']*'|\$\{[^}\n]{0,200}\}|\$\([^()\n]{0,500}\)|`[^`\n]{0,500}`|\\.|[^\s;&|"'`\\()])+)/,
    other: /(?<other>[\s\S])/,
  },
  'gm',
);

function tokeniseCommands(text: string, start: number): readonly (readonly ShellWord[])[] {
  const commands: ShellWord[][] = [[]];
  for (const { groups = {}, index } of text.matchAll(tokenPattern)) {
    if (groups.end !== undefined || groups.comment !== undefined) commands.push([]);
    const array = groups.array;
    const word = groups.word;
    if (array !== undefined) commands.at(-1)?.push({ text: array, start: start + index, isUnknown: false });
    if (word !== undefined) commands.at(-1)?.push(unquoteWord(word, start + index));
  }
  return commands.filter((command) => command.length > 0);
}

/**
 * Removes the quotes from a word. Offsets stay exact if the quotes surround the whole word, an array key, or
 * the value after `=`.
 */
function unquoteWord(word: string, start: number): ShellWord {
  const isUnknown = /\$\(|`/.test(word);
  const hasQuotedKey = /^\w+\[["']/.test(word);
  if (hasQuotedKey) return { text: word.replaceAll(/["']/g, ''), start: start + 1, isUnknown };
  const [, name = '', quote = '', content] = /^([\w.-]*=)?(["'])(.*)\2$/s.exec(word) ?? [];
  if (content === undefined) return { text: word.replaceAll(/["']/g, ''), start, isUnknown };
  if (name !== '') return { text: `${name}${content}`, start: start + quote.length, isUnknown };
  return { text: content, start: start + 1, isUnknown };
}
