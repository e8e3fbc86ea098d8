/** Adds the field's path to the problems of a value, because a position alone is hard to find in a line. */
import type { JsonNode } from './exactJson.ts';
import type { SchemaProblem, TextRange } from './schema.ts';

/** A problem of a member's name, or of a missing member, gets the path of its object. */
export function nameFields(root: JsonNode, problems: readonly SchemaProblem[]): readonly SchemaProblem[] {
  return problems.map((problem) => {
    const path = findPath(root, problem).replace(/^\./, '');
    return path === '' ? problem : { ...problem, message: `${path}: ${problem.message}` };
  });
}

/** Returns a path such as `.items[0].price`. */
function findPath(node: JsonNode, range: TextRange): string {
  const containsRange = ({ start, end }: JsonNode): boolean => start <= range.start && range.end <= end;
  if (node.type === 'array') {
    const index = node.items.findIndex(containsRange);
    const item = node.items[index];
    return item === undefined ? '' : `[${index}]${findPath(item, range)}`;
  }
  const member = node.type === 'object' ? node.members.find(({ value }) => containsRange(value)) : undefined;
  if (member === undefined) return '';
  const name = member.name.value;
  const step = /^[\p{L}_][\p{L}\d_]*$/u.test(name) ? `.${name}` : `[${JSON.stringify(name)}]`;
  return step + findPath(member.value, range);
}
