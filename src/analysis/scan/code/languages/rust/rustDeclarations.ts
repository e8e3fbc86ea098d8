/**
 * Reads the declarations and imports of a Rust file. `self` and `Self` are replaced by the name of their
 * type.
 */

import type { Expression } from '../../program.ts';
import { findEnclosingCall, getCallbackArgument } from '../../syntax/callbackArguments.ts';
import { declareAssignment, readReturnValues } from '../../syntax/declarationReaders.ts';
import {
  createCall,
  createChoice,
  createElementAccess,
  createMember,
  createReference,
  type DeclarationReader,
  type NodeTable,
} from '../../syntax/expressionReaders.ts';
import type { DeclarationCollector, ReadExpression } from '../../syntax/languageSyntax.ts';
import { childAt, field, findAncestor, findChild, namedChildren, textAt } from '../../syntax/nodes.ts';
import { fileScope, ScopeFinder, toScopeRange } from '../../syntax/scopeFinder.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';
import { readExpressionEndingAt } from './rustTokens.ts';

const scopeFinder = new ScopeFinder({
  classes: 'impl_item trait_item mod_item',
  functions: 'function_item closure_expression function_signature_item',
  blocks: 'block match_arm for_expression if_expression while_expression source_file',
  getClassName: (classNode) =>
    (field(classNode, 'type') ?? field(classNode, 'name'))?.text.replace(/<.*$/s, ''),
});

export const rustDeclarations: NodeTable<DeclarationReader> = {
  use_declaration: (node, collector) => {
    for (const imported of expandUse(field(node, 'argument'))) collectImport(imported, node, collector);
  },
  mod_item: (node, collector) => {
    // `mod topics;` refers to a separate file.
    const local = textAt(node, 'name');
    if (field(node, 'body') === undefined) collector.import({ module: `self::${local}`, local });
  },
  'scoped_identifier scoped_type_identifier': (node, collector) => {
    // A fully qualified path counts as an import: `rdkafka::consumer::StreamConsumer`.
    if (/kafka/i.test(node.text) && findAncestor(node, new Set(['use_declaration'])) === undefined)
      collector.import({ module: node.text, local: textAt(node, 'name') });
  },
  'const_item static_item': (node, collector, read) =>
    collector.declare({
      name: textAt(node, 'name'),
      ...scopeFinder.enclosingScope(node),
      type: readType(field(node, 'type')),
      value: read(field(node, 'value')),
    }),
  'let_declaration let_condition': (node, collector, read) =>
    declarePattern(field(node, 'pattern'), field(node, 'type'), read(field(node, 'value')), node, collector),
  assignment_expression: declareAssignment(scopeFinder),
  for_expression: (node, collector, read) => {
    const value = createElementAccess(read(field(node, 'value')), node.startIndex);
    declarePattern(field(node, 'pattern'), undefined, value, field(node, 'body') ?? node, collector);
  },
  'parameters closure_parameters': declareParameters,
  function_item: declareFunction,
  field_declaration: declareStructField,
  struct_expression: declareFieldValues,
  enum_variant: declareVariant,
  macro_invocation: declareLazyStatics,
};

interface UseImport {
  readonly path: string;
  readonly local?: string;
}

/** Expands a use tree. `a::{b, c as d, e::*}` imports `a::b`, `a::c` as `d`, and everything in `a::e`. */
function expandUse(node: SyntaxNode | undefined, prefix = ''): readonly UseImport[] {
  if (node === undefined) return [];
  // `topics::{self, ORDERS}`
  if (node.type === 'self' && prefix !== '') return [toUseImport(prefix.slice(0, -'::'.length))];
  const getFullPath = (child: SyntaxNode | undefined) => `${prefix}${child?.text ?? ''}`;
  switch (node.type) {
    case 'scoped_use_list':
      return expandUse(field(node, 'list'), `${getFullPath(field(node, 'path'))}::`);
    case 'use_list':
      return namedChildren(node).flatMap((child) => expandUse(child, prefix));
    case 'use_wildcard':
      return [{ path: getFullPath(namedChildren(node)[0]).replace(/::$/, '') }];
    case 'use_as_clause':
      return [{ path: getFullPath(field(node, 'path')), local: field(node, 'alias')?.text ?? '' }];
    default:
      return [toUseImport(getFullPath(node))];
  }
}

function toUseImport(path: string): UseImport {
  return { path, local: path.split('::').at(-1) ?? path };
}

/**
 * Records an import. An imported constant is also declared as an alias, because its module may be in the same
 * file.
 */
function collectImport({ path, local }: UseImport, node: SyntaxNode, collector: DeclarationCollector): void {
  collector.import({ module: path, local });
  const [name = '', owner, ...outerPath] = path.split('::').reverse();
  if (local === undefined || owner === undefined || !/^[A-Z][A-Z\d_]*$/.test(name)) return;
  if (outerPath.length > 0 && !/^(?:crate|self|super)/.test(path)) return;
  const value = createMember(createReference(owner, node.startIndex), name, node.startIndex);
  collector.declare({ name: local, ...scopeFinder.enclosingScope(node), value });
}

/**
 * Declares the variables of a pattern. `Some(topic)` binds the content of the option, and `(a, b)` binds the
 * elements.
 */
function declarePattern(
  pattern: SyntaxNode | undefined,
  type: SyntaxNode | undefined,
  value: Expression,
  node: SyntaxNode,
  collector: DeclarationCollector,
): void {
  switch (pattern?.type) {
    case 'identifier':
      collector.declare({
        name: pattern.text,
        ...scopeFinder.enclosingScope(node),
        type: readType(type),
        value,
      });
      break;
    case 'mut_pattern':
    case 'ref_pattern':
    case 'reference_pattern':
      declarePattern(childAt(pattern, -1), type, value, node, collector);
      break;
    case 'tuple_struct_pattern':
      declarePattern(childAt(pattern, 1), undefined, value, node, collector);
      break;
    case 'tuple_pattern':
      for (const [index, child] of namedChildren(pattern).entries())
        declarePattern(
          child,
          undefined,
          createMember(value, String(index), node.startIndex),
          node,
          collector,
        );
      break;
  }
}

/**
 * Declares the parameters of a function or closure. A closure gets its values from the enclosing call:
 * `topics.iter().map(|topic| …)`.
 */
function declareParameters(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const functionNode = node.parent;
  if (functionNode === undefined) return;
  const isClosure = functionNode.type === 'closure_expression';
  const variable =
    isClosure && functionNode.parent?.type === 'let_declaration' ? functionNode.parent : undefined;
  const functionName = isClosure ? childAt(variable, 'pattern')?.text : textAt(functionNode, 'name');
  const parameterNodes = namedChildren(node).filter(
    ({ type }) => type !== 'self_parameter' && type !== 'attribute_item',
  );
  for (const [index, child] of parameterNodes.entries())
    collector.declare({
      name: (field(child, 'pattern') ?? child).text.replace(patternSyntax, ''),
      ...toScopeRange(functionNode),
      type: readType(field(child, 'type')),
      value: isClosure ? getCallbackArgument(findEnclosingCall(functionNode, read), index) : undefined,
      parameter: functionName === undefined ? undefined : { functionName, index },
    });
}

/** The syntax around a parameter name. `&mut topic` and `State(topic)` both declare `topic`. */
const patternSyntax = /^(?:&|mut |ref )+|^(?:\w+::)*[A-Z]\w*\((?=\w+\)$)|\)$/g;

function declareFunction(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const tailExpression = findTailExpression(field(node, 'body'));
  const returnValues = readReturnValues(node, 'return_expression', scopeFinder, read);
  const scope = scopeFinder.enclosingScope(node);
  const type = readType(field(node, 'return_type'));
  const name = textAt(node, 'name');
  collector.declare({
    // `to_string` returns the text that `Display::fmt` writes.
    name: name === 'fmt' ? 'to_string' : name,
    ...scope,
    type: type === 'Self' ? (scope.owner ?? type) : type,
    value: createChoice(
      tailExpression === undefined ? returnValues : [read(tailExpression), ...returnValues],
    ),
    isFunction: true,
  });
}

/** Returns the expression at the end of a block. */
export function findTailExpression(block: SyntaxNode | undefined): SyntaxNode | undefined {
  const last = namedChildren(block).at(-1);
  if (last?.type !== 'expression_statement') return last;
  // The grammar parses a final `match … { … }` as a statement.
  return last.text.endsWith(';') ? undefined : childAt(last, 0);
}

/** Declares a field with file scope, because it is visible wherever its struct is. */
function declareStructField(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const owner = textAt(findAncestor(node, new Set(['struct_item'])), 'name');
  const type = readType(field(node, 'type'));
  if (owner !== '')
    collector.declare({
      name: textAt(node, 'name'),
      ...fileScope,
      owner,
      type,
      value: readAttributeDefault(node, read),
    });
}

/**
 * Reads `#[arg(default_value = "orders")]`, or `#[serde(default = "default_topic")]`, which refers to a
 * function.
 */
function readAttributeDefault(node: SyntaxNode, read: ReadExpression): Expression | undefined {
  for (const tokens of findAttributeTokens(node)) {
    const isKey = (text: string | undefined) =>
      text !== undefined && /^(?:default(?:_value(?:_t)?)?|serialize|to_string)$/.test(text);
    const keyIndex = tokens.findIndex(
      (token, index) => isKey(token?.text) && tokens[index + 1]?.type === '=',
    );
    if (keyIndex === -1) continue;
    const endIndex = tokens.findIndex(
      (token, index) => index > keyIndex && (token?.type === ',' || index === tokens.length - 1),
    );
    const value = readExpressionEndingAt(tokens, endIndex - 1, read);
    if (tokens[keyIndex]?.text !== 'default' || value.kind !== 'text') return value;
    const offset = node.startIndex;
    return functionNamePattern.test(value.value)
      ? createChoice([createCall(createReference(value.value, offset), [], offset)])
      : value;
  }
  return undefined;
}

/**
 * Matches a function name. In serde, `default = "…"` names a function, but in envconfig it is the value
 * itself.
 */
const functionNamePattern = /^(?:\w+::)*[a-z]\w*_\w*$/;

/** Returns the tokens of the attributes before a field or variant. */
function findAttributeTokens(node: SyntaxNode): readonly (readonly SyntaxNode[])[] {
  const attributes: (readonly SyntaxNode[])[] = [];
  for (let sibling = node.previous; sibling?.type === 'attribute_item'; sibling = sibling.previous) {
    for (const tokens of sibling.descendants(['token_tree'])) attributes.push(tokens.children);
  }
  return attributes;
}

/** Declares the values in `Settings { topic: "orders" }` as values of the struct's fields. */
function declareFieldValues(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const structLiteral = read(node);
  if (structLiteral.kind !== 'mapping' || structLiteral.type === undefined) return;
  for (const { key, value } of structLiteral.entries)
    collector.declare({ name: key, ...fileScope, owner: structLiteral.type, value });
}

/** Declares an enum variant. Its value comes from a strum attribute, if there is one. */
function declareVariant(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const owner = textAt(findAncestor(node, new Set(['enum_item'])), 'name');
  collector.declare({
    name: textAt(node, 'name'),
    ...fileScope,
    owner,
    type: owner,
    value: readAttributeDefault(node, read),
  });
}

/** Handles `lazy_static! { static ref TOPIC: String = …; }`. */
function declareLazyStatics(node: SyntaxNode, collector: DeclarationCollector, read: ReadExpression): void {
  const tokens = findChild(node, 'token_tree')?.children;
  if (tokens === undefined || !/(?:^|::)lazy_static$/.test(textAt(node, 0))) return;
  for (const [index, token] of tokens.entries()) {
    const name = tokens[index + 1];
    const end = tokens.findIndex((child, childIndex) => childIndex > index && child?.type === ';');
    if (token?.text !== 'ref' || name === undefined || end === -1) continue;
    collector.declare({
      name: name.text,
      ...scopeFinder.enclosingScope(node),
      value: readExpressionEndingAt(tokens, end - 1, read),
    });
  }
}

/** Returns the type of the enclosing `impl` or trait. */
export function findSelfType(node: SyntaxNode): string | undefined {
  const implNode = findAncestor(node, new Set(['impl_item', 'trait_item']));
  return (childAt(implNode, 'type') ?? childAt(implNode, 'name'))?.text.replace(/<.*$/s, '');
}

/** `&'a Arc<StreamConsumer>` → `StreamConsumer` */
function readType(node: SyntaxNode | undefined): string | undefined {
  if (node === undefined) return undefined;
  const dereferenced = node.text.replace(/^&(?:\s*'\w+)?\s*(?:mut\s+)?|^(?:dyn|impl)\s+/, '');
  const wrapped =
    /^(?:\w+::)*(?:State|Extension|Data|Arc|Rc|Box|Option|Result|Mutex|RwLock|Lazy|LazyLock|OnceCell|OnceLock)<(.*)>$/s.exec(
      dereferenced,
    )?.[1];
  return (
    wrapped?.replace(/^(?:Arc|Rc|Box|Mutex|RwLock)<(.*)>$/s, '$1').replace(/^(?:dyn|impl)\s+/, '') ??
    dereferenced
  );
}
