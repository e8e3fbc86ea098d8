/** The rules of a data contract. The registry stores and returns them, and the clients execute them. */
import { isObject } from '../../base/json/isObject.ts';
import { RegistryApiError } from './registryApiError.ts';

export type RuleSet = Readonly<Record<string, unknown>>;

const ruleLists = ['migrationRules', 'domainRules', 'encodingRules'];

/** @throws {RegistryApiError} if the value does not have the shape of a rule set */
export function readRuleSet(value: unknown): RuleSet {
  const isRuleList = (rules: unknown): boolean =>
    Array.isArray(rules) && rules.every((rule) => isObject(rule) && typeof rule.name === 'string');
  if (isObject(value) && ruleLists.every((name) => isRuleList(value[name] ?? []))) return value;
  throw new RegistryApiError(
    'invalidSchema',
    '"ruleSet" must have the form {"domainRules": [{"name": "text"}], "migrationRules": [], "encodingRules": []}.',
  );
}

export function hasRules(ruleSet: unknown): boolean {
  return Object.values(ruleSet ?? {}).some((rules) => Array.isArray(rules) && rules.length > 0);
}

/** Returns a text that is equal for equal rules. It is empty if there are none. */
export function ruleSetKey(ruleSet: RuleSet | undefined): string {
  if (!hasRules(ruleSet)) return '';
  return JSON.stringify(ruleSet, (_name, value: unknown) => {
    // Clients send null or an empty list for an omitted field.
    if (value === null || (Array.isArray(value) && value.length === 0)) return undefined;
    if (!isObject(value)) return value;
    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  });
}
