/**
 * Follows an import of JavaScript through the exports of CommonJS and ES modules, to the file that declares
 * the value. The lookups of topic names, exact values, classes and wrappers all use the result.
 */
import { nearestFiles } from '../../../../base/projectPaths.ts';
import {
  assignedExports,
  type Declaration,
  type Expression,
  exportedProperties,
  expressionText,
  type Mapping,
  type ModuleBinding,
  toNameChain,
  unknownValue,
} from '../program.ts';
import { findExporters, type OutlineIndex, type SymbolLocation } from './imports.ts';
import type { ParsedFile } from './project.ts';

type Locations = readonly SymbolLocation[];

/** The members that an importer reads from an object. */
interface Selection {
  readonly members: readonly string[];
  /** The member that follows the imported name, as `ORDERS` does in `topics.ORDERS`. Results omit it. */
  readonly nextMember: string | undefined;
  readonly depth: number;
}

const defaultExport = 'default';
/** The maximum number of variables and modules between an import and its value. */
const maxDepth = 12;

/** Locates one imported name. Each method returns no location if an object lacks the selected member. */
export class ModuleExports {
  readonly #outlines: OutlineIndex;
  readonly #open: (path: string) => ParsedFile | undefined;
  readonly #visited = new Set<string>();

  constructor(outlines: OutlineIndex, open: (path: string) => ParsedFile | undefined) {
    this.#outlines = outlines;
    this.#open = open;
  }

  locate(importer: ParsedFile, { specifier, members }: ModuleBinding, nextMember?: string): Locations {
    const locations = this.#followImport(importer, specifier, { members, nextMember, depth: 0 });
    if (locations.length > 0 || nextMember === undefined) return locations;
    // A computed key or a built-in method needs the whole object.
    return this.locate(importer, { specifier, members });
  }

  #followImport({ importContext }: ParsedFile, specifier: string, selection: Selection): Locations {
    const { members, nextMember } = selection;
    const [first = nextMember, second = nextMember] = members;
    const names = [first, first === defaultExport ? second : undefined, assignedExports];
    if (members.length === 0) names.push(defaultExport);
    const exporters = findExporters(specifier, names, importContext, this.#outlines);
    return nearestFiles(importContext.path, exporters).flatMap(({ path }) => {
      const file = this.#visit(path, [], selection) ? this.#open(path) : undefined;
      return file === undefined ? [] : this.#followModule(file, selection);
    });
  }

  #followModule(file: ParsedFile, selection: Selection): Locations {
    const [first, ...rest] = selection.members;
    const hasDefault = isDeclared(file, defaultExport);
    if (first === defaultExport) {
      // Without a default export, a default import is the module itself.
      const inner = { ...selection, members: rest };
      return hasDefault ? this.#followExport(file, defaultExport, inner) : this.#followModule(file, inner);
    }
    const name = first ?? selection.nextMember;
    const roots = [exportedProperties, assignedExports].filter((root) => isDeclared(file, root));
    if (roots.length > 0) {
      const ordered = name === undefined ? roots.toReversed() : roots;
      return findFirst(ordered, (root) => this.#followExport(file, root, selection));
    }
    if (name !== undefined && isDeclared(file, name)) return this.#followChain(file, [], selection);
    return hasDefault ? this.#followExport(file, defaultExport, selection) : [];
  }

  /** Follows `module.exports`, its assigned properties, or the default export. The last assignment wins. */
  #followExport(file: ParsedFile, root: string, selection: Selection): Locations {
    if (findBinding(file, root) !== undefined) return this.#followChain(file, [root], selection);
    return findFirst(getDeclarations(file, root).toReversed(), ({ value = unknownValue }) => {
      const object = unfreeze(value);
      const chain = toNameChain(object);
      if (chain !== undefined) return this.#followChain(file, chain, selection);
      return this.#followObject(file, root, object, selection);
    });
  }

  /** Follows a qualified name such as `topics.ORDERS` in the top-level scope of a file. */
  #followChain(file: ParsedFile, chain: readonly string[], selection: Selection): Locations {
    const { path } = file.importContext;
    const names = [...chain, ...selection.members];
    const [root = '', ...members] = names;
    const inner = { ...selection, members, depth: selection.depth + 1 };
    if (inner.depth > maxDepth) return [];
    const binding = findBinding(file, root);
    if (binding !== undefined)
      return this.#followImport(file, binding.specifier, {
        ...inner,
        members: [...binding.members, ...members],
      });
    const [variable, ...others] = getDeclarations(file, root);
    if (variable?.value === undefined || variable.isFunction || others.length > 0) return [{ path, names }];
    if (!this.#visit(path, [root], inner)) return [];
    return this.#followObject(file, root, unfreeze(variable.value), inner);
  }

  /** Follows the selected entry, if the value of `root` is an object literal. */
  #followObject(file: ParsedFile, root: string, object: Expression, selection: Selection): Locations {
    const { path } = file.importContext;
    const { members, nextMember } = selection;
    const inPlace = [{ path, names: [root, ...members] }];
    const [name = nextMember, ...rest] = members;
    if (object.kind !== 'mapping' || name === undefined) return inPlace;
    const method = findMethod(file, object, name);
    if (method !== undefined) return method.owner === undefined ? [{ path, names: members }] : inPlace;
    return findFirst(object.entries.toReversed(), ({ key, value, spread }) => {
      if (spread !== undefined) {
        const source = toNameChain(spread);
        return source === undefined ? [] : this.#followChain(file, source, selection);
      }
      if (key !== name) return [];
      const chain = toNameChain(value);
      if (chain === undefined) return inPlace;
      if (members.length > 0) return this.#followChain(file, chain, { ...selection, members: rest });
      // The importer appends the next member itself, which works only if the value has the same name there.
      const targets = this.#followChain(file, chain, { ...selection, nextMember: undefined });
      if (targets.length === 0 || targets.some(({ names }) => names.at(-1) !== name)) return inPlace;
      return targets.map((target) => ({ ...target, names: target.names.slice(0, -1) }));
    });
  }

  /** Returns false if the same members were already followed there, as in a cycle of imports. */
  #visit(path: string, root: readonly string[], { members, nextMember }: Selection): boolean {
    const key = JSON.stringify([path, root, members, nextMember]);
    if (this.#visited.has(key)) return false;
    this.#visited.add(key);
    return true;
  }
}

function findFirst<Item>(items: readonly Item[], locate: (item: Item) => Locations): Locations {
  for (const item of items) {
    const locations = locate(item);
    if (locations.length > 0) return locations;
  }
  return [];
}

function unfreeze(value: Expression): Expression {
  const isFrozen = value.kind === 'call' && expressionText(value.callee) === 'Object.freeze';
  return isFrozen ? (value.arguments[0]?.value ?? unknownValue) : value;
}

/** Returns the declarations of a name that other files can see. */
function getDeclarations({ scopes }: ParsedFile, name: string): readonly Declaration[] {
  return scopes.resolveReference({ name, offset: scopes.getTopLevelOffset(name) });
}

/** A method is a declaration, and not an entry of its object. */
function findMethod({ scopes }: ParsedFile, { offset }: Mapping, name: string): Declaration | undefined {
  return scopes.resolveReference({ name, offset }).find(({ from }) => from === offset);
}

function findBinding({ importContext }: ParsedFile, name: string): ModuleBinding | undefined {
  return importContext.imports.find(({ local }) => local === name)?.binding;
}

function isDeclared(file: ParsedFile, name: string): boolean {
  const { scopes } = file;
  if (findBinding(file, name) !== undefined || scopes.getClassHeader(name) !== undefined) return true;
  return getDeclarations(file, name).length > 0;
}
