/**
 * Rewrites a CEL AST before type checking:
 * - A missing field evaluates to null.
 * - `key` is parsed as JSON where the expression uses it as JSON, as in `key.id`.
 * - A large `value` is text where a function receives it, as in `value.contains("x")`.
 * - Numeric strings in decoded data, and decoded keys and headers, are converted to numbers.
 * - A date or time of Kafka Connect is its stored number where the expression uses it as a number.
 *
 * Two more rules limit the run time:
 * - Regular expressions use RE2.
 * - A nested loop must iterate over data from the variable of an outer loop, as in
 *   `value.orders.all(o, o.items.all(…))`.
 */

import type { Zone } from '../../../base/time/timeZone.ts';
import type { StoredTimes } from '../formats/findStoredTimes.ts';
import { isInexact, unquoteNumbers } from '../json/json.ts';
import { CorrectableError, WrongTypeError } from './evaluationFailure.ts';
import {
  everyHeader,
  headersAsNumbers,
  keyAsJson,
  keyAsNumber,
  valueAsArgument,
  valueToMeasure,
} from './recordFields.ts';
import { checkConstantTime, createTimestampFunction, suggestTimestampCall } from './timestampFunction.ts';

/** An AST node of the CEL library. `meta` and `handle` are library internals that evaluate the node. */
export interface CelNode {
  readonly op: string;
  args: unknown;
  readonly start: number;
  readonly end: number;
  readonly meta: { readonly macro?: Macro };
  setMeta(name: 'evaluate' | 'macro', value: unknown): void;
  readonly handle: (left: unknown, right: unknown, node: CelNode, evaluator: Evaluator) => unknown;
}

/**
 * Thrown when an expression uses a number that has lost digits. The caller then retries with exact
 * `RecordFields`.
 */
export const inexactNumberError = new Error('inexact JSON');

/** The variables of an evaluation: `RecordFields` and loop variables. */
interface Context {
  getValue(name: string): unknown;
}

type Evaluate = (evaluator: Evaluator, node: CelNode, context: Context) => unknown;

interface Evaluator {
  run(node: CelNode, context: Context): unknown;
}

interface Macro {
  readonly evaluate: (evaluator: Evaluator, macro: Macro, context: Context) => unknown;
}

export const loopMacros: readonly unknown[] = ['all', 'exists', 'exists_one', 'map', 'filter'];
const structureFunctions: readonly unknown[] = [...loopMacros, 'type', 'dyn'];
export const accessOperators: readonly string[] = ['.', '.?', '[]', '[?]'];
const numberOperators: readonly string[] = ['-', '-_', '*', '/', '%'];
const textOrNumberOperators: readonly string[] = ['==', '!=', 'in', '+'];
const comparisons: readonly string[] = ['==', '!=', '<', '<=', '>', '>='];

/**
 * @param variables the variables of the enclosing loops
 * @param isAccessTarget true if only a field or item of the node's value is used
 */
export function rewriteAst(
  node: CelNode,
  expression: string,
  variables: readonly string[] = [],
  isAccessTarget = false,
): void {
  const { op, args } = node;
  if (!variables.includes('key')) {
    useJsonKey(node);
  }
  if (!variables.includes('value')) {
    useValueAsArgument(node);
  }
  if (op === 'id' && ['value', valueAsArgument, valueToMeasure, keyAsJson].includes(String(args))) {
    node.setMeta('evaluate', isAccessTarget ? readVariable : requireExact(readVariable));
  } else if (op === '.' || op === '[]') {
    const [owner, ...others] = childNodes(args);
    node.setMeta(
      'evaluate',
      isAccessTarget ? nullSafeAccess(expression) : requireExact(nullSafeAccess(expression)),
    );
    rewriteAll(others, expression, variables);
    if (owner !== undefined) rewriteAst(owner, expression, variables, true);
    return;
  } else if (op === 'call' && Array.isArray(args) && args[0] === 'has') {
    replaceHas(node);
  } else if (op === 'call' && Array.isArray(args) && args[0] === 'timestamp') {
    replaceTimestamp(node, expression);
  } else if (op === 'rcall' && Array.isArray(args)) {
    rewriteMethodCall(args, expression, variables);
    return;
  }
  rewriteAll(args, expression, variables);
  if (expectsNumbers(node)) {
    for (const operand of childNodes(args)) coerceToNumber(operand, node, expression, variables);
  } else if (isNumberConversion(node) || (textOrNumberOperators.includes(op) && requiresNumbers(node))) {
    for (const operand of childNodes(args)) useStoredTime(operand, expression, variables);
  }
}

function isNumberConversion({ op, args }: CelNode): boolean {
  return op === 'call' && Array.isArray(args) && ['int', 'uint', 'double'].includes(args[0]);
}

function useStoredTime(node: CelNode, expression: string, variables: readonly string[]): void {
  const isLoopVariable = node.op === 'id' && variables.includes(String(node.args));
  if (!isLoopVariable && node.op !== '.' && node.op !== '[]') return;
  const read = requireExact(isLoopVariable ? readVariable : nullSafeAccess(expression));
  const evaluate: Evaluate = (evaluator, self, context) =>
    toStoredTime(read(evaluator, self, context), context);
  node.setMeta('evaluate', evaluate);
}

/** Converts the text of a Connect date or time to its number, also within lists. */
function toStoredTime(value: unknown, context: Context): unknown {
  if (Array.isArray(value)) return value.map((item) => toStoredTime(item, context));
  if (typeof value !== 'string') return value;
  return (context.getValue('storedTimes') as StoredTimes).get(value) ?? value;
}

/** Returns false if the operation also applies to the text of a time, as in `value.day < value.limit`. */
function requiresNumbers({ op, args }: CelNode): boolean {
  const operands = childNodes(args).flatMap((node) => (node.op === 'list' ? childNodes(node.args) : node));
  if (operands.some(isTextLiteral)) return false;
  return numberOperators.includes(op) || operands.some((node) => isNumber(node) || isNumberConversion(node));
}

function isTextLiteral({ op, args }: CelNode): boolean {
  return op === 'value' && typeof args === 'string';
}

/**
 * Returns true if the operands must be converted to numbers, as in `value.id > 5` and `value.id == 5`. In
 * `value.id == "5"`, the field is compared as text.
 */
function expectsNumbers({ op, args }: CelNode): boolean {
  const operands = childNodes(args);
  if (textOrNumberOperators.includes(op)) return operands.some(isNumber);
  const hasText = operands.some(isTextLiteral);
  return !hasText && (comparisons.includes(op) || numberOperators.includes(op));
}

/**
 * Returns true if the node is known to be a number without evaluating it, or is a list that contains such a
 * node.
 */
export function isNumber({ op, args }: CelNode): boolean {
  if (op === 'value') return typeof args === 'number' || typeof args === 'bigint';
  if (op === 'id') return args === 'offset' || args === 'partition' || args === 'size';
  return op === 'list' || op === '+' ? childNodes(args).some(isNumber) : numberOperators.includes(op);
}

function coerceToNumber(
  node: CelNode,
  operation: CelNode,
  expression: string,
  variables: readonly string[],
): void {
  const root = rootVariable(node) ?? '';
  if (!['id', '.', '[]'].includes(node.op)) return;
  if (!['value', keyAsJson, ...variables].includes(root)) {
    rename(node, 'key', keyAsNumber);
    rename(childNodes(node.args)[0], 'headers', headersAsNumbers);
    return;
  }
  const condition = root === keyAsJson ? 'keyQuotesNumbers' : 'quotesNumbers';
  const convertsTimes = requiresNumbers(operation);
  const read = requireExact(node.op === 'id' ? readVariable : nullSafeAccess(expression));
  const evaluate: Evaluate = (evaluator, self, context) => {
    const result = read(evaluator, self, context);
    if (context.getValue(condition) !== true) return result;
    const unquoted = unquoteNumbers(result);
    return convertsTimes ? toStoredTime(unquoted, context) : unquoted;
  };
  node.setMeta('evaluate', evaluate);
}

function rewriteAll(value: unknown, expression: string, variables: readonly string[]): void {
  for (const node of childNodes(value)) {
    rewriteAst(node, expression, variables);
  }
}

function rewriteMethodCall(call: unknown[], expression: string, variables: readonly string[]): void {
  const [name, receiver, callArguments] = call;
  const [first, ...others] = childNodes(callArguments);
  let innerVariables = variables;
  if (name === 'matches') {
    call[0] = 'matchesPattern';
  } else if (name === 'bind') {
    throw new Error('bind() is not supported');
  } else if (name === 'all' && others.length === 0) {
    rename(childNodes(receiver)[0], 'headers', everyHeader);
  } else if (loopMacros.includes(name)) {
    const root = rootVariable(receiver);
    if (variables.length > 0 && (root === undefined || !variables.includes(root))) {
      throw new Error(`${String(name)}() inside another loop must use the variable of that loop`);
    }
    innerVariables = typeof first?.args === 'string' ? [...variables, first.args] : variables;
  }
  rewriteAll(receiver, expression, variables);
  rewriteAll(callArguments, expression, innerVariables);
}

/**
 * Decides whether `key` is read as text or as JSON. Most keys are text, so `key == "7"` and
 * `key.startsWith("7")` read it as text. Field access (`key.id`), loops and comparisons with non-strings
 * (`key == 7`) parse it as JSON.
 */
function useJsonKey({ op, args }: CelNode): void {
  const [first, second] = childNodes(args);
  if (
    accessOperators.includes(op) ||
    (op === 'rcall' && Array.isArray(args) && loopMacros.includes(args[0]))
  ) {
    rename(first, 'key', keyAsJson);
  } else if (op === 'in') {
    rename(second, 'key', keyAsJson);
  } else if (comparisons.includes(op) && (isNonStringLiteral(first) || isNonStringLiteral(second))) {
    rename(first, 'key', keyAsJson);
    rename(second, 'key', keyAsJson);
  }
}

function useValueAsArgument({ op, args }: CelNode): void {
  if (op !== 'call' && op !== 'rcall') return;
  const [name] = args as readonly [string];
  if (structureFunctions.includes(name)) return;
  const variable = name === 'size' ? valueToMeasure : valueAsArgument;
  for (const operand of childNodes(args)) rename(operand, 'value', variable);
}

/** Returns true if the node is statically a number, boolean, null, list or map. */
function isNonStringLiteral(node: CelNode | undefined): boolean {
  return node?.op === 'value'
    ? typeof node.args !== 'string'
    : ['-_', 'list', 'map'].includes(node?.op ?? '');
}

function rename(node: CelNode | undefined, from: string, to: string): void {
  if (node?.op === 'id' && node.args === from) {
    node.args = to;
  }
}

const readVariable: Evaluate = (_evaluator, { args }, context) => context.getValue(String(args));

function requireExact(evaluate: Evaluate): Evaluate {
  return (evaluator, node, context) => {
    const result = evaluate(evaluator, node, context);
    if (isInexact(result) && context.getValue('isExact') !== true) {
      throw inexactNumberError;
    }
    return result;
  };
}

/** Replaces the library's field access, which throws for a missing field. */
function nullSafeAccess(expression: string): Evaluate {
  return (evaluator, node, context) => {
    const [owner, name] = node.args as readonly [CelNode, string | CelNode];
    const container = evaluator.run(owner, context);
    const index = typeof name === 'string' ? name : evaluator.run(name, context);
    if (container === null) {
      return null;
    }
    if (Array.isArray(container) && typeof index !== 'string') {
      return container[Number(index)] ?? null;
    }
    if (typeof container !== 'object' || Array.isArray(container)) {
      const cause = new WrongTypeError(expression.slice(owner.start, owner.end), container);
      if (name !== 'length' || !['text', 'list'].includes(cause.part.type)) throw cause;
      const corrected = `${expression.slice(0, node.end - name.length)}size()${expression.slice(node.end)}`;
      throw new CorrectableError(corrected, { cause });
    }
    return isJsonObject(container)
      ? (readField(container, String(index)) ?? null)
      : node.handle(container, index, node, evaluator);
  };
}

/** Replaces the library's `has()`, which throws for `has(value.a.b)` if `a` is missing. */
function replaceHas(node: CelNode): void {
  const [field] = childNodes(node.args);
  const { macro } = node.meta;
  if (macro !== undefined && field !== undefined && isPlainPath(field)) {
    const evaluate: Macro['evaluate'] = (evaluator, _macro, context) => {
      const find = ({ args }: CelNode): unknown => {
        const [owner, name] = args as readonly [CelNode, string];
        const container = owner.op === 'id' ? evaluator.run(owner, context) : find(owner);
        return isJsonObject(container) ? readField(container, name) : undefined;
      };
      return find(field) !== undefined;
    };
    node.setMeta('macro', { ...macro, evaluate });
  }
}

/** Replaces the library's `timestamp()`, which rejects a date, and most times without a zone. */
function replaceTimestamp(node: CelNode, expression: string): void {
  const [argument] = childNodes(node.args);
  if (argument === undefined) return;
  if (argument.op === 'value' && typeof argument.args === 'string') checkConstantTime(argument.args);
  // The handler of a call has other parameters than that of an operator.
  const call = node as unknown as { handle(values: unknown[], node: CelNode, evaluator: Evaluator): unknown };
  let toTimestamp: ((value: unknown) => unknown) | undefined;
  const evaluate: Evaluate = (evaluator, _node, context) => {
    toTimestamp ??= createTimestampFunction(
      (value) => call.handle([value], node, evaluator),
      context.getValue('localZone') as Zone,
    );
    const time = evaluator.run(argument, context);
    try {
      return toTimestamp(time);
    } catch (cause) {
      const corrected = suggestTimestampCall(expression.slice(argument.start, argument.end), time);
      if (corrected === undefined) throw cause;
      throw new CorrectableError(
        expression.replaceAll(expression.slice(node.start, node.end), () => corrected),
        { cause },
      );
    }
  };
  node.setMeta('evaluate', evaluate);
}

/** Returns true for a path such as `value.a.b`, without brackets or optional access. */
function isPlainPath({ op, args }: CelNode): boolean {
  const [owner] = childNodes(args);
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

/** Returns undefined if the field does not exist. */
function readField(container: JsonObject, name: string): unknown {
  if (container instanceof Map) {
    return container.get(name);
  }
  return Object.hasOwn(container, name) ? (container as Readonly<Record<string, unknown>>)[name] : undefined;
}

export function childNodes(value: unknown): readonly CelNode[] {
  if (Array.isArray(value)) {
    return value.flatMap(childNodes);
  }
  return typeof value === 'object' && value !== null && 'op' in value ? [value as CelNode] : [];
}

/** Returns `o` for `o.items[0].tags`, and undefined for a computed value. */
export function rootVariable(value: unknown): string | undefined {
  const [node] = childNodes(value);
  if (node?.op === 'id') {
    return typeof node.args === 'string' ? node.args : undefined;
  }
  return node !== undefined && accessOperators.includes(node.op) && Array.isArray(node.args)
    ? rootVariable(node.args[0])
    : undefined;
}
