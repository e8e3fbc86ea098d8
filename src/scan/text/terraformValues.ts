/**
 * What the values in a Terraform file come to, as far as the file itself says it: literals, lists, maps,
 * locals, the defaults of variables, and what a resource or an expression is made `for`. A call that changes
 * a text, or a text with a gap, comes to nothing.
 */
import type { ConfigEntry, ConfigNode } from './configTree.ts';
import type { Piece } from './names.ts';

/** Names that stand for a value in one place: `each.value`, the `t` of `for t in …`. */
export type Bound = ReadonlyMap<string, ConfigNode>;

/** Deeper than anybody nests by hand; also where locals lead to each other. */
const deepest = 60;

export class TerraformValues {
  readonly #written = new Map<string, Piece>();
  readonly #known = new Map<string, ConfigNode | undefined>();

  /** `name` as it is asked for: `local.topics`, `var.topics`. */
  set(name: string, piece: Piece): void {
    this.#written.set(name, piece);
  }

  read(piece: Piece, bound: Bound = new Map(), depth = 0): ConfigNode | undefined {
    const { value, start } = trimmed(piece);
    const read = (inner: Piece): ConfigNode | undefined => this.read(inner, bound, depth + 1);
    const inside = (from: number): Piece => ({ value: value.slice(from, -1), start: start + from });
    if (depth > deepest || value === '') return undefined;
    const text = /^"((?:[^"\\\n]|\\.)*)"$/.exec(value)?.[1];
    if (text !== undefined) {
      const isReference = /^\$\{[^{}]*\}$/.test(text);
      return isReference
        ? read({ value: text.slice(2, -1), start: start + 3 })
        : { kind: 'text', value: text, start: start + 1 };
    }
    const call = /^(\w*)[([{]/.exec(value);
    if (call !== null && isClosedAtEnd(value)) {
      const opening = call[0].length;
      if (/^[[{]\s*for\s/.test(value)) return this.#made(inside(1), value.startsWith('{'), bound, depth);
      if (value.startsWith('{')) return { kind: 'map', entries: entriesOf(inside(1), read) };
      const parts = split(inside(opening), /,/).flatMap((part) => read(part) ?? []);
      return value.startsWith('[') ? listOf(parts) : called(call[1] ?? '', parts);
    }
    const [, ...branches] = split({ value, start }, /\?/).length === 2 ? split({ value, start }, /[?:]/) : [];
    if (branches.length > 0) return listOf(branches.flatMap((branch) => read(branch) ?? []));
    return this.#referred(value, bound, depth);
  }

  /** `local.topics`, `var.names["orders"]`, `each.value.name`, `local.names[count.index]`. */
  #referred(value: string, bound: Bound, depth: number): ConfigNode | undefined {
    const [, name = '', path = ''] =
      /^((?:each|local|var)\.[\w-]+|\w+)((?:\.[\w-]+|\["[^"\]]*"\]|\[[\w.*]*\])*)$/.exec(value) ?? [];
    let node = bound.get(name) ?? this.#lookUp(name, depth);
    for (const [step] of path.matchAll(/\.[\w-]+|\[[^\]]*\]/g)) {
      const key = /^(?:\.|\[")([\w.-]+)/.exec(step)?.[1];
      node = node === undefined || key === undefined ? node : member(node, key);
    }
    return node;
  }

  #lookUp(name: string, depth: number): ConfigNode | undefined {
    const written = this.#written.get(name);
    if (written === undefined || this.#known.has(name)) return this.#known.get(name);
    this.#known.set(name, undefined);
    const node = this.read(written, new Map(), depth + 1);
    this.#known.set(name, node);
    return node;
  }

  /** `for t in local.topics : t.name`, between braces with `=> t` behind it. */
  #made({ value, start }: Piece, isMap: boolean, bound: Bound, depth: number): ConfigNode | undefined {
    const [opening = '', first = '', second] = /^\s*for\s+(\w+)(?:\s*,\s*(\w+))?\s+in\s+/.exec(value) ?? [];
    const [source, made] = split({ value: value.slice(opening.length), start: start + opening.length }, /:/);
    const all = source === undefined ? undefined : this.read(source, bound, depth + 1);
    if (all === undefined || made === undefined) return undefined;
    const [key, item] = isMap ? split(made, /=>/) : [undefined, made];
    const entries = pairsOf(all).flatMap((pair): ConfigEntry[] => {
      const inner = new Map([...bound, [second ?? first, pair.value]]);
      if (second !== undefined) inner.set(first, pair.key);
      const result = item === undefined ? undefined : this.read(item, inner, depth + 1);
      const name = key === undefined ? pair.key : this.read(key, inner, depth + 1);
      if (result === undefined || name?.kind !== 'text') return [];
      return [{ key: name.value, keyStart: name.start, value: result }];
    });
    return isMap ? { kind: 'map', entries } : listOf(entries.map(({ value: one }) => one));
  }
}

/** What `each` stands for in a resource that is made for all members of a value. */
export function eachOf(all: ConfigNode | undefined): Bound {
  const pairs = all === undefined ? [] : pairsOf(all);
  return new Map([
    ['each.key', listOf(pairs.map(({ key }) => key))],
    ['each.value', listOf(pairs.map(({ value }) => value))],
  ]);
}

/** Each member once: locals that hold others twice, and these again, would otherwise grow without end. */
function listOf(items: readonly ConfigNode[]): ConfigNode {
  return { kind: 'list', items: [...new Set(items)] };
}

/** A set's members are their own keys. */
function pairsOf(node: ConfigNode): readonly { readonly key: ConfigNode; readonly value: ConfigNode }[] {
  if (node.kind === 'text') return [];
  if (node.kind === 'list') return node.items.map((value) => ({ key: value, value }));
  return node.entries.map(({ key, keyStart, value }) => ({
    key: { kind: 'text', value: key, start: keyStart },
    value,
  }));
}

/** An entry of a map; of a list, that of all its members. */
function member(node: ConfigNode, key: string): ConfigNode | undefined {
  if (node.kind === 'list') return listOf(node.items.flatMap((item) => member(item, key) ?? []));
  return node.kind === 'map' ? node.entries.find((entry) => entry.key === key)?.value : undefined;
}

/** Functions that give what they are given. */
function called(name: string, given: readonly ConfigNode[]): ConfigNode | undefined {
  if (name === 'keys' || name === 'values') {
    const pairs = given.flatMap(pairsOf);
    return listOf(pairs.map(({ key, value }) => (name === 'keys' ? key : value)));
  }
  if (name === 'merge') {
    return { kind: 'map', entries: given.flatMap((one) => (one.kind === 'map' ? one.entries : [])) };
  }
  if (
    !/^(?:|coalesce|compact|concat|distinct|flatten|nonsensitive|setunion|sort|tolist|tomap|toset|try)$/.test(
      name,
    )
  ) {
    return undefined;
  }
  const [only] = given;
  if (given.length === 1) return only;
  return listOf(given.flatMap((one) => (one.kind === 'list' ? one.items : [one])));
}

function entriesOf(inside: Piece, read: (piece: Piece) => ConfigNode | undefined): readonly ConfigEntry[] {
  return split(inside, /[,\n]/).flatMap((part): ConfigEntry[] => {
    const { value, start } = trimmed(part);
    const [opening, quoted, bare] = /^(?:"([^"$\n]*)"|([\w.-]+))\s*[=:]/.exec(value) ?? [];
    if (opening === undefined) return [];
    const entry = read({ value: value.slice(opening.length), start: start + opening.length });
    // What is not known is still there: its key may be a name.
    const node = entry ?? { kind: 'text', value: '', start: start + opening.length };
    return [{ key: quoted ?? bare ?? '', keyStart: start + (quoted === undefined ? 0 : 1), value: node }];
  });
}

function trimmed({ value, start }: Piece): Piece {
  const rest = value.trimStart();
  return { value: rest.trimEnd(), start: start + value.length - rest.length };
}

const marks = /"(?:[^"\\\n]|\\.)*"?|=>|[[({]|[\])}]|[,:?\n]/g;

/** The parts between marks that no bracket and no text is around. */
function split({ value, start }: Piece, mark: RegExp): readonly Piece[] {
  const parts: Piece[] = [];
  let depth = 0;
  let at = 0;
  for (const { 0: found, index } of value.matchAll(marks)) {
    if (/^[[({]$/.test(found)) depth += 1;
    else if (/^[\])}]$/.test(found)) depth -= 1;
    else if (depth === 0 && !found.startsWith('"') && mark.test(found)) {
      parts.push({ value: value.slice(at, index), start: start + at });
      at = index + found.length;
    }
  }
  return [...parts, { value: value.slice(at), start: start + at }];
}

/** Whether the bracket that the value opens is closed by its last letter: `[a]`, but not `[a][0]`. */
function isClosedAtEnd(value: string): boolean {
  let depth = 0;
  for (const { 0: found, index } of value.matchAll(marks)) {
    if (/^[[({]$/.test(found)) depth += 1;
    else if (/^[\])}]$/.test(found)) depth -= 1;
    else continue;
    if (depth === 0) return index === value.length - 1;
  }
  return false;
}
