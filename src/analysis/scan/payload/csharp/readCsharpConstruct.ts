/** Reads C#'s statements, expressions and method signatures for the interpreter. */
import { findBody, findInitializer, readName } from '../../code/languages/csharp/csharpNodes.ts';
import { findAncestor, findChild, textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { listChildren } from '../dynamic/expressions.ts';
import { getRoot } from '../dynamic/sources.ts';
import type { Construct, Entry, Signature, SwitchCase } from '../interpreter/language.ts';

type Reader = (node: SyntaxNode) => Construct;

export const classTypes: ReadonlySet<string> = new Set(
  ['class', 'record', 'struct', 'interface', 'enum'].map((kind) => `${kind}_declaration`),
);
const methodTypes = new Set(['method_declaration', 'constructor_declaration', ...classTypes]);

const readIdentifier: Reader = (node) => ({ kind: 'name', name: readName(node) });
const readLast: Reader = (node) => ({ kind: 'same', operand: listChildren(node).at(-1) });
const readFirst: Reader = (node) => ({ kind: 'same', operand: listChildren(node)[0] });
const readString: Reader = (node) => ({ kind: 'constant', value: readCsharpString(node) });
const readFunction: Reader = () => ({ kind: 'function' });
const readExit: Reader = () => ({ kind: 'exit' });
const readReturn: Reader = (node) => ({ kind: 'return', operand: listChildren(node)[0] });

const readers: Readonly<Record<string, Reader>> = {
  identifier: readIdentifier,
  generic_name: readIdentifier,
  this: readIdentifier,
  string_literal: readString,
  verbatim_string_literal: readString,
  argument: readLast,
  await_expression: readLast,
  cast_expression: readLast,
  parenthesized_expression: readLast,
  constant_pattern: readLast,
  postfix_unary_expression: readFirst,
  as_expression: readFirst,
  lambda_expression: readFunction,
  anonymous_method_expression: readFunction,
  local_function_statement: readFunction,
  continue_statement: readExit,
  break_statement: readExit,
  throw_statement: readExit,
  return_statement: readReturn,
  arrow_expression_clause: readReturn,
  invocation_expression: readCall,
  object_creation_expression: readCreation,
  implicit_object_creation_expression: readCreation,
  array_creation_expression: readCreation,
  implicit_array_creation_expression: readCreation,
  initializer_expression: readCreation,
  collection_expression: readCreation,
  collection_element: readLast,
  expression_element: readLast,
  switch_statement: readSwitch,
  switch_expression: readSwitch,
  block: (node) => ({ kind: 'block', children: listChildren(node) }),
  compilation_unit: (node) => ({
    kind: 'block',
    children: node.named.filter(({ type }) => type === 'global_statement'),
  }),
  integer_literal: (node) => ({ kind: 'constant', value: Number.parseInt(node.text, 10) }),
  boolean_literal: (node) => ({ kind: 'constant', value: node.text === 'true' }),
  typeof_expression: (node) => ({ kind: 'new', type: node.field('type'), args: [], entries: [] }),
  member_access_expression: (node) => ({
    kind: 'member',
    object: node.field('expression'),
    name: readName(node.field('name')),
  }),
  conditional_access_expression: (node) => ({
    kind: 'member',
    object: node.named[0],
    name: readName(node.named[1]?.field('name')),
  }),
  element_access_expression: (node) => ({
    kind: 'element',
    source: node.named[0],
    index: node.named[1]?.named[0],
  }),
  foreach_statement: (node) => ({
    kind: 'loop',
    variable: node.field('left'),
    source: node.field('right'),
    body: node.field('body'),
  }),
  assignment_expression: (node) => ({
    kind: 'assign',
    targets: node.fields('left'),
    values: node.fields('right'),
    isDeclaration: false,
  }),
  variable_declarator: (node) => ({
    kind: 'assign',
    targets: node.fields('name'),
    values: [findInitializer(node)].filter((value) => value !== undefined),
    type: findDeclaredType(node),
    isDeclaration: true,
  }),
  variable_declaration: (node) => ({ kind: 'sequence', children: node.named.slice(1) }),
  binary_expression: (node) => {
    const operator = textAt(node, 'operator');
    const kind = /^[=!]=$/.test(operator) ? 'comparison' : 'operation';
    return { kind, operator, left: node.field('left'), right: node.field('right') };
  },
  if_statement: (node) => ({
    kind: 'if',
    condition: node.field('condition'),
    body: node.field('consequence'),
    otherwise: node.field('alternative'),
  }),
};

export function readCsharpConstruct(node: SyntaxNode): Construct {
  const construct = readers[node.type]?.(node);
  return construct ?? { kind: 'sequence', children: listChildren(node) };
}

export function readCsharpString(node: SyntaxNode): string {
  if (node.text.startsWith('@')) return node.text.slice(2, -1).replaceAll('""', '"');
  return node.text.slice(1, -1).replace(/\\(["\\])/g, '$1');
}

/** Returns the method, the class of a primary constructor or a field, or the file of top-level statements. */
export function findEnclosingFunction(node: SyntaxNode): SyntaxNode {
  return findAncestor(node, methodTypes) ?? getRoot(node);
}

/** A class represents its primary or implicit constructor. A file represents its top-level statements. */
export function readCsharpSignature(callable: SyntaxNode): Signature {
  const isClass = classTypes.has(callable.type);
  const owner = isClass ? callable : findAncestor(callable, classTypes);
  const list = callable.field('parameters') ?? findChild(callable, 'parameter_list');
  const parameters = (list?.type === 'implicit_parameter' ? [list] : listChildren(list)).map((parameter) => ({
    name: textAt(parameter, 'name') || parameter.text,
    type: parameter.field('type'),
  }));
  const isConstructor = isClass || callable.type === 'constructor_declaration';
  return {
    name: textAt(callable, 'name'),
    selfName: 'this',
    owner: owner?.field('name'),
    typeParameters: isClass ? [] : listTypeParameters(callable),
    parameters,
    result: callable.field('returns'),
    body: callable.type === 'compilation_unit' ? callable : isClass ? undefined : findBody(callable),
    base: isConstructor && owner ? readBaseCall(callable, owner) : undefined,
    storesParameters: isClass,
  };
}

export function listTypeParameters(declaration: SyntaxNode): readonly string[] {
  return listChildren(findChild(declaration, 'type_parameter_list')).map((parameter) =>
    textAt(parameter, 'name'),
  );
}

export function listTypeArguments(type: SyntaxNode | undefined): readonly SyntaxNode[] {
  const name = type?.type === 'generic_name' ? type : (type?.field('name') ?? type?.field('type'));
  return listChildren(findChild(name, 'type_argument_list'));
}

export function listBaseTypes(declaration: SyntaxNode): readonly SyntaxNode[] {
  return listChildren(findChild(declaration, 'base_list'))
    .filter(({ type }) => type !== 'argument_list')
    .map((base) => (base.type === 'primary_constructor_base_type' ? (base.named[0] ?? base) : base));
}

function readBaseCall(callable: SyntaxNode, owner: SyntaxNode): Signature['base'] {
  const [type] = listBaseTypes(owner);
  const call = findChild(callable, 'constructor_initializer') ?? findChild(callable, 'base_list');
  return type && { type, args: listChildren(call?.descendants(['argument_list'])[0]) };
}

/** Returns the type of the variable or property that a declarator or an initializer belongs to. */
function findDeclaredType(node: SyntaxNode | undefined): SyntaxNode | undefined {
  const type = (node?.type === 'variable_declarator' ? node.parent : node)?.field('type');
  return type?.type === 'implicit_type' ? undefined : type;
}

function readCall(node: SyntaxNode): Construct {
  const callee = node.field('function');
  const args = listChildren(node.field('arguments'));
  if (callee?.text === 'nameof') return { kind: 'constant', value: args[0]?.text.replace(/^.*\./, '') ?? '' };
  const name = callee?.type === 'conditional_access_expression' ? callee.named[1] : callee;
  return { kind: 'call', callee, typeArgs: listTypeArguments(name), args };
}

function readCreation(node: SyntaxNode): Construct {
  const isList = /^(?:initializer|collection)_expression$/.test(node.type);
  const entries = listChildren(isList ? node : findChild(node, 'initializer_expression')).map(readEntry);
  const isImplicit = node.type === 'implicit_object_creation_expression';
  const type = isImplicit ? findDeclaredType(node.parent) : node.field('type');
  return { kind: 'new', type, args: listChildren(findChild(node, 'argument_list')), entries };
}

function readEntry(entry: SyntaxNode): Entry {
  if (entry.type !== 'assignment_expression') return { key: undefined, value: entry };
  const key = entry.field('left');
  return { key: key?.descendants(['argument'])[0] ?? key, value: entry.field('right') };
}

function readSwitch(node: SyntaxNode): Construct {
  const isLabel = ({ type }: SyntaxNode) => /pattern$|^discard$|^when_clause$/.test(type);
  const sections =
    node.type === 'switch_statement' ? listChildren(node.field('body')) : listChildren(node).slice(1);
  const cases: SwitchCase[] = [];
  let labels: SyntaxNode[] = [];
  for (const section of sections) {
    const children = listChildren(section);
    labels.push(...children.filter(isLabel).flatMap((label) => label.descendants(['constant_pattern'])));
    const body = children.filter((child) => !isLabel(child));
    // An empty section falls through to the next one.
    if (body.length === 0) continue;
    cases.push({ labels, body });
    labels = [];
  }
  return { kind: 'switch', subject: node.named[0], cases };
}
