/** Describes the JSON that `encoding/json` reads into a Go type. */
import { textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { Sources } from '../dynamic/sources.ts';
import { anyType, createUnknown, describeGeneric, expand, stringType } from '../dynamic/typeAlgebra.ts';
import { type CodeField, listCaseVariants } from '../interpreter/describeUse.ts';
import { type Bindings, type TypeUse, useType } from '../interpreter/value.ts';
import type { PayloadType } from '../payloadType.ts';
import { applyValidateTag } from './applyValidateTag.ts';
import { type GoPackages, type GoType, listFieldNames, listFields } from './goPackages.ts';
import { readGoString } from './readGoConstruct.ts';

const objectId = /^(?:primitive|bson)\.ObjectI[Dd]$/;
const knownTypes: readonly (readonly [RegExp, PayloadType])[] = [
  [/^(?:string|null\.String|pgtype\.Text)$/, stringType],
  // An integer comes first, because both `Int64` and `Float64` accept it.
  [
    /^json\.Number$/,
    {
      kind: 'union',
      options: [{ kind: 'integer' }, { kind: 'number' }, { kind: 'string', format: 'decimal' }],
    },
  ],
  [objectId, stringType],
  [/^int8$/, { kind: 'integer', maximum: 127 }],
  [/^(?:uint8|byte)$/, { kind: 'integer', maximum: 255 }],
  [/^int16$/, { kind: 'integer', maximum: 32_767 }],
  [/^uint16$/, { kind: 'integer', maximum: 65_535 }],
  [/^(?:u?int(?:32|64)?|rune|time\.Duration|big\.Int|null\.Int)$/, { kind: 'integer' }],
  [/^(?:float(?:32|64)|null\.Float)$/, { kind: 'number' }],
  [/^(?:bool|null\.Bool)$/, { kind: 'boolean' }],
  [/^(?:any|json\.RawMessage|datatypes\.JSON)$/, anyType],
  [/^(?:time\.Time|null\.Time|gorm\.DeletedAt)$/, { kind: 'string', format: 'date-time' }],
  [/^(?:uuid\.(?:Null)?UUID|pgtype\.UUID)$/, { kind: 'string', format: 'uuid' }],
  [
    /^decimal\.(?:Null)?Decimal$/,
    { kind: 'union', options: [{ kind: 'string', format: 'decimal' }, { kind: 'number' }] },
  ],
  [/^\[\](?:byte|uint8)$/, { kind: 'string', format: 'byte' }],
];

export class GoJsonTypes {
  readonly #packages: GoPackages;
  readonly #sources: Sources;

  constructor(packages: GoPackages, sources: Sources) {
    this.#packages = packages;
    this.#sources = sources;
  }

  /** Returns undefined for an interface and a type parameter, whose actual type the caller selects. */
  readMessage({ node, bindings }: TypeUse): PayloadType | undefined {
    const names = node.descendants(['type_identifier', 'identifier']).map(({ text }) => text);
    if (names.some((name) => bindings.has(name) && bindings.get(name) === undefined)) return undefined;
    const underlying = this.#packages.findType({ node, bindings })?.spec.field('type');
    return underlying?.type === 'interface_type' ? undefined : this.#read(node, bindings);
  }

  #read(typeNode: SyntaxNode | undefined, outerBindings: Bindings): PayloadType {
    const use = useType(typeNode, outerBindings);
    return (use && this.#sources.step(() => this.#readUse(use))) ?? createUnknown(typeNode?.text ?? '');
  }

  #readUse({ node, bindings }: TypeUse): PayloadType {
    const known = knownTypes.find(([pattern]) => pattern.test(node.text))?.[1];
    if (known !== undefined) return known;
    switch (node.type) {
      case 'pointer_type':
      case 'parenthesized_type':
        return this.#read(node.named[0], bindings);
      case 'slice_type':
      case 'array_type':
        return { kind: 'list', item: this.#read(node.field('element'), bindings) };
      case 'map_type':
        return {
          kind: 'map',
          key: this.#read(node.field('key'), bindings),
          value: this.#read(node.field('value'), bindings),
        };
      case 'interface_type':
        return anyType;
      case 'struct_type':
        return this.#readStruct(node, bindings);
      default:
        return this.#readNamed({ node, bindings });
    }
  }

  #readNamed(use: TypeUse): PayloadType {
    const type = this.#packages.findType(use);
    if (type === undefined) return createUnknown(use.node.text);
    const args = type.args.map((argument) =>
      argument ? this.#read(argument.node, argument.bindings) : anyType,
    );
    const name = describeGeneric(textAt(type.spec, 'name'), args, '[]');
    const resolve = () => {
      const content = this.#readDeclared(use, type, name);
      return content && { type: content, declaration: this.#sources.locate(type.spec) };
    };
    return { kind: 'reference', name, resolve };
  }

  #readDeclared(use: TypeUse, { spec, bindings }: GoType, name: string): PayloadType | undefined {
    const underlying = this.#read(spec.field('type'), bindings);
    const methods = this.#packages.listMethods(use).map((method) => method.function);
    const parser = methods.find((method) => /^Unmarshal(?:JSON|Text)$/.test(textAt(method, 'name')));
    const isKeptByParser = /^(?:object|string)$/.test(underlying.kind) && !/\bParse/.test(parser?.text ?? '');
    // A type with its own parser can have any representation. Most structs and strings keep theirs.
    if (parser !== undefined && !isKeptByParser) return undefined;
    if (underlying.kind === 'object') return { ...underlying, name };
    if (underlying.kind !== 'string' && underlying.kind !== 'integer') return underlying;
    const constants = this.#packages.listConstants(spec);
    const values = constants.filter((value) => value !== undefined);
    // A single constant is a default or a limit rather than an enumeration.
    return values.length > 1 && values.length === constants.length ? { kind: 'enum', values } : underlying;
  }

  #readStruct(struct: SyntaxNode, bindings: Bindings): PayloadType {
    const parents: PayloadType[] = [];
    const fields: CodeField[] = [];
    for (const field of listFields(struct)) {
      const tags = readGoString(field.field('tag'));
      const getTag = (key: string) => new RegExp(`(?:^|\\s)${key}:"([^"]*)"`).exec(tags)?.[1];
      if (getTag('json') === '-') continue;
      const [jsonName = '', ...options] = getTag('json')?.split(',') ?? [];
      const declared = this.#read(field.field('type'), bindings);
      if (field.field('name') === undefined && jsonName === '') {
        parents.push(declared);
        continue;
      }
      const type = options.includes('string') ? this.#quote(declared) : declared;
      const rules = applyValidateTag(getTag('validate') ?? getTag('binding') ?? '', type);
      if (objectId.test(textAt(field, 'type').replace('*', ''))) rules.constraints.pattern = '^[0-9a-f]{24}$';
      for (const codeName of listFieldNames(field).filter((name) => /^\p{Lu}/u.test(name))) {
        const name = jsonName || codeName;
        fields.push({ name, codeName, aliases: listCaseVariants(name), ...rules });
      }
    }
    return { kind: 'object', parents, fields };
  }

  /** Applies the option `string`, with which a number or a Boolean is inside a JSON string. */
  #quote(type: PayloadType): PayloadType {
    const scalar = expand(type, this.#sources);
    if (scalar.kind === 'enum') return { kind: 'enum', values: scalar.values.map(String) };
    if (scalar.kind === 'boolean') return { kind: 'enum', values: ['true', 'false'] };
    if (scalar.kind === 'integer')
      return { kind: 'union', options: [{ kind: 'enum', values: ['1'] }, stringType] };
    return scalar.kind === 'number' ? { kind: 'string', format: 'decimal' } : type;
  }
}
