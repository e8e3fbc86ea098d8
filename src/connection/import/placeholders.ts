/** `${NAME:default}` in a value: from what is known, else the default, else it has to be asked for. Pure. */
import type { Document, Settings, Written } from './settings.ts';

export interface Resolved {
  readonly settings: Settings;
  /** What nobody knows, in the order in which it was met, with the setting that wants it. */
  readonly missing: readonly { readonly name: string; readonly key: string }[];
}

/** Whose placeholders they are: in Kafka's, `env:` and the like name a configuration provider. */
export type PlaceholderSyntax = 'kafka' | 'spring';

interface Search {
  known(name: string): string | undefined;
  readonly syntax: PlaceholderSyntax;
  /** What was not known. */
  readonly missing: string[];
}

/** @param known the value of a name; undefined = not known. What it gives may have placeholders itself. */
export function resolvePlaceholders(
  settings: Document,
  known: (name: string) => string | undefined,
  syntax: PlaceholderSyntax = 'kafka',
): Resolved {
  const missing = new Map<string, string>();
  const resolved = new Map<string, string>();
  for (const [key, { text }] of settings) {
    const names: string[] = [];
    resolved.set(key, replaced(withoutMaven(key, text), { known, syntax, missing: names }, 0));
    for (const name of names) if (!missing.has(name)) missing.set(name, key);
  }
  return { settings: resolved, missing: [...missing].map(([name, key]) => ({ name, key })) };
}

/**
 * As Spring looks a name up: what was typed, then the environment, then the file itself. `my.item-price` is
 * also MY_ITEMPRICE and MY_ITEM_PRICE there, and `my.itemPrice` in the file. Kafka's own configuration
 * providers are known by `env:NAME`; others, such as `file:…`, are not asked.
 */
export function lookUp(
  name: string,
  {
    typed,
    environment,
    file,
  }: {
    readonly typed: Settings;
    readonly environment: Readonly<Record<string, string | undefined>>;
    readonly file: Document;
  },
): string | undefined {
  const variable = name.replace(/^env:/, '');
  const inEnvironment = [variable, variable.replaceAll('-', ''), variable.replaceAll('-', '_')].map(
    (one, index) => environment[index === 0 ? one : one.replaceAll('.', '_').toUpperCase()],
  );
  const found = typed.get(name) ?? inEnvironment.find((value) => value !== undefined);
  return found ?? (file.get(name) ?? relaxedIn(file, name))?.text;
}

/** Only a name in lower case with dashes stands for the others, too. */
function relaxedIn(file: Document, name: string): Written | undefined {
  if (!/^[a-z0-9.-]+$/.test(name)) return undefined;
  const uniform = (key: string): string => key.replaceAll(/[-_]/g, '').toLowerCase();
  return [...file].findLast(([key]) => uniform(key) === uniform(name))?.[1];
}

/**
 * Maven fills in `@name@` when it builds. A password may have such signs in it, the address of a server may
 * not.
 */
function withoutMaven(key: string, text: string): string {
  const filtered = key === 'bootstrap.servers' ? /@([\w.-]+)@/g : /^@([\w.-]+)@$/g;
  return text.replaceAll(filtered, (_, name: string) => `\${${name}}`);
}

const deepest = 10;

function replaced(text: string, search: Search, depth: number): string {
  let done = '';
  for (let rest = text; ; ) {
    const start = rest.indexOf('${');
    const end = start < 0 ? -1 : endOf(rest, start + 2);
    if (end < 0 || depth > deepest) return done + rest;
    const value = valueIn(rest.slice(start + 2, end), search, depth);
    done += rest.slice(0, start) + value;
    rest = rest.slice(end + 1);
  }
}

function valueIn(content: string, search: Search, depth: number): string {
  const { name: written, fallback } = nameAndDefault(content, search.syntax);
  const name = replaced(written, search, depth + 1);
  const value = search.known(name) ?? fallback;
  if (value !== undefined) return replaced(value, search, depth + 1);
  search.missing.push(name);
  return '';
}

/** `:-` is how a shell writes a default. */
function nameAndDefault(
  content: string,
  syntax: PlaceholderSyntax,
): { readonly name: string; readonly fallback: string | undefined } {
  const isProvider = syntax === 'kafka' && /^(env|file|dir|directory|vault|secretsmanager):/.test(content);
  const [, name = content, fallback] = isProvider ? [] : (/^([^:$]*):-?(.*)$/s.exec(content) ?? []);
  return { name: name.trim(), fallback };
}

/** Where the brace closes that was opened before `from`; -1 when it does not. */
function endOf(text: string, from: number): number {
  let depth = 1;
  for (let index = from; index < text.length; index++) {
    if (text.startsWith('${', index)) depth += 1;
    else if (text[index] === '}') depth -= 1;
    if (depth === 0) return index;
  }
  return -1;
}
