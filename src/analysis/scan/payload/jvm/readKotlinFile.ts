/** Reads the declarations of a Kotlin file. */
import { childAt, findChild, namedChildren, textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { type Annotation, readAnnotation, readModifiers } from './annotations.ts';
import { listArguments } from './expressions.ts';
import {
  createClass,
  createFileClass,
  type Declaration,
  type JvmClass,
  type JvmMethod,
  type JvmVariable,
  listScopes,
  maxClassDepth,
} from './jvmClass.ts';
import { getSimpleName, type JvmType, parseType } from './jvmType.ts';

export function readKotlinFile(path: string, root: SyntaxNode): JvmClass {
  const imports = new Map<string, string>();
  const wildcardImports: string[] = [];
  for (const node of root.named.filter(({ type }) => type === 'import')) {
    const name = textAt(node, 0);
    if (/\*;?$/.test(node.text)) wildcardImports.push(name);
    else imports.set(childAt(node, 1)?.text ?? getSimpleName({ name }), name);
  }
  const packageName = textAt(findChild(root, 'package_header'), 0);
  const file = createFileClass({ path, isKotlin: true, packageName, imports, wildcardImports }, root);
  addMembers(file, root);
  return file;
}

function addMembers(owner: JvmClass, body: SyntaxNode | undefined): void {
  for (const node of namedChildren(body)) {
    if (/^(?:class_declaration|object_declaration|type_alias)$/.test(node.type)) addClass(owner, node);
    else if (node.type === 'annotated_expression') addMisparsedClass(owner, node);
    else if (node.type === 'function_declaration') owner.methods.push(readMethod(node, owner));
    else if (node.type === 'secondary_constructor') owner.constructors.push(readMethod(node, owner));
    else if (node.type === 'property_declaration') owner.fields.push(readProperty(node, owner));
    else if (node.type === 'companion_object') addMembers(owner, findChild(node, 'class_body'));
    else if (node.type === 'enum_entry')
      owner.constants.push({ ...readDeclaration(node), arguments: listArguments(node) });
  }
}

function addClass(outer: JvmClass, node: SyntaxNode): void {
  if (listScopes(outer).length > maxClassDepth) return;
  const declaration = readDeclaration(node);
  const typeParameters = namedChildren(findChild(node, 'type_parameters')).map(readName);
  const kind = getKind(declaration);
  const declared = createClass({ ...declaration, kind, file: outer.file, outer, typeParameters });
  if (kind === 'alias') declared.superclass = readType(node, declared);
  for (const specifier of namedChildren(findChild(node, 'delegation_specifiers'))) {
    const invocation = findChild(specifier, 'constructor_invocation');
    const type = readType(invocation ?? findChild(specifier, 'explicit_delegation') ?? specifier, declared);
    if (invocation !== undefined) declared.superclass = type;
    else if (type !== undefined) declared.interfaces.push(type);
  }
  const primary = findChild(node, 'primary_constructor');
  if (primary !== undefined) {
    const parameters = namedChildren(findChild(primary, 'class_parameters')).map((parameter) => ({
      ...readDeclaration(parameter),
      type: readType(parameter, declared),
      initializer: findInitializer(parameter),
    }));
    declared.constructors.push({ ...readMethod(primary, declared), parameters });
    declared.fields.push(...parameters);
  }
  addMembers(declared, findChild(node, 'class_body') ?? findChild(node, 'enum_class_body'));
  outer.classes.push(declared);
}

function getKind({ node, modifiers }: Declaration): JvmClass['kind'] {
  if (node.type === 'type_alias') return 'alias';
  if (modifiers.includes('enum')) return 'enum';
  return node.children.some(({ type }) => type === 'interface') ? 'interface' : 'class';
}

function readName(node: SyntaxNode | undefined): string {
  return findChild(node, 'identifier')?.text.replaceAll('`', '') ?? '';
}

function readDeclaration(node: SyntaxNode): Declaration {
  const { annotations, modifiers } = readModifiers(findChild(node, 'modifiers'));
  const detached = readAnnotatedExpression(node.previous);
  const isStatic = node.parent?.parent?.type === 'companion_object';
  return {
    name: readName(node),
    node,
    annotations:
      detached.operand?.type === 'parenthesized_expression'
        ? [...detached.annotations, ...annotations]
        : annotations,
    modifiers: isStatic ? [...modifiers, 'static'] : modifiers,
  };
}

/** The grammar can parse `@A sealed class Event { … }` as an infix call of `class`, with a lambda. */
function addMisparsedClass(outer: JvmClass, node: SyntaxNode): void {
  const { annotations, operand } = readAnnotatedExpression(node);
  const parts = operand?.type === 'infix_expression' ? operand.named : [];
  const hasModifier = !/^(?:class|interface)$/.test(parts[0]?.text ?? '');
  const [modifier, keyword, rest, body] = hasModifier ? parts : [undefined, ...parts];
  const kind = keyword?.text;
  if ((kind !== 'class' && kind !== 'interface') || listScopes(outer).length > maxClassDepth) return;
  const name = /^\w+/.exec(rest?.text ?? '')?.[0] ?? '';
  const declaration = { name, node, annotations, modifiers: [modifier?.text ?? ''] };
  const declared = createClass({ ...declaration, kind, file: outer.file, outer, typeParameters: [] });
  addMembers(declared, body ?? childAt(findChild(rest, 'annotated_lambda'), 0));
  outer.classes.push(declared);
}

/**
 * The grammar can parse the annotations of a top-level class as a statement. The argument of the last one
 * then becomes an expression in parentheses.
 */
function readAnnotatedExpression(statement: SyntaxNode | undefined) {
  const annotations: Annotation[] = [];
  let operand = statement;
  while (operand?.type === 'annotated_expression' && operand.named[0] !== undefined) {
    const annotation = readAnnotation(operand.named[0]);
    operand = childAt(operand, -1);
    const values = operand?.type === 'parenthesized_expression' ? operand.named : undefined;
    annotations.push(values ? { ...annotation, attributes: new Map([['value', values]]) } : annotation);
  }
  return { annotations, operand };
}

function readType(node: SyntaxNode | undefined, scope: JvmClass): JvmType | undefined {
  const type = namedChildren(node).findLast((child) => /^(?:user|nullable|function)_type$/.test(child.type));
  return parseType(type?.text, scope);
}

function findInitializer(node: SyntaxNode): SyntaxNode | undefined {
  return node.children.find(({ type }) => type === '=')?.next;
}

/** A property without a backing field gets the modifier `computed`. */
function readProperty(node: SyntaxNode, owner: JvmClass): JvmVariable {
  const declaration = readDeclaration(node);
  const variable = findChild(node, 'variable_declaration');
  const initializer = findInitializer(node);
  const isComputed =
    initializer === undefined && /^(?:getter|property_delegate)$/.test(childAt(node, -1)?.type ?? '');
  return {
    ...declaration,
    name: readName(variable),
    modifiers: isComputed ? [...declaration.modifiers, 'computed'] : declaration.modifiers,
    type: readType(variable, owner) ?? parseType(inferLiteralType(initializer?.text ?? ''), owner),
    initializer,
  };
}

function inferLiteralType(text: string): string | undefined {
  if (text.startsWith('"')) return 'String';
  if (/^(?:true|false)$/.test(text)) return 'Boolean';
  if (/^-?\d+\.\d/.test(text)) return 'Double';
  return /^-?\d/.test(text) ? 'Long' : undefined;
}

function readMethod(node: SyntaxNode, owner: JvmClass): JvmMethod {
  const parameters = namedChildren(findChild(node, 'function_value_parameters'))
    .filter(({ type }) => type === 'parameter')
    .map((parameter) => ({
      name: readName(parameter),
      node: parameter,
      ...readModifiers(parameter.previous?.type === 'parameter_modifiers' ? parameter.previous : undefined),
      type: readType(parameter, owner),
    }));
  const body = findChild(node, 'function_body');
  // `fun orders() = Consumer<Order> { … }`
  const inferredType = /^=\s*(\w+<[^{(]+>)\s*[{(]/.exec(body?.text ?? '')?.[1];
  const returnType = readType(node, owner) ?? parseType(inferredType, owner);
  return { ...readDeclaration(node), owner, parameters, returnType, body };
}
