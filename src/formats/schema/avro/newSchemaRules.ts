/**
 * The rules that Apache Avro's Java parser applies to a new schema in Confluent's registry, in addition to
 * those of `parseSchema.ts`. A schema that breaks them can still be used for reading and writing.
 */
import { getMember, type JsonNode, type JsonObject, type JsonString, printJson } from '../exactJson.ts';
import { stringValue, withLineNumber } from '../jsonText.ts';
import { SchemaError, type SchemaProblem, type SchemaReference, schemaLimits } from '../schema.ts';
import { parseAvroDeclarations } from './parseSchema.ts';
import { formatAlternatives } from './scalars.ts';
import {
  type AvroField,
  type AvroRecord,
  type AvroType,
  avroTypeName,
  primitives,
  withoutNamespace,
} from './types.ts';

/** More problems than this would not help the user. */
const maxProblems = 100;
/** The largest array in Java. */
const maxFixedBytes = 2 ** 31 - 9;
const numberText = /^[+-]?(?:NaN|Infinity|(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?)$/;

/** @throws {SchemaError} If the schema cannot be used at all. */
export function findNewSchemaProblems(
  text: string,
  references: readonly SchemaReference[],
): readonly SchemaProblem[] {
  const checker = new RuleChecker();
  for (const [node, type] of parseAvroDeclarations(text, references)) checker.check(node, type);
  return checker.problems
    .sort((a, b) => a.start - b.start)
    .slice(0, maxProblems)
    .map((problem) => ({ ...problem, message: withLineNumber(problem, text), onlyIfNew: true }));
}

class RuleChecker {
  readonly problems: SchemaProblem[] = [];
  /** Caches the checks of default values. Otherwise nested unions would be tried repeatedly. */
  readonly #checkedValues = new Map<JsonNode, Map<AvroType, boolean>>();
  #stepCount = 0;

  /** @param node The JSON object that declares the type. */
  check(node: JsonNode, type: AvroType): void {
    const keyword = getMember(node, 'type') ?? node;
    if (keyword.type !== 'string') {
      this.#report(keyword, '"type" must be a name here. Remove the object around this type');
      return;
    }
    if (!('name' in type) || !/^(?:record|error|enum|fixed)$/.test(keyword.value)) return;
    this.#checkTypeName(node, type.name);
    // Java checks neither the namespace of an alias nor the aliases of a field.
    for (const alias of this.#readAliases(node)) this.#checkName(alias, withoutNamespace(alias.value));
    if (type.type === 'enum') this.#checkEnum(node);
    if (type.type === 'fixed' && type.size > maxFixedBytes)
      this.#report(getMember(node, 'size') ?? node, `"size" must be at most ${maxFixedBytes}`);
    if (type.type !== 'record') return;
    const fieldNodes = items(getMember(node, 'fields'));
    for (const [index, field] of type.fields.entries()) this.#checkField(fieldNodes[index] ?? node, field);
  }

  #checkTypeName(node: JsonNode, fullName: string): void {
    const name = getMember(node, 'name') ?? node;
    if (primitives.some((primitive) => primitive === fullName))
      this.#report(name, `"${fullName}" is the name of a primitive type. Use another name`);
    const namespace = getMember(node, 'namespace');
    const parts = (stringValue(name) ?? '').split('.');
    // A leading dot selects the empty namespace.
    for (const part of parts.length === 2 && parts[0] === '' ? parts.slice(1) : parts)
      this.#checkName(name, part);
    if (parts.length > 1 || namespace?.type !== 'string' || namespace.value === '') return;
    for (const part of namespace.value.split('.')) this.#checkName(namespace, part);
  }

  #checkName(node: JsonNode, name = stringValue(node)): void {
    if (name !== undefined && /^[A-Za-z_]\w*$/.test(name)) return;
    const rule = 'Use only the letters A to Z and a to z, digits and "_", and do not start with a digit';
    this.#report(node, `${excerpt(node)} is not a valid name. ${rule}`);
  }

  #readAliases(node: JsonNode): readonly JsonString[] {
    const list = getMember(node, 'aliases');
    const aliases = items(list).filter((alias) => alias.type === 'string');
    if (list !== undefined && (list.type !== 'array' || aliases.length < list.items.length))
      this.#report(list, '"aliases" must be a list of names');
    return aliases;
  }

  #checkEnum(node: JsonNode): void {
    const list = getMember(node, 'symbols') ?? node;
    if (list.type !== 'array') this.#report(list, '"symbols" must be a list');
    const symbols = new Set<string | undefined>();
    for (const symbol of items(list)) {
      if (symbols.has(stringValue(symbol)))
        this.#report(symbol, `the symbol ${excerpt(symbol)} appears twice. Remove one`);
      else this.#checkName(symbol);
      symbols.add(stringValue(symbol));
    }
    const fallback = getMember(node, 'default');
    if (fallback?.type === 'string' && !symbols.has(fallback.value))
      this.#report(fallback, `the default ${excerpt(fallback)} is not a symbol of the enum. Use one of them`);
  }

  #checkField(node: JsonNode, { name, type, default: value }: AvroField): void {
    this.#checkName(getMember(node, 'name') ?? node);
    this.#readAliases(node);
    const order = getMember(node, 'order');
    if (order !== undefined && !/^(?:ascending|descending|ignore)$/i.test(stringValue(order) ?? ''))
      this.#report(order, '"order" must be "ascending", "descending" or "ignore"');
    if (value === undefined || this.#isValidDefault(type, value, 0)) return;
    const expected = formatAlternatives((type.type === 'union' ? type.branches : [type]).map(avroTypeName));
    const hint = value.type === 'null' ? 'To allow null, use a union with "null"' : 'Change or remove it';
    this.#report(
      value,
      `the default ${excerpt(value)} of the field ${name} does not fit ${expected}. ${hint}`,
    );
  }

  /** Java converts a string to a number only if the field itself is a float or double. */
  #isValidDefault(type: AvroType, value: JsonNode, depth: number): boolean {
    const isFloat = type.type === 'float' || type.type === 'double';
    return (isFloat && numberText.test(stringValue(value) ?? '')) || this.#fits(type, value, depth);
  }

  /** The length of a `fixed` value and the symbol of an enum are not checked, as in Java. */
  #fits(type: AvroType, value: JsonNode, depth: number): boolean {
    if (++this.#stepCount > schemaLimits.nodes || depth > 3 * schemaLimits.depth)
      throw new SchemaError('Invalid Avro schema: its defaults are too large or too deeply nested to check.');
    switch (type.type) {
      case 'null':
      case 'boolean':
        return value.type === type.type;
      case 'int':
      case 'long':
        return isInteger(value, type.type === 'int' ? 32 : 64);
      case 'float':
      case 'double':
        return value.type === 'number';
      case 'array':
        return value.type === 'array' && value.items.every((item) => this.#fits(type.items, item, depth + 1));
      case 'map':
        return (
          value.type === 'object' &&
          value.members.every((member) => this.#fits(type.values, member.value, depth + 1))
        );
      case 'union':
        return type.branches.some((branch) => this.#fits(branch, value, depth + 1));
      case 'record':
        return value.type === 'object' && this.#fitsRecord(type, value, depth + 1);
      default:
        return value.type === 'string';
    }
  }

  #fitsRecord(type: AvroRecord, value: JsonObject, depth: number): boolean {
    const results = this.#checkedValues.get(value) ?? new Map<AvroType, boolean>();
    const cached = results.get(type);
    if (cached !== undefined) return cached;
    // A default that contains itself never ends, so it does not fit.
    this.#checkedValues.set(value, results.set(type, false));
    const members = new Map(value.members.map((member) => [member.name.value, member.value]));
    const fits = type.fields.every((field) => {
      const member = members.get(field.name);
      if (member !== undefined) return this.#fits(field.type, member, depth);
      return field.default !== undefined && this.#isValidDefault(field.type, field.default, depth);
    });
    results.set(type, fits);
    return fits;
  }

  #report({ start, end }: JsonNode, message: string): void {
    if (this.problems.at(-1)?.start === start) return;
    this.problems.push({ start, end, message: `Invalid Avro schema: ${message}.` });
  }
}

function isInteger(node: JsonNode, bits: number): boolean {
  if (node.type !== 'number' || !/^-?\d+$/.test(node.text)) return false;
  return BigInt.asIntN(bits, BigInt(node.text)) === BigInt(node.text);
}

function items(node: JsonNode | undefined): readonly JsonNode[] {
  return node?.type === 'array' ? node.items : [];
}

function excerpt(node: JsonNode): string {
  const text = printJson(node);
  return text.length > 60 ? `${text.slice(0, 60)}…` : text;
}
