/** Offers Apply before the editor publishes to a topic whose declaration the local cluster lacks. */
import * as vscode from 'vscode';
import { describeMissingDeclaration } from '../../services/project/topicDeclaration.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';
import { readEditedFile } from '../clusters/projectFile.ts';
import { embeddedId } from '../commands/clusterConnection.ts';
import type { ApplyFirst } from './applyPendingChanges.ts';

/**
 * Returns false if publishing must stop.
 * @throws {Error} if the file has errors, or the cluster has no registry for a declared subject
 */
export async function applyForTopic(
  local: LocalCluster,
  clusterId: string,
  topic: string,
  applyFirst: ApplyFirst,
): Promise<boolean> {
  const { connection } = local;
  // Apply changes only the local Eddy cluster.
  if (clusterId !== embeddedId || connection === undefined || local.control === undefined) return true;
  const content = await readEditedFile(topic);
  // A registry that the settings turn off gets no subjects, so Apply would not help.
  const hasRegistry = connection.registry !== undefined || local.project.startsRegistry(content);
  const declared = hasRegistry ? content : { ...content, schemas: {} };
  const reason = await describeMissingDeclaration(declared, topic, connection, vscode.l10n);
  if (reason === undefined) return true;
  if (!(await applyFirst(reason))) return false;
  if (local.connection === undefined || local.connection.registry !== undefined) return true;
  const skipped = await describeMissingDeclaration(
    { ...declared, topics: {} },
    topic,
    connection,
    vscode.l10n,
  );
  if (skipped === undefined) return true;
  throw new Error(`${skipped} ${vscode.l10n.t('Start the schema registry of the cluster first.')}`);
}
