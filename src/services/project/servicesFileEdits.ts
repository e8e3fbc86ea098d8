/** Edits the text of `.eddy/services.json`. */
import {
  applyEdits,
  createScanner,
  findNodeAtLocation,
  getNodePath,
  modify,
  type Node,
  parseTree,
} from 'jsonc-parser';
import type { AssignmentTarget } from '../../analysis/workspace/model/assignment.ts';
import type { Denial } from '../../analysis/workspace/model/denial.ts';
import { normalizeFolder, roleKeys } from '../../analysis/workspace/model/parseServicesFile.ts';

/** An entry at the end would separate the previous entry from the comment in its line. */
const insertFirst = { formattingOptions: { insertSpaces: true, tabSize: 2 }, getInsertionIndex: () => 0 };

/**
 * Returns the text with the target assigned to a folder. `text` must be valid. Comments stay.
 * @param folder undefined to remove the assignment
 */
export function withAssignment(
  text: string,
  { kind, id, topic }: AssignmentTarget,
  folder: string | undefined,
): string {
  const original = text.trim() === '' ? '{}\n' : text;
  const path = [`${kind}s`, id];
  if (topic !== undefined) path.push(topic);
  if (folder === undefined) {
    const tree = parseTree(original);
    const property = tree && findNodeAtLocation(tree, path)?.parent;
    return property === undefined ? text : removeEntry(original, property);
  }
  return applyEdits(original, modify(original, path, folder, insertFirst));
}

/** Returns the text with a folder declared as a service. `text` must be valid and not empty. */
export function withService(text: string, folder: string): string {
  const path = ['services', folder];
  if (findNodes(text, path).length > 0) return text;
  return applyEdits(text, modify(text, path, {}, insertFirst));
}

/** Returns the text with a denial added or removed. `text` must be valid. Comments stay. */
export function withDenial(text: string, denial: Denial, isDenied: boolean): string {
  const original = text.trim() === '' ? '{}\n' : text;
  const value = denial.kind === 'service' ? denial.folder : denial.topic;
  const path =
    denial.kind === 'arrow'
      ? ['ignore', roleKeys[denial.role], denial.folder]
      : ['ignore', `${denial.kind}s`];
  const lists = findNodes(original, path);
  const item = lists
    .flatMap(({ children = [] }) => children)
    .find((node) => (denial.kind === 'service' ? normalizeFolder(node.value) : node.value) === value);
  // The file may contain a denial more than once.
  if (!isDenied)
    return item === undefined ? text : withDenial(removeWithEmptyParents(original, item), denial, false);
  if (item !== undefined) return text;
  const listPath = lists[0] === undefined ? path : getNodePath(lists[0]);
  return applyEdits(
    original,
    modify(original, [...listPath, 0], value, { ...insertFirst, isArrayInsertion: true }),
  );
}

/** Like `findNodeAtLocation`, but accepts each spelling of a folder, such as `./shop/`. */
function findNodes(text: string, path: readonly string[]): readonly Node[] {
  const tree = parseTree(text);
  let nodes = tree === undefined ? [] : [tree];
  for (const name of path) {
    const properties = nodes.flatMap(({ children = [] }) => children);
    nodes = properties.flatMap(({ children: [key, value] = [] }) =>
      value && normalizeFolder(key?.value) === name ? value : [],
    );
  }
  return nodes;
}

/** Also removes the lists and objects that become empty, unless they contain a comment. */
function removeWithEmptyParents(text: string, entry: Node): string {
  const property = entry.parent?.parent;
  const key = property?.children?.[0];
  if (property === undefined || key === undefined) return removeEntry(text, entry);
  const before = text.slice(key.offset + key.length, entry.offset);
  const after = text.slice(entry.offset + entry.length, property.offset + property.length);
  const isOnlyContent = /^[\s:,[\]{}]*$/.test(before + after);
  return isOnlyContent ? removeWithEmptyParents(text, property) : removeEntry(text, entry);
}

/** Removes a property or a list item. `modify` would also remove the comments around it. */
function removeEntry(text: string, entry: Node): string {
  const findCommaAfter = (node: Node | undefined): number | undefined => {
    if (node === undefined) return undefined;
    const scanner = createScanner(text, true);
    scanner.setPosition(node.offset + node.length);
    scanner.scan();
    return text[scanner.getTokenOffset()] === ',' ? scanner.getTokenOffset() : undefined;
  };
  const comma = findCommaAfter(entry) ?? findCommaAfter(entry.parent?.children?.at(-2));
  const end = entry.offset + entry.length;
  const endsLine = /^,?[ \t]*\r?\n/.test(text.slice(end));
  const offset = endsLine ? text.slice(0, entry.offset).trimEnd().length : entry.offset;
  const edits = [{ offset, length: end - offset, content: '' }];
  if (comma !== undefined) edits.push({ offset: comma, length: 1, content: '' });
  return applyEdits(text, edits);
}
