/**
 * The text of an Avro schema becomes types. Odd names such as `my-order` are taken as they are: such schemas
 * stand in registries. What others made wrong, and Avro ignores, is ignored here too: a logical type that
 * does not fit its type.
 */
import { type JsonNode, type JsonString, memberOf, parseJson, printJson } from '../exactJson.ts';
import { textOf } from '../jsonText.ts';
import { limits, SchemaError, type SchemaReference, type TextPlace } from '../schema.ts';
import { logicalTypeOf } from './logicalTypes.ts';
import { type AvroField, type AvroRecord, type AvroType, nameOfType, primitives } from './types.ts';

/**
 * @throws {SchemaError} when the text is no Avro schema, or uses a type that neither it nor a reference has
 */
export function parseAvroSchema(text: string, references: readonly SchemaReference[]): AvroType {
  return new SchemaParser(references).parse(text);
}

interface Scope {
  /** The namespace of names without one. */
  readonly space: string;
  /** What this text has defined, by full names. */
  readonly defined: Map<string, JsonNode>;
}

interface Named {
  readonly name: string;
  readonly aliases: readonly string[];
}

/** Each value of a union is compared with each branch. */
const maxBranches = 1000;

class SchemaParser {
  readonly #types = new Map<string, AvroType>();
  /** Those that no type was looked for in yet. */
  readonly #references: SchemaReference[];
  /** The records and fields around, for messages. */
  readonly #path: string[] = [];
  #depth = 0;
  /** While a reference is read: where the schema's own text uses it. */
  #use: TextPlace | undefined;

  constructor(references: readonly SchemaReference[]) {
    this.#references = [...references];
  }

  parse(text: string): AvroType {
    const { node, problem } = parseJson(text);
    if (problem !== undefined) this.#fail(problem.message, problem);
    return this.#type(node, { space: '', defined: new Map() });
  }

  #type(node: JsonNode, scope: Scope): AvroType {
    if (++this.#depth > limits.depth) this.#fail(`more than ${limits.depth} nested types`, node);
    const type = this.#anyType(node, scope);
    this.#depth--;
    return type;
  }

  #anyType(node: JsonNode, scope: Scope): AvroType {
    if (node.type === 'string') return this.#named(node, scope.space);
    if (node.type === 'array')
      return this.#union(
        node,
        node.items.map((item) => this.#type(item, scope)),
      );
    if (node.type !== 'object') this.#fail('expected a type: a name, a list or an object', node);
    const type = memberOf(node, 'type');
    if (type === undefined) this.#fail('"type" is missing', node);
    if (type.type !== 'string') return this.#type(type, scope);
    switch (type.value) {
      case 'array':
        return { type: 'array', items: this.#type(this.#member(node, 'items'), scope) };
      case 'map':
        return { type: 'map', values: this.#type(this.#member(node, 'values'), scope) };
      case 'record':
      case 'error':
      case 'enum':
      case 'fixed':
        return this.#definition(node, type.value, scope);
      default: {
        const found = this.#named(type, scope.space);
        const logical = logicalTypeOf(node, found.type);
        return logical === undefined || 'name' in found ? found : ({ ...found, logical } as AvroType);
      }
    }
  }

  #union(node: JsonNode, branches: readonly AvroType[]): AvroType {
    if (branches.some((branch) => branch.type === 'union'))
      this.#fail('a union directly contains another union', node);
    if (branches.length > maxBranches) this.#fail(`a union has more than ${maxBranches} branches`, node);
    const names = branches.map(nameOfType);
    const twice = names.find((name, index) => names.indexOf(name) !== index);
    if (twice !== undefined) this.#fail(`a union contains ${twice} twice`, node);
    return { type: 'union', branches };
  }

  #named(node: JsonString, space: string): AvroType {
    const name = node.value;
    const primitive = primitives.find((known) => known === name);
    if (primitive !== undefined) return { type: primitive };
    const full = fullName(name, space);
    for (;;) {
      const found = this.#types.get(full) ?? this.#types.get(name);
      if (found !== undefined) return found;
      const same = this.#references.findIndex((one) => one.name === full || one.name === name);
      const [reference] = this.#references.splice(Math.max(same, 0), 1);
      if (reference === undefined)
        this.#fail(`unknown type ${JSON.stringify(name)}. Define it, or add a reference to its schema`, node);
      this.#path.push(reference.name);
      const use = this.#use;
      this.#use ??= node;
      this.parse(reference.text);
      this.#use = use;
      this.#path.pop();
    }
  }

  #definition(node: JsonNode, type: 'record' | 'error' | 'enum' | 'fixed', around: Scope): AvroType {
    const name = fullName(this.#text(node, 'name'), textOf(memberOf(node, 'namespace')) ?? around.space);
    const other = around.defined.get(name);
    // Apache Avro accepts one definition twice.
    if (other && printJson(other) !== printJson(node))
      this.#fail(`${name} has two different definitions`, this.#member(node, 'name'));
    around.defined.set(name, node);
    const space = name.slice(0, Math.max(0, name.lastIndexOf('.')));
    const aliases = textsOf(memberOf(node, 'aliases')).map((alias) => fullName(alias, space));
    this.#path.push(name);
    let made: AvroType;
    if (type === 'enum') made = this.#enum(node, { name, aliases });
    else if (type === 'fixed') made = this.#fixed(node, { name, aliases });
    else made = this.#record(node, { name, aliases }, { ...around, space });
    this.#path.pop();
    this.#types.set(name, made);
    return made;
  }

  #enum(node: JsonNode, named: Named): AvroType {
    const symbols = textsOf(this.#member(node, 'symbols'));
    const indexes = new Map(symbols.map((symbol, index) => [symbol, index]));
    return { type: 'enum', ...named, symbols, indexes, default: textOf(memberOf(node, 'default')) };
  }

  #fixed(node: JsonNode, named: Named): AvroType {
    const size = this.#member(node, 'size');
    if (size.type !== 'number' || typeof size.value !== 'number' || !/^\d+$/.test(size.text)) {
      this.#fail('"size" must be a whole number', size);
    }
    return { type: 'fixed', ...named, size: size.value, logical: logicalTypeOf(node, 'fixed', size.value) };
  }

  #record(node: JsonNode, named: Named, scope: Scope): AvroType {
    const record: AvroRecord = { type: 'record', ...named, fields: [] };
    this.#types.set(named.name, record);
    record.fields = this.#fields(node, scope);
    return record;
  }

  #fields(node: JsonNode, scope: Scope): readonly AvroField[] {
    const list = this.#member(node, 'fields');
    if (list.type !== 'array') this.#fail('"fields" must be a list', list);
    const names = new Set<string>();
    return list.items.map((field) => {
      const name = this.#text(field, 'name');
      if (names.has(name)) this.#fail(`the field ${name} appears twice`, this.#member(field, 'name'));
      names.add(name);
      this.#path.push(name);
      const type = this.#type(this.#member(field, 'type'), scope);
      this.#path.pop();
      return {
        name,
        aliases: textsOf(memberOf(field, 'aliases')),
        type,
        default: memberOf(field, 'default'),
      };
    });
  }

  #member(node: JsonNode, name: string): JsonNode {
    return memberOf(node, name) ?? this.#fail(`"${name}" is missing`, memberOf(node, 'name') ?? node);
  }

  #text(node: JsonNode, name: string): string {
    return textOf(this.#member(node, name)) || this.#fail(`"${name}" must be text`, this.#member(node, name));
  }

  #fail(message: string, place: TextPlace): never {
    const where = this.#path.length > 0 ? `${this.#path.join(', ')}: ` : '';
    const end = message.endsWith('.') ? '' : '.';
    throw new SchemaError(`Invalid Avro schema: ${where}${message}${end}`, this.#use ?? place);
  }
}

export function fullName(name: string, space: string): string {
  return name.includes('.') || space === '' ? name : `${space}.${name}`;
}

function textsOf(node: JsonNode | undefined): readonly string[] {
  return node?.type === 'array' ? node.items.flatMap((item) => textOf(item) ?? []) : [];
}
