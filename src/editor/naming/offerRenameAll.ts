/** The step of Adopt Naming Convention that renames every name that violates the convention. */

import * as vscode from 'vscode';
import { NameLinter, type UsedName } from '../../formats/naming/nameLinter.ts';
import { conventionFor, type TeamConfig } from '../../formats/naming/teamConfig.ts';
import { suggestRenames } from '../../services/rename/suggestRenames.ts';
import { pick } from '../common/quickInputs.ts';
import { showNotice } from '../common/showNotice.ts';
import { promptForService } from './promptForService.ts';
import { type RenameSources, runRename } from './runRename.ts';
import { scanWorkspace } from './scanWithProgress.ts';
import { findingText } from './settings.ts';
import type { NameSources } from './topicOccurrences.ts';
import { relativePath } from './workspaceFiles.ts';

/**
 * Returns false if the user cancels, or the rename fails.
 * @param config the configuration to adopt. It is not saved yet, so that cancelling changes nothing.
 */
export async function offerRenameAll(
  sources: RenameSources,
  folder: vscode.WorkspaceFolder,
  config: TeamConfig,
): Promise<boolean> {
  const preliminary = suggestInFolder(sources, folder, config);
  const hasTypo = preliminary.typos.some(({ hasViolation }) => hasViolation);
  if (preliminary.renames.size + preliminary.unresolved.length === 0 && !hasTypo) return true;
  const shouldRename = await promptForRename();
  if (shouldRename === undefined) return false;
  if (!shouldRename) return true;
  if (!(await scanWorkspace(sources.names))) return false;
  const hasService = config.convention.template.includes('{service}');
  if (hasService && !(await promptForService(sources.conventions, folder.uri))) return false;
  const { renames, unresolved, typos, renamedTypos } = suggestInFolder(sources, folder, config);
  if (typos.length > 0) {
    const text = vscode.l10n.t(
      'These similar names are not renamed, because one may have a typo: {0}. Use Rename Topic in Workspace to change them.',
      [...new Set(typos.flatMap(({ name, similarName }) => [name, similarName]))].join(', '),
    );
    void showNotice('warning', text);
  }
  if (renamedTypos.size > 0)
    void showNotice('warning', [...renamedTypos.values()].map(findingText).join(' '));
  if (unresolved.length > 0) {
    const text = vscode.l10n.t(
      'Eddy cannot suggest a complete name for {0}. Use Rename Topic in Workspace to enter one.',
      unresolved.join(', '),
    );
    void showNotice('warning', text);
  }
  if (renames.size === 0) return false;
  const isFinished = await runRename(sources, renames, { skipsOnlyRead: true });
  return isFinished && (await scanWorkspace(sources.names));
}

async function promptForRename(): Promise<boolean | undefined> {
  return await pick(
    [
      {
        label: vscode.l10n.t('Rename the existing names…'),
        detail: vscode.l10n.t('Shows a preview first. Existing messages stay in the old topics.'),
        value: true,
      },
      {
        label: vscode.l10n.t('Keep the existing names'),
        detail: vscode.l10n.t('Only new names must follow the convention.'),
        value: false,
      },
    ],
    { placeholder: vscode.l10n.t('Some names do not follow the convention') },
  );
}

function suggestInFolder(
  { names, conventions }: NameSources,
  folder: vscode.WorkspaceFolder,
  config: TeamConfig,
): ReturnType<typeof suggestRenames> {
  const linter = new NameLinter({
    conventionFor: (path) => conventionFor(config, path),
    baseline: config.baseline,
    service: conventions.service(folder.uri),
    originOf: (name) => conventions.getOrigin(name),
    hasTeamConfig: true,
  });
  const usedNames = names
    .filesIn(folder)
    .flatMap((file): readonly UsedName[] =>
      file.names.map(({ name, mention }) => ({ name, mention, path: relativePath(folder, file.uri) })),
    );
  for (const usedName of usedNames) linter.add(usedName);
  return suggestRenames(usedNames.map((usedName) => ({ ...usedName, ...linter.evaluate(usedName) })));
}
