/** Reads the listeners and the failure topics of the project's code, for `publish --wait`. */
import { resolve } from 'node:path';
import { getValue } from '../../analysis/workspace/model/fact.ts';
import { removeNestJsPostfix } from '../../cluster/diagnosis/clientFamily.ts';
import { findDerivedTopics, isFailureName } from '../../formats/naming/derivedTopics.ts';
import { getFolderIndex } from '../../services/lint/folderIndexes.ts';
import { isProject } from '../../services/project/findProjectFolder.ts';

/** Returns a problem if each of the topic's listeners belongs to a stopped group, or if the scan fails. */
export async function checkListenersRun(
  workspace: string | undefined,
  topic: string,
  stoppedGroups: readonly string[],
): Promise<string | undefined> {
  const { references, problem } = await readCode(workspace);
  if (problem !== undefined) return `the project's listeners are unknown. ${problem}`;
  const listeners = references.filter(({ name, act }) => name === topic && act === 'reads');
  const stopped = new Set<string | undefined>([...stoppedGroups, ...stoppedGroups.map(removeNestJsPostfix)]);
  const haveStopped =
    listeners.length > 0 && listeners.every(({ groupId }) => stopped.has(getValue(groupId)));
  return haveStopped ? `the project's listeners of ${topic} are not running. Start them.` : undefined;
}

/** Returns the retry and dead-letter topics in the code, except those that are named after another topic. */
export async function listFailureTopics(
  workspace: string | undefined,
  topic: string,
): Promise<readonly string[]> {
  const names = new Set((await readCode(workspace)).references.map(({ name }) => name));
  const derived = findDerivedTopics(names, new Set());
  return [...names]
    .filter((name) => name !== topic && isFailureName(name))
    .filter((name) => (derived.get(name)?.owner ?? topic) === topic);
}

/** @param workspace by default, the current folder if it is a project */
async function readCode(workspace: string | undefined) {
  const folder = resolve(workspace ?? '.');
  if (workspace === undefined && !isProject(folder)) return { references: [], problem: undefined };
  return await getFolderIndex(folder).read();
}
