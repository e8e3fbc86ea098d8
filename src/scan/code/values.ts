/**
 * Resolves the values that an expression may have. It follows constants, fields, enum entries, functions,
 * parameters and defaults through one file, and passes names that the file does not declare to `Outside`.
 */

import { addTo } from '../../base/multimap.ts';
import { resolveBuiltinCall } from './builtinCalls.ts';
import { collected, isItself, pairs } from './callWords.ts';
import { propertyArgument } from './constructions.ts';
import { filled } from './filled.ts';
import { keyOfMember, settingAt } from './lookups.ts';
import { mapOfPairs, pairOf, putBy, valuesAt } from './mappings.ts';
import { type MemberRead, Objects } from './objects.ts';
import type { Outside } from './outside.ts';
import {
  anyElement,
  type Call,
  type Declaration,
  type Expression,
  lastName,
  type Mapping,
  type Member,
  other,
  propertyOf,
  type Reference,
  type Sequence,
  simpleType,
  type Text,
} from './program.ts';
import { argumentFor, type Scopes } from './scopes.ts';
import { sectionOfDeclaration, sectionOfName, settingOfSection } from './sections.ts';
import { combined, maxValues } from './texts.ts';
import type { WorkBudget } from './workBudget.ts';

/**
 * The calls that are inlined for one outermost call. Functions that each call the next one twice double this
 * work.
 */
const maxInlinedCalls = 1_000;

type Found = readonly Expression[];

/** Resolves each expression and each declaration of a file once. */
export class Values {
  readonly #scopes: Scopes;
  readonly #budget: WorkBudget;
  readonly #outside: Outside | undefined;
  readonly #objects: Objects;
  readonly #byExpression = new Map<Expression, Found>();
  /** By the identity of the list: thousands of references may mean the same declarations. */
  readonly #byDeclarations = new Map<readonly Declaration[], Found>();
  readonly #byDeclaration = new Map<Declaration, Found>();
  /** The functions that are being inlined. A recursive call has no value. */
  readonly #entered = new Set<Declaration>();
  #inlinedCalls = 0;
  #stored: Map<string, Expression[]> | undefined;

  constructor(scopes: Scopes, budget: WorkBudget, outside?: Outside) {
    this.#scopes = scopes;
    this.#budget = budget;
    this.#outside = outside;
    this.#objects = new Objects(this, outside);
  }

  /** Follows names to literals, lists, mappings, objects and calls whose result is unknown. */
  readonly resolve = (expression: Expression): Found => {
    const { kind } = expression;
    if (kind === 'text' || kind === 'sequence' || kind === 'mapping') return [expression];
    return this.#once(this.#byExpression, expression, () => this.#resolve(expression));
  };

  /**
   * The string literals that the expression may be, including those in lists. A joined text is a literal at
   * its last part.
   */
  readonly texts = (expression: Expression): readonly Text[] =>
    this.elements(expression).flatMap((value) => {
      if (value.kind === 'section') return settingOfSection(value) ?? [];
      return value.kind === 'text' ? [value] : [];
    });

  /** Like `resolve`, with the elements of lists in place of the lists. */
  elements(expression: Expression): Found {
    const elements: Expression[] = [];
    // `topics = topics + [more]` is a list that contains itself.
    const seen = new Set<Sequence>();
    const pending = [expression];
    for (const next of pending) {
      const values = this.resolve(next);
      if (values.length > 1 && !this.#budget.spend(values.length)) continue;
      for (const value of values) {
        if (value.kind !== 'sequence') elements.push(value);
        else if (!seen.has(value) && seen.add(value) && this.#budget.spend(value.items.length))
          for (const item of value.items) pending.push(item);
      }
    }
    return elements;
  }

  argument(call: Call, index: number): Found {
    const argument = call.arguments[index];
    return argument === undefined ? [] : this.resolve(argument.value);
  }

  /** One text for each combination of the parts. */
  join(parts: readonly Expression[]): Found {
    const texts = parts.map((part) => this.resolve(part).filter((value) => value.kind === 'text'));
    const areWritten = parts.map(({ kind }) => kind === 'text');
    // With an optional prefix that may be empty, the whole may be what the caller passes for the other part.
    const [required, ...more] = parts.filter((_, index) => !texts[index]?.some(({ value }) => value === ''));
    const supplied =
      required === undefined || more.length > 0 ? [] : this.resolve(required).filter(isSupplied);
    return [...combined(texts, areWritten, this.#budget), ...supplied];
  }

  /** The values that the file puts into any map or configuration under a key. */
  storedAt(key: string): Found {
    if (this.#stored === undefined) {
      this.#stored = new Map();
      for (const call of this.#scopes.insertions) {
        const [name] = this.argument(call, 0);
        const value = call.arguments[1]?.value;
        if (name?.kind === 'text' && value !== undefined) addTo(this.#stored, name.value, value);
      }
    }
    return (this.#stored.get(key) ?? []).flatMap(this.resolve);
  }

  /** The members of an enum or of a class of constants. */
  constantsOf(type: string): Mapping {
    const members = this.#scopes.membersIn(type);
    const entries = members.flatMap(({ name, value, isFunction, parameter, type: written }) => {
      const isConstant = value?.kind === 'text' || value?.kind === 'joined' || written === type;
      return value !== undefined && isConstant && isFunction !== true && parameter === undefined
        ? [{ key: name, value }]
        : [];
    });
    return { kind: 'mapping', entries, at: 0 };
  }

  /** Caches a result. While it is being computed, the cache holds an empty one, which ends every cycle. */
  #once<Key>(cache: Map<Key, Found>, key: Key, compute: () => Found): Found {
    const cached = cache.get(key);
    if (cached !== undefined) return cached;
    cache.set(key, []);
    const all = this.#budget.descend(compute);
    if (all === undefined) {
      cache.delete(key);
      return [];
    }
    const values = all.length < 2 ? all : this.#limited(all);
    cache.set(key, values);
    return values;
  }

  #limited(all: Found): Found {
    this.#budget.spend(all.length);
    const distinct = [...new Map(all.map((value) => [identityOf(value), value])).values()];
    if (distinct.length <= maxValues) return distinct;
    const texts = distinct.filter(({ kind }) => kind === 'text');
    if (texts.length > maxValues) this.#budget.cutOff();
    return [...texts, ...distinct.filter(({ kind }) => kind !== 'text')].slice(0, maxValues);
  }

  #resolve(expression: Expression): Found {
    switch (expression.kind) {
      case 'reference':
        return this.#reference(expression);
      case 'member':
        return this.#member(expression);
      case 'choice':
        return expression.options.flatMap(this.resolve);
      case 'joined':
        return this.join(expression.parts);
      case 'call':
        return this.#call(expression);
      case 'foreign':
        return this.#outside?.resolveIn(expression.path, expression.by) ?? [];
      case 'other':
        return [];
      default:
        return [expression];
    }
  }

  #reference(reference: Reference): Found {
    const declarations = this.#scopes.declarationsOf(reference);
    const own = this.#declared(this.#scopes.implemented(declarations));
    if (own.some(isConcrete)) return own;
    const others = this.#elsewhere(reference);
    const isType = /^[A-Z].*[a-z]/.test(reference.name) && this.#outside?.isImported(reference.name) === true;
    const inherited =
      others.length > 0 || isType ? [] : this.#ofOwnClass({ ...reference, kind: 'member', of: other });
    return [...own, ...others, ...inherited, ...(declarations.length > 0 ? [] : sectionOfName(reference))];
  }

  #elsewhere(expression: Expression): Found {
    return this.#outside?.resolve(expression, this.texts) ?? [];
  }

  /** Reads a member that the enclosing class leaves abstract, or inherits from a class in another file. */
  #ofOwnClass(member: Member, call?: Call): Found {
    const owner = this.#scopes.classAt(member.at);
    const path = this.#outside?.path;
    if (owner === undefined || path === undefined) return [];
    const declared = this.#scopes.declarationsOf(member);
    const access = [{ name: member.name, isCall: call !== undefined }];
    if (declared.length > 0)
      return declared.every(isOverridable) ? [{ kind: 'instance', path, owner, access }] : [];
    const supertypes = this.#scopes.supertypesOf(owner).flatMap((type) => this.#instancesOf(type));
    return supertypes.flatMap((supertype) =>
      this.#objects.read(supertype, call ? { member, call } : { member }),
    );
  }

  #instancesOf(type: string | undefined): Found {
    return type === undefined ? [] : (this.#outside?.instancesOf(type) ?? []);
  }

  #declared(declarations: readonly Declaration[]): Found {
    if (declarations.length === 0) return [];
    return this.#once(this.#byDeclarations, declarations, () =>
      declarations.flatMap((one) => this.#once(this.#byDeclaration, one, () => this.#valuesOf(one))),
    );
  }

  #valuesOf(declaration: Declaration): Found {
    const { value, type, parameter } = declaration;
    const assigned = [...(value === undefined ? [] : [value]), ...this.#scopes.givenTo(declaration)];
    const inserted = this.#scopes.growthOf(declaration).flatMap((call) => putBy(call, this.resolve));
    const known = [...assigned.flatMap(this.resolve), ...inserted];
    const entries = known.length > 0 || type === undefined ? [] : this.#scopes.entriesOf(simpleType(type));
    return [
      ...known,
      // A value of an enum whose origin is unknown may be any of its entries.
      ...entries.flatMap((entry) => this.resolve(entry.value ?? other)),
      ...(parameter === undefined ? [] : [{ kind: 'handedOver', to: declaration, access: [] } as const]),
      ...(entries.length > 0 || known.some(isConcrete) ? [] : this.#instancesOf(type)),
      ...sectionOfDeclaration(declaration, this.#scopes, known),
    ];
  }

  #member(member: Member): Found {
    const others = this.#elsewhere(member);
    if (others.some(isConcrete)) return others;
    const receivers = this.resolve(member.of);
    const constructed = receivers.flatMap((one) =>
      one.kind === 'call' ? this.#constructed(one, member.name) : [],
    );
    if (constructed.length > 0) return constructed;
    const declared = this.#scopes.membersOf(member);
    const isAbstract = declared.every(
      ({ value, parameter }) => value === undefined && parameter === undefined,
    );
    const namesakes = declared.length > 0 && isAbstract ? this.#scopes.namesakesOf(member) : [];
    const own = this.#declared(namesakes.length > 0 ? namesakes : declared);
    const key = keyOfMember(member);
    return [
      ...others,
      ...own,
      ...(own.length > 0 ? [] : receivers.flatMap((receiver) => this.#inLiteral(receiver, member.name))),
      ...(key === undefined ? this.#inObjects(receivers, { member }) : [settingAt(key)]),
    ];
  }

  #inLiteral(literal: Expression, name: string): Found {
    switch (literal.kind) {
      case 'mapping':
        return valuesAt(literal, name).flatMap(this.resolve);
      case 'sequence':
        return name === anyElement
          ? literal.items.flatMap(this.resolve)
          : this.resolve(literal.items[Number.parseInt(name, 10) || 0] ?? other);
      case 'text':
        // `Topics.ORDERS.value`, where the enum entry is its text.
        return [literal];
      default:
        return [];
    }
  }

  #inObjects(receivers: Found, read: MemberRead): Found {
    const { member, call } = read;
    if (member.of.kind === 'reference' && isItself.test(member.of.name))
      return this.#ofOwnClass(member, call);
    return receivers.flatMap((receiver) => this.#objects.read(receiver, read));
  }

  #constructed(call: Call, name: string): Found {
    return this.resolve(propertyArgument(call, name, this.#scopes) ?? other);
  }

  #call(call: Call): Found {
    const { callee, form } = call;
    if (form === 'annotation') return [];
    if (form === 'new') return this.#created(call);
    const receivers = callee.kind === 'member' ? this.resolve(callee.of) : [];
    const inObjects = (): Found => {
      if (callee.kind === 'member') return this.#inObjects(receivers, { member: callee, call });
      return callee.kind === 'reference'
        ? this.#ofOwnClass({ ...callee, kind: 'member', of: other }, call)
        : [];
    };
    const gotten = this.#gotten(call, receivers);
    if (gotten.length > 0) return [...gotten, ...this.#inObjects(receivers.filter(isSupplied), readOf(call))];
    const returned = this.#returned(call);
    const found = returned.some(isConcrete) ? returned : [...returned, ...this.#elsewhere(call)];
    const builtin = found.some(isConcrete) ? [] : resolveBuiltinCall(call, receivers, this);
    return [...found, ...inObjects(), ...builtin];
  }

  #created(call: Call): Found {
    const name = lastName(call.callee) ?? '';
    if (pairs.test(name) && call.arguments.length === 2) return [pairOf(call)];
    if (name === 'Map') return [...mapOfPairs(call, this.resolve), call];
    return collected.test(name) ? this.argument(call, 0) : [call];
  }

  /** The result of a getter on a mapping or on an object that this file creates. */
  #gotten({ callee }: Call, receivers: Found): Found {
    const returned = this.#scopes.functionsOf(callee).flatMap(({ value }) => {
      const result = value?.kind === 'choice' ? value.options[0] : value;
      return (result && lastName(result)) ?? [];
    });
    const property = returned[0] ?? propertyOf(lastName(callee) ?? '');
    return receivers.flatMap((receiver) => {
      if (receiver.kind === 'mapping') return valuesAt(receiver, property).flatMap(this.resolve);
      return receiver.kind === 'call' ? this.#constructed(receiver, property) : [];
    });
  }

  /** The result of a function of this file for the arguments of one call. */
  #returned(call: Call): Found {
    const { callee } = call;
    const functions = this.#scopes.functionsOf(callee);
    // A getter that Lombok, a record or Kotlin generates has no declaration.
    if (functions.length === 0 && callee.kind === 'member' && call.arguments.length === 0)
      return this.#declared(this.#scopes.membersOf({ ...callee, name: propertyOf(callee.name) }));
    if (this.#entered.size === 0) this.#inlinedCalls = 0;
    const values = this.#scopes.implemented(functions).flatMap((function_) => this.#inlined(function_, call));
    const isText = values.some(({ kind }) => kind === 'text');
    return isText ? values : [...values, ...this.#instancesOf(functions[0]?.type)];
  }

  #inlined(function_: Declaration, call: Call): Found {
    const { name, value } = function_;
    if (value === undefined || this.#entered.has(function_)) return [];
    if (call.arguments.length === 0 && this.#scopes.parametersOf(name).length === 0)
      return this.resolve(value);
    if (this.#inlinedCalls === maxInlinedCalls) {
      this.#budget.cutOff();
      return [];
    }
    this.#inlinedCalls += 1;
    this.#entered.add(function_);
    const values = this.resolve(this.#filled(value, name, call, 0));
    this.#entered.delete(function_);
    return values;
  }

  /**
   * Replaces the parameters in an expression by the arguments of a call, also where local variables lead to
   * them.
   */
  #filled(expression: Expression, function_: string, call: Call, depth: number): Expression {
    return filled(expression, (reference) => {
      if (!this.#budget.spend()) return other;
      const declared = this.#scopes.declarationsOf(reference);
      if (declared.some(({ parameter }) => parameter?.of === function_)) {
        const options = declared.map((one) => argumentFor(one, call.arguments) ?? one.value ?? other);
        return { kind: 'choice', options };
      }
      if (depth > 4 || !declared.some((one) => this.#scopes.isIn(function_, one))) return undefined;
      const options = declared.map(({ value = other }) => this.#filled(value, function_, call, depth + 1));
      return { kind: 'choice', options };
    });
  }
}

/**
 * Whether the value ends the search. The other kinds only describe an object whose content is still unknown.
 */
function isConcrete({ kind }: Expression): boolean {
  return kind !== 'call' && kind !== 'instance' && kind !== 'section' && kind !== 'foreign';
}

function isSupplied({ kind }: Expression): boolean {
  return kind === 'handedOver' || kind === 'foreign';
}

function isOverridable({ isAbstract, owner }: Declaration): boolean {
  return isAbstract === true && owner !== undefined;
}

function readOf(call: Call): MemberRead {
  const { callee, at } = call;
  return { member: callee.kind === 'member' ? callee : { kind: 'member', of: other, name: '', at }, call };
}

/** Values from other files are equal by content, because each way to them creates a new object. */
function identityOf(value: Expression): unknown {
  if (value.kind === 'text') return `${value.elsewhere?.path}:${value.start} ${value.value}`;
  if (value.kind === 'section') return `${value.prefix} ${value.keys.join('.')}`;
  if (value.kind !== 'instance') return value;
  return `${value.path} ${value.owner} ${value.access.map(({ name }) => name).join('.')}`;
}
