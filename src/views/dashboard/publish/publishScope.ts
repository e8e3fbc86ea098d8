/** The host and the project folders that publishing needs to find schemas and to prompt the user. */
import { homedir } from 'node:os';
import type { EncoderContext } from '../../../client/schemas/encoder.ts';
import type { RegistryService } from '../../../client/schemas/registryService.ts';
import { readTopicChoices } from '../../../client/schemas/topicChoices.ts';
import type { DashboardProject } from '../dashboardInputs.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';

export interface PublishScope {
  readonly host: HostDialogs;
  readonly project: Pick<DashboardProject, 'folders' | 'isTrusted'>;
}

/** Returns the folder at which relative schema paths start. */
export function getSchemaFolder({ project }: PublishScope): string {
  return project.folders()[0] ?? homedir();
}

export async function createEncoderContext(
  scope: PublishScope,
  registry: RegistryService | undefined,
): Promise<EncoderContext> {
  const { host, project } = scope;
  const folder = getSchemaFolder(scope);
  const root = project.isTrusted?.() ? undefined : folder;
  return { folder, root, registry, choices: await readTopicChoices(project.folders()), l10n: host.l10n };
}
