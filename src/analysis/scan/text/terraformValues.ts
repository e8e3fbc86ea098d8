/**
 * Evaluates Terraform expressions within one file: literals, lists, maps, locals, variable defaults, `for`
 * expressions and `for_each`. The result of a string function or a template is unknown.
 */
import type { ConfigEntry, ConfigNode } from './configTree.ts';
import type { TextSpan } from './names.ts';

/** The locally bound names, such as `each.value` or the `t` in `for t in …`. */
export type TerraformBindings = ReadonlyMap<string, ConfigNode>;

/**
 * The maximum nesting depth, and the maximum length of a chain of locals. Handwritten files never reach it.
 */
const maxDepth = 60;

export class TerraformValues {
  readonly #definitions = new Map<string, TextSpan>();
  readonly #cache = new Map<string, ConfigNode | undefined>();

  /** Defines a value under the name that refers to it, such as `local.topics` or `var.topics`. */
  set(name: string, span: TextSpan): void {
    this.#definitions.set(name, span);
  }

  evaluate(span: TextSpan, bindings: TerraformBindings = new Map(), depth = 0): ConfigNode | undefined {
    const { value, start } = trimSpan(span);
    const read = (inner: TextSpan): ConfigNode | undefined => this.evaluate(inner, bindings, depth + 1);
    const sliceInner = (from: number): TextSpan => ({ value: value.slice(from, -1), start: start + from });
    if (depth > maxDepth || value === '') return undefined;
    const text = /^"((?:[^"\\\n]|\\.)*)"$/.exec(value)?.[1];
    if (text !== undefined) {
      const isReference = /^\$\{[^{}]*\}$/.test(text);
      return isReference
        ? read({ value: text.slice(2, -1), start: start + 3 })
        : { kind: 'text', value: text, start: start + 1 };
    }
    const call = /^(\w*)[([{]/.exec(value);
    if (call !== null && isClosedAtEnd(value)) {
      const openingLength = call[0].length;
      if (/^[[{]\s*for\s/.test(value))
        return this.#evaluateFor(sliceInner(1), value.startsWith('{'), bindings, depth);
      if (value.startsWith('{')) return { kind: 'map', entries: parseEntries(sliceInner(1), read) };
      const parts = splitTopLevel(sliceInner(openingLength), /,/).flatMap((part) => read(part) ?? []);
      return value.startsWith('[') ? createList(parts) : evaluateCall(call[1] ?? '', parts);
    }
    const [, ...branches] =
      splitTopLevel({ value, start }, /\?/).length === 2 ? splitTopLevel({ value, start }, /[?:]/) : [];
    if (branches.length > 0) return createList(branches.flatMap((branch) => read(branch) ?? []));
    return this.#resolveReference(value, bindings, depth);
  }

  /** Resolves `local.topics`, `var.names["orders"]`, `each.value.name` or `local.names[count.index]`. */
  #resolveReference(value: string, bindings: TerraformBindings, depth: number): ConfigNode | undefined {
    const [, name = '', path = ''] =
      /^((?:each|local|var)\.[\w-]+|\w+)((?:\.[\w-]+|\["[^"\]]*"\]|\[[\w.*]*\])*)$/.exec(value) ?? [];
    let node = bindings.get(name) ?? this.#lookUp(name, depth);
    for (const [step] of path.matchAll(/\.[\w-]+|\[[^\]]*\]/g)) {
      const key = /^(?:\.|\[")([\w.-]+)/.exec(step)?.[1];
      node = node === undefined || key === undefined ? node : getMember(node, key);
    }
    return node;
  }

  #lookUp(name: string, depth: number): ConfigNode | undefined {
    const definition = this.#definitions.get(name);
    if (definition === undefined || this.#cache.has(name)) return this.#cache.get(name);
    this.#cache.set(name, undefined);
    const node = this.evaluate(definition, new Map(), depth + 1);
    this.#cache.set(name, node);
    return node;
  }

  /**
   * Evaluates `[for t in local.topics : t.name]`, or the map form `{for t in local.topics : t.name => t}`.
   */
  #evaluateFor(
    { value, start }: TextSpan,
    isMap: boolean,
    bindings: TerraformBindings,
    depth: number,
  ): ConfigNode | undefined {
    const [opening = '', first = '', second] = /^\s*for\s+(\w+)(?:\s*,\s*(\w+))?\s+in\s+/.exec(value) ?? [];
    const [source, resultExpression] = splitTopLevel(
      { value: value.slice(opening.length), start: start + opening.length },
      /:/,
    );
    const collection = source === undefined ? undefined : this.evaluate(source, bindings, depth + 1);
    if (collection === undefined || resultExpression === undefined) return undefined;
    const [key, item] = isMap ? splitTopLevel(resultExpression, /=>/) : [undefined, resultExpression];
    const entries = listPairs(collection).flatMap((pair): ConfigEntry[] => {
      const loopBindings = new Map([...bindings, [second ?? first, pair.value]]);
      if (second !== undefined) loopBindings.set(first, pair.key);
      const result = item === undefined ? undefined : this.evaluate(item, loopBindings, depth + 1);
      const name = key === undefined ? pair.key : this.evaluate(key, loopBindings, depth + 1);
      if (result === undefined || name?.kind !== 'text') return [];
      return [{ key: name.value, keyStart: name.start, value: result }];
    });
    return isMap ? { kind: 'map', entries } : createList(entries.map(({ value: node }) => node));
  }
}

/** Returns the values of `each.key` and `each.value` in a resource with `for_each`. */
export function createEachBindings(collection: ConfigNode | undefined): TerraformBindings {
  const pairs = collection === undefined ? [] : listPairs(collection);
  return new Map([
    ['each.key', createList(pairs.map(({ key }) => key))],
    ['each.value', createList(pairs.map(({ value }) => value))],
  ]);
}

/**
 * Creates a list without duplicates. Otherwise the list would grow exponentially if each local includes the
 * next one twice.
 */
function createList(items: readonly ConfigNode[]): ConfigNode {
  return { kind: 'list', items: [...new Set(items)] };
}

/** Returns the keys and values of a collection. The elements of a set are their own keys. */
function listPairs(node: ConfigNode): readonly { readonly key: ConfigNode; readonly value: ConfigNode }[] {
  if (node.kind === 'text') return [];
  if (node.kind === 'list') return node.items.map((value) => ({ key: value, value }));
  return node.entries.map(({ key, keyStart, value }) => ({
    key: { kind: 'text', value: key, start: keyStart },
    value,
  }));
}

/** Returns the entry of a map. For a list, it returns that entry of every element. */
function getMember(node: ConfigNode, key: string): ConfigNode | undefined {
  if (node.kind === 'list') return createList(node.items.flatMap((item) => getMember(item, key) ?? []));
  return node.kind === 'map' ? node.entries.find((entry) => entry.key === key)?.value : undefined;
}

/** Evaluates the functions that return their arguments, or parts of them, unchanged. */
function evaluateCall(name: string, args: readonly ConfigNode[]): ConfigNode | undefined {
  if (name === 'keys' || name === 'values') {
    const pairs = args.flatMap(listPairs);
    return createList(pairs.map(({ key, value }) => (name === 'keys' ? key : value)));
  }
  if (name === 'merge') {
    return { kind: 'map', entries: args.flatMap((node) => (node.kind === 'map' ? node.entries : [])) };
  }
  if (
    !/^(?:|coalesce|compact|concat|distinct|flatten|nonsensitive|setunion|sort|tolist|tomap|toset|try)$/.test(
      name,
    )
  ) {
    return undefined;
  }
  const [first] = args;
  if (args.length === 1) return first;
  return createList(args.flatMap((node) => (node.kind === 'list' ? node.items : [node])));
}

function parseEntries(
  body: TextSpan,
  read: (span: TextSpan) => ConfigNode | undefined,
): readonly ConfigEntry[] {
  return splitTopLevel(body, /[,\n]/).flatMap((part): ConfigEntry[] => {
    const { value, start } = trimSpan(part);
    const [opening, quoted, bare] = /^(?:"([^"$\n]*)"|([\w.-]+))\s*[=:]/.exec(value) ?? [];
    if (opening === undefined) return [];
    const entry = read({ value: value.slice(opening.length), start: start + opening.length });
    // Keep an entry whose value is unknown, because its key may be a name.
    const node = entry ?? { kind: 'text', value: '', start: start + opening.length };
    return [{ key: quoted ?? bare ?? '', keyStart: start + (quoted === undefined ? 0 : 1), value: node }];
  });
}

function trimSpan({ value, start }: TextSpan): TextSpan {
  const rest = value.trimStart();
  return { value: rest.trimEnd(), start: start + value.length - rest.length };
}

const punctuation = /"(?:[^"\\\n]|\\.)*"?|=>|[[({]|[\])}]|[,:?\n]/g;

/** Splits at the separators that are outside all brackets and strings. */
function splitTopLevel({ value, start }: TextSpan, separator: RegExp): readonly TextSpan[] {
  const parts: TextSpan[] = [];
  let depth = 0;
  let offset = 0;
  for (const { 0: token, index } of value.matchAll(punctuation)) {
    if (/^[[({]$/.test(token)) depth += 1;
    else if (/^[\])}]$/.test(token)) depth -= 1;
    else if (depth === 0 && !token.startsWith('"') && separator.test(token)) {
      parts.push({ value: value.slice(offset, index), start: start + offset });
      offset = index + token.length;
    }
  }
  return [...parts, { value: value.slice(offset), start: start + offset }];
}

/** Returns true if the first bracket is closed by the last character, as in `[a]` but not in `[a][0]`. */
function isClosedAtEnd(value: string): boolean {
  let depth = 0;
  for (const { 0: token, index } of value.matchAll(punctuation)) {
    if (/^[[({]$/.test(token)) depth += 1;
    else if (/^[\])}]$/.test(token)) depth -= 1;
    else continue;
    if (depth === 0) return index === value.length - 1;
  }
  return false;
}
