/** Finds the declarations of C# types and their members, through namespaces and `using` directives. */
import { findInitializer, readName } from '../../code/languages/csharp/csharpNodes.ts';
import { findAncestor, findChild, textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { listChildren } from '../dynamic/expressions.ts';
import { escapePattern, getRoot, listFolders, type Sources } from '../dynamic/sources.ts';
import type { Declaration } from '../interpreter/language.ts';
import { isTestOrMock } from '../interpreter/traceTopic.ts';
import { type Bindings, type TypeUse, unbound, useType } from '../interpreter/value.ts';
import {
  classTypes,
  listBaseTypes,
  listTypeArguments,
  listTypeParameters,
  readCsharpSignature,
} from './readCsharpConstruct.ts';

export const csharpPaths = /\.cs$/;
const maxCandidateFiles = 60;
const maxAncestors = 20;
const bodyTypes = new Set(['block']);
/** Frequent types of .NET and the Kafka client. A search for them would use up the limit on files. */
const libraryTypes =
  /^(?:[a-z_].*|Task|Console|Guid|DateTime\w*|TimeSpan|Encoding|String|Exception|Environment|I?List|Dictionary|CancellationToken\w*|ILogger|IConfiguration|IOptions|IService\w+|BackgroundService|IDisposable|JsonConvert|JsonNamingPolicy|JsonSerializer(?:Options|Defaults)|(?:Consumer|Producer)(?:Builder|Config))$/;

export interface CsharpClass {
  /** All parts of a partial class. */
  readonly parts: readonly SyntaxNode[];
  readonly node: SyntaxNode;
  readonly bindings: Bindings;
}

export class CsharpClasses {
  readonly #sources: Sources;
  readonly #declarations = new Map<string, readonly SyntaxNode[]>();

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  findClass({ node, bindings }: TypeUse): CsharpClass | undefined {
    if (node.type === 'nullable_type') {
      const inner = useType(node.field('type'), bindings);
      return inner && this.findClass(inner);
    }
    const args = listTypeArguments(node).map((argument) => useType(argument, bindings));
    const isDeclaration = classTypes.has(node.parent?.type ?? '') && node.parent?.field('name') === node;
    const own = isDeclaration ? node.parent : undefined;
    const arity = own ? listTypeParameters(own).length : args.length;
    const candidates = this.#findDeclarations(readName(node), node).filter(
      (candidate) => listTypeParameters(candidate).length === arity,
    );
    const best = own ?? this.#selectVisible(candidates, node);
    if (best === undefined) return undefined;
    const isSamePartial = (part: SyntaxNode) =>
      hasModifier(part, 'partial') && getScopeName(part) === getScopeName(best);
    return {
      node: best,
      parts:
        hasModifier(best, 'partial') && candidates.includes(best) ? candidates.filter(isSamePartial) : [best],
      bindings: new Map(listTypeParameters(best).map((name, index) => [name, args[index]])),
    };
  }

  /** Returns a class, and then its parents and interfaces in the workspace. */
  listHierarchy(use: TypeUse): readonly CsharpClass[] {
    const hierarchy = [this.findClass(use)].filter((type) => type !== undefined);
    for (const { parts, bindings } of hierarchy) {
      if (hierarchy.length > maxAncestors) break;
      const parents = parts
        .flatMap(listBaseTypes)
        .flatMap((node) => this.findClass({ node, bindings }) ?? []);
      hierarchy.push(...parents.filter(({ node }) => !hierarchy.some((known) => known.node === node)));
    }
    return hierarchy;
  }

  /** Resolves a local function, a static member of an enclosing class, or the name of a class. */
  findGlobal(node: SyntaxNode): Declaration | undefined {
    if (node.type !== 'identifier' && node.type !== 'generic_name') return undefined;
    const name = readName(node);
    for (let scope = node.parent; scope !== undefined; scope = scope.parent) {
      const statements = scope.named.map((child) =>
        child.type === 'global_statement' ? child.named[0] : child,
      );
      const local = statements.find(
        (child) => child?.type === 'local_function_statement' && textAt(child, 'name') === name,
      );
      const member = classTypes.has(scope.type) ? readMember(scope, name, unbound) : undefined;
      if (local !== undefined) return { function: local, bindings: unbound };
      if (member !== undefined) return member;
    }
    return node.parent?.field('expression') === node ? { type: node, bindings: unbound } : undefined;
  }

  findMember(use: TypeUse, name: string, argumentCount?: number): Declaration | undefined {
    const [wrapped] = listTypeArguments(use.node);
    if (/^IOptions/.test(readName(use.node)) && /Value$/.test(name))
      return { type: wrapped, bindings: use.bindings };
    for (const { parts, bindings } of this.listHierarchy(use)) {
      const [member] = parts.flatMap((part) => readMember(part, name, bindings, argumentCount) ?? []);
      if (member !== undefined) return member;
    }
    return undefined;
  }

  listMethods(use: TypeUse): readonly Declaration[] {
    return this.listHierarchy(use).flatMap(({ parts, bindings }) =>
      parts
        .flatMap(listMembers)
        .filter(({ type }) => type === 'method_declaration')
        .map((method) => ({ function: method, bindings })),
    );
  }

  findConstructor(use: TypeUse, argumentCount?: number): Declaration | undefined {
    const type = this.findClass(use);
    if (type === undefined) return undefined;
    const constructors = type.parts
      .flatMap(listMembers)
      .filter((member) => member.type === 'constructor_declaration');
    return { function: selectOverload(constructors, argumentCount) ?? type.node, bindings: type.bindings };
  }

  listSpecializations(method: SyntaxNode): readonly TypeUse[] {
    const owner = classTypes.has(method.type) ? method : findAncestor(method, classTypes);
    if (owner === undefined) return [];
    const name = textAt(owner, 'name');
    const instances = this.#parseMentions(name, owner, new RegExp(`<\\s*${escapePattern(name)}<`))
      .flatMap((file) => file.descendants(['generic_name']))
      .filter((type) => readName(type) === name && type.parent?.type === 'type_argument_list');
    return [...this.#listSubtypes(owner), ...instances.map((node) => ({ node, bindings: unbound }))];
  }

  findImplementation(use: TypeUse): TypeUse | undefined {
    const type = this.findClass(use);
    if (type?.node.type !== 'interface_declaration') return undefined;
    const describe = ({ bindings }: CsharpClass) =>
      [...bindings.values()].map((argument) => argument?.node.text).join();
    const implementations = this.#listSubtypes(type.node).filter((subtype) =>
      this.listHierarchy(subtype).some(
        (parent) => parent.node === type.node && describe(parent) === describe(type),
      ),
    );
    return implementations.length === 1 ? implementations[0] : undefined;
  }

  #listSubtypes(parent: SyntaxNode): readonly TypeUse[] {
    const name = textAt(parent, 'name');
    return this.#parseMentions(name, parent, new RegExp(`[:,]\\s*${escapePattern(name)}\\b(?!\\s+[a-z_])`))
      .flatMap((file) => file.descendants([...classTypes], bodyTypes))
      .filter((type) =>
        listBaseTypes(type).some(
          (node) => readName(node) === name && this.findClass({ node, bindings: unbound })?.node === parent,
        ),
      )
      .flatMap((type) => useType(type.field('name'), unbound) ?? []);
  }

  #findDeclarations(name: string, from: SyntaxNode): readonly SyntaxNode[] {
    if (libraryTypes.test(name) || !/^\w+$/.test(name)) return [];
    const hint = new RegExp(`\\b(?:class|record|struct|interface|enum)\\s+${name}\\b`);
    const declarations =
      this.#declarations.get(name) ??
      this.#parseMentions(name, from, hint)
        .flatMap((file) => file.descendants([...classTypes], bodyTypes))
        .filter((declaration) => textAt(declaration, 'name') === name);
    this.#declarations.set(name, declarations);
    return declarations;
  }

  #parseMentions(name: string, from: SyntaxNode, hint: RegExp): readonly SyntaxNode[] {
    const { workspace } = this.#sources;
    const near = this.#sources.getPath(from);
    const paths = workspace
      .findMentions(near, csharpPaths, name)
      .filter((path) => path === near || !isTestOrMock(path));
    return paths
      .filter((path, index) => index < maxCandidateFiles || path.endsWith(`/${name}.cs`))
      .filter((path) => hint.test(workspace.read(path) ?? ''))
      .flatMap((path) => this.#sources.parse(path) ?? []);
  }

  /** Selects the declaration that a name refers to. Among equally visible ones, the nearest file wins. */
  #selectVisible(candidates: readonly SyntaxNode[], name: SyntaxNode): SyntaxNode | undefined {
    if (candidates.length === 0) return undefined;
    const qualifier = textAt(name, 'qualifier');
    const enclosing = `${getScopeName(name)}.`;
    const imports = this.#listImports(name);
    const folders = listFolders(this.#sources.getPath(name));
    const rank = (candidate: SyntaxNode): number => {
      const scope = getScopeName(candidate);
      if (qualifier !== '') return `.${scope}`.endsWith(`.${qualifier}`) ? 1 : 0;
      if (enclosing.startsWith(`${scope}.`)) return 2 + scope.length;
      return scope === '' || imports.has(scope) ? 1 : 0;
    };
    const getDistance = (candidate: SyntaxNode) =>
      folders.findIndex(
        (folder) => folder === '' || this.#sources.getPath(candidate).startsWith(`${folder}/`),
      );
    const [best] = candidates.toSorted((a, b) => rank(b) - rank(a) || getDistance(a) - getDistance(b));
    // A project file can import a namespace too, so the only declaration counts unless a library has its
    // name.
    const isPlausible =
      candidates.length === 1 &&
      qualifier === '' &&
      !/^(?:Message|Headers|I?(?:Consumer|Producer)|JsonSerializer)$/.test(readName(name));
    return best && (rank(best) > 0 || isPlausible) ? best : undefined;
  }

  #listImports(node: SyntaxNode): ReadonlySet<string> {
    const { workspace } = this.#sources;
    const path = this.#sources.getPath(node);
    const globalFiles = workspace
      .findFiles(path, /Usings?\.cs$/)
      .filter((file) => listFolders(path).includes(listFolders(file)[0] ?? ''));
    const text = [path, ...globalFiles].map((file) => workspace.read(file)).join('\n');
    return new Set([...text.matchAll(/\busing\s+(?:static\s+)?([\w.]+);/g)].map(([, name = '']) => name));
  }
}

export function listMembers(declaration: SyntaxNode): readonly SyntaxNode[] {
  return listChildren(declaration.field('body'));
}

export function hasModifier(declaration: SyntaxNode, modifier: string): boolean {
  return declaration.named.some(({ type, text }) => type === 'modifier' && text === modifier);
}

/** Returns the members of an enum with their numbers. A computed number is `NaN`. */
export function listEnumMembers(declaration: SyntaxNode) {
  let number = -1;
  return listMembers(declaration)
    .filter(({ type }) => type === 'enum_member_declaration')
    .map((node) => {
      number = node.field('value') ? Number(textAt(node, 'value')) : number + 1;
      return { node, name: textAt(node, 'name'), number };
    });
}

function readMember(
  owner: SyntaxNode,
  name: string,
  bindings: Bindings,
  argumentCount?: number,
): Declaration | undefined {
  const symbol = listEnumMembers(owner).find((member) => member.name === name);
  if (symbol !== undefined) return { bindings, constants: [name, symbol.number] };
  const members = [...listMembers(owner), ...listChildren(findChild(owner, 'parameter_list'))]
    .flatMap((member) => findChild(member, 'variable_declaration')?.named.slice(1) ?? member)
    .filter((member) => textAt(member, 'name') === name && member.type !== 'constructor_declaration');
  const [member] = members;
  if (member === undefined) return undefined;
  if (member.type === 'method_declaration')
    return { function: selectOverload(members, argumentCount), bindings };
  if (classTypes.has(member.type)) return { type: member.field('name'), bindings };
  const value = member.field('value') ?? findInitializer(member);
  const isComputed = value?.type === 'arrow_expression_clause';
  // The configuration can replace the default of a settable property.
  const isSettable = /\b(?:set|init)\b/.test(textAt(member, 'accessors')) && !hasModifier(member, 'static');
  const type = member.field('type') ?? member.parent?.field('type');
  if (isSettable) return { type, bindings };
  return { type, bindings, initializer: isComputed ? value.named[0] : value };
}

function selectOverload(
  overloads: readonly SyntaxNode[],
  argumentCount: number | undefined,
): SyntaxNode | undefined {
  return (
    overloads.find((method) => readCsharpSignature(method).parameters.length === argumentCount) ??
    overloads[0]
  );
}

/** Returns the namespace and the classes around a node, separated by dots. */
function getScopeName(node: SyntaxNode): string {
  const names: string[] = [];
  for (let scope = node.parent; scope !== undefined; scope = scope.parent)
    if (scope.type === 'namespace_declaration' || classTypes.has(scope.type))
      names.unshift(textAt(scope, 'name'));
  const fileNamespace = textAt(findChild(getRoot(node), 'file_scoped_namespace_declaration'), 'name');
  return [fileNamespace, ...names].filter((name) => name !== '').join('.');
}
