/** Helpers that read names, scopes, types and return values from C# syntax nodes. */

import { childAt, field, findChild, namedChildren } from '../../syntax/nodes.ts';
import { ScopeFinder } from '../../syntax/scopeFinder.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';

export const scopeFinder = new ScopeFinder({
  classes:
    'class_declaration struct_declaration interface_declaration record_declaration record_struct_declaration enum_declaration',
  functions:
    'method_declaration constructor_declaration local_function_statement lambda_expression anonymous_method_expression accessor_declaration',
  blocks: 'block for_statement foreach_statement using_statement switch_section compilation_unit',
});

/** Returns the name without type arguments: `GetValue<string>` → `GetValue`. */
export function readName(node: SyntaxNode | undefined): string {
  if (node === undefined) return '';
  if (node.type === 'qualified_name' || node.type === 'alias_qualified_name')
    return readName(field(node, 'name'));
  return node.text.replace(/\s*[<(].*$/s, '');
}

/** Returns the class of an attribute: `[SentTo("orders")]` → `SentToAttribute`. */
export function getAttributeClassName(attribute: SyntaxNode | undefined): string {
  return `${readName(childAt(attribute, 'name')).replace(/Attribute$/, '')}Attribute`;
}

/** Returns the declared type. A wrapper such as `IOptions<KafkaOptions>` is replaced by its type argument. */
export function readType(node: SyntaxNode | undefined): string | undefined {
  if (node === undefined || node.type === 'implicit_type') return undefined;
  const wrapperType =
    /^(?:Microsoft\.Extensions\.Options\.)?(?:IOptions(?:Monitor|Snapshot)?|Lazy)<(.*)>\??$/s;
  return wrapperType.exec(node.text)?.[1] ?? node.text;
}

/** Returns the node after the equals sign, which is the value of a variable or the default of a parameter. */
export function findInitializer(node: SyntaxNode): SyntaxNode | undefined {
  return namedChildren(node).find(isInitializer);
}

export function isInitializer(node: SyntaxNode): boolean {
  return node.previous?.type === '=';
}

/** Returns the block or expression body. An abstract method has none. */
export function findBody(node: SyntaxNode): SyntaxNode | undefined {
  return field(node, 'body') ?? findChild(node, 'arrow_expression_clause');
}

/** Returns the expression body or the `return` statements of a method, accessor or lambda. */
export function findReturnedNodes(node: SyntaxNode): readonly SyntaxNode[] {
  const body = findBody(node);
  if (body === undefined) return [];
  return body.type === 'block' ? node.descendants(['return_statement'], scopeFinder.functions) : [body];
}
