/**
 * Resolves `${NAME:default}` placeholders from known values or their defaults. The remaining names are
 * returned, so that the caller can prompt for them.
 */
import type { ClientSettings, ConfigDocument, SettingValue } from './settings.ts';

export interface ResolvedSettings {
  readonly settings: ClientSettings;
  /** The unresolved names in order of appearance, each with the setting that uses it. */
  readonly missing: readonly { readonly name: string; readonly key: string }[];
}

/**
 * The syntax determines the meaning of `${env:NAME}`. For Kafka, `env` is a config provider. For Spring,
 * `NAME` is the default value of `env`.
 */
export type PlaceholderSyntax = 'kafka' | 'spring';

interface ResolveContext {
  lookUp(name: string): string | undefined;
  readonly syntax: PlaceholderSyntax;
  /** Collects the unresolved names. */
  readonly missing: string[];
}

/**
 * @param lookUp returns the value of a name, or undefined if it is unknown. The value may contain further
 * placeholders.
 */
export function resolvePlaceholders(
  settings: ConfigDocument,
  lookUp: (name: string) => string | undefined,
  syntax: PlaceholderSyntax = 'kafka',
): ResolvedSettings {
  const missing = new Map<string, string>();
  const resolved = new Map<string, string>();
  for (const [key, { text }] of settings) {
    const names: string[] = [];
    resolved.set(key, substitute(convertMavenPlaceholders(key, text), { lookUp, syntax, missing: names }, 0));
    for (const name of names) if (!missing.has(name)) missing.set(name, key);
  }
  return { settings: resolved, missing: [...missing].map(([name, key]) => ({ name, key })) };
}

/**
 * Looks up a placeholder name as Spring does: first in the user's input, then in the environment, then in the
 * file. `my.item-price` also matches MY_ITEMPRICE and MY_ITEM_PRICE in the environment, and `my.itemPrice` in
 * the file. The only supported Kafka config provider is `env:NAME`.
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

/**
 * Finds a key with Spring's relaxed binding, which ignores case, dashes and underscores. It applies only to
 * names in lowercase kebab case.
 */
function findRelaxed(file: ConfigDocument, name: string): SettingValue | undefined {
  if (!/^[a-z0-9.-]+$/.test(name)) return undefined;
  const normalize = (key: string): string => key.replaceAll(/[-_]/g, '').toLowerCase();
  return [...file].findLast(([key]) => normalize(key) === normalize(name))?.[1];
}

/**
 * Converts Maven's `@name@` placeholders to `${name}`. A placeholder is recognized only if it is the whole
 * value, because a password may contain `@`. The exception is `bootstrap.servers`, where it can appear
 * anywhere.
 */
function convertMavenPlaceholders(key: string, text: string): string {
  const pattern = key === 'bootstrap.servers' ? /@([\w.-]+)@/g : /^@([\w.-]+)@$/g;
  return text.replaceAll(pattern, (_, name: string) => `\${${name}}`);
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
  const value = context.lookUp(name) ?? fallback;
  if (value !== undefined) return substitute(value, context, depth + 1);
  context.missing.push(name);
  return '';
}

/** Also accepts the shell's `:-` separator. */
function splitNameAndDefault(
  content: string,
  syntax: PlaceholderSyntax,
): { readonly name: string; readonly fallback: string | undefined } {
  const isProvider = syntax === 'kafka' && /^(env|file|dir|directory|vault|secretsmanager):/.test(content);
  const [, name = content, fallback] = isProvider ? [] : (/^([^:$]*):-?(.*)$/s.exec(content) ?? []);
  return { name: name.trim(), fallback };
}

/**
 * Returns the index of the `}` that closes a placeholder, or -1. `from` is the index after the opening `${`.
 */
function findClosingBrace(text: string, from: number): number {
  let depth = 1;
  for (let index = from; index < text.length; index++) {
    if (text.startsWith('${', index)) depth += 1;
    else if (text[index] === '}') depth -= 1;
    if (depth === 0) return index;
  }
  return -1;
}
