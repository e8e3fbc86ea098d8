/** Edits the text of `.eddy/services.json`. */
import { applyEdits, createScanner, findNodeAtLocation, modify, type Node, parseTree } from 'jsonc-parser';
import type { AssignmentTarget } from '../workspace/model/assignment.ts';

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
    return property === undefined ? text : removeProperty(original, property);
  }
  // An entry at the end would separate the previous entry from the comment in its line.
  const options = { formattingOptions: { insertSpaces: true, tabSize: 2 }, getInsertionIndex: () => 0 };
  return applyEdits(original, modify(original, path, folder, options));
}

/** `modify` would also remove the comments around the property. */
function removeProperty(text: string, property: Node): string {
  const findCommaAfter = (node: Node | undefined): number | undefined => {
    if (node === undefined) return undefined;
    const scanner = createScanner(text, true);
    scanner.setPosition(node.offset + node.length);
    scanner.scan();
    return text[scanner.getTokenOffset()] === ',' ? scanner.getTokenOffset() : undefined;
  };
  const comma = findCommaAfter(property) ?? findCommaAfter(property.parent?.children?.at(-2));
  const end = property.offset + property.length;
  const endsLine = /^,?[ \t]*\r?\n/.test(text.slice(end));
  const offset = endsLine ? text.slice(0, property.offset).trimEnd().length : property.offset;
  const edits = [{ offset, length: end - offset, content: '' }];
  if (comma !== undefined) edits.push({ offset: comma, length: 1, content: '' });
  return applyEdits(text, edits);
}
