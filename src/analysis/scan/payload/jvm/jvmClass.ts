/** The declarations of a Java or Kotlin file, in one form for both languages. */
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { Annotation } from './annotations.ts';
import type { JvmType } from './jvmType.ts';

export interface JvmFile {
  readonly path: string;
  readonly isKotlin: boolean;
  readonly packageName: string;
  /** The imported qualified names, by their name in the file. */
  readonly imports: ReadonlyMap<string, string>;
  /** The packages and classes whose members are all imported. */
  readonly wildcardImports: readonly string[];
}

export interface Declaration {
  readonly name: string;
  readonly node: SyntaxNode;
  readonly annotations: readonly Annotation[];
  readonly modifiers: readonly string[];
}

/** A field, a property or a parameter. */
export interface JvmVariable extends Declaration {
  readonly type: JvmType | undefined;
  readonly initializer?: SyntaxNode | undefined;
}

export interface JvmMethod extends Declaration {
  readonly owner: JvmClass;
  readonly parameters: readonly JvmVariable[];
  readonly returnType: JvmType | undefined;
  readonly body: SyntaxNode | undefined;
}

export interface EnumConstant extends Declaration {
  readonly arguments: readonly SyntaxNode[];
}

/** A class, or a file with its top-level declarations. An alias has its target as `superclass`. */
export interface JvmClass extends Declaration {
  readonly kind: 'file' | 'class' | 'record' | 'interface' | 'enum' | 'alias';
  readonly file: JvmFile;
  readonly outer: JvmClass | undefined;
  readonly typeParameters: readonly string[];
  superclass?: JvmType | undefined;
  readonly interfaces: JvmType[];
  readonly fields: JvmVariable[];
  readonly methods: JvmMethod[];
  readonly constructors: JvmMethod[];
  readonly constants: EnumConstant[];
  readonly classes: JvmClass[];
}

/** Classes that are nested more deeply are skipped. */
export const maxClassDepth = 8;

/** Returns a class without members. The members' types need the class as their scope. */
export function createClass(
  header: Declaration & Pick<JvmClass, 'kind' | 'file' | 'outer' | 'typeParameters'>,
): JvmClass {
  return { ...header, interfaces: [], fields: [], methods: [], constructors: [], constants: [], classes: [] };
}

export function createFileClass(file: JvmFile, node: SyntaxNode): JvmClass {
  const declaration = { name: '', node, annotations: [], modifiers: [] };
  return createClass({ ...declaration, kind: 'file', file, outer: undefined, typeParameters: [] });
}

/** Returns the class and all classes inside it, outermost first. */
export function listClasses(root: JvmClass): readonly JvmClass[] {
  return [root, ...root.classes.flatMap(listClasses)];
}

export function listMethods(root: JvmClass): readonly JvmMethod[] {
  return listClasses(root).flatMap(({ methods }) => methods);
}

/** Returns the class, the classes around it, and its file. */
export function listScopes(inner: JvmClass): readonly JvmClass[] {
  return inner.outer === undefined ? [inner] : [inner, ...listScopes(inner.outer)];
}

/** Returns the name that `Class.getName()` returns, such as `shop.Event$Created`. */
export function getBinaryName({ name, outer, file }: JvmClass): string {
  if (outer !== undefined && outer.kind !== 'file') return `${getBinaryName(outer)}$${name}`;
  return file.packageName === '' ? name : `${file.packageName}.${name}`;
}

export function isAbstract({ kind, modifiers }: JvmClass): boolean {
  return kind === 'interface' || modifiers.includes('abstract') || modifiers.includes('sealed');
}
