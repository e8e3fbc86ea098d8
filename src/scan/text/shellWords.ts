/**
 * A shell script as commands of words: quotes taken off, comments left out, variables that the script sets
 * filled in.
 */

/** One word, or one of the values that a variable in its place may have. */
export interface Word {
  readonly text: string;
  readonly start: number;
  /** The text is not known: a variable from elsewhere is in it. */
  readonly isUnknown: boolean;
}

/** A word by all its values. */
export type Alternatives = readonly Word[];
export type Command = readonly Alternatives[];

/** A variable has so many values at most. */
const mostValues = 200;

/** What a script's variables may hold, in all of it; a script within it sees those around it. */
export class Variables {
  readonly #own = new Map<string, readonly Word[]>();
  readonly #around: Variables | undefined;

  constructor(around?: Variables) {
    this.#around = around;
  }

  get(name: string): readonly Word[] {
    return this.#own.get(name) ?? this.#around?.get(name) ?? [];
  }

  /** Returns the variables that this script sets itself. */
  own(): readonly (readonly [name: string, values: readonly Word[]])[] {
    return [...this.#own];
  }

  /** Each value once: `X="${X:-3}"` gives X what it has. */
  add(name: string, more: readonly Word[]): void {
    if (this.get(name).length >= mostValues) return;
    const all = new Map([...this.get(name), ...more].map((word) => [`${word.start} ${word.text}`, word]));
    this.#own.set(name, [...all.values()].slice(0, mostValues));
  }
}

/** The commands of a text that begins at `start`; what it sets is added to the variables. */
export function commandsOf(text: string, variables: Variables, start = 0): readonly Command[] {
  const commands: Command[] = [];
  for (const raw of rawCommands(text, start)) {
    const words = raw.filter((word) => !assign(word, variables));
    const statement = /^(?:do|then|else)$/.test(words[0]?.text ?? '') ? words.slice(1) : words;
    const [keyword, name, isIn, ...values] = statement;
    if (keyword?.text === 'for' && isIn?.text === 'in' && name !== undefined) {
      variables.add(name.text, values.flatMap((value) => fill(value, variables)).flatMap(pieces));
    }
    if (keyword?.text === 'read') read(statement.slice(1), variables);
    if (words.length > 0) commands.push(words.map((word) => fill(word, variables)));
  }
  return commands;
}

/**
 * `read -ra TOPICS <<< "$LIST"` has all words; of `IFS=: read name partitions <<< "$entry"` the first
 * matters.
 */
function read(words: readonly Word[], variables: Variables): void {
  const list = words.findIndex((word) => word.text === '<<<');
  const given = words[list + 1];
  const [first, second] = words.slice(0, Math.max(list, 0)).filter(({ text }) => !text.startsWith('-'));
  if (first === undefined || given === undefined) return;
  const values = fill(given, variables);
  variables.add(
    first.text,
    second === undefined ? values.flatMap(pieces) : values.flatMap((value) => pieces(value).slice(0, 1)),
  );
}

/** `NAME=value`, `NAME=(a b)`, `NAME=([a]=3 [b]=6)`; a word that stays a word is none. */
function assign(word: Word, variables: Variables): boolean {
  // `NAME["a"]=3`
  const [, array, key] = /^([A-Za-z_]\w*)\[([\w.-]+)\]=/.exec(word.text) ?? [];
  if (array !== undefined && key !== undefined) {
    variables.add(`!${array}`, [{ text: key, start: word.start + array.length + 1, isUnknown: false }]);
    return true;
  }
  const [whole, name, value] = /^([A-Za-z_]\w*)\+?=(.*)$/s.exec(word.text) ?? [];
  if (whole === undefined || name === undefined || value === undefined) return false;
  const start = word.start + whole.length - value.length;
  const list = /^\((.*)\)$/s.exec(value)?.[1];
  const words = list === undefined ? [trimmed(value, start)] : rawCommands(list, start + 1).flat();
  variables.add(
    name,
    words.flatMap((one) => fill(one, variables)),
  );
  const keys = [...(list ?? '').matchAll(/\[(["']?)([^\]"'$]+)\1\]=/g)];
  if (keys.length > 0) {
    const key = ({ 1: quote = '', 2: text = '', index }: RegExpExecArray): Word => {
      return { text, start: start + 2 + index + quote.length, isUnknown: false };
    };
    variables.add(`!${name}`, keys.map(key));
  }
  return true;
}

function trimmed(value: string, start: number): Word {
  const isQuoted = /^(["']).*\1$/s.test(value);
  const text = isQuoted ? value.slice(1, -1) : value;
  return { text, start: start + (isQuoted ? 1 : 0), isUnknown: false };
}

/**
 * `$NAME`, `${NAME[@]}`, `${NAME:-orders}`, `${!NAME[@]}` for the keys, `${NAME%%:*}` for what is before the
 * colon.
 */
const expansion = /^\$?\$\{?(!?[A-Za-z_]\w*|\d|[@*])(?:\[[@*]\])?(?::[-=]([^{}]*)|%%?([^\w{}])\*)?\}?$/;

function fill(word: Word, variables: Variables): Alternatives {
  if (!word.text.includes('$')) return [word];
  const [, name, fallback, mark] = expansion.exec(word.text) ?? [];
  if (name === undefined) return [{ ...word, isUnknown: true }];
  const known = variables.get(name);
  const values =
    mark === undefined ? known : known.map((one) => ({ ...one, text: one.text.split(mark)[0] ?? '' }));
  if (fallback !== undefined && !fallback.includes('$')) {
    return [
      ...values,
      { text: fallback, start: word.start + word.text.lastIndexOf(fallback), isUnknown: false },
    ];
  }
  return values.length === 0 ? [{ ...word, isUnknown: true }] : values;
}

/** A variable without quotes around it is as many words as it holds. */
export function pieces(word: Word): readonly Word[] {
  return [...word.text.matchAll(/[^\s,]+/g)].map((match) => ({
    text: match[0],
    start: word.start + match.index,
    isUnknown: word.isUnknown,
  }));
}

/**
 * What lies between blanks, quotes and separators, by a single pattern: linear in the length of the text.
 * Expansions have a longest length, since each that is never closed is looked for in vain up to there.
 */
const token =
  /(?<comment>(?<=^|[\s;&|(])#[^\n]*|^[ \t]*(?:REM|::)[ \t][^\n]*)|(?<join>[\\^`]\r?\n)|(?<end>\r?\n|;|&&?|\|\|?)|(?<array>[A-Za-z_]\w*\+?=\((?:(?<=\s)#[^\n]{0,200}\n|(?!(?<=\s)#)[^()])*\))|(?<word>(?:"(?:[^"\\]|\\[\s\S])*"|'[^']*'|\$\{[^}\n]{0,200}\}|\$\([^()\n]{0,500}\)|`[^`\n]{0,500}`|\\.|[^\s;&|"'`\\()])+)|(?<other>[\s\S])/gm;

function rawCommands(text: string, start: number): readonly (readonly Word[])[] {
  const commands: Word[][] = [[]];
  for (const { groups = {}, index } of text.matchAll(token)) {
    if (groups.end !== undefined || groups.comment !== undefined) commands.push([]);
    const array = groups.array;
    const word = groups.word;
    if (array !== undefined) commands.at(-1)?.push({ text: array, start: start + index, isUnknown: false });
    if (word !== undefined) commands.at(-1)?.push(unquoted(word, start + index));
  }
  return commands.filter((command) => command.length > 0);
}

/** Offsets are exact where quotes surround the whole word, the key of an array, or what follows `=`. */
function unquoted(word: string, start: number): Word {
  const isUnknown = /\$\(|`/.test(word);
  const hasQuotedKey = /^\w+\[["']/.test(word);
  if (hasQuotedKey) return { text: word.replaceAll(/["']/g, ''), start: start + 1, isUnknown };
  const [, name = '', quote = '', inside] = /^([\w.-]*=)?(["'])(.*)\2$/s.exec(word) ?? [];
  if (inside === undefined) return { text: word.replaceAll(/["']/g, ''), start, isUnknown };
  if (name !== '') return { text: `${name}${inside}`, start: start + quote.length, isUnknown };
  return { text: inside, start: start + 1, isUnknown };
}
