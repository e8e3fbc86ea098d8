/**
 * Converts errors of the CEL library to an explanation of why an expression could not be evaluated for a
 * message.
 */

import { EvaluationError } from '@marcbachmann/cel-js';
import { errorMessage } from '../../../base/errors.ts';
import type { RecordSide } from '../../schema/wire.ts';
import type { PayloadCompression } from '../formats/detectCompression.ts';

/** The type of a subexpression's value in a message. */
export type ValueType = 'null' | 'text' | 'number' | 'bool' | 'list' | 'object' | 'time';

export interface TypedOperand {
  /** The source text of the subexpression, such as `value.items`. */
  readonly part: string;
  readonly type: ValueType;
}

export interface EvaluationFailure {
  /** An English explanation, such as `value.items is a string`. */
  readonly reason: string;
  /** The operands with unexpected types. Empty for other errors, such as a division by zero. */
  readonly parts: readonly TypedOperand[];
  /** The whole expression with a correction. */
  readonly suggestion?: string;
  /** See `DecodingFailure.isRegistryFailure`. */
  readonly isRegistryFailure?: true;
  /** Set if no format or schema applied to binary data. */
  readonly undecoded?: { readonly side: RecordSide; readonly compression?: PayloadCompression };
}

/** A probable mistake in an expression that evaluates without an error. */
export type FilterWarning =
  | {
      readonly kind: 'timeAsText';
      /** The source text of the field. */
      readonly part: string;
      /** A time in that field, and the time that it was compared with. */
      readonly times: readonly [string, string];
      /** The whole expression with timestamps. */
      readonly suggestion: string | undefined;
    }
  | {
      readonly kind: 'missingField';
      /** The path up to the first name that no message has, such as `value.ammount`. */
      readonly part: string;
      /** The closest path that a message has. */
      readonly suggestion: string | undefined;
    }
  | (TypedOperand & {
      readonly kind: 'typeMismatch';
      /** The other side of the comparison. */
      readonly other: TypedOperand;
      /** The whole expression with matching types. */
      readonly suggestion: string | undefined;
    })
  | {
      readonly kind: 'binary';
      /** `key`, `value`, or the path of a header. */
      readonly part: string;
      /** Undefined for a header. */
      readonly side: RecordSide | undefined;
      /** The number format that has the size of the data, such as `long`. */
      readonly format: string | undefined;
    };

/** Thrown when one of Eddy's own operations receives an operand of the wrong type. */
export class WrongTypeError extends Error {
  readonly part: TypedOperand;

  constructor(part: string, value: unknown) {
    const type = detectValueType(value);
    super(`${part} ${typeDescriptions[type]}`);
    this.part = { part, type };
  }
}

/** Wraps an evaluation error as its cause. The message is the corrected expression. */
export class CorrectableError extends Error {}

/** `expression` is the source text that was being evaluated. */
export function explainEvaluationError(error: unknown, expression: string): EvaluationFailure {
  if (error instanceof CorrectableError) {
    return { ...explainEvaluationError(error.cause, expression), suggestion: error.message };
  }
  if (error instanceof WrongTypeError) {
    return toFailure([error.part]);
  }
  if (!(error instanceof EvaluationError)) {
    return { reason: errorMessage(error), parts: [] };
  }
  const nodes = failedOperands(error);
  const parts = parseTypeNames(error.summary).flatMap((name, index) => {
    const type = celTypes[name];
    const node = nodes[index];
    return type === undefined || node === undefined || node.op === 'value'
      ? []
      : [{ part: expression.slice(node.start, node.end), type }];
  });
  return parts.length === 0 ? { reason: error.summary, parts } : toFailure(parts);
}

/** Returns the failure for a result that is not a boolean. */
export function nonBooleanFailure(expression: string, result: unknown): EvaluationFailure {
  return toFailure([{ part: expression.trim(), type: detectValueType(result) }]);
}

const typeDescriptions: Readonly<Record<ValueType, string>> = {
  null: 'is null',
  text: 'is a string',
  number: 'is a number',
  bool: 'is a boolean',
  list: 'is a list',
  object: 'is an object',
  time: 'is a timestamp',
};

function toFailure(parts: readonly TypedOperand[]): EvaluationFailure {
  return { reason: parts.map(({ part, type }) => `${part} ${typeDescriptions[type]}`).join(', '), parts };
}

export function detectValueType(value: unknown): ValueType {
  if (typeof value === 'object') {
    const isTime = value instanceof Date;
    return value === null ? 'null' : Array.isArray(value) ? 'list' : isTime ? 'time' : 'object';
  }
  return typeof value === 'string' ? 'text' : typeof value === 'boolean' ? 'bool' : 'number';
}

/** Keyed by the CEL library's type names. */
const celTypes: Readonly<Record<string, ValueType | undefined>> = {
  null: 'null',
  string: 'text',
  int: 'number',
  uint: 'number',
  double: 'number',
  bool: 'bool',
  list: 'list',
  map: 'object',
  'google.protobuf.Timestamp': 'time',
};

interface Node {
  readonly op: string;
  readonly args: unknown;
  readonly start: number;
  readonly end: number;
}

/** Returns the operands of the failed operator or function, in order. */
function failedOperands({ code, node }: EvaluationError): readonly Node[] {
  if (node === undefined) {
    return [];
  }
  const args: unknown = node.args;
  if (code === 'invalid_comprehension_range') {
    return [node];
  }
  const isCall = node.op === 'call' || node.op === 'rcall';
  return (isCall && Array.isArray(args) ? args.slice(1) : [args]).flat() as readonly Node[];
}

/** Returns `string` and `int` for `no such overload: dyn<string> > int`. */
function parseTypeNames(summary: string): readonly string[] {
  const simplified = stripTypeArguments(summary);
  const [, unaryOperand, left, right] =
    /^no such overload: (?:[-!]([\w.]+)|([\w.]+) \S+ ([\w.]+))$/.exec(simplified) ?? [];
  const [, receiver, argumentTypes] =
    /^found no matching overload for '(?:([^(]+)\.)?\w+\((.*)\)'$/.exec(simplified) ?? [];
  const [, range] = /^Expression of type '([\w.]+)' cannot be range/.exec(simplified) ?? [];
  return [unaryOperand, left, right, receiver, ...(argumentTypes?.split(', ') ?? []), range].filter(
    (name) => name !== undefined,
  );
}

/** Returns `list` for `dyn<list<string>>`. */
function stripTypeArguments(text: string): string {
  const stripped = text.replace(/(\w+)<([^<>]*)>/g, (_, outer: string, inner: string) =>
    outer === 'dyn' ? inner : outer,
  );
  return stripped === text ? text : stripTypeArguments(stripped);
}
