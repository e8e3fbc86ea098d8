/** Describes the JSON that System.Text.Json or Json.NET reads into a C# type. */
import { readName } from '../../code/languages/csharp/csharpNodes.ts';
import { findChild, textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { listChildren } from '../dynamic/expressions.ts';
import type { Sources } from '../dynamic/sources.ts';
import { anyType, createUnknown, describeGeneric, stringType } from '../dynamic/typeAlgebra.ts';
import { type CodeField, listCaseVariants } from '../interpreter/describeUse.ts';
import { type Bindings, type TypeUse, useType } from '../interpreter/value.ts';
import type { PayloadType } from '../payloadType.ts';
import { findAttribute, readArgument, readConstraints } from './attributes.ts';
import {
  type CsharpClass,
  type CsharpClasses,
  hasModifier,
  listEnumMembers,
  listMembers,
} from './csharpClasses.ts';
import {
  findEnumPolicy,
  findNamingPolicy,
  type JsonOptions,
  type NamingPolicy,
  readJsonOptions,
} from './jsonOptions.ts';
import { listBaseTypes, listTypeArguments, readCsharpSignature } from './readCsharpConstruct.ts';

const knownTypes: readonly (readonly [RegExp, PayloadType])[] = [
  [/^[sS]tring$/, stringType],
  [/^sbyte$/, { kind: 'integer', maximum: 127 }],
  [/^byte$/, { kind: 'integer', maximum: 255 }],
  [/^(?:short|Int16)$/, { kind: 'integer', maximum: 32_767 }],
  [/^(?:ushort|UInt16)$/, { kind: 'integer', maximum: 65_535 }],
  [/^(?:u?(?:int|long)|U?Int(?:32|64))$/, { kind: 'integer' }],
  [/^(?:float|[dD]ouble|[dD]ecimal|Single)$/, { kind: 'number' }],
  [/^(?:bool|Boolean)$/, { kind: 'boolean' }],
  [/^(?:[oO]bject|dynamic|Json(?:Element|Node|Document)|JToken)$/, anyType],
  [/^(?:JsonObject|JObject)$/, { kind: 'map', value: anyType }],
  [/^Guid$/, { kind: 'string', format: 'uuid' }],
  [/^DateTime(?:Offset)?$/, { kind: 'string', format: 'date-time' }],
  [/^DateOnly$/, { kind: 'string', format: 'date' }],
  [/^(?:TimeOnly|TimeSpan)$/, { kind: 'string', format: 'local-time' }],
  [/^Uri$/, { kind: 'string', format: 'uri' }],
  [/^byte\[\]$/, { kind: 'string', format: 'byte' }],
];
const listType =
  /^I?(?:ReadOnly|Immutable|Hash|Sorted|Linked)?(?:List|Collection|Enumerable|Set|Array|Queue)$/;

export class CsharpJsonTypes {
  readonly #classes: CsharpClasses;
  readonly #sources: Sources;
  readonly #options: JsonOptions | undefined;

  constructor(classes: CsharpClasses, sources: Sources, serializer: string) {
    this.#classes = classes;
    this.#sources = sources;
    this.#options = readJsonOptions(serializer);
  }

  /** Returns undefined if the options are unknown, or if the caller selects the actual type. */
  readMessage({ node, bindings }: TypeUse): PayloadType | undefined {
    const names = node.descendants(['identifier']).map(({ text }) => text);
    if (!this.#options || names.some((name) => bindings.has(name) && !bindings.get(name))) return undefined;
    const declaration = this.#classes.findClass({ node, bindings })?.node;
    if (declaration?.type === 'interface_declaration' || readName(node) === 'Type') return undefined;
    return this.#read(node, bindings, this.#options);
  }

  #read(typeNode: SyntaxNode | undefined, bindings: Bindings, options: JsonOptions): PayloadType {
    const use = useType(typeNode, bindings);
    return (
      (use && this.#sources.step(() => this.#readUse(use, options))) ?? createUnknown(typeNode?.text ?? '')
    );
  }

  #readUse({ node, bindings }: TypeUse, options: JsonOptions): PayloadType {
    const name = readName(node);
    const known = knownTypes.find(([pattern]) => pattern.test(name))?.[1];
    if (known !== undefined) return known;
    if (node.type === 'nullable_type') return this.#read(node.field('type'), bindings, options);
    if (node.type === 'array_type')
      return { kind: 'list', item: this.#read(node.field('type'), bindings, options) };
    const args = listTypeArguments(node).map((argument) => this.#read(argument, bindings, options));
    const [first, second] = args;
    if (first && name === 'Nullable') return first;
    if (first && listType.test(name)) return { kind: 'list', item: first };
    if (second && name.endsWith('Dictionary')) return { kind: 'map', key: first, value: second };
    const fullName = describeGeneric(name, args, '<>');
    const resolve = () => {
      const declared = this.#classes.findClass({ node, bindings });
      const type = declared && this.#readDeclared(declared, fullName, options);
      return (
        declared &&
        type && { type, declaration: this.#sources.locate(declared.node.field('name') ?? declared.node) }
      );
    };
    return { kind: 'reference', name: fullName, resolve };
  }

  #readDeclared(declared: CsharpClass, name: string, options: JsonOptions): PayloadType | undefined {
    const { node, parts, bindings } = declared;
    const converter = findAttribute(node, 'JsonConverter')?.text;
    const toEnumName = findEnumPolicy(converter ?? '');
    // A custom converter can read any representation.
    if (converter !== undefined && toEnumName === undefined) return undefined;
    if (node.type === 'enum_declaration') return readEnum(node, options.toEnumName ?? toEnumName, options);
    const strategy = options.isJsonNet
      ? readArgument(findAttribute(node, 'JsonObject'), 'NamingStrategyType')
      : undefined;
    const toPropertyName = findNamingPolicy(strategy ?? '') ?? options.toPropertyName;
    const members = parts.flatMap((part) => listDataMembers(part, options));
    const isExtension = (member: SyntaxNode) => findAttribute(member, 'JsonExtensionData') !== undefined;
    return {
      kind: 'object',
      name,
      parents: parts
        .flatMap(listBaseTypes)
        .filter((base) => !/^I[A-Z]/.test(readName(base)))
        .map((base) => this.#read(base, bindings, options)),
      fields: members
        .filter((member) => !isExtension(member))
        .map((member) => this.#readField(member, bindings, options, toPropertyName)),
      isOpen: members.some(isExtension),
    };
  }

  #readField(member: SyntaxNode, bindings: Bindings, options: JsonOptions, toName: NamingPolicy): CodeField {
    const variable = findChild(member, 'variable_declaration');
    const codeName = textAt(variable?.named[1] ?? member, 'name');
    const typeNode = (variable ?? member).field('type');
    const converter = findAttribute(member, 'JsonConverter')?.text;
    const toEnumName = findEnumPolicy(converter ?? '');
    const type =
      converter !== undefined && toEnumName === undefined
        ? createUnknown(typeNode?.text ?? '')
        : this.#read(typeNode, bindings, { ...options, toEnumName: toEnumName ?? options.toEnumName });
    // Each library ignores the attributes of the other.
    const property = findAttribute(member, options.isJsonNet ? 'JsonProperty' : 'JsonPropertyName');
    const contractName = options.isJsonNet
      ? readArgument(findAttribute(member, 'DataMember'), 'Name')
      : undefined;
    const name =
      readArgument(property, 0) ?? readArgument(property, 'PropertyName') ?? contractName ?? toName(codeName);
    const isRequired =
      (hasModifier(member, 'required') && !options.isJsonNet && typeNode?.type !== 'nullable_type') ||
      ['JsonRequired', 'Required'].some((attribute) => findAttribute(member, attribute)) ||
      readArgument(property, 'Required') === 'Required.Always';
    const aliases = options.ignoresCase ? listCaseVariants(name) : undefined;
    return { name, codeName, type, isRequired, aliases, constraints: readConstraints(member, type) };
  }
}

function readEnum(
  node: SyntaxNode,
  toName: NamingPolicy | undefined,
  { isJsonNet }: JsonOptions,
): PayloadType {
  const members = listEnumMembers(node);
  const numbers = members.map(({ number }) => number);
  const names = members.map(({ node: member, name }) => {
    const renamed = isJsonNet
      ? readArgument(findAttribute(member, 'EnumMember'), 'Value')
      : readArgument(findAttribute(member, 'JsonStringEnumMemberName'), 0);
    return renamed ?? toName?.(name) ?? name;
  });
  if (members.length === 0) return { kind: 'integer' };
  if (toName !== undefined) return { kind: 'enum', values: names };
  if (numbers.some(Number.isNaN) || findAttribute(node, 'Flags')) return { kind: 'integer' };
  // Json.NET also reads names without a converter.
  return { kind: 'enum', values: isJsonNet ? [...numbers, ...names] : numbers };
}

/** Returns a record's parameters, and the properties and fields that the serializer can set. */
function listDataMembers(declaration: SyntaxNode, options: JsonOptions): readonly SyntaxNode[] {
  const primary = listChildren(findChild(declaration, 'parameter_list'));
  const constructors = listMembers(declaration).filter(({ type }) => type === 'constructor_declaration');
  const parameterNames = [declaration, ...constructors]
    .flatMap((callable) => readCsharpSignature(callable).parameters)
    .map(({ name }) => name.toLowerCase());
  const members = listMembers(declaration).filter((member) => {
    if (hasModifier(member, 'static') || hasModifier(member, 'const')) return false;
    const isIncluded =
      findAttribute(member, options.isJsonNet ? 'JsonProperty' : 'JsonInclude') !== undefined;
    if (!isIncluded && !hasModifier(member, 'public')) return false;
    if (member.type === 'field_declaration') return isIncluded || options.includesFields;
    if (member.type !== 'property_declaration') return false;
    const isStored = /\b(?:get;|set\b|init\b)/.test(textAt(member, 'accessors'));
    return isStored || parameterNames.includes(textAt(member, 'name').toLowerCase());
  });
  // A parameter that a record passes to its parent is the parent's property.
  const passed =
    findChild(declaration, 'base_list')
      ?.descendants(['argument'])
      .map(({ text }) => text) ?? [];
  const positional =
    declaration.type === 'record_declaration'
      ? primary.filter((parameter) => !passed.includes(textAt(parameter, 'name')))
      : [];
  return [...positional, ...members].filter((member) => {
    const ignore = findAttribute(member, 'JsonIgnore');
    return ignore === undefined || /WhenWriting|Never/.test(ignore.text);
  });
}
