/** `${NAME:default}` in a value: from what is known, else the default, else it has to be asked for. Pure. */
import type { ClientSettings, ConfigDocument, SettingValue } from './settings.ts';

export interface ResolvedSettings {
  readonly settings: ClientSettings;
  /** What nobody knows, in the order in which it was met, with the setting that wants it. */
  readonly missing: readonly { readonly name: string; readonly key: string }[];
}

/** Whose placeholders they are: in Kafka's, `env:` and the like name a configuration provider. */
export type PlaceholderSyntax = 'kafka' | 'spring';

interface ResolveContext {
  known(name: string): string | undefined;
  readonly syntax: PlaceholderSyntax;
  /** What was not known. */
  readonly missing: string[];
}

/** @param known the value of a name; undefined = not known. What it gives may have placeholders itself. */
export function resolvePlaceholders(
  settings: ConfigDocument,
  known: (name: string) => string | undefined,
  syntax: PlaceholderSyntax = 'kafka',
): ResolvedSettings {
  const missing = new Map<string, string>();
  const resolved = new Map<string, string>();
  for (const [key, { text }] of settings) {
    const names: string[] = [];
    resolved.set(key, substitute(convertMavenPlaceholders(key, text), { known, syntax, missing: names }, 0));
    for (const name of names) if (!missing.has(name)) missing.set(name, key);
  }
  return { settings: resolved, missing: [...missing].map(([name, key]) => ({ name, key })) };
}

/**
 * As Spring looks a name up: what was typed, then the environment, then the file itself. `my.item-price` is
 * also MY_ITEMPRICE and MY_ITEM_PRICE there, and `my.itemPrice` in the file. Kafka's own configuration
 * providers are known by `env:NAME`; others, such as `file:…`, are not asked.
 */
export function lookUpPlaceholder(
  name: string,
  {
    typed,
    environment,
    file,
  }: {
    readonly typed: ClientSettings;
    readonly environment: Readonly<Record<string, string | undefined>>;
    readonly file: ConfigDocument;
  },
): string | undefined {
  const variable = name.replace(/^env:/, '');
  const inEnvironment = [variable, variable.replaceAll('-', ''), variable.replaceAll('-', '_')].map(
    (candidate, index) => environment[index === 0 ? candidate : candidate.replaceAll('.', '_').toUpperCase()],
  );
  const explicit = typed.get(name) ?? inEnvironment.find((value) => value !== undefined);
  return explicit ?? (file.get(name) ?? findRelaxed(file, name))?.text;
}

/** Only a name in lower case with dashes stands for the others, too. */
function findRelaxed(file: ConfigDocument, name: string): SettingValue | undefined {
  if (!/^[a-z0-9.-]+$/.test(name)) return undefined;
  const normalize = (key: string): string => key.replaceAll(/[-_]/g, '').toLowerCase();
  return [...file].findLast(([key]) => normalize(key) === normalize(name))?.[1];
}

/**
 * Maven fills in `@name@` when it builds. A password may have such signs in it, the address of a server may
 * not.
 */
function convertMavenPlaceholders(key: string, text: string): string {
  const filtered = key === 'bootstrap.servers' ? /@([\w.-]+)@/g : /^@([\w.-]+)@$/g;
  return text.replaceAll(filtered, (_, name: string) => `\${${name}}`);
}

const maxDepth = 10;

function substitute(text: string, context: ResolveContext, depth: number): string {
  let result = '';
  for (let rest = text; ; ) {
    const start = rest.indexOf('${');
    const end = start < 0 ? -1 : findClosingBrace(rest, start + 2);
    if (end < 0 || depth > maxDepth) return result + rest;
    const value = resolvePlaceholder(rest.slice(start + 2, end), context, depth);
    result += rest.slice(0, start) + value;
    rest = rest.slice(end + 1);
  }
}

function resolvePlaceholder(content: string, context: ResolveContext, depth: number): string {
  const { name: rawName, fallback } = splitNameAndDefault(content, context.syntax);
  const name = substitute(rawName, context, depth + 1);
  const value = context.known(name) ?? fallback;
  if (value !== undefined) return substitute(value, context, depth + 1);
  context.missing.push(name);
  return '';
}

/** `:-` is how a shell writes a default. */
function splitNameAndDefault(
  content: string,
  syntax: PlaceholderSyntax,
): { readonly name: string; readonly fallback: string | undefined } {
  const isProvider = syntax === 'kafka' && /^(env|file|dir|directory|vault|secretsmanager):/.test(content);
  const [, name = content, fallback] = isProvider ? [] : (/^([^:$]*):-?(.*)$/s.exec(content) ?? []);
  return { name: name.trim(), fallback };
}

/** Where the brace closes that was opened before `from`; -1 when it does not. */
function findClosingBrace(text: string, from: number): number {
  let depth = 1;
  for (let index = from; index < text.length; index++) {
    if (text.startsWith('${', index)) depth += 1;
    else if (text[index] === '}') depth -= 1;
    if (depth === 0) return index;
  }
  return -1;
}
