/**
 * Executes Go or C# code with abstract values, to follow a topic to its consumer and a record to its handler.
 * A loop runs once, and all branches run.
 */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { Sources } from '../dynamic/sources.ts';
import { runIf, runSwitch } from './branches.ts';
import type { Call, Construct, Declaration, EntryPoint, Language } from './language.ts';
import type { MessageLog } from './messageLog.ts';
import {
  chooseValue,
  createScope,
  createValue,
  findOwningScope,
  listContents,
  type Scope,
  type TypeUse,
  useType,
  type Value,
} from './value.ts';

/** The limits for calls that receive no topic and no record. They can still create a handler. */
const maxSideDepth = 2;
const maxSideCalls = 60;

export interface Route {
  /** The calls at which the linter has found the topic. */
  readonly siteNodes: ReadonlySet<SyntaxNode>;
  /** The functions that lead to those calls. */
  readonly functions: ReadonlySet<SyntaxNode>;
}

export class Interpreter {
  readonly language: Language;
  readonly log: MessageLog;
  readonly sources: Sources;
  readonly #route: Route;
  readonly #running = new Set<SyntaxNode>();
  readonly #visited = new Set<SyntaxNode>();
  readonly #globals = new Map<SyntaxNode, Value>();
  readonly #goroutines: (() => void)[] = [];
  /** The objects whose constructor receives the topic. A host can call their methods. */
  readonly #siteObjects: Value[] = [];
  #hasSentRecord = false;
  #sideDepth = 0;
  #sideCalls = 0;

  constructor(language: Language, sources: Sources, log: MessageLog, route: Route) {
    this.language = language;
    this.log = log;
    this.sources = sources;
    this.#route = route;
  }

  /** Runs a function, and then the other methods of the objects that it has prepared. */
  run({ node, self: selfType }: EntryPoint): void {
    const signature = this.language.readSignature(node);
    const type = selfType ?? useType(signature.owner, new Map());
    const self = type && this.#construct(createValue({ type }), type, undefined);
    const method = type && this.language.listMethods(type).find((member) => member.function === node);
    const closure = { node, scope: createScope({ self, bindings: method?.bindings ?? new Map() }) };
    const result = this.#visited.has(node) ? undefined : this.invoke(createValue({ closure }), []);
    const results = [result];
    for (const object of [self, result, ...this.#siteObjects]) {
      if (object?.type === undefined || !this.log.isRelevant(object)) continue;
      for (const other of this.language.listMethods(object.type))
        if (other.function && !this.#visited.has(other.function))
          results.push(this.invoke(this.#load(other, object), []));
    }
    this.log.returnsMessage = results.some((value) => value?.decoded !== undefined);
    // A goroutine can start before the first record is sent to its channel.
    if (this.#hasSentRecord) for (const goroutine of this.#goroutines.splice(0)) goroutine();
  }

  evaluate(node: SyntaxNode | undefined, scope: Scope): Value {
    const value = node && this.sources.step(() => this.#execute(this.language.read(node), node, scope));
    if (node && value) this.log.addRead(node, value);
    return value ?? createValue();
  }

  runBlock(statements: readonly (SyntaxNode | undefined)[], outer: Scope): Value {
    return this.#runSequence(statements, createScope({ ...outer, parent: outer }));
  }

  /** Calls a function of the workspace. The result for any other value is unknown. */
  invoke({ closure }: Value, args: readonly Value[], typeArgs: readonly TypeUse[] = []): Value {
    if (closure === undefined || this.#running.has(closure.node)) return createValue();
    const { node, scope: parent } = closure;
    const signature = this.language.readSignature(node);
    const bindings = new Map(parent.bindings);
    for (const [index, name] of signature.typeParameters.entries()) {
      const inferred = args[signature.parameters.findIndex(({ type }) => type?.text === name)];
      bindings.set(name, typeArgs[index] ?? inferred?.type ?? this.#inferFromCallback(name, node, args));
    }
    const scope = createScope({ parent, self: parent.self, bindings });
    if (signature.selfName && parent.self) scope.variables.set(signature.selfName, parent.self);
    for (const [index, { name, type }] of signature.parameters.entries()) {
      const value = args[index] ?? createValue({ name });
      value.type ??= useType(type, bindings);
      scope.variables.set(name, value);
      if (signature.storesParameters) parent.self?.fields.set(name, value);
    }
    this.#running.add(node);
    this.#visited.add(node);
    const baseType = useType(signature.base?.type, bindings);
    const baseArgs = signature.base?.args.map((argument) => this.evaluate(argument, scope));
    if (baseType && parent.self) this.#construct(parent.self, baseType, baseArgs);
    this.evaluate(signature.body, scope);
    this.#running.delete(node);
    const result = chooseValue(scope.returned);
    result.type ??= useType(signature.result, bindings);
    return result;
  }

  getMember(object: Value, name: string, argumentCount?: number): Value {
    const known = object.fields.get(name) ?? this.log.selectMember(object, name);
    if (known !== undefined) return known;
    const declaration = object.type && this.language.findMember(object.type, name, argumentCount);
    if (declaration?.function !== undefined) return this.#load(declaration, object);
    const { decoded, isAtSite } = object;
    // The initializer of a decoded field is only its default.
    const value = declaration
      ? this.#load(decoded ? { ...declaration, initializer: undefined } : declaration, object)
      : createValue();
    value.name ||= name;
    value.isAtSite ||= isAtSite;
    value.decoded ??= decoded && { ...decoded, path: [...decoded.path, name] };
    object.fields.set(name, value);
    return value;
  }

  #execute(construct: Construct, node: SyntaxNode, scope: Scope): Value | undefined {
    switch (construct.kind) {
      case 'constant':
        return createValue({ constants: [construct.value] });
      case 'name':
        return this.#readName(construct.name, node, scope);
      case 'member':
        return this.#readMember(construct, node, scope).value;
      case 'call':
        return this.#atSite(node, () => this.#call(construct, node, scope));
      case 'new':
        return this.#atSite(node, () => this.#create(construct, node, scope));
      case 'function':
        return createValue({ closure: { node, scope } });
      case 'element':
        return this.#getElement(
          this.evaluate(construct.source, scope),
          this.evaluate(construct.index, scope),
        );
      case 'switch':
        return runSwitch(construct, scope, this);
      case 'comparison':
      case 'operation':
        return this.#combine(construct, scope);
      case 'same':
        return this.evaluate(construct.operand, scope);
      case 'block':
        return this.runBlock(construct.children, scope);
      case 'sequence':
        return this.#runSequence(construct.children, scope);
      default:
        return void this.#runStatement(construct, scope);
    }
  }

  #runStatement(construct: Construct, scope: Scope): void {
    if (construct.kind === 'assign') this.#assign(construct, scope);
    if (construct.kind === 'if') runIf(construct, scope, this);
    if (construct.kind === 'return') scope.returned.push(this.evaluate(construct.operand, scope));
    if (construct.kind === 'spawn') {
      this.#goroutines.push(() => this.evaluate(construct.operand, scope));
      this.evaluate(construct.operand, scope);
    }
    if (construct.kind === 'send') {
      const value = this.evaluate(construct.value, scope);
      this.evaluate(construct.channel, scope).items.push(value);
      this.#hasSentRecord ||= listContents(value).some(({ part }) => part);
    }
    if (construct.kind !== 'loop') return;
    const source = this.evaluate(construct.source, scope);
    for (const item of source.items.length > 0 ? [...source.items] : [this.#getElement(source)]) {
      const inner = createScope({ ...scope, parent: scope });
      inner.variables.set(construct.variable?.text ?? '', item);
      this.evaluate(construct.body, inner);
    }
  }

  #runSequence(statements: readonly (SyntaxNode | undefined)[], scope: Scope): Value {
    const depth = this.log.guards.length;
    let result = createValue();
    for (const statement of statements) {
      const construct = statement && this.language.read(statement);
      if (construct?.kind !== 'if') result = this.evaluate(statement, scope);
      else if (this.sources.step(() => runIf(construct, scope, this))) break;
    }
    this.log.guards.length = depth;
    return result;
  }

  #readName(name: string, node: SyntaxNode, scope: Scope, argumentCount?: number): Value {
    const local = findOwningScope(name, scope)?.variables.get(name);
    if (local !== undefined) return local;
    const { self, bindings } = scope;
    const hasImplicitSelf = this.language.findConstructor !== undefined && self?.type !== undefined;
    if (hasImplicitSelf && (self.fields.has(name) || this.language.findMember(self.type as TypeUse, name)))
      return this.getMember(self, name, argumentCount);
    const declaration = this.language.findGlobal(node);
    if (declaration === undefined) return createValue({ name, type: bindings.get(name) });
    const value = this.#loadGlobal(declaration);
    value.name ||= name;
    return value;
  }

  #readMember(
    { object, name }: Construct & { kind: 'member' },
    node: SyntaxNode,
    scope: Scope,
    count?: number,
  ) {
    const isLocal = object?.type !== 'identifier' || findOwningScope(object.text, scope) !== undefined;
    const declaration = isLocal ? undefined : this.language.findGlobal(node);
    if (declaration !== undefined) return { receiver: undefined, value: this.#loadGlobal(declaration) };
    const receiver = this.evaluate(object, scope);
    return { receiver, value: this.getMember(receiver, name, count) };
  }

  /** A variable keeps its identity. A constant is a new value each time, so that its uses stay separate. */
  #loadGlobal(declaration: Declaration): Value {
    const key = declaration.initializer ?? declaration.type;
    const value = (key && this.#globals.get(key)) ?? this.#load(declaration, undefined);
    if (key !== undefined && value.constants === undefined) this.#globals.set(key, value);
    return value;
  }

  #load(
    { function: node, bindings, type, initializer, constants }: Declaration,
    self: Value | undefined,
  ): Value {
    const scope = createScope({ self, bindings });
    if (node !== undefined) return createValue({ closure: { node, scope } });
    const value = constants ? createValue({ constants }) : this.evaluate(initializer, scope);
    value.type ??= useType(type, bindings);
    return value;
  }

  #getElement(source: Value, index?: Value): Value {
    if (source.part !== undefined) return source;
    const key = index?.constants?.[0];
    if (typeof key === 'string') return source.fields.get(key) ?? createValue({ name: key });
    return source.items.length > 0 ? chooseValue(source.items) : createValue({ isAtSite: source.isAtSite });
  }

  #combine({ operator, left, right }: Construct & { kind: 'operation' | 'comparison' }, scope: Scope): Value {
    const operands = [this.evaluate(left, scope), this.evaluate(right, scope)];
    if (operator === '??') return chooseValue(operands);
    const texts = operands.map(({ constants }) => constants?.[0]);
    const isText = operator === '+' && texts.every((text) => typeof text === 'string' && text.length < 250);
    return createValue(isText ? { constants: [texts.join('')] } : {});
  }

  #assign({ targets, values, type, isDeclaration }: Construct & { kind: 'assign' }, scope: Scope): void {
    const results = values.map((value) => this.evaluate(value, scope));
    for (const [index, target] of targets.entries()) {
      const value = results[index] ?? createValue();
      value.type ??= useType(type, scope.bindings);
      const place = this.language.read(target);
      if (place.kind === 'member') this.#store(this.evaluate(place.object, scope).fields, place.name, value);
      if (place.kind === 'element') {
        const key = this.evaluate(place.index, scope).constants?.[0];
        if (typeof key === 'string') this.evaluate(place.source, scope).fields.set(key, value);
      }
      if (place.kind !== 'name') continue;
      const owner = findOwningScope(place.name, scope);
      if (isDeclaration) scope.variables.set(place.name, value);
      else if (owner !== undefined) this.#store(owner.variables, place.name, value);
      else if (this.language.findConstructor && scope.self) this.#store(scope.self.fields, place.name, value);
      else Object.assign(this.#readName(place.name, target, scope), value);
    }
  }

  /** An assignment can be in a branch that does not run, so an unknown value replaces no known value. */
  #store(values: Map<string, Value>, name: string, value: Value): void {
    const previous = values.get(name);
    value.type ??= previous?.type;
    values.set(name, previous && !value.constants ? chooseValue([value, previous]) : value);
  }

  #create({ type, args, entries }: Construct & { kind: 'new' }, node: SyntaxNode, scope: Scope): Value {
    const object = createValue({ type: useType(type, scope.bindings), isCreated: true });
    const values = this.#evaluateArguments(args, node, scope);
    if (object.type && this.language.findConstructor?.(object.type))
      this.#construct(object, object.type, values);
    else for (const [index, value] of values.entries()) object.fields.set(`#${index}`, value);
    if (values.length > 0 && this.#route.siteNodes.has(node)) this.#siteObjects.push(object);
    for (const entry of entries) {
      const [value = createValue()] = this.#evaluateArguments([entry.value], node, scope);
      const key = this.evaluate(entry.key, scope).constants?.[0];
      if (entry.key === undefined) object.items.push(value);
      else object.fields.set(entry.key.text, value);
      if (typeof key === 'string') object.fields.set(key, value);
    }
    return object;
  }

  #construct(self: Value, type: TypeUse, args: readonly Value[] | undefined): Value {
    const declaration = this.language.findConstructor?.(type, args?.length);
    if (declaration !== undefined) this.invoke(this.#load(declaration, self), args ?? []);
    return self;
  }

  #call({ callee, typeArgs, args }: Construct & { kind: 'call' }, node: SyntaxNode, scope: Scope): Value {
    const target = callee && this.language.read(callee);
    let found: { receiver?: Value | undefined; value: Value };
    if (callee && target?.kind === 'member') found = this.#readMember(target, callee, scope, args.length);
    else if (callee && target?.kind === 'name')
      found = { value: this.#readName(target.name, callee, scope, args.length) };
    else found = { value: this.evaluate(callee, scope) };
    const call: Call = {
      node,
      name: target && 'name' in target ? target.name : '',
      receiver: found.receiver,
      typeArgs: typeArgs.map(
        (type) => useType(type, scope.bindings) ?? { node: type, bindings: scope.bindings },
      ),
      args: this.#evaluateArguments(args, node, scope),
    };
    const hasBody = found.value.closure && this.language.readSignature(found.value.closure.node).body;
    if (hasBody) return this.#follow(found.value, call);
    this.log.addParsedText(callee?.text ?? '', args, call.args);
    const implementation = this.#findImplementation(call);
    if (implementation?.closure) return this.#follow(implementation, call);
    return this.language.callLibrary(call, this) ?? this.invoke(found.value, call.args, call.typeArgs);
  }

  #findImplementation({ receiver, name, args }: Call): Value | undefined {
    if (receiver?.type === undefined || !args.some((value) => this.log.isRelevant(value))) return undefined;
    const type = this.language.findImplementation?.(receiver.type);
    return type && this.getMember(this.#construct(createValue({ type }), type, undefined), name, args.length);
  }

  #follow(callee: Value, { args, typeArgs, node }: Call): Value {
    const { node: target, scope } = callee.closure as NonNullable<Value['closure']>;
    const isOnRoute = this.#route.functions.has(target) || this.#route.siteNodes.has(node);
    const isLambda = scope.parent !== undefined;
    const inputs = scope.self ? [scope.self, ...args] : args;
    if (isOnRoute || isLambda || inputs.some((value) => value.closure || this.log.isRelevant(value)))
      return this.invoke(callee, args, typeArgs);
    if (this.#sideDepth >= maxSideDepth || ++this.#sideCalls > maxSideCalls)
      return createValue({ type: useType(this.language.readSignature(target).result, scope.bindings) });
    this.#sideDepth++;
    const result = this.invoke(callee, args, typeArgs);
    this.#sideDepth--;
    return result;
  }

  #evaluateArguments(args: readonly (SyntaxNode | undefined)[], call: SyntaxNode, scope: Scope): Value[] {
    const values = args.map((argument) => this.evaluate(argument, scope));
    if (!this.#route.siteNodes.has(call)) return values;
    // A context and a logger reach almost every function, and they contain no topic.
    const marked = values.filter(
      (_, index) =>
        !/ctx|context|log|token/i.test(args[index]?.named.length ? '' : (args[index]?.text ?? '')),
    );
    for (const value of marked.flatMap(listContents)) value.isAtSite = true;
    return values;
  }

  #atSite(node: SyntaxNode, evaluate: () => Value): Value {
    const wasInside = this.log.isInsideSite;
    this.log.isInsideSite ||= this.#route.siteNodes.has(node);
    const value = evaluate();
    this.log.isInsideSite = wasInside;
    return value;
  }

  /** Infers `T` in `Consume[T](handle func(Context, T))` from the parameters of the callback. */
  #inferFromCallback(name: string, callable: SyntaxNode, args: readonly Value[]): TypeUse | undefined {
    for (const [index, { type }] of this.language.readSignature(callable).parameters.entries()) {
      const closure = args[index]?.closure;
      if (closure === undefined || type?.field('parameters') === undefined) continue;
      const expected = this.language.readSignature(type).parameters;
      const position = expected.findIndex((parameter) => parameter.type?.text.replace('*', '') === name);
      const actual = this.language.readSignature(closure.node).parameters[position];
      if (actual !== undefined) return useType(actual.type, closure.scope.bindings);
    }
    return undefined;
  }
}
