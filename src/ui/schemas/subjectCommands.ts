/**
 * The commands for the selected cluster's schema registry. All of them work from a tree row, and most also
 * work without one.
 */

import * as vscode from 'vscode';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';
import type { RegistryWatcher } from '../../clusters/live/registryWatcher.ts';
import type { Clusters } from '../clusters/clusters.ts';
import type { Handlers } from '../commands/register.ts';
import { runCommand } from '../commands/runCommand.ts';
import { deletePermanently, setLevel, softDelete } from './changeSubjects.ts';
import { SchemaDocuments } from './schemaDocuments.ts';
import { generateBlocks, saveSchema } from './schemaToFile.ts';

export function registerSubjectCommands(
  { subscriptions }: vscode.ExtensionContext,
  clusters: Clusters,
  watch: RegistryWatcher,
) {
  const documents = new SchemaDocuments(clusters);
  subscriptions.push(documents);
  return {
    'eddy.schemas.open': ({ registry, place }) => documents.open(registry, place),
    'eddy.schemas.compare': ({ registry, place }) => documents.compare(registry, place, 'selected'),
    'eddy.schemas.comparePrevious': ({ registry, place }) => documents.compare(registry, place, 'previous'),
    'eddy.schemas.compareFile': ({ registry, place }, _place, file) =>
      file instanceof vscode.Uri ? documents.compareFile(registry, place, file) : undefined,
    'eddy.schemas.save': ({ registry, place }) => saveSchema(registry, place),
    'eddy.schemas.generate': ({ registry, place }) => generateBlocks(registry, place),
    'eddy.schemas.copyUrl': ({ registry }) => copyUrl(registry),
    'eddy.schemas.check': ({ place }) => runCommand('eddy.schemas.checkFile', undefined, place.subject),
    'eddy.schemas.add': ({ place }) => runCommand('eddy.schemas.registerFile', undefined, place.subject),
    'eddy.schemas.setLevel': ({ registry, place }) => setLevel(registry, place),
    'eddy.schemas.setDefaultLevel': ({ registry }) => setLevel(registry, {}),
    'eddy.schemas.delete': ({ registry, place }) => softDelete(registry, place),
    'eddy.schemas.deletePermanently': ({ registry, place }) => deletePermanently(registry, place),
    'eddy.schemas.refresh': () => watch.refresh(),
    async 'eddy.schemas.retry'() {
      await watch.refresh();
      if (watch.snapshot?.failure !== undefined) throw watch.snapshot.failure;
    },
  } satisfies Handlers;
}

async function copyUrl({ url }: RegistryAdmin): Promise<void> {
  await vscode.env.clipboard.writeText(url);
  vscode.window.setStatusBarMessage(vscode.l10n.t('Copied {0}', url), 3_000);
}
