/**
 * Follows a message from a consumer through variables, callbacks and calls to the code that gives it a type.
 * Only expressions that derive from the message count, so the type of another listener is never reported.
 */
import { findAncestor, textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import {
  type Branch,
  classifyBranch,
  endsWithExit,
  readAbsenceTest,
  readBranches,
  returnsDefault,
} from './branches.ts';
import { handlesMessage, isTypeField } from './branchTypes.ts';
import { type Dialect, getInitializer } from './dialect.ts';
import {
  type CallParts,
  classTypes,
  contains,
  functionTypes,
  getKeywordArgument,
  isConjunction,
  listChildren,
  listParameters,
  readAlternatives,
  readCall,
  readEntries,
  readLiteral,
  readMember,
  unwrap,
} from './expressions.ts';
import { type BranchContext, HandlerFindings } from './handlerFindings.ts';
import {
  callFunction,
  callMethod,
  consumerPart,
  isMetadata,
  iterate,
  type MessagePart,
  recordPart,
  selectMember,
  valuePart,
} from './messageParts.ts';
import { findParsedFormat } from './parsedTexts.ts';
import { getRoot } from './sources.ts';
import { expand, withoutNull } from './typeAlgebra.ts';

interface FlowScope extends BranchContext {
  /** The parts that variables hold, by the text of the variable, such as `message` or `self.consumer`. */
  readonly variables: Map<string, MessagePart>;
  /** The functions that are being followed, innermost last. */
  readonly calls: readonly { readonly callable: SyntaxNode; result?: MessagePart | undefined }[];
}

const maxCallDepth = 6;
export const topContext: BranchContext = { discriminators: [], isUncertain: false };
const assignmentType = /^(?:variable_declarator|assignment|assignment_expression|named_expression)$/;
const loopType = /^(?:for_in_statement|for_statement|for_in_clause)$/;
const callbackOption = /^(?:eachMessage|eachBatch|onMessage|handler|callback)$/;

export class MessageFlow {
  readonly findings: HandlerFindings;
  readonly #dialect: Dialect;
  readonly #topic: string;
  #subscription: SyntaxNode | undefined;
  #hasSeenRecord = false;

  constructor(dialect: Dialect, topic: string) {
    this.findings = new HandlerFindings(dialect.sources);
    this.#dialect = dialect;
    this.#topic = topic;
  }

  /** Follows a handler whose parameters a framework fills with the given parts. */
  followHandler(handler: SyntaxNode, parts: readonly (MessagePart | undefined)[]): void {
    this.#enter(handler, parts, createScope());
  }

  /**
   * Follows the consumer that a call subscribes or creates: first in its function, then in its class or file.
   */
  followSubscription(call: SyntaxNode): void {
    this.#subscription = call;
    const owner = findAncestor(call, functionTypes);
    const scope = createScope();
    this.#visitAll(listChildren(owner?.field('body') ?? getRoot(call)), scope);
    if (this.#hasSeenRecord || owner === undefined) return;
    const wide = createScope();
    const receiver = readCall(call)?.receiver;
    const declaration = receiver && this.#dialect.resolve(receiver);
    if (receiver && declaration && !contains(owner, declaration))
      wide.variables.set(receiver.text, consumerPart);
    const members = [...scope.variables].filter(([name]) => /^(?:this|self)\./.test(name));
    for (const [name, part] of members) wide.variables.set(name, part);
    const region = (members.length > 0 && findAncestor(call, classTypes)) || getRoot(call);
    for (const callable of region.descendants([...functionTypes], functionTypes))
      this.#enter(callable, [], wide);
    if (!this.#hasSeenRecord) this.#visitAll(listChildren(region), wide);
  }

  /** Returns false if the rest of the enclosing block does not run for this topic. */
  #visitAll(nodes: readonly SyntaxNode[], scope: FlowScope): boolean {
    for (const node of nodes) {
      const branches = readBranches(node);
      if (branches === undefined) this.#evaluate(node, scope);
      else if (this.#dialect.sources.step(() => this.#visitBranches(branches, scope)) !== true) return false;
    }
    return true;
  }

  #visitBranches(branches: readonly Branch[], outer: FlowScope): boolean {
    let scope = outer;
    for (const branch of branches) {
      const { condition, body } = branch;
      if (condition && this.#mentionsTopic(condition, scope)) {
        const isTaken = this.#isTakenForTopic(branch, scope);
        if (isTaken === undefined) return !branches.some((other) => endsWithExit(other.body));
        if (isTaken) return this.#visitAll(body, scope) && !endsWithExit(body);
        continue;
      }
      if (condition === undefined) return this.#visitAll(body, scope);
      const helper = scope.calls.length > 1 ? scope.calls.at(-1)?.callable : undefined;
      const hasDefault = helper !== undefined && returnsDefault(branch, helper, this.#dialect);
      this.#visitCondition(condition, endsWithExit(body) && !hasDefault, scope);
      const inner = this.#enterBranch(branch, branches, scope);
      const site = this.#dialect.sources.locate(condition);
      this.findings.unknownGuards.check(condition, site, scope.discriminators[0]?.values);
      this.#visitAll(body, inner);
      scope = { ...scope, isUncertain: true };
    }
    return true;
  }

  /** Records the values that select a branch, and returns the scope of its body. */
  #enterBranch(branch: Branch, siblings: readonly Branch[], scope: FlowScope): FlowScope {
    const { comparison } = branch;
    const uncertain = { ...scope, isUncertain: true };
    const part = this.#evaluate(comparison?.subject, scope);
    if (comparison === undefined || part === undefined) return uncertain;
    const spellings = comparison.values.map((value) => [this.#dialect.readConstant(value) ?? []].flat());
    const site = this.#dialect.sources.locate(comparison.values[0] ?? comparison.subject);
    const style = classifyBranch(branch);
    if (style !== undefined) this.findings.addBranch(part, { values: spellings, site, style });
    // In TypeScript, `else if` is an `if` inside the default branch.
    const fallback = siblings.find(({ condition, body }) => !condition && body[0]?.type !== 'if_statement');
    if (handlesMessage(fallback?.body ?? []))
      this.findings.addBranch(part, { values: [], site, style: 'default' });
    const values = spellings.flat();
    const isApplied = style === 'guard' || (style === 'if' && isTypeField(part.path.at(-1)));
    if (isApplied && values.length > 0)
      for (const value of comparison.values) this.findings.unknownGuards.addApplied(value);
    const canSelectType = isMetadata(part) || part.path.length === 1;
    if (comparison.isNegated || !canSelectType || values.length === 0) return uncertain;
    return { ...scope, discriminators: [...scope.discriminators, { part, values, site }] };
  }

  #mentionsTopic(condition: SyntaxNode, scope: FlowScope): boolean {
    return condition
      .descendants(['identifier', 'property_identifier'])
      .some(({ text }) => /^(?:topic|getTopic)$/.test(text) || scope.variables.get(text)?.kind === 'topic');
  }

  /** Returns undefined if the condition cannot be evaluated. */
  #isTakenForTopic({ condition, comparison }: Branch, scope: FlowScope): boolean | undefined {
    if (condition && readAbsenceTest(condition)) return false;
    if (comparison === undefined || !this.#mentionsTopic(comparison.subject, scope)) return undefined;
    const topics = comparison.values.map((value) => this.#dialect.readConstant(value));
    if (topics.includes(this.#topic)) return !comparison.isNegated;
    return topics.includes(undefined) ? undefined : comparison.isNegated;
  }

  /** A key or a header that the handler checks is optional, unless the handler gives up without it. */
  #visitCondition(condition: SyntaxNode, exits: boolean, scope: FlowScope): void {
    const absent = exits ? readAbsenceTest(condition) : undefined;
    if (absent) this.findings.addMetadata(this.#evaluate(absent, scope), true);
    const test = unwrap(condition);
    for (const operand of [...listChildren(test), test])
      this.findings.addMetadata(this.#evaluate(operand, scope), false);
  }

  #evaluate(node: SyntaxNode | undefined, scope: FlowScope): MessagePart | undefined {
    if (node === undefined) return undefined;
    const part = this.#dialect.sources.step(() => this.#evaluateNode(node, scope));
    if (part?.kind === 'record') this.#hasSeenRecord = true;
    if (part && (part.kind === 'value' || isMetadata(part))) this.findings.unknownGuards.addContent(node);
    return part;
  }

  #evaluateNode(node: SyntaxNode, scope: FlowScope): MessagePart | undefined {
    const decoding = scope.variables.size > 0 ? this.#dialect.readDecoding(node) : undefined;
    const input = decoding && this.#evaluate(decoding.input, scope);
    if (decoding && (input?.kind === 'value' || input?.kind === 'record')) {
      const type = decoding.readType();
      const isCast = unwrap(node) !== node;
      const decoded = input.kind === 'record' && !isCast ? valuePart : input;
      this.findings.addType(decoded, type, decoding.isValidated ? 'validated' : 'cast', scope);
      if (type !== undefined) return decoded;
    }
    if (unwrap(node) !== node) return decoding ? input : this.#evaluate(listChildren(node)[0], scope);
    const variable = node.endIndex - node.startIndex < 100 ? scope.variables.get(node.text) : undefined;
    if (variable !== undefined) return variable;
    const call = readCall(node);
    if (call !== undefined) return this.#evaluateCall(node, call, scope);
    const member = readMember(node);
    if (member === undefined) return this.#evaluateOther(node, scope);
    const part = this.#select(this.#evaluate(member.object, scope), member.name);
    // Python raises a KeyError for a missing header.
    if (node.type === 'subscript') this.findings.addMetadata(part, !scope.isUncertain);
    return part;
  }

  #evaluateOther(node: SyntaxNode, scope: FlowScope): MessagePart | undefined {
    if (/^(?:function_definition|function_declaration|method_definition)$/.test(node.type)) return undefined;
    if (functionTypes.has(node.type)) return void this.#enter(node, [], scope);
    if (assignmentType.test(node.type)) return this.#assign(node, scope);
    const children = listChildren(node);
    if (node.type === 'return_statement') return void this.#return(this.#evaluate(children[0], scope), scope);
    if (node.type === 'as_pattern')
      return void this.#bind(node.field('alias'), this.#evaluate(children[0], scope), scope);
    if (/^(?:ternary|conditional)_expression$/.test(node.type)) {
      const condition = node.field('condition') ?? children[1] ?? node;
      this.#visitCondition(condition, false, scope);
      if (this.#mentionsTopic(condition, scope)) return undefined;
      return this.#evaluate(node.field('consequence') ?? children[0], scope);
    }
    if (readAlternatives(node) || node.type === 'template_substitution') {
      const [first] = children.map((child) => this.#evaluate(child, scope));
      this.findings.addMetadata(first, false);
      return first;
    }
    if (isConjunction(node) && children[0]) this.#visitCondition(children[0], false, scope);
    if (node.type === 'template_string' && children.length === 1) return this.#evaluate(children[0], scope);
    if (loopType.test(node.type))
      this.#bind(node.field('left'), iterate(this.#evaluate(node.field('right'), scope)), scope);
    // The loop of a comprehension follows the expression that uses its variable.
    this.#visitAll(node.type.endsWith('comprehension') ? children.toReversed() : children, scope);
    return undefined;
  }

  #select(owner: MessagePart | undefined, name: string): MessagePart | undefined {
    const part = owner && selectMember(owner, name);
    if (part !== undefined) this.findings.addRead(part);
    return part;
  }

  #evaluateCall(node: SyntaxNode, call: CallParts, scope: FlowScope): MessagePart | undefined {
    const { callee, name, receiver, args, values } = call;
    if (node === this.#subscription) return this.#subscribe(node, call, scope);
    const owner = this.#evaluate(receiver, scope);
    if (owner?.kind === 'consumer' || owner?.kind === 'record') {
      const event = readLiteral(values[0]);
      if (/^(?:run|consume|forEach|map)$/.test(name) || event === 'data' || event === 'message')
        this.#enterCallbacks(call, scope);
    }
    if (owner !== undefined) {
      const isGuarded = scope.isUncertain || callee.children.some(({ text }) => text === '?.');
      this.findings.addMetadata(owner, !isGuarded);
      const key = name === 'get' ? this.#dialect.readConstant(values[0]) : undefined;
      if (key === undefined) return callMethod(owner, name);
      const part = this.#select(owner, String(key));
      this.findings.addMetadata(part, false);
      return part;
    }
    const parts = args.map(({ value }) => this.#evaluate(value, scope));
    if (parts[0]) this.findings.addParsedText(parts[0], findParsedFormat(callee.text), scope);
    const converted = parts[0] && callFunction(callee.text, parts[0]);
    if (converted !== undefined) return converted;
    const hasParts = parts.some((part) => part !== undefined);
    const factory = this.#subscription && findAncestor(this.#subscription, functionTypes);
    if (!hasParts && textAt(factory, 'name') !== name) return undefined;
    const callable = this.#dialect.findFunction(this.#lookUpHandler(callee, scope) ?? callee);
    if (callable === undefined) return undefined;
    const ordered = listParameters(callable).map(({ pattern }, index) => {
      const named = args.findIndex(({ keyword }) => keyword === pattern.text);
      return index < values.length ? parts[index] : parts[named];
    });
    return this.#enter(callable, ordered, scope);
  }

  /** Evaluates `handlers[topic]` and `handlers.get(topic)`. */
  #lookUpHandler(callee: SyntaxNode, scope: FlowScope): SyntaxNode | undefined {
    const lookup = getInitializer(callee, this.#dialect);
    const call = readCall(lookup);
    const [table, key] = call?.name === 'get' ? [call.receiver, call.values[0]] : listChildren(lookup);
    if (
      !table ||
      (!call && !lookup.type.startsWith('subscript')) ||
      this.#evaluate(key, scope)?.kind !== 'topic'
    )
      return undefined;
    const entry = listChildren(getInitializer(table, this.#dialect)).find((pair) => {
      const name = pair.field('key');
      const constant = this.#dialect.readConstant(
        name?.type === 'computed_property_name' ? name.named[0] : name,
      );
      return (constant ?? name?.text) === this.#topic;
    });
    return entry?.field('value');
  }

  #subscribe(node: SyntaxNode, call: CallParts, scope: FlowScope): MessagePart {
    if (call.receiver && /^(?:subscribe|consume|assign)/.test(call.name))
      scope.variables.set(call.receiver.text, consumerPart);
    const [typeArgument] = listChildren(node.field('type_arguments'));
    if (typeArgument)
      this.findings.addType(valuePart, this.#dialect.readAnnotation(typeArgument), 'cast', scope);
    const deserializer = getKeywordArgument(call, 'value_deserializer');
    const callable = deserializer && this.#dialect.findFunction(deserializer);
    if (callable) this.#enter(callable, [valuePart], scope);
    this.#enterCallbacks(call, scope);
    return consumerPart;
  }

  #enterCallbacks({ args }: CallParts, scope: FlowScope): void {
    const candidates = args
      .filter(({ keyword }) => keyword === undefined || /message|handler|callback/.test(keyword))
      .flatMap(({ value }) => {
        const options = [...readEntries(value)].filter(([name]) => callbackOption.test(name));
        return [value, ...options.map(([, option]) => option)];
      });
    for (const callback of candidates.flatMap((node) => this.#dialect.findFunction(node) ?? [])) {
      this.#hasSeenRecord = true;
      // The project's own wrapper can pass the parsed value instead of the record.
      const parts = listParameters(callback).map(
        ({ pattern, annotation }, index): MessagePart | undefined => {
          if (pattern.text === 'topic') return { kind: 'topic', path: [] };
          if (index > 0 && !/^(?:message|msg|data|payload|event|value)$/.test(pattern.text)) return undefined;
          const type = annotation && withoutNull(this.#dialect.readAnnotation(annotation));
          if (!type || this.findings.isRecordType(type)) return recordPart;
          return /^(?:object|union|map)$/.test(expand(type, this.#dialect.sources).kind)
            ? valuePart
            : recordPart;
        },
      );
      this.#enter(callback, parts, scope);
    }
  }

  /** Follows a function's body, and returns the part that it returns. */
  #enter(callable: SyntaxNode, parts: readonly (MessagePart | undefined)[], outer: FlowScope) {
    if (outer.calls.length >= maxCallDepth || outer.calls.some((call) => call.callable === callable))
      return undefined;
    const caller = outer.calls.at(-1)?.callable;
    const isClosure = caller === undefined || contains(caller, callable);
    const variables = new Map(isClosure ? outer.variables : []);
    const frame: FlowScope['calls'][number] = { callable };
    const scope = { ...outer, variables, calls: [...outer.calls, frame] };
    for (const [index, { pattern, annotation }] of listParameters(callable).entries()) {
      const part = parts[index];
      if (part?.kind === 'value' && annotation)
        this.findings.addType(part, this.#dialect.readAnnotation(annotation), 'passed', scope);
      this.#bind(pattern, part, scope);
    }
    this.#return(this.#evaluate(callable.field('body'), scope), scope);
    return frame.result;
  }

  #return(part: MessagePart | undefined, scope: FlowScope): void {
    const frame = scope.calls.at(-1);
    if (frame === undefined || part === undefined) return;
    frame.result ??= part;
    const annotation = frame.callable.field('return_type');
    if (annotation) this.findings.addType(part, this.#dialect.readAnnotation(annotation), 'cast', scope);
  }

  #assign(node: SyntaxNode, scope: FlowScope): MessagePart | undefined {
    const target = node.field('left') ?? node.field('name');
    const part = this.#evaluate(node.field('right') ?? node.field('value'), scope);
    if (part?.kind === 'value' && target) {
      const annotation = node.field('type') ?? this.#dialect.resolve(target)?.field('type');
      if (annotation) this.findings.addType(part, this.#dialect.readAnnotation(annotation), 'cast', scope);
    }
    this.#bind(target, part, scope);
    return part;
  }

  #bind(target: SyntaxNode | undefined, part: MessagePart | undefined, scope: FlowScope): void {
    if (target === undefined) return;
    if (target.type === 'object_pattern') {
      for (const entry of listChildren(target)) {
        const key = entry.field('key') ?? entry.field('left') ?? entry;
        const member = entry.type === 'rest_pattern' ? undefined : this.#select(part, key.text);
        this.#bind(entry.field('value') ?? key, member, scope);
      }
    } else if (target.type === 'pattern_list') {
      // `for partition, records in batch.items()`
      for (const name of target.named) this.#bind(name, part?.kind === 'record' ? part : undefined, scope);
    } else if (part === undefined) scope.variables.delete(target.text);
    else scope.variables.set(target.text, part);
  }
}

function createScope(): FlowScope {
  return { ...topContext, variables: new Map(), calls: [] };
}
