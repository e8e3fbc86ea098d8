/**
 * Validates a value against a JSON Schema, and reports each problem with its position in the value's text.
 */
import { formatAlternatives } from '../avro/scalars.ts';
import {
  type JsonArray,
  type JsonMember,
  type JsonNode,
  type JsonObject,
  type JsonString,
  printJson,
} from '../exactJson.ts';
import type { SchemaProblem } from '../schema.ts';
import { StepBudget } from './budget.ts';
import { dependentKeywords } from './keywords.ts';
import { PatternMatcher } from './patterns.ts';
import { anySchema, bounds, isWithin, type Subschema } from './subschema.ts';
import { equalityKey, isMultiple, jsonSchemaType, stringFormats } from './values.ts';

const maxProblems = 100;

/** The result of validating one value against one subschema. */
class ValidationResult {
  readonly problems: SchemaProblem[] = [];
  /**
   * The properties or items that a keyword has evaluated, for `unevaluatedProperties` and `unevaluatedItems`.
   */
  readonly evaluated = new Set<JsonNode>();
  /** The allowed types. Only set if the value has none of them. */
  expectedTypes: readonly string[] | undefined;

  get isValid(): boolean {
    return this.problems.length === 0;
  }

  /**
   * Adds a problem. For an object or array only the opening bracket is marked, so that problems inside it
   * stay visible.
   */
  reject({ type, start, end }: JsonNode, message: string): void {
    this.add([{ start, end: type === 'object' || type === 'array' ? start + 1 : end, message }]);
  }

  rejectType(node: JsonNode, types: readonly string[]): void {
    this.expectedTypes = types;
    this.reject(node, `Expected ${formatAlternatives(types)}, found ${node.type}.`);
  }

  add(problems: readonly SchemaProblem[]): void {
    this.problems.push(...problems.slice(0, maxProblems - this.problems.length));
  }

  /** Merges the result of another subschema for the same value. */
  merge(other: ValidationResult): void {
    this.add(other.problems);
    this.expectedTypes ??= other.expectedTypes;
    for (const node of other.evaluated) this.evaluated.add(node);
  }
}

/**
 * Validates values. All checks of one instance share a budget, and throw a `SchemaError` when it is
 * exhausted.
 */
export class JsonSchemaValidator {
  readonly budget = new StepBudget();
  readonly #patterns = new PatternMatcher(this.budget);
  readonly #enums = new Map<Subschema, ReadonlySet<string>>();

  problems(schema: Subschema, node: JsonNode): readonly SchemaProblem[] {
    return this.#check(schema, node).problems.sort((a, b) => a.start - b.start);
  }

  accepts(schema: Subschema, node: JsonNode): boolean {
    return this.#check(schema, node).isValid;
  }

  #identity(node: JsonNode): string {
    const identity = equalityKey(node);
    this.budget.spend(1 + identity.length / 4);
    return identity;
  }

  #check(schema: Subschema, node: JsonNode): ValidationResult {
    return this.budget.nested(() => {
      const result = new ValidationResult();
      this.budget.spend(node.type === 'number' ? node.text.length / 10 : 0);
      if (schema.isFalse) result.reject(node, 'The schema allows no value here. Remove it.');
      else if (!schema.allows(jsonSchemaType(node))) result.rejectType(node, schema.types);
      if (!result.isValid) return result;
      this.#checkChoices(schema, node, result);
      this.#checkBounds(schema, node, result);
      this.#checkCombinators(schema, node, result);
      if (node.type === 'string') this.#checkString(schema, node, result);
      if (node.type === 'array') this.#checkArray(schema, node, result);
      if (node.type === 'object') this.#checkObject(schema, node, result);
      return result;
    });
  }

  #checkChoices(schema: Subschema, node: JsonNode, result: ValidationResult): void {
    const constant = schema.values.get('const');
    if (constant && this.#identity(constant) !== this.#identity(node))
      result.reject(node, `Expected ${printJson(constant)}.`);
    if (!schema.values.has('enum')) return;
    const choices = schema.items('enum');
    const allowed = this.#enums.get(schema) ?? new Set(choices.map(equalityKey));
    this.#enums.set(schema, allowed);
    if (allowed.has(this.#identity(node))) return;
    const labels = choices.map((choice) => printJson(choice));
    this.budget.spend(labels.join().length / 4);
    result.reject(
      node,
      labels.length === 0 ? '"enum" allows no value.' : `Expected ${formatAlternatives(labels)}.`,
    );
  }

  #checkBounds(schema: Subschema, node: JsonNode, result: ValidationResult): void {
    for (const bound of bounds) {
      const limit = bound.type === node.type ? schema.number(bound.keyword) : undefined;
      if (limit === undefined) continue;
      const [subject, size] = measure(node);
      if (!isWithin(size, bound, limit))
        result.reject(node, `${subject} must be ${bound.comparison} ${limit}.`);
    }
    const step = schema.values.get('multipleOf');
    if (node.type === 'number' && step?.type === 'number' && !isMultiple(node, step)) {
      result.reject(node, `Expected a multiple of ${step.text}.`);
    }
  }

  #checkCombinators(schema: Subschema, node: JsonNode, result: ValidationResult): void {
    for (const part of [...schema.list('$ref'), ...schema.list('allOf')])
      result.merge(this.#check(part, node));
    for (const keyword of ['anyOf', 'oneOf']) {
      if (!schema.parts.has(keyword)) continue;
      mergeBranches(
        keyword,
        schema.list(keyword).map((part) => this.#check(part, node)),
        node,
        result,
      );
    }
    const notSchema = schema.part('not');
    if (notSchema && this.accepts(notSchema, node))
      result.reject(node, 'The schema excludes this value with "not".');
    const ifSchema = schema.part('if');
    if (ifSchema === undefined) return;
    const ifResult = this.#check(ifSchema, node);
    if (ifResult.isValid) result.merge(ifResult);
    const branchSchema = schema.part(ifResult.isValid ? 'then' : 'else');
    if (branchSchema) result.merge(this.#check(branchSchema, node));
  }

  #checkString(schema: Subschema, node: JsonString, result: ValidationResult): void {
    this.budget.spend(node.value.length / 20);
    const [pattern] = schema.strings('pattern');
    if (pattern !== undefined && this.#patterns.matches(pattern, node.value) === false) {
      result.reject(node, `Expected a string that matches ${pattern}`);
    }
    const [name = ''] = schema.strings('format');
    const format = stringFormats.get(name);
    if (format && !format.pattern.test(node.value))
      result.reject(node, `Expected the format ${name}, such as "${format.example}".`);
  }

  #checkArray(schema: Subschema, node: JsonArray, result: ValidationResult): void {
    this.budget.spend(node.items.length);
    this.#checkContains(schema, node, result);
    const unique = schema.values.get('uniqueItems');
    const seen = new Set<string>();
    for (const [index, item] of node.items.entries()) {
      const unevaluatedSchema = result.evaluated.has(item) ? undefined : schema.part('unevaluatedItems');
      const part = schema.part('prefixItems', String(index)) ?? schema.part('items') ?? unevaluatedSchema;
      if (part) this.#checkChild(part, item, result);
      if (unique?.type !== 'boolean' || !unique.value) continue;
      const identity = this.#identity(item);
      if (seen.has(identity)) result.reject(item, 'This item appears twice. Items must be unique.');
      seen.add(identity);
    }
  }

  #checkContains(schema: Subschema, node: JsonArray, result: ValidationResult): void {
    const containsSchema = schema.part('contains');
    if (containsSchema === undefined) return;
    const matching = node.items.filter((item) => this.accepts(containsSchema, item));
    for (const item of matching) result.evaluated.add(item);
    const minCount = schema.number('minContains') ?? 1;
    const maxCount = schema.number('maxContains') ?? matching.length;
    if (matching.length < minCount)
      result.reject(node, `At least ${minCount} of the items must match "contains".`);
    if (matching.length > maxCount)
      result.reject(node, `At most ${maxCount} of the items may match "contains".`);
  }

  #checkObject(schema: Subschema, node: JsonObject, result: ValidationResult): void {
    const members = new Map(node.members.map((member) => [member.name.value, member]));
    const required = schema.strings('required');
    this.budget.spend(node.members.length + required.length);
    for (const name of required) {
      if (!members.has(name)) result.reject(node, `The required property "${name}" is missing.`);
    }
    for (const name of members.keys()) {
      for (const part of dependentKeywords.flatMap((keyword) => schema.part(keyword, name) ?? [])) {
        result.merge(this.#check(part, node));
      }
    }
    for (const member of members.values()) this.#checkProperty(schema, member, result);
  }

  #checkProperty(schema: Subschema, { name, value }: JsonMember, result: ValidationResult): void {
    for (const names of schema.list('propertyNames')) result.add(this.#check(names, name).problems);
    const parts = this.#declaredSchemas(schema, name.value);
    const unevaluatedSchema = result.evaluated.has(value) ? undefined : schema.part('unevaluatedProperties');
    const fallback = schema.part('additionalProperties') ?? unevaluatedSchema;
    for (const part of parts.length === 0 && fallback ? [fallback] : parts) {
      if (part.isFalse)
        result.reject(name, `The schema has no property "${name.value}". Remove or rename it.`);
      else this.#checkChild(part, value, result);
    }
  }

  #declaredSchemas(schema: Subschema, name: string): readonly Subschema[] {
    const matching = [...(schema.parts.get('patternProperties') ?? [])].flatMap(([pattern, part]) => {
      const matches = this.#patterns.matches(pattern, name);
      return matches === undefined ? anySchema : matches ? part : [];
    });
    return matching.concat(schema.part('properties', name) ?? []);
  }

  #checkChild(schema: Subschema, node: JsonNode, result: ValidationResult): void {
    result.evaluated.add(node);
    result.add(this.#check(schema, node).problems);
  }
}

/**
 * Merges the results of `anyOf` or `oneOf` branches. If none is valid, the problems of the closest branch are
 * reported.
 */
function mergeBranches(
  keyword: string,
  branches: readonly ValidationResult[],
  node: JsonNode,
  result: ValidationResult,
): void {
  const valid = branches.filter(({ isValid }) => isValid);
  for (const branch of valid) result.merge(branch);
  if (valid.length > 1 && keyword === 'oneOf') {
    result.reject(node, `The value matches ${valid.length} schemas of "oneOf". It must match exactly one.`);
  }
  if (valid.length > 0) return;
  const [closestBranch] = branches
    .filter(({ expectedTypes }) => expectedTypes === undefined)
    .sort((a, b) => a.problems.length - b.problems.length);
  if (closestBranch) result.merge(closestBranch);
  else result.rejectType(node, [...new Set(branches.flatMap(({ expectedTypes }) => expectedTypes ?? []))]);
}

function measure(node: JsonNode): readonly [what: string, size: number | bigint] {
  if (node.type === 'string') return ['The length', [...node.value].length];
  if (node.type === 'array') return ['The number of items', node.items.length];
  if (node.type === 'object') return ['The number of properties', node.members.length];
  return ['The number', node.type === 'number' ? node.value : 0];
}
