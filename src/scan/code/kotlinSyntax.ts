/** How Kotlin is read: its nodes as the expressions and declarations of `program.ts`. */
import { findsAnnotation, standsFor } from './callWords.ts';
import { anyOf, argumentCountOf, assignment, enumEntry, returned } from './declarations.ts';
import {
  arms,
  binary,
  callOf,
  choice,
  choiceOf,
  compared,
  construction,
  either,
  elementOf,
  inner,
  joined,
  list,
  member,
  memberOf,
  name,
  reference,
  syntaxOf,
} from './forms.ts';
import { callWith, handedOver, partOfPair } from './handedOver.ts';
import { injected } from './injected.ts';
import type { KnownNode } from './knownNode.ts';
import { around, childOf, field, named, part, perFile, textAt } from './nodes.ts';
import { extent, Places } from './places.ts';
import { type Argument, type Expression, lastName, methodCall, simpleType, type Text } from './program.ts';
import type { Notes, ReadExpression } from './readProgram.ts';

const places = new Places({
  classes: 'class_declaration object_declaration',
  functions: 'function_declaration secondary_constructor lambda_literal getter',
  blocks: 'block for_statement source_file',
});

/** What may stand beside a name and is not its value. */
const types = new Set(['user_type', 'nullable_type', 'function_type', 'modifiers']);

export const kotlinSyntax = syntaxOf({
  expressions: {
    'string_literal multiline_string_literal': textOf,
    'identifier this_expression': name,
    user_type: (node) => reference(named(node).findLast(isName)?.text ?? '', node.startIndex),
    navigation_expression: member(0, -1),
    call_expression: called,
    constructor_invocation: construction(0, argumentsOf),
    annotation: (node, of) => {
      const made = part(node, 0);
      const type = made?.type === 'constructor_invocation' ? part(made, 0) : made;
      return callOf(of(type), made === undefined ? [] : argumentsOf(made, of), node.startIndex, 'annotation');
    },
    collection_literal: list,
    callable_reference: inner(-1),
    'spread_expression parenthesized_expression unary_expression as_expression return_expression': inner(0),
    lambda_literal: choice(-1),
    'block annotated_lambda when_entry': inner(-1),
    index_expression: (node, of) => atKey(node, 'get', [], of),
    assignment: (node, of) => {
      const left = field(node, 'left');
      const isEntry = left?.type === 'index_expression';
      return isEntry ? atKey(left, 'put', [of(field(node, 'right'))], of) : undefined;
    },
    infix_expression: (node, of) => {
      const [left, operator, right] = named(node);
      if (operator?.text !== 'to') return undefined;
      const halves = [{ value: of(left) }, { value: of(right) }];
      return callOf(reference('Pair', node.startIndex), halves, node.startIndex, 'new');
    },
    binary_expression: binary({ '+': joined, '?:': either, '==': compared }),
    if_expression: (node, of) => choiceOf(named(node).slice(1).map(of)),
    when_expression: arms(undefined, 'when_entry'),
    try_expression: (node, of) => choiceOf(named(node).map(of)),
  },
  notes: {
    package_header: (node, to) => to.package(textAt(node, 0)),
    import: imported,
    property_declaration: property,
    for_statement: (node, to, of) => bound(part(node, 0), node, of(part(node, 1)), to),
    lambda_literal: declareLambdaParameters,
    assignment: assignment(places),
    class_parameters: classParameters,
    function_value_parameters: parameters,
    enum_entry: enumEntry(places, 0, argumentsOf),
    function_declaration: declareFunction,
    object_declaration: object,
  },
});

/** `topics[kind]`, and `topics[kind] = "orders"`: calls by another name. */
function atKey(
  node: KnownNode,
  method: 'get' | 'put',
  value: readonly Expression[],
  of: ReadExpression,
): Expression {
  const [owner, ...keys] = named(node);
  return methodCall(of(owner), method, [...keys.map(of), ...value], node.startIndex);
}

/** What looks like a function with a capital letter makes something. */
function called(node: KnownNode, of: ReadExpression): Expression {
  const said = of(part(node, 0));
  const method = lastName(said) ?? '';
  const isBare = said.kind === 'reference' && !/^[A-Z]/.test(method);
  const receiver = isBare ? implied(node, method) : undefined;
  const callee = receiver === undefined ? said : memberOf(of(receiver), method, node.startIndex);
  const given = argumentsOf(node, of);
  if (standsFor.test(method) && given.length === 0) {
    const type = of(node.descendants(['user_type'])[0]);
    if (type.kind === 'reference') return callOf(type, [], node.startIndex, 'new');
  }
  if (findsAnnotation.test(method)) {
    // `findAnnotation<SentTo>()`, `getAnnotation(SentTo::class.java)`
    const type = childOf(node, 'type_arguments')?.descendants(['user_type'])[0];
    const found = type === undefined ? rootOf(given[0]?.value) : of(type);
    if (found?.kind === 'reference') return callOf(found, [], node.startIndex, 'new');
  }
  return callOf(callee, given, node.startIndex, /^[A-Z]/.test(method) ? 'new' : 'call');
}

/** `SentTo` in `SentTo::class.java` */
function rootOf(expression: Expression | undefined): Expression | undefined {
  return expression?.kind === 'member' ? rootOf(expression.of) : expression;
}

/**
 * `consumer.apply { subscribe(topics) }`, `with(consumer) { … }`: what the call is on, unless the file
 * declares it.
 */
function implied(call: KnownNode, method: string): KnownNode | undefined {
  for (let lambda = around(call, lambdas); lambda !== undefined; lambda = around(lambda, lambdas)) {
    const receiver = receiverIn(lambda);
    if (receiver !== undefined) return functionsIn(call).has(method) ? undefined : receiver;
  }
  return undefined;
}

const lambdas = new Set(['lambda_literal']);

/** What a lambda has as its `this`. */
function receiverIn(lambda: KnownNode): KnownNode | undefined {
  const function_ = lambda.parent?.type === 'annotated_lambda' ? part(lambda.parent.parent, 0) : undefined;
  if (function_?.type === 'call_expression' && textAt(function_, 0) === 'with')
    return part(part(childOf(function_, 'value_arguments'), 0), 0);
  const isScope =
    function_?.type === 'navigation_expression' && /^(?:apply|run)$/.test(textAt(function_, -1));
  return isScope ? part(function_, 0) : undefined;
}

/** The functions that the file declares. */
const functionsIn = perFile(
  (file) => new Set(file.descendants(['function_declaration']).map((one) => textAt(one, 'name'))),
);

function argumentsOf(node: KnownNode, of: ReadExpression): readonly Argument[] {
  return named(node).flatMap((child): readonly Argument[] => {
    if (child.type === 'annotated_lambda') return [{ value: of(child) }];
    if (child.type !== 'value_arguments') return [];
    return named(child).map((argument) => {
      const isNamed = argument.children.some(({ type }) => type === '=');
      return { name: isNamed ? textAt(argument, 0) : undefined, value: of(part(argument, isNamed ? 1 : 0)) };
    });
  });
}

/**
 * A literal, or what it is put together from; `\$` begins a placeholder of Spring's and stays as it is
 * written.
 */
function textOf(node: KnownNode, of: ReadExpression): Expression | undefined {
  const quotes = node.type === 'string_literal' ? 1 : 3;
  const start = node.startIndex + quotes;
  const inside = node.text.slice(quotes, -quotes);
  const interpolations = named(node).filter(({ type }) => type === 'interpolation');
  const parts: Expression[] = [];
  let from = 0;
  const literal = (to: number) => {
    if (to > from) parts.push(plain(inside.slice(from, to), start + from));
  };
  for (const { 0: whole, 1: said, index } of inside.matchAll(/(?<!\\)\$(?:\{[^}]*\}|([A-Za-z_]\w*))/g)) {
    literal(index);
    const filled = interpolations.find(({ startIndex }) => startIndex === start + index);
    parts.push(said === undefined ? of(part(filled, 0)) : reference(said, start + index + 1));
    from = index + whole.length;
  }
  if (parts.length === 0) return plain(inside, start);
  literal(inside.length);
  return { kind: 'joined', parts };
}

function plain(value: string, start: number): Text {
  return { kind: 'text', value, start, end: start + value.length };
}

function imported(node: KnownNode, to: Notes): void {
  const module = textAt(node, 0);
  const alias = part(node, 1)?.text;
  to.import({ module, local: node.text.endsWith('*') ? undefined : (alias ?? module.split('.').at(-1)) });
}

/** A variable, or two in brackets, that each element is given to. */
function bound(variable: KnownNode | undefined, home: KnownNode, elements: Expression, to: Notes): void {
  const at = home.startIndex;
  if (variable?.type !== 'multi_variable_declaration') {
    to.declare({ name: nameOf(variable), ...extent(home), value: elementOf(elements, at) });
    return;
  }
  for (const [index, half] of named(variable).entries())
    to.declare({ name: nameOf(half), ...extent(home), value: partOfPair(elements, index, at) });
}

/** What the call that the lambda is given to hands over: to its parameters, else to `it`. */
function declareLambdaParameters(node: KnownNode, to: Notes, of: ReadExpression): void {
  const call = callWith(node, of);
  const all = named(childOf(node, 'lambda_parameters'));
  const [first] = all;
  if (first?.type === 'multi_variable_declaration') {
    if (call?.callee.kind === 'member' && handedOver(call, 0) !== undefined)
      bound(first, node, call.callee.of, to);
    return;
  }
  const names = first === undefined ? ['it'] : all.map(nameOf);
  for (const [index, said] of names.entries()) {
    const value = handedOver(call, index, names.length);
    if (value !== undefined) to.declare({ name: said, ...extent(node), value });
  }
}

function property(node: KnownNode, to: Notes, of: ReadExpression): void {
  const children = named(node);
  const at = children.findIndex(({ type }) => type === 'variable_declaration');
  const variable = children[at];
  if (variable === undefined) return;
  const after = children.slice(at + 1).find((child) => !types.has(child.type));
  to.declare({
    name: nameOf(variable),
    ...places.scopeOf(node),
    type: typeOf(variable),
    value: after === undefined ? injected(node, of) : writtenValue(after, of),
    isAbstract: /\babstract\b/.test(childOf(node, 'modifiers')?.text ?? ''),
  });
}

/** After the name: `= value`, `by lazy { value }`, `get() = value`. */
function writtenValue(node: KnownNode, of: ReadExpression): Expression {
  if (node.type === 'property_delegate') return of(part(node, 0));
  return of(node.type === 'getter' ? part(childOf(node, 'function_body'), 0) : node);
}

/** The parameters of a class are its properties, too. */
function classParameters(node: KnownNode, to: Notes, of: ReadExpression): void {
  const place = places.classOf(node);
  for (const [index, one] of named(node).entries()) {
    const children = named(one);
    const at = children.findIndex(isName);
    const fallback = children.slice(at + 1).find((child) => !types.has(child.type));
    to.declare({
      name: children[at]?.text ?? '',
      ...place,
      type: typeOf(one),
      value: anyOf(injected(one, of), fallback && of(fallback)),
      parameter: { of: place.owner ?? '', index },
    });
  }
}

/** A default stands behind its parameter, beside it. */
function parameters(node: KnownNode, to: Notes, of: ReadExpression): void {
  const function_ = node.parent;
  if (function_ === undefined) return;
  const count = named(node).filter(({ type }) => type === 'parameter').length;
  const optionalCount = node.children.filter(({ type }) => type === '=').length;
  // An override inherits the defaults of its interface.
  const isOpen =
    /\bvararg\s/.test(node.text) || /\boverride\b/.test(childOf(function_, 'modifiers')?.text ?? '');
  const argumentCount = isOpen ? undefined : argumentCountOf(count, optionalCount, false);
  let index = 0;
  for (const [place, one] of named(node).entries()) {
    if (one.type !== 'parameter') continue;
    const next = part(node, place + 1);
    const hasDefault = next !== undefined && !/^parameter/.test(next.type);
    to.declare({
      name: textAt(one, 0),
      ...extent(function_),
      type: typeOf(one),
      value: hasDefault ? of(next) : undefined,
      parameter: { of: textAt(function_, 'name'), index, argumentCount },
    });
    index += 1;
  }
}

function declareFunction(node: KnownNode, to: Notes, of: ReadExpression): void {
  const body = part(childOf(node, 'function_body'), 0);
  const given = body?.type === 'block' ? returned(node, 'return_expression', places, of) : [of(body)];
  const name_ = field(node, 'name');
  // An extension is called on what it extends.
  const extended = named(node).find(
    ({ type, endIndex }) => type === 'user_type' && endIndex <= (name_?.startIndex ?? 0),
  );
  const place = places.scopeOf(node);
  to.declare({
    name: name_?.text ?? '',
    ...place,
    owner: extended === undefined ? place.owner : simpleType(extended.text),
    type: named(node).find(({ type, startIndex }) => types.has(type) && startIndex > (name_?.endIndex ?? 0))
      ?.text,
    value: body && choiceOf(given),
    isFunction: true,
    isAbstract: body === undefined,
  });
}

/** `data object Letters : Topic("letters")` is made by the class that it extends. */
function object(node: KnownNode, to: Notes, of: ReadExpression): void {
  const [made] = childOf(node, 'delegation_specifiers')?.descendants(['constructor_invocation']) ?? [];
  if (made !== undefined)
    to.declare({ name: textAt(node, 'name'), ...places.scopeOf(node), value: of(made) });
}

function isName({ type }: KnownNode): boolean {
  return type === 'identifier';
}

function nameOf(variable: KnownNode | undefined): string {
  return named(variable).find(isName)?.text ?? '';
}

function typeOf(node: KnownNode): string | undefined {
  return named(node).find(({ type }) => types.has(type) && type !== 'modifiers')?.text;
}
