/** Which declarations a name means where it is said, and which calls hand something to a parameter. */

import { addTo } from '../../base/multimap.ts';
import { propertyKey } from './access.ts';
import { adds, isItself, isModule, putsIn } from './callWords.ts';
import { Namesakes } from './namesakes.ts';
import { type ClassHeader, classHeadersIn, exportedNamesIn } from './outline.ts';
import {
  type Argument,
  type Call,
  type Declaration,
  type Expression,
  lastName,
  type Member,
  type Program,
  type Reference,
  simpleType,
} from './program.ts';
import { ScopeTree } from './scopeTree.ts';
import { settingsPrefixes } from './sections.ts';

const none: readonly Declaration[] = [];

export class Scopes {
  readonly #declarations: Program['declarations'];
  readonly #namesakes = new Map<string, Namesakes>();
  readonly #callsOf = new Map<string, Call[]>();
  /** Calls that put something into what they are called on. */
  readonly insertions: Call[] = [];
  /** The same by what is declared; made when it is first asked for. */
  #growth: ReadonlyMap<Declaration, readonly Call[]> | undefined;
  /** What the file's calls give a parameter, once it is found. */
  readonly #given = new Map<Declaration, readonly Expression[]>();
  /** Types of what is declared without one, once they are found. */
  readonly #types = new Map<Declaration, readonly string[]>();
  readonly #parametersOf = new Map<string, Declaration[]>();
  readonly #parameterScopes = new Map<string, ScopeTree<Declaration>>();
  readonly #membersByOwner = new Map<string, Declaration[]>();

  readonly #propertiesByOwner = new Map<string, Map<string, Declaration[]>>();
  readonly #text: string;
  #exports: { readonly names: ReadonlySet<string> | undefined } | undefined;
  #headers: ReadonlyMap<string, ClassHeader> | undefined;
  #classes: ScopeTree<Declaration> | undefined;
  #settingsPrefixes: ReadonlyMap<string, string> | undefined;

  constructor({ declarations, calls, text }: Program) {
    this.#text = text;
    this.#declarations = declarations;
    for (const call of calls) {
      const name = lastName(call.callee);
      if (name === undefined || call.form === 'annotation') continue;
      addTo(this.#callsOf, name, call);
      if (call.callee.kind === 'member' && (putsIn.test(name) || adds.test(name))) this.insertions.push(call);
    }
    for (const declaration of [...declarations.values()].flat()) {
      const { owner, parameter } = declaration;
      if (owner !== undefined) addTo(this.#membersByOwner, owner, declaration);
      if (parameter !== undefined) addTo(this.#parametersOf, parameter.of, declaration);
    }
  }

  /** The declarations a name may mean where it is said. */
  declarationsOf({ name, at }: Pick<Reference, 'name' | 'at'>): readonly Declaration[] {
    return this.#named(name)?.meantAt(at) ?? none;
  }

  /** Whether the file declares what the name means where it is said, or members of it. */
  knows(reference: Reference): boolean {
    return this.declarationsOf(reference).length > 0 || this.membersIn(reference.name).length > 0;
  }

  /** A place where the name means what other files may see of it. */
  outermost(name: string): number {
    return widest(this.#declarations.get(name) ?? none)?.from ?? 0;
  }

  /** The declarations of `of.name`: of the class that `of` names, or of the one around for `this`. */
  membersOf({ of, name, at }: Member): readonly Declaration[] {
    const named = this.#named(name);
    // `new Topics().orders`
    const owner = lastName(of.kind === 'call' && of.form === 'new' ? of.callee : of);
    if (named === undefined || named.members.length === 0 || owner === undefined) return none;
    if (isItself.test(owner)) {
      const inside = named.membersAt(at);
      return inside.length > 0 ? inside : named.members;
    }
    const direct = named.membersOf(owner);
    if (direct.length > 0) return direct;
    const [type, ...more] = new Set(this.#typesOf(of));
    const members = named.membersOf(type ?? '');
    return more.length === 0 ? members : [...members, ...more.flatMap((one) => named.membersOf(one))];
  }

  /**
   * For an abstract member of `this`: the members of that name, which are in the classes made of this one.
   */
  namesakesOf({ of, name }: Member): readonly Declaration[] {
    return isItself.test(lastName(of) ?? '') ? (this.#named(name)?.members ?? none) : none;
  }

  /** The declarations of a reference or a member. */
  declared(expression: Expression): readonly Declaration[] {
    if (expression.kind === 'reference') return this.declarationsOf(expression);
    return expression.kind === 'member' ? this.membersOf(expression) : [];
  }

  functionsOf(callee: Expression): readonly Declaration[] {
    return this.declared(callee).filter(({ isFunction }) => isFunction === true);
  }

  /** What stands in the place of something abstract: what the file's classes have by that name. */
  implemented(declared: readonly Declaration[]): readonly Declaration[] {
    const [first] = declared;
    if (first === undefined || !declared.every(({ isAbstract }) => isAbstract === true)) return declared;
    return this.#named(first.name)?.implementations ?? none;
  }

  parametersOf(function_: string): readonly Declaration[] {
    return this.#parametersOf.get(function_) ?? none;
  }

  /** The members of the class or enum, and those of them that bear the name. */
  membersIn(owner: string | undefined, name?: string): readonly Declaration[] {
    if (name === undefined) return this.#membersByOwner.get(owner ?? '') ?? none;
    return this.#named(name)?.membersOf(owner ?? '') ?? none;
  }

  /** The fields, constructor parameters and getters of a class whose `propertyKey` is `key`. */
  propertyIn(owner: string, key: string): readonly Declaration[] {
    let byKey = this.#propertiesByOwner.get(owner);
    if (byKey === undefined) {
      byKey = new Map();
      for (const member of this.membersIn(owner)) addTo(byKey, propertyKey(member.name), member);
      this.#propertiesByOwner.set(owner, byKey);
    }
    return byKey.get(key) ?? none;
  }

  /**
   * Whether the file has functions with this name, and none of them returns a value that its arguments could
   * change.
   */
  ignoresArguments(name: string): boolean {
    const functions = this.#declarations.get(name)?.filter(({ isFunction }) => isFunction === true) ?? none;
    return (
      functions.length > 0 && functions.every(({ value }) => value === undefined || value.kind === 'other')
    );
  }

  /** The position of the constructor argument that becomes the member. */
  constructorIndexOf(owner: string, name: string): number | undefined {
    for (const member of this.membersIn(owner, name)) {
      const assigned = member.value?.kind === 'reference' ? this.declarationsOf(member.value) : [];
      const parameter = member.parameter ?? assigned.find((one) => one.parameter?.of === owner)?.parameter;
      if (parameter !== undefined) return parameter.index;
    }
    if (this.parametersOf(owner).length > 0) return undefined;
    // Lombok and Python's dataclasses generate a constructor from the fields, in their order.
    const fields = this.membersIn(owner)
      .filter(
        ({ isFunction, value, type }) => isFunction !== true && value === undefined && type !== undefined,
      )
      .sort((a, b) => (a.end ?? 0) - (b.end ?? 0));
    const index = fields.findIndex((field) => field.name === name);
    return index === -1 ? undefined : index;
  }

  /** The innermost class around an offset. */
  classAt(at: number): string | undefined {
    this.#classes ??= new ScopeTree(
      [...this.#membersByOwner.values()].flatMap((members) => widest(members) ?? []),
    );
    return this.#classes.around(at)?.own[0]?.owner;
  }

  /** The names of the classes that have members. */
  get classNames(): readonly string[] {
    return [...this.#membersByOwner.keys()];
  }

  /** Returns undefined if the file does not declare the class. */
  headerOf(owner: string): ClassHeader | undefined {
    this.#headers ??= classHeadersIn(this.#text);
    return this.#headers.get(owner);
  }

  supertypesOf(owner: string): readonly string[] {
    return this.headerOf(owner)?.supertypes ?? [];
  }

  /** Whether another JavaScript module can import the function. */
  mayExport(name: string): boolean {
    this.#exports ??= { names: exportedNamesIn(this.#text) };
    return this.#exports.names?.has(name) ?? true;
  }

  /** The key of the configuration section that an annotation binds to the class. */
  settingsPrefixOf(owner: string): string | undefined {
    this.#settingsPrefixes ??= settingsPrefixes(this.#text);
    return this.#settingsPrefixes.get(owner);
  }

  /** What the file's own calls give a parameter. */
  givenTo(declaration: Declaration): readonly Expression[] {
    const { parameter } = declaration;
    if (parameter === undefined) return [];
    const known = this.#given.get(declaration);
    if (known !== undefined) return known;
    this.#given.set(declaration, []);
    const owner = this.homeOf(declaration);
    const calls = (this.#callsOf.get(parameter.of) ?? []).filter(({ callee }) => this.#isOn(callee, owner));
    const given = calls.flatMap((call) => argumentFor(declaration, call.arguments) ?? []);
    this.#given.set(declaration, given);
    return given;
  }

  /** The calls that put something into what is declared: `topics.add("orders")`. */
  growthOf(declaration: Declaration): readonly Call[] {
    this.#growth ??= this.#grown();
    return this.#growth.get(declaration) ?? [];
  }

  #grown(): ReadonlyMap<Declaration, readonly Call[]> {
    const growth = new Map<Declaration, Call[]>();
    for (const call of this.insertions) {
      const declared = call.callee.kind === 'member' ? this.declared(call.callee.of) : [];
      for (const one of declared) addTo(growth, one, call);
    }
    return growth;
  }

  /** The entries of an enum, or the constants of a class of its own kind. */
  entriesOf(type: string): readonly Declaration[] {
    return this.membersIn(type).filter(
      (one) => one.type === type && one.value !== undefined && one.isFunction !== true,
    );
  }

  /** Whether the function's parameters are known in the scope: a variable in it may be made of them. */
  isIn(function_: string, { from, to }: Declaration): boolean {
    const scopes =
      this.#parameterScopes.get(function_) ?? new ScopeTree(this.#parametersOf.get(function_) ?? none);
    this.#parameterScopes.set(function_, scopes);
    return scopes.around(from, to) !== undefined;
  }

  /**
   * The class whose method takes the parameter; null for a function of no class, undefined for a constructor.
   */
  homeOf(declaration: Declaration): string | null | undefined {
    const home = this.#named(declaration.parameter?.of ?? '')?.functionAround(declaration);
    return home === undefined ? undefined : (home.owner ?? null);
  }

  /** Whether a method of `owner` is what is called: `response.send("hello")` is not the file's own `send`. */
  #isOn(callee: Expression, owner: string | null | undefined): boolean {
    if (owner === undefined || callee.kind !== 'member') return true;
    const receiver = lastName(callee.of);
    if (owner === null) return receiver !== undefined && isModule.test(receiver);
    if (receiver !== undefined && (isItself.test(receiver) || receiver === owner)) return true;
    const types = callee.of.kind === 'call' ? [lastName(callee.of.callee)] : this.#typesOf(callee.of);
    return types.includes(owner);
  }

  #typesOf(expression: Expression): readonly string[] {
    return this.declared(expression).flatMap((declaration) => this.#typesOfDeclared(declaration));
  }

  #typesOfDeclared(declaration: Declaration): readonly string[] {
    if (declaration.type !== undefined) return [simpleType(declaration.type)];
    const known = this.#types.get(declaration);
    if (known !== undefined) return known;
    // What is given to it may be told by its own type: then that tells nothing.
    this.#types.set(declaration, []);
    const values = [declaration.value, ...this.givenTo(declaration)];
    const types = [...new Set(values.flatMap((value) => (value?.kind === 'call' ? makersOf(value) : [])))];
    this.#types.set(declaration, types);
    return types;
  }

  #named(name: string): Namesakes | undefined {
    const known = this.#namesakes.get(name);
    const all = this.#declarations.get(name);
    if (known !== undefined || all === undefined) return known;
    const made = new Namesakes(all);
    this.#namesakes.set(name, made);
    return made;
  }
}

/**
 * The name of what is called, and of what a chain of calls begins with: `new Bus().on(…)` and `Bus.create()`
 * are a `Bus`.
 */
function makersOf(call: Call): readonly string[] {
  const names: string[] = [];
  let one: Expression = call;
  while (one.kind === 'call') {
    if (one === call || one.form === 'new') names.push(lastName(one.callee) ?? '');
    one = one.callee.kind === 'member' ? one.callee.of : one.callee;
  }
  const maker = lastName(one) ?? '';
  return /^[A-Z]/.test(maker) ? [...names, maker] : names;
}

/** What a call's arguments give a parameter: by its name, else by its place. */
export function argumentFor(
  { name, parameter }: Pick<Declaration, 'name' | 'parameter'>,
  given: readonly Argument[],
): Expression | undefined {
  const [minCount, maxCount] = parameter?.argumentCount ?? [0, Number.POSITIVE_INFINITY];
  // The named arguments of a C# constructor call include the properties of its initializer.
  if (given.length < minCount || (given.length > maxCount && given[maxCount]?.name === undefined))
    return undefined;
  const byPlace = given[parameter?.index ?? -1];
  const argument =
    given.find((one) => one.name === name) ?? (byPlace?.name === undefined ? byPlace : undefined);
  return argument?.value;
}

function widest(declarations: readonly Declaration[]): Declaration | undefined {
  let found: Declaration | undefined;
  for (const one of declarations)
    if (found === undefined || one.to - one.from > found.to - found.from) found = one;
  return found;
}
