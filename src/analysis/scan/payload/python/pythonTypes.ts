/** Reads Python annotations as the JSON that they describe. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { type CallParts, listChildren, readCall, readLiteral } from '../dynamic/expressions.ts';
import type { Sources } from '../dynamic/sources.ts';
import {
  anyType,
  type Constraints,
  createEnum,
  createUnion,
  createUnknown,
  describeGeneric,
  noBindings,
  nullType,
  type TypeBindings,
  withoutNull,
} from '../dynamic/typeAlgebra.ts';
import type { PayloadType } from '../payloadType.ts';
import { builtInAnnotations } from './builtInAnnotations.ts';
import { bindTypeParameters, readClass } from './pythonModels.ts';
import { PythonNames } from './pythonNames.ts';

export interface Annotation {
  readonly type: PayloadType;
  readonly constraints?: Constraints | undefined;
  /** The calls in `Annotated`, such as `Field(gt=0)`. */
  readonly metadata?: readonly CallParts[] | undefined;
  /** Set by `Required` and `NotRequired`. */
  readonly isRequired?: boolean | undefined;
}

const listName = /^(?:list|List|set|Set|frozenset|FrozenSet|Sequence|Iterable|Collection|conlist|conset)$/;
const mapName = /^(?:dict|Dict|Mapping|MutableMapping|OrderedDict|defaultdict|DefaultDict)$/;
const qualifierName =
  /^(?:Final|ReadOnly|InitVar|SerializeAsAny|SkipValidation|Required|NotRequired|Mapped)$/;

export class PythonTypes {
  readonly sources: Sources;
  readonly names: PythonNames;

  constructor(sources: Sources) {
    this.sources = sources;
    this.names = new PythonNames(sources);
  }

  read(node: SyntaxNode | undefined, bindings = noBindings): Annotation {
    if (node === undefined) return { type: anyType };
    return this.sources.step(() => this.#readNode(node, bindings)) ?? { type: createUnknown(node.text) };
  }

  #readNode(node: SyntaxNode, bindings: TypeBindings): Annotation {
    const children = listChildren(node);
    if (node.type === 'type' || node.type === 'parenthesized_expression')
      return this.read(children[0], bindings);
    if (node.type === 'union_type' || node.type === 'binary_operator')
      return unite(children.map((child) => this.read(child, bindings)));
    if (node.type === 'string') return this.#readQuoted(String(readLiteral(node)), node, bindings);
    const call = readCall(node);
    if (call?.name === 'TypeVar') return { type: anyType };
    if (call?.name === 'NewType') return this.read(call.values[1]);
    const { base, args } = splitGeneric(node);
    const [first, ...rest] = call?.values ?? args;
    const target = call?.callee ?? base;
    const name = this.names.getOriginalName(target);
    if (name === 'Literal') return { type: createUnion(args.map((argument) => this.#readLiteral(argument))) };
    if (name === 'Annotated') {
      const inner = this.read(first, bindings);
      const metadata = rest.flatMap((item) => readCall(this.names.getValue(unwrapType(item))) ?? []);
      return { ...inner, metadata: [...(inner.metadata ?? []), ...metadata] };
    }
    const parts = (call?.values.slice(0, 1) ?? args).map((argument) => this.read(argument, bindings));
    const annotation = this.#readNamed(target.text, target, parts, bindings);
    return call ? { ...annotation, metadata: [call] } : annotation;
  }

  /** Reads a forward reference: names, unions, and generics with one argument. */
  #readQuoted(text: string, node: SyntaxNode, bindings: TypeBindings): Annotation {
    const read = (part: string) =>
      this.sources.step(() => this.#readQuoted(part.trim(), node, bindings)) ?? { type: anyType };
    const [, name, argument] = /^([\w.]+)(?:\[([^,]*)\])?$/.exec(text) ?? [];
    if (name !== undefined) return this.#readNamed(name, node, argument ? [read(argument)] : [], bindings);
    const options = text.split(/\|(?![^[]*\])/);
    return options.length > 1 ? unite(options.map(read)) : { type: createUnknown(text) };
  }

  #readLiteral(node: SyntaxNode): PayloadType {
    return node.text === 'None' ? nullType : createEnum([this.names.readConstant(unwrapType(node))]);
  }

  #readNamed(
    text: string,
    node: SyntaxNode,
    args: readonly Annotation[],
    bindings: TypeBindings,
  ): Annotation {
    const bound = bindings.get(text);
    if (bound !== undefined) return { type: bound };
    const name = this.names.getOriginalName(node, text);
    const known = builtInAnnotations.get(name) ?? readContainer(name, args);
    if (known !== undefined) return known;
    const types = args.map(({ type }) => type);
    const fullName = describeGeneric(name, types, '[]');
    const declaration = this.names.resolve(node, text);
    if (declaration?.type === 'class_definition') {
      const resolve = () => ({
        type: readClass(declaration, types, this),
        declaration: this.sources.locate(declaration),
      });
      return { type: { kind: 'reference', name: fullName, resolve } };
    }
    const aliased = declaration?.field('right');
    if (declaration === undefined || aliased === undefined) return { type: createUnknown(fullName) };
    const parameters = splitGeneric(declaration.field('left') ?? declaration).args;
    const annotation = this.read(aliased, bindTypeParameters(parameters, types));
    // A union of models keeps the name and the place of its alias.
    if (withoutNull(annotation.type).kind !== 'union') return annotation;
    const resolved = { type: annotation.type, declaration: this.sources.locate(declaration) };
    return { ...annotation, type: { kind: 'reference', name: fullName, resolve: () => resolved } };
  }
}

/** Splits `Page[Order]`, which the grammar parses differently in annotations and in expressions. */
export function splitGeneric(node: SyntaxNode): { base: SyntaxNode; args: readonly SyntaxNode[] } {
  const type = unwrapType(node);
  const [base = type, parameters] = listChildren(type);
  if (type.type === 'generic_type') return { base, args: listChildren(parameters) };
  return type.type === 'subscript' ? { base, args: type.fields('subscript') } : { base: type, args: [] };
}

function unwrapType(node: SyntaxNode): SyntaxNode {
  return (node.type === 'type' && node.named[0]) || node;
}

/** The constraints of `X` also apply to `X | None`. */
function unite(options: readonly Annotation[]): Annotation {
  const present = options.filter(({ type }) => type.kind !== 'null');
  const type = createUnion(options.map((option) => option.type));
  return present.length === 1 ? { ...present[0], type } : { type };
}

function readContainer(name: string, args: readonly Annotation[]): Annotation | undefined {
  const [first = { type: anyType }, second] = args;
  if (listName.test(name)) return { type: { kind: 'list', item: first.type } };
  if (mapName.test(name))
    return { type: { kind: 'map', key: args[0]?.type, value: second?.type ?? anyType } };
  if (name === 'Optional') return unite([first, { type: nullType }]);
  if (name === 'Union') return unite(args);
  if (qualifierName.test(name))
    return name.endsWith('Required') ? { ...first, isRequired: name === 'Required' } : first;
  if (name !== 'tuple' && name !== 'Tuple') return undefined;
  const list: PayloadType = { kind: 'list', item: first.type };
  // The original name of `...` is empty.
  if (second === undefined || (second.type.kind === 'reference' && second.type.name === ''))
    return { type: list };
  if (args.some(({ type }) => type !== first.type)) return undefined;
  return { type: list, constraints: { minItems: args.length, maxItems: args.length } };
}
