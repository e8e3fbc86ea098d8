/** Finds the types of CSV columns for `publish`. */
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { createRowTypeFinder } from '../../client/produce/input/rowTypes.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import type { RowType } from '../../formats/messages/csv/csvTypes.ts';
import { isProject } from '../../services/project/findProjectFolder.ts';

/** @throws {UsageError} if the workspace is not a folder */
export function createWorkspaceRowTypeFinder(
  topic: string,
  registry: RegistryService | undefined,
  workspace: string | undefined,
): () => Promise<readonly RowType[]> {
  const folder = resolve(workspace ?? '.');
  if (workspace !== undefined && !statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw new UsageError(`--workspace ${workspace}: expected an existing folder`);
  return createRowTypeFinder(
    topic,
    async () => ({ registry, folder, choices: await findNearestChoices(folder), l10n: englishLocalizer }),
    async () => {
      if (workspace === undefined && !isProject(folder)) return undefined;
      return await (await import('../../services/lint/runLint.ts')).findPayloads(folder, topic);
    },
  );
}
