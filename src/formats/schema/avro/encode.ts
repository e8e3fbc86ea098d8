/**
 * Encodes JSON as Avro bytes, or returns problems with their positions. A union value can be wrapped with its
 * branch name, as in `{"shop.Card": {…}}`. A value without this wrapper uses the first matching branch
 * that rounds none of its numbers, or else the branch that rounds least.
 */

import {
  type JsonMember,
  type JsonNode,
  type JsonObject,
  type JsonRange,
  objectNode,
  stringNode,
} from '../exactJson.ts';
import { nameFields } from '../nameFields.ts';
import { type EncodeResult, SchemaError, type SchemaProblem, schemaLimits } from '../schema.ts';
import { AvroWriter } from './bytes.ts';
import { roundingLoss } from './rounding.ts';
import { type AvroScalar, formatAlternatives, parseFloatNode, writeScalar } from './scalars.ts';
import {
  type AvroField,
  type AvroMap,
  type AvroRecord,
  type AvroType,
  type AvroUnion,
  avroTypeName,
  withoutNamespace,
} from './types.ts';
import { isVariableScaleDecimal, withoutDecimalMember } from './variableScaleDecimal.ts';

/** One possible interpretation of a union value. */
interface UnionCandidate {
  readonly branch: AvroType;
  /** The value without its wrapper. */
  readonly node: JsonNode;
}

export interface EncoderOptions {
  /** True to reject an object that matches a union both as a wrapper and as a map or record. */
  readonly rejectsAmbiguousValues?: boolean;
}

/** More problems than this would not help the user. */
const maxProblems = 100;
/**
 * The maximum nesting depth while encoding. One level of JSON counts as at most two levels here, if its type
 * is a union. The JSON input therefore stays below this limit, and only nested default values can exceed it.
 */
const maxDepth = 3 * schemaLimits.depth;
/**
 * Limits the work for one value. It is enough for a value of the maximum size, as long as its unions have few
 * branches.
 */
const maxSteps = 5 * schemaLimits.nodes;

/**
 * Encodes values. The message of a thrown error has no subject, because the caller prefixes it with "The
 * value ".
 */
export class AvroEncoder {
  readonly #options: EncoderOptions;
  readonly #writer = new AvroWriter();
  #problems: SchemaProblem[] = [];
  /** Not part of `#problems`, because an outer union would then silently select another branch. */
  #ambiguity: SchemaProblem | undefined;
  /** True during `#matches`. Checking its nested unions too would double the work at each level. */
  #isMatching = false;
  /** Caches failed attempts. Otherwise nested unions would be tried repeatedly. */
  readonly #failedAttempts = new Map<JsonNode, Map<AvroType, readonly SchemaProblem[]>>();
  /** Caches the branches that were selected by comparing their rounding, for the same reason. */
  readonly #selections = new Map<JsonNode, Map<AvroUnion, UnionCandidate>>();
  /** The sum of `roundingLoss` for the branch that is being tried. Undefined outside such an attempt. */
  #loss: number | undefined;
  /**
   * Greater than 0 while a field's default value is being encoded. Default values use neither logical types
   * nor union wrappers.
   */
  #defaultDepth = 0;
  #stepCount = 0;
  #depth = 0;

  constructor(options: EncoderOptions = {}) {
    this.#options = options;
  }

  /** @throws {SchemaError} If encoding exceeds the step or depth limit. */
  encode(type: AvroType, node: JsonNode): EncodeResult {
    this.#write(type, node);
    if (this.#ambiguity !== undefined) this.#problems.push(this.#ambiguity);
    if (this.#problems.length > 0)
      return { problems: nameFields(node, this.#problems.slice(0, maxProblems)) };
    return { bytes: this.#writer.toBytes() };
  }

  /** Encodes a field's default from the schema. Returns undefined if it does not match the type. */
  encodeDefault(type: AvroType, node: JsonNode): Uint8Array | undefined {
    this.#defaultDepth++;
    const fits = this.#tryToWrite(type, node);
    this.#defaultDepth--;
    const bytes = fits ? this.#writer.toBytes() : undefined;
    this.#writer.truncate(0);
    return bytes;
  }

  /**
   * Returns the JSON for a decoded union value. The value is wrapped with its branch name if an earlier
   * branch matches it too, or if encoding it without the wrapper would select a later branch.
   * @param isRounded True if the branch does not hold the printed numbers exactly.
   */
  wrapUnionValue(union: AvroUnion, branch: AvroType, node: JsonNode, isRounded = false): JsonNode {
    const candidates = this.#unionCandidates(union, node);
    const first = candidates.find(
      (candidate) =>
        (candidate.branch === branch && candidate.node === node) ||
        this.#tryToWrite(candidate.branch, candidate.node),
    );
    const isFirst = first?.branch === branch && first.node === node;
    const isSelected =
      isFirst &&
      (!isRounded ||
        first === candidates.at(-1) ||
        this.#writeBestBranch(union, node, candidates)?.branch === branch);
    this.#writer.truncate(0);
    return isSelected ? node : objectNode([{ name: stringNode(avroTypeName(branch)), value: node }]);
  }

  #write(type: AvroType, node: JsonNode): void {
    this.#addSteps(1);
    if (++this.#depth > maxDepth) throw new SchemaError('has too many nested defaults');
    this.#writeParts(type, node);
    this.#depth--;
  }

  #writeParts(type: AvroType, node: JsonNode): void {
    switch (type.type) {
      case 'array':
        if (node.type !== 'array') this.#reportExpected('a list', node);
        else this.#writeBlock(node.items, (item) => this.#write(type.items, item));
        return;
      case 'map':
        if (node.type !== 'object') this.#reportExpected('an object', node);
        else this.#writeBlock(node.members, (member) => this.#writeMapEntry(type, member));
        return;
      case 'record':
        if (node.type !== 'object') this.#reportExpected(`an object with the fields of ${type.name}`, node);
        else if (isVariableScaleDecimal(type)) this.#writeVariableScaleDecimal(type, node);
        else this.#writeRecord(type, node);
        return;
      case 'union':
        this.#writeUnion(type, node);
        return;
      default:
        this.#writeScalar(type, node);
    }
  }

  #addSteps(steps: number): void {
    this.#stepCount += steps;
    if (this.#stepCount > maxSteps) throw new SchemaError('has too many possible matches for its unions');
  }

  #writeScalar(type: AvroScalar, node: JsonNode): void {
    const expected = writeScalar(this.#writer, type, node, this.#defaultDepth > 0);
    if (expected !== undefined) this.#reportExpected(expected, node);
    else if (this.#loss !== undefined && this.#defaultDepth === 0) this.#loss += roundingLoss(type, node);
  }

  #writeMapEntry(type: AvroMap, { name, value }: JsonMember): void {
    this.#writeScalar({ type: 'string' }, name);
    this.#write(type.values, value);
  }

  #writeBlock<T>(items: readonly T[], writeItem: (item: T) => void): void {
    if (items.length > 0) this.#writer.long(items.length);
    for (const item of items) {
      if (this.#problems.length > maxProblems) return;
      writeItem(item);
    }
    this.#writer.byte(0);
  }

  #writeRecord(type: AvroRecord, node: JsonObject): void {
    if (hasFieldsInOrder(type, node)) {
      for (let index = 0; index < type.fields.length; index++)
        this.#write((type.fields[index] as AvroField).type, (node.members[index] as JsonMember).value);
      return;
    }
    const values = new Map(node.members.map((member) => [member.name.value, member.value]));
    let matchedCount = 0;
    for (const field of type.fields) {
      const value = values.get(field.name);
      if (value === undefined) {
        this.#writeDefault(field, node);
      } else {
        matchedCount++;
        this.#write(field.type, value);
      }
    }
    if (matchedCount === node.members.length) return;
    const names = new Set(type.fields.map((field) => field.name));
    for (const { name, value } of node.members) {
      if (!names.has(name.value)) {
        this.#report(
          name,
          `${type.name} has no field ${JSON.stringify(name.value)}. Use ${formatAlternatives([...names])}.`,
        );
      } else if (values.get(name.value) !== value) {
        this.#report(name, `The field ${JSON.stringify(name.value)} appears twice. Remove one.`);
      }
    }
  }

  #writeVariableScaleDecimal(type: AvroRecord, node: JsonObject): void {
    const fields = withoutDecimalMember(node);
    if ('message' in fields) this.#problems.push(fields);
    else this.#writeRecord(type, fields);
  }

  #writeDefault(field: AvroField, { start }: JsonNode): void {
    const brace = { start, end: start + 1 };
    if (field.default === undefined) {
      this.#report(brace, `The field "${field.name}" is missing, and it has no default.`);
      return;
    }
    this.#defaultDepth++;
    const fits = this.#tryToWrite(field.type, field.default);
    this.#defaultDepth--;
    if (!fits) this.#report(brace, `The field "${field.name}" is missing, and its default does not fit.`);
  }

  #writeUnion(type: AvroUnion, node: JsonNode): void {
    const candidates = this.#unionCandidates(type, node);
    const [first] = candidates;
    if (first === undefined) {
      this.#reportExpected(formatAlternatives(type.branches.map(avroTypeName)), node);
      return;
    }
    if (this.#options.rejectsAmbiguousValues && first.node !== node) this.#checkWrapper(node, candidates);
    const selected = candidates.length === 1 ? first : this.#selections.get(node)?.get(type);
    if (selected !== undefined) {
      this.#writeBranch(type, selected);
      return;
    }
    if (this.#writeBestBranch(type, node, candidates) !== undefined) return;
    // The branch with the fewest problems is most likely the intended one.
    const failures = candidates.map(
      (candidate) => this.#failedAttempts.get(candidate.node)?.get(candidate.branch) ?? [],
    );
    this.#problems.push(...failures.reduce((best, next) => (next.length < best.length ? next : best)));
  }

  /** Records an ambiguity if the value matches both as a wrapper (the first candidate) and as itself. */
  #checkWrapper({ start, end }: JsonNode, [wrapped, ...others]: readonly UnionCandidate[]): void {
    if (this.#isMatching || this.#ambiguity !== undefined || wrapped === undefined) return;
    const plain = others.find((candidate) => this.#matches(candidate));
    if (plain === undefined || !this.#matches(wrapped)) return;
    this.#ambiguity = { start, end, message: describeAmbiguity(wrapped.branch, plain.branch) };
  }

  #matches({ branch, node }: UnionCandidate): boolean {
    const { length } = this.#writer;
    const outerLoss = this.#loss;
    this.#isMatching = true;
    const fits = this.#tryToWrite(branch, node);
    this.#isMatching = false;
    this.#writer.truncate(length);
    this.#loss = outerLoss;
    return fits;
  }

  #writeBranch(union: AvroUnion, { branch, node }: UnionCandidate): void {
    this.#writer.long(union.branches.indexOf(branch));
    this.#write(branch, node);
  }

  /** Writes and returns the matching candidate that rounds least. A wrapper's branch always has priority. */
  #writeBestBranch(
    union: AvroUnion,
    node: JsonNode,
    candidates: readonly UnionCandidate[],
  ): UnionCandidate | undefined {
    const { length } = this.#writer;
    const outerLoss = this.#loss;
    const outerAmbiguity = this.#ambiguity;
    let best: { readonly candidate: UnionCandidate; readonly loss: number } | undefined;
    for (const candidate of candidates) {
      this.#loss = 0;
      this.#writer.long(union.branches.indexOf(candidate.branch));
      const fits = this.#tryToWrite(candidate.branch, candidate.node);
      const loss = this.#loss;
      this.#loss = outerLoss;
      if (fits && loss === 0 && best === undefined) return candidate;
      this.#writer.truncate(length);
      this.#ambiguity = outerAmbiguity;
      if (fits && (best === undefined || loss < best.loss)) best = { candidate, loss };
      if (fits && (loss === 0 || candidate.node !== node)) break;
    }
    if (best === undefined) return undefined;
    this.#selections.set(node, (this.#selections.get(node) ?? new Map()).set(union, best.candidate));
    this.#writeBranch(union, best.candidate);
    return best.candidate;
  }

  #unionCandidates(union: AvroUnion, node: JsonNode): readonly UnionCandidate[] {
    this.#addSteps(union.branches.length);
    const plainCandidates = union.branches
      .filter((branch) => mayMatch(branch, node))
      .map((branch) => ({ branch, node }));
    const [member, other] = node.type === 'object' && this.#defaultDepth === 0 ? node.members : [];
    if (member === undefined || other !== undefined) return plainCandidates;
    const name = member.name.value;
    const wrappedBranch =
      union.branches.find((branch) => avroTypeName(branch) === name) ??
      union.branches.find((branch) => 'name' in branch && withoutNamespace(branch.name) === name);
    return wrappedBranch === undefined
      ? plainCandidates
      : [{ branch: wrappedBranch, node: member.value }, ...plainCandidates];
  }

  /** Writes the value if it matches the type. Otherwise writes nothing and returns false. */
  #tryToWrite(type: AvroType, node: JsonNode): boolean {
    const failuresByType = this.#failedAttempts.get(node);
    if (failuresByType?.has(type)) return false;
    const { length } = this.#writer;
    const outerProblems = this.#problems;
    this.#problems = [];
    this.#write(type, node);
    const problems = this.#problems;
    this.#problems = outerProblems;
    if (problems.length === 0) return true;
    this.#writer.truncate(length);
    this.#failedAttempts.set(node, (failuresByType ?? new Map()).set(type, problems));
    return false;
  }

  #reportExpected(expected: string, node: JsonNode): void {
    this.#report(node, `Expected ${expected}.`);
  }

  #report({ start, end }: JsonRange, message: string): void {
    this.#problems.push({ start, end, message });
  }
}

function describeAmbiguity(wrapped: AvroType, plain: AvroType): string {
  const [wrappedName, plainName] = [avroTypeName(wrapped), avroTypeName(plain)];
  const remedy = `To let its member select the branch ${wrappedName}, use the format avro(FILE) without a schema line.`;
  // The value probably has its wrapper already. A second wrapper would make the first a part of the data.
  if (wrapped === plain) return `This value has two meanings, because its member can also be data. ${remedy}`;
  return `This value has two meanings. For the branch ${plainName}, wrap it as {"${plainName}": …}. ${remedy}`;
}

/** The usual case, in which no member has to be looked up by name. */
function hasFieldsInOrder({ fields }: AvroRecord, { members }: JsonObject): boolean {
  return (
    fields.length === members.length && fields.every(({ name }, index) => name === members[index]?.name.value)
  );
}

/** Returns true if the value's JSON type is plausible for the Avro type, without checking its content. */
function mayMatch(type: AvroType, node: JsonNode): boolean {
  switch (type.type) {
    case 'null':
    case 'boolean':
    case 'array':
      return node.type === type.type;
    case 'int':
    case 'long':
      return node.type === 'number' || (node.type === 'string' && type.logical !== undefined);
    case 'float':
    case 'double':
      return parseFloatNode(node) !== undefined;
    case 'bytes':
    case 'fixed':
      return node.type === 'string' || (node.type === 'number' && type.logical?.name === 'decimal');
    case 'string':
    case 'enum':
      return node.type === 'string';
    case 'map':
    case 'record':
      return node.type === 'object';
    case 'union':
      return false;
  }
}
