/** Infers the type of a receiver, and the library that it comes from. */
import { addTo } from '../../../../base/collections/multimap.ts';
import { equalsAny } from '../../patterns.ts';
import { mockCall } from '../callPatterns.ts';
import { type Declaration, type Expression, type Program, simpleName, simpleTypeName } from '../program.ts';
import type { SymbolTable } from './symbolTable.ts';

const maxDepth = 8;

/** Queries about classes in other files. */
interface ExternalTypeLookup {
  getFieldTypes(expression: Expression): readonly string[];
  takesPayloadFirst(type: string, method: string): boolean;
}

export class TypeResolver {
  readonly #externalTypes: ExternalTypeLookup | undefined;
  readonly #scopes: SymbolTable;
  /** The imported modules, by local name. */
  readonly #modules = new Map<string, string[]>();
  readonly #types = new Map<Expression, readonly string[]>();
  readonly #names = new Map<Expression, readonly string[]>();

  constructor(program: Pick<Program, 'imports'>, scopes: SymbolTable, externalTypes?: ExternalTypeLookup) {
    this.#externalTypes = externalTypes;
    this.#scopes = scopes;
    for (const { local, module } of program.imports) addTo(this.#modules, local ?? '', module);
  }

  /**
   * Returns the simple names of the expression's type, or none if it is unknown. The type may be declared
   * (`KafkaTemplate`), constructed (`new Producer()`), or guessed from a call (`kafka.producer()` is a
   * `producer`).
   */
  getTypes(expression: Expression, depth = 0): readonly string[] {
    if (depth > maxDepth) return [];
    const cached = this.#types.get(expression);
    if (cached !== undefined) return cached;
    this.#types.set(expression, []);
    const types = [...new Set(this.#inferTypes(expression, depth))];
    this.#types.set(expression, types);
    return types;
  }

  #inferTypes(expression: Expression, depth: number): readonly string[] {
    if (expression.kind === 'call') {
      const name = simpleName(expression.callee);
      if (name === undefined) return [];
      const [first] = expression.arguments;
      if (mockCall.test(name) && first !== undefined) return this.#getMockedTypes(first.value, depth);
      if (expression.callee.kind !== 'member' || !typePreservingCall.test(name))
        return [...this.getCalleeNames(expression.callee), ...getBuilderClass(expression)];
      const receiverTypes = this.getTypes(expression.callee.object, depth + 1);
      if (receiverTypes.length > 0) return receiverTypes;
      // A static factory such as `AdminClient.create()` returns its own class.
      const receiverName = simpleName(expression.callee.object) ?? '';
      return [/^[A-Z]/.test(receiverName) ? receiverName : name];
    }
    if (expression.kind === 'mapping')
      return expression.type === undefined ? [] : [simpleTypeName(expression.type)];
    if (expression.kind === 'choice')
      return expression.options.flatMap((option) => this.getTypes(option, depth + 1));
    const declarations = this.#scopes.getDeclarations(expression);
    if (declarations.length === 0) return this.#externalTypes?.getFieldTypes(expression) ?? [];
    return declarations.flatMap(({ type, value }) => {
      if (type !== undefined) return [simpleTypeName(type)];
      return value === undefined ? [] : this.getTypes(value, depth + 1);
    });
  }

  /** Returns the types of a mocked object. Falls back to its name. */
  #getMockedTypes(mock: Expression, depth: number): readonly string[] {
    const types = this.getTypes(mock, depth + 1);
    const name = simpleName(mock);
    return types.length > 0 || name === undefined ? types : [name];
  }

  /**
   * Returns the callee's local name, and its original name if it is imported with an alias:
   * `import { KafkaConsumer as Reader }`.
   */
  getCalleeNames(callee: Expression): readonly string[] {
    const cached = this.#names.get(callee) ?? this.#findCalleeNames(callee);
    this.#names.set(callee, cached);
    return cached;
  }

  #findCalleeNames(callee: Expression): readonly string[] {
    const name = simpleName(callee);
    if (name === undefined) return [];
    if (callee.kind !== 'reference' || this.#scopes.getDeclarations(callee).length > 0) return [name];
    const modules = this.#modules.get(name) ?? [];
    return [name, ...modules.map((module) => module.split(/[./\\]/).at(-1) ?? '')];
  }

  /**
   * Returns true if the project itself implements the called function, and no parameter name indicates a
   * topic, as in `send(key, letter)`. Library rules do not apply to such a call. The body of the function is
   * analysed instead.
   */
  isProjectFunction(callee: Expression): boolean {
    const declarations = this.#scopes.getFunctions(callee).filter(({ value }) => value !== undefined);
    const hasTopicParameter = ({ name }: Declaration) =>
      this.#scopes.getParameters(name).some((parameter) => /topic/i.test(parameter.name));
    if (declarations.length > 0 || callee.kind !== 'member')
      return declarations.length > 0 && !declarations.some(hasTopicParameter);
    const types = this.getTypes(callee.object);
    // If the receiver has no known type, it may be a class name in a static method call.
    return (types.length > 0 ? types : [simpleName(callee.object) ?? '']).some((type) =>
      this.#externalTypes?.takesPayloadFirst(type, callee.name),
    );
  }

  /**
   * Returns the imported modules that an expression comes from. For a variable, these are the modules of its
   * type or of its initial value.
   */
  getModules(expression: Expression, depth = 0): readonly string[] {
    if (depth > maxDepth) return [];
    switch (expression.kind) {
      case 'call': {
        // A mock belongs to the library of the mocked object.
        const [first] = expression.arguments;
        const isMock = mockCall.test(simpleName(expression.callee) ?? '') && first !== undefined;
        return this.getModules(isMock ? first.value : expression.callee, depth + 1);
      }
      case 'member': {
        const declarations = this.#scopes.getDeclarations(expression);
        return declarations.length > 0
          ? this.#getDeclarationModules(declarations, depth)
          : this.getModules(expression.object, depth + 1);
      }
      case 'reference': {
        const declarations = this.#scopes.getDeclarations(expression);
        return declarations.length > 0
          ? this.#getDeclarationModules(declarations, depth)
          : this.#getImportedModules(expression.name);
      }
      case 'mapping':
        return expression.type === undefined ? [] : this.#getImportedModules(expression.type);
      case 'choice':
        return expression.options.flatMap((option) => this.getModules(option, depth + 1));
      default:
        return [];
    }
  }

  #getDeclarationModules(declarations: readonly Declaration[], depth: number): readonly string[] {
    return declarations.flatMap(({ type, value }) => [
      ...(type === undefined ? [] : this.#getImportedModules(type)),
      ...(type !== undefined || value === undefined ? [] : this.getModules(value, depth + 1)),
    ]);
  }

  #getImportedModules(type: string): readonly string[] {
    const names = new Set(type.match(/[\w$]+/g));
    return [...names].flatMap((name) => this.#modules.get(name) ?? []);
  }
}

/**
 * Returns the class whose static method starts a call chain, as in
 * `KafkaSource.builder().setTopics("orders")`.
 */
function getBuilderClass(expression: Expression): readonly string[] {
  let root = expression;
  let firstMethod = '';
  while (root.kind === 'call' && root.callee.kind === 'member') {
    firstMethod = root.callee.name;
    root = root.callee.object;
  }
  const name = simpleName(root) ?? '';
  return builderFactory.test(firstMethod) && /^[A-Z]/.test(name) ? [name] : [];
}

const builderFactory = /^(?:[cC]reate|[bB]uilder|newBuilder|of|from|with\w*|New\w*)$/;

/** Calls that return their receiver, or an object of a related type. */
const typePreservingCall = equalsAny({
  lifecycle: /build|Build\w*|create|connect|start/,
  unwrapping: /get|unwrap|expect|clone|new/,
  setters: /set\w*|with\w*|Set\w*|With\w*/,
  references: /use|await|as_ref|borrow|lock/,
  scopeFunctions: /apply|also|let/,
  others: /connectRx|getObject|getInstance|instance|value/,
});
