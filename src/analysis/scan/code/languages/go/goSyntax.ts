/** Converts Go syntax nodes to the expressions and declarations of `program.ts`. */

import { createMethodCall, type Expression, type MappingEntry } from '../../program.ts';
import { keysAndValues, readReturnValues } from '../../syntax/declarationReaders.ts';
import {
  binary,
  call,
  concatOperator,
  createCall,
  createChoice,
  createSyntax,
  element,
  equalsOperator,
  identifier,
  inner,
  literal,
  member,
  switchCase,
  toEntry,
} from '../../syntax/expressionReaders.ts';
import type { DeclarationCollector, ReadExpression } from '../../syntax/languageSyntax.ts';
import {
  childAt,
  field,
  fields,
  findAncestor,
  memoisePerFile,
  namedChildren,
  textAt,
} from '../../syntax/nodes.ts';
import { fileScope, ScopeFinder, toScopeRange } from '../../syntax/scopeFinder.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';

const scopeFinder = new ScopeFinder({
  functions: 'function_declaration method_declaration func_literal',
  blocks: 'block for_statement if_statement source_file',
});

export const goSyntax = createSyntax({
  expressions: {
    'interpreted_string_literal raw_string_literal': literal,
    'identifier field_identifier package_identifier type_identifier': identifier,
    qualified_type: member('package', 'name'),
    selector_expression: member('operand', 'field'),
    index_expression: element('operand', 'index'),
    call_expression: call('function'),
    'const_spec var_spec': readTypedVariable,
    composite_literal: (node, read) => readCompositeLiteral(field(node, 'type'), field(node, 'body'), read),
    literal_value: readUntypedLiteral,
    assignment_statement: readAssignment,
    binary_expression: binary({ '+': concatOperator, '==': equalsOperator }),
    expression_case: switchCase('expression_switch_statement', 'value', 'value'),
    unary_expression: inner('operand'),
    'parenthesized_expression literal_element return_statement expression_list variadic_argument': inner(0),
  },
  declarations: {
    package_clause: (node, collector) => collector.package(textAt(node, 0)),
    import_spec: collectImport,
    'const_spec var_spec': (node, collector, read) =>
      declareVariables(node, fields(node, 'name'), field(node, 'value'), collector, read),
    'short_var_declaration assignment_statement': (node, collector, read) =>
      declareVariables(node, toNodeList(field(node, 'left')), field(node, 'right'), collector, read),
    range_clause: declareRangeVariables,
    field_declaration: declareStructField,
    composite_literal: declareFieldValues,
    'function_declaration method_declaration': declareFunction,
    method_elem: declareInterfaceMethod,
    func_literal: declareParameters,
    call_expression: declareFlagDefault,
  },
});

/** Reads `var orders goka.Stream = "orders"` as the conversion `goka.Stream("orders")`. */
function readTypedVariable(node: SyntaxNode, read: ReadExpression): Expression | undefined {
  const type = field(node, 'type');
  const value = field(node, 'value');
  if (type?.type !== 'qualified_type' || value === undefined) return undefined;
  return createCall(read(type), [{ value: read(value) }], node.startIndex);
}

/**
 * Reads a list, map or struct literal. An element without a type of its own has the element type of the
 * collection.
 */
function readCompositeLiteral(
  type: SyntaxNode | undefined,
  body: SyntaxNode | undefined,
  read: ReadExpression,
): Expression | undefined {
  if (body === undefined) return undefined;
  const elements = namedChildren(body);
  const readValue = (child: SyntaxNode | undefined) => read(childAt(child, 0));
  const isKeyed = elements.some((child) => child.type === 'keyed_element');
  const isEmptyStruct =
    elements.length === 0 && /^(?:type_identifier|qualified_type)$/.test(type?.type ?? '');
  const names = isKeyed || type === undefined ? [] : findFieldNames(type);
  if (!isEmptyStruct && !isKeyed && names.length === 0)
    return { kind: 'sequence', items: elements.map(readValue) };
  const isMap = type !== undefined && findUnderlyingType(type)?.type === 'map_type';
  const entries = elements.flatMap((child, index): readonly MappingEntry[] => {
    if (!isKeyed) return [{ key: names[index] ?? '', value: readValue(child) }];
    const key = field(child, 'key');
    return key === undefined ? [] : [toEntry(key, readValue(field(child, 'value')), read, !isMap)];
  });
  const isStruct = type !== undefined && findElementType(type) === undefined;
  const hasFieldNames = entries.some(({ keyLiteral, computedKey }) => !keyLiteral && !computedKey);
  return {
    kind: 'mapping',
    type: isStruct ? type.text : undefined,
    entries,
    hasFieldNames,
    offset: body.startIndex,
  };
}

/** Returns the element type of a list or map type. */
function findElementType(type: SyntaxNode | undefined): SyntaxNode | undefined {
  return childAt(type, 'element') ?? childAt(type, 'value');
}

/** Returns the field names of a struct in order, if this file declares the struct. */
function findFieldNames(type: SyntaxNode): readonly string[] {
  const struct = findUnderlyingType(type);
  const fieldNodes = struct?.type === 'struct_type' ? struct.descendants(['field_declaration']) : [];
  return fieldNodes.flatMap((fieldNode) => fields(fieldNode, 'name').map(({ text }) => text));
}

const getDeclaredTypes = memoisePerFile((file) => {
  const specs = namedChildren(file)
    .filter((child) => child.type === 'type_declaration')
    .flatMap(namedChildren);
  return new Map(specs.map((spec) => [textAt(spec, 'name'), field(spec, 'type')]));
});

function findUnderlyingType(type: SyntaxNode): SyntaxNode | undefined {
  return type.type === 'type_identifier' ? getDeclaredTypes(type).get(type.text) : type;
}

/** Reads `{Topic: "orders"}` in a list as a struct of the list's element type. */
function readUntypedLiteral(node: SyntaxNode, read: ReadExpression): Expression | undefined {
  const compositeLiteral = findAncestor(node, new Set(['composite_literal']));
  const body = childAt(compositeLiteral, 'body');
  const ancestor = node.parent?.parent;
  const isElement = ancestor?.id === body?.id || ancestor?.parent?.id === body?.id;
  const type = findElementType(childAt(compositeLiteral, 'type'));
  if (!isElement || type === undefined) return undefined;
  // `[]*Config`
  return readCompositeLiteral(type.type === 'pointer_type' ? childAt(type, 0) : type, node, read);
}

/**
 * Reads `message.Topic = "orders"` as a call of `Topic=`, and `topics["created"] = "orders"` as a call of
 * `put`.
 */
function readAssignment(node: SyntaxNode, read: ReadExpression): Expression | undefined {
  const [left] = toNodeList(field(node, 'left'));
  const [right] = toNodeList(field(node, 'right'));
  if (left === undefined || right === undefined) return undefined;
  const receiver = read(field(left, 'operand'));
  const offset = node.startIndex;
  if (left.type === 'index_expression')
    return createMethodCall(receiver, 'put', [read(field(left, 'index')), read(right)], offset);
  // `readProgram` records an update such as `+=`.
  if (left.type !== 'selector_expression' || !node.children.some(({ type }) => type === '='))
    return undefined;
  return createMethodCall(receiver, `${textAt(left, 'field')}=`, [read(right)], offset);
}

function collectImport(node: SyntaxNode, collector: DeclarationCollector): void {
  const module = textAt(node, 'path').slice(1, -1);
  const local = field(node, 'name')?.text ?? getPackageName(module);
  collector.import({ module, local: local === '.' ? undefined : local });
}

/**
 * Returns the package name for an import path: `github.com/segmentio/kafka-go` → `kafka`, `…/sarama/v2` →
 * `sarama`.
 */
function getPackageName(path: string): string {
  const last = path.split('/').findLast((segment) => !/^v\d+$/.test(segment)) ?? path;
  return last.replace(/\.v\d+$/, '').replace(/^go-|-go$/, '');
}

/**
 * Declares the default in `flag.StringVar(&topic, "topic", "orders", "usage")` as a value of the variable.
 */
function declareFlagDefault(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const functionName = textAt(field(node, 'function'), 'field');
  if (!/^String\w*VarP?$/.test(functionName)) return;
  const [variable, ...rest] = namedChildren(field(node, 'arguments'));
  const target = variable?.type === 'unary_expression' ? field(variable, 'operand') : undefined;
  const value = read(rest[functionName.endsWith('P') ? 2 : 1]);
  if (target?.type === 'identifier')
    for (const scope of [scopeFinder.enclosingScope(node), fileScope])
      collector.declare({ name: target.text, ...scope, value });
}

function declareVariables(
  node: SyntaxNode,
  names: readonly SyntaxNode[],
  right: SyntaxNode | undefined,
  collector: DeclarationCollector,
  read: ReadExpression,
): void {
  const values = toNodeList(right);
  // An assignment adds another value to an existing variable.
  const isAssignment = node.type === 'assignment_statement' ? true : undefined;
  for (const [index, child] of names.entries()) {
    // One call may return the values of several variables.
    const value = values.length === 1 ? values[0] : values[index];
    if (child.type !== 'identifier' || child.text === '_') continue;
    collector.declare({
      name: child.text,
      ...(isAssignment ? scopeFinder.enclosingFunction(node) : scopeFinder.enclosingScope(node)),
      type: field(node, 'type')?.text,
      value: value && read(value),
      isAssignment,
    });
  }
}

/** Handles `for key, topic := range topics`. */
function declareRangeVariables(
  node: SyntaxNode,
  collector: DeclarationCollector,
  read: ReadExpression,
): void {
  const values = keysAndValues(read(field(node, 'right')), node.startIndex);
  for (const [index, child] of toNodeList(field(node, 'left')).entries())
    collector.declare({ name: child.text, ...scopeFinder.enclosingScope(node), value: values[index] });
}

function declareParameters(node: SyntaxNode, collector: DeclarationCollector): void {
  // `send := func(topic string) { … }`
  const variable = node.parent?.parent?.type === 'short_var_declaration' ? node.parent.parent : undefined;
  const functionName = textAt(
    variable === undefined ? node : field(variable, 'left'),
    variable === undefined ? 'name' : 0,
  );
  let index = 0;
  for (const list of ['receiver', 'parameters', 'result']) {
    const isParameterList = list === 'parameters';
    for (const parameterNode of namedChildren(field(node, list)).filter(({ type }) =>
      type.endsWith('parameter_declaration'),
    ))
      for (const nameNode of fields(parameterNode, 'name')) {
        const isVariadic = parameterNode.type === 'variadic_parameter_declaration';
        const parameter = isParameterList ? { functionName, index, isVariadic } : undefined;
        collector.declare({
          name: nameNode.text,
          ...toScopeRange(node),
          type: textAt(parameterNode, 'type'),
          parameter,
        });
        if (isParameterList) index += 1;
      }
  }
}

function declareStructField(node: SyntaxNode, collector: DeclarationCollector): void {
  const struct = findAncestor(node, new Set(['type_spec']));
  if (struct === undefined) return;
  const owner = textAt(struct, 'name');
  const type = textAt(node, 'type');
  for (const nameNode of fields(node, 'name'))
    collector.declare({
      name: nameNode.text,
      ...fileScope,
      owner,
      type,
      value: readTagDefault(field(node, 'tag')),
      overriddenBy: type.includes('[') ? undefined : readTagVariable(field(node, 'tag')),
    });
}

/** Reads the environment variable of a field. A prefix in the file makes the full name unknown. */
function readTagVariable(tag: SyntaxNode | undefined): string | undefined {
  const name = /\benv:"(\w+)[",]/.exec(tag?.text ?? '')?.[1];
  if (name === undefined || tag === undefined || readTagDefault(tag) === undefined) return undefined;
  const file = findAncestor(tag, new Set(['source_file']));
  return /(?:env-?|\b)prefix:/i.test(file?.text ?? '') ? undefined : name;
}

/**
 * Reads the default that configuration libraries take from a struct tag: `env:"TOPIC" envDefault:"orders"`.
 */
function readTagDefault(tag: SyntaxNode | undefined): Expression | undefined {
  const match = /(?:envDefault|env-default|default):"([^"]+)"/.exec(tag?.text ?? '');
  if (match === null || tag === undefined) return undefined;
  const [matchedText, value = ''] = match;
  const end = tag.startIndex + match.index + matchedText.length - 1;
  return { kind: 'text', value, start: end - value.length, end };
}

/** Declares the values in `Config{Topic: "orders"}` as values of the struct's fields. */
function declareFieldValues(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const type = field(node, 'type');
  const structLiteral = read(node);
  if (type?.type !== 'type_identifier' || structLiteral.kind !== 'mapping') return;
  for (const { key, value } of structLiteral.entries)
    collector.declare({ name: key, ...fileScope, owner: type.text, value });
}

function declareFunction(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  declareParameters(node, collector);
  collector.declare({
    name: textAt(node, 'name'),
    ...fileScope,
    owner: field(node, 'receiver')?.descendants(['type_identifier'])[0]?.text,
    type: readResultType(node),
    value: createChoice(readReturnValues(node, 'return_statement', scopeFinder, read)),
    isFunction: true,
  });
}

function declareInterfaceMethod(node: SyntaxNode, collector: DeclarationCollector): void {
  const owner = textAt(findAncestor(node, new Set(['type_spec'])), 'name');
  declareParameters(node, collector);
  // The method's scope is the interface. This distinguishes its parameters from the parameters of other
  // methods with the same name.
  const range = toScopeRange(node.parent ?? node);
  collector.declare({
    name: textAt(node, 'name'),
    ...range,
    owner,
    type: readResultType(node),
    isFunction: true,
    isAbstract: true,
  });
}

function readResultType(functionNode: SyntaxNode): string | undefined {
  return field(functionNode, 'result')?.descendants(['type_identifier', 'qualified_type'])[0]?.text;
}

function toNodeList(node: SyntaxNode | undefined): readonly SyntaxNode[] {
  if (node === undefined) return [];
  return node.type === 'expression_list' ? namedChildren(node) : [node];
}
