/**
 * Rules that define a JSON file once. A rule validates a JSON tree, and has the equivalent JSON Schema, which
 * `npm run manifest` writes to `media`. Each problem is reported at the key or value that causes it.
 */

import type { LocalizableText, Localizer } from '../../base/localizer.ts';
import { findSimilarName } from '../../base/text/findSimilarName.ts';
import { getMember, type JsonNode, type JsonRange } from './exactJson.ts';

export interface JsonProblem extends JsonRange {
  readonly message: LocalizableText;
  /** True for a problem that any JSON editor reports, such as a missing comma or a duplicate key. */
  readonly isSyntaxError?: boolean;
}

/** Keywords of JSON Schema draft 7, and those that VS Code adds, such as `defaultSnippets`. */
type SchemaKeywords = Readonly<Record<string, unknown>>;

export interface JsonRule<Value = unknown> {
  /** @param name the JSON path of the node, such as `topics.orders`. It is empty for the whole file. */
  readonly check: (node: JsonNode, name: string) => readonly JsonProblem[];
  readonly schema: SchemaKeywords;
  /** Never set. It only carries the type for `RuleValue`. */
  readonly valueType?: Value;
}

/** The type of the values that a rule accepts. */
export type RuleValue<Rule> = Rule extends JsonRule<infer Value> ? Value : never;

export function problemAt({ start, end }: JsonRange, message: LocalizableText): readonly JsonProblem[] {
  return [{ start, end, message }];
}

export function syntaxErrorAt({ start, end }: JsonRange, message: LocalizableText): readonly JsonProblem[] {
  return [{ start, end, message, isSyntaxError: true }];
}

/** Adds the hover text, and keywords that do not affect `check`, such as `examples` and `default`. */
export function described<Value>(
  rule: JsonRule<Value>,
  description: string,
  keywords: SchemaKeywords = {},
): JsonRule<Value> {
  return annotated(rule, { description, ...keywords });
}

/** Adds keywords to the schema. They do not affect `check`. */
export function annotated<Value>(
  { check, schema }: JsonRule<Value>,
  keywords: SchemaKeywords,
): JsonRule<Value> {
  return { check, schema: { ...schema, ...keywords } };
}

/**
 * Accepts a value for which `isValid` returns true.
 * @param expected completes the message "… must be {0}."
 */
export function valueRule<Value>(
  schema: SchemaKeywords,
  isValid: (node: JsonNode) => boolean,
  expected: LocalizableText,
): JsonRule<Value> {
  return { schema, check: (node, name) => (isValid(node) ? [] : mismatchAt(node, name, expected)) };
}

/** Like `valueRule`, for a number or boolean. The message mentions quotes if the value has them. */
function unquotedRule<Value>(
  schema: SchemaKeywords,
  isValid: (node: JsonNode) => boolean,
  expected: LocalizableText,
): JsonRule<Value> {
  const withHint: LocalizableText = (l10n) => l10n.t('{0}, without quotes', expected(l10n));
  const check: JsonRule['check'] = (node, name) => {
    if (isValid(node)) return [];
    return mismatchAt(node, name, node.type === 'string' ? withHint : expected);
  };
  return { schema, check };
}

export const boolean = unquotedRule<boolean>(
  { type: 'boolean' },
  (node) => node.type === 'boolean',
  (l10n) => l10n.t('true or false'),
);

export const onlyTrue = valueRule<true>(
  { const: true },
  (node) => node.type === 'boolean' && node.value,
  () => 'true',
);

export function integer(min: number, max: number): JsonRule<number> {
  return unquotedRule(
    { type: 'integer', minimum: min, maximum: max },
    (node) =>
      node.type === 'number' && Number.isInteger(node.value) && node.value >= min && node.value <= max,
    (l10n) => l10n.t('a whole number from {0} to {1}', min, max),
  );
}

/** Accepts any string except the empty one. */
export function string(expected: LocalizableText): JsonRule<string> {
  return valueRule(
    { type: 'string', minLength: 1 },
    (node) => node.type === 'string' && node.value !== '',
    expected,
  );
}

/**
 * Accepts a string that matches `pattern`. JSON Schema has no flags, so only the flag `u` is allowed.
 * @param patternErrorMessage the message of an editor that validates with the schema
 */
export function matching(
  pattern: RegExp,
  expected: LocalizableText,
  patternErrorMessage: string,
): JsonRule<string> {
  return valueRule(
    { type: 'string', pattern: pattern.source, patternErrorMessage },
    (node) => node.type === 'string' && pattern.test(node.value),
    expected,
  );
}

export function oneOf(values: readonly string[]): JsonRule<string> {
  return {
    schema: { enum: values },
    check: (node, name) => {
      if (node.type === 'string' && values.includes(node.value)) return [];
      const input = node.type === 'string' ? node.value : '';
      return problemAt(node, (l10n) =>
        l10n.t(
          '"{0}" has an invalid value. {1}',
          name,
          suggest(input, values, l10n) ?? l10n.t('Use one of: {0}.', values.join(', ')),
        ),
      );
    },
  };
}

export function listOf<Item>(
  item: JsonRule<Item>,
  example: string,
  limits: { readonly minItems?: number; readonly maxItems?: number } = {},
): JsonRule<readonly Item[]> {
  const { minItems = 0, maxItems = Number.POSITIVE_INFINITY } = limits;
  return {
    schema: { type: 'array', ...limits, items: item.schema },
    check: (node, name) => {
      if (node.type !== 'array' || node.items.length < minItems)
        return mismatchAt(node, name, (l10n) => l10n.t('a list such as {0}', example));
      if (node.items.length > maxItems)
        return problemAt(node, (l10n) =>
          l10n.t('"{0}" has more than {1} entries. Remove some.', name, maxItems),
        );
      return node.items.flatMap((itemNode, index) => item.check(itemNode, `${name}[${index}]`));
    },
  };
}

/**
 * Accepts an object whose keys are names that the user chooses. The value of an invalid key is checked too.
 */
export function mapOf<Value>(
  value: JsonRule<Value>,
  example: string,
  key?: JsonRule,
): JsonRule<Readonly<Record<string, Value>>> {
  return {
    schema: { type: 'object', ...(key && { propertyNames: key.schema }), additionalProperties: value.schema },
    check: (node, name) => {
      if (node.type !== 'object') return objectMismatchAt(node, name, example);
      return node.members.flatMap((member) => {
        const path = joinPath(name, member.name.value);
        return [...(key?.check(member.name, path) ?? []), ...value.check(member.value, path)];
      });
    },
  };
}

type ObjectValue<Rules, RequiredKey> = { readonly [Key in keyof Rules]?: RuleValue<Rules[Key]> } & {
  readonly [Key in keyof Rules & RequiredKey]: RuleValue<Rules[Key]>;
};

interface ObjectOptions<RequiredKey> {
  readonly required?: readonly RequiredKey[];
  /** The rule for the values of keys that are not listed. By default, such keys are rejected. */
  readonly otherKeys?: JsonRule;
}

/** Accepts an object with fixed keys. */
export function objectOf<
  Rules extends Readonly<Record<string, JsonRule>>,
  RequiredKey extends string = never,
>(
  properties: Rules,
  example: string,
  { required, otherKeys }: ObjectOptions<RequiredKey> = {},
): JsonRule<ObjectValue<Rules, NoInfer<RequiredKey>>> {
  const rules = new Map(Object.entries(properties));
  return {
    schema: {
      type: 'object',
      ...(required && { required }),
      additionalProperties: otherKeys?.schema ?? false,
      properties: Object.fromEntries([...rules].map(([key, { schema }]) => [key, schema])),
    },
    check: (node, name) => {
      if (node.type !== 'object') return objectMismatchAt(node, name, example);
      const problems = node.members.flatMap(({ name: key, value }) => {
        const rule = rules.get(key.value) ?? otherKeys;
        if (rule !== undefined) return rule.check(value, joinPath(name, key.value));
        return problemAt(key, (l10n) => describeUnknownKey(key.value, [...rules.keys()], l10n));
      });
      const missingKey = required?.find((key) => getMember(node, key) === undefined);
      // A misspelled key is reported once, not also as a missing key.
      if (problems.length > 0 || missingKey === undefined) return problems;
      return problemAt(node, (l10n) =>
        l10n.t('"{0}" has no "{1}". Add it, as in {2}.', name, missingKey, example),
      );
    },
  };
}

/** Applies `second` only to a value that `first` accepts. */
export function both<Value>(first: JsonRule<Value>, second: JsonRule): JsonRule<Value> {
  return {
    schema: { ...first.schema, ...second.schema },
    check: (node, name) => {
      const problems = first.check(node, name);
      return problems.length > 0 ? problems : second.check(node, name);
    },
  };
}

/**
 * Applies `alternative` to a value of its type, and `main` to any other value. The two schemas are merged, so
 * both need a `type`, and their other keywords must not apply to the type of the other rule.
 */
export function either<Main, Alternative>(
  main: JsonRule<Main>,
  alternative: JsonRule<Alternative>,
): JsonRule<Main | Alternative> {
  const { type } = alternative.schema;
  return {
    schema: { ...main.schema, ...alternative.schema, type: [main.schema.type, type].flat() },
    check: (node, name) => (node.type === type ? alternative : main).check(node, name),
  };
}

/** The message does not quote the value, because the value may be a password. */
function mismatchAt(node: JsonNode, name: string, expected: LocalizableText): readonly JsonProblem[] {
  return problemAt(node, (l10n) =>
    name === ''
      ? l10n.t('The file must be {0}.', expected(l10n))
      : l10n.t('"{0}" must be {1}.', name, expected(l10n)),
  );
}

function objectMismatchAt(node: JsonNode, name: string, example: string): readonly JsonProblem[] {
  return mismatchAt(node, name, (l10n) => l10n.t('an object such as {0}', example));
}

function describeUnknownKey(key: string, allowedKeys: readonly string[], l10n: Localizer): string {
  const keys = allowedKeys.filter((allowedKey) => allowedKey !== '$schema');
  const advice = suggest(key, keys, l10n) ?? l10n.t('The allowed keys are: {0}.', keys.join(', '));
  return l10n.t('Unknown key "{0}". {1}', key, advice);
}

function suggest(input: string, names: readonly string[], l10n: Localizer): string | undefined {
  const similar = findSimilarName(input, names);
  return similar && l10n.t('Did you mean "{0}"?', similar.name);
}

function joinPath(name: string, key: string): string {
  return name === '' ? key : `${name}.${key}`;
}
