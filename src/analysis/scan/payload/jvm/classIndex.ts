/** Finds the declarations of Java and Kotlin types and constants in the workspace. It serves one request. */
import type { CodeLocation } from '../../../../formats/messages/shape/declaredPayload.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import type { SourceWorkspace } from '../payloadType.ts';
import { getBinaryName, isAbstract, type JvmClass, listClasses, listScopes } from './jvmClass.ts';
import { bindType, getSimpleName, type JvmType } from './jvmType.ts';
import { readJavaFile } from './readJavaFile.ts';
import { readKotlinFile } from './readKotlinFile.ts';

const jvmSourcePattern = /\.(?:java|kt)$/;
const maxAncestors = 16;
const maxCandidates = 30;
const languageTypePattern = /^(?:String|Int|Integer|Long|Double|Boolean|Any|Object)$/;
const libraryPattern =
  /^(?:javax?|jakarta|kotlinx?|org\.springframework|org\.apache\.kafka|reactor|com\.fasterxml|lombok)\./;

/** A class with the arguments of its type parameters. */
export interface BoundClass {
  readonly declared: JvmClass;
  readonly arguments: readonly JvmType[];
}

export class ClassIndex {
  readonly workspace: SourceWorkspace;
  /** The file of the request. If several modules declare a class, the nearest one is used. */
  readonly #origin: string;
  readonly #files = new Map<string, JvmClass | undefined>();
  readonly #classes = new Map<string, JvmClass | undefined>();

  constructor(workspace: SourceWorkspace, origin: string) {
    this.workspace = workspace;
    this.#origin = origin;
  }

  readFile(path: string): JvmClass | undefined {
    if (!this.#files.has(path)) {
      const root = this.workspace.parse(path);
      this.#files.set(path, root && (path.endsWith('.kt') ? readKotlinFile : readJavaFile)(path, root));
    }
    return this.#files.get(path);
  }

  locate({ file }: JvmClass, node: SyntaxNode): CodeLocation {
    return { path: file.path, line: this.workspace.getLine(file.path, node) };
  }

  /** Returns the files that contain an identifier and match a pattern. It parses only those. */
  findFiles(identifier: string, textPattern: RegExp, accepts = (_path: string) => true): readonly JvmClass[] {
    return this.workspace
      .findMentions(this.#origin, jvmSourcePattern, identifier)
      .filter((path) => accepts(path) && textPattern.test(this.workspace.read(path) ?? ''))
      .flatMap((path) => this.readFile(path) ?? []);
  }

  /** Follows the scoping rules: enclosing classes, imports, the package, and then wildcard imports. */
  resolve({ name, scope }: Pick<JvmType, 'name' | 'scope'>): JvmClass | undefined {
    const [first = '', ...rest] = name.split('.');
    for (const outer of listScopes(scope)) {
      const local = outer.name === first ? outer : outer.classes.find((inner) => inner.name === first);
      if (local !== undefined) return findNested(local, rest);
    }
    const { imports, packageName, wildcardImports } = scope.file;
    if (languageTypePattern.test(name)) return undefined;
    const imported = imports.get(first);
    if (imported !== undefined) return this.findClass([imported, ...rest].join('.'));
    if (/^[a-z]/.test(first) && rest.length > 0) return this.findClass(name);
    for (const prefix of [packageName, ...wildcardImports]) {
      const found = this.findClass(prefix === '' ? name : `${prefix}.${name}`);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  findClass(qualifiedName: string): JvmClass | undefined {
    if (!this.#classes.has(qualifiedName)) this.#classes.set(qualifiedName, this.#search(qualifiedName));
    return this.#classes.get(qualifiedName);
  }

  /** Returns the class, its superclasses and its interfaces, nearest first. */
  listAncestors(start: BoundClass): readonly BoundClass[] {
    const ancestors = [start];
    for (const { declared, arguments: typeArguments } of ancestors) {
      for (const type of [declared.superclass ?? [], declared.interfaces].flat()) {
        const parent = this.resolve(type);
        const isNew = parent !== undefined && !ancestors.some((known) => known.declared === parent);
        if (isNew && ancestors.length < maxAncestors)
          ancestors.push({ declared: parent, arguments: bindType(type, declared, typeArguments).arguments });
      }
    }
    return ancestors;
  }

  /** Returns the concrete classes that extend or implement a class. */
  listSubclasses(base: JvmClass): readonly JvmClass[] {
    const found = new Set([base]);
    for (const parent of found) {
      if (!isAbstract(parent) || !/^\w+$/.test(parent.name)) continue;
      const pattern = new RegExp(
        `(?:\\b(?:extends|implements)\\s[^{;]{0,200}|[\\s)]:\\s*)\\b${parent.name}\\b`,
      );
      for (const candidate of this.findFiles(parent.name, pattern).flatMap(listClasses)) {
        const isChild = [candidate.superclass ?? [], candidate.interfaces]
          .flat()
          .some((type) => getSimpleName(type) === parent.name && this.resolve(type) === parent);
        if (isChild && candidate.kind !== 'alias') found.add(candidate);
      }
    }
    return [...found].filter((declared) => !isAbstract(declared));
  }

  /** Any part with a capital can be the top-level class, because some packages have capitals too. */
  #search(qualifiedName: string): JvmClass | undefined {
    if (libraryPattern.test(qualifiedName)) return undefined;
    const parts = qualifiedName.split(/[.$]/);
    for (const [position, part] of parts.entries()) {
      const found = /^[A-Z]\w*$/.test(part) ? this.#searchInFiles(parts, position) : undefined;
      if (found !== undefined) return found;
    }
    return undefined;
  }

  #searchInFiles(parts: readonly string[], topPosition: number): JvmClass | undefined {
    const topName = parts[topPosition] ?? '';
    const declaration = new RegExp(`\\b(?:class|interface|enum|record|object|typealias)\\s+${topName}\\b`);
    const packageName = parts.slice(0, topPosition).join('.');
    for (const path of this.#listCandidates(topName, packageName)) {
      const text = this.workspace.read(path) ?? '';
      if (!text.replaceAll('`', '').includes(packageName) || !declaration.test(text)) continue;
      const file = this.readFile(path);
      const found = (file === undefined ? [] : listClasses(file)).find(
        (declared) => getBinaryName(declared).replaceAll('$', '.') === parts.join('.'),
      );
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /**
   * A Kotlin class can be in a file of any name. So can a Java class that is not public, which is rare. The
   * file name and the folder show which of the files that mention a class probably declares it.
   */
  #listCandidates(className: string, packageName: string): readonly string[] {
    const paths = this.workspace.findMentions(
      this.#origin,
      new RegExp(`(?:^|/)${className}\\.java$|\\.kt$`),
      className,
    );
    const sameNameFiles = paths.filter((path) => `/${path}`.includes(`/${className}.`));
    const inPackage = paths.filter((path) => path.split('/').at(-2) === getSimpleName({ name: packageName }));
    return [
      ...new Set([...sameNameFiles, ...inPackage.slice(0, maxCandidates), ...paths.slice(0, maxCandidates)]),
    ];
  }
}

/** Returns true for a type of the JDK or a framework, which has no ancestor in the workspace. */
export function isLibraryType({ name, scope }: JvmType): boolean {
  return libraryPattern.test(scope.file.imports.get(name) ?? name);
}

function findNested(outer: JvmClass, names: readonly string[]): JvmClass | undefined {
  let found: JvmClass | undefined = outer;
  for (const name of names) found = found?.classes.find((inner) => inner.name === name);
  return found;
}
