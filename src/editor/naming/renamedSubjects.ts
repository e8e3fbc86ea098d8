/** Confirms a rename whose topic has subjects only in the registry, and copies them to the new name. */
import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import { formatLimitedList } from '../../base/text/formatLimitedList.ts';
import { prefixClusterName } from '../../client/clusterName.ts';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';
import { schemasTopic } from '../../formats/schema/schemasTopic.ts';
import { executeSubjectCopy, planSubjectCopies, type SubjectCopy } from '../../services/admin/subjectCopy.ts';
import type { ClusterDataPaths } from '../../services/clusters/embedded/dataPaths.ts';
import { mayHaveMessages } from '../../services/clusters/embedded/savedData.ts';
import { listRenamedSubjects } from '../../services/rename/declaredSubjects.ts';
import type { RenameEdit } from '../../services/rename/renamePlan.ts';
import { readEditedDeclarations } from '../clusters/projectFile.ts';
import { readOnlyReason } from '../commands/checkWritable.ts';
import { embeddedId } from '../commands/clusterConnection.ts';
import type { CommandCluster, CommandConnection } from '../commands/commandCluster.ts';
import { runCommand } from '../commands/runCommand.ts';
import { withViewProgress } from '../common/progress.ts';
import { showDialog, showNotice } from '../common/showNotice.ts';

export interface SubjectSources {
  readonly cluster: CommandCluster;
  readonly storagePaths: ClusterDataPaths;
}

/**
 * Returns false if the rename must stop. Call it before the edit, so that no file has the new name while its
 * schema is missing.
 */
export async function confirmSubjects(
  { cluster, storagePaths }: SubjectSources,
  edits: readonly RenameEdit[],
): Promise<boolean> {
  let { connection } = cluster;
  const hasStoredSchemas = async () =>
    cluster.id === embeddedId && (await mayHaveMessages(storagePaths, schemasTopic));
  if (connection === undefined && (await hasStoredSchemas())) {
    const start = vscode.l10n.t('Start Cluster');
    const choice = await showUnchecked(vscode.l10n.t('The embedded cluster is not running.'), start);
    if (choice !== start) return choice !== undefined;
    await cluster.runCommand('eddy.cluster.start');
  } else if (connection === undefined && cluster.id === embeddedId) {
    return true;
  }
  connection ??= await cluster.connect();
  if (connection === undefined) return false;
  if (connection.registry !== undefined) return await confirmCopies(connection, connection.registry, edits);
  if (!(await hasStoredSchemas())) return true;
  return (await showUnchecked(vscode.l10n.t('The schema registry is not running.'))) !== undefined;
}

function showUnchecked(reason: string, ...actions: readonly string[]): Promise<string | undefined> {
  const question = vscode.l10n.t('Rename without checking the schema registry?');
  const effect = vscode.l10n.t(
    'If the old topic has a subject only in the registry, messages to the new topic will have no schema.',
  );
  return showDialog('warning', question, `${reason}\n\n${effect}`, ...actions, vscode.l10n.t('Rename Only'));
}

async function confirmCopies(
  { service: { profile }, signal }: CommandConnection,
  registry: RegistryAdmin,
  edits: readonly RenameEdit[],
): Promise<boolean> {
  const renames = new Map(edits.map(({ oldName, newName }) => [oldName, newName]));
  const declared = profile.isRemote ? [] : await listDeclared(edits);
  let copies: readonly SubjectCopy[];
  try {
    copies = await withViewProgress(() => planSubjectCopies(registry, renames, declared));
  } catch (error) {
    return (await showUnchecked(errorMessage(error))) !== undefined;
  }
  if (copies.length === 0) return true;
  const lines = copies.map(({ from, to }) => `${from} → ${to}`);
  const list = formatLimitedList(lines, vscode.l10n, { separator: '\n' });
  const risk = vscode.l10n.t('Without a copy, messages to the new topic will have no schema.');
  const renameOnly = vscode.l10n.t('Rename Only');
  if (profile.readOnly) {
    const question = vscode.l10n.t('Rename without copying the subjects?');
    const detail = `${list}\n\n${risk} ${readOnlyReason(profile.name)}`;
    return (await showDialog('warning', question, detail, renameOnly)) !== undefined;
  }
  const question = prefixClusterName(vscode.l10n.t('Rename the topic, and copy its subjects?'), profile);
  const effect = vscode.l10n.t(
    'A copy gets the latest schema and the compatibility level. The old subject remains.',
  );
  const copy = vscode.l10n.t('Rename and Copy');
  const choice = await showDialog('info', question, `${list}\n\n${risk} ${effect}`, copy, renameOnly);
  if (choice !== copy) return choice !== undefined;
  try {
    signal.throwIfAborted();
    for (const subjectCopy of copies) await withViewProgress(() => executeSubjectCopy(registry, subjectCopy));
    return true;
  } catch (error) {
    const reason = errorMessage(error);
    void showNotice(
      'error',
      vscode.l10n.t('Nothing was renamed, because a subject could not be copied: {0}', reason),
    );
    return false;
  } finally {
    void runCommand('eddy.refresh');
  }
}

/** Returns the subjects that Apply registers after the rename. It registers none of a file with errors. */
async function listDeclared(edits: readonly RenameEdit[]): Promise<readonly string[]> {
  const file = await readEditedDeclarations();
  const schemas = file?.firstProblem === undefined ? file?.content.schemas : undefined;
  return [...Object.keys(schemas ?? {}), ...listRenamedSubjects(edits)];
}
