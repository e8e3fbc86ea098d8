/** Reduces a Java or Kotlin file to the plain data that decides in which applications its code runs. */
import { LineIndex } from '../../../base/text/lineIndex.ts';
import { SyntaxNode } from '../../scan/code/syntax/syntaxNode.ts';
import { type Annotation, readAnnotation } from '../../scan/payload/jvm/annotations.ts';
import { type Declaration, type JvmFile, listClasses } from '../../scan/payload/jvm/jvmClass.ts';
import { getSimpleName } from '../../scan/payload/jvm/jvmType.ts';
import { readJavaFile } from '../../scan/payload/jvm/readJavaFile.ts';
import { readKotlinFile } from '../../scan/payload/jvm/readKotlinFile.ts';
import type { SyntaxTree } from '../../scan/syntaxTree.ts';

export interface MemberAnnotation {
  readonly name: string;
  /** A class literal is its qualified name, and an exclusion is its words. A constant is undefined. */
  readonly attributes: ReadonlyMap<string, readonly (string | undefined)[]>;
}

/** A class or a method. The top level of a file is a class with an empty name. */
export interface JvmMember {
  readonly path: string;
  readonly packageName: string;
  readonly name: string;
  /** The class of a method. */
  readonly owner?: JvmMember;
  readonly firstLine: number;
  readonly lastLine: number;
  readonly annotations: readonly MemberAnnotation[];
  /** The simple names of a class's supertypes, or of a method's parameter types. */
  readonly types: readonly string[];
  readonly isOverride: boolean;
  /** The identifiers, without imports, scan filters, nested members and qualifiers of constants. */
  readonly words: ReadonlySet<string>;
  /** The types whose constructor or static method the code calls. */
  readonly createdTypes: ReadonlySet<string>;
}

/** Lists each class before its members. */
export function readJvmMembers(path: string, tree: SyntaxTree): readonly JvmMember[] {
  const root = (path.endsWith('.java') ? readJavaFile : readKotlinFile)(path, new SyntaxNode(tree));
  const lines = new LineIndex(tree.text);
  const describe = ({ name, node, annotations, modifiers }: Declaration, code: readonly SyntaxNode[]) => ({
    path,
    packageName: root.file.packageName,
    name,
    firstLine: lines.lineAt(node.startIndex),
    lastLine: lines.lineAt(node.endIndex),
    annotations: annotations.map((annotation) => describeAnnotation(annotation, root.file)),
    isOverride:
      modifiers.includes('override') || annotations.some((annotation) => annotation.name === 'Override'),
    ...readWords(code),
  });
  const classes = listClasses(root).flatMap((declared): readonly JvmMember[] => {
    const { annotations, fields, constructors, superclass, interfaces, methods } = declared;
    const included = annotations.filter(
      ({ name }) => !/^(?:ComponentScan|SpringBootApplication|Conditional)/.test(name),
    );
    const code = [...included, ...fields, ...constructors].map(({ node }) => node);
    const owner = {
      ...describe(declared, code),
      types: interfaces.concat(superclass ?? []).map(getSimpleName),
    };
    return [
      owner,
      ...methods.map((method) => ({
        ...describe(method, method.body ? [method.body] : []),
        owner,
        types: method.parameters.flatMap(({ type }) => type ?? []).map(getSimpleName),
      })),
    ];
  });
  const annotationTypes = root.node.named
    .filter(({ type }) => type === 'annotation_type_declaration')
    .map((node) => {
      const annotations = node.descendants(['annotation', 'marker_annotation']).map(readAnnotation);
      return {
        ...describe({ name: node.field('name')?.text ?? '', node, annotations, modifiers: [] }, [node]),
        types: [],
      };
    });
  // A substring keeps its whole text in memory. The clone does not.
  return structuredClone([...classes, ...annotationTypes]);
}

function readWords(code: readonly SyntaxNode[]): Pick<JvmMember, 'words' | 'createdTypes'> {
  const identifiers = code.flatMap((part) => part.descendants(['identifier', 'type_identifier']));
  const toTexts = (nodes: readonly SyntaxNode[]) => new Set(nodes.map(({ text }) => text));
  return {
    words: toTexts(identifiers.filter((node) => !isConstantQualifier(node))),
    createdTypes: toTexts(identifiers.filter(isCreatedType)),
  };
}

function isConstantQualifier({ next }: SyntaxNode): boolean {
  return next?.type === '.' && /^[A-Z][A-Z\d_]+$/.test(next.next?.text ?? '');
}

function isCreatedType(node: SyntaxNode): boolean {
  if (!/^[A-Z]/.test(node.text) || isConstantQualifier(node)) return false;
  const { parent } = node;
  // Only Java has a node for type names. Kotlin wraps an identifier in `user_type`.
  if (node.type === 'type_identifier')
    return [parent, parent?.parent].some((outer) => outer?.type === 'object_creation_expression');
  return parent?.type !== 'user_type' && node.next?.next?.text !== 'class';
}

function describeAnnotation({ name, attributes }: Annotation, file: JvmFile): MemberAnnotation {
  const readValue = ({ text }: SyntaxNode): string | undefined => {
    const type = /^(\w+)(?:\.|::)class$/.exec(text)?.[1];
    if (type !== undefined) return file.imports.get(type) ?? `${file.packageName}.${type}`;
    return /^(?:"[^"$]*"|true|false)$/.test(text) ? text.replaceAll('"', '') : undefined;
  };
  const readValues = (key: string, nodes: readonly SyntaxNode[]) => {
    if (!key.startsWith('exclude')) return nodes.map(readValue);
    return nodes.flatMap(({ text }) => text.match(/\w+/g) ?? []);
  };
  return { name, attributes: new Map([...attributes].map(([key, nodes]) => [key, readValues(key, nodes)])) };
}

export function listValues(
  { attributes }: MemberAnnotation,
  ...names: string[]
): readonly (string | undefined)[] {
  return names.flatMap((name) => attributes.get(name) ?? []);
}
