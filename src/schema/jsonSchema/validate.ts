/** Checks a value against a JSON Schema, and says where each problem stands in the value's text. */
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
import { Budget } from './budget.ts';
import { dependentKeywords } from './keywords.ts';
import { Patterns } from './patterns.ts';
import { anything, bounds, isWithin, type Subschema } from './subschema.ts';
import { formats, identityOf, isMultiple, typeOf } from './values.ts';

const maxProblems = 100;

/** Of one value and one subschema. */
class Outcome {
  readonly problems: SchemaProblem[] = [];
  /**
   * The properties or items that a keyword has looked at, for `unevaluatedProperties` and `unevaluatedItems`.
   */
  readonly evaluated = new Set<JsonNode>();
  /** Set when the value has none of these types. */
  expectedTypes: readonly string[] | undefined;

  get isValid(): boolean {
    return this.problems.length === 0;
  }

  /** Of an object or array only the bracket is marked, so that problems inside it stay visible. */
  refuse({ type, start, end }: JsonNode, message: string): void {
    this.add([{ start, end: type === 'object' || type === 'array' ? start + 1 : end, message }]);
  }

  refuseType(node: JsonNode, types: readonly string[]): void {
    this.expectedTypes = types;
    this.refuse(node, `Expected ${formatAlternatives(types)}, found ${node.type}.`);
  }

  add(problems: readonly SchemaProblem[]): void {
    this.problems.push(...problems.slice(0, maxProblems - this.problems.length));
  }

  /** Of another subschema for the same value. */
  join(other: Outcome): void {
    this.add(other.problems);
    this.expectedTypes ??= other.expectedTypes;
    for (const node of other.evaluated) this.evaluated.add(node);
  }
}

/** All its checks share one budget, and throw a `SchemaError` when that is spent. */
export class Validator {
  readonly budget = new Budget();
  readonly patterns = new Patterns(this.budget);
  readonly #enums = new Map<Subschema, ReadonlySet<string>>();

  problems(schema: Subschema, node: JsonNode): readonly SchemaProblem[] {
    return this.#check(schema, node).problems.sort((one, other) => one.start - other.start);
  }

  accepts(schema: Subschema, node: JsonNode): boolean {
    return this.#check(schema, node).isValid;
  }

  identity(node: JsonNode): string {
    const identity = identityOf(node);
    this.budget.spend(1 + identity.length / 4);
    return identity;
  }

  #check(schema: Subschema, node: JsonNode): Outcome {
    return this.budget.nested(() => {
      const outcome = new Outcome();
      this.budget.spend(node.type === 'number' ? node.text.length / 10 : 0);
      if (schema.isFalse) outcome.refuse(node, 'The schema allows no value here. Remove it.');
      else if (!schema.allows(typeOf(node))) outcome.refuseType(node, schema.types);
      if (!outcome.isValid) return outcome;
      this.#choices(schema, node, outcome);
      this.#bounds(schema, node, outcome);
      this.#combined(schema, node, outcome);
      if (node.type === 'string') this.#string(schema, node, outcome);
      if (node.type === 'array') this.#array(schema, node, outcome);
      if (node.type === 'object') this.#object(schema, node, outcome);
      return outcome;
    });
  }

  #choices(schema: Subschema, node: JsonNode, outcome: Outcome): void {
    const only = schema.values.get('const');
    if (only && this.identity(only) !== this.identity(node))
      outcome.refuse(node, `Expected ${printJson(only)}.`);
    if (!schema.values.has('enum')) return;
    const choices = schema.items('enum');
    const known = this.#enums.get(schema) ?? new Set(choices.map(identityOf));
    this.#enums.set(schema, known);
    if (known.has(this.identity(node))) return;
    const shown = choices.map((choice) => printJson(choice));
    this.budget.spend(shown.join().length / 4);
    outcome.refuse(
      node,
      shown.length === 0 ? '"enum" allows no value.' : `Expected ${formatAlternatives(shown)}.`,
    );
  }

  #bounds(schema: Subschema, node: JsonNode, outcome: Outcome): void {
    for (const bound of bounds) {
      const limit = bound.type === node.type ? schema.number(bound.keyword) : undefined;
      if (limit === undefined) continue;
      const [what, size] = measure(node);
      if (!isWithin(size, bound, limit)) outcome.refuse(node, `${what} must be ${bound.words} ${limit}.`);
    }
    const step = schema.values.get('multipleOf');
    if (node.type === 'number' && step?.type === 'number' && !isMultiple(node, step)) {
      outcome.refuse(node, `Expected a multiple of ${step.text}.`);
    }
  }

  #combined(schema: Subschema, node: JsonNode, outcome: Outcome): void {
    for (const part of [...schema.list('$ref'), ...schema.list('allOf')])
      outcome.join(this.#check(part, node));
    for (const keyword of ['anyOf', 'oneOf']) {
      if (!schema.parts.has(keyword)) continue;
      joinBranches(
        keyword,
        schema.list(keyword).map((part) => this.#check(part, node)),
        node,
        outcome,
      );
    }
    const not = schema.part('not');
    if (not && this.accepts(not, node)) outcome.refuse(node, 'The schema excludes this value with "not".');
    const test = schema.part('if');
    if (test === undefined) return;
    const tested = this.#check(test, node);
    if (tested.isValid) outcome.join(tested);
    const next = schema.part(tested.isValid ? 'then' : 'else');
    if (next) outcome.join(this.#check(next, node));
  }

  #string(schema: Subschema, node: JsonString, outcome: Outcome): void {
    this.budget.spend(node.value.length / 20);
    const [pattern] = schema.texts('pattern');
    if (pattern !== undefined && this.patterns.matches(pattern, node.value) === false) {
      outcome.refuse(node, `Expected a string that matches ${pattern}`);
    }
    const [name = ''] = schema.texts('format');
    const format = formats.get(name);
    if (format && !format.shape.test(node.value))
      outcome.refuse(node, `Expected the format ${name}, such as "${format.example}".`);
  }

  #array(schema: Subschema, node: JsonArray, outcome: Outcome): void {
    this.budget.spend(node.items.length);
    this.#contains(schema, node, outcome);
    const unique = schema.values.get('uniqueItems');
    const seen = new Set<string>();
    for (const [index, item] of node.items.entries()) {
      const rest = outcome.evaluated.has(item) ? undefined : schema.part('unevaluatedItems');
      const part = schema.part('prefixItems', String(index)) ?? schema.part('items') ?? rest;
      if (part) this.#child(part, item, outcome);
      if (unique?.type !== 'boolean' || !unique.value) continue;
      const identity = this.identity(item);
      if (seen.has(identity)) outcome.refuse(item, 'This item appears twice. Items must be unique.');
      seen.add(identity);
    }
  }

  #contains(schema: Subschema, node: JsonArray, outcome: Outcome): void {
    const wanted = schema.part('contains');
    if (wanted === undefined) return;
    const found = node.items.filter((item) => this.accepts(wanted, item));
    for (const item of found) outcome.evaluated.add(item);
    const least = schema.number('minContains') ?? 1;
    const most = schema.number('maxContains') ?? found.length;
    if (found.length < least) outcome.refuse(node, `At least ${least} of the items must match "contains".`);
    if (found.length > most) outcome.refuse(node, `At most ${most} of the items may match "contains".`);
  }

  #object(schema: Subschema, node: JsonObject, outcome: Outcome): void {
    const members = new Map(node.members.map((member) => [member.name.value, member]));
    const required = schema.texts('required');
    this.budget.spend(node.members.length + required.length);
    for (const name of required) {
      if (!members.has(name)) outcome.refuse(node, `The required property "${name}" is missing.`);
    }
    for (const name of members.keys()) {
      for (const part of dependentKeywords.flatMap((keyword) => schema.part(keyword, name) ?? [])) {
        outcome.join(this.#check(part, node));
      }
    }
    for (const member of members.values()) this.#property(schema, member, outcome);
  }

  #property(schema: Subschema, { name, value }: JsonMember, outcome: Outcome): void {
    for (const names of schema.list('propertyNames')) outcome.add(this.#check(names, name).problems);
    const parts = this.#declared(schema, name.value);
    const rest = outcome.evaluated.has(value) ? undefined : schema.part('unevaluatedProperties');
    const other = schema.part('additionalProperties') ?? rest;
    for (const part of parts.length === 0 && other ? [other] : parts) {
      if (part.isFalse)
        outcome.refuse(name, `The schema has no property "${name.value}". Remove or rename it.`);
      else this.#child(part, value, outcome);
    }
  }

  #declared(schema: Subschema, name: string): readonly Subschema[] {
    const matching = [...(schema.parts.get('patternProperties') ?? [])].flatMap(([pattern, part]) => {
      const matches = this.patterns.matches(pattern, name);
      return matches === undefined ? anything : matches ? part : [];
    });
    return matching.concat(schema.part('properties', name) ?? []);
  }

  #child(schema: Subschema, node: JsonNode, outcome: Outcome): void {
    outcome.evaluated.add(node);
    outcome.add(this.#check(schema, node).problems);
  }
}

/** When no branch fits, the problems are those of the nearest one. */
function joinBranches(keyword: string, branches: readonly Outcome[], node: JsonNode, outcome: Outcome): void {
  const valid = branches.filter(({ isValid }) => isValid);
  for (const branch of valid) outcome.join(branch);
  if (valid.length > 1 && keyword === 'oneOf') {
    outcome.refuse(node, `The value matches ${valid.length} schemas of "oneOf". It must match exactly one.`);
  }
  if (valid.length > 0) return;
  const [nearest] = branches
    .filter(({ expectedTypes }) => expectedTypes === undefined)
    .sort((one, other) => one.problems.length - other.problems.length);
  if (nearest) outcome.join(nearest);
  else outcome.refuseType(node, [...new Set(branches.flatMap(({ expectedTypes }) => expectedTypes ?? []))]);
}

function measure(node: JsonNode): readonly [what: string, size: number | bigint] {
  if (node.type === 'string') return ['The length', [...node.value].length];
  if (node.type === 'array') return ['The number of items', node.items.length];
  if (node.type === 'object') return ['The number of properties', node.members.length];
  return ['The number', node.type === 'number' ? node.value : 0];
}
