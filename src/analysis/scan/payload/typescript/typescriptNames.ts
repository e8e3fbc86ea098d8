/** Resolves TypeScript names to their declarations, through scopes, imports, re-exports and members. */
import { findAncestor, findChild, textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import {
  type Constant,
  classTypes,
  functionTypes,
  listChildren,
  listParameters,
  readAlternatives,
  readCall,
  readEntries,
  readLiteral,
  readMember,
  unwrap,
} from '../dynamic/expressions.ts';
import type { Sources } from '../dynamic/sources.ts';
import { TypescriptModules } from './typescriptModules.ts';

/** A type and a value can have the same name. */
type NameSpace = 'type' | 'value';

const declarationTypes: Record<NameSpace, RegExp> = {
  type: /^(?:(?:interface|type_alias|enum|(?:abstract_)?class)_declaration|internal_module)$/,
  value: /^(?:(?:function|enum|(?:abstract_)?class)_declaration|internal_module|variable_declarator)$/,
};
const declarationWrapper =
  /^(?:export_statement|ambient_declaration|expression_statement|(?:lexical|variable)_declaration)$/;

export class TypescriptNames {
  readonly #sources: Sources;
  readonly #modules: TypescriptModules;

  constructor(sources: Sources) {
    this.#sources = sources;
    this.#modules = new TypescriptModules(sources.workspace);
  }

  resolve(node: SyntaxNode | undefined, space: NameSpace = 'value'): SyntaxNode | undefined {
    return node && this.#sources.step(() => this.#resolveNode(unwrap(node), space));
  }

  /** Returns the value of a constant, or the expression itself. */
  getValue(node: SyntaxNode): SyntaxNode {
    const declaration = this.resolve(node);
    const value = declaration && getInitializer(declaration);
    return (value && this.#sources.step(() => this.getValue(value))) ?? declaration ?? unwrap(node);
  }

  readConstant(node: SyntaxNode | undefined): Constant | undefined {
    if (node === undefined) return undefined;
    const value = this.getValue(node);
    // The default of `process.env.TOPIC ?? 'orders'`.
    const fallback = readAlternatives(value)?.at(-1);
    return fallback ? this.#sources.step(() => this.readConstant(fallback)) : readLiteral(value);
  }

  findFunction(node: SyntaxNode): SyntaxNode | undefined {
    const call = readCall(node);
    const value = this.getValue(call?.name === 'bind' && call.receiver ? call.receiver : node);
    return functionTypes.has(value.type) ? value : undefined;
  }

  #resolveNode(node: SyntaxNode, space: NameSpace): SyntaxNode | undefined {
    if (node.type === 'this') return findAncestor(node, classTypes);
    if (node.type === 'generic_type') return this.resolve(node.field('name'), 'type');
    if (node.type === 'nested_type_identifier') {
      const module = node.field('module');
      const owner = this.resolve(module, 'type');
      return owner && this.#findMember(owner, textAt(node, 'name'), space);
    }
    if (/^(?:type_|shorthand_property_)?identifier$/.test(node.type)) return this.#findInScopes(node, space);
    const member = readMember(node);
    const owner = member && this.resolve(member.object);
    return owner && this.#findMember(owner, member.name, space);
  }

  #findInScopes(identifier: SyntaxNode, space: NameSpace): SyntaxNode | undefined {
    const name = identifier.text;
    for (let scope = identifier.parent; scope !== undefined; scope = scope.parent) {
      const typeParameters = space === 'type' ? listChildren(scope.field('type_parameters')) : [];
      const parameters = space === 'value' && functionTypes.has(scope.type) ? listParameters(scope) : [];
      const found =
        typeParameters.find((parameter) => textAt(parameter, 'name') === name) ??
        parameters.find(({ pattern }) => pattern.text === name)?.node;
      if (found !== undefined) return found;
      if (scope.type === 'program') return this.#findInFile(scope, name, space);
      const local = scope.type === 'statement_block' ? findDeclaration(scope, name, space) : undefined;
      if (local !== undefined) return local;
    }
    return undefined;
  }

  #findInFile(file: SyntaxNode, name: string, space: NameSpace): SyntaxNode | undefined {
    const own = findDeclaration(file, name, space);
    if (own !== undefined) return own;
    for (const statement of file.named) {
      for (const clause of statement.type === 'import_statement' ? listChildren(statement.named[0]) : []) {
        if (clause.type === 'namespace_import' && textAt(clause, 0) === name) return this.#open(statement);
        const imported = clause.text === name ? 'default' : findSpecifier(clause, name);
        if (imported !== undefined) return this.#findExport(this.#open(statement), imported, space);
      }
    }
    return undefined;
  }

  #findExport(
    file: SyntaxNode | undefined,
    name: string,
    space: NameSpace,
    visited = new Set<SyntaxNode>(),
  ): SyntaxNode | undefined {
    if (file === undefined || visited.has(file)) return undefined;
    visited.add(file);
    const exports = file.named.filter(({ type }) => type === 'export_statement');
    for (const statement of exports) {
      if (name === 'default' && statement.children.some(({ type }) => type === 'default'))
        return statement.field('declaration') ?? this.resolve(statement.field('value'), space);
      if (textAt(findChild(statement, 'namespace_export'), 0) === name) return this.#open(statement);
      const local = findSpecifier(findChild(statement, 'export_clause'), name);
      if (local === undefined) continue;
      return this.#sources.step(() =>
        statement.field('source')
          ? this.#findExport(this.#open(statement), local, space)
          : this.#findInFile(file, local, space),
      );
    }
    const own = findDeclaration(file, name, space);
    if (own !== undefined) return own;
    for (const statement of exports.filter(({ named }) => named[0]?.type === 'string')) {
      // Parsing is limited, so a file of a large barrel is parsed only if it can provide the name.
      const path = this.#modules.resolve(getSpecifier(statement), this.#sources.getPath(file));
      const text = (path && this.#sources.workspace.read(path)) ?? '';
      if (!text.includes(name) && !/export\s+(?:type\s+)?\*/.test(text)) continue;
      const found = this.#findExport(this.#open(statement), name, space, visited);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  #open(statement: SyntaxNode): SyntaxNode | undefined {
    const path = this.#modules.resolve(getSpecifier(statement), this.#sources.getPath(statement));
    return path === undefined ? undefined : this.#sources.parse(path);
  }

  #findMember(owner: SyntaxNode, name: string, space: NameSpace): SyntaxNode | undefined {
    if (owner.type === 'program') return this.#findExport(owner, name, space);
    const body = owner.field('body');
    if (owner.type === 'internal_module') return body && findDeclaration(body, name, space);
    if (owner.type === 'object') return readEntries(owner).get(name);
    if (owner.type === 'enum_declaration' || classTypes.has(owner.type)) {
      const members = listChildren(body);
      const initializer = members.find((member) => textAt(member, 'name') === 'constructor');
      const properties = initializer ? listParameters(initializer) : [];
      return (
        members.find((member) => (member.field('name') ?? member).text === name) ??
        properties.find(({ pattern }) => pattern.text === name)?.node
      );
    }
    const value = getInitializer(owner);
    const created = readCall(value && unwrap(value));
    const content = created?.name === 'freeze' ? created.values[0] : value;
    let next = content && (this.resolve(content) ?? unwrap(content));
    if (next?.type === 'new_expression') next = this.resolve(next.field('constructor'));
    if (next?.type !== 'object') next = this.resolve(owner.field('type')?.named[0], 'type') ?? next;
    return next && this.#sources.step(() => this.#findMember(next, name, space));
  }
}

function getInitializer(declaration: SyntaxNode): SyntaxNode | undefined {
  if (/^(?:variable_declarator|public_field_definition|enum_assignment)$/.test(declaration.type))
    return declaration.field('value');
  // The member of an object literal resolves to its value.
  const isReference = /^(?:(?:shorthand_property_)?identifier|member_expression|as_expression)$/.test(
    declaration.type,
  );
  return isReference && /^(?:pair|object)$/.test(declaration.parent?.type ?? '') ? declaration : undefined;
}

function findDeclaration(block: SyntaxNode, name: string, space: NameSpace): SyntaxNode | undefined {
  for (const child of block.named) {
    if (declarationTypes[space].test(child.type) && textAt(child, 'name') === name) return child;
    const found = declarationWrapper.test(child.type) ? findDeclaration(child, name, space) : undefined;
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Returns the original name of the import or export that is visible as `name`. */
function findSpecifier(list: SyntaxNode | undefined, name: string): string | undefined {
  const specifier = listChildren(list).find(
    (entry) => (textAt(entry, 'alias') || textAt(entry, 'name')) === name,
  );
  return specifier?.field('name')?.text;
}

function getSpecifier(statement: SyntaxNode): string {
  return String(readLiteral(statement.field('source')) ?? '');
}
