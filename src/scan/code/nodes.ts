/**
 * Ways through a syntax tree that every language's reader takes. Each may be asked of a node that is not
 * there.
 */
import type { KnownNode } from './knownNode.ts';

type Maybe = KnownNode | undefined;

/** A part of a node: the name of its field, or its place among the named children; -1 is the last. */
export type Part = string | number;

/** Types of nodes, with blanks between them: `'class_declaration enum_declaration'`. */
export type TypeList = string;

export function typesIn(list: TypeList): readonly string[] {
  return list.split(/\s+/).filter((type) => type !== '');
}

export function named(node: Maybe): readonly KnownNode[] {
  return node?.named ?? [];
}

export function field(node: Maybe, name: string): KnownNode | undefined {
  return node?.field(name);
}

export function fields(node: Maybe, name: string): readonly KnownNode[] {
  return node?.fields(name) ?? [];
}

export function part(node: Maybe, which: Part): KnownNode | undefined {
  return typeof which === 'number' ? named(node).at(which) : field(node, which);
}

/** The text of a part, nothing where there is no such part. */
export function textAt(node: Maybe, which: Part): string {
  return part(node, which)?.text ?? '';
}

/** The first child of a type. */
export function childOf(node: Maybe, type: string): KnownNode | undefined {
  return named(node).find((child) => child.type === type);
}

/** Remembers what is read off a whole file, for every node in it. */
export function perFile<T>(read: (file: KnownNode) => T): (node: KnownNode) => T {
  const known = new WeakMap<KnownNode, T>();
  return (node) => {
    let file = node;
    while (file.parent !== undefined) file = file.parent;
    const said = known.get(file) ?? read(file);
    known.set(file, said);
    return said;
  };
}

/** The nearest node around this one (itself not included) that has one of the types. */
export function around(node: KnownNode, types: ReadonlySet<string>): KnownNode | undefined {
  let above = node.parent;
  while (above !== undefined && !types.has(above.type)) above = above.parent;
  return above;
}
