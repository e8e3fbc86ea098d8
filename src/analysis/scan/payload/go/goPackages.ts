/** Finds the declarations of Go names, through packages and imports. */
import { findChild, textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { listChildren } from '../dynamic/expressions.ts';
import { escapePattern, getRoot, listFolders, type Sources } from '../dynamic/sources.ts';
import type { Declaration } from '../interpreter/language.ts';
import { type Bindings, type TypeUse, unbound, useType } from '../interpreter/value.ts';
import { listTypeArguments, listTypeParameters, readGoSignature, readGoString } from './readGoConstruct.ts';

export const goPaths = /\.go$/;
const specTypes = ['type_spec', 'type_alias', 'const_spec', 'var_spec', 'function_declaration'];
const functionTypes = new Set(['function_declaration', 'method_declaration', 'func_literal']);
const predeclared = /^(?:_|string|byte|error|any|bool|u?int\d*|float\d+|len|make|append|panic|close)$/;
/** The libraries whose packages often have the same name as a package of the application. */
const libraryImport =
  /^(?:\w+|(?:encoding|net|log|database)\/\w+)$|^github\.com\/(?:segmentio|confluentinc|IBM|Shopify|twmb|ThreeDotsLabs|google)\//;

export interface GoType {
  readonly spec: SyntaxNode;
  readonly args: readonly (TypeUse | undefined)[];
  readonly bindings: Bindings;
}

export class GoPackages {
  readonly #sources: Sources;
  readonly #declarations = new Map<string, SyntaxNode | undefined>();
  readonly #importFolders = new Map<string, string | undefined>();
  readonly #methods = new Map<SyntaxNode, readonly SyntaxNode[]>();

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  findGlobal(node: SyntaxNode): Declaration | undefined {
    const spec = this.#findSpec(node);
    if (spec === undefined || spec.type.startsWith('type_')) return undefined;
    if (spec.type === 'function_declaration') return { function: spec, bindings: unbound };
    const name = node.named.at(-1)?.text ?? node.text;
    const index = spec.fields('name').findIndex(({ text }) => text === name);
    const constant = spec.type === 'const_spec' ? readConstant(spec).value : undefined;
    return {
      bindings: unbound,
      type: spec.field('type'),
      initializer: listChildren(spec.field('value'))[index],
      constants: constant === undefined || index > 0 ? undefined : [constant],
    };
  }

  /** Resolves a named type, or a pointer to it. */
  findType({ node, bindings }: TypeUse): GoType | undefined {
    if (node.type === 'pointer_type') {
      const target = useType(node.named[0], bindings);
      return target && this.findType(target);
    }
    const spec = this.#findSpec(node.type === 'generic_type' ? (node.field('type') ?? node) : node);
    if (!spec?.type.startsWith('type_')) return undefined;
    const parameters = listTypeParameters(spec);
    // In the receiver of a method, the arguments are the method's own type parameters.
    const isReceiver = [node.parent, node.parent?.parent].some(
      (parameter) => parameter && parameter.parent?.parent?.field('receiver') === parameter.parent,
    );
    const args = isReceiver ? [] : listTypeArguments(node).map((argument) => useType(argument, bindings));
    return { spec, args, bindings: new Map(parameters.map((name, index) => [name, args[index]])) };
  }

  findMember(use: TypeUse, name: string): Declaration | undefined {
    const type = this.findType(use);
    if (type === undefined) return undefined;
    const fields = listFields(type.spec.field('type'));
    const field = fields.find((candidate) => listFieldNames(candidate).includes(name));
    if (field !== undefined) return { type: field.field('type'), bindings: type.bindings };
    const method = this.listMethods(use).find((member) => textAt(member.function, 'name') === name);
    if (method !== undefined) return method;
    for (const embedded of fields.filter((candidate) => candidate.field('name') === undefined)) {
      const parent = useType(embedded.field('type'), type.bindings);
      const member = parent && this.#sources.step(() => this.findMember(parent, name));
      if (member !== undefined) return member;
    }
    return undefined;
  }

  listMethods(use: TypeUse): readonly Declaration[] {
    const type = this.findType(use);
    if (type === undefined) return [];
    return this.#findMethods(type.spec).map((method) => {
      const names = /\[(.*)\]/.exec(readGoSignature(method).owner?.text ?? '')?.[1]?.split(',') ?? [];
      return {
        function: method,
        bindings: new Map(names.map((name, index) => [name.trim(), type.args[index]])),
      };
    });
  }

  /** Returns the values of the constants that have a named type. */
  listConstants(spec: SyntaxNode): readonly (string | number | undefined)[] {
    const name = textAt(spec, 'name');
    return this.#parseFiles(this.#getFolder(spec), name, new RegExp(`\\s${escapePattern(name)}\\s*=`))
      .flatMap((file) => file.descendants(['const_spec'], functionTypes))
      .map(readConstant)
      .filter((constant) => constant.typeName === name && constant.name !== '_')
      .map(({ value }) => value);
  }

  /** Returns the import path for the qualifier of a name. */
  findImport(qualifier: SyntaxNode): string | undefined {
    const imports = getRoot(qualifier).named.filter(({ type }) => type === 'import_declaration');
    const specs = imports.flatMap((declaration) => declaration.descendants(['import_spec']));
    const spec = specs.find((candidate) => {
      const path = readGoString(candidate.field('path')).replace(/[/.]v\d+$/, '');
      return (textAt(candidate, 'name') || path.replace(/^.*\/(?:go-)?|[-.]go$|-/g, '')) === qualifier.text;
    });
    return spec && readGoString(spec.field('path'));
  }

  #findSpec(node: SyntaxNode): SyntaxNode | undefined {
    const [qualifier, member] = node.named;
    if (qualifier === undefined)
      return findLocalType(node) ?? this.#findInPackage(this.#getFolder(node), node.text);
    if (member === undefined || !/^(?:qualified_type|selector_expression)$/.test(node.type)) return undefined;
    const importPath = this.findImport(qualifier);
    const folder = importPath && this.#findImportFolder(importPath, this.#sources.getPath(node));
    return folder === undefined ? undefined : this.#findInPackage(folder, member.text);
  }

  #findInPackage(folder: string, name: string): SyntaxNode | undefined {
    const key = `${folder} ${name}`;
    if (this.#declarations.has(key) || predeclared.test(name)) return this.#declarations.get(key);
    const hint = new RegExp(`(?:^|\\b(?:func|type|const|var))[ \\t(]+${escapePattern(name)}\\b(?![.:])`, 'm');
    const spec = this.#parseFiles(folder, name, hint)
      .flatMap((file) => file.descendants(specTypes, functionTypes))
      .find((candidate) => candidate.fields('name').some(({ text }) => text === name));
    this.#declarations.set(key, spec);
    return spec;
  }

  #findMethods(spec: SyntaxNode): readonly SyntaxNode[] {
    const name = textAt(spec, 'name');
    const hint = new RegExp(`^func\\s*\\([^)]*\\b${escapePattern(name)}\\b`, 'm');
    const methods =
      this.#methods.get(spec) ??
      this.#parseFiles(this.#getFolder(spec), name, hint)
        .flatMap((file) => file.named.filter(({ type }) => type === 'method_declaration'))
        .filter((method) => readGoSignature(method).owner?.text.replace(/^\*|\[.*/g, '') === name);
    this.#methods.set(spec, methods);
    return methods;
  }

  /** Parses only the files of a package that mention the name and match the hint. */
  #parseFiles(folder: string, name: string, hint: RegExp): readonly SyntaxNode[] {
    const { workspace } = this.#sources;
    const pattern = new RegExp(`^${escapePattern(folder)}${folder === '' ? '' : '/'}[^/]+(?<!_test)\\.go$`);
    return workspace
      .findMentions(folder, pattern, name)
      .filter((path) => hint.test(workspace.read(path) ?? ''))
      .flatMap((path) => this.#sources.parse(path) ?? []);
  }

  /**
   * Returns the folder whose path has the longest ending in common with the import path, nearest first. A
   * scan does not read `go.mod`, so the module's name is unknown. The path inside the module must match
   * completely.
   */
  #findImportFolder(importPath: string, from: string): string | undefined {
    const key = `${importPath} ${from}`;
    if (this.#importFolders.has(key) || libraryImport.test(importPath)) return this.#importFolders.get(key);
    const { workspace } = this.#sources;
    const names = importPath.split('/').reverse();
    const files = workspace.findFiles(
      from,
      new RegExp(`(?:^|/)${escapePattern(names[0] ?? '')}/[^/]+\\.go$`),
    );
    const matches = files.flatMap((path) => {
      const folders = listFolders(path);
      const mismatch = folders.findIndex((folder, index) => folder.split('/').at(-1) !== names[index]);
      const isInModule = folders
        .slice(0, mismatch + 1)
        .some((folder) => folder === '' || workspace.projects.includes(folder));
      return isInModule ? [{ folder: folders[0], length: mismatch }] : [];
    });
    const [best] = matches.sort((a, b) => b.length - a.length);
    this.#importFolders.set(key, best?.folder);
    return best?.folder;
  }

  #getFolder(node: SyntaxNode): string {
    return listFolders(this.#sources.getPath(node))[0] ?? '';
  }
}

export function listFields(struct: SyntaxNode | undefined): readonly SyntaxNode[] {
  return listChildren(findChild(struct, 'field_declaration_list'));
}

/** An embedded field is named after its type. */
export function listFieldNames(field: SyntaxNode): readonly string[] {
  const names = field.fields('name').map(({ text }) => text);
  return names.length > 0 ? names : [textAt(field, 'type').replace(/\[.*/s, '').replace(/^.*\./, '')];
}

function findLocalType(name: SyntaxNode): SyntaxNode | undefined {
  for (let block = name.parent; block?.parent !== undefined; block = block.parent) {
    const specs = block.named.flatMap((child) => (child.type === 'type_declaration' ? child.named : []));
    const spec = specs.find((candidate) => textAt(candidate, 'name') === name.text);
    if (spec !== undefined) return spec;
  }
  return undefined;
}

/** A constant without a value repeats the previous type and expression, with the next `iota`. */
function readConstant(spec: SyntaxNode) {
  const specs = listChildren(spec.parent);
  const iota = specs.indexOf(spec);
  const source = specs.slice(0, iota + 1).findLast((candidate) => candidate.field('value'));
  const expression = source?.field('value')?.named[0];
  const offset = /^iota(?:\s*\+\s*(\d+))?$/.exec(expression?.text ?? '');
  let value: string | number | undefined;
  if (offset !== null) value = iota + Number(offset[1] ?? 0);
  else if (expression?.type.endsWith('string_literal')) value = readGoString(expression);
  else if (/^-?\d+$/.test(expression?.text ?? '')) value = Number(expression?.text);
  return { name: textAt(spec, 'name'), typeName: textAt(source, 'type'), value };
}
