/**
 * Resolves `${NAME:default}` placeholders from known values or their defaults. The remaining names are
 * returned, so that the caller can prompt for them. Kafka's own files have no such placeholders, so an
 * unknown name in a password stays literal text there. Known names are still replaced in these files, because
 * many teams fill them in during deployment.
 */

import { type Placeholder, parsePlaceholder } from '../../../base/settings/parsePlaceholder.ts';
import { relaxSpelling } from '../../../base/settings/settingKeys.ts';
import { listProviders } from './configProviders.ts';
import type { ClientSettings, ConfigDocument, SettingValue } from './settings.ts';

export interface ResolvedSettings {
  readonly settings: ClientSettings;
  /** The unresolved names in order of appearance. */
  readonly missing: readonly MissingPlaceholder[];
}

export interface MissingPlaceholder {
  readonly name: string;
  /** The setting that uses the name. */
  readonly key: string;
  /** A `provider` refers to a config provider. A `password` is a whole password, which stays literal text. */
  readonly kind?: 'provider' | 'password';
}

/**
 * The syntax determines the meaning of `${env:NAME}`. For Kafka, `env` is a config provider. For Spring,
 * `NAME` is the default value of `env`.
 */
export type PlaceholderSyntax = 'kafka' | 'spring';

interface ResolveContext {
  lookUp(name: string): string | undefined;
  /** The names of the config providers. Empty for Spring. */
  readonly providers: readonly string[];
  /** Set while a password in Kafka's syntax is resolved. */
  readonly password?: string;
  onMissing(placeholder: Omit<MissingPlaceholder, 'key'>): void;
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
  const missing: MissingPlaceholder[] = [];
  const resolved = new Map<string, string>();
  const providers = syntax === 'kafka' ? [...commonProviders, ...listProviders(settings)] : [];
  for (const [key, { text }] of settings) {
    const onMissing: ResolveContext['onMissing'] = (placeholder) => {
      if (!missing.some((known) => known.name === placeholder.name && known.key === key))
        missing.push({ ...placeholder, key });
    };
    const context = { lookUp, providers, onMissing };
    const converted = convertMavenPlaceholders(key, text);
    const parts = syntax === 'kafka' ? splitAtPasswords(key, converted) : [converted];
    const value = parts
      .map((part, index) => substitute(part, index % 2 === 0 ? context : { ...context, password: part }, 0))
      .join('');
    // An unresolved `@name@` keeps its original form.
    resolved.set(key, value === converted ? text : value);
  }
  return { settings: resolved, missing };
}

/** These names are recognized as config providers even if `config.providers` does not declare them. */
const commonProviders = ['env', 'file', 'dir', 'directory', 'vault', 'secretsmanager'];

/** Splits a setting's value so that the parts with an odd index are passwords. */
function splitAtPasswords(key: string, text: string): readonly string[] {
  if (/\.(password|secret)$/.test(key)) return ['', text];
  if (key.endsWith('.user.info'))
    return /^((?:\$\{[^}]*\}|(?!\$\{)[^:])*:)(.*)$/s.exec(text)?.slice(1) ?? [text];
  return key === 'sasl.jaas.config' ? text.split(jaasPassword) : [text];
}

/** Matches the text between the quotes of a JAAS option such as `password` or `clientSecret`. */
const jaasPassword =
  /((?<=(?:password|secret)\s*=\s*")(?:\\.|[^"\\])+|(?<=(?:password|secret)\s*=\s*')(?:\\.|[^'\\])+)/i;

/**
 * Looks up a placeholder name as Spring does: first in the user's input, then in the environment, then in the
 * file. `my.item-price` also matches MY_ITEMPRICE and MY_ITEM_PRICE in the environment, and `my.itemPrice` in
 * the file. `env:NAME` refers to the environment even without `config.providers`.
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
  const relaxed = relaxSpelling(name);
  return [...file].findLast(([key]) => relaxSpelling(key) === relaxed)?.[1];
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
  for (let rest = text; ;) {
    const start = rest.indexOf('${');
    const placeholder = start < 0 ? undefined : parsePlaceholder(rest, start);
    if (placeholder === undefined || depth > maxDepth) return result + rest;
    result += rest.slice(0, start) + resolvePlaceholder(placeholder, context, depth);
    rest = rest.slice(placeholder.end);
  }
}

function resolvePlaceholder(placeholder: Placeholder, context: ResolveContext, depth: number): string {
  const { content, key } = placeholder;
  if (context.providers.some((provider) => content.startsWith(`${provider}:`)))
    return resolveProviderReference(substitute(content, context, depth + 1).trim(), context);
  // Also accepts the shell's `:-` separator.
  const fallback = placeholder.fallback?.replace(/^-/, '');
  const name = substitute(key.trim(), context, depth + 1);
  const source = `\${${content}}`;
  const { password } = context;
  const isWholePassword = password?.trim() === source;
  const isInsidePassword = password !== undefined && !isWholePassword;
  const value = context.lookUp(name) ?? (isInsidePassword ? undefined : fallback);
  if (value !== undefined)
    return substitute(value, isWholePassword ? { ...context, password: value } : context, depth + 1);
  if (!isInsidePassword) context.onMissing(isWholePassword ? { name, kind: 'password' } : { name });
  return password === undefined ? '' : source;
}

/** Kafka does not resolve placeholders in a provider's value. */
function resolveProviderReference(name: string, context: ResolveContext): string {
  const value = context.lookUp(name);
  if (value === undefined) context.onMissing({ name, kind: 'provider' });
  return value ?? '';
}
