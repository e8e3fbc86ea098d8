/** Reads TypeScript types as the JSON that they describe. */
import { findChild, textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import {
  type Constant,
  functionTypes,
  getLastName,
  listChildren,
  listParameters,
  readCall,
  readEntries,
  readItems,
  readLiteral,
} from '../dynamic/expressions.ts';
import type { Sources } from '../dynamic/sources.ts';
import {
  anyType,
  type Constraints,
  createEnum,
  createField,
  createUnion,
  createUnknown,
  describeGeneric,
  expand,
  findField,
  flatten,
  noBindings,
  stringType,
  type TypeBindings,
} from '../dynamic/typeAlgebra.ts';
import type { Field, PayloadType } from '../payloadType.ts';
import { applyDecorators } from './classValidator.ts';
import { TypescriptNames } from './typescriptNames.ts';
import { applyUtilityType, builtInTypes, createRecord } from './utilityTypes.ts';
import { ZodSchemas } from './zodSchemas.ts';

export class TypescriptTypes {
  readonly sources: Sources;
  readonly names: TypescriptNames;
  readonly zod = new ZodSchemas(this);

  constructor(sources: Sources) {
    this.sources = sources;
    this.names = new TypescriptNames(sources);
  }

  /** Reads a type, or an expression that names a class. */
  read(node: SyntaxNode | undefined, bindings = noBindings): PayloadType {
    if (node === undefined) return anyType;
    return this.sources.step(() => this.#readNode(node, bindings)) ?? createUnknown(node.text);
  }

  /** Returns the values of an enum, a constant list or a constant object. */
  readValues(node: SyntaxNode): PayloadType {
    const value = this.names.getValue(node);
    if (value.type === 'enum_declaration') return createEnum([...this.#readEnum(value).values()]);
    const call = readCall(value);
    if (call?.name === 'values' && call.values[0])
      return this.sources.step(() => this.readValues(call.values[0] ?? node)) ?? anyType;
    const items = readItems(value) ?? [...readEntries(value).values()];
    return createEnum(items.map((item) => this.names.readConstant(item)));
  }

  readPattern(node: SyntaxNode | undefined): Constraints {
    const regex = node && this.names.getValue(node);
    return regex?.type === 'regex' && !regex.field('flags') ? { pattern: textAt(regex, 'pattern') } : {};
  }

  #readNode(node: SyntaxNode, bindings: TypeBindings): PayloadType {
    const children = listChildren(node);
    const read = (child: SyntaxNode | undefined) => this.read(child, bindings);
    switch (node.type) {
      case 'type_annotation':
      case 'parenthesized_type':
      case 'readonly_type':
      case 'default_type':
      case 'constraint':
        return read(children[0]);
      case 'literal_type':
        return builtInTypes.get(node.text) ?? createEnum([readLiteral(children[0])]);
      case 'template_literal_type':
        return stringType;
      case 'array_type':
        return { kind: 'list', item: read(children[0]) };
      case 'tuple_type':
        return children.length === 1 ? { kind: 'list', item: read(children[0]) } : createUnknown(node.text);
      case 'union_type':
        return createUnion(children.map(read));
      case 'intersection_type':
        return this.#intersect(children.map(read));
      case 'object_type':
        return this.#readObject(node, bindings);
      case 'type_query':
        return createEnum([this.names.readConstant(children[0])]);
      case 'index_type_query':
        return this.#readKeys(children[0], bindings);
      case 'lookup_type':
        return this.#readLookup(node, bindings);
      case 'generic_type':
        return this.#readNamed(
          node.field('name') ?? node,
          listChildren(node.field('type_arguments')),
          bindings,
        );
      case 'call_expression':
        return this.#readMixin(node);
      default:
        return this.#readNamed(node, [], bindings);
    }
  }

  #readNamed(node: SyntaxNode, argumentNodes: readonly SyntaxNode[], bindings: TypeBindings): PayloadType {
    const name = getLastName(node);
    const known = bindings.get(node.text) ?? builtInTypes.get(node.text);
    if (known !== undefined) return known;
    if (/^(?:z|zod)\.(?:infer|input|output|TypeOf)$/.test(node.text))
      return this.zod.readType(argumentNodes[0]?.named[0]) ?? createUnknown(node.parent?.text ?? name);
    const args = argumentNodes.map((argument) => this.read(argument, bindings));
    const utility = args.length > 0 ? applyUtilityType(node.text, args, this.sources) : undefined;
    if (utility !== undefined) return utility;
    const declaration = this.names.resolve(node, 'type');
    if (declaration === undefined) return createUnknown(describeGeneric(node.text, args, '<>'));
    if (declaration.type === 'type_parameter') return anyType;
    const fullName = describeGeneric(name, args, '<>');
    const resolve = () => ({
      type: this.#readDeclaration(declaration, fullName, args),
      declaration: this.sources.locate(declaration.field('name') ?? declaration),
    });
    return { kind: 'reference', name: fullName, resolve };
  }

  #readDeclaration(declaration: SyntaxNode, name: string, args: readonly PayloadType[]): PayloadType {
    if (declaration.type === 'enum_declaration') return createEnum([...this.#readEnum(declaration).values()]);
    const enumeration = declaration.parent?.type === 'enum_body' ? declaration.parent.parent : undefined;
    if (enumeration) return createEnum([this.#readEnum(enumeration).get(getMemberName(declaration))]);
    const bindings = new Map<string, PayloadType>();
    for (const [index, parameter] of listChildren(declaration.field('type_parameters')).entries()) {
      const fallback = parameter.field('value') ?? parameter.field('constraint');
      bindings.set(textAt(parameter, 'name'), args[index] ?? this.read(fallback, bindings));
    }
    if (declaration.type === 'type_alias_declaration') {
      const type = this.read(declaration.field('value'), bindings);
      return type.kind === 'object' ? { ...type, name } : type;
    }
    const parents = listChildren(findChild(declaration, 'extends_type_clause')).map((parent) =>
      this.read(parent, bindings),
    );
    const clause = findChild(findChild(declaration, 'class_heritage'), 'extends_clause');
    const base = clause?.field('value');
    if (base?.type === 'call_expression') parents.push(this.read(base));
    else if (base)
      parents.push(this.#readNamed(base, listChildren(clause?.field('type_arguments')), bindings));
    const own = this.#readObject(declaration.field('body') ?? declaration, bindings);
    if (own.kind === 'object') return { ...own, name, parents };
    return parents.length > 0 ? { kind: 'object', name, parents, fields: [], isOpen: true } : own;
  }

  /** Reads a base class such as `PickType(Order, ['id'])` or `createZodDto(schema)`. */
  #readMixin(node: SyntaxNode): PayloadType {
    const { name = '', values = [] } = readCall(node) ?? {};
    if (name === 'createZodDto') return this.zod.readType(values[0]) ?? createUnknown(node.text);
    const args = values.map((value) => (readItems(value) ? this.readValues(value) : this.read(value)));
    return applyUtilityType(name, args, this.sources) ?? createUnknown(node.text);
  }

  #readObject(body: SyntaxNode, bindings: TypeBindings): PayloadType {
    const fields = listChildren(body)
      .flatMap((member) => {
        if (/^(?:property_signature|public_field_definition)$/.test(member.type)) return [member];
        if (textAt(member, 'name') !== 'constructor') return [];
        const parameters = listParameters(member).map(({ node }) => node);
        return parameters.filter((node) =>
          node.children.some(({ type }) => /^(?:readonly|accessibility_modifier)$/.test(type)),
        );
      })
      .flatMap((member) => this.#readField(member, bindings) ?? []);
    const index = findChild(body, 'index_signature');
    if (index === undefined || fields.length > 0)
      return { kind: 'object', fields, isOpen: index !== undefined };
    const key = this.read(findChild(index, 'mapped_type_clause')?.field('type'), bindings);
    return createRecord(key, this.read(index.field('type'), bindings), this.sources);
  }

  #readField(member: SyntaxNode, bindings: TypeBindings): Field | undefined {
    const annotation = member.field('type');
    const initializer = member.field('value');
    const name = getMemberName(member);
    const hasToken = (token: string) => member.children.some(({ type }) => type === token);
    const isMethod =
      annotation?.named[0]?.type === 'function_type' || functionTypes.has(initializer?.type ?? '');
    if (isMethod || hasToken('static') || /^[#[]/.test(name)) return undefined;
    const type = annotation
      ? this.read(annotation, bindings)
      : this.#readInitializer(initializer, hasToken('readonly'));
    const isOptional =
      hasToken('?') || initializer !== undefined || /\|\s*undefined$/.test(annotation?.text ?? '');
    const field = applyDecorators({ name, type, isRequired: !isOptional }, member, this);
    return field && createField(field);
  }

  #readInitializer(initializer: SyntaxNode | undefined, isReadonly: boolean): PayloadType {
    const value = this.names.readConstant(initializer);
    if (value !== undefined && isReadonly) return createEnum([value]);
    return (
      builtInTypes.get(value === undefined ? textAt(initializer, 'constructor') : typeof value) ?? anyType
    );
  }

  #readEnum(declaration: SyntaxNode): ReadonlyMap<string, Constant | undefined> {
    const members = new Map<string, Constant | undefined>();
    let previous: Constant | undefined = -1;
    for (const member of listChildren(declaration.field('body'))) {
      if (member.type === 'enum_assignment') previous = this.names.readConstant(member.field('value'));
      else previous = typeof previous === 'number' ? previous + 1 : undefined;
      members.set(getMemberName(member), previous);
    }
    return members;
  }

  #readKeys(operand: SyntaxNode | undefined, bindings: TypeBindings): PayloadType {
    const queried = getQueried(operand);
    if (queried === undefined)
      return createEnum(flatten(this.read(operand, bindings), this.sources).fields.map(({ name }) => name));
    const value = this.names.getValue(queried);
    return createEnum([
      ...(value.type === 'enum_declaration' ? this.#readEnum(value) : readEntries(value)).keys(),
    ]);
  }

  /** Reads `Order['id']`, `Item[][number]`, `(typeof list)[number]` and `(typeof X)[keyof typeof X]`. */
  #readLookup(node: SyntaxNode, bindings: TypeBindings): PayloadType {
    const [owner, index] = listChildren(node);
    const queried = getQueried(owner);
    if (queried !== undefined && index?.type !== 'literal_type') return this.readValues(queried);
    const type = expand(this.read(owner, bindings), this.sources);
    if (type.kind === 'list') return type.item;
    const key = expand(this.read(index, bindings), this.sources);
    const names = key.kind === 'enum' ? key.values : [];
    const types = names.flatMap((name) => findField(type, String(name), this.sources)?.type ?? []);
    return types.length > 0 ? createUnion(types) : createUnknown(node.text);
  }

  /** A branded type such as `string & { brand: 'id' }` is its primitive on the wire. */
  #intersect(parts: readonly PayloadType[]): PayloadType {
    const primitive = parts.find(({ kind }) => kind === 'string' || kind === 'number');
    return primitive ?? { kind: 'object', parents: parts, fields: [] };
  }
}

function getMemberName(member: SyntaxNode): string {
  const name = member.field('name') ?? member.field('pattern') ?? member;
  return String(readLiteral(name) ?? name.text);
}

/** Returns the `x` of `typeof x`. */
function getQueried(node: SyntaxNode | undefined): SyntaxNode | undefined {
  const type = node?.type === 'parenthesized_type' ? node.named[0] : node;
  return type?.type === 'type_query' ? type.named[0] : undefined;
}
