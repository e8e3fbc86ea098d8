/**
 * Models objects that a framework fills from the configuration: Spring's `@ConfigurationProperties`, .NET
 * options, Go structs and Python settings. A member of such an object is a setting, and its access path forms
 * the setting's key.
 */

import {
  type ConfigSection,
  type Declaration,
  type Expression,
  type Reference,
  type StringLiteral,
  simpleTypeName,
} from '../program.ts';
import { createSettingValue } from './settingLookups.ts';
import type { SymbolTable } from './symbolTable.ts';

/**
 * Marks a setting key whose configuration section is unknown. For example, `*Producer.topic` matches any key
 * that ends in `topic`. Keys in a section with a name similar to `Producer` are preferred.
 */
export const unknownPrefix = '*';

/** A special setting key that refers to the topic of the service's `NewTopic` bean. */
export const declaredTopic = `${unknownPrefix}NewTopic`;

const settingsType = /(?:Config(?:uration)?|Settings|Options|Properties|Props)(?:Data)?$/;
const settingsVariable =
  /^_?(?:cfg|conf|config|settings)$|[a-z_](?:Config|Settings|Options)$|(?:^|_)(?:CONFIG|SETTINGS)$/;
/**
 * General key-value stores. Code reads them with a call such as `get("key")`, so their members are not
 * setting keys.
 */
const keyValueStore = /^(?:Properties|I?Configuration)$/;

/**
 * Returns the configuration section that a field, parameter or variable is bound to, if any. `values` are the
 * values that this file assigns to it.
 */
function sectionFromDeclaration(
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

/** Guesses from its name whether a variable without a declared type holds settings. */
export function sectionFromName({ name }: Pick<Reference, 'name'>): readonly ConfigSection[] {
  return settingsVariable.test(name) ? [{ kind: 'section', prefix: unknownPrefix, keys: [] }] : [];
}

/**
 * Converts a member of a section to a setting placeholder. Returns undefined for the settings object itself.
 */
export function sectionToSetting({ prefix, keys }: ConfigSection): StringLiteral | undefined {
  if (keys.length === 0) return undefined;
  return createSettingValue([prefix, ...keys].filter((part) => part !== '').join('.'));
}

/** Returns a literal unchanged, or the placeholder of a setting whose whole key is known. */
export function toKnownText(value: Expression): StringLiteral | undefined {
  if (value.kind === 'text') return value;
  return value.kind === 'section' && !value.prefix.startsWith(unknownPrefix)
    ? sectionToSetting(value)
    : undefined;
}

/** Adds the section that a declaration is bound to, and marks its values as the defaults of that setting. */
export function bindToSettings(
  declaration: Declaration,
  scopes: SymbolTable,
  values: readonly Expression[],
): readonly Expression[] {
  const [section] = sectionFromDeclaration(declaration, scopes, values);
  if (section === undefined) return values;
  const defaultOf = toKnownText(section)?.setting;
  return [...values.map((value) => (value.kind === 'text' ? { ...value, defaultOf } : value)), section];
}
