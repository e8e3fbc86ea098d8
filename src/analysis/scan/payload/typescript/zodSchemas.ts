/** Reads a Zod schema as the type of the input that it accepts. */
import { textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import {
  type CallParts,
  listChildren,
  readCall,
  readEntries,
  readItems,
  readMember,
  unwrap,
} from '../dynamic/expressions.ts';
import {
  anyType,
  type Constraints,
  createEnum,
  createField,
  createUnion,
  createUnknown,
  findField,
  mapFields,
  nullType,
  stringType,
} from '../dynamic/typeAlgebra.ts';
import type { Field, PayloadType } from '../payloadType.ts';
import type { TypescriptTypes } from './typescriptTypes.ts';

type Schema = Omit<Field, 'name'>;

const zodNamespace = /^(?:z|zod)(?:\.(?:coerce|iso))?$/;
/** These are both functions of `z` and methods of a schema. */
const simpleTypes = new Map<string, PayloadType>([
  ['string', stringType],
  ['number', { kind: 'number' }],
  ['int', { kind: 'integer' }],
  ['bigint', { kind: 'integer' }],
  ['boolean', { kind: 'boolean' }],
  ['null', nullType],
  ['any', anyType],
  ['unknown', anyType],
  ['uuid', { kind: 'string', format: 'uuid' }],
  ['uuidv4', { kind: 'string', format: 'uuid' }],
  ['email', { kind: 'string', format: 'email' }],
  ['url', { kind: 'string', format: 'uri' }],
  ['datetime', { kind: 'string', format: 'date-time' }],
  ['date', { kind: 'string', format: 'date' }],
  ['base64', { kind: 'string', format: 'byte' }],
]);
const signConstraints = new Map<string, Constraints>([
  ['positive', { exclusiveMinimum: 0 }],
  ['nonnegative', { minimum: 0 }],
  ['negative', { exclusiveMaximum: 0 }],
  ['nonpositive', { maximum: 0 }],
]);
const limitKeywords = new Map([
  [
    'string',
    new Map([
      ['min', ['minLength']],
      ['max', ['maxLength']],
      ['length', ['minLength', 'maxLength']],
    ]),
  ],
  [
    'list',
    new Map([
      ['min', ['minItems']],
      ['max', ['maxItems']],
      ['length', ['minItems', 'maxItems']],
    ]),
  ],
]);
const numberKeywords = new Map([
  ['min', ['minimum']],
  ['gte', ['minimum']],
  ['gt', ['exclusiveMinimum']],
  ['max', ['maximum']],
  ['lte', ['maximum']],
  ['lt', ['exclusiveMaximum']],
]);

export class ZodSchemas {
  readonly #types: TypescriptTypes;

  constructor(types: TypescriptTypes) {
    this.#types = types;
  }

  /** Returns undefined if the expression is not a Zod schema. */
  readType(node: SyntaxNode | undefined): PayloadType | undefined {
    return this.#read(node)?.type;
  }

  #read(node: SyntaxNode | undefined): Schema | undefined {
    return node && this.#types.sources.step(() => this.#readNode(unwrap(node)));
  }

  #readPart(node: SyntaxNode | undefined): Schema {
    return this.#read(node) ?? { type: createUnknown(node?.text ?? ''), isRequired: true };
  }

  #readNode(node: SyntaxNode): Schema | undefined {
    const { names, sources } = this.#types;
    const call = readCall(node);
    if (call?.receiver && zodNamespace.test(call.receiver.text)) return this.#create(call);
    if (call !== undefined) {
      const base = this.#read(call.receiver);
      return base && this.#modify(base, call);
    }
    const member = readMember(node);
    if (member?.name === 'shape') return this.#read(member.object);
    const shape = member?.object.text.endsWith('.shape') ? this.readType(member.object) : undefined;
    if (member && shape) return findField(shape, member.name, sources);
    const declaration = names.resolve(node);
    const schema = this.#read(declaration?.field('value'));
    if (declaration === undefined || schema?.type.kind !== 'object') return schema;
    const name = textAt(declaration, 'name');
    const resolved = { type: { ...schema.type, name }, declaration: sources.locate(declaration) };
    return { ...schema, type: { kind: 'reference', name, resolve: () => resolved } };
  }

  #create(call: CallParts): Schema {
    if (/^(?:optional|nullable|nullish)$/.test(call.name))
      return this.#modify(this.#readPart(call.values[0]), call);
    if (call.name === 'preprocess') return this.#readPart(call.values[1]);
    return { type: this.#createType(call), isRequired: !/^(?:any|unknown)$/.test(call.name) };
  }

  #createType({ callee, name, values }: CallParts): PayloadType {
    const [first] = values;
    const readPartType = (node: SyntaxNode | undefined) => this.#readPart(node).type;
    if (name === 'date' && !callee.text.includes('iso')) return { kind: 'string', format: 'date-time' };
    if (/^(?:object|strictObject|looseObject)$/.test(name)) return this.#readShape(first);
    if (name === 'array') return { kind: 'list', item: readPartType(first) };
    if (name === 'record') return { kind: 'map', value: readPartType(values.at(-1)) };
    if (name === 'literal') return createEnum([this.#types.names.readConstant(first)]);
    if (first && /^(?:enum|nativeEnum)$/.test(name)) return this.#types.readValues(first);
    if (/^(?:union|discriminatedUnion)$/.test(name))
      return createUnion((readItems(values[name === 'union' ? 0 : 1]) ?? []).map(readPartType));
    if (name === 'intersection') return { kind: 'object', parents: values.map(readPartType), fields: [] };
    return simpleTypes.get(name) ?? createUnknown(callee.text);
  }

  #readShape(node: SyntaxNode | undefined): PayloadType {
    if (node === undefined) return anyType;
    const shape = this.#types.names.getValue(node);
    if (shape.type !== 'object') return this.#readPart(node).type;
    const parents = listChildren(shape)
      .filter(({ type }) => type === 'spread_element')
      .flatMap((spread) => this.#types.sources.step(() => this.#readShape(spread.named[0])) ?? []);
    const fields = [...readEntries(shape)].map(([name, value]) =>
      createField({ ...this.#readPart(value), name }),
    );
    return { kind: 'object', parents, fields };
  }

  #modify(base: Schema, { name, values: [first] }: CallParts): Schema {
    const { type } = base;
    if (/^(?:optional|nullish|default|catch)$/.test(name)) return { ...base, isRequired: false };
    if (name === 'nullable') return { ...base, type: createUnion([type, nullType]) };
    if (name === 'array') return { type: { kind: 'list', item: type }, isRequired: true };
    if (name === 'or') return { ...base, type: createUnion([type, this.#readPart(first).type]) };
    const changed = simpleTypes.get(name) ?? this.#modifyObject(type, name, first);
    if (changed !== undefined) return { ...base, type: changed };
    const constraints = { ...base.constraints, ...signConstraints.get(name) };
    if (name === 'regex') Object.assign(constraints, this.#types.readPattern(first));
    for (const keyword of (limitKeywords.get(type.kind) ?? numberKeywords).get(name) ?? []) {
      const limit = this.#types.names.readConstant(first);
      if (typeof limit === 'number') constraints[keyword] = limit;
    }
    return { ...base, constraints };
  }

  #modifyObject(
    type: PayloadType,
    method: string,
    argument: SyntaxNode | undefined,
  ): PayloadType | undefined {
    const { sources } = this.#types;
    if (/^(?:extend|merge|and)$/.test(method))
      return { kind: 'object', parents: [type, this.#readShape(argument)], fields: [] };
    if (/^(?:passthrough|loose|catchall)$/.test(method))
      return { kind: 'object', parents: [type], fields: [], isOpen: true };
    const keys = readEntries(argument);
    if (method === 'pick' || method === 'omit')
      return mapFields(type, sources, (fields) =>
        fields.filter(({ name }) => keys.has(name) === (method === 'pick')),
      );
    if (method !== 'partial') return undefined;
    const relax = (field: Field) =>
      argument && !keys.has(field.name) ? field : { ...field, isRequired: false };
    return mapFields(type, sources, (fields) => fields.map(relax));
  }
}
