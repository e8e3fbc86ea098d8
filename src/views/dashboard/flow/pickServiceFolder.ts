/** Prompts for any folder of the project, for a service that the analysis has not found. */
import { readdir } from 'node:fs/promises';
import { basename, join, posix } from 'node:path';
import type { AssignableService } from '../../../analysis/workspace/model/assignment.ts';
import type { HostDialogs, PickItem } from '../host/dashboardHost.ts';
import { toDisplayPath } from '../host/projectPaths.ts';

export type ServiceFolder = Pick<AssignableService, 'root' | 'folder'>;

/** Shows one folder at a time, so that the size of the project does not matter. */
export async function pickServiceFolder(
  host: HostDialogs,
  roots: readonly string[],
): Promise<ServiceFolder | undefined> {
  const { l10n } = host;
  const title = l10n.t('Select the folder of the service');
  const browse = async (root: string, folder = '.'): Promise<ServiceFolder | undefined> => {
    const path = join(root, folder);
    const label = l10n.t('Use the folder {0}', toDisplayPath([root], path) || basename(root));
    const items: PickItem<string>[] = [{ label, icon: 'check', value: '.' }];
    if (folder !== '.') items.push({ label: '..', icon: 'arrow-up', value: '..' });
    for (const name of await listSubfolders(path)) items.push({ label: name, icon: 'folder', value: name });
    const selected = await host.pick(items, { title });
    if (selected === undefined) return undefined;
    if (selected === '.') return { root, folder };
    return await browse(root, posix.join(folder, selected));
  };
  const [first] = roots;
  if (first !== undefined && roots.length === 1) return await browse(first);
  const rootItems = roots.map((value) => ({ label: basename(value), description: value, value }));
  const selectedRoot = await host.pick(rootItems, { title });
  return selectedRoot === undefined ? undefined : await browse(selectedRoot);
}

async function listSubfolders(path: string): Promise<readonly string[]> {
  const entries = await readdir(path, { withFileTypes: true });
  return entries
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .filter((name) => !name.startsWith('.') && name !== 'node_modules')
    .sort();
}
