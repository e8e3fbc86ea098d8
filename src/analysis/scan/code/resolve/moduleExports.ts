/**
 * Follows an import of JavaScript through the exports of CommonJS and ES modules, to the file that declares
 * the value. The lookups of topic names, exact values, classes and wrappers all use the result.
 */
import {
  anyElement,
  assignedExports,
  type Declaration,
  type Expression,
  exportedProperties,
  expressionText,
  type Mapping,
  type ModuleBinding,
  simpleName,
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
/** The maximum number of variables and modules to search for one name. Each module must be parsed. */
const maxVisits = 64;
/** Marks the result for an object whose members are unknown, such as `process.env`. */
const unknownMembers: SymbolLocation = { path: '', names: [] };
const esExportsByFile = new WeakMap<ParsedFile, ReadonlySet<string>>();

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
    const locations = omitMark(this.#followImport(importer, specifier, { members, nextMember, depth: 0 }));
    if (locations.length > 0 || nextMember === undefined) return locations;
    // A computed key or a built-in method needs the whole object.
    return this.locate(importer, { specifier, members });
  }

  #followImport({ importContext }: ParsedFile, specifier: string, selection: Selection): Locations {
    const { members, nextMember } = selection;
    const [first = nextMember, second = nextMember] = members;
    const names = [first, first === defaultExport ? second : undefined, assignedExports];
    if (members.length === 0) names.push(defaultExport);
    let hasExporters = false;
    const locations = findFirst(names, (name) => {
      if (name === undefined) return [];
      const paths = findExporters(specifier, name, importContext, this.#outlines);
      const isWholePackage = specifier.startsWith('@') && [assignedExports, defaultExport].includes(name);
      hasExporters ||= paths.length > 0;
      return (isWholePackage ? preferIndexFile(paths) : paths).flatMap((path) => {
        if (this.#visited.size >= maxVisits) return [unknownMembers];
        const file = this.#visit(path, [], selection) ? this.#open(path) : undefined;
        return file === undefined ? [] : this.#followModule(file, selection);
      });
    });
    return hasExporters ? locations : [unknownMembers];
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
    if (name !== undefined && this.#exportsDeclaration(file, name, roots))
      return omitMark(this.#followChain(file, [], selection));
    if (roots.length === 0) return hasDefault ? this.#followExport(file, defaultExport, selection) : [];
    const ordered = name === undefined ? roots.toReversed() : roots;
    const assigned = findFirst(ordered, (root) => this.#followExport(file, root, selection));
    const isCertain = assigned.length > 0 && !assigned.includes(unknownMembers);
    if (isCertain || name === undefined || !findEsExports(file).has(name)) return assigned;
    // The file has both kinds of exports.
    return omitMark(this.#followChain(file, [], selection));
  }

  /** An ES module exports its declarations, and so can a call such as `module.exports = seal({ ORDERS })`. */
  #exportsDeclaration(file: ParsedFile, name: string, roots: readonly string[]): boolean {
    const exportsCall = getDeclarations(file, assignedExports).some(({ value = unknownValue }) => {
      const object = unfreeze(value);
      return object.kind === 'call' && object.form !== 'new';
    });
    if (roots.length > 0 && !exportsCall) return false;
    if (roots.length === 0 && isDeclared(file, name)) return true;
    // Only the outline lists a type alias.
    return this.#outlines
      .findDeclaring(name, 'javascript')
      .some(({ path }) => path === file.importContext.path);
  }

  /** Follows `module.exports`, its assigned properties, or the default export. */
  #followExport(file: ParsedFile, root: string, selection: Selection): Locations {
    if (findBinding(file, root) !== undefined) return this.#followChain(file, [root], selection);
    const follow = ({ value = unknownValue }: Declaration): Locations => {
      const object = unfreeze(value);
      const chain = toNameChain(object);
      if (chain !== undefined && isDeclared(file, chain[0] ?? ''))
        return this.#followChain(file, chain, selection);
      return this.#followObject(file, root, object, selection);
    };
    const assignments = getDeclarations(file, root);
    // The last property wins. Several assignments of the whole object are usually branches.
    return root === exportedProperties
      ? findFirst(assignments.toReversed(), follow)
      : assignments.flatMap(follow);
  }

  /** Follows a qualified name such as `topics.ORDERS` in the top-level scope of a file. */
  #followChain(file: ParsedFile, chain: readonly string[], selection: Selection): Locations {
    const { path } = file.importContext;
    const names = [...chain, ...selection.members];
    const [root = '', ...members] = names;
    const inner = { ...selection, members, depth: selection.depth + 1 };
    if (inner.depth > maxDepth || this.#visited.size >= maxVisits) return [unknownMembers];
    const binding = findBinding(file, root);
    if (binding !== undefined)
      return this.#followImport(file, binding.specifier, {
        ...inner,
        members: [...binding.members, ...members],
      });
    const [variable, ...others] = getDeclarations(file, root);
    const [name = selection.nextMember] = members;
    const inPlace = [{ path, names }, unknownMembers];
    if (variable?.value === undefined || variable.isFunction || others.length > 0) return inPlace;
    if (!this.#visit(path, [root], inner)) return [];
    const initial = this.#followObject(file, root, unfreeze(variable.value), inner);
    const isAssigned = file.scopes
      .getCallsOn(variable)
      .some(({ callee }) => simpleName(callee) === `${name}=`);
    return isAssigned ? [...initial, ...inPlace] : initial;
  }

  /** Follows the selected entry, if the value of `root` is an object literal. */
  #followObject(file: ParsedFile, root: string, object: Expression, selection: Selection): Locations {
    const { path } = file.importContext;
    const { members, nextMember } = selection;
    const inPlace = [{ path, names: [root, ...members] }];
    const [name = nextMember] = members;
    if (object.kind !== 'mapping' || name === undefined || name === anyElement)
      return [...inPlace, unknownMembers];
    const method = findMethod(file, object, name);
    if (method !== undefined) return method.owner === undefined ? [{ path, names: members }] : inPlace;
    const candidates: SymbolLocation[] = [];
    for (const { key, value, spread } of object.entries.toReversed()) {
      if (key === name) return [...candidates, ...(this.#followEntry(file, value, selection) ?? inPlace)];
      if (spread === undefined) continue;
      const source = toNameChain(spread);
      const copied = source === undefined ? [unknownMembers] : this.#followChain(file, source, selection);
      // An unknown object may override the earlier entries, so the search continues.
      if (copied.includes(unknownMembers)) candidates.push(...copied, ...inPlace);
      else if (copied.length > 0) return [...candidates, ...copied];
    }
    return candidates;
  }

  /** Returns undefined if the entry must be read in its object. */
  #followEntry(file: ParsedFile, value: Expression, selection: Selection): Locations | undefined {
    const { members, nextMember } = selection;
    const chain = toNameChain(value);
    // A global such as `process` exists only inside the expressions of its file.
    if (chain === undefined || !isDeclared(file, chain[0] ?? '')) return undefined;
    const rest = { ...selection, members: members.slice(1), nextMember: members[0] && nextMember };
    const targets = omitMark(this.#followChain(file, chain, rest));
    if (members.length > 0) return targets;
    // The importer appends the next member itself, which works only if the value has the same name there.
    if (targets.length === 0 || targets.some(({ names }) => names.at(-1) !== nextMember)) return undefined;
    return targets.map((target) => ({ ...target, names: target.names.slice(0, -1) }));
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

function omitMark(locations: Locations): Locations {
  return locations.filter((location) => location !== unknownMembers);
}

/** The name of a workspace package matches all its files, but only the top index file has its exports. */
function preferIndexFile(paths: readonly string[]): readonly string[] {
  const [top] = paths.filter((path) => /\/index\.\w+$/.test(path)).sort((a, b) => a.length - b.length);
  return top === undefined ? paths : [top];
}

/** Returns the identifiers after each `export`, including keywords such as `const`. */
function findEsExports(file: ParsedFile): ReadonlySet<string> {
  const cached = esExportsByFile.get(file);
  if (cached !== undefined) return cached;
  const heads = file.program.text.match(/^export\s+(?!default\b)(?:\{[^}]{0,20000}|[\w$ ]+)/gm) ?? [];
  const names = new Set(heads.flatMap((head) => head.split(/[^\w$]+/)));
  esExportsByFile.set(file, names);
  return names;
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

/** A function may export its own `require`, which counts if the name has no other meaning in the file. */
function findBinding(file: ParsedFile, name: string): ModuleBinding | undefined {
  const imports = file.importContext.imports.filter(({ local }) => local === name);
  const topLevel = imports.find(({ binding }) => binding?.scope === undefined);
  if (topLevel !== undefined) return topLevel.binding;
  if (imports.length !== 1 || hasDeclaration(file, name)) return undefined;
  return imports[0]?.binding;
}

function isDeclared(file: ParsedFile, name: string): boolean {
  return findBinding(file, name) !== undefined || hasDeclaration(file, name);
}

function hasDeclaration(file: ParsedFile, name: string): boolean {
  return file.scopes.getClassHeader(name) !== undefined || getDeclarations(file, name).length > 0;
}
