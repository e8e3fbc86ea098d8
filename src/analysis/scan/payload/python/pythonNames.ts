/** Resolves Python names to their declarations, through scopes, imports, packages and attributes. */
import { findAncestor, findChild, textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import {
  type Constant,
  classTypes,
  functionTypes,
  getKeywordArgument,
  getLastName,
  listChildren,
  listParameters,
  readAlternatives,
  readCall,
  readLiteral,
  unwrap,
} from '../dynamic/expressions.ts';
import { escapePattern, getRoot, joinPath, listFolders, type Sources } from '../dynamic/sources.ts';

const statementTypes = [
  'assignment',
  'class_definition',
  'function_definition',
  'type_alias_statement',
  'import_statement',
  'import_from_statement',
];
const scopeTypes: ReadonlySet<string> = new Set([...classTypes, ...functionTypes]);
const qualifiedName = /^\w+(?:\.\w+)*$/;
/** These are never searched in the workspace, where an unrelated file can have the same name. */
const libraryModule =
  /^(?:typing|typing_extensions|abc|collections|dataclasses|datetime|decimal|enum|json|os|uuid|pydantic|faust|faststream|kafka)(?:\.|$)/;

export class PythonNames {
  readonly #sources: Sources;
  readonly #statements = new Map<SyntaxNode, readonly SyntaxNode[]>();
  readonly #modules = new Map<string, string | undefined>();

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  /** @param name replaces the text of the node, as for a name in a quoted annotation */
  resolve(node: SyntaxNode, name = unwrap(node).text): SyntaxNode | undefined {
    if (!qualifiedName.test(name)) return undefined;
    const [first = '', ...members] = name.split('.');
    return this.#sources.step(() => {
      if (first === 'self' || first === 'cls')
        return this.#findMembers(findAncestor(node, classTypes), members);
      for (let scope: SyntaxNode | undefined = node; scope !== undefined; scope = scope.parent) {
        if (scope.parent !== undefined && !scopeTypes.has(scope.type)) continue;
        const found = this.#findInScope(scope, [first, ...members], node);
        if (found !== undefined) return found;
      }
      return undefined;
    });
  }

  /** Returns the last part of a name, or its original if it is imported with `as`. */
  getOriginalName(node: SyntaxNode, name = node.text): string {
    const imports = this.#listStatements(getRoot(node)).flatMap((statement) => statement.fields('name'));
    const aliased = imports.find((entry) => textAt(entry, 'alias') === name);
    return (aliased?.field('name')?.text ?? name).split('.').at(-1) ?? '';
  }

  /** Returns the value of a variable, or the expression itself. */
  getValue(node: SyntaxNode): SyntaxNode {
    const declaration = this.resolve(node);
    const value = declaration?.type === 'assignment' ? declaration.field('right') : undefined;
    return (value && this.#sources.step(() => this.getValue(value))) ?? declaration ?? unwrap(node);
  }

  readConstant(node: SyntaxNode | undefined): Constant | undefined {
    if (node === undefined) return undefined;
    const value = this.getValue(node);
    const call = readCall(value);
    let inner = readAlternatives(value)?.at(-1);
    if (value.type === 'attribute' && getLastName(value) === 'value') inner = value.field('object');
    if (call?.name === 'Field') inner = getKeywordArgument(call, 'default') ?? call.values[0];
    if (call?.name === 'getenv' || call?.callee.text.endsWith('environ.get')) inner = call.values[1];
    return inner ? this.#sources.step(() => this.readConstant(inner)) : readLiteral(value);
  }

  findFunction(node: SyntaxNode): SyntaxNode | undefined {
    const value = this.getValue(node);
    return functionTypes.has(value.type) ? value : undefined;
  }

  #listStatements(scope: SyntaxNode): readonly SyntaxNode[] {
    const statements =
      this.#statements.get(scope) ??
      scope.descendants(statementTypes, scopeTypes).filter((node) => node !== scope);
    this.#statements.set(scope, statements);
    return statements;
  }

  #findInScope(scope: SyntaxNode, parts: readonly string[], user?: SyntaxNode): SyntaxNode | undefined {
    const [name = '', ...members] = parts;
    const statements = this.#listStatements(scope);
    // In `date: date`, the field does not hide the type.
    const isVisible = (statement: SyntaxNode) =>
      !user || scope.type !== 'class_definition' || statement.endIndex <= user.startIndex;
    const declared = statements.filter(
      (statement) => getDeclaredName(statement) === name && isVisible(statement),
    );
    const own =
      declared.findLast(({ endIndex }) => !user || endIndex <= user.startIndex) ??
      listParameters(scope).find(({ pattern }) => pattern.text === name)?.node ??
      declared[0];
    if (own !== undefined) return this.#findMembers(own, members);
    for (const statement of statements.filter(({ type }) => type.startsWith('import'))) {
      const found = this.#findInImport(statement, parts);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  #findInImport(statement: SyntaxNode, parts: readonly string[]): SyntaxNode | undefined {
    const [name, ...members] = parts;
    const from = textAt(statement, 'module_name');
    const dots = /^\.*/.exec(from)?.[0] ?? '';
    const prefix = from.split('.').filter((part) => part !== '');
    const importer = this.#sources.getPath(statement);
    if (findChild(statement, 'wildcard_import'))
      return this.#findQualified(importer, dots, [...prefix, ...parts]);
    for (const entry of statement.fields('name')) {
      const original = (entry.field('name') ?? entry).text.split('.');
      if (textAt(entry, 'alias') === name)
        return this.#findQualified(importer, dots, [...prefix, ...original, ...members]);
      if (entry.type === 'dotted_name' && original[0] === name)
        return this.#findQualified(importer, dots, [...prefix, ...parts]);
    }
    return undefined;
  }

  /** Any leading parts of the name can be the module, so the longest module is tried first. */
  #findQualified(importer: string, dots: string, parts: readonly string[]): SyntaxNode | undefined {
    for (let length = parts.length - 1; length >= (dots === '' ? 1 : 0); length--) {
      const path = this.#findModule(importer, dots, parts.slice(0, length));
      const file = path === undefined ? undefined : this.#sources.parse(path);
      const found = file && this.#sources.step(() => this.#findInScope(file, parts.slice(length)));
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** The search path is unknown, so an absolute import starts in a folder above the importer, or anywhere. */
  #findModule(importer: string, dots: string, parts: readonly string[]): string | undefined {
    const { workspace } = this.#sources;
    const module = parts.join('/');
    const key = `${importer} ${dots} ${module}`;
    if (this.#modules.has(key)) return this.#modules.get(key);
    const folders = listFolders(importer);
    const roots = dots === '' ? folders : folders.slice(dots.length - 1, dots.length);
    let path = roots
      .flatMap((root) => [`${joinPath(root, module)}.py`, joinPath(root, `${module}/__init__.py`)])
      .find((candidate) => candidate !== importer && workspace.read(candidate) !== undefined);
    if (path === undefined && dots === '' && !libraryModule.test(parts.join('.'))) {
      const matches = workspace.findFiles(
        importer,
        new RegExp(`(?:^|/)${escapePattern(module)}(?:/__init__)?\\.py$`),
      );
      // Several services can have a module of this name.
      if (matches.length === 1 && matches[0] !== importer) path = matches[0];
    }
    this.#modules.set(key, path);
    return path;
  }

  #findMembers(owner: SyntaxNode | undefined, members: readonly string[]): SyntaxNode | undefined {
    const [name, ...rest] = members;
    if (owner === undefined || name === undefined) return owner;
    return this.#sources.step(() => {
      if (owner.type === 'class_definition') return this.#findMembers(this.#findInClass(owner, name), rest);
      // A variable has the members of its class.
      const value = owner.field('right');
      const type = owner.field('type') ?? readCall(value)?.callee ?? value ?? owner.field('return_type');
      return type && this.#findMembers(this.resolve(type), members);
    });
  }

  #findInClass(definition: SyntaxNode, name: string): SyntaxNode | undefined {
    const own =
      this.#listStatements(definition).find((statement) => getDeclaredName(statement) === name) ??
      definition
        .descendants(['assignment'])
        .find((assignment) => textAt(assignment, 'left') === `self.${name}`);
    if (own !== undefined) return own;
    for (const base of listChildren(definition.field('superclasses'))) {
      const inherited = this.#findMembers(this.resolve(base), [name]);
      if (inherited !== undefined) return inherited;
    }
    return undefined;
  }
}

function getDeclaredName(statement: SyntaxNode): string | undefined {
  if (statement.type.startsWith('import')) return undefined;
  return (statement.field('left') ?? statement.field('name'))?.text.split('[')[0];
}

/** Returns the assignments in the body of a class. */
export function listAssignments(definition: SyntaxNode | undefined): readonly SyntaxNode[] {
  return listChildren(definition?.field('body')).flatMap(
    (statement) => findChild(statement, 'assignment') ?? [],
  );
}

export function listDecorators(definition: SyntaxNode): readonly SyntaxNode[] {
  const siblings = definition.parent?.type === 'decorated_definition' ? definition.parent.named : [];
  return siblings.filter(({ type }) => type === 'decorator').flatMap((decorator) => decorator.named[0] ?? []);
}
