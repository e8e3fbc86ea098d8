/** Finds the types of CSV columns for `publish`. */
import { readdirSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { resolve } from 'node:path';
import { isManifest } from '../../analysis/workspace/model/services.ts';
import { UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { createRowTypeFinder } from '../../client/produce/rowTypes.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import type { RowType } from '../../formats/messages/csvTypes.ts';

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

/** `publish` runs in any folder, and a scan of a folder such as Downloads would be slow and misleading. */
function isProject(folder: string): boolean {
  return (
    folder !== homedir() &&
    readdirSync(folder).some((name) => name === '.git' || name === '.eddy' || isManifest(name))
  );
}
