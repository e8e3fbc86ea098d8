/**
 * JSON of a person becomes Avro's bytes, or problems at their places. In a union a value stands plainly, and
 * then takes the first branch that fits, or in Avro's wrapper: `{"shop.Card": {…}}`.
 */
import {
  type JsonMember,
  type JsonNode,
  type JsonObject,
  type JsonPlace,
  objectNode,
  stringNode,
} from '../exactJson.ts';
import { type Encoded, limits, SchemaError, type SchemaProblem } from '../schema.ts';
import { AvroWriter } from './bytes.ts';
import { type AvroScalar, oneOf, realOf, writeScalar } from './scalars.ts';
import {
  type AvroField,
  type AvroMap,
  type AvroRecord,
  type AvroType,
  type AvroUnion,
  nameOfType,
  withoutNamespace,
} from './types.ts';

/** One way to read a value of a union. */
interface Choice {
  readonly branch: AvroType;
  /** The value, without the wrapper. */
  readonly node: JsonNode;
}

/** More are of no use to a person. */
const maxProblems = 100;
/** A value has two for each level of its JSON, where a union stands. Only defaults can have more. */
const maxDepth = 3 * limits.depth;
/** Enough for a value of any allowed size whose unions are small. */
const maxSteps = 5 * limits.nodes;

/** The messages of what it throws go on after "The value". */
export class Encoder {
  readonly #writer = new AvroWriter();
  #problems: SchemaProblem[] = [];
  /** What did not fit when it was tried: unions in unions would else be tried again and again. */
  readonly #misfits = new Map<JsonNode, Map<AvroType, readonly SchemaProblem[]>>();
  /** How many defaults stand around what is written. Their JSON knows no logical types and no wrappers. */
  #defaults = 0;
  #steps = 0;
  #depth = 0;

  /** @throws {SchemaError} when that takes too long */
  encode(type: AvroType, node: JsonNode): Encoded {
    this.#write(type, node);
    if (this.#problems.length > 0) return { problems: this.#problems.slice(0, maxProblems) };
    return { bytes: this.#writer.written() };
  }

  /**
   * The bytes of a field's default, which is a part of the schema.
   * @returns undefined when it does not fit
   */
  encodeDefault(type: AvroType, node: JsonNode): Uint8Array | undefined {
    this.#defaults++;
    const fits = this.#tryToWrite(type, node);
    this.#defaults--;
    const bytes = fits ? this.#writer.written() : undefined;
    this.#writer.cut(0);
    return bytes;
  }

  /**
   * A decoded value as it stands in a union: in a wrapper only where it would else be taken for another
   * branch.
   */
  inUnion(union: AvroUnion, branch: AvroType, node: JsonNode): JsonNode {
    for (const choice of this.#choices(union, node)) {
      if (choice.branch === branch && choice.node === node) return node;
      const fits = this.#tryToWrite(choice.branch, choice.node);
      this.#writer.cut(0);
      if (fits) break;
    }
    return objectNode([{ name: stringNode(nameOfType(branch)), value: node }]);
  }

  #write(type: AvroType, node: JsonNode): void {
    this.#count(1);
    if (++this.#depth > maxDepth) throw new SchemaError('has defaults that contain too many others');
    this.#writeParts(type, node);
    this.#depth--;
  }

  #writeParts(type: AvroType, node: JsonNode): void {
    switch (type.type) {
      case 'array':
        if (node.type !== 'array') this.#expected('a list', node);
        else this.#block(node.items, (item) => this.#write(type.items, item));
        return;
      case 'map':
        if (node.type !== 'object') this.#expected('an object', node);
        else this.#block(node.members, (member) => this.#entry(type, member));
        return;
      case 'record':
        if (node.type !== 'object') this.#expected(`an object with the fields of ${type.name}`, node);
        else this.#record(type, node);
        return;
      case 'union':
        this.#union(type, node);
        return;
      default:
        this.#scalar(type, node);
    }
  }

  #count(steps: number): void {
    this.#steps += steps;
    if (this.#steps > maxSteps) throw new SchemaError('has too many ways to fit its unions');
  }

  #scalar(type: AvroScalar, node: JsonNode): void {
    const expected = writeScalar(this.#writer, type, node, this.#defaults > 0);
    if (expected !== undefined) this.#expected(expected, node);
  }

  #entry(type: AvroMap, { name, value }: JsonMember): void {
    this.#scalar({ type: 'string' }, name);
    this.#write(type.values, value);
  }

  #block<T>(all: readonly T[], writeOne: (one: T) => void): void {
    if (all.length > 0) this.#writer.long(all.length);
    for (const one of all) {
      if (this.#problems.length > maxProblems) return;
      writeOne(one);
    }
    this.#writer.byte(0);
  }

  #record(type: AvroRecord, node: JsonObject): void {
    const given = new Map(node.members.map((member) => [member.name.value, member.value]));
    let known = 0;
    for (const field of type.fields) {
      const value = given.get(field.name);
      if (value === undefined) {
        this.#missing(field, node);
      } else {
        known++;
        this.#write(field.type, value);
      }
    }
    if (known === node.members.length) return;
    const names = new Set(type.fields.map((field) => field.name));
    for (const { name, value } of node.members) {
      if (!names.has(name.value)) {
        this.#problem(
          name,
          `${type.name} has no field ${JSON.stringify(name.value)}. Use ${oneOf([...names])}.`,
        );
      } else if (given.get(name.value) !== value) {
        this.#problem(name, `The field ${JSON.stringify(name.value)} appears twice. Remove one.`);
      }
    }
  }

  #missing(field: AvroField, { start }: JsonNode): void {
    const brace = { start, end: start + 1 };
    if (field.default === undefined) {
      this.#problem(brace, `The field "${field.name}" is missing, and it has no default.`);
      return;
    }
    this.#defaults++;
    const fits = this.#tryToWrite(field.type, field.default);
    this.#defaults--;
    if (!fits) this.#problem(brace, `The field "${field.name}" is missing, and its default does not fit.`);
  }

  #union(type: AvroUnion, node: JsonNode): void {
    const choices = this.#choices(type, node);
    const [first] = choices;
    if (first === undefined) {
      this.#expected(oneOf(type.branches.map(nameOfType)), node);
      return;
    }
    if (choices.length === 1) {
      this.#writer.long(type.branches.indexOf(first.branch));
      this.#write(first.branch, first.node);
      return;
    }
    for (const { branch, node: value } of choices) {
      const { length } = this.#writer;
      this.#writer.long(type.branches.indexOf(branch));
      if (this.#tryToWrite(branch, value)) return;
      this.#writer.cut(length);
    }
    // The branch with the fewest problems is most likely the one that was meant.
    const misfits = choices.map((choice) => this.#misfits.get(choice.node)?.get(choice.branch) ?? []);
    this.#problems.push(...misfits.reduce((best, next) => (next.length < best.length ? next : best)));
  }

  #choices(union: AvroUnion, node: JsonNode): readonly Choice[] {
    this.#count(union.branches.length);
    const plain = union.branches.filter((branch) => takes(branch, node)).map((branch) => ({ branch, node }));
    const [member, other] = node.type === 'object' && this.#defaults === 0 ? node.members : [];
    if (member === undefined || other !== undefined) return plain;
    const name = member.name.value;
    const wrapped =
      union.branches.find((branch) => nameOfType(branch) === name) ??
      union.branches.find((branch) => 'name' in branch && withoutNamespace(branch.name) === name);
    return wrapped === undefined ? plain : [{ branch: wrapped, node: member.value }, ...plain];
  }

  /** Writes a value that fits, and else nothing. */
  #tryToWrite(type: AvroType, node: JsonNode): boolean {
    const known = this.#misfits.get(node);
    if (known?.has(type)) return false;
    const { length } = this.#writer;
    const before = this.#problems;
    this.#problems = [];
    this.#write(type, node);
    const found = this.#problems;
    this.#problems = before;
    if (found.length === 0) return true;
    this.#writer.cut(length);
    this.#misfits.set(node, (known ?? new Map()).set(type, found));
    return false;
  }

  #expected(what: string, node: JsonNode): void {
    this.#problem(node, `Expected ${what}.`);
  }

  #problem({ start, end }: JsonPlace, message: string): void {
    this.#problems.push({ start, end, message });
  }
}

/** Whether a value may be of a type, by its looks alone. */
function takes(type: AvroType, node: JsonNode): boolean {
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
      return realOf(node) !== undefined;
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
