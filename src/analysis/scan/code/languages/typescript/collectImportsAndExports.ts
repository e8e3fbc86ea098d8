/** Reads the imports and exports of CommonJS and ES modules. `resolve/moduleExports.ts` connects them. */

import {
  assignedExports,
  type Declaration,
  type Expression,
  exportedProperties,
  expressionText,
  type Mapping,
  type MappingEntry,
  type ModuleBinding,
  spreadKey,
  toNameChain,
  unknownValue,
} from '../../program.ts';
import { createReference } from '../../syntax/expressionReaders.ts';
import type { DeclarationCollector, ReadExpression } from '../../syntax/languageSyntax.ts';
import { childAt, field, findChild, namedChildren, textAt } from '../../syntax/nodes.ts';
import { fileScope, type ScopeRange } from '../../syntax/scopeFinder.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';

const exportsObject = /^(?:module\.)?exports$/;

export function collectImport(node: SyntaxNode, collector: DeclarationCollector): void {
  const clause = findChild(node, 'import_clause') ?? findChild(node, 'import_require_clause');
  const specifier = (field(node, 'source') ?? childAt(clause, 'source'))?.text.slice(1, -1) ?? '';
  collector.import({ module: specifier });
  for (const child of namedChildren(clause)) {
    if (child.type === 'identifier') {
      const members = clause?.type === 'import_clause' ? ['default'] : [];
      collector.import({ module: specifier, local: child.text, binding: { specifier, members } });
    }
    if (child.type === 'namespace_import') bind(textAt(child, 0), { specifier, members: [] }, collector);
    for (const named of child.type === 'named_imports' ? namedChildren(child) : []) {
      const name = textAt(named, 'name');
      bind(field(named, 'alias')?.text ?? name, { specifier, members: [name] }, collector);
    }
  }
}

function bind(local: string | undefined, binding: ModuleBinding, collector: DeclarationCollector): void {
  collector.import({ module: [binding.specifier, ...binding.members].join('/'), local, binding });
}

/** Records the default export, aliased exports, `export =`, and re-exports from other files. */
export function collectExport(
  node: SyntaxNode,
  scope: ScopeRange,
  collector: DeclarationCollector,
  read: ReadExpression,
): void {
  const specifier = field(node, 'source')?.text.slice(1, -1);
  const value = field(node, 'value') ?? childAt(field(node, 'declaration'), 'name');
  if (node.children.some(({ type }) => type === 'default'))
    collector.declare({ name: 'default', ...scope, value: read(value) });
  if (node.children.some(({ type }) => type === '='))
    collector.declare({ name: assignedExports, ...fileScope, value: read(childAt(node, 0)) });
  const clause = findChild(node, 'export_clause');
  if (specifier !== undefined && clause === undefined)
    bind(childAt(findChild(node, 'namespace_export'), 0)?.text, { specifier, members: [] }, collector);
  for (const named of namedChildren(clause)) {
    const name = textAt(named, 'name');
    const local = field(named, 'alias')?.text ?? name;
    if (specifier !== undefined) bind(local, { specifier, members: [name] }, collector);
    else if (local !== name) collector.declare({ name: local, ...scope, value: read(field(named, 'name')) });
  }
}

/** Returns the binding of a `require`, of a dynamic import, or of a member of either. */
export function getRequiredBinding(node: SyntaxNode | undefined): ModuleBinding | undefined {
  if (node?.type === 'await_expression' || node?.type === 'parenthesized_expression')
    return getRequiredBinding(namedChildren(node)[0]);
  if (node?.type === 'member_expression') {
    const binding = getRequiredBinding(field(node, 'object'));
    return binding && { ...binding, members: [...binding.members, textAt(node, 'property')] };
  }
  if (node?.type !== 'call_expression' || !/^(?:require|import)$/.test(textAt(node, 'function')))
    return undefined;
  const argument = childAt(field(node, 'arguments'), 0);
  return argument?.type === 'string' ? { specifier: argument.text.slice(1, -1), members: [] } : undefined;
}

/** Returns a name for the result of `require('./topics')`, so that it resolves like an imported variable. */
export function getRequiredName(call: SyntaxNode): string | undefined {
  const specifier = getRequiredBinding(call)?.specifier;
  return specifier?.startsWith('.') ? `require(${specifier})` : undefined;
}

/** Records the imports in `require(…)`, and the exports in `Object.assign(exports, …)`. */
export function collectModuleCall(
  node: SyntaxNode,
  collector: DeclarationCollector,
  read: ReadExpression,
): void {
  const binding = getRequiredBinding(node);
  const local = getRequiredName(node);
  if (binding !== undefined) collector.import({ module: binding.specifier });
  if (binding !== undefined && local !== undefined) bind(local, binding, collector);
  if (exportsObject.test(childAt(field(node, 'arguments'), 0)?.text ?? '')) {
    const value = readMergedObject(read(node));
    if (value !== undefined) collector.declare({ name: exportedProperties, ...fileScope, value });
  }
}

/** Imports the variables of a name or a destructuring pattern. */
export function importPattern(
  pattern: SyntaxNode | undefined,
  binding: ModuleBinding,
  collector: DeclarationCollector,
): void {
  switch (pattern?.type) {
    case 'identifier':
    case 'shorthand_property_identifier_pattern':
      bind(pattern.text, binding, collector);
      break;
    case 'object_pattern':
      for (const child of namedChildren(pattern)) {
        const key = (field(child, 'key') ?? field(child, 'left') ?? child).text.replace(/^["']|["']$/g, '');
        const members = [...binding.members, key];
        importPattern(field(child, 'value') ?? child, { ...binding, members }, collector);
      }
      break;
    case 'assignment_pattern':
    case 'object_assignment_pattern':
      importPattern(field(pattern, 'left'), binding, collector);
      break;
  }
}

/** Returns `ORDERS` for `exports.ORDERS` or `module.exports['ORDERS']`. */
export function getExportedName(target: Expression): string | undefined {
  return target.kind === 'member' && exportsObject.test(expressionText(target.object))
    ? target.name
    : undefined;
}

/** Returns the declarations of an assignment to `module.exports` or to one of its properties. */
export function declareExports(
  target: Expression,
  assigned: ScopeRange & Pick<Declaration, 'value' | 'isFunction'>,
): readonly Declaration[] {
  const { value = unknownValue, from } = assigned;
  if (expressionText(target) === assignedExports)
    return [{ name: assignedExports, ...fileScope, value: readMergedObject(value) ?? value }];
  const name = getExportedName(target);
  if (name === undefined) return [];
  const entry = { key: name, value: toNameChain(value) ? value : createReference(name, from) };
  return [
    { name, ...assigned },
    { name: exportedProperties, ...fileScope, value: { kind: 'mapping', entries: [entry], offset: from } },
  ];
}

/** Reads `Object.assign(a, b)` as `{ ...a, ...b }`. */
function readMergedObject(call: Expression): Mapping | undefined {
  if (call.kind !== 'call' || expressionText(call.callee) !== 'Object.assign') return undefined;
  const entries = call.arguments.flatMap(({ value }): readonly MappingEntry[] => {
    if (exportsObject.test(expressionText(value))) return [];
    return value.kind === 'mapping'
      ? value.entries
      : [{ key: spreadKey, value: unknownValue, spread: value }];
  });
  return { kind: 'mapping', entries, offset: call.offset };
}
