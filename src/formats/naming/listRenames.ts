/** Finds the names that the rename of a topic affects. */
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
