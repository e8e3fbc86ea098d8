/** Loads the names of programs only for people, so that a script neither sees nor waits for them. */
import type { ClusterService } from '../../client/clusterService.ts';
import { getTerminal } from './output.ts';
import type { ProjectNames } from './projectNames.ts';

export async function openTerminalNames(
  service: ClusterService,
  format: string,
  clusterFile?: string,
): Promise<ProjectNames | undefined> {
  if (format !== 'text' || getTerminal() === undefined) return undefined;
  const { ProjectNames } = await import('./projectNames.ts');
  return new ProjectNames(service, clusterFile);
}
