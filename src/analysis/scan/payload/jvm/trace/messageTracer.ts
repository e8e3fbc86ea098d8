/**
 * Follows a message through a listener and the methods that receive it. It records each read and conversion
 * with the conditions under which it runs, and skips the branches of other topics.
 */
import { childAt, findChild, textAt } from '../../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../../code/syntax/syntaxNode.ts';
import { listPattern } from '../builtinTypes.ts';
import { type JvmCall, readCall, readClassLiteral } from '../expressions.ts';
import type { JvmMethod } from '../jvmClass.ts';
import { parseType } from '../jvmType.ts';
import { findCallee, getLambdaParameter } from '../resolveCall.ts';
import type { ServiceConfig } from '../serviceConfig.ts';
import {
  type Choice,
  doesWork,
  endsWithExit,
  isBookkeeping,
  isLookupTable,
  isNegation,
  isOptionalCode,
  isOptionalReturn,
  readChoice,
  selectsType,
  skipsOtherValues,
} from './branchSyntax.ts';
import {
  derivedValue,
  findProperty,
  getElement,
  isDetail,
  readLocalType,
  withDeclaredType,
} from './partAccess.ts';
import { traceComparison } from './traceComparison.ts';
import {
  combineWithOr,
  isTypeSubject,
  negate,
  type Outcomes,
  toConstantOutcomes,
  toOutcomes,
  unknownOutcomes,
} from './traceValue.ts';
import { type TraceFrame, type TraceResult, UseRecorder } from './useRecorder.ts';

const maxCallDepth = 5;
const maxNesting = 300;
const maxSteps = 20_000;
/** The payload's classes must fit into the same limit of parsed files. */
const maxFiles = 12;
const elementLambdaPattern =
  /^(?:forEach|onEach|map\w*|flatMap|concatMap|filter|(?:any|all|none)(?:Match)?|(?:associate|group|sorted|sum)\w*|doOnNext|peek|subscribe)$/;

/**
 * Receives each call with its first argument or its receiver. Returns true if the call parses that value.
 * @param mustSucceed true if the listener cannot process any message without this call
 */
type ParserCheck = (call: JvmCall, input: TraceResult, method: JvmMethod, mustSucceed: boolean) => boolean;

export class MessageTracer {
  readonly recorder: UseRecorder;
  /** True if a limit has excluded code from the trace. */
  isTruncated = false;
  readonly #config: ServiceConfig;
  readonly #files = new Set<string>();
  readonly #checkParser: ParserCheck | undefined;
  #steps = 0;
  /** The nodes that are being visited, including those of the callers. */
  readonly #ancestors: SyntaxNode[] = [];
  /** True after a branch that may process a message without the code that follows. */
  #hasAlternative = false;

  /** @param checkParser also makes the trace follow single values into business logic */
  constructor(config: ServiceConfig, checkParser?: ParserCheck) {
    this.#checkParser = checkParser;
    this.#config = config;
    this.recorder = new UseRecorder(config);
  }

  trace(method: JvmMethod, variables: Map<string, TraceResult>): void {
    this.#visit(method.body, { method, variables, depth: 0, texts: new Map(), results: [], tests: [] });
  }

  #visit(node: SyntaxNode | undefined, frame: TraceFrame): TraceResult {
    if (node === undefined || frame.tests === undefined) return undefined;
    if (++this.#steps > maxSteps || this.#ancestors.length > maxNesting) {
      this.isTruncated = true;
      return undefined;
    }
    this.#ancestors.push(node);
    const result = this.#visitStatement(node, frame);
    this.#ancestors.pop();
    this.recorder.addResult(node, result);
    return isNegation(node) ? negate(toOutcomes(result)) : result;
  }

  #visitAll(nodes: readonly SyntaxNode[], frame: TraceFrame): TraceResult {
    return nodes.map((node) => this.#visit(node, frame)).at(-1);
  }

  #visitStatement(node: SyntaxNode, frame: TraceFrame): TraceResult {
    const choice = readChoice(node);
    if (choice !== undefined) return this.#visitChoice(node, choice, frame);
    const { named } = node;
    const kotlinName = textAt(findChild(node, 'variable_declaration'), 0);
    switch (node.type) {
      case 'variable_declarator':
      case 'property_declaration': {
        const value = withDeclaredType(this.#visit(named.at(-1), frame), readLocalType(node, frame.method));
        frame.variables.set(kotlinName || textAt(node, 0), value);
        return undefined;
      }
      case 'assignment':
      case 'assignment_expression': {
        const value = this.#visit(named.at(-1), frame);
        if (value !== undefined) frame.variables.set(textAt(node, 0), value);
        return undefined;
      }
      case 'enhanced_for_statement':
      case 'for_statement':
        frame.variables.set(kotlinName || textAt(node, 'name'), getElement(this.#visit(named.at(-2), frame)));
        return this.#visit(named.at(-1), { ...frame });
      case 'return_statement':
      case 'return_expression':
        frame.results.push(this.#visit(named.at(-1), frame));
        this.#hasAlternative ||= isOptionalReturn(this.#ancestors);
        return undefined;
      // A valid message does not reach the error handling.
      case 'try_statement':
      case 'try_expression':
      case 'try_with_resources_statement': {
        const before = { ...frame };
        const result = this.#visitAll(
          named.filter(({ type }) => !/^(?:catch|finally)_/.test(type)),
          frame,
        );
        if (this.#checkParser && named.at(-1)?.type.startsWith('finally_')) this.#visit(named.at(-1), before);
        return result;
      }
      case 'lambda_expression':
      case 'lambda_literal':
        return this.#visitAll(named, { ...frame });
      default:
        return this.#visitExpression(node, frame);
    }
  }

  #visitExpression(node: SyntaxNode, frame: TraceFrame): TraceResult {
    if (frame.variables.has(node.text)) return frame.variables.get(node.text);
    const isCreation = /^(?:class_literal|navigation_expression|object_\w+|call\w+)$/.test(node.type);
    const literal = isCreation ? readClassLiteral(node, frame.method.owner) : undefined;
    if (literal !== undefined) return { kind: 'class', options: [{ type: literal, tests: [] }] };
    const call = readCall(node);
    if (call !== undefined) return this.#visitCall(call, frame);
    const [first, second, third] = node.named;
    switch (node.type) {
      case 'identifier': {
        const self = frame.variables.get('this');
        if (self?.kind === 'field') return findProperty(self, node.text, this.#config.index);
        const { owner } = frame.method;
        const type = readClassLiteral(
          owner.fields.find(({ name }) => name === node.text)?.initializer,
          owner,
        );
        return type && { kind: 'class', options: [{ type, tests: [] }] };
      }
      case 'field_access':
      case 'navigation_expression':
        return this.recorder.readMember(this.#visit(first, frame), textAt(node, -1), undefined, frame);
      case 'index_expression':
        return this.#visitCall(
          { node, name: 'get', receiver: first, arguments: node.named.slice(1), typeArgument: undefined },
          frame,
        );
      case 'cast_expression':
        return this.recorder.cast(this.#visit(second, frame), first?.text, frame);
      case 'as_expression':
      case 'instanceof_expression':
      case 'is_expression': {
        const isTested = selectsType(node, this.#ancestors);
        const value = this.recorder.cast(this.#visit(first, frame), second?.text, frame, isTested);
        if (third !== undefined) frame.variables.set(third.text, value);
        return node.type === 'as_expression' ? value : undefined;
      }
      case 'binary_expression':
      case 'in_expression':
        return this.#visitOperator(node, frame);
      default: {
        const last = this.#visitAll(node.named, frame);
        return node.type.endsWith('string_literal') ? undefined : last;
      }
    }
  }

  #visitOperator({ named, children }: SyntaxNode, frame: TraceFrame): TraceResult {
    const operator = children[1]?.text ?? '';
    const values = named.map((operand) => this.#visit(operand, frame));
    const [left, right] = [toOutcomes(values[0]), toOutcomes(values[1])];
    if (operator === '?:') return values[0];
    if (operator === '||') return combineWithOr(left, right);
    if (operator === '&&') return negate(combineWithOr(negate(left), negate(right)));
    if (operator === '==' || operator === 'in') return this.#compare(named, values, frame);
    if (operator === '!=' || operator === '!in') return negate(this.#compare(named, values, frame));
    return undefined;
  }

  #compare(
    nodes: readonly (SyntaxNode | undefined)[],
    values: readonly TraceResult[],
    frame: TraceFrame,
  ): Outcomes {
    return traceComparison(nodes, values, frame, { recorder: this.recorder, config: this.#config });
  }

  #visitChoice(choiceNode: SyntaxNode, { subject, branches }: Choice, frame: TraceFrame): TraceResult {
    let value = this.#visit(subject, frame);
    if (value?.kind === 'field' && frame.depth <= 1 && skipsOtherValues(choiceNode, branches))
      value = { ...value, isSelected: true };
    const before = frame.tests ?? [];
    const rest = { ...frame };
    const results: TraceResult[] = [];
    const isStatement = choiceNode.type !== 'ternary_expression' && !isLookupTable(choiceNode, branches);
    let allExit = true;
    for (const { node, labels, body } of branches) {
      if (rest.tests === undefined) break;
      const outcomes = labels
        .map((label) =>
          subject ? this.#matchLabel(label, value, rest) : toOutcomes(this.#visit(label, rest)),
        )
        .reduce(combineWithOr, toConstantOutcomes(labels.length === 0));
      for (const label of labels) this.recorder.checkGuard(label, rest);
      const inner = { ...frame, tests: outcomes.whenTrue && [...rest.tests, ...outcomes.whenTrue] };
      const isDefault = (outcomes.whenTrue ?? []).every(({ isNegated }) => isNegated);
      const exits = endsWithExit(body);
      if (isStatement && (doesWork(body) || !(exits || isDefault)))
        this.recorder.addBranch(node, inner, before);
      const skipsMessage = exits && frame.depth === 0 && !doesWork(body);
      if (!skipsMessage) this.#hasAlternative = true;
      allExit &&= exits || inner.tests === undefined;
      results.push(this.#visitAll(body, inner));
      rest.tests = outcomes.whenFalse && [...rest.tests, ...outcomes.whenFalse];
    }
    // After a dispatch on the type, the remaining code is shared and does not handle a further type.
    const following = choiceNode.parent?.named.filter(({ id }) => id > choiceNode.id) ?? [];
    const added = rest.tests?.slice(before.length) ?? [];
    const isGuard = allExit && added.some(({ isNegated }) => !isNegated);
    const isDispatch = !allExit && added.some((test) => isTypeSubject(test.subject));
    const continues = doesWork(following.filter((next) => readChoice(next) === undefined));
    if (isStatement && (isGuard || (!isDispatch && continues)))
      this.recorder.addBranch(choiceNode, rest, before);
    if (allExit) frame.tests = rest.tests;
    return results.find((result) => result !== undefined && result.kind !== 'outcomes');
  }

  #matchLabel(label: SyntaxNode, subject: TraceResult, frame: TraceFrame): Outcomes {
    const [pattern] = label.descendants(['type_pattern', 'record_pattern', 'type_test']);
    if (pattern === undefined) return this.#compare([undefined, label], [subject], frame);
    const isTested = selectsType(pattern, this.#ancestors);
    frame.variables.set(textAt(pattern, 1), this.recorder.cast(subject, textAt(pattern, 0), frame, isTested));
    return unknownOutcomes;
  }

  #visitCall(call: JvmCall, frame: TraceFrame): TraceResult {
    const { name, node } = call;
    // Kotlin's trailing lambda can wrap the call that has the other arguments.
    const wrapped = node.type === 'call_expression' && childAt(node, 0)?.type === node.type;
    if (wrapped) return this.#visitAll(node.named, frame);
    const receiver = this.#visit(call.receiver, frame);
    const trailing = findChild(node, 'annotated_lambda')?.named.slice(-1) ?? [];
    const values = [...call.arguments, ...trailing].map((argument) =>
      this.#visitArgument(argument, call, receiver, frame),
    );
    if ((isBookkeeping(call) && !this.#checkParser) || (receiver === undefined && !values.some(Boolean)))
      return undefined;
    const input = name === 'split' || values.length === 0 ? receiver : values[0];
    if (this.#checkParser?.(call, input, frame.method, this.#mustSucceed(frame))) return undefined;
    const mayBeOwn = this.#checkParser !== undefined && receiver === undefined && trailing.length === 0;
    if (!mayBeOwn && /^(?:map|mapNotNull|let|run|runCatching)$/.test(name) && values.length === 1)
      return values[0];
    const text = this.recorder.readText(call.arguments[0], frame);
    if (receiver?.kind === 'topic' && text !== undefined) {
      if (name === 'startsWith' || name === 'endsWith') return toConstantOutcomes(receiver.name[name](text));
      if (name === 'contains') return toConstantOutcomes(receiver.name.includes(text));
    }
    if (
      receiver?.kind === 'field' &&
      isTypeSubject(receiver) &&
      /^(?:startsWith|endsWith|contains|matches)$/.test(name)
    )
      return this.recorder.recordUnresolved(receiver, frame);
    if (/^equals(?:IgnoreCase)?$/.test(name) || (name === 'contains' && receiver === undefined)) {
      if (receiver === undefined && values.length === 2) return this.#compare(call.arguments, values, frame);
      return this.#compare([call.receiver, call.arguments[0]], [receiver, values[0]], frame);
    }
    return (
      this.recorder.readMember(receiver, name, call.arguments[0], frame) ??
      this.recorder.parseScalar(call, values[0], frame) ??
      this.#delegate(call, receiver, values, frame) ??
      (this.#checkParser && derivedValue)
    );
  }

  #mustSucceed({ tests }: TraceFrame): boolean {
    return !this.#hasAlternative && tests?.length === 0 && !this.#ancestors.some(isOptionalCode);
  }

  /** A lambda or a method reference receives the call's receiver, or its elements. */
  #visitArgument(argument: SyntaxNode, call: JvmCall, receiver: TraceResult, frame: TraceFrame): TraceResult {
    const isList = receiver?.kind === 'field' && listPattern.test(receiver.type?.name ?? '');
    const iterates = call.name === 'forEach' || (isList && elementLambdaPattern.test(call.name));
    const input = iterates ? getElement(receiver) : receiver;
    if (input === undefined) return this.#visit(argument, frame);
    if (argument.type.startsWith('lambda_')) {
      const variables = new Map(frame.variables).set(getLambdaParameter(argument), input);
      const results: TraceResult[] = [];
      return this.#visit(argument, { ...frame, variables, results }) ?? results.find(Boolean);
    }
    const name = argument.children.at(-2)?.type === '::' ? textAt(argument, -1) : 'class';
    if (name === 'class') return this.#visit(argument, frame);
    const reference = { ...call, name, receiver: argument.named.at(-2), arguments: [argument] };
    if (this.#checkParser?.(reference, input, frame.method, false)) return undefined;
    return (
      this.recorder.readMember(input, name, undefined, frame) ??
      this.#delegate(reference, undefined, [input], frame)
    );
  }

  /** Follows a call into the project's own method. A library's method can only convert its argument. */
  #delegate(
    call: JvmCall,
    receiver: TraceResult,
    values: readonly TraceResult[],
    frame: TraceFrame,
  ): TraceResult {
    const callee = this.#findCallee(call, receiver, values, frame);
    if (callee?.body === undefined)
      return (
        this.recorder.convert(call, receiver, values, frame) ??
        this.recorder.recordDispatch(call, values, frame)
      );
    this.#files.add(callee.owner.file.path);
    const names = call.arguments.map((argument, position) =>
      argument.previous?.type === '='
        ? textAt(argument.parent, 0)
        : (callee.parameters[position]?.name ?? ''),
    );
    // Kotlin infers a reified type argument from the variable.
    const declaredType = childAt(findChild(call.node.parent, 'variable_declaration'), 1);
    const inner: TraceFrame = {
      method: callee,
      depth: frame.depth + 1,
      variables: new Map(
        names.map((name, position) => [
          name,
          withDeclaredType(values[position], callee.parameters[position]?.type),
        ]),
      ).set('this', receiver),
      texts: new Map(
        names.map((name, position) => [name, this.recorder.readText(call.arguments[position], frame)]),
      ),
      typeArgument: parseType(call.typeArgument ?? declaredType?.text, frame.method.owner),
      results: [],
      tests: frame.tests,
    };
    const useCount = this.recorder.uses.length;
    const last = this.#visit(callee.body, inner);
    if (callee.body.children[0]?.type === '=') inner.results.push(last);
    const result = inner.results.findLast(Boolean);
    // A helper with a class argument and an unreadable body most likely parses its whole argument.
    if (result === undefined && this.recorder.uses.length === useCount)
      return this.recorder.convert(call, receiver, values, frame);
    return result;
  }

  #findCallee(
    call: JvmCall,
    receiver: TraceResult,
    values: readonly TraceResult[],
    frame: TraceFrame,
  ): JvmMethod | undefined {
    const hasFileBudget = call.receiver === undefined || this.#files.size < maxFiles;
    if (frame.depth < maxCallDepth && hasFileBudget)
      return this.#resolveCallee(call, receiver, values, frame);
    this.isTruncated ||= this.#resolveCallee(call, receiver, values, frame)?.body !== undefined;
    return undefined;
  }

  #resolveCallee(
    call: JvmCall,
    receiver: TraceResult,
    values: readonly TraceResult[],
    frame: TraceFrame,
  ): JvmMethod | undefined {
    const { index } = this.#config;
    if (receiver?.kind === 'field') {
      const methods = (receiver.type && index.resolve(receiver.type))?.methods ?? [];
      return [...methods, ...frame.method.owner.methods].find(
        ({ name, parameters }) => name === call.name && parameters.length === values.length,
      );
    }
    if (this.#checkParser !== undefined) return findCallee(call, frame.method, index);
    if (values.every((value) => value === undefined || isDetail(value))) return undefined;
    return findCallee(call, frame.method, index);
  }
}
