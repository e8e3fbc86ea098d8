/** Follows the parts of a message through a listener and its callees, to the calls that parse them. */
import { childAt, findAncestor, textAt } from '../../code/nodes.ts';
import type { SyntaxNode } from '../../code/syntaxNode.ts';
import type { PayloadType } from '../payloadType.ts';
import type { ClassIndex } from './classIndex.ts';
import { evaluateText } from './evaluateText.ts';
import {
  type JvmCall,
  listCalls,
  listLocals,
  readCall,
  readClassLiteral,
  unwrapExpression,
} from './expressions.ts';
import type { JvmMethod, JvmVariable } from './jvmClass.ts';
import { bindType, type JvmType, parseType } from './jvmType.ts';
import { readTextParser } from './readTextParser.ts';
import { findCallee, getLambdaParameter } from './resolveCall.ts';
import { unwrapMessage } from './unwrapMessage.ts';

/** A value that is derived from the message. A list or a wrapper also represents its content. */
export interface TracedValue {
  /** `key`, `value`, `header NAME` or a `Field.member`. Undefined if the code has changed the part. */
  readonly part?: string | undefined;
  readonly type?: JvmType | undefined;
}

interface Frame {
  readonly method: JvmMethod;
  readonly locals: readonly JvmVariable[];
  /** The parameters, and `this` in a method of the message. */
  readonly inputs: ReadonlyMap<string, TracedValue | undefined>;
  readonly traced: Map<SyntaxNode, TracedValue | undefined>;
}

const maxCallDepth = 4;
/** Each callee can cost a parsed file, and the message's classes need the same budget. */
const maxFollowedCalls = 20;
const maxTraceDepth = 40;
/** Members that return their receiver's content. */
const accessorPattern =
  /^(?:(?:get)?(?:value|payload|first)|headers|toString|decodeToString|trim|strip|(?:to)?uppercase|stream|asSequence|filter|orElse\w*)$/i;
/** Functions that return the content of their first argument. */
const wrapperPattern = /^(?:String|ofNullable|requireNonNull|requireNotNull|checkNotNull)$/;
const lambdaTypes = new Set(['lambda_expression', 'lambda_literal']);
const callTypes = new Set(['method_invocation', 'call_expression']);

export class ParsedTextFinder {
  /** The text that the first parser of each part accepts. */
  readonly texts = new Map<string, PayloadType>();
  /** True if a limit has excluded code from the search. */
  isTruncated = false;
  readonly #index: ClassIndex;
  #followedCalls = 0;
  #traceDepth = 0;

  constructor(index: ClassIndex) {
    this.#index = index;
  }

  search(method: JvmMethod, inputs: Frame['inputs'], depth = 0): void {
    const frame: Frame = { method, inputs, locals: listLocals(method), traced: new Map() };
    for (const written of listCalls(method.body)) {
      const call = expandMethodReference(written);
      const input = call.name === 'split' ? call.receiver : call.arguments[0];
      const part = this.#trace(input ?? call.receiver, frame)?.part;
      const text = part && readTextParser(call, method, this.#index);
      if (part && text) this.#addText(part, text);
      else this.#follow(call, frame, depth);
    }
  }

  #addText(part: string, text: PayloadType): void {
    const earlier = this.texts.get(part);
    if (earlier === undefined || earlier.kind === 'unknownText') this.texts.set(part, text);
  }

  #follow(call: JvmCall, frame: Frame, depth: number): void {
    const isAtLimit = depth >= maxCallDepth || this.#followedCalls >= maxFollowedCalls;
    if (isAtLimit && this.isTruncated) return;
    const values = call.arguments.map((argument) => this.#trace(argument, frame));
    const receiver = this.#trace(call.receiver, frame);
    let callee = this.#listClasses(receiver)
      .flatMap(({ declared }) => declared.methods)
      .find(({ name, parameters }) => name === call.name && parameters.length === values.length);
    if (values.some(Boolean)) callee ??= findCallee(call, frame.method, this.#index);
    // A plain getter must not count against the limit.
    if (callee === undefined || listCalls(callee.body).length === 0) return;
    if (isAtLimit) {
      this.isTruncated = true;
      return;
    }
    this.#followedCalls++;
    const inputs = new Map([['this', receiver]]);
    for (const [position, { name, type }] of callee.parameters.entries())
      inputs.set(name, withType(values[position], type));
    this.search(callee, inputs, depth + 1);
  }

  #trace(node: SyntaxNode | undefined, frame: Frame): TracedValue | undefined {
    if (node === undefined) return undefined;
    if (this.#traceDepth >= maxTraceDepth) {
      this.isTruncated = true;
      return undefined;
    }
    if (!frame.traced.has(node)) {
      this.#traceDepth++;
      frame.traced.set(node, this.#traceExpression(unwrapExpression(node), frame));
      this.#traceDepth--;
    }
    return frame.traced.get(node);
  }

  #traceExpression(node: SyntaxNode, frame: Frame): TracedValue | undefined {
    if (/^(?:identifier|this|this_expression)$/.test(node.type)) return this.#traceVariable(node, frame);
    if (node.type === 'field_access' || node.type === 'navigation_expression')
      return this.#traceMember(this.#trace(childAt(node, 0), frame), textAt(node, -1));
    const call = readCall(node);
    if (call === undefined) return undefined;
    const { owner } = frame.method;
    const [first] = call.arguments;
    if (call.name === 'lastHeader') return { part: `header ${evaluateText(first, owner, this.#index)}` };
    if (wrapperPattern.test(call.name)) return this.#trace(first, frame);
    const receiver = this.#trace(call.receiver, frame);
    if (receiver !== undefined) return this.#traceMember(receiver, call.name);
    if (this.#trace(first, frame) === undefined) return undefined;
    // A conversion such as `mapper.readValue(text, Order.class)`.
    return { type: readClassLiteral(call.arguments[1], owner) ?? parseType(call.typeArgument, owner) };
  }

  #traceVariable(use: SyntaxNode, frame: Frame): TracedValue | undefined {
    for (let node = use.parent; node !== undefined; node = node.parent) {
      if (!lambdaTypes.has(node.type) || getLambdaParameter(node) !== use.text) continue;
      const call = findAncestor(node, callTypes);
      return this.#trace(call && readCall(call)?.receiver, frame);
    }
    if (frame.inputs.has(use.text)) return frame.inputs.get(use.text);
    const local = frame.locals.findLast(
      ({ name, node }) => name === use.text && node.startIndex < use.startIndex,
    );
    if (local === undefined) return this.#traceMember(frame.inputs.get('this'), use.text);
    // The variable is often assigned later, in a `try` block. Its class then identifies the fields.
    if (local.initializer === undefined || local.initializer.text === 'null') return { type: local.type };
    return withType(this.#trace(local.initializer, frame), local.type);
  }

  #traceMember(receiver: TracedValue | undefined, member: string): TracedValue | undefined {
    if (receiver === undefined) return undefined;
    const stem = member.replace(/^get(?=[A-Z])/, '').toLowerCase();
    for (const { declared, arguments: typeArguments } of this.#listClasses(receiver)) {
      const field = declared.fields.find(({ name }) => name.toLowerCase() === stem);
      if (field === undefined) continue;
      // `record.value()` is the record's accessor, even if the message has a field with that name.
      if (this.#isRecord(receiver)) break;
      return {
        part: `${declared.name}.${stem}`,
        type: field.type && bindType(field.type, declared, typeArguments),
      };
    }
    if (stem === 'key' && this.#isRecord(receiver)) return { part: 'key' };
    if (stem === 'value' || stem === 'payload') return withType(receiver, this.#unwrap(receiver).value);
    return accessorPattern.test(member) ? receiver : {};
  }

  #isRecord(value: TracedValue): boolean {
    return this.#unwrap(value).key !== undefined;
  }

  #unwrap(value: TracedValue | undefined) {
    return unwrapMessage(value?.type, this.#index, true);
  }

  #listClasses(value: TracedValue | undefined) {
    const type = this.#unwrap(value).value;
    const declared = type && this.#index.resolve(type);
    if (type === undefined || declared === undefined) return [];
    return this.#index.listAncestors({ declared, arguments: type.arguments });
  }
}

function withType(value: TracedValue | undefined, type: JvmType | undefined): TracedValue | undefined {
  return value && { part: value.part, type: type ?? value.type };
}

/** Reads `ids.map(UUID::fromString)` as `UUID.fromString(ids)`. */
function expandMethodReference(call: JvmCall): JvmCall {
  const [reference] = call.arguments;
  const [, qualifier, name] = /^(\w*)::(\w+)$/.exec(reference?.text ?? '') ?? [];
  if (name === undefined || call.receiver === undefined) return call;
  const receiver = qualifier === '' ? undefined : childAt(reference, 0);
  return { ...call, name, receiver, arguments: [call.receiver] };
}
