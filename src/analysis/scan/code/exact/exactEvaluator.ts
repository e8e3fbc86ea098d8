/**
 * Evaluates facts that must be right or unknown. It uses the symbols of `ValueResolver`, which
 * drops the alternatives that it cannot read, and mixes the arguments of different calls.
 *
 * One run selects one caller of each function, one element of each loop and one branch of each choice, so the
 * values of a run belong together. `enumerate` runs every selection. Conditions and filters are
 * not evaluated, and callers in other files are not searched.
 */

import {
  anyElement,
  type Call,
  type Choice,
  type Declaration,
  type Expression,
  expressionText,
  type MemberAccess,
  type Reference,
  simpleName,
  spreadKey,
  toPropertyName,
  updatedValue,
} from '../program.ts';
import { toPropertyKey } from '../resolve/accessPath.ts';
import type { ValueLookup } from '../resolve/openFile.ts';
import { getSettingKey } from '../resolve/settingLookups.ts';
import { maxValues } from '../resolve/stringLiterals.ts';
import { findArgument } from '../resolve/symbolTable.ts';
import { WorkBudget } from '../workBudget.ts';
import { applyChanges } from './applyChanges.ts';
import { evaluateLibraryCall, filterCall, readCollectionView } from './evaluateLibraryCall.ts';
import {
  acceptsCall,
  declaresClass,
  declaresOwner,
  findFunctions,
  getArgument,
  isAssigned,
  isOwnMember,
  mayBeReplaced,
  toObject,
} from './exactMembers.ts';
import {
  addDefault,
  createNumber,
  createText,
  type ExactObject,
  type ExactValue,
  type Frame,
  joinValues,
  toText,
} from './exactValue.ts';
import { mayBeChangedByCall } from './mayBeChangedByCall.ts';
import { readTopicConfigConstant } from './topicConfigConstants.ts';

const maxSteps = 50_000;

export class ExactEvaluator {
  /** True if the current run has used a filtered list, so its element may be excluded. */
  isFiltered = false;
  /** True if any run has read the tag of a Go field, which another file may assign. */
  hasReadTag = false;
  /** True if the current run has read a variable that has an update, such as `name += suffix`. */
  hasReadUpdate = false;
  /** True during `mayBeChangedByCall`, which must not recurse: a call's receiver can read its argument. */
  #isCheckingCalls = false;
  readonly #root: ValueLookup;
  readonly #budget = new WorkBudget(maxSteps);
  readonly #openedPaths = new Set<string>();
  /** The selections of the current run, in the order in which it made them. */
  readonly #selections: { readonly key: unknown; readonly count: number; index: number }[] = [];

  constructor(root: ValueLookup) {
    this.#root = root;
  }

  /** Returns the result of each run, or undefined if a limit was reached. */
  enumerate<Result>(run: () => Result): readonly Result[] | undefined {
    const results: Result[] = [];
    do {
      this.isFiltered = false;
      this.hasReadUpdate = false;
      results.push(run());
      this.#selections.length = this.#selections.findLastIndex(({ index, count }) => index + 1 < count) + 1;
      const last = this.#selections.at(-1);
      if (last !== undefined) last.index += 1;
    } while (this.#selections.length > 0 && results.length < maxValues && this.#budget.cutoffs === 0);
    // The cached analysis also depends on the lookups that the opened files have made since.
    for (const path of this.#openedPaths) this.#open(path);
    return this.#selections.length + this.#budget.cutoffs === 0 ? results : undefined;
  }

  evaluate(expression: Expression | undefined, frame: Frame): ExactValue {
    return expression && this.#budget.descend(() => this.#evaluate(expression, frame));
  }

  /** Selects one option. The same key selects the same option during a run. */
  select<Option>(key: unknown, options: readonly Option[]): Option | undefined {
    const count = options.length;
    if (count < 2) return options[0];
    const selection = this.#selections.find((other) => other.key === key && other.count === count);
    if (selection === undefined) this.#selections.push({ key, count, index: 0 });
    return options[selection?.index ?? 0];
  }

  #evaluate(expression: Expression, frame: Frame): ExactValue {
    const evaluate = (child: Expression) => this.evaluate(child, frame);
    switch (expression.kind) {
      case 'text':
        return createText(expression.value.replaceAll('\\$', '$'));
      case 'concatenation':
        return joinValues(expression.parts.map(evaluate));
      case 'sequence':
        return { kind: 'list', items: expression.items.map((item) => () => evaluate(item)) };
      case 'mapping': {
        const { type, entries } = expression;
        // A configuration library fills an empty Go struct from its tags.
        const struct = type !== undefined && entries.length === 0 ? this.#findClass(type, frame) : undefined;
        if (struct !== undefined) return struct;
        return {
          kind: 'map',
          hasFieldNames: expression.hasFieldNames,
          entries: entries.map(({ key, computedKey, value }) => [
            () => (computedKey ? evaluate(computedKey) : createText(key)),
            () => evaluate(value),
          ]),
        };
      }
      case 'choice':
        return this.#evaluateChoice(expression, frame);
      case 'reference':
      case 'member':
        return this.#evaluateName(expression, frame) ?? createText(readTopicConfigConstant(expression));
      case 'call':
        return expression.hasBody ? undefined : this.#evaluateCall(expression, frame);
      case 'unknown': {
        if (expression.result) return evaluate(expression.result);
        const factors = expression.factors?.map((factor) => toText(evaluate(factor))) ?? [expression.integer];
        return createNumber(factors.reduce((product, factor) => product * Number(factor), 1));
      }
      default:
        return undefined;
    }
  }

  #evaluateChoice(choice: Choice, frame: Frame): ExactValue {
    const [first, second] = choice.options;
    const value = this.evaluate(first, frame);
    if (choice.isDefaulted && second?.kind === 'text')
      return { kind: 'setting', key: second.value.slice(2, -1), fallback: () => value };
    if (choice.options.length === 2) {
      const other = () => this.evaluate(second, frame);
      let lookup = addDefault(value, other);
      // A helper such as `getEnv(key, fallback)` may return its default first.
      if (/env/i.test(frame.calls?.[0]?.name ?? '')) lookup ??= addDefault(other(), () => value);
      if (lookup !== undefined) return lookup;
    }
    const option = this.select(choice, choice.options);
    return option === first ? value : this.evaluate(option, frame);
  }

  #evaluateName(name: Reference | MemberAccess, frame: Frame): ExactValue {
    if (name.kind === 'member' && !isOwnMember(name)) {
      const key = getSettingKey(name)?.replaceAll(':', '.');
      const object = this.#evaluateReceiver(name, frame);
      if (object === undefined && key !== undefined) return { kind: 'setting', key, isLookup: true };
      if (object?.kind === 'object' && isAssigned(name, frame)) return undefined;
      return name.name === anyElement
        ? this.selectElement(object, name.offset)
        : this.readMember(object, name.name);
    }
    const { scopes, externalSymbols } = frame.file;
    const declarations = scopes.getDeclarations(name).filter(({ isFunction }) => !isFunction);
    if (declarations.length > 0 && !externalSymbols?.isImported(name.name, name.offset))
      return this.#readVariable(declarations, frame, name.offset);
    if (declaresClass(name.name, frame)) return { kind: 'object', owner: name.name, frame };
    return this.#import(name.name, undefined, frame, name.offset);
  }

  #evaluateReceiver({ object, name }: MemberAccess, frame: Frame): ExactValue {
    const isImported =
      object.kind === 'reference' &&
      !frame.file.scopes.declares(object) &&
      !declaresOwner(object.name, name, frame);
    return isImported ? this.#import(object.name, name, frame, object.offset) : this.evaluate(object, frame);
  }

  /** @param end -1 returns the class or module that contains the symbol */
  #import(name: string, member: string | undefined, frame: Frame, offset: number, end?: -1): ExactValue {
    const locations = frame.file.externalSymbols?.locateSymbol(name, member, offset) ?? [];
    const location = this.select(locations, locations);
    const file = location && this.#open(location.path);
    if (location === undefined || file === undefined) return undefined;
    const module: ExactValue = { kind: 'object', owner: undefined, frame: { file } };
    return location.names
      .slice(0, end)
      .reduce<ExactValue>((object, part) => this.readMember(object, part), module);
  }

  #open(path: string): ValueLookup | undefined {
    const { externalSymbols } = this.#root;
    if (path === externalSymbols?.path) return this.#root;
    this.#openedPaths.add(path);
    return externalSymbols?.inspect(path, ({ values }) => values);
  }

  /** Selects the current element of a loop. `key` identifies the loop. */
  selectElement(collection: ExactValue, key: unknown): ExactValue {
    const list = readCollectionView(collection, 'entries') ?? collection;
    if (list?.kind === 'list') {
      const item = this.select(key, list.items)?.();
      return list.flattenedBy && item?.kind === 'list' ? this.selectElement(item, list.flattenedBy) : item;
    }
    if (list?.kind === 'setting')
      return { kind: 'setting', key: `${list.key}.*`, boundClass: list.boundClass };
    return undefined;
  }

  readMember(object: ExactValue, name: string): ExactValue {
    switch (object?.kind) {
      case 'list':
        return object.items[Number(name)]?.();
      case 'pair':
        return object.entry[
          [/^(?:0|key|first)$/i, /^(?:1|value|second)$/i].findIndex((names) => names.test(name))
        ]?.();
      case 'map': {
        const entry = object.entries.findLast(([key]) => [name, spreadKey].includes(toText(key()) ?? ''));
        return entry === undefined ? readCollectionView(object, name) : entry[1]();
      }
      case 'setting': {
        const { key, boundClass, isMap } = object;
        if (isMap)
          return readCollectionView(object, name) ?? { kind: 'setting', key: `${key}.${name}`, boundClass };
        return this.readMember(toObject(object), name);
      }
      case 'object':
        return this.#readProperty(object, name);
      default:
        return undefined;
    }
  }

  #readProperty({ owner, frame }: ExactObject, name: string): ExactValue {
    const { scopes } = frame.file;
    if (owner === undefined)
      return this.evaluate({ kind: 'reference', name, offset: scopes.getTopLevelOffset(name) }, frame);
    const members = scopes
      .getProperty(owner, toPropertyKey(name))
      .filter((member) => member.name === name && !member.isFunction);
    const fields = members.filter(({ parameter }) => parameter === undefined);
    if (members.length > 0) return this.#readVariable(fields.length > 0 ? fields : members, frame);
    if (declaresClass(name, frame)) return { kind: 'object', owner: name, frame };
    if (name === 'name') return createText(frame.calls?.[0]?.call.entryName?.value);
    if (name !== 'values' && name !== 'entries') return undefined;
    return {
      kind: 'list',
      items: scopes.getEnumEntries(owner).map(
        ({ value }) =>
          () =>
            this.evaluate(value, frame),
      ),
    };
  }

  #readVariable(declarations: readonly Declaration[], frame: Frame, offset = Infinity): ExactValue {
    const [first] = declarations;
    if (first === undefined) return undefined;
    const { scopes } = frame.file;
    const { name, owner = '', type = '' } = first;
    const assignments = declarations.filter(({ value, parameter }) => value || parameter);
    const prefix = frame.binding?.owner === owner ? frame.binding.prefix : scopes.getSettingsPrefix(owner);
    if (prefix !== undefined && !/^[A-Z]/.test(name)) {
      const key = prefix === '' ? name : `${prefix}.${name}`;
      const fallback = () => this.evaluate(first.value, frame);
      // The arguments in `Topic orders = new Topic("orders", 6)` replace the defaults of the class.
      const initial = first.value?.kind === 'call' ? fallback() : undefined;
      const boundClass = initial?.kind === 'object' ? initial : this.#findClass(type, frame);
      const constructed = () => {
        const argument = this.#readAssigned(assignments, first, frame);
        // Spring calls the constructor again, with its own defaults, if any key of the object is set.
        return first.parameter && first.value && toText(argument) !== toText(fallback())
          ? undefined
          : argument;
      };
      const hasArguments = frame.calls?.some(
        (entered) => entered.name === owner && entered.call.arguments.length > 0,
      );
      return {
        kind: 'setting',
        key,
        fallback: hasArguments ? constructed : fallback,
        boundClass,
        isMap: /Map</.test(type),
      };
    }
    const value = this.#readAssigned(assignments, first, frame);
    if (value?.kind !== 'list' && assignments.some((other) => other.value === updatedValue)) {
      this.hasReadUpdate = true;
      return undefined;
    }
    if (first.overriddenBy && frame.file.externalSymbols?.path.endsWith('.go')) this.hasReadTag = true;
    if (first.overriddenBy !== undefined && (value === undefined || toText(value) !== undefined))
      return scopes.getCalls(`${name}=`).length > 0
        ? undefined
        : { kind: 'setting', key: first.overriddenBy, fallback: () => value };
    if (mayBeReplaced(first, frame) && value?.kind === 'text' && !value.text.includes('${')) return undefined;
    const changed = applyChanges(value, first, offset, scopes, (change) => this.evaluate(change, frame));
    if (changed === undefined || this.#isCheckingCalls) return changed ?? this.#findClass(type, frame);
    this.#isCheckingCalls = true;
    const isChanged = mayBeChangedByCall(changed, first, offset, frame, this.enter.bind(this));
    this.#isCheckingCalls = false;
    return isChanged ? undefined : changed;
  }

  #readAssigned(assignments: readonly Declaration[], variable: Declaration, frame: Frame): ExactValue {
    // In Go, a default is a second assignment: `group := os.Getenv(key); if group == "" { group = "a" }`.
    const [initial, second] = assignments;
    const isConstant = second?.value?.kind === 'text' || second?.value?.kind === 'reference';
    if (assignments.length === 2 && isConstant && initial?.value?.kind === 'call') {
      const lookup = addDefault(this.evaluate(initial.value, frame), () =>
        this.evaluate(second?.value, frame),
      );
      if (lookup !== undefined) return lookup;
    }
    const assignment = this.select(variable, assignments);
    if (assignment?.parameter !== undefined) return this.#readParameter(assignment, frame);
    const { owner = '', name } = variable;
    const { scopes } = frame.file;
    const creation = frame.calls?.find((entered) => entered.name === owner);
    const args = creation?.call.arguments ?? [];
    const hasGeneratedConstructor = args.length > 0 && scopes.getParameters(owner).length === 0;
    if (creation === undefined || !hasGeneratedConstructor || /^[A-Z_\d]+$/.test(name))
      return this.evaluate(assignment?.value, frame);
    const parameter = { functionName: owner, index: scopes.getConstructorIndex(owner, name) ?? -1 };
    return this.evaluate(findArgument({ name, parameter }, args), creation.caller);
  }

  #readParameter(declaration: Declaration, frame: Frame): ExactValue {
    const { parameter, value, from } = declaration;
    const entered = frame.calls?.find(
      ({ name, call }) => name === parameter?.functionName && acceptsCall(declaration, call),
    );
    const callers = entered ? [entered.call] : frame.file.scopes.getCallers(declaration);
    const call = this.select(
      `callers ${from}`,
      callers.filter((caller) => acceptsCall(declaration, caller)),
    );
    const argument = call && getArgument(declaration, call);
    if (argument !== undefined) {
      const passed = this.evaluate(argument, entered?.caller ?? frame);
      // A list can replace the variable arguments: `create(names...)`.
      return parameter?.isVariadic && passed?.kind === 'list' ? { ...passed, flattenedBy: call } : passed;
    }
    const fallback = this.evaluate(value, frame);
    // An unknown caller may replace a default value, but not an injected setting.
    return call !== undefined || toText(fallback)?.includes('${') ? fallback : undefined;
  }

  #findClass(type: string, frame: Frame): ExactObject | undefined {
    const found = frame.file.externalSymbols?.resolveType(type).at(-1);
    const file = found && this.#open(found.path);
    return file && { kind: 'object', owner: found?.owner, frame: { file, instanceOf: found?.owner } };
  }

  /** Returns the project's functions that a call may invoke, and the frame of their bodies. */
  enter(
    call: Call,
    caller: Frame,
  ): { readonly functions: readonly Declaration[]; readonly frame: Frame; readonly receiver: ExactValue } {
    const { callee } = call;
    const name = simpleName(callee) ?? '';
    const hasReceiver = callee.kind === 'member' && !isOwnMember(callee);
    const receiver = hasReceiver ? this.#evaluateReceiver(callee, caller) : undefined;
    const local = hasReceiver ? [] : caller.file.scopes.getFunctions(callee);
    const target = toObject(
      hasReceiver || local.length > 0 ? receiver : this.#import(name, undefined, caller, call.offset, -1),
    );
    const frame = target?.frame ?? caller;
    const functions = target === undefined ? local : findFunctions(target, name);
    const calls = [{ name, call, caller }, ...(frame.calls ?? [])];
    return { functions, receiver, frame: { ...frame, calls } };
  }

  #evaluateCall(call: Call, caller: Frame): ExactValue {
    const name = simpleName(call.callee) ?? '';
    const created = /^[A-Z]/.test(name) ? this.#findClass(expressionText(call.callee), caller) : undefined;
    if (created?.owner === name && created.frame.file.scopes.getMembers(name).length > 0)
      return { ...created, frame: { ...created.frame, calls: [{ name, call, caller }] } };
    const { functions, frame, receiver } = this.enter(call, caller);
    if (functions.length > 0) {
      const selected = this.select(call, functions);
      const isSetting = selected?.isAbstract === true && call.arguments.length === 0;
      return isSetting ? this.#readVariable([selected], frame) : this.evaluate(selected?.value, frame);
    }
    const result = evaluateLibraryCall(call, receiver, (argument) => this.evaluate(argument, caller));
    this.isFiltered ||= call.isFiltered === true || filterCall.test(name);
    if (result !== undefined) return result;
    const [argument, ...others] = call.arguments;
    if (argument === undefined) return this.readMember(receiver, toPropertyName(name));
    const key =
      /^get(?:Value)?$/.test(name) && others.length === 0
        ? toText(this.evaluate(argument.value, caller))
        : undefined;
    return key === undefined ? undefined : this.readMember(receiver, key);
  }
}
