/**
 * Resolves the possible values of an expression. It follows the data flow through the constants, fields, enum
 * entries, functions, parameters and defaults of one file. `ExternalSymbols` resolves the names that the file
 * does not declare.
 */

import { addTo } from '../../../../base/collections/multimap.ts';
import { collectionType, pairFactory, selfReference } from '../callPatterns.ts';
import {
  type Call,
  type Declaration,
  type Expression,
  type MemberAccess,
  type Reference,
  type Sequence,
  type StringLiteral,
  simpleName,
  simpleTypeName,
  toPropertyName,
  unknownValue,
} from '../program.ts';
import type { WorkBudget } from '../workBudget.ts';
import { resolveBuiltinCall } from './builtinCalls.ts';
import { findPropertyArgument } from './constructions.ts';
import { isUpdatedScalar } from './isUpdatedScalar.ts';
import {
  createMapFromPairs,
  createPairFromArguments,
  getInsertedValues,
  getMappingValues,
} from './mappings.ts';
import { type MemberRead, MemberResolver, toMemberRead } from './memberResolver.ts';
import type { ExternalLookup, ValueLookup } from './openFile.ts';
import { readLiteralMember } from './readLiteralMember.ts';
import { deduplicateAndLimit, isConcrete, isSupplied, type ResolvedValues } from './resolvedValues.ts';
import { resolveExtendedName } from './resolveExtendedName.ts';
import { bindToSettings, sectionFromName, sectionToSetting, toKnownText } from './sections.ts';
import { createSettingValue, getSettingKey, markVariableDefaults } from './settingLookups.ts';
import { concatenateAll } from './stringLiterals.ts';
import { substituteArguments } from './substituteArguments.ts';
import { findArgument, type SymbolTable } from './symbolTable.ts';

/**
 * The maximum total number of calls that are inlined to resolve one outermost call. Without a limit, the work
 * grows exponentially if each function calls the next one twice.
 */
const maxInlinedCalls = 1_000;

/** Resolves each expression and each declaration of a file once. */
export class ValueResolver implements ValueLookup {
  readonly scopes: SymbolTable;
  readonly #budget: WorkBudget;
  readonly externalSymbols: ExternalLookup | undefined;
  readonly #members: MemberResolver;
  readonly #byExpression = new Map<Expression, ResolvedValues>();
  /** Keyed by array identity, because thousands of references may resolve to the same declarations. */
  readonly #byDeclarations = new Map<readonly Declaration[], ResolvedValues>();
  readonly #byDeclaration = new Map<Declaration, ResolvedValues>();
  /** The functions that are currently being inlined. A recursive call to one of them resolves to no value. */
  readonly #inlining = new Set<Declaration>();
  #inlinedCalls = 0;
  #storedValues: Map<string, Expression[]> | undefined;

  constructor(scopes: SymbolTable, budget: WorkBudget, externalSymbols?: ExternalLookup) {
    this.scopes = scopes;
    this.#budget = budget;
    this.externalSymbols = externalSymbols;
    this.#members = new MemberResolver(this, externalSymbols);
  }

  readonly resolve = (expression: Expression): ResolvedValues => {
    const { kind } = expression;
    if (kind === 'text' || kind === 'sequence' || kind === 'mapping') return [expression];
    return this.#memoise(this.#byExpression, expression, () => this.#resolve(expression));
  };

  readonly resolveStrings = (expression: Expression): readonly StringLiteral[] =>
    this.resolveElements(expression).flatMap((value) => {
      if (value.kind === 'section') return sectionToSetting(value) ?? [];
      return value.kind === 'text' ? [value] : [];
    });

  resolveElements(expression: Expression): ResolvedValues {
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

  resolveArgument(call: Call, index: number): ResolvedValues {
    const argument = call.arguments[index];
    return argument === undefined ? [] : this.resolve(argument.value);
  }

  join(parts: readonly Expression[]): ResolvedValues {
    const texts = parts.map((part) => this.resolve(part).flatMap((value) => toKnownText(value) ?? []));
    const isLiteralPart = parts.map(({ kind }) => kind === 'text');
    // In `prefix + topic`, the prefix may be empty, so the result may equal `topic`. If only one part cannot
    // be empty, also return the values that callers or other files supply for that part.
    const [requiredPart, ...otherRequired] = parts.filter(
      (_, index) => !texts[index]?.some(({ value }) => value === ''),
    );
    const suppliedValues =
      requiredPart === undefined || otherRequired.length > 0
        ? []
        : this.resolve(requiredPart).filter(isSupplied);
    return [...concatenateAll(texts, isLiteralPart, this.#budget), ...suppliedValues];
  }

  resolveStored(key: string): ResolvedValues {
    if (this.#storedValues === undefined) {
      this.#storedValues = new Map();
      for (const call of this.scopes.insertions) {
        const [name] = this.resolveArgument(call, 0);
        const value = call.arguments[1]?.value;
        if (name?.kind === 'text' && value !== undefined) addTo(this.#storedValues, name.value, value);
      }
    }
    return (this.#storedValues.get(key) ?? []).flatMap(this.resolve);
  }

  /**
   * Caches a result. During the computation, the cache holds an empty result, so that a cyclic reference does
   * not cause endless recursion.
   */
  #memoise<Key>(cache: Map<Key, ResolvedValues>, key: Key, compute: () => ResolvedValues): ResolvedValues {
    const cached = cache.get(key);
    if (cached !== undefined) return cached;
    cache.set(key, []);
    const computed = this.#budget.descend(compute);
    if (computed === undefined) {
      cache.delete(key);
      return [];
    }
    const values = computed.length < 2 ? computed : deduplicateAndLimit(computed, this.#budget);
    cache.set(key, values);
    return values;
  }

  #resolve(expression: Expression): ResolvedValues {
    switch (expression.kind) {
      case 'reference':
        return this.#resolveReference(expression);
      case 'member':
        return this.#resolveMember(expression);
      case 'choice': {
        const values = expression.options.flatMap(this.resolve);
        return expression.isConditional ? values : markVariableDefaults(values);
      }
      case 'concatenation':
        return this.join(expression.parts);
      case 'call':
        return this.#resolveCall(expression);
      case 'external':
        return this.externalSymbols?.resolveIn(expression.path, expression.expression) ?? [];
      case 'unknown':
        return [];
      default:
        return [expression];
    }
  }

  #resolveReference(reference: Reference): ResolvedValues {
    const declarations = this.scopes.resolveReference(reference);
    const extended = resolveExtendedName(reference, declarations, this);
    const local = extended ?? this.#resolveDeclarations(this.scopes.getImplementations(declarations));
    if (local.some(isConcrete)) return local;
    const external = this.#resolveExternal(reference);
    const isType =
      /^[A-Z].*[a-z]/.test(reference.name) && this.externalSymbols?.isImported(reference.name) === true;
    const inherited =
      external.length > 0 || isType
        ? []
        : this.#resolveOwnClassMember({ ...reference, kind: 'member', object: unknownValue });
    return [
      ...local,
      ...external,
      ...inherited,
      ...(declarations.length > 0 ? [] : sectionFromName(reference)),
    ];
  }

  #resolveExternal(expression: Expression): ResolvedValues {
    return this.externalSymbols?.resolve(expression, this.resolveStrings) ?? [];
  }

  /** Resolves a member that is abstract in the enclosing class, or inherited from a class in another file. */
  #resolveOwnClassMember(member: MemberAccess, call?: Call): ResolvedValues {
    const extended = this.#members.readExtended(call ? { member, call } : { member });
    if (extended.length > 0) return extended;
    const owner = this.scopes.classAt(member.offset);
    const path = this.externalSymbols?.path;
    if (owner === undefined || path === undefined) return [];
    const declared = this.scopes.resolveReference(member);
    const access = [{ name: member.name, isCall: call !== undefined }];
    if (declared.length > 0)
      return declared.every(isOverridable) ? [{ kind: 'instance', path, owner, access }] : [];
    const supertypes = this.scopes.getSupertypes(owner).flatMap((type) => this.#resolveType(type));
    return supertypes.flatMap((supertype) =>
      this.#members.read(supertype, call ? { member, call } : { member }),
    );
  }

  #resolveType(type: string | undefined): ResolvedValues {
    return type === undefined ? [] : (this.externalSymbols?.resolveType(type) ?? []);
  }

  #resolveDeclarations(declarations: readonly Declaration[]): ResolvedValues {
    if (declarations.length === 0) return [];
    return this.#memoise(this.#byDeclarations, declarations, () => {
      if (isUpdatedScalar(declarations, this.#resolveOnce)) return [];
      const values = declarations.flatMap(this.#resolveOnce);
      const isReassigned = declarations.length > 1 && !values.some(isSupplied);
      return isReassigned ? markVariableDefaults(values) : values;
    });
  }

  readonly #resolveOnce = (declaration: Declaration): ResolvedValues =>
    this.#memoise(this.#byDeclaration, declaration, () => this.#resolveDeclaration(declaration));

  #resolveDeclaration(declaration: Declaration): ResolvedValues {
    const { value, type, parameter, appended } = declaration;
    if (appended !== undefined) return this.resolve(appended);
    const assigned = [...(value === undefined ? [] : [value]), ...this.scopes.getArguments(declaration)];
    const inserted = this.scopes
      .getInsertions(declaration)
      .flatMap((call) => getInsertedValues(call, this.resolve));
    const knownValues = [...assigned.flatMap(this.resolve), ...inserted];
    const entries =
      knownValues.length > 0 || type === undefined ? [] : this.scopes.getEnumEntries(simpleTypeName(type));
    return [
      ...bindToSettings(declaration, this.scopes, knownValues),
      // An enum value of unknown origin may be any entry of the enum.
      ...entries.flatMap((entry) => this.resolve(entry.value ?? unknownValue)),
      ...(parameter === undefined ? [] : [{ kind: 'parameter', declaration, access: [] } as const]),
      ...(entries.length > 0 || knownValues.some(isConcrete) ? [] : this.#resolveType(type)),
    ];
  }

  #resolveMember(member: MemberAccess): ResolvedValues {
    const external = this.#resolveExternal(member);
    if (external.some(isConcrete)) return external;
    const receivers = this.resolve(member.object);
    const constructed = receivers.flatMap((receiver) =>
      receiver.kind === 'call' ? this.#resolveConstructedProperty(receiver, member.name) : [],
    );
    if (constructed.length > 0) return constructed;
    const declared = this.scopes.resolveMember(member);
    const isAbstract = declared.every(
      ({ value, parameter }) => value === undefined && parameter === undefined,
    );
    const overrides = declared.length > 0 && isAbstract ? this.scopes.findOverrides(member) : [];
    const local = this.#resolveDeclarations(overrides.length > 0 ? overrides : declared);
    const key = getSettingKey(member);
    return [
      ...external,
      ...local,
      ...(local.length > 0
        ? []
        : receivers.flatMap((receiver) => readLiteralMember(receiver, member.name)).flatMap(this.resolve)),
      ...(key === undefined ? this.#resolveObjectMember(receivers, { member }) : [createSettingValue(key)]),
    ];
  }

  #resolveObjectMember(receivers: ResolvedValues, read: MemberRead): ResolvedValues {
    const { member, call } = read;
    if (member.object.kind === 'reference' && selfReference.test(member.object.name))
      return this.#resolveOwnClassMember(member, call);
    return receivers.flatMap((receiver) => this.#members.read(receiver, read));
  }

  #resolveConstructedProperty(call: Call, name: string): ResolvedValues {
    return this.resolve(findPropertyArgument(call, name, this.scopes) ?? unknownValue);
  }

  #resolveCall(call: Call): ResolvedValues {
    const { callee, form } = call;
    if (form === 'annotation') return [];
    if (form === 'new') return this.#resolveConstruction(call);
    const receivers = callee.kind === 'member' ? this.resolve(callee.object) : [];
    const resolveInObjects = (): ResolvedValues => {
      if (callee.kind === 'member') return this.#resolveObjectMember(receivers, { member: callee, call });
      return callee.kind === 'reference'
        ? this.#resolveOwnClassMember({ ...callee, kind: 'member', object: unknownValue }, call)
        : [];
    };
    const getterValues = this.#resolveGetter(call, receivers);
    if (getterValues.length > 0)
      return [
        ...getterValues,
        ...this.#resolveObjectMember(receivers.filter(isSupplied), toMemberRead(call)),
      ];
    const returned = this.#resolveFunctionResult(call);
    const results = returned.some(isConcrete) ? returned : [...returned, ...this.#resolveExternal(call)];
    const builtin = results.some(isConcrete) ? [] : resolveBuiltinCall(call, receivers, this);
    return [...results, ...resolveInObjects(), ...builtin];
  }

  #resolveConstruction(call: Call): ResolvedValues {
    const name = simpleName(call.callee) ?? '';
    if (pairFactory.test(name) && call.arguments.length === 2) return [createPairFromArguments(call)];
    if (name === 'Map') return [...createMapFromPairs(call, this.resolve), call];
    return collectionType.test(name) ? this.resolveArgument(call, 0) : [call];
  }

  /** Resolves a getter on a mapping, or on an object that this file creates. */
  #resolveGetter({ callee }: Call, receivers: ResolvedValues): ResolvedValues {
    const returned = this.scopes.getFunctions(callee).flatMap(({ value }) => {
      const result = value?.kind === 'choice' ? value.options[0] : value;
      return (result && simpleName(result)) ?? [];
    });
    const property = returned[0] ?? toPropertyName(simpleName(callee) ?? '');
    return receivers.flatMap((receiver) => {
      if (receiver.kind === 'mapping') return getMappingValues(receiver, property).flatMap(this.resolve);
      return receiver.kind === 'call' ? this.#resolveConstructedProperty(receiver, property) : [];
    });
  }

  /** Resolves the result of a function in this file for the arguments of one call. */
  #resolveFunctionResult(call: Call): ResolvedValues {
    const { callee } = call;
    const functions = this.scopes.getFunctions(callee);
    // A getter that Lombok, a record or Kotlin generates has no declaration.
    if (functions.length === 0 && callee.kind === 'member' && call.arguments.length === 0)
      return this.#resolveDeclarations(
        this.scopes.resolveMember({ ...callee, name: toPropertyName(callee.name) }),
      );
    if (this.#inlining.size === 0) this.#inlinedCalls = 0;
    const values = this.scopes
      .getImplementations(functions)
      .flatMap((declaration) => this.#inlineCall(declaration, call));
    const isText = values.some(({ kind }) => kind === 'text');
    return isText ? values : [...values, ...this.#resolveType(functions[0]?.type)];
  }

  #inlineCall(declaration: Declaration, call: Call): ResolvedValues {
    const { name, value } = declaration;
    if (value === undefined || this.#inlining.has(declaration)) return [];
    if (call.arguments.length === 0 && this.scopes.getParameters(name).length === 0)
      return this.resolve(value);
    if (this.#inlinedCalls === maxInlinedCalls) {
      this.#budget.recordCutoff();
      return [];
    }
    this.#inlinedCalls += 1;
    this.#inlining.add(declaration);
    const values = this.resolve(this.#substitute(value, name, call, 0));
    this.#inlining.delete(declaration);
    return values;
  }

  /**
   * Replaces the parameters in an expression with the arguments of a call, including those that it reaches
   * through local variables.
   */
  #substitute(expression: Expression, functionName: string, call: Call, depth: number): Expression {
    return substituteArguments(expression, (reference) => {
      if (!this.#budget.spend()) return unknownValue;
      const declared = this.scopes.resolveReference(reference);
      if (isUpdatedScalar(declared, this.#resolveOnce)) return unknownValue;
      if (declared.some(({ parameter }) => parameter?.functionName === functionName)) {
        const options = declared.map(
          (declaration) => findArgument(declaration, call.arguments) ?? declaration.value ?? unknownValue,
        );
        return { kind: 'choice', options };
      }
      if (depth > 4 || !declared.some((declaration) => this.scopes.isInFunction(functionName, declaration)))
        return undefined;
      const options = declared.map(({ value = unknownValue }) =>
        this.#substitute(value, functionName, call, depth + 1),
      );
      return { kind: 'choice', options };
    });
  }
}

function isOverridable({ isAbstract, owner }: Declaration): boolean {
  return isAbstract === true && owner !== undefined;
}
