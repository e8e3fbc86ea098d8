/**
 * Parses an Avro schema into types. Invalid names such as `my-order` are accepted, because registries contain
 * such schemas. `newSchemaRules.ts` reports them. As in Apache Avro, a logical type is ignored if it does
 * not match the underlying type.
 */
import { getMember, type JsonNode, type JsonString, printJson } from '../exactJson.ts';
import { stringValue, withLineNumber } from '../jsonText.ts';
import { SchemaError, type SchemaReference, schemaLimits, type TextRange } from '../schema.ts';
import { readLogicalType } from './logicalTypes.ts';
import { parseAvroJson, parseAvroJsonOrThrow } from './schemaJson.ts';
import { type AvroField, type AvroRecord, type AvroType, avroTypeName, primitives } from './types.ts';

/**
 * @throws {SchemaError} If the text is not an Avro schema, or uses a type that neither it nor a reference
 * defines.
 */
export function parseAvroSchema(text: string, references: readonly SchemaReference[]): AvroType {
  return new SchemaParser(text, references).parse();
}

/**
 * Returns the JSON objects that declare a type in the schema's own text, each with its type.
 * @throws {SchemaError} Like `parseAvroSchema`.
 */
export function parseAvroDeclarations(
  text: string,
  references: readonly SchemaReference[],
): ReadonlyMap<JsonNode, AvroType> {
  const parser = new SchemaParser(text, references);
  parser.parse();
  return parser.declarations;
}

interface ParseScope {
  /** The namespace for unqualified names. */
  readonly namespace: string;
  /** The definitions in the current text, by full name. */
  readonly defined: Map<string, JsonNode>;
}

interface TypeNames {
  readonly name: string;
  readonly aliases: readonly string[];
}

/** Limits the cost, because each union value is compared with every branch. */
const maxBranches = 1000;

class SchemaParser {
  readonly declarations = new Map<JsonNode, AvroType>();
  readonly #text: string;
  readonly #types = new Map<string, AvroType>();
  /** The references that have not been parsed yet. */
  readonly #references: SchemaReference[];
  /** The names of the enclosing records and fields, for error messages. */
  readonly #path: string[] = [];
  #depth = 0;
  /**
   * While a referenced schema is parsed, this is the position in the main schema where that reference is
   * used. Errors are reported there.
   */
  #referenceSite: TextRange | undefined;

  constructor(text: string, references: readonly SchemaReference[]) {
    this.#text = text;
    this.#references = [...references];
  }

  parse(): AvroType {
    return this.#parseType(parseAvroJsonOrThrow(this.#text), { namespace: '', defined: new Map() });
  }

  #parseReference(text: string): void {
    const { node, problem } = parseAvroJson(text);
    if (problem !== undefined) this.#fail(withLineNumber(problem, text), problem);
    this.#parseType(node, { namespace: '', defined: new Map() });
  }

  #parseType(node: JsonNode, scope: ParseScope): AvroType {
    if (++this.#depth > schemaLimits.depth) this.#fail(`more than ${schemaLimits.depth} nested types`, node);
    const type = this.#parseTypeNode(node, scope);
    this.#depth--;
    if (node.type === 'object' && this.#referenceSite === undefined) this.declarations.set(node, type);
    return type;
  }

  #parseTypeNode(node: JsonNode, scope: ParseScope): AvroType {
    if (node.type === 'string') return this.#resolveName(node, scope.namespace);
    if (node.type === 'array')
      return this.#createUnion(
        node,
        node.items.map((item) => this.#parseType(item, scope)),
      );
    if (node.type !== 'object') this.#fail('expected a type: a name, a list or an object', node);
    const type = getMember(node, 'type');
    if (type === undefined) this.#fail('"type" is missing', node);
    if (type.type !== 'string') return this.#parseType(type, scope);
    switch (type.value) {
      case 'array':
        return { type: 'array', items: this.#parseType(this.#requireMember(node, 'items'), scope) };
      case 'map':
        return { type: 'map', values: this.#parseType(this.#requireMember(node, 'values'), scope) };
      case 'record':
      case 'error':
      case 'enum':
      case 'fixed':
        return this.#parseDefinition(node, type.value, scope);
      default: {
        const resolved = this.#resolveName(type, scope.namespace);
        const logical = readLogicalType(node, resolved.type);
        return logical === undefined || 'name' in resolved
          ? resolved
          : ({ ...resolved, logical } as AvroType);
      }
    }
  }

  #createUnion(node: JsonNode, branches: readonly AvroType[]): AvroType {
    if (branches.some((branch) => branch.type === 'union'))
      this.#fail('a union directly contains another union', node);
    if (branches.length > maxBranches) this.#fail(`a union has more than ${maxBranches} branches`, node);
    const names = branches.map(avroTypeName);
    const duplicate = names.find((name, index) => names.indexOf(name) !== index);
    if (duplicate !== undefined) this.#fail(`a union contains ${duplicate} twice`, node);
    return { type: 'union', branches };
  }

  #resolveName(node: JsonString, namespace: string): AvroType {
    const name = node.value;
    const primitive = primitives.find((known) => known === name);
    if (primitive !== undefined) return { type: primitive };
    const qualifiedName = fullName(name, namespace);
    for (;;) {
      const resolved = this.#types.get(qualifiedName) ?? this.#types.get(name);
      if (resolved !== undefined) return resolved;
      const matchIndex = this.#references.findIndex(
        (candidate) => candidate.name === qualifiedName || candidate.name === name,
      );
      const [reference] = this.#references.splice(Math.max(matchIndex, 0), 1);
      if (reference === undefined)
        this.#fail(`unknown type ${JSON.stringify(name)}. Define it, or add a reference to its schema`, node);
      this.#path.push(reference.name);
      const outerSite = this.#referenceSite;
      this.#referenceSite ??= node;
      this.#parseReference(reference.text);
      this.#referenceSite = outerSite;
      this.#path.pop();
    }
  }

  #parseDefinition(
    node: JsonNode,
    type: 'record' | 'error' | 'enum' | 'fixed',
    outerScope: ParseScope,
  ): AvroType {
    const name = fullName(
      this.#requireString(node, 'name'),
      stringValue(getMember(node, 'namespace')) ?? outerScope.namespace,
    );
    const previousDefinition = outerScope.defined.get(name);
    // Apache Avro allows a definition to be repeated if it is identical.
    if (previousDefinition && printJson(previousDefinition) !== printJson(node))
      this.#fail(`${name} has two different definitions`, this.#requireMember(node, 'name'));
    outerScope.defined.set(name, node);
    const namespace = name.slice(0, Math.max(0, name.lastIndexOf('.')));
    const aliases = stringItems(getMember(node, 'aliases')).map((alias) => fullName(alias, namespace));
    this.#path.push(name);
    let parsed: AvroType;
    if (type === 'enum') parsed = this.#parseEnum(node, { name, aliases });
    else if (type === 'fixed') parsed = this.#parseFixed(node, { name, aliases });
    else parsed = this.#parseRecord(node, { name, aliases }, { ...outerScope, namespace });
    this.#path.pop();
    this.#types.set(name, parsed);
    return parsed;
  }

  #parseEnum(node: JsonNode, typeNames: TypeNames): AvroType {
    const symbols = stringItems(this.#requireMember(node, 'symbols'));
    const indexes = new Map(symbols.map((symbol, index) => [symbol, index]));
    return { type: 'enum', ...typeNames, symbols, indexes, default: stringValue(getMember(node, 'default')) };
  }

  #parseFixed(node: JsonNode, typeNames: TypeNames): AvroType {
    const size = this.#requireMember(node, 'size');
    if (size.type !== 'number' || typeof size.value !== 'number' || !/^\d+$/.test(size.text)) {
      this.#fail('"size" must be a whole number', size);
    }
    return {
      type: 'fixed',
      ...typeNames,
      size: size.value,
      logical: readLogicalType(node, 'fixed', size.value),
    };
  }

  #parseRecord(node: JsonNode, typeNames: TypeNames, scope: ParseScope): AvroType {
    const record: AvroRecord = { type: 'record', ...typeNames, fields: [] };
    this.#types.set(typeNames.name, record);
    record.fields = this.#parseFields(node, scope);
    return record;
  }

  #parseFields(node: JsonNode, scope: ParseScope): readonly AvroField[] {
    const list = this.#requireMember(node, 'fields');
    if (list.type !== 'array') this.#fail('"fields" must be a list', list);
    const names = new Set<string>();
    return list.items.map((field) => {
      const name = this.#requireString(field, 'name');
      if (names.has(name)) this.#fail(`the field ${name} appears twice`, this.#requireMember(field, 'name'));
      names.add(name);
      this.#path.push(name);
      const type = this.#parseType(this.#requireMember(field, 'type'), scope);
      this.#path.pop();
      return {
        name,
        aliases: stringItems(getMember(field, 'aliases')),
        type,
        default: getMember(field, 'default'),
      };
    });
  }

  #requireMember(node: JsonNode, name: string): JsonNode {
    return getMember(node, name) ?? this.#fail(`"${name}" is missing`, getMember(node, 'name') ?? node);
  }

  #requireString(node: JsonNode, name: string): string {
    return (
      stringValue(this.#requireMember(node, name)) ||
      this.#fail(`"${name}" must be text`, this.#requireMember(node, name))
    );
  }

  #fail(message: string, range: TextRange): never {
    const prefix = this.#path.length > 0 ? `${this.#path.join(', ')}: ` : '';
    const period = message.endsWith('.') ? '' : '.';
    const { start, end } = this.#referenceSite ?? range;
    const problem = { start, end, message: `Invalid Avro schema: ${prefix}${message}${period}` };
    throw new SchemaError(withLineNumber(problem, this.#text), { start, end });
  }
}

export function fullName(name: string, namespace: string): string {
  return name.includes('.') || namespace === '' ? name : `${namespace}.${name}`;
}

function stringItems(node: JsonNode | undefined): readonly string[] {
  return node?.type === 'array' ? node.items.flatMap((item) => stringValue(item) ?? []) : [];
}
