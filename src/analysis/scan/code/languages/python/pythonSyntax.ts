/** Converts Python syntax nodes to the expressions and declarations of `program.ts`. */

import { selfReference } from '../../callPatterns.ts';
import { type Argument, type Declaration, type Expression, simpleName, unknownValue } from '../../program.ts';
import { findEnclosingCall, getCallbackArgument } from '../../syntax/callbackArguments.ts';
import { readOptional, readReturnValues } from '../../syntax/declarationReaders.ts';
import {
  argumentList,
  binary,
  choice,
  concatenation,
  concatOperator,
  conditional,
  createCall,
  createChoice,
  createElementAccess,
  createMember,
  createReference,
  createSyntax,
  eitherOperator,
  element,
  entriesAsArguments,
  entry,
  equalsOperator,
  firstOf,
  formatOperator,
  identifier,
  inner,
  list,
  literal,
  mapping,
  member,
  namedArgument,
  rightOperator,
  spread,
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
import { findPydanticVariable } from './findPydanticVariable.ts';

const scopeFinder = new ScopeFinder({
  classes: 'class_definition',
  functions: 'function_definition lambda',
  blocks: 'list_comprehension set_comprehension generator_expression module',
});

export const pythonSyntax = createSyntax({
  expressions: {
    string: literal,
    concatenated_string: concatenation,
    identifier,
    attribute: member('object', 'attribute'),
    subscript: firstOf(readPyKafkaTopic, element('value', 'subscript')),
    'parenthesized_expression expression_statement return_statement list_splat as_pattern await': inner(0),
    named_expression: inner('value'),
    interpolation: inner('expression'),
    assignment: inner('right'),
    'list tuple set expression_list': list,
    'list_comprehension set_comprehension generator_expression': (node, read) => ({
      kind: 'sequence',
      items: [read(field(node, 'body'))],
    }),
    dictionary: mapping({ pair: entry('key', 'value'), dictionary_splat: spread }),
    conditional_expression: conditional(0, 2),
    boolean_operator: binary({ or: eitherOperator, and: rightOperator }),
    comparison_operator: (node, read) =>
      /^[^"']*[^=!<>]==/.test(node.text)
        ? equalsOperator([read(childAt(node, 0)), read(childAt(node, 1))], node.startIndex)
        : undefined,
    binary_operator: binary({ '+': concatOperator, '%': formatOperator }),
    lambda: choice('body'),
    call: (node, read) =>
      createCall(
        read(unwrapMockAssertion(field(node, 'function'))),
        readArguments(node, read),
        node.startIndex,
      ),
  },
  declarations: {
    import_statement: (node, collector) => {
      for (const child of namedChildren(node)) collectImport(child, collector);
    },
    import_from_statement: collectImportFrom,
    assignment: declareAssignment,
    named_expression: (node, collector, read) =>
      declarePattern(
        field(node, 'name'),
        { ...scopeFinder.enclosingScope(node), value: read(field(node, 'value')) },
        collector,
      ),
    as_pattern: (node, collector, read) =>
      declarePattern(
        childAt(field(node, 'alias'), 0),
        { ...scopeFinder.enclosingScope(node), value: read(childAt(node, 0)) },
        collector,
      ),
    'for_statement for_in_clause': declareLoopVariables,
    function_definition: declareFunction,
    lambda_parameters: (node, collector, read) => {
      const lambda = node.parent;
      if (lambda === undefined) return;
      for (const [index, child] of namedChildren(node).entries())
        declarePattern(
          child,
          { ...toScopeRange(lambda), value: getCallbackArgument(findEnclosingCall(lambda, read), index) },
          collector,
        );
    },
    call: collectFromCall,
  },
});

/** Reads PyKafka's `client.topics["orders"]` as a call of `topics`. */
function readPyKafkaTopic(node: SyntaxNode, read: ReadExpression): Expression | undefined {
  const topics = field(node, 'value');
  if (textAt(topics, 'attribute') !== 'topics' || !usesPyKafka(node)) return undefined;
  return createCall(read(topics), [{ value: read(field(node, 'subscript')) }], node.startIndex);
}

const usesPyKafka = memoisePerFile(({ text }) => text.includes('pykafka'));

/** Treats `producer.send.assert_called_once_with("orders")` as a call of `producer.send`. */
function unwrapMockAssertion(callee: SyntaxNode | undefined): SyntaxNode | undefined {
  const isAssertion = /^assert_(?:any_)?(?:call|await)\w*$/.test(textAt(callee, 'attribute'));
  return isAssertion ? childAt(callee, 'object') : callee;
}

const readArgumentList = argumentList('arguments', {
  keyword_argument: namedArgument('name', 'value'),
  dictionary_splat: entriesAsArguments(spread),
});

/**
 * Reads the arguments of a call. In `send(topic for topic in topics)`, the syntax tree has a generator node
 * instead of an argument list.
 */
function readArguments(node: SyntaxNode, read: ReadExpression): readonly Argument[] {
  const listNode = field(node, 'arguments');
  return listNode?.type === 'generator_expression'
    ? [{ value: read(listNode) }]
    : readArgumentList(node, read);
}

function collectImport(node: SyntaxNode, collector: DeclarationCollector): void {
  const module = (field(node, 'name') ?? node).text;
  collector.import({ module, local: field(node, 'alias')?.text ?? module.split('.')[0] });
}

function collectImportFrom(node: SyntaxNode, collector: DeclarationCollector): void {
  const module = textAt(node, 'module_name');
  const names = fields(node, 'name');
  if (names.length === 0) collector.import({ module });
  for (const nameNode of names) {
    const symbolName = (field(nameNode, 'name') ?? nameNode).text;
    const path = module.endsWith('.') ? `${module}${symbolName}` : `${module}.${symbolName}`;
    collector.import({ module: path, local: field(nameNode, 'alias')?.text ?? symbolName });
  }
}

function declareAssignment(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const left = field(node, 'left');
  const target = read(left);
  // `topic = None` in a class means that subclasses provide the value.
  const isNone = field(node, 'right')?.type === 'none';
  const declared = {
    type: field(node, 'type')?.text,
    value: isNone ? undefined : readOptional(node, 'right', read),
    overriddenBy: findPydanticVariable(node, read),
  };
  if (target.kind === 'member' && selfReference.test(simpleName(target.object) ?? ''))
    collector.declare({ name: target.name, ...scopeFinder.enclosingClass(node), ...declared });
  else if (target.kind === 'member') collector.assignMember(target, declared.value ?? unknownValue);
  else if (isGlobal(node, left))
    declarePattern(
      left,
      { ...scopeFinder.enclosingFunction(node), ...declared, isAssignment: true },
      collector,
    );
  else declarePattern(left, { ...scopeFinder.enclosingScope(node), ...declared }, collector);
}

/**
 * Returns true if the enclosing function has `global topic`, so that an assignment changes the module's
 * variable.
 */
function isGlobal(node: SyntaxNode, variable: SyntaxNode | undefined): boolean {
  const body = field(findAncestor(node, scopeFinder.functions), 'body');
  const statements = namedChildren(body).filter(({ type }) => type === 'global_statement');
  return statements.some((statement) => namedChildren(statement).some(({ text }) => text === variable?.text));
}

function declareLoopVariables(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const offset = node.startIndex;
  // Python iterates over the keys of a mapping.
  const elements = createCall(
    createReference('iter', offset),
    [{ value: read(field(node, 'right')) }],
    offset,
  );
  const isFiltered =
    node.type === 'for_in_clause' && namedChildren(node.parent).some(({ type }) => type === 'if_clause');
  declarePattern(
    field(node, 'left'),
    { ...scopeFinder.enclosingScope(node), value: createElementAccess({ ...elements, isFiltered }, offset) },
    collector,
  );
}

/** Declares the variables of an assignment target, which is a name or a destructuring pattern. */
function declarePattern(
  target: SyntaxNode | undefined,
  declaration: Omit<Declaration, 'name'>,
  collector: DeclarationCollector,
): void {
  if (target?.type === 'identifier') collector.declare({ name: target.text, ...declaration });
  if (target?.type !== 'pattern_list' && target?.type !== 'tuple_pattern') return;
  const { from, to: end, value } = declaration;
  for (const [index, child] of namedChildren(target).entries()) {
    const element =
      value === undefined ? unknownValue : createMember(value, String(index), target.startIndex);
    declarePattern(child, { from, to: end, value: element }, collector);
  }
}

function declareFunction(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const symbolName = textAt(node, 'name');
  const scope = scopeFinder.enclosingScope(node);
  const decorators = findDecorators(node).map(({ text }) => text);
  const isProperty = decorators.some((text) => /^@\w*property\b/.test(text));
  const value = createChoice(readReturnValues(node, 'return_statement', scopeFinder, read));
  collector.declare({
    name: symbolName,
    ...scope,
    type: field(node, 'return_type')?.text,
    value,
    isFunction: isProperty ? undefined : true,
  });
  const isMethod = scope.owner !== undefined && !decorators.includes('@staticmethod');
  const functionName = symbolName === '__init__' && scope.owner !== undefined ? scope.owner : symbolName;
  for (const [position, child] of namedChildren(field(node, 'parameters')).entries()) {
    const variable = field(child, 'name') ?? (child.type === 'typed_parameter' ? childAt(child, 0) : child);
    if (variable?.type !== 'identifier') continue;
    const declared = { name: variable.text, ...toScopeRange(node) };
    const cases = readParametrizedValue(node, variable.text, read);
    if (cases !== undefined) collector.declare({ ...declared, value: cases });
    collector.declare({
      ...declared,
      type: field(child, 'type')?.text,
      value: readOptional(child, 'value', read),
      parameter: { functionName, index: isMethod ? position - 1 : position },
    });
  }
}

function findDecorators(functionNode: SyntaxNode): readonly SyntaxNode[] {
  const definition = functionNode.parent;
  return definition?.type === 'decorated_definition'
    ? namedChildren(definition).filter(({ type }) => type === 'decorator')
    : [];
}

/** Reads the values of a test parameter from `@pytest.mark.parametrize("topic,count", [("orders", 1)])`. */
function readParametrizedValue(
  functionNode: SyntaxNode,
  name: string,
  read: ReadExpression,
): Expression | undefined {
  for (const decorator of findDecorators(functionNode)) {
    const decoratorCall = decorator.text.includes('parametrize') ? read(childAt(decorator, 0)) : unknownValue;
    const [names, cases] = decoratorCall.kind === 'call' ? decoratorCall.arguments : [];
    if (names === undefined || cases === undefined) continue;
    const nameExpressions = names.value.kind === 'sequence' ? names.value.items : [names.value];
    const texts = nameExpressions.flatMap((item) => (item.kind === 'text' ? item.value.split(',') : []));
    const index = texts.findIndex((text) => text.trim() === name);
    if (index === -1) continue;
    const offset = decorator.startIndex;
    const testCase = createElementAccess(cases.value, offset);
    return texts.length === 1 ? testCase : createMember(testCase, String(index), offset);
  }
  return undefined;
}

/**
 * Treats Spark's `format("kafka")` as an import of a Kafka library. Also declares the options of `argparse`
 * with their default values.
 */
function collectFromCall(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const method = textAt(field(node, 'function'), 'attribute');
  if (method === 'format' && /^\(\s*["']kafka["']\s*\)$/.test(textAt(node, 'arguments')))
    collector.import({ module: 'spark.kafka' });
  if (method !== 'add_argument') return;
  const args = readArguments(node, read);
  const flags = args.flatMap((argument) =>
    argument.name === undefined && argument.value.kind === 'text' ? [argument.value.value] : [],
  );
  const value = args.find((argument) => argument.name === 'default')?.value ?? unknownValue;
  const longFlag = flags.find((flag) => flag.startsWith('--')) ?? flags[0] ?? '';
  // `arguments.topic` is a member of the result of `parse_args()`.
  const member = longFlag.replace(/^-+/, '').replaceAll('-', '_');
  for (const owner of ['parse_args', 'Namespace'])
    collector.declare({ name: member, ...fileScope, owner, value });
}
