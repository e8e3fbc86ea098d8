/**
 * The commands for a cluster's schema registry. All of them work from a tree row, and most also
 * work without one.
 */

import * as vscode from 'vscode';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';
import type { RegistryWatcher } from '../../services/clusters/live/registryWatcher.ts';
import type { Handlers } from '../commands/register.ts';
import { runCommand } from '../commands/runCommand.ts';
import { copyWithStatus } from '../common/showNotice.ts';
import { deletePermanently, setLevel, softDelete } from './changeSubjects.ts';
import type { SchemaDocuments } from './schemaDocuments.ts';
import { generateBlocks, saveSchema } from './schemaToFile.ts';

export function subjectCommands(documents: SchemaDocuments, watch: RegistryWatcher) {
  return {
    'eddy.schemas.open': ({ registry, selector }) => documents.open(registry, selector),
    'eddy.schemas.compare': ({ registry, selector }) => documents.compare(registry, selector, 'selected'),
    'eddy.schemas.comparePrevious': ({ registry, selector }) =>
      documents.compare(registry, selector, 'previous'),
    'eddy.schemas.compareFile': ({ registry, selector }, _row, file) =>
      file instanceof vscode.Uri ? documents.compareFile(registry, selector, file) : undefined,
    'eddy.schemas.save': ({ registry, selector }) => saveSchema(registry, selector),
    'eddy.schemas.generate': ({ registry, selector }) => generateBlocks(registry, selector),
    'eddy.schemas.copyUrl': ({ registry }) => copyUrl(registry),
    'eddy.schemas.check': ({ selector }) => runCommand('eddy.schemas.checkFile', undefined, selector.subject),
    'eddy.schemas.add': (cluster, { selector }) =>
      cluster.runCommand('eddy.schemas.registerFile', undefined, selector.subject),
    'eddy.schemas.setLevel': setLevel,
    'eddy.schemas.setDefaultLevel': (target) => setLevel({ ...target, selector: {} }),
    'eddy.schemas.delete': softDelete,
    'eddy.schemas.deletePermanently': deletePermanently,
    'eddy.schemas.refresh': () => watch.refresh(),
    async 'eddy.schemas.retry'() {
      await watch.refresh();
      if (watch.snapshot?.failure !== undefined) throw watch.snapshot.failure;
    },
  } satisfies Handlers;
}

async function copyUrl({ url }: RegistryAdmin): Promise<void> {
  await copyWithStatus(url);
}
