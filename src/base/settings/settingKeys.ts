/** Builds and normalizes the keys of settings as Spring does. It never reads a value. */

/** The children of a map by name, or those of a list by index. */
export type SettingChildren<Node> = readonly (readonly [name: string | number, child: Node])[];

/**
 * Returns the leaves of a tree in their order, with keys such as `app.routes[0].topic`.
 * @param listChildren returns undefined for a leaf
 */
export function flattenSettings<Node>(
  root: Node,
  listChildren: (node: Node, key: string) => SettingChildren<Node> | undefined,
): readonly (readonly [key: string, leaf: Node])[] {
  const leaves: [string, Node][] = [];
  const visit = (node: Node, key: string): void => {
    const children = listChildren(node, key);
    if (children === undefined) leaves.push([key, node]);
    else for (const [name, child] of children) visit(child, appendToKey(key, name));
  };
  visit(root, '');
  return leaves;
}

function appendToKey(key: string, name: string | number): string {
  if (typeof name === 'number') return `${key}[${name}]`;
  return key === '' ? name : `${key}.${name}`;
}

/** Converts `a[0].b[c.d]` to `a.0.b.c.d`. */
export function toDottedKey(key: string): string {
  return key.replaceAll(/\.?\[/g, '.').replaceAll(']', '');
}

/** Removes what relaxed binding ignores in a name: case, dashes and underscores. */
export function relaxSpelling(key: string): string {
  return key.replaceAll(/[-_]/g, '').toLowerCase();
}

/** Returns the same text for all notations of a key. It also removes the profile prefix of Quarkus. */
export function relaxKey(key: string): string {
  return relaxSpelling(toDottedKey(key.replace(/^%[^.]*\./, '')));
}
