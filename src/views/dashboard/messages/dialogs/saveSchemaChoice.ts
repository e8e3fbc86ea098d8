/** Writes the user's choice of a schema or format to `.eddy/schemas.json`, where the team shares it. */
import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { choicesPath, parseTopicChoices, withChoice } from '../../../../client/schemas/topicChoices.ts';
import type { DashboardProject } from '../../dashboardInputs.ts';
import type { DashboardHost } from '../../host/dashboardHost.ts';
import { findRootFolder } from '../../host/projectPaths.ts';

/** Opens the file if the host can. Shows an error and returns false if the choice cannot be written. */
export async function saveSchemaChoice(
  host: DashboardHost,
  project: Pick<DashboardProject, 'folders' | 'readText'>,
  choice: Parameters<typeof withChoice>[2],
): Promise<boolean> {
  const { l10n } = host;
  const folders = project.folders();
  const folder = choice.file === undefined ? folders[0] : findRootFolder(folders, choice.file);
  if (folder === undefined) {
    const message = l10n.t(
      '{0} can refer only to files in the workspace. Copy the schema file into the workspace first.',
      choicesPath,
    );
    void host.notify('error', message);
    return false;
  }
  const file = join(folder, choicesPath);
  // `readText` returns no text for a large or unreadable file, which must not be overwritten as if it were
  // empty.
  const oldText = existsSync(file) ? (await project.readText(file)) || (await readFile(file, 'utf8')) : '';
  const problem = oldText.includes('\uFFFD')
    ? l10n.t('{0} is not a text file in UTF-8. Save it as UTF-8.', choicesPath)
    : parseTopicChoices(oldText, folder).problems[0];
  if (problem === undefined) {
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, withChoice(oldText, folder, choice));
  } else {
    void host.notify('error', problem);
  }
  await host.code?.openPath(file);
  return problem === undefined;
}
