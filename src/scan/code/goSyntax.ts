/** How Go is read: its nodes as the expressions and declarations of `program.ts`. */
import { keysAndValues, returned } from './declarations.ts';
import {
  binary,
  call,
  callOf,
  caseOf,
  choiceOf,
  compared,
  element,
  entryOf,
  inner,
  joined,
  literal,
  member,
  name,
  syntaxOf,
} from './forms.ts';
import type { KnownNode } from './knownNode.ts';
import { around, field, fields, named, part, textAt } from './nodes.ts';
import { extent, Places, wholeFile } from './places.ts';
import { type Entry, type Expression, methodCall } from './program.ts';
import type { Notes, ReadExpression } from './readProgram.ts';

const places = new Places({
  functions: 'function_declaration method_declaration func_literal',
  blocks: 'block for_statement if_statement source_file',
});

export const goSyntax = syntaxOf({
  expressions: {
    'interpreted_string_literal raw_string_literal': literal,
    'identifier field_identifier package_identifier type_identifier': name,
    qualified_type: member('package', 'name'),
    selector_expression: member('operand', 'field'),
    index_expression: element('operand', 'index'),
    call_expression: call('function'),
    'const_spec var_spec': typed,
    composite_literal: (node, of) => composite(field(node, 'type'), field(node, 'body'), of),
    literal_value: untyped,
    assignment_statement: setter,
    binary_expression: binary({ '+': joined, '==': compared }),
    expression_case: caseOf('expression_switch_statement', 'value', 'value'),
    unary_expression: inner('operand'),
    'parenthesized_expression literal_element return_statement expression_list variadic_argument': inner(0),
  },
  notes: {
    package_clause: (node, to) => to.package(textAt(node, 0)),
    import_spec: imported,
    'const_spec var_spec': (node, to, of) =>
      variables(node, fields(node, 'name'), field(node, 'value'), to, of),
    'short_var_declaration assignment_statement': (node, to, of) =>
      variables(node, listOf(field(node, 'left')), field(node, 'right'), to, of),
    range_clause: ranged,
    field_declaration: structField,
    composite_literal: structFields,
    'function_declaration method_declaration': declareFunction,
    method_elem: interfaceMethod,
    func_literal: parameters,
    call_expression: flag,
  },
});

/** `var orders goka.Stream = "orders"` makes a stream of the text, as `goka.Stream("orders")` does. */
function typed(node: KnownNode, of: ReadExpression): Expression | undefined {
  const type = field(node, 'type');
  const value = field(node, 'value');
  if (type?.type !== 'qualified_type' || value === undefined) return undefined;
  return callOf(of(type), [{ value: of(value) }], node.startIndex);
}

/**
 * A list, a map or a struct; elements without a type of their own have that of the list's or map's elements.
 */
function composite(
  type: KnownNode | undefined,
  body: KnownNode | undefined,
  of: ReadExpression,
): Expression | undefined {
  if (body === undefined) return undefined;
  const elements = named(body);
  const valueIn = (one: KnownNode | undefined) => of(part(one, 0));
  const isKeyed = elements.some((one) => one.type === 'keyed_element');
  const isEmptyStruct =
    elements.length === 0 && /^(?:type_identifier|qualified_type)$/.test(type?.type ?? '');
  const names = isKeyed || type === undefined ? [] : fieldsOf(type);
  if (!isEmptyStruct && !isKeyed && names.length === 0)
    return { kind: 'sequence', items: elements.map(valueIn) };
  const entries = elements.flatMap((one, index): readonly Entry[] => {
    if (!isKeyed) return [{ key: names[index] ?? '', value: valueIn(one) }];
    const key = field(one, 'key');
    return key === undefined ? [] : [entryOf(key, valueIn(field(one, 'value')), of)];
  });
  const isStruct = type !== undefined && elementTypeOf(type) === undefined;
  return { kind: 'mapping', type: isStruct ? type.text : undefined, entries, at: body.startIndex };
}

/** The type of what is in a list or a map. */
function elementTypeOf(type: KnownNode | undefined): KnownNode | undefined {
  return part(type, 'element') ?? part(type, 'value');
}

/** The names of a struct's fields in their order, where the file tells them. */
function fieldsOf(type: KnownNode): readonly string[] {
  const struct = type.type === 'struct_type' ? type : declaredStruct(type);
  const all = struct?.descendants(['field_declaration']) ?? [];
  return all.flatMap((one) => fields(one, 'name').map(({ text }) => text));
}

function declaredStruct(type: KnownNode): KnownNode | undefined {
  if (type.type !== 'type_identifier') return undefined;
  const declared = named(around(type, new Set(['source_file'])))
    .filter((one) => one.type === 'type_declaration')
    .flatMap(named)
    .find((one) => textAt(one, 'name') === type.text);
  const struct = part(declared, 'type');
  return struct?.type === 'struct_type' ? struct : undefined;
}

/** `{Topic: "orders"}` in a list: a struct of the type that the list says. */
function untyped(node: KnownNode, of: ReadExpression): Expression | undefined {
  const holder = around(node, new Set(['composite_literal']));
  const body = part(holder, 'body');
  const above = node.parent?.parent;
  const isElement = above?.id === body?.id || above?.parent?.id === body?.id;
  const type = elementTypeOf(part(holder, 'type'));
  if (!isElement || type === undefined) return undefined;
  // `[]*Config`
  return composite(type.type === 'pointer_type' ? part(type, 0) : type, node, of);
}

/**
 * `message.Topic = "orders"` is read as a call of what sets the field: `Topic=`;
 * `topics["created"] = "orders"` as one of `put`.
 */
function setter(node: KnownNode, of: ReadExpression): Expression | undefined {
  const [left] = listOf(field(node, 'left'));
  const [right] = listOf(field(node, 'right'));
  if (left === undefined || right === undefined) return undefined;
  const receiver = of(field(left, 'operand'));
  const at = node.startIndex;
  if (left.type === 'index_expression')
    return methodCall(receiver, 'put', [of(field(left, 'index')), of(right)], at);
  if (left.type !== 'selector_expression') return undefined;
  return methodCall(receiver, `${textAt(left, 'field')}=`, [of(right)], at);
}

function imported(node: KnownNode, to: Notes): void {
  const module = textAt(node, 'path').slice(1, -1);
  const local = field(node, 'name')?.text ?? packageOf(module);
  to.import({ module, local: local === '.' ? undefined : local });
}

/**
 * The name of a package by its path: `github.com/segmentio/kafka-go` is `kafka`, `…/sarama/v2` is `sarama`.
 */
function packageOf(path: string): string {
  const last = path.split('/').findLast((one) => !/^v\d+$/.test(one)) ?? path;
  return last.replace(/\.v\d+$/, '').replace(/^go-|-go$/, '');
}

/**
 * `flag.StringVar(&topic, "topic", "orders", "what it is")`: what a variable holds when nobody says
 * otherwise.
 */
function flag(node: KnownNode, to: Notes, of: ReadExpression): void {
  const function_ = textAt(field(node, 'function'), 'field');
  if (!/^String\w*VarP?$/.test(function_)) return;
  const [variable, ...rest] = named(field(node, 'arguments'));
  const target = variable?.type === 'unary_expression' ? field(variable, 'operand') : undefined;
  const value = of(rest[function_.endsWith('P') ? 2 : 1]);
  if (target?.type === 'identifier')
    for (const place of [places.scopeOf(node), wholeFile]) to.declare({ name: target.text, ...place, value });
}

function variables(
  node: KnownNode,
  names: readonly KnownNode[],
  right: KnownNode | undefined,
  to: Notes,
  of: ReadExpression,
): void {
  const values = listOf(right);
  // An assignment is another value of what the function has declared.
  const isAssignment = node.type === 'assignment_statement' ? true : undefined;
  for (const [index, one] of names.entries()) {
    // A function may give several values.
    const value = values.length === 1 ? values[0] : values[index];
    if (one.type !== 'identifier' || one.text === '_') continue;
    to.declare({
      name: one.text,
      ...(isAssignment ? places.functionOf(node) : places.scopeOf(node)),
      type: field(node, 'type')?.text,
      value: value && of(value),
      isAssignment,
    });
  }
}

/** `for key, topic := range topics`. */
function ranged(node: KnownNode, to: Notes, of: ReadExpression): void {
  const values = keysAndValues(of(field(node, 'right')), node.startIndex);
  for (const [index, one] of listOf(field(node, 'left')).entries())
    to.declare({ name: one.text, ...places.scopeOf(node), value: values[index] });
}

function parameters(node: KnownNode, to: Notes): void {
  // `send := func(topic string) { … }`
  const variable = node.parent?.parent?.type === 'short_var_declaration' ? node.parent.parent : undefined;
  const called = textAt(
    variable === undefined ? node : field(variable, 'left'),
    variable === undefined ? 'name' : 0,
  );
  let index = 0;
  for (const list of ['receiver', 'parameters', 'result']) {
    const isGiven = list === 'parameters';
    for (const one of named(field(node, list)).filter(({ type }) => type.endsWith('parameter_declaration')))
      for (const said of fields(one, 'name')) {
        const parameter = isGiven ? { of: called, index } : undefined;
        to.declare({ name: said.text, ...extent(node), type: textAt(one, 'type'), parameter });
        if (isGiven) index += 1;
      }
  }
}

function structField(node: KnownNode, to: Notes): void {
  const struct = around(node, new Set(['type_spec']));
  if (struct === undefined) return;
  const owner = textAt(struct, 'name');
  const type = textAt(node, 'type');
  for (const one of fields(node, 'name'))
    to.declare({ name: one.text, ...wholeFile, owner, type, value: taggedDefault(field(node, 'tag')) });
}

/** `env:"TOPIC" envDefault:"orders"`: what libraries put into a field when nothing is set. */
function taggedDefault(tag: KnownNode | undefined): Expression | undefined {
  const found = /(?:envDefault|env-default|default):"([^"]+)"/.exec(tag?.text ?? '');
  if (found === null || tag === undefined) return undefined;
  const [whole, value = ''] = found;
  const end = tag.startIndex + found.index + whole.length - 1;
  return { kind: 'text', value, start: end - value.length, end };
}

/** `Config{Topic: "orders"}`: what the fields of the file's own structs hold. */
function structFields(node: KnownNode, to: Notes, of: ReadExpression): void {
  const type = field(node, 'type');
  const made = of(node);
  if (type?.type !== 'type_identifier' || made.kind !== 'mapping') return;
  for (const { key, value } of made.entries) to.declare({ name: key, ...wholeFile, owner: type.text, value });
}

function declareFunction(node: KnownNode, to: Notes, of: ReadExpression): void {
  parameters(node, to);
  to.declare({
    name: textAt(node, 'name'),
    ...wholeFile,
    owner: field(node, 'receiver')?.descendants(['type_identifier'])[0]?.text,
    type: resultTypeOf(node),
    value: choiceOf(returned(node, 'return_statement', places, of)),
    isFunction: true,
  });
}

function interfaceMethod(node: KnownNode, to: Notes): void {
  const owner = textAt(around(node, new Set(['type_spec'])), 'name');
  parameters(node, to);
  // The range is the interface's own, which distinguishes its parameters from those of other methods with
  // this name.
  const range = extent(node.parent ?? node);
  to.declare({
    name: textAt(node, 'name'),
    ...range,
    owner,
    type: resultTypeOf(node),
    isFunction: true,
    isAbstract: true,
  });
}

function resultTypeOf(function_: KnownNode): string | undefined {
  return field(function_, 'result')?.descendants(['type_identifier', 'qualified_type'])[0]?.text;
}

function listOf(node: KnownNode | undefined): readonly KnownNode[] {
  if (node === undefined) return [];
  return node.type === 'expression_list' ? named(node) : [node];
}
