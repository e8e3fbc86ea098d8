/** Lists the ports that a Compose file publishes for the services that Eddy does not replace. */
import { loadServices } from './loadServices.ts';
import { ComposeError, type ImportNotes, ProjectFolder } from './projectFolder.ts';
import { classifyServices } from './serviceRoles.ts';

/** Returns no ports for an invalid file. */
export async function listServicePorts(root: string, path: string): Promise<readonly number[]> {
  const project = new ProjectFolder(root);
  const notes: ImportNotes = new Set();
  try {
    return classifyServices(await loadServices(project, [path], notes), project, notes)
      .filter(({ role }) => role !== 'broker' && role !== 'registry')
      .flatMap(({ ports }) => ports.map(({ published }) => published));
  } catch (error) {
    if (error instanceof ComposeError) return [];
    throw error;
  }
}
