/** What C#'s nodes are called by, where they are at home, and what functions give back. */
import type { SyntaxNode } from './knownNode.ts';
import { childAt, field, findChild, namedChildren } from './nodes.ts';
import { ScopeFinder } from './places.ts';

export const scopeFinder = new ScopeFinder({
  classes:
    'class_declaration struct_declaration interface_declaration record_declaration record_struct_declaration enum_declaration',
  functions:
    'method_declaration constructor_declaration local_function_statement lambda_expression anonymous_method_expression accessor_declaration',
  blocks: 'block for_statement foreach_statement using_statement switch_section compilation_unit',
});

/** The name without type arguments: `GetValue<string>` → `GetValue`. */
export function readName(node: SyntaxNode | undefined): string {
  if (node === undefined) return '';
  if (node.type === 'qualified_name' || node.type === 'alias_qualified_name')
    return readName(field(node, 'name'));
  return node.text.replace(/\s*[<(].*$/s, '');
}

/** `[SentTo("orders")]` is of the class `SentToAttribute`. */
export function getAttributeClassName(attribute: SyntaxNode | undefined): string {
  return `${readName(childAt(attribute, 'name')).replace(/Attribute$/, '')}Attribute`;
}

/** `IOptions<KafkaOptions>` goes by the type of what it holds. */
export function readType(node: SyntaxNode | undefined): string | undefined {
  if (node === undefined || node.type === 'implicit_type') return undefined;
  const wrapperType =
    /^(?:Microsoft\.Extensions\.Options\.)?(?:IOptions(?:Monitor|Snapshot)?|Lazy)<(.*)>\??$/s;
  return wrapperType.exec(node.text)?.[1] ?? node.text;
}

/** What stands behind an equals sign: the value of a variable, the default of a parameter. */
export function findInitializer(node: SyntaxNode): SyntaxNode | undefined {
  return namedChildren(node).find(isInitializer);
}

export function isInitializer(node: SyntaxNode): boolean {
  return node.previous?.type === '=';
}

/** A block, or an expression behind an arrow; an abstract method has none. */
export function findBody(node: SyntaxNode): SyntaxNode | undefined {
  return field(node, 'body') ?? findChild(node, 'arrow_expression_clause');
}

/**
 * What a method, an accessor or a lambda gives back: an expression body, or what its `return` statements say.
 */
export function findReturnedNodes(node: SyntaxNode): readonly SyntaxNode[] {
  const body = findBody(node);
  if (body === undefined) return [];
  return body.type === 'block' ? node.descendants(['return_statement'], scopeFinder.functions) : [body];
}
