/** Reads Go's statements, expressions and function signatures for the interpreter. */
import { findChild, textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { listChildren } from '../dynamic/expressions.ts';
import type { Construct, Signature } from '../interpreter/language.ts';

type Reader = (node: SyntaxNode) => Construct;

const readName: Reader = (node) => ({ kind: 'name', name: node.text });
const readOperand: Reader = (node) => ({
  kind: 'same',
  operand: node.field('operand') ?? listChildren(node)[0],
});
const readString: Reader = (node) => ({ kind: 'constant', value: readGoString(node) });
const readNumber: Reader = (node) => ({ kind: 'constant', value: Number(node.text.replaceAll('_', '')) });
const readExit: Reader = () => ({ kind: 'exit' });
const readBlock: Reader = (node) => ({ kind: 'block', children: listStatements(node) });
const readAssignment: Reader = (node) => ({
  kind: 'assign',
  targets: listChildren(node.field('left')),
  values: node.type === 'receive_statement' ? node.fields('right') : listChildren(node.field('right')),
  isDeclaration: node.type !== 'assignment_statement',
});
const readVariable: Reader = (node) => ({
  kind: 'assign',
  targets: node.fields('name'),
  values: listChildren(node.field('value')),
  type: node.field('type'),
  isDeclaration: true,
});
const readSelector: Reader = (node) => ({
  kind: 'member',
  object: node.named[0],
  name: textAt(node, -1),
});

const readers: Readonly<Record<string, Reader>> = {
  identifier: readName,
  type_identifier: readName,
  package_identifier: readName,
  interpreted_string_literal: readString,
  raw_string_literal: readString,
  int_literal: readNumber,
  float_literal: readNumber,
  selector_expression: readSelector,
  qualified_type: readSelector,
  parenthesized_expression: readOperand,
  literal_element: readOperand,
  type_assertion_expression: readOperand,
  variadic_argument: readOperand,
  slice_expression: readOperand,
  short_var_declaration: readAssignment,
  assignment_statement: readAssignment,
  receive_statement: readAssignment,
  var_spec: readVariable,
  const_spec: readVariable,
  continue_statement: readExit,
  break_statement: readExit,
  block: readBlock,
  communication_case: readBlock,
  call_expression: readCall,
  type_conversion_expression: readConversion,
  composite_literal: readLiteral,
  literal_value: readLiteral,
  for_statement: readLoop,
  expression_switch_statement: readSwitch,
  type_declaration: () => ({ kind: 'sequence', children: [] }),
  func_literal: () => ({ kind: 'function' }),
  go_statement: (node) => ({ kind: 'spawn', operand: node.named[0] }),
  return_statement: (node) => ({ kind: 'return', operand: node.named[0]?.named[0] }),
  send_statement: (node) => ({ kind: 'send', channel: node.named[0], value: node.field('value') }),
  index_expression: (node) => ({
    kind: 'element',
    source: node.field('operand'),
    index: node.field('index'),
  }),
  unary_expression: (node) =>
    node.text.startsWith('<-') ? { kind: 'element', source: node.field('operand') } : readOperand(node),
  binary_expression: (node) => {
    const operator = textAt(node, 'operator');
    const kind = /^[=!]=$/.test(operator) ? 'comparison' : 'operation';
    return { kind, operator, left: node.field('left'), right: node.field('right') };
  },
  if_statement: (node) => ({
    kind: 'if',
    setup: node.field('initializer'),
    condition: node.field('condition'),
    body: node.field('consequence'),
    otherwise: node.field('alternative'),
  }),
  type_switch_statement: (node) => ({
    kind: 'loop',
    variable: node.field('alias'),
    source: node.field('value'),
    body: node.named.find((child) => child.type === 'type_case' && /Message$/.test(textAt(child, 'type'))),
  }),
};

export function readGoConstruct(node: SyntaxNode): Construct {
  return readers[node.type]?.(node) ?? { kind: 'sequence', children: listChildren(node) };
}

export function readGoString(node: SyntaxNode | undefined): string {
  const text = node?.text.slice(1, -1) ?? '';
  return node?.type === 'raw_string_literal' ? text : text.replace(/\\(["\\])/g, '$1');
}

export function readGoSignature(callable: SyntaxNode): Signature {
  const receiver = callable.field('receiver')?.named[0];
  const result = callable.field('result');
  const parameters = listChildren(callable.field('parameters')).flatMap((parameter) => {
    const names = parameter.fields('name').map(({ text }) => text);
    return (names.length > 0 ? names : ['_']).map((name) => ({ name, type: parameter.field('type') }));
  });
  return {
    name: textAt(callable, 'name'),
    selfName: textAt(receiver, 'name'),
    owner: receiver?.field('type'),
    typeParameters: listTypeParameters(callable),
    parameters,
    result: result?.type === 'parameter_list' ? result.named[0]?.field('type') : result,
    body: callable.field('body'),
  };
}

export function listTypeParameters(declaration: SyntaxNode): readonly string[] {
  const parameters = listChildren(declaration.field('type_parameters'));
  return parameters.flatMap((parameter) => parameter.fields('name')).map(({ text }) => text);
}

export function listTypeArguments(node: SyntaxNode): readonly SyntaxNode[] {
  return listChildren(node.field('type_arguments')).map((argument) => argument.named[0] ?? argument);
}

function listStatements(node: SyntaxNode): readonly SyntaxNode[] {
  return listChildren(node).flatMap((child) =>
    child.type === 'statement_list' ? listChildren(child) : [child],
  );
}

function readCall(node: SyntaxNode): Construct {
  const callee = node.field('function');
  const args = listChildren(node.field('arguments'));
  if (callee?.text === 'new') return { kind: 'new', type: args[0], args: [], entries: [] };
  // The grammar reads `pkg.Consume[Order](…)` as an index. A type is capitalized or qualified.
  const index = callee?.type === 'index_expression' ? callee.field('index') : undefined;
  if (index !== undefined && /^(?:\w+\.)?[A-Z]\w*$/.test(index.text) && !/Topic|Type$/.test(index.text))
    return { kind: 'call', callee: callee?.field('operand'), typeArgs: [index], args };
  return { kind: 'call', callee, typeArgs: listTypeArguments(node), args };
}

/** The grammar reads a generic call with one argument as a conversion. */
function readConversion(node: SyntaxNode): Construct {
  const type = node.field('type');
  if (type?.type !== 'generic_type') return readOperand(node);
  return {
    kind: 'call',
    callee: type.field('type'),
    typeArgs: listTypeArguments(type),
    args: node.fields('operand'),
  };
}

function readLiteral(node: SyntaxNode): Construct {
  const entries = listChildren(node.field('body') ?? node).map((element) =>
    element.type === 'keyed_element'
      ? { key: element.field('key'), value: element.field('value') }
      : { key: undefined, value: element },
  );
  return { kind: 'new', type: node.field('type'), args: [], entries };
}

function readLoop(node: SyntaxNode): Construct {
  const range = findChild(node, 'range_clause');
  if (range === undefined) return readBlock(node);
  const variable = listChildren(range.field('left')).at(-1);
  return { kind: 'loop', variable, source: range.field('right'), body: node.field('body') };
}

function readSwitch(node: SyntaxNode): Construct {
  const cases = node.named
    .filter(({ type }) => type.endsWith('_case'))
    .map((clause) => ({
      labels: listChildren(clause.field('value')),
      body: listChildren(findChild(clause, 'statement_list')),
    }));
  return { kind: 'switch', subject: node.field('value'), cases };
}
