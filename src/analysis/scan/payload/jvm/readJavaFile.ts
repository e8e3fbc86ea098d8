/** Reads the declarations of a Java file. */
import { childAt, findChild, namedChildren, textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { readModifiers } from './annotations.ts';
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
import { getSimpleName, parseType } from './jvmType.ts';

const classKinds = new Map<string, JvmClass['kind']>([
  ['class_declaration', 'class'],
  ['record_declaration', 'record'],
  ['interface_declaration', 'interface'],
  ['enum_declaration', 'enum'],
]);

export function readJavaFile(path: string, root: SyntaxNode): JvmClass {
  const imports = new Map<string, string>();
  const wildcardImports: string[] = [];
  for (const node of root.named.filter(({ type }) => type === 'import_declaration')) {
    const name = textAt(node, 0);
    if (findChild(node, 'asterisk') === undefined) imports.set(getSimpleName({ name }), name);
    else wildcardImports.push(name);
  }
  const packageName = textAt(findChild(root, 'package_declaration'), -1);
  const file = createFileClass({ path, isKotlin: false, packageName, imports, wildcardImports }, root);
  addMembers(file, root);
  return file;
}

function addMembers(owner: JvmClass, body: SyntaxNode | undefined): void {
  for (const node of namedChildren(body)) {
    const kind = classKinds.get(node.type);
    if (kind !== undefined) addClass(owner, node, kind);
    else if (node.type === 'method_declaration') owner.methods.push(readMethod(node, owner));
    else if (node.type === 'constructor_declaration') owner.constructors.push(readMethod(node, owner));
    else if (node.type === 'enum_body_declarations') addMembers(owner, node);
    else if (node.type === 'enum_constant')
      owner.constants.push({ ...readDeclaration(node), arguments: namedChildren(node.field('arguments')) });
    else if (/^(?:field|constant)_declaration$/.test(node.type))
      owner.fields.push(...readFields(node, owner));
  }
}

function addClass(outer: JvmClass, node: SyntaxNode, kind: JvmClass['kind']): void {
  if (listScopes(outer).length > maxClassDepth) return;
  const typeParameters = namedChildren(node.field('type_parameters')).map(
    (parameter) => findChild(parameter, 'type_identifier')?.text ?? '',
  );
  const declared = createClass({ ...readDeclaration(node), kind, file: outer.file, outer, typeParameters });
  declared.superclass = parseType(childAt(node.field('superclass'), 0)?.text, declared);
  const interfaces = node.field('interfaces') ?? findChild(node, 'extends_interfaces');
  for (const { text } of namedChildren(childAt(interfaces, 0))) {
    const type = parseType(text, declared);
    if (type !== undefined) declared.interfaces.push(type);
  }
  declared.fields.push(...readParameters(node, declared));
  addMembers(declared, node.field('body'));
  outer.classes.push(declared);
}

function readDeclaration(node: SyntaxNode): Declaration {
  return { name: textAt(node, 'name'), node, ...readModifiers(findChild(node, 'modifiers')) };
}

function readFields(node: SyntaxNode, owner: JvmClass): readonly JvmVariable[] {
  return node.fields('declarator').map((declarator) => ({
    ...readDeclaration(node),
    name: textAt(declarator, 'name'),
    type: parseType(textAt(node, 'type') + textAt(declarator, 'dimensions'), owner),
    initializer: declarator.field('value'),
  }));
}

function readParameters(node: SyntaxNode, owner: JvmClass): readonly JvmVariable[] {
  return namedChildren(node.field('parameters')).map((parameter) => ({
    ...readDeclaration(parameter),
    type: parseType(textAt(parameter, 'type'), owner),
  }));
}

function readMethod(node: SyntaxNode, owner: JvmClass): JvmMethod {
  return {
    ...readDeclaration(node),
    owner,
    parameters: readParameters(node, owner),
    returnType: parseType(node.field('type')?.text, owner),
    body: node.field('body'),
  };
}
