/**
 * What Eddy changes in a parsed expression before the library checks it: a field that is missing is null,
 * `key` is JSON where it is used as such, and so is a decoded number in quotes a number. Two things are
 * bounded: regular expressions go through RE2, and loops do not stand in each other but over parts of parts.
 */
import { isInexact, unquoted } from './json.ts';
import { everyHeader, keyAsJson } from './recordFields.ts';
import { WrongType } from './unjudged.ts';

/** A node as the library has it; `meta` and `handle` are its own, and how it goes about a node. */
export interface Node {
  readonly op: string;
  args: unknown;
  readonly start: number;
  readonly end: number;
  readonly meta: { readonly macro?: Macro };
  setMeta(name: 'evaluate' | 'macro', value: unknown): void;
  readonly handle: (left: unknown, right: unknown, node: Node, evaluator: Evaluator) => unknown;
}

/**
 * Thrown where an expression uses a number that has lost digits: then it wants `RecordFields` that are exact.
 */
export const inexact = new Error('inexact JSON');

/** What an expression is worked out with: `RecordFields`, and variables of loops. */
interface Context {
  getValue(name: string): unknown;
}

type Evaluate = (evaluator: Evaluator, node: Node, context: Context) => unknown;

interface Evaluator {
  run(node: Node, context: Context): unknown;
}

interface Macro {
  readonly evaluate: (evaluator: Evaluator, macro: Macro, context: Context) => unknown;
}

const loops: readonly unknown[] = ['all', 'exists', 'exists_one', 'map', 'filter'];
const partOperators: readonly string[] = ['.', '.?', '[]', '[?]'];
const numberOperators: readonly string[] = ['-', '-_', '*', '/', '%'];
const comparisons: readonly string[] = ['==', '!=', '<', '<=', '>', '>='];

/**
 * @param variables of the loops that the node stands in
 * @param isOwner only a part of it is used
 */
export function prepare(
  node: Node,
  expression: string,
  variables: readonly string[] = [],
  isOwner = false,
): void {
  const { op, args } = node;
  if (!variables.includes('key')) {
    takeKeyAsJson(node);
  }
  if (op === 'id' && (args === 'value' || args === keyAsJson)) {
    node.setMeta('evaluate', isOwner ? variable : exactly(variable));
  } else if (op === '.' || op === '[]') {
    const [owner, ...others] = nodesIn(args);
    node.setMeta('evaluate', isOwner ? partOrNull(expression) : exactly(partOrNull(expression)));
    prepareAll(others, expression, variables);
    if (owner !== undefined) prepare(owner, expression, variables, true);
    return;
  } else if (op === 'call' && Array.isArray(args) && args[0] === 'has') {
    replaceHas(node);
  } else if (op === 'rcall' && Array.isArray(args)) {
    prepareMethod(args, expression, variables);
    return;
  }
  prepareAll(args, expression, variables);
  if (wantsNumbers(node)) {
    for (const operand of nodesIn(args)) takeAsNumber(operand, expression, variables);
  }
}

/** `value.id > 5` and `value.id == 5` do; `value.id == "5"` sees the text, as it is shown. */
function wantsNumbers({ op, args }: Node): boolean {
  const operands = nodesIn(args);
  if (['==', '!=', 'in', '+'].includes(op)) return operands.some(isNumber);
  const hasText = operands.some((one) => one.op === 'value' && typeof one.args === 'string');
  return !hasText && (comparisons.includes(op) || numberOperators.includes(op));
}

/** Whether it can be seen to be a number, or a list with one. */
function isNumber({ op, args }: Node): boolean {
  if (op === 'value') return typeof args === 'number' || typeof args === 'bigint';
  if (op === 'id') return args === 'offset' || args === 'partition' || args === 'size';
  return op === 'list' || op === '+' ? nodesIn(args).some(isNumber) : numberOperators.includes(op);
}

function takeAsNumber(node: Node, expression: string, variables: readonly string[]): void {
  const isOfJson = ['value', keyAsJson, ...variables].includes(rootOf(node) ?? '');
  if (!isOfJson || !['id', '.', '[]'].includes(node.op)) return;
  const read = exactly(node.op === 'id' ? variable : partOrNull(expression));
  const evaluate: Evaluate = (evaluator, self, context) => {
    const part = read(evaluator, self, context);
    return context.getValue('quotesNumbers') === true ? unquoted(part) : part;
  };
  node.setMeta('evaluate', evaluate);
}

function prepareAll(value: unknown, expression: string, variables: readonly string[]): void {
  for (const node of nodesIn(value)) {
    prepare(node, expression, variables);
  }
}

function prepareMethod(call: unknown[], expression: string, variables: readonly string[]): void {
  const [name, receiver, given] = call;
  const [first, ...others] = nodesIn(given);
  let inside = variables;
  if (name === 'matches') {
    call[0] = 'matchesPattern';
  } else if (name === 'bind') {
    throw new Error('bind() is not supported');
  } else if (name === 'all' && others.length === 0) {
    rename(nodesIn(receiver)[0], 'headers', everyHeader);
  } else if (loops.includes(name)) {
    const root = rootOf(receiver);
    if (variables.length > 0 && (root === undefined || !variables.includes(root))) {
      throw new Error(`${String(name)}() inside another loop must use the variable of that loop`);
    }
    inside = typeof first?.args === 'string' ? [...variables, first.args] : variables;
  }
  prepareAll(receiver, expression, variables);
  prepareAll(given, expression, inside);
}

/**
 * Keys were texts before they were JSON, and most are: `key == "7"` and `key.startsWith("7")` go on to see
 * the text.
 */
function takeKeyAsJson({ op, args }: Node): void {
  const [first, second] = nodesIn(args);
  if (partOperators.includes(op) || (op === 'rcall' && Array.isArray(args) && loops.includes(args[0]))) {
    rename(first, 'key', keyAsJson);
  } else if (op === 'in') {
    rename(second, 'key', keyAsJson);
  } else if (comparisons.includes(op) && (isNoText(first) || isNoText(second))) {
    rename(first, 'key', keyAsJson);
    rename(second, 'key', keyAsJson);
  }
}

/** Whether it can be seen to be a number, true, false, null, a list or an object. */
function isNoText(node: Node | undefined): boolean {
  return node?.op === 'value'
    ? typeof node.args !== 'string'
    : ['-_', 'list', 'map'].includes(node?.op ?? '');
}

function rename(node: Node | undefined, from: string, to: string): void {
  if (node?.op === 'id' && node.args === from) {
    node.args = to;
  }
}

const variable: Evaluate = (_evaluator, { args }, context) => context.getValue(String(args));

function exactly(evaluate: Evaluate): Evaluate {
  return (evaluator, node, context) => {
    const part = evaluate(evaluator, node, context);
    if (isInexact(part) && context.getValue('isExact') !== true) {
      throw inexact;
    }
    return part;
  };
}

/** Takes the place of the library's own, for which a missing field is an error. */
function partOrNull(expression: string): Evaluate {
  return (evaluator, node, context) => {
    const [owner, name] = node.args as readonly [Node, string | Node];
    const whole = evaluator.run(owner, context);
    const at = typeof name === 'string' ? name : evaluator.run(name, context);
    if (whole === null) {
      return null;
    }
    if (Array.isArray(whole) && typeof at !== 'string') {
      return whole[Number(at)] ?? null;
    }
    if (typeof whole !== 'object' || Array.isArray(whole)) {
      throw new WrongType(expression.slice(owner.start, owner.end), whole);
    }
    return isJsonObject(whole)
      ? (fieldOf(whole, String(at)) ?? null)
      : node.handle(whole, at, node, evaluator);
  };
}

/** Takes the place of the library's `has()`, for which `has(value.a.b)` is an error when there is no `a`. */
function replaceHas(node: Node): void {
  const [field] = nodesIn(node.args);
  const { macro } = node.meta;
  if (macro !== undefined && field !== undefined && isPlainPath(field)) {
    const evaluate: Macro['evaluate'] = (evaluator, _macro, context) => {
      const find = ({ args }: Node): unknown => {
        const [owner, name] = args as readonly [Node, string];
        const whole = owner.op === 'id' ? evaluator.run(owner, context) : find(owner);
        return isJsonObject(whole) ? fieldOf(whole, name) : undefined;
      };
      return find(field) !== undefined;
    };
    node.setMeta('macro', { ...macro, evaluate });
  }
}

/** `value.a.b`, without brackets or question marks. */
function isPlainPath({ op, args }: Node): boolean {
  const [owner] = nodesIn(args);
  return op === '.' && owner !== undefined && (owner.op === 'id' || isPlainPath(owner));
}

type JsonObject = Readonly<Record<string, unknown>> | ReadonlyMap<string, unknown>;

function isJsonObject(value: unknown): value is JsonObject {
  return (
    typeof value === 'object' &&
    value !== null &&
    (value instanceof Map || Object.getPrototypeOf(value) === Object.prototype)
  );
}

/** undefined where there is none. */
function fieldOf(whole: JsonObject, name: string): unknown {
  if (whole instanceof Map) {
    return whole.get(name);
  }
  return Object.hasOwn(whole, name) ? (whole as Readonly<Record<string, unknown>>)[name] : undefined;
}

export function nodesIn(value: unknown): readonly Node[] {
  if (Array.isArray(value)) {
    return value.flatMap(nodesIn);
  }
  return typeof value === 'object' && value !== null && 'op' in value ? [value as Node] : [];
}

/** `o` of `o.items[0].tags`; undefined for anything that is worked out. */
export function rootOf(value: unknown): string | undefined {
  const [node] = nodesIn(value);
  if (node?.op === 'id') {
    return typeof node.args === 'string' ? node.args : undefined;
  }
  return node !== undefined && partOperators.includes(node.op) && Array.isArray(node.args)
    ? rootOf(node.args[0])
    : undefined;
}
