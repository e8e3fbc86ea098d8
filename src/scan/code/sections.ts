/**
 * Objects that a framework fills from the configuration: Spring's `@ConfigurationProperties`, .NET options,
 * Go structs and Python settings. A member of such an object is a setting, and the members on the way to it
 * spell the setting's key.
 */
import { createSettingValue } from './lookups.ts';
import {
  type ConfigSection,
  type Declaration,
  type Expression,
  type Reference,
  type StringLiteral,
  simpleTypeName,
} from './program.ts';
import type { SymbolTable } from './scopes.ts';

/**
 * Starts a key whose section is unknown: `*Producer.topic` ends in `topic`, preferably in a section named
 * like `Producer`.
 */
export const unknownPrefix = '*';

/** The key of the topic that the service declares in a `NewTopic` bean. */
export const declaredTopic = `${unknownPrefix}NewTopic`;

const settingsType = /(?:Config(?:uration)?|Settings|Options|Properties|Props)(?:Data)?$/;
const settingsVariable = /^_?(?:cfg|conf|config|settings)$|[a-z_](?:Config|Settings|Options)$/;
/** These types hold any key. Their keys are arguments of calls, not members. */
const keyValueStore = /^(?:Properties|I?Configuration)$/;

/**
 * The section that a field, parameter or variable stands for, if any. `values` are those that the file gives
 * it.
 */
export function sectionFromDeclaration(
  { name, owner, type, parameter, isFunction }: Declaration,
  scopes: SymbolTable,
  values: readonly Expression[],
): readonly ConfigSection[] {
  if (isFunction === true) return [];
  const prefix = scopes.getSettingsPrefix(owner ?? '');
  if (prefix !== undefined) return [{ kind: 'section', prefix, keys: [name] }];
  if (values.some(({ kind }) => kind === 'section' || kind === 'text' || kind === 'mapping')) return [];
  if (type === undefined) return parameter === undefined ? sectionFromName({ name }) : [];
  if (type === 'NewTopic' && values.length === 0 && owner !== undefined)
    return [{ kind: 'section', prefix: declaredTopic, keys: [name] }];
  const boundType = simpleTypeName(/^IOptions\w*<(.+)>\??$/s.exec(type)?.[1] ?? type);
  if (!settingsType.test(boundType) || keyValueStore.test(boundType)) return [];
  return [{ kind: 'section', prefix: unknownPrefix + boundType.replace(settingsType, ''), keys: [] }];
}

/** For a variable without a written type, only its name shows that it holds settings. */
export function sectionFromName({ name }: Pick<Reference, 'name'>): readonly ConfigSection[] {
  return settingsVariable.test(name) ? [{ kind: 'section', prefix: unknownPrefix, keys: [] }] : [];
}

/** Returns undefined for the settings object itself. */
export function sectionToSetting({ prefix, keys }: ConfigSection): StringLiteral | undefined {
  if (keys.length === 0) return undefined;
  return createSettingValue([prefix, ...keys].filter((part) => part !== '').join('.'));
}

/** The prefixes that Spring, Micronaut and Quarkus annotations give to classes, by class name. */
export function findSettingsPrefixes(text: string): ReadonlyMap<string, string> {
  const annotated =
    /@(?:ConfigurationProperties|ConfigMapping)\b(?:\([^"()]{0,80}"([^"]*)")?[^{;]{0,600}?\b(?:class|record|interface)\s+(\w+)/g;
  return new Map(Array.from(text.matchAll(annotated), ([, prefix = '', name = '']) => [name, prefix]));
}
