/**
 * Executes `if` and `switch`. It skips the branches for other topics, and records the field values and
 * headers that select a branch.
 */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { handlesMessage, isTypeField, type TypeBranch } from '../dynamic/branchTypes.ts';
import type { Interpreter } from './interpreter.ts';
import type { Construct } from './language.ts';
import { chooseValue, createScope, type Guard, type Scope, type Value } from './value.ts';

type Nodes = readonly (SyntaxNode | undefined)[];

/** Returns true if the rest of the block is unreachable. */
export function runIf(
  { setup, condition, body, otherwise }: Construct & { kind: 'if' },
  outerScope: Scope,
  interpreter: Interpreter,
): boolean {
  const scope = setup ? createScope({ ...outerScope, parent: outerScope }) : outerScope;
  interpreter.evaluate(setup, scope);
  const test = readTest(condition, scope, interpreter);
  if (test === undefined) {
    checkGuard(condition, interpreter);
    for (const branch of [body, otherwise]) runBranch([branch], undefined, scope, interpreter);
    return false;
  }
  const [whenEqual, whenDifferent] = test.isNegated ? [otherwise, body] : [body, otherwise];
  const isEqual = decide(test);
  const isExpected = test.subject.decoded !== undefined && endsWithExit(whenDifferent, interpreter);
  const isApplied = test.values[0]?.constants !== undefined && (isExpected || isTypeField(test.subject.name));
  if (!isApplied) checkGuard(condition, interpreter);
  const skipsMessage = (node: SyntaxNode | undefined) =>
    endsWithExit(node, interpreter) && !handlesMessage([node]);
  if (test.isNegated && skipsMessage(body)) addBranch(test, condition, 'guard', interpreter);
  else if (whenEqual && !skipsMessage(whenEqual)) addBranch(test, condition, 'if', interpreter);
  if (whenDifferent?.type !== 'if_statement' && handlesMessage([whenDifferent]))
    addBranch({ ...test, values: [] }, condition, 'default', interpreter);
  if (isEqual !== false) runBranch([whenEqual], test, scope, interpreter);
  if (isEqual !== true) runBranch([whenDifferent], undefined, scope, interpreter);
  if (isEqual !== undefined) return endsWithExit(isEqual ? whenEqual : whenDifferent, interpreter);
  if (endsWithExit(whenDifferent, interpreter)) {
    // The guard applies until the end of the enclosing block.
    expect(test, interpreter);
    interpreter.log.guards.push(test);
  }
  return false;
}

export function runSwitch(
  { subject: subjectNode, cases }: Construct & { kind: 'switch' },
  scope: Scope,
  interpreter: Interpreter,
): Value {
  const subject = interpreter.evaluate(subjectNode, scope);
  const branches = cases.map(({ labels, body }) => {
    if (subjectNode !== undefined)
      return { body, guard: { subject, values: labels.map((label) => interpreter.evaluate(label, scope)) } };
    const test = readTest(labels[0], scope, interpreter);
    return { body, guard: test?.isNegated === false ? test : { subject, values: [] } };
  });
  for (const [index, { guard, body }] of branches.entries()) {
    if (guard.values.length > 0) addBranch(guard, cases[index]?.labels[0], 'case', interpreter);
    else if (handlesMessage(body)) addBranch(guard, body[0], 'default', interpreter);
  }
  const selected = branches.find(({ guard }) => decide(guard) === true);
  expect({ subject, values: branches.flatMap(({ guard }) => guard.values) }, interpreter);
  const possible = selected ? [selected] : branches.filter(({ guard }) => decide(guard) !== false);
  return chooseValue(possible.map(({ body, guard }) => runBranch(body, guard, scope, interpreter)));
}

function checkGuard(condition: SyntaxNode | undefined, { log, sources }: Interpreter): void {
  if (condition === undefined) return;
  const branch = log.guards.find(({ subject }) => isTypeField(subject.name));
  const types = branch?.values.flatMap(({ constants = [] }) => constants);
  for (const { unknownGuards } of log.uses) unknownGuards.check(condition, sources.locate(condition), types);
}

function addBranch(
  guard: Guard,
  node: SyntaxNode | undefined,
  style: TypeBranch['style'],
  { log }: Interpreter,
): void {
  if (node !== undefined) log.findUse(guard.subject)?.branches.push({ ...guard, node, style });
}

function runBranch(body: Nodes, guard: Guard | undefined, scope: Scope, interpreter: Interpreter): Value {
  const { guards } = interpreter.log;
  const depth = guards.length;
  if (guard !== undefined && decide(guard) === undefined) guards.push(guard);
  const result = interpreter.runBlock(body, scope);
  guards.length = depth;
  return result;
}

function readTest(condition: SyntaxNode | undefined, scope: Scope, interpreter: Interpreter) {
  const test = condition && interpreter.language.read(condition);
  if (test?.kind !== 'comparison') return void interpreter.evaluate(condition, scope);
  const [left, right] = [interpreter.evaluate(test.left, scope), interpreter.evaluate(test.right, scope)];
  const [subject, value] =
    isTopic(right) || (left.constants && !isTopic(left)) ? [right, left] : [left, right];
  return { subject, values: [value], isNegated: test.operator === '!=' };
}

function isTopic({ part, constants }: Value): boolean {
  return part !== undefined && constants !== undefined;
}

/** Compares a record's topic with the values. Any other variable can change, so its test stays undecided. */
function decide({ subject, values }: Guard): boolean | undefined {
  if (!isTopic(subject) || values.length === 0) return undefined;
  const topic = String(subject.constants?.[0]);
  if (values.some((value) => value.constants?.[0] === topic || isNamedAfter(value, topic))) return true;
  // A topic from the configuration is unknown. Its branch is skipped, because it can belong to another topic.
  return false;
}

/** Returns true for an unknown value with a name such as `OrderEventsTopic` for the topic `order-events`. */
export function isNamedAfter({ name, constants }: Value, topic: string): boolean {
  const simplify = (text: string) => text.toLowerCase().replace(/kafka|topics?|name|[^a-z\d]/g, '');
  return constants === undefined && simplify(name) !== '' && simplify(name) === simplify(topic);
}

function expect(guard: Guard, { log }: Interpreter): void {
  const conversion = guard.subject.decoded?.conversion;
  const isConditional = log.guards.some(({ subject }) => subject === guard.subject);
  if (!isConditional) conversion?.expectations.push(guard);
}

function endsWithExit(node: SyntaxNode | undefined, { language }: Interpreter): boolean {
  let construct = node && language.read(node);
  while (construct?.kind === 'block' || construct?.kind === 'sequence') {
    const last = construct.children.at(-1);
    construct = last && language.read(last);
  }
  return construct?.kind === 'exit' || construct?.kind === 'return';
}
