/** What C#'s nodes are called by, where they are at home, and what functions give back. */
import type { KnownNode } from './knownNode.ts';
import { childOf, field, named, part } from './nodes.ts';
import { Places } from './places.ts';

export const places = new Places({
  classes:
    'class_declaration struct_declaration interface_declaration record_declaration record_struct_declaration enum_declaration',
  functions:
    'method_declaration constructor_declaration local_function_statement lambda_expression anonymous_method_expression accessor_declaration',
  blocks: 'block for_statement foreach_statement using_statement switch_section compilation_unit',
});

/** The name without type arguments: `GetValue<string>` → `GetValue`. */
export function nameOf(node: KnownNode | undefined): string {
  if (node === undefined) return '';
  if (node.type === 'qualified_name' || node.type === 'alias_qualified_name')
    return nameOf(field(node, 'name'));
  return node.text.replace(/\s*[<(].*$/s, '');
}

/** `[SentTo("orders")]` is of the class `SentToAttribute`. */
export function attributeClass(attribute: KnownNode | undefined): string {
  return `${nameOf(part(attribute, 'name')).replace(/Attribute$/, '')}Attribute`;
}

/** `IOptions<KafkaOptions>` goes by the type of what it holds. */
export function typeOf(node: KnownNode | undefined): string | undefined {
  if (node === undefined || node.type === 'implicit_type') return undefined;
  const held = /^(?:Microsoft\.Extensions\.Options\.)?(?:IOptions(?:Monitor|Snapshot)?|Lazy)<(.*)>\??$/s;
  return held.exec(node.text)?.[1] ?? node.text;
}

/** What stands behind an equals sign: the value of a variable, the default of a parameter. */
export function assignedTo(node: KnownNode): KnownNode | undefined {
  return named(node).find(isAssigned);
}

export function isAssigned(node: KnownNode): boolean {
  return node.previous?.type === '=';
}

/** A block, or an expression behind an arrow; an abstract method has none. */
export function bodyOf(node: KnownNode): KnownNode | undefined {
  return field(node, 'body') ?? childOf(node, 'arrow_expression_clause');
}

/**
 * What a method, an accessor or a lambda gives back: an expression body, or what its `return` statements say.
 */
export function returnedBy(node: KnownNode): readonly KnownNode[] {
  const body = bodyOf(node);
  if (body === undefined) return [];
  return body.type === 'block' ? node.descendants(['return_statement'], places.functions) : [body];
}
