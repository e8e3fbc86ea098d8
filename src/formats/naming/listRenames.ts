/** Finds the names and strings that the rename of a topic affects. */
import { findDerivedTopics } from './derivedTopics.ts';

/**
 * Returns the new names by old name. They include retry and dead-letter topics, because a framework derives
 * those from the new name, and a listener of the old ones would receive nothing.
 */
export function listRenames(
  oldName: string,
  newName: string,
  topics: ReadonlySet<string>,
): ReadonlyMap<string, string> {
  const renames = new Map([[oldName, newName]]);
  for (const [name, { owner }] of findDerivedTopics(topics, new Set())) {
    if (owner !== oldName) continue;
    const start = name.startsWith(oldName) ? 0 : name.lastIndexOf(oldName);
    renames.set(name, name.slice(0, start) + newName + name.slice(start + oldName.length));
  }
  return renames;
}

/** Returns the offsets of the name where it is a whole string, as in `topic === 'orders'`. */
export function findQuotedName(text: string, name: string): readonly number[] {
  const strings = [...text.matchAll(/(["'`])(?=([^"'`\n]+)\1)/g)];
  return strings.filter(([, , content]) => content === name).map(({ index }) => index + 1);
}

/** Returns the offsets of the name where it is the value of a variable in an `.env` or `.kafka` file. */
export function findAssignedName(text: string, name: string): readonly number[] {
  const assignments = [
    ...text.matchAll(/^([ \t]*(?:@|export )?[\w.-]+[ \t]*=[ \t]*["']?)([\w.-]+)["']?[ \t]*(?:#.*)?$/gm),
  ];
  return assignments
    .filter(([, , value]) => value === name)
    .map(({ index, 1: start = '' }) => index + start.length);
}
