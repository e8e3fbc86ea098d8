/** Reads the expressions that TypeScript and Python have in common. Their grammars differ mostly in names. */
import { namedChildren, splitNodeTypes, textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';

export type Constant = string | number | boolean;

export interface CallParts {
  readonly callee: SyntaxNode;
  /** The last name of the callee. */
  readonly name: string;
  readonly receiver: SyntaxNode | undefined;
  /** All arguments. A keyword argument has its keyword. */
  readonly args: readonly { readonly keyword: string | undefined; readonly value: SyntaxNode }[];
  /** The positional arguments. */
  readonly values: readonly SyntaxNode[];
}

export interface ParameterParts {
  readonly node: SyntaxNode;
  /** The name, or a destructuring pattern. */
  readonly pattern: SyntaxNode;
  readonly annotation: SyntaxNode | undefined;
  readonly defaultValue: SyntaxNode | undefined;
}

export const callTypes = ['call', 'call_expression', 'new_expression'];
export const functionTypes: ReadonlySet<string> = new Set(
  splitNodeTypes(`function_definition lambda function_declaration function_expression arrow_function
    method_definition generator_function_declaration`),
);
export const classTypes: ReadonlySet<string> = new Set(
  splitNodeTypes('class_definition class_declaration abstract_class_declaration'),
);
const wrapperTypes = new Set(
  splitNodeTypes(`parenthesized_expression await_expression non_null_expression as_expression
    satisfies_expression dictionary_splat await`),
);
const listTypes = new Set(splitNodeTypes('array list tuple set expression_list'));

/** Returns the named children, without comments. */
export function listChildren(node: SyntaxNode | undefined): readonly SyntaxNode[] {
  return namedChildren(node).filter(({ type }) => type !== 'comment');
}

/** Removes parentheses, `await` and casts. */
export function unwrap(node: SyntaxNode): SyntaxNode {
  let current = node;
  for (;;) {
    if (!wrapperTypes.has(current.type) && current.type !== 'type_assertion') return current;
    const inner = listChildren(current).at(current.type === 'type_assertion' ? -1 : 0);
    if (inner === undefined) return current;
    current = inner;
  }
}

/** Returns the last name of a qualified name. */
export function getLastName(node: SyntaxNode | undefined): string {
  return /[\w$]*$/.exec(node?.text.slice(-100) ?? '')?.[0] ?? '';
}

export function readCall(node: SyntaxNode | undefined): CallParts | undefined {
  if (node === undefined || !callTypes.includes(node.type)) return undefined;
  const target = node.field('function') ?? node.field('constructor');
  if (target === undefined) return undefined;
  const callee = unwrap(target);
  const args = listChildren(node.field('arguments')).map((argument) =>
    argument.type === 'keyword_argument'
      ? { keyword: textAt(argument, 'name'), value: argument.field('value') ?? argument }
      : { keyword: undefined, value: argument },
  );
  const values = args.filter(({ keyword }) => keyword === undefined).map(({ value }) => value);
  return { callee, name: getLastName(callee), receiver: callee.field('object'), args, values };
}

export function getKeywordArgument(call: CallParts | undefined, name: string): SyntaxNode | undefined {
  return call?.args.find(({ keyword }) => keyword === name)?.value;
}

/** Reads `a.b` and `a["b"]`. */
export function readMember(node: SyntaxNode): { object: SyntaxNode; name: string } | undefined {
  if (node.type === 'member_expression' || node.type === 'attribute') {
    const object = node.field('object');
    return object && { object, name: getLastName(node) };
  }
  if (node.type !== 'subscript_expression' && node.type !== 'subscript') return undefined;
  const object = node.field('object') ?? node.field('value');
  const name = readLiteral(node.field('index') ?? node.field('subscript'));
  return object && name !== undefined ? { object, name: String(name) } : undefined;
}

export function readLiteral(node: SyntaxNode | undefined): Constant | undefined {
  if (node === undefined) return undefined;
  if (node.type === 'true' || node.type === 'false') return node.type === 'true';
  if (/^(?:number|integer|float|unary_\w+)$/.test(node.type)) {
    const number = Number(node.text.replaceAll('_', ''));
    return Number.isFinite(number) ? number : undefined;
  }
  if (node.type !== 'string' && node.type !== 'template_string') return undefined;
  if (node.named.some(({ type }) => /interpolation|substitution/.test(type))) return undefined;
  const [, prefix = '', , text = ''] = /^(\w*)("""|'''|["'`])(.*)\2$/s.exec(node.text) ?? [];
  return /r/i.test(prefix) ? text : text.replace(/\\(["'\\])/g, '$1');
}

/** Returns the items of a list literal. */
export function readItems(node: SyntaxNode | undefined): readonly SyntaxNode[] | undefined {
  const list = node && unwrap(node);
  return list && listTypes.has(list.type) ? listChildren(list) : undefined;
}

/** Returns the entries of an object or a dictionary literal, by their literal keys. */
export function readEntries(node: SyntaxNode | undefined): ReadonlyMap<string, SyntaxNode> {
  const entries = new Map<string, SyntaxNode>();
  const literal = node && unwrap(node);
  if (literal?.type !== 'object' && literal?.type !== 'dictionary') return entries;
  for (const entry of literal.named) {
    const key = entry.field('key');
    const name = key?.type === 'property_identifier' ? key.text : readLiteral(key);
    if (name !== undefined) entries.set(String(name), entry.field('value') ?? entry);
    if (entry.type === 'shorthand_property_identifier') entries.set(entry.text, entry);
    if (entry.type === 'method_definition') entries.set(textAt(entry, 'name'), entry);
  }
  return entries;
}

/** Returns the parameters that take one argument each, without Python's `self` and `cls`. */
export function listParameters(callable: SyntaxNode): readonly ParameterParts[] {
  const single = callable.field('parameter');
  return (single ? [single] : listChildren(callable.field('parameters')))
    .map((node) => ({
      node,
      pattern: node.field('pattern') ?? node.field('name') ?? node.named[0] ?? node,
      annotation: node.field('type'),
      defaultValue: node.field('value'),
    }))
    .filter(({ pattern }) => !/^(?:self|cls|this)$|^[*/]|^\.\.\./.test(pattern.text));
}

/** Returns the operands of `a ?? b`, `a || b` and `a or b`. */
export function readAlternatives(node: SyntaxNode): readonly SyntaxNode[] | undefined {
  const isAlternative =
    /^(?:binary_expression|boolean_operator)$/.test(node.type) &&
    /^(?:\?\?|\|\||or)$/.test(textAt(node, 'operator'));
  return isAlternative ? listChildren(node) : undefined;
}

export function isConjunction(node: SyntaxNode): boolean {
  return /^(?:&&|and)$/.test(textAt(node, 'operator'));
}

export function contains(outer: SyntaxNode, inner: SyntaxNode): boolean {
  for (let node: SyntaxNode | undefined = inner; node; node = node.parent) if (node === outer) return true;
  return false;
}
