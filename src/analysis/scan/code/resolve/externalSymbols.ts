/**
 * Resolves the symbols that a file uses but that are declared in other files. Also records what each lookup
 * depends on.
 */
import { addTo } from '../../../../base/collections/multimap.ts';
import { selfReference } from '../callPatterns.ts';
import {
  type Argument,
  type Call,
  type Expression,
  type Import,
  type Instance,
  type Reference,
  type StringLiteral,
  simpleName,
  unknownValue,
} from '../program.ts';
import { fileScope, type ScopeRange } from '../syntax/scopeFinder.ts';
import { Dependencies } from './dependencies.ts';
import { findStaticImports, type OutlineIndex, resolveSymbol, type SymbolLocation } from './imports.ts';
import { ModuleExports } from './moduleExports.ts';
import type { ExternalLookup, OpenFile, ResolveStrings } from './openFile.ts';
import type { ParsedFile, Project, Resolution } from './project.ts';
import { type Scope, ScopeTree } from './scopeTree.ts';

type ScopedImport = Import & ScopeRange;

/** The part of `CrossFileResolver` that reaches the other files. */
interface OtherFiles {
  readonly project: Project;
  open(path: string): OpenFile | undefined;
  resolve(path: string, expression: Expression): Resolution | undefined;
}

/**
 * The maximum number of class names to resolve in a type such as `Map<String, Outbox>`. Later type arguments
 * do not lead to a topic.
 */
const maxNamesPerType = 6;

export class ExternalSymbols implements ExternalLookup {
  readonly #file: ParsedFile;
  readonly #resolver: OtherFiles;
  readonly #outlines: OutlineIndex;
  readonly #symbolCache = new Map<string, readonly SymbolLocation[]>();
  readonly #dependencies = new Dependencies();
  readonly #importsByName = new Map<string | undefined, ScopedImport[]>();
  readonly #importScopes = new Map<string, ScopeTree<ScopedImport>>();

  constructor(file: ParsedFile, resolver: OtherFiles) {
    this.#file = file;
    this.#resolver = resolver;
    this.#outlines = this.#dependencies.withRecording(resolver.project.outlines);
    for (const imported of file.importContext.imports)
      addTo(this.#importsByName, imported.local, { ...imported, ...(imported.binding?.scope ?? fileScope) });
  }

  get path(): string {
    return this.#file.importContext.path;
  }

  get dependencies(): ReadonlySet<string> {
    return this.#dependencies.keys;
  }

  resolve(expression: Expression, resolveStrings: ResolveStrings): readonly Expression[] {
    const root = findChainRoot(expression);
    if (root === undefined || selfReference.test(root.name) || !this.#isExternal(root)) return [];
    const symbols = this.locateSymbol(root.name, findFirstMember(expression), root.offset);
    const locations = symbols.length > 0 ? symbols : this.#locateStaticMember(root.name);
    return locations.flatMap(({ path, names }) => {
      const translated = translateChain(expression, names, (call) =>
        this.exportArguments(path, call, resolveStrings),
      );
      return translated === undefined ? [] : this.resolveIn(path, translated);
    });
  }

  resolveIn(path: string, expression: Expression): readonly Expression[] {
    this.#dependencies.addFile(path);
    const resolution = this.#resolver.resolve(path, expression);
    if (resolution === undefined) return [];
    this.#dependencies.addAll(resolution.dependencies);
    return resolution.values.map((value) => this.#importValue(value));
  }

  inspect<T>(path: string, read: (file: OpenFile) => T): T | undefined {
    this.#dependencies.addFile(path);
    const file = this.#resolver.open(path);
    if (file === undefined) return undefined;
    const result = read(file);
    this.#dependencies.addAll(file.externalSymbols.dependencies);
    return result;
  }

  exportArguments(
    path: string,
    { callee, arguments: args }: Call,
    resolveStrings: ResolveStrings,
  ): readonly Argument[] {
    const name = simpleName(callee) ?? '';
    // Skip the arguments if the callee ignores them, because resolving an argument may open many more files.
    if (args.length === 0 || this.inspect(path, ({ scopes }) => scopes.ignoresArguments(name)) !== false)
      return args.map(() => ({ value: unknownValue }));
    const withOrigin = (text: StringLiteral): StringLiteral => ({
      ...text,
      origin: text.origin ?? { path: this.path, expression: text },
    });
    return args.map(({ name, value }) => ({
      name,
      value: { kind: 'choice', options: resolveStrings(value).map(withOrigin) },
    }));
  }

  locateSymbol(name: string, memberName?: string, offset?: number): readonly SymbolLocation[] {
    const scope = offset === undefined ? undefined : this.#findImportScope(name, offset);
    // Only other functions import the name.
    if (offset !== undefined && scope === undefined && this.isImported(name)) return [];
    const imports = scope?.items ?? this.#importsByName.get(name) ?? [];
    const key = `${name}.${memberName ?? ''} ${scope?.from}-${scope?.to}`;
    const locations = this.#symbolCache.get(key) ?? this.#locate(name, memberName, imports);
    this.#symbolCache.set(key, locations);
    return locations;
  }

  resolveType(type: string): readonly Instance[] {
    const names = type.match(/[\w$]+(?:\.[\w$]+)*/g) ?? [];
    return names.slice(0, maxNamesPerType).flatMap((name) => {
      const [first = '', ...rest] = name.split('.');
      const owner = rest.at(-1) ?? first;
      if (!/^[A-Z]/.test(owner) && this.#file.importContext.family !== 'go') return [];
      const isDeclaredHere = rest.length === 0 && this.#declaresClass(owner);
      const paths = isDeclaredHere ? [this.path] : this.locateSymbol(first, rest[0]).map(({ path }) => path);
      return paths.map((path): Instance => ({ kind: 'instance', path, owner, access: [] }));
    });
  }

  isImported(name: string, offset?: number): boolean {
    if (offset === undefined) return this.#importsByName.has(name);
    const scope = this.#findImportScope(name, offset);
    if (scope === undefined) return false;
    const declarations = this.#file.scopes.resolveReference({ name, offset });
    return !declarations.some(({ hidesImport, from }) => hidesImport && from > scope.from);
  }

  /** Returns the innermost function around the offset that imports the name, or else the file. */
  #findImportScope(name: string, offset: number): Scope<ScopedImport> | undefined {
    const tree = this.#importScopes.get(name) ?? new ScopeTree(this.#importsByName.get(name) ?? []);
    this.#importScopes.set(name, tree);
    return tree.findInnermost(offset);
  }

  #locate(
    name: string,
    memberName: string | undefined,
    imports: readonly Import[],
  ): readonly SymbolLocation[] {
    const { importContext } = this.#file;
    const bindings = imports.flatMap(({ binding }) => binding ?? []);
    if (bindings.length === 0) return resolveSymbol(name, memberName, importContext, this.#outlines);
    const moduleExports = new ModuleExports(this.#outlines, (path) => this.inspect(path, (file) => file));
    const locations = bindings.flatMap((binding) => moduleExports.locate(this.#file, binding, memberName));
    const others = locations.filter(({ path }) => path !== this.path);
    return [...new Map(others.map((other) => [[other.path, ...other.names].join(' '), other])).values()];
  }

  #locateStaticMember(name: string): readonly SymbolLocation[] {
    return findStaticImports(name, this.#file.importContext, this.#outlines).filter(
      ({ path, names: [owner = ''] }) =>
        this.inspect(path, ({ scopes }) => scopes.getMembers(owner, name).length > 0),
    );
  }

  /** A Kotlin file may add extension functions to a class of another file. */
  #declaresClass(name: string): boolean {
    const { scopes } = this.#file;
    const members = scopes.getMembers(name);
    const isOnlyExtended =
      this.path.endsWith('.kt') &&
      members.every(({ isFunction }) => isFunction) &&
      !scopes.getClassHeader(name);
    return members.length > 0 && !(isOnlyExtended && this.locateSymbol(name).length > 0);
  }

  #isExternal(root: Reference): boolean {
    return !this.#file.scopes.declares(root) || this.isImported(root.name, root.offset);
  }

  /**
   * Clears the `origin` of literals that belong to this file. Another file can return such a literal, for
   * example if this file passed it as an argument.
   */
  #importValue(value: Expression): Expression {
    if (value.kind === 'sequence')
      return { ...value, items: value.items.map((item) => this.#importValue(item)) };
    const isOwnText = value.kind === 'text' && value.origin?.path === this.path;
    return isOwnText ? { ...value, origin: undefined } : value;
  }
}

/** Returns the reference at the start of a chain of members and calls. */
export function findChainRoot(expression: Expression): Reference | undefined {
  let link = expression;
  while (link.kind === 'member' || link.kind === 'call')
    link = link.kind === 'member' ? link.object : link.callee;
  return link.kind === 'reference' ? link : undefined;
}

/** Returns the name of the member that follows the root of a chain. */
function findFirstMember(expression: Expression): string | undefined {
  let memberName: string | undefined;
  for (let link = expression; link.kind === 'member' || link.kind === 'call';) {
    if (link.kind === 'member') memberName = link.name;
    link = link.kind === 'member' ? link.object : link.callee;
  }
  return memberName;
}

/**
 * Replaces the first name of a chain such as `a.b().c` with the qualified name that it has in another file.
 * Returns undefined if the whole chain refers only to the module of that file.
 */
function translateChain(
  expression: Expression,
  names: readonly string[],
  exportArguments: (call: Call) => readonly Argument[],
): Expression | undefined {
  const offset = 0;
  switch (expression.kind) {
    case 'reference': {
      const [first, ...rest] = names;
      if (first === undefined) return undefined;
      const root: Expression = { kind: 'reference', name: first, offset };
      return rest.reduce<Expression>((object, name) => ({ kind: 'member', object, name, offset }), root);
    }
    case 'member': {
      const { name } = expression;
      const object = translateChain(expression.object, names, exportArguments);
      if (object !== undefined) return { kind: 'member', object, name, offset };
      return expression.object.kind === 'reference' ? { kind: 'reference', name, offset } : undefined;
    }
    case 'call': {
      const callee = translateChain(expression.callee, names, exportArguments);
      return callee && { ...expression, callee, arguments: exportArguments(expression), offset };
    }
    default:
      return undefined;
  }
}
