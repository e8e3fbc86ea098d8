/** Rules that validate a JSON tree and report each problem at the key or value that causes it. */
import { findSimilarName } from '../kafkaFile/typos.ts';
import type { JsonNode, JsonRange, JsonString } from '../schema/exactJson.ts';

export interface JsonProblem extends JsonRange {
  readonly message: string;
}

/** @param name the JSON path of the node, such as `topics.orders`. It is empty for the whole file. */
export type JsonRule<Node = JsonNode> = (node: Node, name: string) => readonly JsonProblem[];

export function problemAt({ start, end }: JsonRange, message: string): readonly JsonProblem[] {
  return [{ start, end, message }];
}

/** The message does not quote the value, because the value may be a password. */
export function expected(node: JsonNode, name: string, description: string): readonly JsonProblem[] {
  return problemAt(node, `${name === '' ? 'The file' : `"${name}"`} must be ${description}.`);
}

export const boolean: JsonRule = (node, name) =>
  node.type === 'boolean' ? [] : expected(node, name, 'true or false, without quotes');

export function integer(min: number, max: number): JsonRule {
  return (node, name) =>
    node.type === 'number' && Number.isInteger(node.value) && node.value >= min && node.value <= max
      ? []
      : expected(node, name, `a whole number from ${min} to ${max}, without quotes`);
}

/** Accepts a string that matches `pattern`. By default, that is any string except the empty one. */
export function string(description: string, pattern = /./s): JsonRule {
  return (node, name) =>
    node.type === 'string' && pattern.test(node.value) ? [] : expected(node, name, description);
}

export function oneOf(values: readonly string[]): JsonRule {
  return (node, name) => {
    if (node.type === 'string' && values.includes(node.value)) return [];
    const suggestion = suggest(node.type === 'string' ? node.value : '', values, 'Use one of');
    return problemAt(node, `"${name}" has an invalid value. ${suggestion}`);
  };
}

export function listOf(itemRule: JsonRule, example: string, minItems = 0): JsonRule {
  return (node, name) =>
    node.type === 'array' && node.items.length >= minItems
      ? node.items.flatMap((item, index) => itemRule(item, `${name}[${index}]`))
      : expected(node, name, `a list such as ${example}`);
}

/** Accepts an object whose keys are names that the user chooses. */
export function mapOf(valueRule: JsonRule, example: string, keyRule?: JsonRule<JsonString>): JsonRule {
  return (node, name) => {
    if (node.type !== 'object') return expected(node, name, `an object such as ${example}`);
    const seenKeys = new Set<string>();
    return node.members.flatMap(({ name: key, value }) => {
      if (key.value === '') return problemAt(key, 'The key is empty. Write a name between the quotes.');
      if (seenKeys.has(key.value)) return problemAt(key, `"${key.value}" is set twice. Remove one of them.`);
      seenKeys.add(key.value);
      const path = name === '' ? key.value : `${name}.${key.value}`;
      return [...(keyRule?.(key, path) ?? []), ...valueRule(value, path)];
    });
  };
}

/** Accepts an object with fixed keys. */
export function objectOf(
  rules: Readonly<Record<string, JsonRule>>,
  example: string,
  requiredKeys: readonly string[] = [],
): JsonRule {
  const keys = Object.keys(rules).filter((key) => key !== '$schema');
  return (node, name) => {
    if (node.type !== 'object') return expected(node, name, `an object such as ${example}`);
    const values = new Map(node.members.map((member) => [member.name.value, member.value]));
    const checkMember: JsonRule<JsonString> = (key, path) =>
      Object.hasOwn(rules, key.value)
        ? (rules[key.value]?.(values.get(key.value) ?? key, path) ?? [])
        : problemAt(key, `Unknown key "${key.value}". ${suggest(key.value, keys, 'The allowed keys are')}`);
    const problems = mapOf(() => [], example, checkMember)(node, name);
    // A misspelled key is reported once, not also as a missing key.
    const missingKey = problems.length === 0 ? requiredKeys.find((key) => !values.has(key)) : undefined;
    return missingKey === undefined
      ? problems
      : problemAt(node, `"${name}" has no "${missingKey}". Add it, as in ${example}.`);
  };
}

function suggest(input: string, names: readonly string[], listIntroduction: string): string {
  const similar = findSimilarName(input, names);
  return similar ? `Did you mean "${similar.name}"?` : `${listIntroduction}: ${names.join(', ')}.`;
}
