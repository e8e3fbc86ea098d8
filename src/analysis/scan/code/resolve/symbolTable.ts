/**
 * The symbol table of one file. It resolves references to declarations, and finds the arguments that call
 * sites pass to a parameter.
 */

import { addTo } from '../../../../base/collections/multimap.ts';
import { addCall, moduleReference, putCall, selfReference } from '../callPatterns.ts';
import {
  type Argument,
  type Call,
  type Declaration,
  type Expression,
  type MemberAccess,
  type Program,
  type Reference,
  simpleName,
  simpleTypeName,
} from '../program.ts';
import { toPropertyKey } from './accessPath.ts';
import { findOwnMembers } from './findOwnMembers.ts';
import { findSettingsPrefixes } from './findSettingsPrefixes.ts';
import { type ClassHeader, findClassHeaders, findExportedNames } from './outline.ts';
import { ScopeTree } from './scopeTree.ts';
import { SymbolDeclarations } from './symbolDeclarations.ts';

const noDeclarations: readonly Declaration[] = [];

type CallArgument = readonly [call: Call, argument: Reference | MemberAccess];

export class SymbolTable {
  readonly #declarations: Program['declarations'];
  readonly #symbols = new Map<string, SymbolDeclarations>();
  readonly #callsByName = new Map<string, Call[]>();
  /** The calls that insert a value into a collection, such as `topics.add("orders")`. */
  readonly insertions: Call[] = [];
  readonly conditionOffsets: Program['conditionOffsets'];
  /**
   * The calls in `insertions`, keyed by the declaration of the collection. The index is built on first use.
   */
  #insertionsByDeclaration: ReadonlyMap<Declaration, readonly Call[]> | undefined;
  #callsByReceiver: ReadonlyMap<Declaration, readonly Call[]> | undefined;
  #callsByArgument: Map<Declaration, CallArgument[]> | undefined;
  /** Caches the arguments that the file's call sites pass to each parameter. */
  readonly #argumentsByParameter = new Map<Declaration, readonly Expression[]>();
  /** Caches the inferred types of declarations that have no declared type. */
  readonly #types = new Map<Declaration, readonly string[]>();
  readonly #parametersByFunction = new Map<string, Declaration[]>();
  readonly #parameterScopes = new Map<string, ScopeTree<Declaration>>();
  readonly #membersByOwner = new Map<string, Declaration[]>();

  readonly #propertiesByOwner = new Map<string, Map<string, Declaration[]>>();
  readonly #text: string;
  #exports: { readonly names: ReadonlySet<string> | undefined } | undefined;
  #headers: ReadonlyMap<string, ClassHeader> | undefined;
  #classes: ScopeTree<Declaration> | undefined;
  #settingsPrefixes: ReadonlyMap<string, string> | undefined;

  constructor({ declarations, calls, conditionOffsets, text }: Program) {
    this.conditionOffsets = conditionOffsets;
    this.#text = text;
    this.#declarations = declarations;
    for (const call of calls) {
      const name = simpleName(call.callee);
      if (name === undefined || call.form === 'annotation') continue;
      addTo(this.#callsByName, name, call);
      if (call.callee.kind === 'member' && (putCall.test(name) || addCall.test(name)))
        this.insertions.push(call);
    }
    for (const declaration of [...declarations.values()].flat()) {
      const { owner, parameter } = declaration;
      if (owner !== undefined) addTo(this.#membersByOwner, owner, declaration);
      if (parameter !== undefined) addTo(this.#parametersByFunction, parameter.functionName, declaration);
    }
  }

  /** Returns the declarations that a name may refer to at its offset. */
  resolveReference({ name, offset }: Pick<Reference, 'name' | 'offset'>): readonly Declaration[] {
    return this.#getSymbol(name)?.resolveAt(offset) ?? noDeclarations;
  }

  /** Returns true if the file declares the referenced symbol, or members of it. */
  declares(reference: Reference): boolean {
    return this.resolveReference(reference).length > 0 || this.getMembers(reference.name).length > 0;
  }

  /** Returns an offset at which the name resolves to the declaration that other files can see. */
  getTopLevelOffset(name: string): number {
    return findWidest(this.#declarations.get(name) ?? noDeclarations)?.from ?? 0;
  }

  /**
   * Returns the declarations of `object.name` in the class that `object` refers to. For `this`, that is the
   * enclosing class.
   */
  resolveMember({ object, name, offset }: MemberAccess): readonly Declaration[] {
    const symbol = this.#getSymbol(name);
    // `new Topics().orders`
    const owner = simpleName(object.kind === 'call' && object.form === 'new' ? object.callee : object);
    if (symbol === undefined || symbol.members.length === 0 || owner === undefined) return noDeclarations;
    if (selfReference.test(owner)) {
      const enclosingMembers = symbol.getMembersAt(offset);
      return enclosingMembers.length > 0 ? enclosingMembers : findOwnMembers(symbol, offset, this);
    }
    const directMembers = symbol.getMembers(owner);
    if (directMembers.length > 0) return directMembers;
    const [type, ...otherTypes] = new Set(this.#getTypes(object));
    const members = symbol.getMembers(type ?? '');
    return otherTypes.length === 0
      ? members
      : [...members, ...otherTypes.flatMap((otherType) => symbol.getMembers(otherType))];
  }

  /**
   * If `this.name` is abstract, finds its overrides. Returns all members with that name in the file,
   * including those of subclasses.
   */
  findOverrides({ object, name }: MemberAccess): readonly Declaration[] {
    return selfReference.test(simpleName(object) ?? '')
      ? (this.#getSymbol(name)?.members ?? noDeclarations)
      : noDeclarations;
  }

  /** Returns the declarations of a reference or a member access. */
  getDeclarations(expression: Expression): readonly Declaration[] {
    if (expression.kind === 'reference') return this.resolveReference(expression);
    return expression.kind === 'member' ? this.resolveMember(expression) : [];
  }

  getFunctions(callee: Expression): readonly Declaration[] {
    return this.getDeclarations(callee).filter(({ isFunction }) => isFunction === true);
  }

  /** Replaces abstract declarations with the concrete members of the same name in this file. */
  getImplementations(declarations: readonly Declaration[]): readonly Declaration[] {
    const [first] = declarations;
    if (first === undefined || !declarations.every(({ isAbstract }) => isAbstract === true))
      return declarations;
    return this.#getSymbol(first.name)?.implementations ?? noDeclarations;
  }

  getParameters(functionName: string): readonly Declaration[] {
    return this.#parametersByFunction.get(functionName) ?? noDeclarations;
  }

  /** Returns the members of a class or enum, or only those with the given name. */
  getMembers(owner: string | undefined, name?: string): readonly Declaration[] {
    if (name === undefined) return this.#membersByOwner.get(owner ?? '') ?? noDeclarations;
    return this.#getSymbol(name)?.getMembers(owner ?? '') ?? noDeclarations;
  }

  /** Returns the fields, constructor parameters and getters of a class whose `toPropertyKey` is `key`. */
  getProperty(owner: string, key: string): readonly Declaration[] {
    let byKey = this.#propertiesByOwner.get(owner);
    if (byKey === undefined) {
      byKey = new Map();
      for (const member of this.getMembers(owner)) addTo(byKey, toPropertyKey(member.name), member);
      this.#propertiesByOwner.set(owner, byKey);
    }
    return byKey.get(key) ?? noDeclarations;
  }

  /**
   * Returns true if the file has functions with this name, and all of their results are independent of their
   * arguments.
   */
  ignoresArguments(name: string): boolean {
    const functions =
      this.#declarations.get(name)?.filter(({ isFunction }) => isFunction === true) ?? noDeclarations;
    return (
      functions.length > 0 && functions.every(({ value }) => value === undefined || value.kind === 'unknown')
    );
  }

  /** Returns the index of the constructor argument that initialises a member. */
  getConstructorIndex(owner: string, name: string): number | undefined {
    for (const member of this.getMembers(owner, name)) {
      const assigned = member.value?.kind === 'reference' ? this.resolveReference(member.value) : [];
      const parameter =
        member.parameter ??
        assigned.find((declaration) => declaration.parameter?.functionName === owner)?.parameter;
      if (parameter !== undefined) return parameter.index;
    }
    if (this.getParameters(owner).length > 0) return undefined;
    // Lombok and Python's dataclasses generate a constructor from the fields, in their order.
    const fields = this.getMembers(owner)
      .filter(
        ({ isFunction, value, type }) => isFunction !== true && value === undefined && type !== undefined,
      )
      .sort((a, b) => (a.end ?? 0) - (b.end ?? 0));
    const index = fields.findIndex((field) => field.name === name);
    return index === -1 ? undefined : index;
  }

  /** Returns the innermost class around an offset. */
  classAt(offset: number): string | undefined {
    this.#classes ??= new ScopeTree(
      [...this.#membersByOwner.values()].flatMap((members) => findWidest(members) ?? []),
    );
    return this.#classes.findInnermost(offset)?.items[0]?.owner;
  }

  /** The names of the classes that have members. */
  get classNames(): readonly string[] {
    return [...this.#membersByOwner.keys()];
  }

  /** Returns undefined if the file does not declare the class. */
  getClassHeader(owner: string): ClassHeader | undefined {
    this.#headers ??= findClassHeaders(this.#text);
    return this.#headers.get(owner);
  }

  getSupertypes(owner: string): readonly string[] {
    return this.getClassHeader(owner)?.supertypes ?? [];
  }

  /** Returns true if another JavaScript module may be able to import the function. */
  mayExport(name: string): boolean {
    this.#exports ??= { names: findExportedNames(this.#text) };
    return this.#exports.names?.has(name) ?? true;
  }

  /**
   * Returns the configuration key prefix that an annotation such as `@ConfigurationProperties` declares for
   * the class.
   */
  getSettingsPrefix(owner: string): string | undefined {
    this.#settingsPrefixes ??= findSettingsPrefixes(this.#text);
    return this.#settingsPrefixes.get(owner);
  }

  /** Returns the arguments that the call sites in this file pass to a parameter. */
  getArguments(declaration: Declaration): readonly Expression[] {
    const { parameter } = declaration;
    if (parameter === undefined) return [];
    const cached = this.#argumentsByParameter.get(declaration);
    if (cached !== undefined) return cached;
    this.#argumentsByParameter.set(declaration, []);
    const args = this.getCallers(declaration).flatMap(
      (call) => findArgument(declaration, call.arguments) ?? [],
    );
    this.#argumentsByParameter.set(declaration, args);
    return args;
  }

  /** Returns the calls in this file of the function that has the parameter, and of its overloads. */
  getCallers(declaration: Declaration): readonly Call[] {
    const owner = this.getParameterOwner(declaration);
    return this.getCalls(declaration.parameter?.functionName ?? '').filter(({ callee }) =>
      this.#isMethodOf(callee, owner),
    );
  }

  getCalls(name: string): readonly Call[] {
    return this.#callsByName.get(name) ?? [];
  }

  /** Returns the calls that insert a value into a declared collection: `topics.add("orders")`. */
  getInsertions(declaration: Declaration): readonly Call[] {
    this.#insertionsByDeclaration ??= this.#indexByReceiver(this.insertions);
    return this.#insertionsByDeclaration.get(declaration) ?? [];
  }

  /** Returns the method calls and member assignments whose receiver is a variable. */
  getCallsOn(variable: Declaration): readonly Call[] {
    this.#callsByReceiver ??= this.#indexByReceiver([...this.#callsByName.values()].flat());
    return this.#callsByReceiver.get(variable) ?? [];
  }

  /** Returns the calls that receive a variable as an argument. */
  getCallsWith(variable: Declaration): readonly CallArgument[] {
    this.#callsByArgument ??= this.#indexByArgument();
    return this.#callsByArgument.get(variable) ?? [];
  }

  #indexByArgument(): Map<Declaration, CallArgument[]> {
    const index = new Map<Declaration, CallArgument[]>();
    for (const call of [...this.#callsByName.values()].flat())
      for (const { value } of call.arguments) {
        if (value.kind !== 'reference' && value.kind !== 'member') continue;
        const [variable] = this.getDeclarations(value);
        if (variable !== undefined) addTo(index, variable, [call, value]);
      }
    return index;
  }

  #indexByReceiver(calls: readonly Call[]): ReadonlyMap<Declaration, readonly Call[]> {
    const index = new Map<Declaration, Call[]>();
    for (const call of calls) {
      const declarations = call.callee.kind === 'member' ? this.getDeclarations(call.callee.object) : [];
      for (const declaration of declarations) addTo(index, declaration, call);
    }
    return index;
  }

  /** Returns the entries of an enum, or the constants of a class that have the class itself as their type. */
  getEnumEntries(type: string): readonly Declaration[] {
    return this.getMembers(type).filter(
      (member) => member.type === type && member.value !== undefined && member.isFunction !== true,
    );
  }

  /**
   * Returns true if the declaration is in the scope of the function's parameters, so that its value may
   * depend on them.
   */
  isInFunction(functionName: string, { from, to }: Declaration): boolean {
    const scopes =
      this.#parameterScopes.get(functionName) ??
      new ScopeTree(this.#parametersByFunction.get(functionName) ?? noDeclarations);
    this.#parameterScopes.set(functionName, scopes);
    return scopes.findInnermost(from, to) !== undefined;
  }

  /**
   * Returns the class whose method has the parameter. Returns null for a free function, and undefined for a
   * constructor.
   */
  getParameterOwner(declaration: Declaration): string | null | undefined {
    const functionDeclaration = this.#getSymbol(
      declaration.parameter?.functionName ?? '',
    )?.findEnclosingFunction(declaration);
    return functionDeclaration === undefined ? undefined : (functionDeclaration.owner ?? null);
  }

  /**
   * Returns true if the callee may be a method of `owner`. For example, `response.send("hello")` does not
   * call the file's own `send`.
   */
  #isMethodOf(callee: Expression, owner: string | null | undefined): boolean {
    if (owner === undefined || callee.kind !== 'member') return true;
    const receiver = simpleName(callee.object);
    if (owner === null) return receiver !== undefined && moduleReference.test(receiver);
    if (receiver !== undefined && (selfReference.test(receiver) || receiver === owner)) return true;
    const types =
      callee.object.kind === 'call' ? [simpleName(callee.object.callee)] : this.#getTypes(callee.object);
    return types.includes(owner);
  }

  #getTypes(expression: Expression): readonly string[] {
    return this.getDeclarations(expression).flatMap((declaration) => this.#getDeclarationTypes(declaration));
  }

  #getDeclarationTypes(declaration: Declaration): readonly string[] {
    if (declaration.type !== undefined) return [simpleTypeName(declaration.type)];
    const cached = this.#types.get(declaration);
    if (cached !== undefined) return cached;
    // Store an empty result first, because the type of an argument may depend on this declaration.
    this.#types.set(declaration, []);
    const values = [declaration.value, ...this.getArguments(declaration)];
    const types = [
      ...new Set(values.flatMap((value) => (value?.kind === 'call' ? getCreatorNames(value) : []))),
    ];
    this.#types.set(declaration, types);
    return types;
  }

  #getSymbol(name: string): SymbolDeclarations | undefined {
    const cached = this.#symbols.get(name);
    const declarations = this.#declarations.get(name);
    if (cached !== undefined || declarations === undefined) return cached;
    const symbol = new SymbolDeclarations(declarations);
    this.#symbols.set(name, symbol);
    return symbol;
  }
}

/**
 * Returns the possible type names of a call's result: the name of the callee, and the class at the start of
 * the call chain. Both `new Bus().on(…)` and `Bus.create()` are treated as a `Bus`.
 */
function getCreatorNames(call: Call): readonly string[] {
  const names: string[] = [];
  let link: Expression = call;
  while (link.kind === 'call') {
    if (link === call || link.form === 'new') names.push(simpleName(link.callee) ?? '');
    link = link.callee.kind === 'member' ? link.callee.object : link.callee;
  }
  const rootName = simpleName(link) ?? '';
  return /^[A-Z]/.test(rootName) ? [...names, rootName] : names;
}

/** Returns the argument for a parameter, by name or else by position. */
export function findArgument(
  { name, parameter }: Pick<Declaration, 'name' | 'parameter'>,
  args: readonly Argument[],
): Expression | undefined {
  const [minCount, maxCount] = parameter?.argumentCount ?? [0, Number.POSITIVE_INFINITY];
  // A C# constructor call can exceed the maximum, because the properties in its initializer are stored as
  // extra named arguments.
  if (args.length < minCount || (args.length > maxCount && args[maxCount]?.name === undefined))
    return undefined;
  const positional = args[parameter?.index ?? -1];
  const argument =
    args.find((candidate) => candidate.name === name) ??
    (positional?.name === undefined ? positional : undefined);
  return argument?.value;
}

function findWidest(declarations: readonly Declaration[]): Declaration | undefined {
  let widestSoFar: Declaration | undefined;
  for (const declaration of declarations)
    if (widestSoFar === undefined || declaration.to - declaration.from > widestSoFar.to - widestSoFar.from)
      widestSoFar = declaration;
  return widestSoFar;
}
