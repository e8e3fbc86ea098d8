/** Checks the project's own consumers of a topic, so that another reader cannot pass for them. */
import { resolve } from 'node:path';
import { getValue } from '../../analysis/workspace/model/fact.ts';
import { removeNestJsPostfix } from '../../cluster/diagnosis/clientFamily.ts';
import { getFolderIndex } from '../../services/lint/folderIndexes.ts';
import { isProject } from '../../services/project/findProjectFolder.ts';

/**
 * Returns a problem if each of the topic's listeners belongs to a stopped group, or if the scan fails.
 * @param workspace by default, the current folder if it is a project
 */
export async function checkListenersRun(
  workspace: string | undefined,
  topic: string,
  stoppedGroups: readonly string[],
): Promise<string | undefined> {
  const folder = resolve(workspace ?? '.');
  if (workspace === undefined && !isProject(folder)) return undefined;
  const { references, problem } = await getFolderIndex(folder).read();
  if (problem !== undefined) return `the project's listeners are unknown. ${problem}`;
  const listeners = references.filter(({ name, act }) => name === topic && act === 'reads');
  const stopped = new Set<string | undefined>([...stoppedGroups, ...stoppedGroups.map(removeNestJsPostfix)]);
  const haveStopped =
    listeners.length > 0 && listeners.every(({ groupId }) => stopped.has(getValue(groupId)));
  return haveStopped ? `the project's listeners of ${topic} are not running. Start them.` : undefined;
}
