/** The commands about what is in the selected cluster's schema registry. Each works from a row of the tree, most also without one. */
import * as vscode from 'vscode';
import { type RegistryAdmin, RegistryError } from '../../client/schemas/registryService.ts';
import type { RegistryWatch } from '../../clusters/live/registryWatch.ts';
import type { Clusters } from '../clusters/clusters.ts';
import { mayWrite } from '../clusters/mayWrite.ts';
import { deletePermanently, deleteSoftly, setLevel } from './changeSubjects.ts';
import { pickSubject, placeIn, type SchemaPlace, type SubjectPlace } from './findSchema.ts';
import { SchemaDocuments } from './schemaDocuments.ts';
import { generateBlocks, saveSchema } from './schemaToFile.ts';

type Action<Place = SchemaPlace> = (registry: RegistryAdmin, place: Place) => PromiseLike<void>;

export function registerSubjectCommands(clusters: Clusters, watch: RegistryWatch): vscode.Disposable {
  const documents = new SchemaDocuments(clusters);
  const open: Action = (registry, place) => documents.open(registry, place);
  const changing =
    (act: Action): Action =>
    async (registry, place) => {
      if (clusters.current === undefined || !mayWrite(clusters.current.service)) return;
      await act(registry, place);
      await watch.refresh();
    };
  const actions: Readonly<Record<string, Action>> = {
    'eddy.schemas.open': (registry, place) =>
      (place.id === undefined ? ofSubject(open) : open)(registry, place),
    'eddy.schemas.compare': ofSubject((registry, place) => documents.compare(registry, place, 'selected')),
    'eddy.schemas.comparePrevious': ofSubject((registry, place) =>
      documents.compare(registry, place, 'previous'),
    ),
    'eddy.schemas.save': ofSubject(saveSchema),
    'eddy.schemas.generate': ofSubject(generateBlocks),
    'eddy.schemas.copyUrl': copyUrl,
    'eddy.schemas.check': withFile('eddy.schemas.checkFile'),
    'eddy.schemas.add': changing(withFile('eddy.schemas.registerFile')),
    'eddy.schemas.setLevel': changing(ofSubject(setLevel)),
    'eddy.schemas.setDefaultLevel': changing((registry) => setLevel(registry, {})),
    'eddy.schemas.delete': changing(ofSubject(deleteSoftly)),
    'eddy.schemas.deletePermanently': changing(ofSubject(deletePermanently)),
    'eddy.schemas.retry': async () => {
      await watch.refresh();
      if (watch.known?.failure !== undefined) throw watch.known.failure;
    },
  };
  return vscode.Disposable.from(
    documents,
    vscode.commands.registerCommand('eddy.schemas.refresh', () => watch.refresh()),
    vscode.commands.registerCommand('eddy.schemas.compareFile', (place: unknown, file: vscode.Uri) =>
      withRegistry(clusters, (registry) => documents.compareFile(registry, placeIn(place), file)),
    ),
    ...Object.entries(actions).map(([name, act]) =>
      vscode.commands.registerCommand(name, (argument?: unknown) =>
        withRegistry(clusters, act, placeIn(argument)),
      ),
    ),
  );
}

/** Says why when there is no registry, or the action fails. */
export async function withRegistry(clusters: Clusters, act: Action, place: SchemaPlace = {}): Promise<void> {
  const connection = await clusters.ensure();
  if (connection === undefined) return;
  if (connection.registry === undefined)
    return void offerSettings(clusters, vscode.l10n.t('This cluster has no schema registry.'));
  try {
    await act(connection.registry, place);
  } catch (error) {
    const isOfConnection =
      error instanceof RegistryError && ['unreachable', 'unauthorized'].includes(error.failure);
    if (isOfConnection && clusters.remote !== undefined) void offerSettings(clusters, error.message);
    else void vscode.window.showErrorMessage(error instanceof Error ? error.message : String(error));
  }
}

/** Asks for the subject where the place has none. */
function ofSubject(act: Action<SubjectPlace>): Action {
  return async (registry, place) => {
    const subject = place.subject ?? (await pickSubject(registry));
    if (subject !== undefined) await act(registry, { ...place, subject });
  };
}

/** A command of schema files, which asks for the file. */
function withFile(command: string): Action {
  return (_registry, { subject }) => vscode.commands.executeCommand(command, undefined, subject);
}

async function copyUrl({ url }: RegistryAdmin): Promise<void> {
  await vscode.env.clipboard.writeText(url);
  vscode.window.setStatusBarMessage(vscode.l10n.t('Copied {0}', url), 3_000);
}

async function offerSettings({ remote }: Clusters, message: string): Promise<void> {
  const [action, command, argument] =
    remote === undefined
      ? [vscode.l10n.t('Open Settings'), 'workbench.action.openSettings', 'eddy.cluster.schemaRegistry.port']
      : [vscode.l10n.t('Edit Schema Registry…'), 'eddy.cluster.editRegistry', remote.id];
  if ((await vscode.window.showWarningMessage(message, action)) === action)
    await vscode.commands.executeCommand(command, argument);
}
