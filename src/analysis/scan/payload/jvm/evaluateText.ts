/** Evaluates the constant expressions in annotations and configuration code. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { findAnnotation, listValues } from './annotations.ts';
import type { ClassIndex } from './classIndex.ts';
import { readClassLiteral } from './expressions.ts';
import { getBinaryName, type JvmClass, listScopes } from './jvmClass.ts';

/** Constants can refer to each other in a cycle, or double their length at each step. */
const maxSteps = 200;
const classNameCall = /\.(?:get(?:Canonical|Type)?Name\(\)|name|canonicalName|qualifiedName)$/;

/**
 * Returns undefined if the value is not constant. A class literal gives the name of the class, and a field
 * with `@Value` gives its placeholder.
 */
export function evaluateText(
  expression: SyntaxNode | undefined,
  expressionScope: JvmClass,
  index: ClassIndex,
): string | undefined {
  let steps = 0;
  const evaluate = (node: SyntaxNode | undefined, scope: JvmClass): string | undefined => {
    if (node === undefined || ++steps > maxSteps) return undefined;
    const { type, text, named } = node;
    if (/^(?:-?\d[\d_.]*[lfd]?|true|false)$/i.test(text)) return text.replaceAll(/_|(?<=\d)[lfd]$/gi, '');
    if (type.endsWith('string_literal')) return readString(node);
    if (type === 'binary_expression' && node.children[1]?.type === '+') {
      const parts = named.map((part) => evaluate(part, scope));
      return parts.includes(undefined) ? undefined : parts.join('');
    }
    const literal = readClassLiteral(classNameCall.test(text) ? named[0] : node, scope);
    if (literal !== undefined) {
      const declared = index.resolve(literal);
      return declared ? getBinaryName(declared) : (scope.file.imports.get(literal.name) ?? literal.name);
    }
    for (const owner of /^[\w.]+$/.test(text) ? listOwners(text, scope, index) : []) {
      const field = owner.fields.find(({ name }) => name === text.split('.').at(-1));
      if (field !== undefined)
        return evaluate(listValues(findAnnotation(field, 'Value'), 'value')[0] ?? field.initializer, owner);
    }
    return undefined;
  };
  return evaluate(expression, expressionScope);
}

function readString({ named, text }: SyntaxNode): string | undefined {
  if (named.some(({ type }) => type === 'interpolation')) return undefined;
  return text.replaceAll(/^"+|(?<!\\)"+$/g, '').replaceAll(/\\([\\"'$])/g, '$1');
}

/** Returns the classes that can declare the constant. */
function listOwners(reference: string, scope: JvmClass, index: ClassIndex): readonly JvmClass[] {
  const { imports, wildcardImports } = scope.file;
  const qualifier = (imports.get(reference) ?? reference)
    .replace(/^this\./, '')
    .split('.')
    .slice(0, -1);
  const names = qualifier.length > 0 ? [qualifier.join('.').replace(/\.Companion$/, '')] : wildcardImports;
  const imported = names.flatMap((name) => index.resolve({ name, scope }) ?? []);
  return qualifier.length > 0 ? imported : [...listScopes(scope), ...imported];
}
