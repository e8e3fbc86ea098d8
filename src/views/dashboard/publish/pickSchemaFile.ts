/** Prompts for a schema file of the project. */
import { basename } from 'node:path';
import type { DashboardProject } from '../dashboardInputs.ts';
import type { HostDialogs, PickItem } from '../host/dashboardHost.ts';
import { toDisplayPath } from '../host/projectPaths.ts';

export type SchemaFileSource = Pick<
  DashboardProject,
  'folders' | 'findSchemaFiles' | 'listVisibleSchemaFiles'
>;

/** Lists the visible files first. Returns an absolute path. */
export async function pickSchemaFile(
  host: HostDialogs,
  project: SchemaFileSource,
): Promise<string | undefined> {
  const { l10n } = host;
  const found = await host.loadForPrompt(project.findSchemaFiles());
  if (found === undefined) return undefined;
  const files = new Set([...(project.listVisibleSchemaFiles?.() ?? []), ...found]);
  const items: PickItem<{ readonly file?: string }>[] = Array.from(files, (file) => ({
    label: basename(file),
    description: toDisplayPath(project.folders(), file),
    value: { file },
  }));
  // Only an editor has visible files and offers its file dialog. A browser does not reveal a file's path.
  if (project.listVisibleSchemaFiles !== undefined)
    items.push({ label: l10n.t('Browse…'), isFallback: true, value: {} });
  if (items.length === 0) {
    return void host.notify('info', l10n.t('This folder has no .avsc, .proto or .schema.json file.'));
  }
  const picked = await host.pick(items, { title: l10n.t('Select a schema file'), matchOnDescription: true });
  return picked && (picked.file ?? (await browseForSchemaFile(host)));
}

async function browseForSchemaFile(host: HostDialogs): Promise<string | undefined> {
  const filters = { 'Avro, Protobuf, JSON Schema': ['avsc', 'proto', 'json'] };
  return (await host.openFile({ title: host.l10n.t('Select a schema file'), filters }))?.path;
}
