/** Why an expression says neither true nor false of a message, as the CEL library's errors tell it. Pure. */

import { EvaluationError } from '@marcbachmann/cel-js';
import { errorMessage } from '../base/errors.ts';

/** What a part of an expression is in a message. */
export type PartType = 'null' | 'text' | 'number' | 'bool' | 'list' | 'object' | 'time';

export interface TypedPart {
  /** As it stands in the expression: `value.items`. */
  readonly part: string;
  readonly type: PartType;
}

export interface Unjudged {
  /** In English: `value.items is a text`. */
  readonly reason: string;
  /** The same as data; empty where no type is in the way, but a division by zero or the like. */
  readonly parts: readonly TypedPart[];
}

/** An operation of Eddy's own met a part that it cannot go on with. */
export class WrongType extends Error {
  readonly part: TypedPart;

  constructor(part: string, value: unknown) {
    const type = typeOf(value);
    super(`${part} ${words[type]}`);
    this.part = { part, type };
  }
}

/** `expression` is what was being worked out. */
export function whyUnjudged(error: unknown, expression: string): Unjudged {
  if (error instanceof WrongType) {
    return ofParts([error.part]);
  }
  if (!(error instanceof EvaluationError)) {
    return { reason: errorMessage(error), parts: [] };
  }
  const nodes = operandsOf(error);
  const parts = typesIn(error.summary).flatMap((name, index) => {
    const type = types[name];
    const node = nodes[index];
    return type === undefined || node === undefined || node.op === 'value'
      ? []
      : [{ part: expression.slice(node.start, node.end), type }];
  });
  return parts.length === 0 ? { reason: error.summary, parts } : ofParts(parts);
}

/** Of a result that should have been true or false. */
export function notTrueOrFalse(expression: string, result: unknown): Unjudged {
  return ofParts([{ part: expression.trim(), type: typeOf(result) }]);
}

const words: Readonly<Record<PartType, string>> = {
  null: 'is null',
  text: 'is a text',
  number: 'is a number',
  bool: 'is true or false',
  list: 'is a list',
  object: 'is an object',
  time: 'is a time',
};

function ofParts(parts: readonly TypedPart[]): Unjudged {
  return { reason: parts.map(({ part, type }) => `${part} ${words[type]}`).join(', '), parts };
}

function typeOf(value: unknown): PartType {
  if (typeof value === 'object') {
    const isTime = value instanceof Date;
    return value === null ? 'null' : Array.isArray(value) ? 'list' : isTime ? 'time' : 'object';
  }
  return typeof value === 'string' ? 'text' : typeof value === 'boolean' ? 'bool' : 'number';
}

/** By the names that the library has for them. */
const types: Readonly<Record<string, PartType | undefined>> = {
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

/** What the operator or function that failed was given, in order. */
function operandsOf({ code, node }: EvaluationError): readonly Node[] {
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

/** `string` and `int` of `no such overload: dyn<string> > int`. */
function typesIn(summary: string): readonly string[] {
  const plain = withoutItems(summary);
  const [, only, left, right] =
    /^no such overload: (?:[-!]([\w.]+)|([\w.]+) \S+ ([\w.]+))$/.exec(plain) ?? [];
  const [, receiver, given] =
    /^found no matching overload for '(?:([^(]+)\.)?\w+\((.*)\)'$/.exec(plain) ?? [];
  const [, range] = /^Expression of type '([\w.]+)' cannot be range/.exec(plain) ?? [];
  return [only, left, right, receiver, ...(given?.split(', ') ?? []), range].filter(
    (name) => name !== undefined,
  );
}

/** `list` for `dyn<list<string>>`. */
function withoutItems(text: string): string {
  const shorter = text.replace(/(\w+)<([^<>]*)>/g, (_, outer: string, inner: string) =>
    outer === 'dyn' ? inner : outer,
  );
  return shorter === text ? text : withoutItems(shorter);
}
